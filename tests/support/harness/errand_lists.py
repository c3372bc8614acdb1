"""Imports spreadsheets of errands (government services that the station explains) on the staff web
page, as a manager does."""

import csv
import html
import io
import json
import random
import re

PAPERS = ("身份证", "户口簿", "社会保障卡", "2寸白底照片2张", "申请表（窗口领取）", "银行卡", "结婚证",
          "房屋租赁合同", "医院收费票据", "委托书")
GROUPS = ("老年人", "残疾人", "困难家庭", "退役军人", "灵活就业人员", "失业人员", "新生儿", "在校学生",
          "企业职工", "外来人员")
THINGS = ("医疗补助", "生活补贴", "住房保障", "养老保险", "培训补贴", "交通优待", "护理服务", "教育资助",
          "创业贷款", "档案托管")
STEPS = ("资格认定", "信息变更", "待遇暂停", "待遇恢复", "年度复核", "关系转移", "记录查询", "证件补领",
         "账户注销", "结果复查")


def write_csv(rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue().encode()


def make_list(count):
    """Returns a CSV file of `count` errands, at most 1,000, each with as much text as a real
    one."""
    chance = random.Random(1)
    names = [(thing, group + thing + step)
             for group in GROUPS for thing in THINGS for step in STEPS]
    chance.shuffle(names)
    rows = [("序号", "类别", "事项名称", "申请条件", "申请材料", "办理地点", "办理时间", "咨询电话", "办理时限")]
    for number, (topic, name) in enumerate(names[:count], 1):
        papers = chance.sample(PAPERS, chance.randint(2, 5))
        rows.append((number, topic, name, f"户籍或居住地在本街道，并符合{name}有关规定的人员",
                     "\n".join(f"{place}.{paper}" for place, paper in enumerate(papers, 1)),
                     f"青禾路18号一楼{number % 9 + 1}号窗口", "周一至周五 9:00-17:00",
                     f"0000-55501{number % 90:02}", f"{number % 30 + 1}个工作日"))
    return write_csv(rows)


def read_words(page):
    """The text of the page's main part."""
    return re.sub(r"<[^>]+>", " ", page.body.decode().split("<main")[-1])


def read_shown(page, form):
    """Returns the values that a browser would submit for the preview's form, including those of its
    textareas."""
    boxes = re.findall(r'(?s)<textarea[^>]* name="([^"]*)"[^>]*>(.*?)</textarea>',
                       page.body.decode())
    return form.shown | {name: html.unescape(words) for name, words in boxes if name in form.fields}


class Guide:
    """The errand guide of one station. The client is signed in."""

    def __init__(self, hub, client, station):
        self.hub, self.client, self.station = hub, client, station

    def open(self, query=""):
        return self.client.get(f"/counter/errands?station={self.station}{query}")

    def preview(self, table, **fields):
        form, = (form for form in self.open().forms if "table" in form.fields)
        return self.client.submit(form, {**form.shown, "table": table, **fields})

    def press(self, page, name, value=None, **answers):
        """Submits the form of the page's first button with this name (and value, if given).
        `answers` overrides the form's fields."""
        for form in page.forms:
            for button in form.buttons:
                if button[0] == name and value in (None, button[1]):
                    return self.client.submit(form, {**read_shown(page, form), name: button[1],
                                                     **answers})
        raise AssertionError(f"there is no button {name}:\n{read_words(page)}")

    def answer(self, page, **answers):
        """Submits the import preview's form with `answers` overriding its fields, and returns the
        new preview."""
        form = next(form for form in page.forms if form.has_file and "table" not in form.fields)
        return self.client.submit(form, {**read_shown(page, form), **answers})

    def confirm(self, page, **answers):
        """Confirms the import, with `answers` overriding the preview's fields. If that changes the
        result, a second preview appears, which is confirmed too."""
        page = self.press(page, "plan", **answers)
        page = self.press(page, "plan") if answers and "还没有导入" in read_words(page) else page
        assert "导入好了" in read_words(page), read_words(page)
        return page

    def load(self, table, **fields):
        return self.confirm(self.preview(table, **fields))

    def read_pages(self):
        return {row["id"]: json.loads(row["body"])
                for row in self.hub.rows("SELECT id, body FROM content WHERE kind = 'page'")}

    def read_loaded(self):
        """Returns the Chinese texts of each loaded errand by its name, in the list's order."""
        def chinese(text):
            return text["zh"] if isinstance(text, dict) else text
        pages = sorted(self.read_pages().values(), key=lambda page: page["order"])
        return {chinese(page["name"]): {"id": page["id"], "station": page["station"],
                                        **{key: chinese(one) for key, one in page["card"].items()}}
                for page in pages if "loaded" in page.get("card", {})}
