"""Tests the television's port and page at a centre made by the setup wizard, on a hub without
--phones on."""

import concurrent.futures
import json
import pathlib
import re
import socket

import ending
import hall_television
import stations
from hall import TODAY, Detector, make_event, write_content
from hall_television import PAGE, find_path, is_listening, move, read_address
from plain_client import Client
from stage import StageTest, wait_until

NEUTRAL = {"zh": "约个时间", "en": "An appointment"}


class PageTest(StageTest):
    def setUp(self):
        self.own = own = stations.start_empty_hub(self.stage)
        self.hub = own.hub
        self.hub.stop()
        self.hub.options = hall_television.make_options()
        self.hub.start()
        own.client = self.manager = Client(self.hub.port)
        self.manager.sign_in(own.manager)
        own.id = stations.answer_wizard(self.manager, stations.CENTRE)
        self.set = Client(hall_television.find_port(self.hub))

    def issue(self):
        self.path = find_path(hall_television.issue(self.hub, self.manager, self.own.id))
        return self.path

    def load(self, **content):
        folder = pathlib.Path(self.own.export(), self.own.id)
        write_content(folder, **content)
        self.hub.ctl("load", str(folder.parent), "--yes")

    def read_news(self):
        return json.loads(self.set.get(self.path + "/news").body)

    def wait_for_news(self, version):
        """Polls as the page's script does, and returns the first response that is not 204 (no
        news)."""
        def ask():
            page = self.set.get(self.path + "/news?after=" + version)
            return page if page.status != 204 else None
        return wait_until(ask, "news")

    def test_the_port_is_open_only_while_an_address_is_issued(self):
        self.assertIn(PAGE, self.manager.get("/counter/admin").body.decode())
        self.assertFalse(is_listening(self.hub))
        first = self.issue()
        self.assertRegex(first, r"^/\d{12}$")
        self.assertIn("北区社区驿站", self.set.get(first).body.decode())
        self.assertEqual(self.set.get(first + "/", follows=False).location, first)
        self.assertEqual(self.issue(), first, "a form that is sent twice keeps the address")
        self.assertEqual(self.set.send("POST", first).status, 405)
        for path in "/", "/counter", "/healthz", "/metrics", "/S/" + self.own.id, first + "/x":
            self.assertEqual(self.set.get(path).status, 404, path)
        self.assertEqual(self.manager.get(first).status, 404)

        self.hub.stop()
        self.hub.ctl("rebuild")
        self.hub.start()
        wait_until(lambda: is_listening(self.hub), "the port after a restart")
        self.assertEqual(self.set.get(first).status, 200)
        for file in pathlib.Path(self.stage.folder).glob("hub1.*"):
            self.assertNotIn(first[1:].encode(), file.read_bytes() if file.is_file() else b"", file)

        self.assertIsNone(read_address(move(self.manager, self.own.id, "revoke")))
        wait_until(lambda: not is_listening(self.hub), "the port to close")
        self.assertNotEqual(self.issue(), first)
        self.assertEqual((self.set.get(first).status, self.set.get(self.path).status), (404, 200))

    def test_only_the_stations_manager_has_the_page(self):
        self.issue()
        officer = Client(self.hub.port)
        start = officer.sign_in(self.hub.ctl("staff", "add", "--id", "li", "--name", "李", "--role",
                                             "officer", "--station", self.own.id))
        token = re.search(r'name="token" value="(\w+)"', start.body.decode())[1]
        self.assertEqual(officer.get(PAGE).status, 403)
        self.assertEqual(officer.send("POST", PAGE, "move=revoke&token=" + token).status, 403)

        other = stations.answer_wizard(self.manager, stations.POINT)
        neighbour = Client(self.hub.port)
        neighbour.sign_in(self.hub.ctl("staff", "add", "--id", "he", "--name", "何", "--role",
                                       "head", "--station", other))
        self.assertIsNone(read_address(neighbour.get(PAGE + "?station=" + self.own.id)))
        hers = find_path(read_address(move(neighbour, self.own.id, "issue")))
        self.assertIn("河西服务点", self.set.get(hers).body.decode())
        move(neighbour, self.own.id, "revoke")
        self.assertEqual((self.set.get(hers).status, self.set.get(self.path).status), (404, 200))

    def test_wrong_addresses_are_limited(self):
        self.issue()
        self.assertEqual(self.set.get(self.path).status, 200)
        statuses = [self.set.get("/%012d" % number).status for number in range(30)]
        self.assertEqual(statuses[:10], [404] * 10)
        self.assertIn(429, statuses)
        self.assertEqual(self.set.get(self.path).status, 200)

    def test_a_taken_port_is_told_and_tried_again(self):
        with socket.create_server(("127.0.0.1", self.set.port)):
            self.issue()
            wait_until(lambda: "电视现在连不上" in self.manager.get(PAGE).body.decode(), "the warning")
        wait_until(lambda: "电视现在连不上" not in self.manager.get(PAGE).body.decode(), "the port")
        self.assertEqual(self.set.get(self.path).status, 200)

    def test_confidential_events_and_twins_leave_no_trace(self):
        def load(*more):
            self.load(series=[make_event("couplets", "写春联<b>", 14, photo="fair"),
                              make_event("early", "早操", 7), *more[:2]],
                      notices=[{"id": "water", "kind": "change", "title": "停水", "body": "请存水",
                                **TODAY}, *more[2:]])

        load(make_event("talk", "心理咨询", 15, photo="haircut", confidential=True, shown=NEUTRAL),
             make_event("twin", NEUTRAL, 16),
             {"id": "advert", "kind": "news", "title": "来聊一聊", "photo": "haircut",
              "series": "talk", **TODAY})
        page = self.set.get(self.issue()).body.decode()
        for words in "写春联&lt;b&gt;", "还有 12 位", "一楼活动室", "停水", "请存水":
            self.assertIn(words, page)
        for words in "早操", "心理咨询", "约个时间", "来聊一聊", "15:00</b>", "16:00</b>":
            self.assertNotIn(words, page)
        for name, status in ("fair", 200), ("haircut", 404):
            row, = self.hub.rows("SELECT body FROM content WHERE kind = 'photo' AND id = ?", name)
            picture = self.set.get(self.path + "/picture/" + json.loads(row["body"])["picture"])
            self.assertEqual(picture.status, status, name)
        for link in re.findall(r'<img [^>]*src="([^"]+)"', page):
            self.assertEqual(self.set.get("/" + link).status, 200, link)

    def test_evacuation_comes_before_all_else_and_no_other_alarm_is_shown(self):
        self.load(series=[make_event("couplets", "写春联", 14)])
        detector = Detector(self.hub, self.own.id)
        self.issue()
        calm = self.read_news()["parts"]
        detector.report(sos=1)
        self.assertEqual(len(self.hub.rows("SELECT id FROM alarm")), 1)
        news = self.read_news()
        self.assertEqual({**news["parts"], "head": ""}, {**calm, "head": ""})

        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            held = pool.submit(self.wait_for_news, news["version"])
            detector.report(smoke_state=1)
            self.assertEqual(held.result().status, 200)
        parts = self.read_news()["parts"]
        self.assertRegex(parts.pop("leave"), "请马上离开驿站.*烟感报警")
        self.assertEqual({name for name, part in parts.items() if part}, {"head"})


if __name__ == "__main__":
    ending.main()
