"""A clerk records a session with photos, at a centre that the wizard has made.

With YIZHAN_SHOTS=DIR it leaves the PDF there.
"""

import os
import pathlib
import re
import shutil
import struct

import ending
from features.signups.clerk import LOCATION, ClerkTest, count_pictures, make_photo, number
from plain_client import Client
from sealed import find_in_clear
from stage import wait_until
from system.recount import printed
from system.upgrade.users import expect, read_form, submit, text


class Photos(ClerkTest):
    def download(self, client, path):
        pdf = pathlib.Path(self.stage.folder, "paper.pdf")
        pdf.write_bytes(client.get("/counter/ledger/reports/2027-01/" + path).body)
        return pdf

    def count_kept(self):
        return len(self.hub.rows("SELECT 1 FROM recap_photo p JOIN envelope e ON e.op = p.op"
                                 " WHERE e.box IS NOT NULL"))

    def test_a_record_with_photos(self):
        self.open_centre()
        session = self.session(15)
        self.paste(session, number(["王秀兰 3人", "李建国"]))
        self.go_to(15, 17)
        page = self.clerk.get("/counter/participants/" + session)
        submit(self.clerk, page, 'value="check_in"')
        expect(page, "/counter/ledger/events/note/" + session)
        form = self.clerk.get("/counter/ledger/events/note/" + session)
        self.assertEqual(read_form(form, 'data-part="event.save"')[1]["f.came"], "3")
        expect(self.record(session), "保存照片")

        refused = self.add_photos(session, make_photo(1), b"no picture")
        self.assertRegex(text(refused), 'class="error" role="alert">[^<]')
        self.assertEqual(self.list_photos(session), [])
        self.add_photos(session, *map(make_photo, range(5)))
        jpeg = self.clerk.get(self.list_photos(session)[0]).body
        exif = b"Exif\0\0" + LOCATION
        located = jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif + jpeg[2:]
        expect(self.add_photos(session, located, located), "最多六张")
        self.add_photos(session, located)
        photos = self.list_photos(session)
        self.assertEqual(len(photos), 6)
        for photo in photos:
            body = self.clerk.get(photo).body
            self.assertTrue(body.startswith(b"\xff\xd8") and LOCATION not in body)
        expect(Client(self.hub.port).get(photos[0]), 'name="badge"')
        self.assertEqual(find_in_clear(self.stage.folder, "JFIF"), [])

        self.assertEqual(count_pictures(self.download(self.clerk, f"event/{session}.pdf")), 6)
        pdf = self.download(self.client, "events.pdf")
        self.assertEqual(count_pictures(pdf), 6)
        if folder := os.environ.get("YIZHAN_SHOTS"):
            shutil.copy(pdf, folder)
        self.assertNotIn("照片粘贴处", "".join(printed.pdf_lines(pdf)))
        self.assertEqual(len(self.hub.rows(
            "SELECT 1 FROM op WHERE kind = 'read' AND (body ->> 'path') LIKE '%.pdf'")), 2)

        one = self.clerk.get(photos[0].replace("/event_photo/", "/ledger/events/one/"))
        expect(submit(self.clerk, one, 'data-part="event.erase_photo"'), "照片删掉了")
        self.assertEqual(self.list_photos(session), photos[1:])
        self.assertEqual(self.clerk.get(photos[0]).status, 404)
        self.assertEqual(self.count_kept(), 5)

        self.go_to(22, 17)
        later = self.session(22)
        self.record(later, {"f.came": "8"})
        self.add_photos(later, make_photo(7))
        self.assertEqual(self.count_kept(), 6)
        submit(self.clerk, self.clerk.get(f"/counter/ledger/events/one/{later}/drop"), "event.sure")
        self.assertEqual(self.count_kept(), 5)
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

        self.go_to(14, 12, year=2029)
        self.assertEqual(self.list_photos(session), photos[1:])
        self.go_to(16, 12, year=2029)
        wait_until(lambda: self.count_kept() == 0, "the erasure of the photos")
        self.assertEqual(self.list_photos(session), [])

    def test_a_confidential_session(self):
        self.open_centre()
        facts = {"days": "wed", "hours": "9:00-10:00", "where": "东屋"}
        self.start("series.mind-class", {"f.series.mind-class." + key: facts[key] for key in facts})
        session = self.session(13, "mind-class")
        self.go_to(13, 17)
        path = "ledger/events/note/" + session
        self.assertNotIn("event.save", text(self.clerk.get("/counter/" + path)))
        page = submit(self.client, self.open(path), 'data-part="event.save"',
                      {"part": "event.save", "f.came": "4"})
        name = re.search(r"<h1>(.*?)</h1>", text(expect(page, "保密的活动不留照片")))[1]
        self.assertIn(name, text(self.open("sessions")))
        self.assertNotIn(name, text(expect(self.clerk.get("/counter/ledger/events/month"), "4 人")))
        self.assertEqual(self.add_photos(session, make_photo(1), client=self.client).status, 404)
        self.assertEqual(self.count_kept(), 0)

    def test_a_closed_account(self):
        self.open_centre()
        self.hub.ctl("staff", "end", "--id", "li")
        self.clerk.get("/counter/here")  # an open staff page sends this request by itself
        expect(self.clerk.get("/counter"), "账号已经停用")


if __name__ == "__main__":
    ending.main()
