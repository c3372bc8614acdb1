"""`test_later.py FOLDER`: checks that work that was under way with the features added in release
110ee341 can be continued with today's hub. On PostgreSQL there are two sets of such work, from
before and after the move to PostgreSQL."""

import unittest

from kept import FACTS, IS_ON_POSTGRES, KeptTest
from test_held import HeldTest

import ending
from plain_client import Client
from system.upgrade.users import call_api, expect, sign_in, submit, text


class LaterTest(HeldTest):
    def test_work_goes_on(self):
        self.start_hub()
        self.manager = sign_in(self.hub, *FACTS["manager"])
        self.assertTrue(FACTS["later"])
        for work in FACTS["later"]:
            self.the_partner_finishes_the_job(work)
            self.a_note_without_the_notice_stays_personal(work)
            self.merged_requests_end_together(work)
            self.a_merged_resident_leads_to_the_kept_one(work)
            self.the_building_head_visits_her_elder(work)
            self.what_was_erased_stays_erased(work)
            self.the_wizards_station_serves(work)
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def open_request(self, ticket):
        return self.manager.get("/counter/matter/" + ticket)

    def the_partner_finishes_the_job(self, work):
        phone, link = Client(self.hub.port), work["job_link"]
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        page = expect(phone.get(link), work["job_words"])
        submit(phone, page, 'value="job_finish"', {"move": "job_finish", "note": "换好了"}, link)
        self.assertEqual(self.hub.report("job", ticket=work["job"])[0]["state"], "finished")

    def a_note_without_the_notice_stays_personal(self, work):
        expect(self.open_request(work["passed"]), work["job_words"])
        request = call_api(self.hub, FACTS["api_key"], "/requests/" + work["passed"])
        step = request["history"][1]
        # Releases after 110ee341 tell staff that the outside system can read the transfer's note,
        # so only that release's note is withheld as personal.
        self.assertEqual((step["step"], step.get("note"), step.get("note_is_personal")),
                         ("transfer", None, True) if FACTS["commit"] == "110ee341"
                         else ("transfer", work["job_words"], None))
        self.assertEqual(request["personal_withheld"], "declined")

    def merged_requests_end_together(self, work):
        self.hub.ctl("request", work["lead"], "take", "--by", "sun")
        self.hub.ctl("request", work["lead"], "done", "--by", "sun", "--note", "修好了")
        row, = self.hub.report("request", ticket=work["follower"])
        self.assertEqual((row["merged_into"], row["state"]), (work["lead"], "done"))

    def a_merged_resident_leads_to_the_kept_one(self, work):
        page = expect(self.manager.get("/counter/resident/" + work["gone"]), work["names"][0])
        self.assertIn(work["kept"], text(page))

    def the_building_head_visits_her_elder(self, work):
        phone = self.open_browser(work["warden_cookies"])
        page = submit(phone, phone.get("/counter"), 'action="/counter/out"')
        page = expect(submit(phone, page, 'name="pin"', {"pin": work["warden_pin"]}), "药快没了")
        submit(phone, expect(page, work["names"][0]), 'value="seen"', {"result": "seen"})
        self.assertEqual(
            self.hub.rows("SELECT result FROM care_entry WHERE person = ?", work["kept"]),
            [{"result": "seen"}])

    def what_was_erased_stays_erased(self, work):
        def read_personal(ticket):
            return call_api(self.hub, FACTS["api_key"], "/requests/%s/personal" % ticket)

        self.assertEqual(read_personal(work["job"])["contact"]["phone"], work["phone"])
        erased = read_personal(work["erased"])
        self.assertEqual((erased["state"], erased["contact"]), ("erased", {}))
        page = expect(self.open_request(work["erased"]), "已删除")
        self.assertNotIn(work["erased_note"], text(page))

    def the_wizards_station_serves(self, work):
        expect(Client(self.hub.port).get("/S/" + work["station"]), work["station_name"])
        self.assertRegex(self.hub.enrol(work["station"]), "^" + work["station"])


class OpeningTest(KeptTest):
    @unittest.skipUnless(IS_ON_POSTGRES, "CI runs test_programs.py on SQLite")
    def test_the_reports_are_whole(self):
        hub = self.bring_hub()
        self.assertIn(FACTS["kiosk"], hub.ctl("status"))
        self.check_reports(hub)


if __name__ == "__main__":
    ending.main()
