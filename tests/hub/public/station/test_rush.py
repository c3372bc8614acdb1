"""An event is posted in a group chat, and 150 phones book it at once."""

import collections
import re

import ending
from rush import book_at_once
from stage import wait_until
from station_scene import TOMORROW, StationTest
from system.upgrade.users import expect, submit, text

PHONES, FORMS_A_SECOND = 150, 40
SESSION = TOMORROW.rsplit("/", 1)[1]


class RushTest(StationTest):
    def test_nobody_is_turned_away(self):
        self.begin(capacity=PHONES)
        answers, seconds = book_at_once(self.hub.port, TOMORROW, PHONES)
        statuses = collections.Counter(tuple(page.status for page in three) for three in answers)
        self.assertEqual(statuses, {(200, 303, 200): PHONES})
        self.assertEqual(self.booked(), PHONES)
        # The hub must limit the rate at which it processes the forms, because kiosks rely on it to
        # stay responsive. The margin allows for phones that sent their forms late.
        self.assertGreater(max(seconds), PHONES / FORMS_A_SECOND / 2)
        self.assertLess(min(seconds), max(seconds) / 2, "the first answer waited for later forms")
        staff = self.sign_in()
        self.check_the_long_list(staff)
        self.check_the_calls(staff)

    def check_the_long_list(self, staff):
        """The page of participants stays small, and a row's link opens that row's form."""
        page = staff.get("/counter/participants/" + SESSION)
        self.assertLess(len(page.body), PHONES * 900)
        for fold, action, typed, state, seats in (
                ("cancel", "cancel", {}, "cancelled", 1),
                ("resize", "rebook", {"seats": "2"}, "booked", 2)):
            link = [one for one in page.links if f"?{fold}=" in one][PHONES // 2]
            page = staff.get(link)
            self.assertEqual(len(re.findall('id="here">.*<details [^>]* open>', text(page))), 1)
            page = submit(staff, page, f'action="/counter/{action}"', typed)
            row, = self.hub.report("booking", ticket=link[-10:])
            self.assertEqual((row["state"], row["seats"]), (state, seats))

    def check_the_calls(self, staff):
        """Cancels the session and checks the list of people to phone, which shows 50. When one is
        marked as not reached, the next person moves into the list."""
        def list_calls():
            page = staff.get("/counter/sessions/tell/" + SESSION)
            return [form for form in page.forms if form.shown.get("note") == "unreached"]

        submit(staff, staff.get("/counter/sessions/off/" + SESSION), '/counter/session"',
               {"why": "1"})
        before = wait_until(list_calls, "the calls")
        expect(staff.submit(before[0], before[0].shown), "还有 99 位没列出来")
        tickets = [[form.shown["ticket"] for form in calls] for calls in (before, list_calls())]
        self.assertEqual((len(tickets[1]), tickets[1][:-1]), (50, tickets[0][1:]))


if __name__ == "__main__":
    ending.main()
