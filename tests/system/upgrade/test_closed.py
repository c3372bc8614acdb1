"""`test_closed.py FOLDER`: checks that data recorded by release 980583e1 keeps its meaning with
today's programs: the closures, a care alert that staff have taken, and a blocked card.
make_980583e1.py describes the data."""

from kept import FACTS, KeptTest

import ending
from ledger_forms import fill
from system.upgrade.users import expect, sign_in, submit

LEDGER = "/counter/ledger/"


class ClosedTest(KeptTest):
    def test_it_goes_on(self):
        self.hub = self.bring_hub().start()
        manager = sign_in(self.hub, *FACTS["manager"])
        case = LEDGER + "care/enter/" + FACTS["elders"]["no_reply"]["id"]
        expect(manager.get(case), "孙站长在路上")
        self.the_stopped_card_is_refused(manager)
        for work in FACTS["later"]:
            self.a_withdrawn_closure_restores_its_booking(work)
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def the_stopped_card_is_refused(self, manager):
        typed = {"f.card": FACTS["stopped_card"], "f.phone": "13900000015"}
        expect(fill(manager, manager.get(LEDGER + "cards"), "card.confirm", typed), "这张卡已经停用")

    def a_withdrawn_closure_restores_its_booking(self, work):
        manager = sign_in(self.hub, *work["station_manager"])
        listed = manager.get(LEDGER + "closures")
        for words in "11月27日 周五 14:00–17:00 不开门", "12月9日 周三至12月10日 周四 没人值班":
            expect(listed, words)
        self.hub.wait_report("booking", ticket=work["called_off"], state="cancelled")
        expect(manager.get("/counter/tell"), "微课堂")
        submit(manager, manager.get(next(link for link in listed.links if "/end/" in link)),
               "closure.end")
        self.hub.wait_report("booking", ticket=work["called_off"], state="booked")


if __name__ == "__main__":
    ending.main()
