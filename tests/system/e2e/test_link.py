"""How a kiosk joins its hub, and what it makes of those that are not: wrong tokens, other hubs,
portal pages, data of another kind."""

import contextlib
import datetime
import http.server
import os
import sqlite3
import subprocess
import threading
import types

import ending
import stage
from stage import BIN, StageTest

WORDS = {
    "none": "还没有登记码", "bad": "登记码的写法不对", "used": "已经用过了", "expired": "过期了",
    "unknown": "不认识这个登记码", "other": "不是登记码上的那个服务器", "away": "连不上服务器",
    "stranger": "回答的不是服务器",
}


class Portal:
    """Answers everything with 200 and a page, as the networks of hotels do."""

    def __init__(self, port):
        class Page(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.rfile.read(int(self.headers.get("Content-Length") or 0))
                body = b"<!DOCTYPE html><title>Welcome</title><form>Please sign in</form>"
                self.send_response(200)
                self.send_header("Content-Type", "text/html")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)
                portal.visits += 1

            do_POST = do_GET

            def log_message(self, *_):
                pass

        portal = self
        self.visits = 0
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Page)
        self.thread = threading.Thread(target=self.server.serve_forever, args=(0.05,))
        self.thread.start()

    def close(self):
        self.server.shutdown()
        self.thread.join()
        self.server.server_close()


class LinkTest(StageTest):
    def wait_words(self, kiosk, key):
        tree = kiosk.wait(lambda tree: WORDS[key] in tree.text(), "the words " + WORDS[key])
        self.assertEqual(tree.screen, "enroll")

    def not_enrolled(self, token, hub=None):
        kiosk = stage.Kiosk(self.stage, "kiosk%d" % (len(self.stage.kiosks) + 1),
                            hub=hub or self.stage.hubs[-1])
        self.stage.kiosks.append(kiosk)
        kiosk.token = token
        return kiosk.start()

    def test_tokens(self):
        hub = self.stage.start_hub()
        other = self.stage.start_hub()
        kiosk = self.not_enrolled(None, hub)
        self.wait_words(kiosk, "none")
        good = hub.enrol()
        station, secret, key = good.split(".")
        foreign = other.enrol().split(".")
        used = hub.enrol()
        expired = hub.enrol()
        second = self.not_enrolled(used, hub)
        second.wait_online()
        second.stop()
        for token, words in (("nonsense", "bad"), (used, "used"),
                             (".".join((station, foreign[1], key)), "unknown"),
                             (".".join((station, secret, foreign[2])), "other")):
            kiosk.stop()
            kiosk.token = token
            kiosk.start()
            self.wait_words(kiosk, words)
        kiosk.wait_log("the hub refused the enrolment code (token_used)")
        with contextlib.closing(sqlite3.connect(hub.db, timeout=stage.PATIENCE_S)) as db, db:
            db.execute("UPDATE enrolment SET expires_at = 1")
        kiosk.stop()
        kiosk.token = expired
        kiosk.start()
        self.wait_words(kiosk, "expired")
        kiosk.stop()
        kiosk.token = hub.enrol()
        kiosk.start()
        kiosk.wait_online()
        self.assertEqual(kiosk.settled().screen, "home")

    def test_an_address_with_a_slash(self):
        hub = self.stage.start_hub()
        kiosk = self.not_enrolled(hub.enrol(), types.SimpleNamespace(url=hub.url + "/"))
        kiosk.wait_online()

    def test_enrolled_once(self):
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk()
        kiosk.stop()
        kiosk.token = hub.enrol()
        kiosk.start().wait_online()
        with open(kiosk.log, encoding="utf-8") as log:
            self.assertIn("--enroll", log.read())
        ids = [row["kiosk"] for row in hub.report("op", kind="enroll")]
        self.assertEqual(len(ids), 1)

    def test_a_hub_that_begins_anew(self):
        """Its terminals go on without it, and their logs tell why."""
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk()
        hub.stop()
        for name in os.listdir(self.stage.folder):
            if name.startswith(os.path.basename(hub.db)):
                os.unlink(os.path.join(self.stage.folder, name))
        hub.start()
        stage.wait_until(lambda: "not know this kiosk" in self.stage.tail(kiosk.log), "the reason")
        self.assertEqual(kiosk.settled().link["state"], "offline")

    def test_a_hub_that_is_away(self):
        hub = self.stage.start_hub()
        token = hub.enrol()
        hub.stop()
        kiosk = self.not_enrolled(token, hub)
        self.wait_words(kiosk, "away")
        hub.start()
        kiosk.wait_online()
        kiosk.stop()
        hub.stop()
        kiosk.token = None
        kiosk.start()
        tree = kiosk.settled()
        self.assertEqual((tree.screen, tree.link["state"]), ("home", "offline"))
        hub.start()
        kiosk.wait_online()

    def test_why_a_hub_is_out_of_reach(self):
        """Whoever sets up a terminal finds it in the log, once, however often it is tried."""
        hub = self.stage.start_hub()
        token = hub.enrol()
        hub.stop()
        kiosk = self.not_enrolled(token, hub)
        kiosk.wait_log("cannot be reached")
        hub.start()
        kiosk.wait_online()
        with open(kiosk.log, encoding="utf-8") as log:
            said = [line for line in log if "cannot be reached" in line]
        self.assertEqual(len(said), 1, said)
        self.assertIn("port %d" % hub.port, said[0])

    def test_ports_mixed_up(self):
        hub = self.stage.start_hub(tls=True)
        token = hub.enrol()
        for url, words in (("http://" + hub.tls, "the hub's --tls port?"),
                           ("https://127.0.0.1:%d" % hub.port, "the hub's --listen port?")):
            kiosk = self.not_enrolled(token, types.SimpleNamespace(url=url))
            kiosk.wait_log(words)
            kiosk.stop()

    def test_a_wrong_clock(self):
        """What is shown goes by the hub's clock, as far as it was measured."""
        def day(more):
            at = self.stage.clocks.now()
            return "%d月%d日" % ((at + datetime.timedelta(days=more)).timetuple()[1:3])
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk()
        kiosk.wait(lambda tree: day(0) in tree.text(), "today")
        kiosk.stop()
        hub.stop()
        # The change is made in a copy without page checksums, where it does not count as damage.
        path = os.path.join(kiosk.data, "kiosk.db")
        with contextlib.closing(sqlite3.connect(path)) as db:
            script = "\n".join(db.iterdump()) + "".join(
                "PRAGMA %s=%d;" % (name, db.execute("PRAGMA " + name).fetchone()[0])
                for name in ("application_id", "user_version"))
        os.unlink(path)
        with contextlib.closing(sqlite3.connect(path)) as db, db:
            db.executescript(script)
            db.execute("UPDATE meta SET value = ? WHERE key = 'offset'", (str(3 * 86400),))
        kiosk.token = None
        kiosk.start()
        kiosk.wait(lambda tree: day(3) in tree.text(), "three days later")
        hub.start()
        kiosk.wait(lambda tree: day(0) in tree.text(), "today")

    def test_a_portal_is_no_hub(self):
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk()
        hub.stop()
        portal = Portal(hub.port)
        try:
            stage.wait_until(lambda: portal.visits > 0, "the kiosk to come to the portal")
            kiosk.wait(lambda tree: tree.link["state"] == "offline", "offline")
            newcomer = self.not_enrolled("demo.00000000000000000000000000."
                                         "0000000000000000000000000000000000000000000000000000",
                                         hub)
            self.wait_words(newcomer, "stranger")
        finally:
            portal.close()
        hub.start()
        kiosk.wait_online()

    def test_data_of_another_kind(self):
        """Data made alone never joins a hub, nor the reverse; one process per folder."""
        hub = self.stage.start_hub()
        alone = self.stage.start_kiosk(hub=None)
        joined = self.stage.start_kiosk()

        def call(kiosk, *more):
            return subprocess.run(
                [os.path.join(BIN, "yizhan-kiosk"), "--data", kiosk.data, "--content",
                 kiosk.content, "--station", "demo", "--size", "600x900", *more],
                env={**os.environ, "DISPLAY": kiosk.display.name}, capture_output=True, text=True,
                timeout=stage.PATIENCE_S, check=False)

        for kiosk, more in ((alone, ()), (joined, ("--hub", hub.url))):
            told = call(kiosk, *more)
            self.assertNotEqual(told.returncode, 0)
            self.assertIn(kiosk.data, told.stderr)
            kiosk.stop()
        for kiosk, more in ((alone, ("--hub", hub.url)), (joined, ())):
            told = call(kiosk, *more)
            self.assertNotEqual(told.returncode, 0)
            self.assertRegex(told.stderr, r"^yizhan-kiosk: .*\w+.*\n")
            self.assertNotIn("Sanitizer", told.stderr)
        joined.token = None
        joined.start().wait_online()

    def to_booking(self, kiosk):
        """Taps as somebody does who wants to book; gives the screen that this leads to."""
        kiosk.tap("menu.book")
        kiosk.tap(kiosk.tap("day.1").ids("session.small.")[0])
        return kiosk.tap("session.book")

    def enrol_again(self, kiosk, hub):
        kiosk.stop()
        kiosk.token = hub.enrol()
        kiosk.start()
        kiosk.wait_handed_over()
        self.assertEqual(kiosk.settled().screen, "home")

    def test_a_retired_kiosk(self):
        """It says so, promises nothing and prints nothing; a new token sends what it has kept."""
        content = self.stage.content_with_small_series()
        hub = self.stage.start_hub(content=content)
        kiosk = self.stage.start_kiosk(content=content)
        hub.stop()
        kiosk.wait(lambda tree: tree.link["state"] == "offline", "offline")
        self.assertEqual(self.to_booking(kiosk).screen, "review")
        self.assertEqual(kiosk.tap("submit").screen, "result")
        self.assertEqual(len(kiosk.slips()), 1)
        kiosk.end_visit()
        hub.ctl("retire", "demo-1")
        hub.start()
        kiosk.wait(lambda tree: "这台机器已停用" in tree.text(), "the kiosk to be refused")
        hub.stop()
        kiosk.stop()
        kiosk.start()  # with the token of its first day, and nobody to ask
        tree = kiosk.tree()
        self.assertIn("这台机器已停用", tree.text())
        with open(kiosk.log, encoding="utf-8") as log:
            self.assertEqual(log.read().count("refuses this kiosk (retired)"), 2)
        self.assertFalse(tree.has("menu.book"))
        self.assertIn("yizhanctl enroll", tree.text())
        self.assertEqual(len(kiosk.slips()), 1)
        hub.start()
        kiosk.wait_log("the hub refused the enrolment code (token_used)")
        self.assertEqual([row["kiosk"] for row in hub.report("op", kind="book")], [])
        self.enrol_again(kiosk, hub)
        self.assertEqual([row["kiosk"] for row in hub.report("op", kind="book")], ["demo-1"])

    def test_a_kiosk_younger_than_the_backup(self):
        """The hub that was restored takes it back, and its booking, without anybody's doing."""
        content = self.stage.content_with_small_series()
        hub = self.stage.start_hub(content=content)
        backup = os.path.join(self.stage.folder, "backup.db")
        hub.ctl("backup", backup)
        kiosk = self.stage.start_kiosk(content=content)
        self.to_booking(kiosk)
        self.assertEqual(kiosk.tap("submit").screen, "result")
        kiosk.wait_handed_over()
        kiosk.end_visit()
        hub.stop()
        hub.ctl("restore", "--no-journal", backup)
        self.assertEqual(hub.report("op", kind="book"), [])
        hub.start()
        hub.wait_report("op", kind="book")
        kiosk.wait_handed_over()
        self.assertNotIn("只能查，不能办", kiosk.settled().text())
        self.assertEqual([row["kiosk"] for row in hub.report("op", kind="book")], ["demo-1"])


if __name__ == "__main__":
    ending.main()
