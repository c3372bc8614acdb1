"""A clerk pastes sign-ups into a session, at a centre that the wizard has made."""

import pathlib

import ending
from features.signups.clerk import ClerkTest, make_people, number, plain, read_lines
from sealed import find_in_clear
from system.recount import printed
from system.upgrade.users import expect, submit, text

FIRST = ["王秀兰 13800370101 2人", "李建国 138 0037 0102", "赵敏+女儿 13800370103",
         "陈芳13800370104 一大两小", "周阿姨"]
SECOND = ["王秀兰 13800370101 3人", *FIRST[2:], "🌸豆豆妈 3-2-501 １３８００３７０１０６", "孙立 1380037010",
          "王秀兰 13800370101 3人", "刘大爷（不去了）", ""]
ANSWERS = {"6.do": "take", "6.phone": "13800370107", "8.do": "leave"}
CELLS = "序号\t姓名\t联系电话\t人数\t备注\n1\t吴桂香\t13800370111\t2\t芒果过敏\n2\t郑海\t0751-8123000\t1\t\n"


class Pasting(ClerkTest):
    def list_tickets(self, session):
        return [row["ticket"] for row in
                self.hub.rows("SELECT ticket FROM booking WHERE session = ? ORDER BY op", session)]

    def test_a_chain_grows(self):
        self.open_centre()
        session = self.session(15)
        expect(self.clerk.get("/counter/participants/" + session), "/counter/signups/" + session)
        preview = self.preview(session, number(FIRST))
        self.assertEqual(read_lines(preview), [
            "王秀兰 13800370101 2 位 报名", "李建国 13800370102 1 位 报名", "赵敏 13800370103 2 位 报名",
            "陈芳 13800370104 3 位 报名", "周阿姨 1 位 报名"])
        expect(self.confirm(preview, {"consent": ""}), "请先勾上")
        self.assertEqual(self.list_bookings(session), [])
        for _ in "click", "double click":
            expect(self.confirm(preview), "有 9 位约上了")
        self.assertEqual([seats for seats, _ in self.list_bookings(session)], [2, 1, 2, 3, 1])

        preview = expect(self.preview(session, number(SECOND)), "预约还留着：李建国。")
        self.assertEqual([row.split()[-1] for row in read_lines(preview)], [
            "3", *["已在名单上"] * 3, "报名", "请在上面定", "重复了，只报一次", "请在上面定"])
        self.assertRegex(text(preview), r'(?s)name="8.do" value="take".*name="8.do" value="leave"')
        expect(self.confirm(preview), "还有 2 行没定")
        expect(self.confirm(preview, {**ANSWERS, "6.phone": "1380037010"}), "还有 1 行没定")
        self.assertEqual(len(self.list_bookings(session)), 5)
        self.confirm(preview, ANSWERS)
        booked = [(seats, "booked") for seats in (3, 1, 2, 3, 1, 1, 1)]
        self.assertEqual(self.list_bookings(session), booked)
        # The line that the clerk corrected in the first preview is recognised as booked, although
        # the pasted list still has its mistake.
        again = self.paste(session, number(SECOND), {"8.do": "leave"})
        self.assertIn("孙立 13800370107 1 位 已在名单上", read_lines(again))
        self.assertEqual(self.list_bookings(session), booked)

        self.paste(session, CELLS)
        expect(self.clerk.get("/counter/participants/" + session), "芒果过敏")
        book = pathlib.Path(self.stage.folder, "list.xlsx")
        book.write_bytes(self.clerk.get(f"/counter/participants.xlsx/{session}?answers=1").body)
        rows = printed.xlsx_rows(book)
        total, = (row for row in rows if "合计" in row)
        self.assertEqual([cell.n for cell in total if not isinstance(cell, str)], [15, 0])
        self.assertNotIn("孩子", [cell for row in rows for cell in row])
        head, = (row for row in rows if "备注" in row)
        remarked, = (row for row in rows if "芒果过敏" in row)
        self.assertEqual(remarked.index("芒果过敏"), head.index("备注"))
        book.unlink()
        self.hub.stop()
        self.assertEqual(find_in_clear(self.stage.folder, "王秀兰", "13800370101", "芒果过敏"), [])
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def test_chatter_is_asked_about(self):
        self.open_centre()
        pasted = "1. 带好身份证\n" + number(["王秀兰 13800370101"]) + "\n\n以上如有遗漏请私信我"
        expect(self.preview(self.session(15), pasted), "这一行可能是通知或例子")

    def test_nobody_is_rung_without_a_number(self):
        self.open_centre()
        session = self.session(15)
        self.paste(session, number(["王秀兰 13800370101", "周阿姨"]))
        submit(self.client, self.client.get("/counter/sessions/place/" + session),
               'name="version"', {"place": "_typed", "text": "社区食堂"})
        calls = text(self.client.get("/counter/sessions/tell/" + session))
        self.assertEqual([calls.count(f'value="{word}"') for word in ("told", "unreached")], [2, 1])

    def test_cancelled_moved_erased_and_known(self):
        self.open_centre()
        session = self.session(15)
        self.paste(session, number(FIRST))
        cancelled, moved, erased, *_ = self.list_tickets(session)
        page = self.clerk.get("/counter/participants/" + session)
        submit(self.clerk, page, 'action="/counter/cancel"', {"ticket": cancelled})
        submit(self.clerk, page, 'action="/counter/rebook"',
               {"ticket": moved, "session": self.session(22), "attended": ""})
        self.hub.execute("UPDATE envelope SET box = NULL, contact = NULL"
                         " WHERE op = (SELECT op FROM booking WHERE ticket = ?)", erased)
        before = self.list_bookings(session)
        preview = self.preview(session, number([*FIRST[:3], "陈阿姨 13800370104", "周阿姨 不去了", "孙立 6人"]))
        questions = plain(text(preview).partition('id="questions"')[2].partition('id="lines"')[0])
        self.assertRegex(questions, "王秀兰.*后来取消了.*李建国.*别的场次.*赵敏.*删除了个人信息.*"
                                    "陈阿姨.*已经有“陈芳”.*周阿姨.*不来了.*孙立.*最多")
        self.confirm(preview, {f"{n}.do": "leave" for n in range(1, 7)})
        self.assertEqual(self.list_bookings(session), before)
        self.confirm(preview, {f"{n}.do": "take" if n in (1, 4) else "leave" for n in range(1, 7)})
        self.assertEqual(self.list_bookings(session), [*before, (2, "booked"), (1, "booked")])

    def test_the_places_run_out(self):
        """A kiosk holds some of the session's places for offline bookings, and the hub gets them
        back during the test."""
        self.open_centre()
        self.own.start_kiosk()
        session, people = self.session(15), make_people(500)
        lines = [f"{name} {phone if n != 13 else ''} 5人" for n, (name, phone) in enumerate(people)]
        expect(self.preview(session, number([*lines, "郑海"])), "最多 500 行")
        preview = self.preview(session, number(lines))
        self.assertEqual([row.split()[-1] for row in read_lines(preview)],
                         ["报名"] * 12 + ["候补"] * 2 + ["满了，没报上"] * 486)
        result = self.paste(session, number(lines[:15]))
        self.assertEqual(self.list_bookings(session), [(5, "booked")] * 12 + [(5, "waiting")] * 2)
        expect(result, "请在群里告诉他们：" + people[13][0])
        expect(result, "请告诉他们：" + people[14][0])
        self.assertEqual(text(self.clerk.get("/counter/tell")).count("候补"), 2)

    def test_children(self):
        self.open_centre()
        key = "services.half-past-four"
        self.start(key, {f"f.{key}.{name}": fact for name, fact in
                         {"days": "wed", "hours": "16:30-18:00", "where": "儿童之家"}.items()})
        session = self.session(13, "half-past-four")
        chain = "孩子姓名+家长电话\n1. 王子涵 13800370101\n2. 豆豆妈 13800370102\n3. 李浩然"
        answers = {"2.do": "take", "2.children": "张豆豆+张乐乐", "3.do": "take"}
        expect(self.paste(session, chain, answers), "还有 1 行没定")
        self.paste(session, chain, {**answers, "3.phone": "13800370103"})
        self.paste(session, chain)
        self.assertEqual([seats for seats, _ in self.list_bookings(session)], [1, 2, 1])
        self.assertRegex(plain(text(self.clerk.get("/counter/participants/" + session))),
                         "王子涵.*豆豆妈 张豆豆.*张乐乐.*李浩然")


if __name__ == "__main__":
    ending.main()
