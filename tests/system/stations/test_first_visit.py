"""A first-time visitor does everyday errands at wizard-made stations, without pinyin or
handwriting.

Reading the inspection socket switches the guard against double taps off. Each errand is therefore
rehearsed up to its last button, and then tapped blind at a person's pace.
"""

import fnmatch
import pathlib
import time

import ending
import stations
from stage import wait_until
from system.stations.test_programmes import StationTest

PACE_S, DIGIT_PACE_S = 1.0, 0.15
HAIRCUT = {"days": "wed", "hours": "10:00-12:00", "where": "大厅"}
UPRIGHT, WIDE, SMALL = (1080, 1920), (1280, 800), (1024, 600)


class FirstVisit(StationTest):
    def rehearse(self, steps):
        """Goes through `steps`, glob patterns for control ids, without submitting. Returns the
        nodes to tap, including the buttons that turn pages."""
        nodes, tree = [], self.kiosk.settled()
        for step in steps:
            while not (ids := fnmatch.filter(tree.ids(""), step)):
                nodes.append(tree.node("nav.on" if tree.has("nav.on") else "nav.next"))
                tree = self.kiosk.tap(nodes[-1].id)
            nodes.append(tree.node(ids[0]))
            tree = self.kiosk.end_visit() if step == "submit" else self.kiosk.tap(nodes[-1].id)
        return nodes

    def tap_blind(self, nodes):
        state = pathlib.Path(f"/proc/{self.kiosk.process.pid}/stat")
        for node, following in zip(nodes, [*nodes[1:], nodes[-1]]):
            self.kiosk.display.hand.tap(*node.centre)
            time.sleep(DIGIT_PACE_S)
            wait_until(lambda: ") S " in state.read_text(), "the page to be drawn")
            if not (node.id.startswith("key.") and following.id.startswith("key.")):
                time.sleep(PACE_S)

    def do(self, way, most, view, programme):
        """Performs the steps in `way` at the kiosk, in at most `most` taps apart from typed digits,
        and submits the form. Returns the ticket's number."""
        steps = [step for word in way.split()
                 for step in (["key." + digit for digit in word] if word.isdigit() else [word])]
        nodes = self.rehearse([*steps, "submit"])
        touches = [node.id for node in nodes if not node.id.startswith("key.")]
        print(self.id(), programme, len(touches), "touches")
        self.assertLessEqual(len(touches), most, touches)
        printed = len(self.kiosk.slips())
        self.tap_blind(nodes)
        result = self.kiosk.settled()
        self.assertEqual(result.screen, "result", str(result))
        self.assertEqual(len(self.kiosk.slips()), printed + 1)
        code = result.of_role("qr")[0].value
        number = code.rsplit("/T/", 1)[1].split(".")[0]
        self.kiosk.wait_handed_over()
        row, = self.hub.report(view, ticket=number)
        self.assertIn(programme, row["programme"])
        self.kiosk.end_visit()
        return number

    def check(self, answers, size):
        self.begin(answers)
        self.start("services.home-repair", {"f.services.home-repair.days.3": "1"})
        self.start("services.haircut", {"f.services.haircut." + k: v for k, v in HAIRCUT.items()})
        self.kiosk = self.own.start_kiosk(size=size)
        is_stop = answers is stations.REST_STOP
        contact, building = " 13800376021 contact.agree", " place.*estate-1 place.3 place.2 "
        light = self.do("menu.report item.*property" + building
                        + "field.what.light form.next" + contact, 10, "request", "property")
        self.assertIn("3 号楼 2 单元", self.open("matter/" + light).body.decode())
        self.do("menu.services item.*home-repair item.go field.what.tap form.next" + building
                + "201 form.next" + contact, 14, "request", "home-repair")
        self.do("menu.services item.*haircut session.*haircut* session.book" + contact,
                8, "booking", "haircut")
        self.do("menu.report seen.*road*.cover place.*road-1.spot-1" if is_stop else
                "menu.report item.*road* place.crossing place.*road-1.spot-1 field.what.cover"
                + contact, 8, "request", "road")

    def test_centre_upright(self):
        self.check(stations.CENTRE, UPRIGHT)

    def test_centre_wide(self):
        self.check(stations.CENTRE, WIDE)

    def test_centre_small(self):
        self.check(stations.CENTRE, SMALL)

    def test_rest_stop_upright(self):
        self.check(stations.REST_STOP, UPRIGHT)

    def test_rest_stop_wide(self):
        self.check(stations.REST_STOP, WIDE)

    def test_rest_stop_small(self):
        self.check(stations.REST_STOP, SMALL)


if __name__ == "__main__":
    ending.main()
