"""小区地图: what riders ask for, in one touch; and a new plan reaches a second terminal over a line."""

import os
import re
import shutil

import ending
import line
from stage import ROOT, StageTest, wait_until

CONTENT = os.path.join(ROOT, "kiosk-config")


class PlanTest(StageTest):
    def wait_plan(self, kiosk):
        """It comes after the rest of the content, and a visit ends on the content it began with."""
        kiosk.wait(lambda tree: tree.has("visitor.rider"), "the content")

        def is_there():
            has_plan = kiosk.tap("visitor.rider").has("menu.plan")
            kiosk.end_visit()
            return has_plan

        wait_until(is_there, "the plan")

    def test_one_touch_for_riders(self):
        self.stage.start_hub(content=CONTENT)
        kiosk = self.stage.start_kiosk()
        self.wait_plan(kiosk)
        for what, screen, words in (("amenity.water", "amenity", "冷热都有"),
                                    ("menu.plan", "plan", "电动车从这里进，外卖不登记"),
                                    ("amenity.battery", "plan", "驿站东边，12 格")):
            self.assertEqual(kiosk.tap("visitor.rider").screen, "home")
            plan = kiosk.tap(what)
            self.assertEqual(plan.screen, screen, what)
            self.assertIn(words, str(plan), what)
            kiosk.end_visit()
        kiosk.tap("visitor.rider")
        kiosk.tap("menu.plan")
        self.assertIn("走东门", str(kiosk.tap("point.b12")))

    def test_the_way_on_paper(self):
        self.stage.start_hub(content=CONTENT)
        kiosk = self.stage.start_kiosk()
        self.wait_plan(kiosk)
        kiosk.tap("visitor.rider")
        kiosk.tap("menu.plan")
        kiosk.tap("point.b12")
        kiosk.tap("plan.print")
        wait_until(kiosk.slips, "the slip")

    def test_a_new_plan_comes_over_a_line(self):
        """Its picture takes a while, and until it is there the old plan is shown."""
        content = os.path.join(self.stage.folder, "content")
        shutil.copytree(CONTENT, content)
        hub = self.stage.start_hub(content=content)
        near = self.stage.start_kiosk()
        way = line.Line(hub, rate=1e6, round_trip_s=0.02)
        self.addCleanup(way.close)
        far = self.stage.start_kiosk(hub=way)
        for kiosk in (near, far):
            self.wait_plan(kiosk)
        way.rate = 3000
        plans = os.path.join(content, "demo", "plans.yaml")
        with open(plans, encoding="utf-8") as file:
            text = file.read()
        with open(plans, "w", encoding="utf-8") as file:
            file.write(re.sub("zh: 纺机新村", "zh: 纺机新院", text))
        shutil.copy(os.path.join(content, "riverside", "plan.png"),
                    os.path.join(content, "demo", "plan.png"))
        hub.ctl("load", content)

        def name(kiosk):
            kiosk.tap("visitor.rider")
            shown = kiosk.tap("menu.plan")
            kiosk.end_visit()
            return next(node.name for node in shown.nodes if node.id == "plan.picture")

        wait_until(lambda: name(near) == "纺机新院", "the plan nearby")
        self.assertEqual(name(far), "纺机新村")
        wait_until(lambda: name(far) == "纺机新院", "the plan over the line")


if __name__ == "__main__":
    ending.main()
