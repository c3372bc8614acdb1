"""A scripted month with pasted sign-ups, session records and orders from outside. The report, on
its page and as a PDF, and the PDF of the activity records must equal a recount from the script."""

import dataclasses
import pathlib
import re

import ending
from features.signups.clerk import (ClerkTest, count_pictures, make_people, make_photo, number,
                                    plain)
from hub.web.test_intake import send
from system.recount import printed
from system.stations.test_report import read_numbers, read_tables
from system.upgrade.users import expect, submit, text

MONTH = "2027-01"


@dataclasses.dataclass
class Session:
    day: int
    parties: list[int]  # the parties' sizes, in the order of the sign-up list
    arrivals: int  # How many of the first parties check in.
    # the attendance that is typed into the session's record; 0 keeps the suggested number, and None
    # means that no record is made
    counted: int | None
    photos: int = 0

    @property
    def came(self):
        return self.counted or sum(self.parties[:self.arrivals])


SESSIONS = (Session(15, [2, 1, 3, 1, 4, 2], 4, 0, photos=6),
            Session(22, [1, 5, 2], 1, 23, photos=1),
            Session(29, [3, 3, 1, 2], 3, None))


@dataclasses.dataclass
class Order:
    source: str
    due: int  # a day of January
    closed: int | None


SOURCES = {"hotline": "12345 热线", "street": "街道"}
ORDERS = (Order("hotline", 19, 15), Order("hotline", 20, 22), Order("hotline", 28, 22),
          Order("street", 30, 29), Order("street", 25, None))


class Month(ClerkTest):
    def paste_twice(self, one):
        """Pastes two versions of the session's sign-up list. The first is shorter, and its first
        party has grown in the second."""
        people = make_people(len(one.parties), one.day)
        lines = [f"{name} {phone} {party}人" for (name, phone), party in zip(people, one.parties)]
        self.paste(self.session(one.day), number([re.sub(r"\d人", "1人", lines[0]), lines[1]]))
        self.paste(self.session(one.day), number([*lines, lines[1], "刘大爷（不去了）"]),
                   {f"{len(lines) + 2}.do": "leave"})

    def hold(self, one):
        session = self.session(one.day)
        for _ in range(one.arrivals):
            page = self.clerk.get("/counter/participants/" + session)
            submit(self.clerk, page, 'value="check_in"')
        if one.counted is not None:
            self.record(session, {"f.came": str(one.counted)} if one.counted else {})
            self.add_photos(session, *map(make_photo, range(one.photos)))

    def take_order(self, nth, order):
        expect(send(self.clerk, self.clerk.get("/counter/new"), {
            "what": "井盖松了", "f.a.topic": "repair", "f.a.how-urgent": "usual", "take": "1",
            "phone": f"1380037900{nth}", "f.order.source": order.source,
            "f.order.number": f"SG{nth}", "f.order.day": f"1月{order.due}日"}), "请念给对方听")
        return self.hub.rows("SELECT ticket FROM request ORDER BY op DESC LIMIT 1")[0]["ticket"]

    def close_order(self, ticket):
        submit(self.clerk, self.clerk.get(f"/counter/matter/{ticket}/done"),
               'name="move" value="done"', {"why": "1"})

    def download(self, path):
        pdf = pathlib.Path(self.stage.folder, "paper.pdf")
        pdf.write_bytes(self.client.get("/counter/" + path).body)
        return pdf

    def check_report(self, expected):
        numbers = read_numbers(read_tables(self.client.get("/counter/figures?period=" + MONTH))[0])
        self.assertEqual({name: numbers.get(name) for name in expected},
                         {name: str(n) for name, n in expected.items()}, numbers)
        paper = "\n".join(printed.pdf_lines(self.download("figures.pdf?period=" + MONTH)))
        for name, n in expected.items():
            self.assertRegex(paper, rf"(?m)^\s*(?:\d\d\s+)?{name}\s+\S+\s+{n}(?:\.0)?%?(?:\s|$)")

    def check_sources(self):
        page = plain(text(self.open(f"ledger/figures/{MONTH}/outcomes")))
        paper = plain(" ".join(printed.pdf_lines(self.download("figures.pdf?period=" + MONTH))))
        for source, name in SOURCES.items():
            own = [one for one in ORDERS if one.source == source]
            done = [one for one in own if one.closed]
            in_time = sum(one.closed <= one.due for one in done)
            row = (f"{name} {len(own)} {len(done)} 0 {in_time} {len(own) - in_time}"
                   f" {100 * in_time / len(own):.1f}%")
            self.assertIn(row, page)
            self.assertIn(row, paper)

    def check_records(self):
        pdf = self.download(f"ledger/reports/{MONTH}/events.pdf")
        paper = "\n".join(printed.pdf_lines(pdf))
        self.assertEqual(re.findall(r"预约人数\s+(\d+)\s+参加人数\s+(\d+)", paper),
                         [(str(sum(one.parties)), str(one.came)) for one in SESSIONS], paper)
        self.assertEqual(count_pictures(pdf), sum(one.photos for one in SESSIONS))

    def test_january(self):
        self.open_centre()
        self.own.start_kiosk().stop()  # A request can be filed only at a station that has a kiosk.
        tickets = [self.take_order(nth, order) for nth, order in enumerate(ORDERS)]
        for one in SESSIONS:
            self.paste_twice(one)
            self.go_to(one.day, 17)
            self.hold(one)
            for ticket, order in zip(tickets, ORDERS):
                if order.closed == one.day:
                    self.close_order(ticket)
        self.go_to(1, 10, month=2)
        done = [one for one in ORDERS if one.closed]
        self.check_report({
            "活动场次": len(SESSIONS), "参加人次": sum(one.came for one in SESSIONS),
            "受理事项": len(ORDERS), "办好的事": len(done),
            "按时办好率": 100 * sum(one.closed <= one.due for one in done) // len(ORDERS)})
        self.check_sources()
        self.check_records()
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))


if __name__ == "__main__":
    ending.main()
