"""Tests a manager who imports her office's spreadsheet of official errands into the errand guide,
and residents who read the guide."""

import collections
import html
import io
import itertools
import pathlib
import random
import re

import openpyxl

import ending
import stations
from errand_lists import Guide, make_list, read_words, write_csv
from system.stations.test_programmes import StationTest
from system.upgrade.users import expect, submit, text

SAMPLES = pathlib.Path(__file__).resolve().parent / "samples"
TODAY = "2027-01-12"


def sample(number):
    return next(SAMPLES.glob(f"0{number}-*")).read_bytes()


def count_papers(loaded):
    return [len(one["bring"].split("\n")) if "bring" in one else 0 for one in loaded.values()]


def count_topics(loaded):
    return dict(collections.Counter(one.get("topic") for one in loaded.values()))


class GuideTest(StationTest):
    def setUp(self):
        super().setUp()
        self.begin(stations.CENTRE)
        self.guide = Guide(self.hub, self.client, self.own.id)

    def load_alone(self, table, **answers):
        """Imports the table of errands and undoes the import. Returns the text of the import's
        preview, and the errands that it loaded."""
        before = self.read_objects()
        preview = self.guide.preview(table)
        preview = self.guide.answer(preview, **answers) if answers else preview
        done = self.guide.confirm(preview)
        loaded = self.guide.read_loaded()
        expect(self.guide.press(done, "undo"), "已撤销。")
        self.assertEqual(self.read_objects(), before)
        return html.unescape(read_words(preview)), loaded

    def edit(self, errand, **facts):
        page = self.open(f"content/page/edit/{errand}")
        typed = {"f.card." + key: words for key, words in facts.items()}
        self.manager.publish(submit(self.client, page, 'id="editor"', {"do": "publish", **typed}))

    def add_by_hand(self, name, is_confirmed=False, **facts):
        """Adds an entry to the errand guide in the editor, and returns its id. With `is_confirmed`
        it is written anew, which counts as confirmed by staff; otherwise it is a copy of a shipped
        entry, which does not."""
        page = (self.client.get(next(link for link in self.guide.open().links if "/new/" in link))
                if is_confirmed else self.open(f"content/page/copy/{self.find_bare()}"))
        typed = {key: "" for form in page.forms for key in form.shown
                 if re.match(r"f\.(card|name\.|line|found_by)", key)}
        typed |= {"f.card." + key: words for key, words in facts.items()}
        self.manager.publish(submit(self.client, page, 'id="editor"',
                                    {"do": "publish", "f.name": name, **typed}))
        return next(one["id"] for one in self.guide.read_pages().values() if one["name"] == name)

    def find_bare(self):
        """Returns the id of a shipped errand guide entry that has only plain texts, without
        sections or questions."""
        return next(one["id"] for one in self.guide.read_pages().values()
                    if "card" in one and "sections" not in one
                    and not {"questions", "loaded"} & set(one["card"]))

    def read_at_desk(self, errand):
        return read_words(self.client.get(f"/counter/search?read=page.{errand}"))


class Files(GuideTest):
    def test_a_title_and_merged_cells(self):
        _, loaded = self.load_alone(sample(1))
        self.assertEqual(count_topics(loaded), {"民政": 3, "人社": 2, "医保": 2, "卫健": 1, "残联": 1})
        self.assertEqual(count_papers(loaded), [3, 2, 3, 2, 1, 2, 1, 2, 3])
        self.assertEqual(loaded["社会保障卡申领"]["bring"], "身份证\n1寸白底照片1张")
        self.assertEqual([loaded["高龄津贴申请"][key] for key in ("where", "phone", "takes", "when")],
                         ["青禾路18号一楼1号窗口", "0000-5550101", "15个工作日",
                          "周一至周五9:00-12:00、13:30-17:00"])
        self.assertNotIn("5550199", str(loaded))
        self.assertEqual({one["checked"] for one in loaded.values()}, {TODAY})

    def test_gb18030_with_dittos(self):
        _, loaded = self.load_alone(sample(2))
        self.assertEqual(count_papers(loaded), [2, 3, 2, 1, 2, 2, 3, 0])
        self.assertEqual([loaded["养老金资格认证"][key] for key in ("bring", "where", "phone", "cost")],
                         ["不用带材料", "柳㙟社区服务大厅", "0000-5550111", "不收费"])
        self.assertEqual(loaded["灵活就业参保登记"]["phone"], "0000-5550113/5550114")
        self.assertEqual(loaded["灵活就业参保登记"]["bring"], "身份证（原件、复印件各1份）\n银行卡")
        self.assertEqual(loaded["公租房申请"]["phone"], "0000-5550115转802")

    def test_a_row_for_each_paper(self):
        _, loaded = self.load_alone(sample(3))
        self.assertEqual(count_papers(loaded), [3, 4, 3, 1])
        self.assertEqual(loaded["居住证申领"]["bring"].split("\n"), [
            "居民身份证（原件，1份）", "本人照片（原件，1份）", "房屋租赁合同（原件和复印件，1份，不是必须的）"])
        self.assertEqual(str(loaded).count("不是必须的"), 2)

    def test_a_sheet_for_each_topic(self):
        words, loaded = self.load_alone(sample(4))
        self.assertEqual(count_topics(loaded), {"民政": 3, "社保医保": 3, "卫健": 2})
        self.assertIn("“填表说明”表：A1 写的是“填表说明”", words)
        self.assertEqual(loaded["高龄津贴"]["phone"], "5550132")
        self.assertEqual([one["takes"] for one in loaded.values() if "takes" in one],
                         ["1个工作日", "3个工作日", "15个工作日"])

    def test_a_header_of_two_rows(self):
        _, loaded = self.load_alone(sample(5))
        self.assertEqual(list(loaded), ["残疾人证新办", "残疾人证换领", "残疾人证挂失补办", "社会保障卡申领",
                                        "社会保障卡挂失", "生育登记", "临时救助", "退役军人优待证申领"])
        self.assertEqual(["社区可以办" in one["where"] for one in loaded.values()],
                         [False, False, True, True, True, True, False, False])
        self.assertIn("社区：代办", loaded["临时救助"]["where"])
        self.assertEqual(count_papers(loaded), [0] * 8)
        self.assertNotRegex(str(loaded), "5550149|公共服务'|'phone'")

    def test_the_five_examples_need_no_answer(self):
        for number in range(1, 6):
            preview = self.guide.preview(sample(number))
            asked = [name for form in preview.forms for name in form.fields
                     if re.match(r"a\.(?!skip\.|same\.)", name)]
            self.assertEqual(asked, [], number)
            self.assertIn('name="plan"', text(preview))

    def test_doubts_are_asked_and_bad_rows_stop_nothing(self):
        table = write_csv([("事项名称", "携带", "办理地点", "电话"), ("甲证明", "甲证", "同上", "5550109"),
                           ("乙登记", "乙证", "二楼", "5550100"), ("", "丙证", "三楼", "5550101"),
                           ("丁登记", "证" * 2001, "四楼", "5550102"),
                           ("乙登记", "乙卡", "五楼", "5550103"),
                           ("戊登记", "单身证明", "", "1.38001E+10"), ("己登记", "己证", "", "5550104")])
        waiting = self.guide.preview(table)
        self.assertIn("B 列“携带”写的是什么", read_words(waiting))
        self.assertNotIn('name="plan"', text(waiting))
        words, loaded = self.load_alone(table, **{"a.column.0.1": "bring"})
        for remark in ("（C2）写着“同上”", "没有事项名称", "和第 3 行同名", "和第 6 行同名", "超过了 2000 个字",
                       "（D7）被表格变成了", "空格子是什么意思", "有 6 项拿不准"):
            self.assertIn(remark, words)
        self.assertEqual({name: one["bring"] for name, one in loaded.items()}, {"己登记": "己证"})

    def test_she_corrects_and_leaves_out_rows_and_is_not_asked_again(self):
        def find_field(page, start):
            name, = (name for form in page.forms for name in form.fields if name.startswith(start))
            return name

        rows = [("事项", "地点", "问谁"), ("甲登记", "一楼", "1055501000"), ("乙登记", "老地方", "5550101"),
                ("丙登记", "三楼", "5550102"), ("丁登记", "四楼", "5550103"), ("戊登记", "王主任", "5550104")]
        page = self.guide.answer(self.guide.preview(write_csv(rows)), **{"a.column.0.2": "phone"})
        self.assertRegex(read_words(page), "(?s)甲登记.*问谁：1055501000.*居民看到的.*去之前请打 1055501000"
                         ".*乙登记.*戊登记.*丙登记")
        page = self.guide.press(page, "edit", "0.4", **{
            find_field(page, "a.fix.0.1."): "010-55501000", find_field(page, "a.take.0.2."): "yes",
            "a.skip.0.3": "yes"})
        self.guide.confirm(page, **{find_field(page, "a.fix.0.4.1."): "四楼\r\n东头"})
        expected = {"甲登记": ("一楼", "010-55501000"), "乙登记": ("老地方", "5550101"),
                    "丁登记": ("四楼\n东头", "5550103")}
        self.assertEqual({name: (one["where"], one["phone"])
                          for name, one in self.guide.read_loaded().items()}, expected)
        again = self.guide.preview(write_csv([row[::-1] for row in rows]))
        self.assertRegex(read_words(again), "(?s)新增 1 项，更新 0 项，3 项没变.*有 1 项拿不准")

    def test_a_later_list_withdraws_an_errand_and_a_note(self):
        head = ("事项名称", "办理地点")
        first = self.guide.preview(write_csv([
            (*head, "备注"), ("甲登记", "一楼", ""), ("乙登记", "二楼", "周三不办"), ("丙", "三楼", ""),
            ("居住证明", "四楼", "")]))
        self.assertIn("指南里原有的 1 项", read_words(first))
        self.guide.confirm(first)
        later = self.guide.preview(write_csv([head, ("甲登记（已取消）", "一楼"), ("乙登记", "二楼"),
                                              ("丙补办（已取消）", "三楼"), ("居住证明", "四楼")]))
        self.assertRegex(read_words(later), "(?s)周三不办.*“甲登记”，这份清单里像是取消了")
        self.guide.confirm(later, **{"a.old_notes": "yes"})
        self.assertEqual({name: one.get("note") for name, one in self.guide.read_loaded().items()},
                         {"乙登记": None, "丙": None, "居住证明": None})

    def test_the_template_loads_when_it_is_filled_in(self):
        refused = self.guide.preview(sample(6))
        link, = (link for link in refused.links if "blank" in link)
        book = openpyxl.load_workbook(io.BytesIO(self.client.get(link).body))
        book.active.append(("养老", "甲登记", "身份证", "一楼"))
        book.save(file := io.BytesIO())
        self.assertEqual(list(self.load_alone(file.getvalue())[1]), ["甲登记"])

    def test_dashes_decimals_and_blanks_as_other_programs_save_them(self):
        _, loaded = self.load_alone(write_csv([
            ("事项名称", "", "材料名称", "份数"), ("-",) * 4, ("一级事项", "二级事项", "", ""),
            ("-",) * 4, ("残 疾 人 证", "新办", "Pièce d'identité é", "1.0")]))
        self.assertEqual({name: one["bring"] for name, one in loaded.items()},
                         {"残疾人证新办": "Pièce d'identité é（1份）"})

    def test_a_heading_is_read_with_the_one_above_it(self):
        words, loaded = self.load_alone(write_csv([
            ("事项名称", "申请材料", "", "办理机构", "", "监督投诉", "", "电话（投诉）"),
            ("", "名称", "份数", "名称", "电话", "电话", "地址", ""),
            ("甲登记", "身份证", "1", "民政办", "5550100", "5550198", "监督楼", "5550199")]))
        self.assertEqual([loaded["甲登记"][key] for key in ("bring", "where", "phone")],
                         ["身份证（1份）", "办理机构：民政办", "5550100"])
        self.assertIn("不导入：监督投诉 电话，监督投诉 地址，电话（投诉）", words)

    def test_a_second_table_on_a_sheet_is_not_read_as_part_of_the_first(self):
        head, first = ("序号", "事项名称", "申请材料", "办理地点"), (1, "甲登记", "甲证", "一楼")
        words, loaded = self.load_alone(write_csv([head * 2, (*first, 2, "乙登记", "乙证", "二楼")]))
        self.assertEqual({name: one["bring"] for name, one in loaded.items()}, {"甲登记": "甲证"})
        self.assertIn("从 F1 起是另一张表", words)
        for below in ([("序号", "事项名称", "办理地点", "申请材料"), (1, "乙登记", "二楼", "乙证")],
                      [("事项", "材料"), ("乙登记", "乙证")], [head, (2, "乙登记", "乙证", "二楼")]):
            _, loaded = self.load_alone(write_csv([head, first, *below]))
            self.assertEqual({name: one["bring"] for name, one in loaded.items()},
                             {"甲登记": "甲证", "乙登记": "乙证"})

    def test_papers_are_divided_only_where_each_part_is_a_paper(self):
        whole = ("申请人、配偶身份证", "一、身份证 二、户口簿", "低保、特困人员证明", "身份证、户口簿各1份",
                 "身份证、户口簿原件")
        _, loaded = self.load_alone(write_csv([
            ("事项", "材料"), *((f"登记{number}", papers) for number, papers in enumerate(whole)),
            ("甲登记", "身份证、照片2张，申请表（窗口领）、钥匙"), ("乙登记", "无"), ("", "乙证"), ("", "无")]))
        self.assertEqual([one["bring"] for one in loaded.values()],
                         [*whole, "身份证\n照片2张\n申请表（窗口领）\n钥匙", "乙证"])

    def test_groups_of_applicants_under_a_merged_name_keep_their_own_facts(self):
        """Each errand in the spreadsheet has two groups of applicants. They differ in another
        subset of the three facts (documents, place and time limit) for each errand."""
        book, expected = openpyxl.Workbook(), {}
        book.active.append(("事项名称", "办理对象", "申请材料", "办理地点", "办理时限"))
        ours, theirs = ("户口簿", "一楼", "三天"), ("居住证", "二楼", "十天")
        for number, differs in enumerate(itertools.product((False, True), repeat=3)):
            other = [new if does else old for old, new, does in zip(ours, theirs, differs)]
            name, first = f"登记{number}", book.active.max_row + 1
            for row in ((name, "本地人", *ours), (None, None, "照片"), (None, "外地人", *other),
                        (None, None, "照片")):
                book.active.append(row)
            book.active.merge_cells(f"A{first}:A{first + 3}")
            expected[name] = ["本地人\n外地人",
                              "本地人：户口簿，照片\n外地人：居住证，照片" if differs[0] else "户口簿\n照片",
                              *(f"本地人：{ours[at]}\n外地人：{theirs[at]}" if differs[at] else ours[at]
                                for at in (1, 2))]
        book.save(file := io.BytesIO())
        _, loaded = self.load_alone(file.getvalue())
        self.assertEqual({name: [one[key] for key in ("whom", "bring", "where", "takes")]
                          for name, one in loaded.items()}, expected)

    def test_titles_and_notes_among_the_names_are_no_errands(self):
        table = write_csv([("主项", "子项", "材料", "费用"), ("一、民政类",), ("甲证", "新办", "甲表", "无"),
                           ("", "遗失后的补办", "乙表", "无"), ("（二）社保类",), ("丙登记",), ("", "", "丙表"),
                           ("以上事项均可代办",)])
        words, loaded = self.load_alone(table, **{"a.names.0": "yes"})
        self.assertEqual({name: one["topic"] for name, one in loaded.items()},
                         {"甲证新办": "民政类", "甲证：遗失后的补办": "民政类", "丙登记": "社保类"})
        self.assertIn("A8 写的是“以上事项均可代办”", words)

    def test_a_proof_that_committees_do_not_issue_is_remarked_on(self):
        words, _ = self.load_alone(write_csv([("事项", "材料"), ("开具无犯罪记录证明", "身份证"),
                                              ("甲登记", "单身证明"), ("居住证明", "出生医学证明")]))
        self.assertEqual(re.findall("“(.*?)”不该由", words), ["无犯罪记录证明", "单身证明"])

    def test_a_file_that_is_no_list_names_the_cause(self):
        for table, cause in ((write_csv([("姓名", "住址"), ("王伟", "1栋")]), "A1 写的是“姓名”"),
                             (write_csv([("事项名称", "低保"), ("申请材料", "证"), ("办理地点", "一楼")]),
                              "一行一个事项"),
                             (sample(1)[:3000], "已损坏"), (b"", "没有可以导入的事项"),
                             (make_list(1) + (b"1," + b"a" * 32 + b"\r\n") * 100_000, "行太多"),
                             (make_list(1000) + "0,甲,多一项\r\n".encode(), "最多导入 1000 项")):
            self.assertIn(cause, read_words(self.guide.preview(table)))
        self.assertEqual(self.guide.read_loaded(), {})


class Changes(GuideTest):
    def test_lists_and_edits_in_any_order(self):
        """Mixes imports of an errand list with edits by hand. Each text must be the one that an
        import or an edit changed last, except that an import never undoes an edit."""
        chance, keys = random.Random(1), ("bring", "where", "note")
        listed = {name: dict(zip(keys, ("旧表", "旧楼", "旧话"))) for name in ("甲登记", "乙登记", "丙登记")}
        expected, loaded_last = {}, {}
        for step in range(24):
            name, key = chance.choice(sorted(listed)), chance.choice(keys)
            move = chance.choice(("list", "edit", "export")) if expected else "list"
            if move == "edit":
                expected[name][key] = f"改{step}"
                self.edit(self.guide.read_loaded()[name]["id"], **{key: f"改{step}"})
            elif move == "export":
                words = read_words(self.guide.preview(self.open("errands.xlsx").body))
                self.assertIn("新增 0 项，更新 0 项，3 项没变", words)
            else:
                listed[name][key] = chance.choice((f"新楼{step}号的表格", f"一、二{step}号或三的表格", ""))
                for one, facts in listed.items():
                    known = expected.setdefault(one, {})
                    known.update({at: words for at, words in facts.items()
                                  if known.get(at) == loaded_last.get((one, at))})
                    loaded_last.update({(one, at): words for at, words in facts.items()})
                rows = [(one, *facts.values()) for one, facts in listed.items()]
                chance.shuffle(rows)
                table = write_csv([("事项", "材料", "地点", "备注", "费用"), *((*row, "无") for row in rows)])
                self.guide.press(self.guide.preview(table), "plan")
            self.assertEqual({one: {at: facts.get(at, "") for at in keys}
                              for one, facts in self.guide.read_loaded().items()}, expected, step)

    def test_a_newer_list_shows_its_changes_and_asks_about_the_rest(self):
        head = ("事项", "材料", "地点")
        self.guide.load(write_csv([head, ("甲补贴申请", "甲证", "一楼"), ("乙登记", "乙证", "一楼")]))
        first = self.guide.read_loaded()["甲补贴申请"]["id"]
        self.edit(first, where="东门")
        preview = self.guide.preview(write_csv([head, ("甲补贴", "甲卡", "二楼")]))
        for words in ("带什么：甲证 → 甲卡", "驿站改成了“东门”，新清单写的是“二楼”", "以前导入的乙登记"):
            self.assertIn(words, read_words(preview))
        self.guide.confirm(preview, **{"a.missing": "yes", f"a.both.{first}.1": "yes"})
        (name, one), = self.guide.read_loaded().items()
        self.assertEqual((name, one["id"], one["where"]), ("甲补贴", first, "二楼"))

    def test_every_sample_is_exported_in_a_form_that_loads_elsewhere(self):
        def facts(loaded):
            return {name: {key: one[key] for key in one.keys() - {"id", "loaded", "replaces"}}
                    for name, one in loaded.items()}
        for number in range(1, 6):
            done = self.guide.load(sample(number))
            loaded, exported = self.guide.read_loaded(), self.open("errands.xlsx").body
            self.guide.press(done, "undo")
            self.assertEqual(facts(self.load_alone(exported)[1]), facts(loaded), number)

    def test_only_a_press_confirms_and_a_blank_is_said_to_be_one(self):
        errand = self.add_by_hand("一项名字远远不止十四个字的办事事项", bring="身份证")
        self.edit(errand, when="周二")
        self.assertRegex(self.read_at_desk(errand), "(?s)通用信息.*至少要带.*0751-8123456.*去哪儿 +没写明"
                         ".*费用 +没写明")
        stale = self.guide.open()
        self.edit(errand, when="周三")
        expect(self.guide.press(stale, "confirm", errand), "没有办成")
        self.guide.press(self.guide.open(), "confirm", errand)
        self.assertNotRegex(self.read_at_desk(errand), "通用信息|至少")
        self.stage.clocks.pass_s(86400)
        self.client.sign_in(self.own.manager)
        self.edit(errand, when="周四")
        self.assertIn("2027年1月12日", self.read_at_desk(errand))

    def test_her_own_errand_is_confirmed_and_replaces_ours(self):
        shipped = self.find_bare()
        name, = (one["name"]["zh"] for one in self.guide.read_pages().values()
                 if one["id"] == shipped)
        own = self.add_by_hand(name, is_confirmed=True, bring="身份证")
        self.assertNotIn("通用信息", self.read_at_desk(own))
        self.assertNotIn(shipped, text(self.guide.open()))

    def test_the_review_offers_to_confirm_an_edited_errand(self):
        errand = self.find_bare()
        review = submit(self.client, self.open(f"content/page/edit/{errand}"), 'id="editor"',
                        {"do": "publish", "f.card.bring": "身份证"})
        self.manager.publish(submit(self.client, review, f'data-part="confirm.{errand}"',
                                    {"part": f"confirm.{errand}"}))
        self.assertRegex(self.read_at_desk(errand), "^(?s:(?!.*通用信息).*身份证.*2027年1月12日)")

    def test_her_row_replaces_an_unconfirmed_errand(self):
        same, similar = (self.add_by_hand(name, bring="旧证") for name in ("甲补贴", "乙证件申领、年检"))
        preview = self.guide.preview(write_csv([("事项", "地点"), ("申请甲补贴", "一楼"), ("乙证件", "二楼")]))
        self.assertIn("没核对过的“乙证件申领、年检”", read_words(preview))
        form, = (form for form in preview.forms if form.has_file)
        done = self.guide.confirm(preview, **{name: "1" for name in form.fields if "same" in name})
        self.assertNotRegex(text(done), f"{same}|{similar}")
        self.assertNotIn("旧证", self.read_at_desk(self.guide.read_loaded()["申请甲补贴"]["id"]))
        self.assertIn(same, text(self.guide.press(done, "undo")))

    def test_loading_again_asks_about_an_errand_that_is_still_listed_twice(self):
        table = write_csv([("事项", "地点"), ("乙证件", "二楼")])
        self.guide.load(table)
        similar = self.add_by_hand("乙证件申领、年检", bring="旧证")
        preview = self.guide.preview(table)
        form, = (form for form in preview.forms if form.has_file)
        done = self.guide.confirm(preview, **{name: "0" for name in form.fields if "same." in name})
        self.assertNotIn(similar, text(done))
        self.assertNotIn("同一件事", read_words(self.guide.preview(table)))

    def test_the_records_tell_a_newer_lists_changes_in_words(self):
        for papers in "甲证", "乙证":
            self.guide.load(write_csv([("事项", "材料"), ("甲登记", papers)]))
        words = read_words(self.open("studio/%s/records" % self.own.id))
        self.assertIn("从“甲证”改为“乙证”", words)
        self.assertNotIn("导入记录", words)

    def test_a_list_for_all_stations_yields_to_a_stations_own(self):
        other = Guide(self.hub, self.client, stations.answer_wizard(self.client, stations.POINT))
        self.guide.load(write_csv([("事项", "地点"), ("甲登记", "本站")]))
        other.load(write_csv([("事项", "地点"), ("甲登记", "区里"), ("乙登记", "区里")]), **{"for": "all"})
        pages = other.read_pages()
        for guide, places in ((self.guide, ["区里", "本站"]), (other, ["区里", "区里"])):
            shown = re.findall(r"read=page\.(errand-[0-9a-f]{12})", text(guide.open()))
            self.assertEqual(sorted(pages[one]["card"]["where"] for one in shown), places)


class Namesakes(GuideTest):
    # The names that offices use for the shipped errands, by the errand's id.
    SAME = {"id-card": "居民身份证申领", "residence": "居住证办理", "social-security-card": "社会保障卡申领",
            "low-income": "最低生活保障申请", "disability-card": "残疾人证新办", "old-age": "高龄补贴发放",
            "senior-card": "老年优待卡", "public-housing": "公共租赁住房申请", "proof-of-address": "开具居住证明",
            "resident-health-cover": "城乡居民基本医疗保险参保登记", "party-transfer": "党员组织关系转接",
            "self-employed-cover": "灵活就业参保登记", "veteran-card": "退役军人优待证申领",
            "childbirth-register": "生育服务登记", "resident-pension": "城乡居民基本养老保险参保登记"}
    # These names cover only a part of a shipped errand, or something else, so they must not match
    # one.
    OTHER = ("身份证复印", "临时身份证", "社会保障卡挂失", "残疾人证换领", "低保停发", "结婚登记", "特困人员认定")

    def list_shipped(self, guide):
        return set(re.findall(rf"read=page\.{guide.station}-([\w-]+)", text(guide.open())))

    def test_a_row_hides_the_shipped_errand_whichever_came_first(self):
        shipped = self.list_shipped(self.guide)
        self.assertLess(set(self.SAME), shipped)
        for names, hidden in (self.OTHER, set()), (self.SAME.values(), set(self.SAME)):
            table = write_csv([("事项", "地点"), *((name, "一楼") for name in names)])
            self.guide.load(table, **{"for": "all"} if hidden else {})
            self.assertEqual(shipped - self.list_shipped(self.guide), hidden)
            if not hidden:
                stations.answer_wizard(self.client, stations.REST_STOP)
        later = Guide(self.hub, self.client, stations.answer_wizard(self.client, stations.POINT))
        self.assertEqual(shipped - self.list_shipped(later), set(self.SAME))


class Residents(GuideTest):
    def read_pages(self):
        words = self.kiosk.settled().text()
        while (tree := self.kiosk.settled()).has("nav.next") and tree.node("nav.next").enabled:
            words += self.kiosk.tap("nav.next").text()
        return words

    def open_guide(self):
        self.kiosk = self.own.start_kiosk()
        return self.kiosk.tap("办事指南")

    def test_an_elder_gets_the_lists_papers_on_a_slip(self):
        self.guide.load(sample(1))
        self.open_guide()
        self.tap("老人", "高龄津贴申请")
        self.assertRegex(self.read_pages(), "(?s)身份证\n户口簿\n社保卡.*青禾路18号.*2027年1月12日")
        self.tap("policy.print")
        self.assertEqual(len(self.kiosk.slips()), 1)

    def test_seven_hundred_errands_are_one_publication_and_no_text_is_cut(self):
        name, papers = "很长的名称" * 20, "".join(f"第{number}份材料的全称，" for number in range(150)) + "或完"
        self.guide.load(write_csv([("类别", "事项", "材料"), ("长文", name, papers)]))
        count = len(self.hub.rows("SELECT op FROM publication"))
        done = self.guide.load(make_list(700))
        self.assertEqual(len(self.hub.rows("SELECT op FROM publication")), count + 1)
        self.assertIn("等 ", self.open_guide().text())
        words = "".join((self.tap("nav.next", "长文", name), self.read_pages())[1].split())
        self.assertIn(name, words)
        self.assertEqual(re.findall(r"\d+|或完", words.split("带什么", 1)[1]).count("或完"), 1)
        self.assertLessEqual({str(number) for number in range(150)}, set(re.findall(r"\d+", words)))
        self.assertIn("700", read_words(self.open("studio/%s/records" % self.own.id)))
        self.guide.press(done, "undo")
        self.assertEqual(list(self.guide.read_loaded()), [name])


if __name__ == "__main__":
    ending.main()
