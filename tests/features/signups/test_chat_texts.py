"""Staff copy a session's list, a booking, a change and a notice into a chat."""

import html
import re

import ending
from features.signups.clerk import ClerkTest
from hub.web.test_intake import send
from system.stations.test_notices import FORM, WATER
from system.upgrade.users import expect, submit, text

HEAD = "【北区社区驿站】"


def read_lines(page, name):
    words = re.search(f'id="{name}[^"]*">([^<]*)</p>', text(expect(page, f'id="{name}')))[1]
    return html.unescape(words).split("\n")


class ChatTexts(ClerkTest):
    def copy_list(self, session):
        page = expect(self.clerk.get("/counter/participants/" + session), "复制名单发群")
        link, = (one for one in page.links if "chat=" in one)
        return read_lines(self.clerk.get(link), "chat-list")

    def book(self, client, session, typed):
        page = client.get("/counter/new/book/" + session.partition(".")[0])
        return send(client, page, {"f.session": session, "f.seats": "1", **typed})

    def test_an_event(self):
        self.open_centre()
        session = self.session(15)
        poster = "/counter/poster/" + session.partition(".")[0]
        self.assertNotIn("还剩", text(self.clerk.get(poster)))
        self.paste(session, "1. 张桂芳 13900002222 2. 李建国 2人 13700003333 3. 刘阿姨")
        booked = self.book(self.clerk, session, {"phone": "13600004444", "f.name": "陈５０１"})
        code = re.search(r"查询码</dt><dd>([^<]*)", text(booked))[1]
        lines = read_lines(booked, "resident-message")
        self.assertEqual((lines[:3], lines[-1]), (
            [HEAD + "微课堂", "1月15日 周五 15:00–16:00 · 约好了", "人数：1"], "查询码：" + code))
        lines = self.copy_list(session)
        self.assertEqual(lines[:2] + lines[3:], [
            HEAD + "微课堂", "1月15日 周五 15:00–16:00", "1. 张桂芳 1 位", "2. 李建国 2 位",
            "3. 刘阿姨 1 位", "4. 陈 1 位", "还剩 55 位"])
        self.assertIn("1月15日 周五 还剩 55 位", read_lines(self.clerk.get(poster), "group-message"))

        moved = submit(self.client, self.open("sessions/move/" + session), 'name="version"',
                       {"day": "2027-01-13", "note": "老师有事"})
        self.assertEqual(read_lines(moved, "chat-change"), [
            HEAD + "微课堂", "原定 1月15日 周五 15:00，改到 1月13日 周三 15:00", "老师有事"])

    def test_the_list_leads_an_editor_to_its_places(self):
        self.open_centre()
        path = "/counter/participants/" + self.session(15)
        self.assertNotIn("改名额", text(self.clerk.get(path)))
        link, = (one for one in self.client.get(path).links if "/edit/" in one)
        self.manager.publish(submit(self.client, self.client.get(link), FORM,
                                    {"f.capacity": "70", "do": "publish"}))
        expect(self.clerk.get(path), "名额 70 位")

    def test_children_are_not_named(self):
        self.open_centre()
        key = "services.half-past-four"
        self.start(key, {f"f.{key}.{name}": fact for name, fact in
                         {"days": "wed", "hours": "16:30-18:00", "where": "儿童之家"}.items()})
        session = self.session(13, "half-past-four")
        self.paste(session, "孩子姓名+家长电话\n1. 王子涵 13800370101\n2. 乐乐妈 张欣怡 13800370104")
        self.assertEqual(self.copy_list(session)[3:5], ["1. 王*的家长 1 位", "2. 乐乐妈 1 位"])

    def test_a_confidential_event_has_no_texts(self):
        self.open_centre()
        session = re.search(r'/participants/([^"]*law[^"]*-(?:1[3-9]|2\d))"',
                            text(self.open("sessions")))[1]
        booked = self.book(self.client, session, {"phone": "13600004444", "f.name": "陈"})
        self.assertNotIn("复制", text(expect(booked, "查询码")).partition("<main")[2])
        page = self.client.get(f"/counter/participants/{session}?chat=1")
        self.assertNotIn("复制", text(expect(page, "4444")).partition("<main")[2])

    def test_a_notice(self):
        self.open_centre()
        page = submit(self.client, self.open("content/notice"), FORM,
                      {"do": "post", **{"f." + key: value for key, value in WATER.items()}})
        title, *body = read_lines(page, "chat-")
        self.assertRegex(title, f"^{HEAD}1月15日 8:00–16:00 1至5号楼停水")
        self.assertIn("水", "".join(body))


if __name__ == "__main__":
    ending.main()
