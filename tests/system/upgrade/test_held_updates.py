"""`test_held_updates.py FOLDER`: checks that applying all updates to the content of release
78d5200c breaks neither a scheduled change nor an outside system that files requests by the API."""

import datetime
import urllib.error

from kept import FACTS, KeptTest

import ending
from stage import wait_until
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import call_api, expect, submit


class HeldUpdatesTest(KeptTest):
    def file_by_api(self):
        call_api(self.hub, FACTS["api_key"], "/requests",
                 {"station": "demo", "kind": "volunteer-ask", "answers": {"what": "arts"},
                  "contact": {"name": "周小梅", "phone": "13900000002"}})

    def test_a_plan_and_a_system(self):
        self.hub = self.bring_hub(counter=True).start()
        badge = self.badge_of(self.hub.ctl("staff", "add", "--id", "qin", "--name", "秦主任",
                                           "--role", "head", "--all-stations"))
        manager = Manager(self.hub, badge, "demo")
        self.file_by_api()
        client = manager.client
        submit(client, client.get("/counter/content/request/edit/legal?station=demo"),
               'id="editor"', {"f.when": "改在东厢房当面谈", "do": "publish"})
        page = submit(client, client.get("/counter/studio/demo/when/first"), 'data-part="tomorrow"')
        submit(client, page, 'data-part="publish"')
        manager.take_all()
        self.file_by_api()
        self.assertLessEqual({"request.legal", "request.volunteer-ask"}, manager.list_waiting())
        self.assertNotIn("shared.request.street-light", manager.list_waiting())
        expect(expect(manager.open("all"), "“城运平台”在通过接口"), "东厢房")

        page = manager.send(manager.open("request.volunteer-ask"), {"approved": "1"})
        manager.take(expect(page, "请先看下面的提醒"), {"anyway": "1"})
        self.assertRaisesRegex(urllib.error.HTTPError, "422", self.file_by_api)

        self.stage.clocks.set(self.stage.clocks.now() + datetime.timedelta(days=1))
        wait_until(lambda: "东厢房" in str(read_content(self.hub)["request/legal"]), "the plan")
        manager = Manager(self.hub, badge, "demo")
        manager.take_all()
        self.assertEqual(manager.list_waiting(), set())
        self.assertIn("东厢房", str(read_content(self.hub)["request/legal"]))


if __name__ == "__main__":
    ending.main()
