"""A resident who reads only English gets through at a station whose staff write only Chinese."""

import html
import json
import re
import urllib.parse

import ending
import stations
from system.stations import test_claims, test_programmes
from system.upgrade.users import expect, submit, text

EDITOR = 'id="editor"'
DAY = {"repeat.every": "date", "repeat.dates": "1月15日", "starts": "9:30", "ends": "11:00",
       "category": "learn"}
CONTACT = {"phone": "13812345641", "f.name": "Carter", "f.consent": "1"}


def find_hidden_english(page):
    """Returns the keys of the editor form's fields whose English text box stays hidden until an
    English name is typed."""
    box = r'data-on="f\.name\.en"[^>]* hidden>(?:(?!</div>).)*?name="f\.([\w.]+)\.en"'
    return set(re.findall(box, text(page), re.S))


class EnglishTest(test_programmes.StationTest):
    def send(self, path, typed, do="publish"):
        return submit(self.client, self.open(path), EDITOR,
                      {"do": do, **{"f." + name: value for name, value in typed.items()}})

    def find(self, kind, name):
        one, = (body for key, body in self.read_objects().items() if key.startswith(kind + "/")
                and name in (body["name"], isinstance(body["name"], dict) and body["name"]["zh"]))
        return one

    def read_on_phone(self, path):
        return html.unescape(text(self.resident.get(path + "?lang=en")))

    def send_on_phone(self, path, typed):
        """Submits the English phone form at `path` with these values. Returns the address of the
        new ticket's page."""
        form, = (form for form in self.resident.get(path + "?lang=en").forms
                 if form.method == "POST")
        answer = self.resident.send("POST", path + "?lang=en",
                                    urllib.parse.urlencode({**form.shown, **typed}))
        self.assertEqual(answer.status, 303, text(answer))
        return urllib.parse.urljoin(path, answer.location).split("?")[0]

    def stock_answers_reach_her_in_english(self):
        review = self.send("content/series/new", {**DAY, "name": "迎新春包饺子", "cost": "每人10元",
                                                  "where": "二楼活动室", "bring": "自带围裙"})
        self.assertNotIn("没有英文", text(review))
        self.manager.publish(review)
        event = self.find("series", "迎新春包饺子")
        self.assertEqual(event["cost"], "每人10元")
        expect(self.open("content/series/edit/" + event["id"]), 'placeholder="10 yuan per person"')
        path = f"/S/{self.own.id}/activities/{event['id']}.2027-01-15"
        ticket = self.read_on_phone(self.send_on_phone(path, CONTACT))
        for words in ("Dumpling making for the Spring Festival", "10 yuan per person",
                      "Your own apron", "Activity room, floor 2 (二楼活动室)"):
            self.assertIn(words, ticket)
        number = self.hub.rows("SELECT ticket FROM booking")[-1]["ticket"]
        slip = expect(self.client.get("/counter/slip/" + number), "Carter · 用英文")
        expect(slip, "Activity room, floor 2 (二楼活动室)")

    def an_english_name_brings_the_other_boxes(self):
        self.assertLessEqual({"cost", "whom", "bring"},
                             find_hidden_english(self.open("content/series/new")))
        self.assertIn("line", find_hidden_english(self.open("content/room/new")))
        review = self.send("content/series/new", {
            **DAY, "name": "聊聊老韶关", "name.en": "Old Shaoguan", "cost": "免费", "where": "榕树下",
            "whom": "爱听故事的人", "bring": "老照片", "bring.en": "Old photos"})
        labels, = re.findall("聊聊老韶关[^<]*没有英文：([^<]*)", text(review))
        self.assertEqual(len(labels.split("，")), 2, labels)
        self.manager.publish(review)
        form = self.open("content/series/edit/" + self.find("series", "聊聊老韶关")["id"])
        self.assertEqual(find_hidden_english(form), set())

    def the_review_says_that_an_errands_english_goes(self):
        path = "content/page/edit/" + self.find("page", "医保报销")["id"]
        review = self.send(path, {"card.whom": "在本市参保的人"})
        self.assertRegex(text(review), "医保报销[^<]*原来的英文去掉了：谁能办<")
        self.manager.publish(review)
        review = self.send(path, {"card.bring": "发票", "card.bring.en": "Invoices"})
        self.assertNotIn("英文去掉了", text(review))
        self.assertNotIn("没有英文", text(review))
        self.manager.publish(review)

    def a_namesake_errand_is_asked_about(self):
        shipped = self.find("page", "城乡居民医保参保、缴费")
        review = self.send("content/page/new/_errand", {"name": "城乡居民医保参保缴费"})
        part, = re.findall(f'data-part="(replace[^"]*{shipped["id"]})"',
                           text(expect(review, "是同一件事吗")))
        review = submit(self.client, review, f'data-part="{part}"', {"part": part})
        self.manager.publish(expect(review, "会换掉指南里的“城乡居民医保参保、缴费”"))
        own = self.find("page", "城乡居民医保参保缴费")
        self.assertEqual((own["card"]["replaces"], own["name"]["en"]),
                         ([shipped["id"]], shipped["name"]["en"]))
        review = self.send("content/page/new/_errand", {"name": "养蜂备案"})
        self.assertNotIn("是同一件事吗", text(review))
        self.manager.publish(review)

    def a_notice_in_uyghur_is_warned_of(self):
        page = self.send("content/notice", {"title": "通知", "body": "ئەتە سۇ توختايدۇ",
                                            "until": "1月16日"}, "post")
        self.assertIn("会变成方框，手机上能看到：ئەتە。", text(page))

    def a_call_says_her_language(self):
        kiosk = self.own.start_kiosk()
        for control in "nav.lang", "nav.call":
            kiosk.tap(control)
        kiosk.wait_handed_over()
        self.assertRegex(text(self.client.get("/counter")), '(?s)<ul class="calls">.{,300}用英文')

    def a_message_without_a_number_gets_a_ready_reply(self):
        path = re.search(f"/R/{self.own.id}/[\\w-]*message",
                         self.read_on_phone("/R/" + self.own.id))
        form, = self.resident.get(path[0]).forms
        box, = (name for name in form.fields if re.fullmatch(r"f\.a\.[\w-]+", name))
        ticket = self.send_on_phone(path[0], {box: "Is there a library?", "f.consent": "1"})
        row = self.hub.rows("SELECT r.ticket, o.body FROM request r JOIN op o ON o.n = r.op")[-1]
        self.assertEqual(json.loads(row["body"])["lang"], "en")
        page = expect(self.client.get("/counter/matter/" + row["ticket"]), "可能看不懂中文回复")
        submit(self.client, page, "请到服务台来一趟")
        self.assertIn("Please come to the desk.", self.read_on_phone(ticket))

    def she_can_read_her_estate(self):
        path = re.search(f"/R/{self.own.id}/[\\w-]*steward-call[\\w-]*",
                         self.read_on_phone("/R/" + self.own.id))[0]
        self.assertIn(">Beiyuan Xiaoqu (北苑小区)<", self.read_on_phone(path))
        self.assertIn(">北苑小区<", text(self.resident.get(path)))

    def test_a_centre(self):
        self.own, self.resident = test_claims.start_with_phones(self.stage, stations.CENTRE)
        self.hub = self.own.hub
        self.manager = test_programmes.Manager(self.hub, (self.own.badge, self.own.pin),
                                               self.own.id)
        self.client = self.manager.client
        for step in (self.stock_answers_reach_her_in_english,
                     self.an_english_name_brings_the_other_boxes,
                     self.the_review_says_that_an_errands_english_goes,
                     self.a_namesake_errand_is_asked_about, self.a_notice_in_uyghur_is_warned_of,
                     self.a_call_says_her_language, self.she_can_read_her_estate,
                     self.a_message_without_a_number_gets_a_ready_reply):
            with self.subTest(step.__name__):
                step()


if __name__ == "__main__":
    ending.main()
