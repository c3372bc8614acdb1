"""How a terminal finds its hub: by a scanned code, at a reserve address, after a move."""

import http.server
import os
import pathlib
import shutil
import subprocess
import threading
import types

import ending
import stage
from escpos import read_codes
from stage import StageTest

TRYING = "正在和服务器联系"


def picture_of(lines, scale=4):
    """Block characters as a PBM, as a text terminal shows them."""
    rows = [[c in dark for c in line] for line in lines for dark in ("▀█", "▄█")]
    dots = "\n".join(" ".join(str(int(dot)) for dot in row for _ in range(scale))
                     for row in rows for _ in range(scale))
    return b"P1\n%d %d\n%s\n" % (len(rows[0]) * scale, len(rows) * scale, dots.encode())


class Portal(http.server.BaseHTTPRequestHandler):
    status = 200

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(self.status)
        self.send_header("Content-Length", "20")
        self.end_headers()
        self.wfile.write(b"<title>Login</title>")

    def log_message(self, *_):
        pass


class Proxy(Portal):
    """Before a hub that is gone."""
    status = 503


class RouteTest(StageTest):
    def serve(self, handler, port=0):
        server = http.server.HTTPServer(("127.0.0.1", port), handler)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def newcomer(self, **options):
        kiosk = stage.Kiosk(self.stage, "kiosk%d" % (len(self.stage.kiosks) + 1), station=None,
                            hub=types.SimpleNamespace(url="scan"), **options)
        self.stage.kiosks.append(kiosk)
        return kiosk.start()

    def code_of(self, hub, *addresses, station="demo"):
        """What a scanner reads off the operator's screen."""
        hub.ctl("address", *(addresses or [hub.url]))
        token, text, *lines = hub.ctl("enroll", "--station", station, "--qr").splitlines()
        self.assertEqual(read_codes(picture_of(lines)), text + "\n")
        self.assertEqual(text.split()[1], token)
        return text

    def enrol(self, kiosk, code):
        kiosk.scan_until(code, lambda tree: tree.screen != "enroll" or TRYING in tree.text())
        kiosk.wait_online()
        return kiosk.wait(lambda tree: tree.screen == "home", "the first page")

    def test_machines_from_one_image_have_their_own_keys(self):
        hub = self.stage.start_hub()
        kiosk = self.newcomer()
        key = pathlib.Path(kiosk.data, "kiosk.key")
        imaged = key.read_text()
        kiosk.stop()
        kiosk.start()
        own = key.read_text()
        self.assertNotEqual(own, imaged)
        self.enrol(kiosk, self.code_of(hub))
        kiosk.stop()
        kiosk.start().wait_online()
        self.assertEqual(key.read_text(), own)

    def test_two_machines_from_an_enrolled_one_are_named(self):
        content = self.stage.content_with_small_series(capacity=6)
        hub = self.stage.start_hub(content=content)
        kiosk, twin = self.newcomer(), self.newcomer()
        self.enrol(kiosk, self.code_of(hub))
        kiosk.stop()
        twin.stop()
        shutil.rmtree(twin.data)
        shutil.copytree(kiosk.data, twin.data)
        kiosk.start().wait_online()
        twin.start().wait_online()
        self.assertNotIn("disk image", hub.ctl("status"))
        # The hub names the pair when the first one goes on after the second has begun anew.
        for n, machine in enumerate((kiosk, twin), 1):
            machine.book_small_table()
            machine.end_visit()
            stage.wait_until(lambda n=n: len(hub.report("booking")) == n, "booking %d" % n)
        kiosk.book_small_table()
        stage.wait_until(lambda: "disk image" in hub.ctl("status"), "the twins")

    def test_a_scan_is_all_it_takes(self):
        content = self.stage.content_with_small_series()
        hub = self.stage.start_hub(tls=True, content=content)
        kiosk = self.newcomer()
        self.assertIn("yizhanctl enroll --qr", kiosk.settled().text())
        kiosk.scan_until("6901234567892", lambda tree: "登记码的写法不对" in tree.text())
        code = self.code_of(hub)
        stage.wait_until(lambda: "登记码没有扫全" in kiosk.scan(code[:-1]).text(), "the refusal")
        self.assertFalse(os.path.exists(os.path.join(kiosk.data, "enrolment")))
        self.enrol(kiosk, code.swapcase())  # a scanner's Caps Lock
        kiosk.book_small_table()
        self.assertEqual(hub.wait_report("booking")[0]["programme"], "small")
        self.assertEqual(os.stat(os.path.join(kiosk.data, "enrolment")).st_mode & 0o777, 0o600)

        kiosk.kill9()
        self.assertEqual(kiosk.start().wait_online().screen, "home")
        needless = self.code_of(hub)
        kiosk.scan_until(needless, lambda tree: "不用再登记" in tree.text())
        self.enrol(self.newcomer(), needless)

    def test_a_scan_on_the_page_about_the_machine(self):
        hub = self.stage.start_hub()
        kiosk = self.newcomer()
        self.assertEqual(kiosk.tap("enroll.machine").screen, "machine")
        kiosk.scan_until(self.code_of(hub), lambda tree: tree.screen != "machine")
        kiosk.wait(lambda tree: tree.screen == "home" and "梧桐里" in tree.text(), "home")

    def test_the_power_fails_before_the_hub_answers(self):
        hub = self.stage.start_hub(tls=True)
        code = self.code_of(hub)
        hub.stop()
        kiosk = self.newcomer()
        kiosk.scan_until(code, lambda tree: "还没有登记码" not in tree.text())
        kiosk.wait(lambda tree: "连不上服务器" in tree.text(), "the first try")
        kiosk.kill9()
        hub.start()
        kiosk.start().wait_online()

    def test_a_hub_that_moves(self):
        """It says so first; then its copy of before the last booking comes up there."""
        content = self.stage.content_with_small_series()
        hub = self.stage.start_hub(tls=True, content=content)
        scanned = self.newcomer()
        self.enrol(scanned, self.code_of(hub))
        given = self.stage.start_kiosk(content=content)
        there = stage.Hub(self.stage, "there", tls=True, content=content)
        self.stage.hubs.append(there)
        hub.ctl("address", hub.url, there.url)
        copy = os.path.join(self.stage.folder, "copy.db")
        hub.ctl("backup", copy)
        for kiosk in (scanned, given):
            kiosk.book_small_table()
            kiosk.wait_handed_over()
        hub.stop()
        shutil.copy(hub.db + ".key", there.db + ".key")
        there.ctl("restore", copy)
        there.start()
        stage.wait_until(lambda: len(there.report("booking")) == 2, "both bookings")
        for kiosk in (scanned, given):
            kiosk.wait_log("the hub answers at " + there.url)
            kiosk.stop()
            kiosk.start().wait_online()

    def test_a_proxy_that_is_busy_for_ever(self):
        hub = self.stage.start_hub()
        kiosk, port = self.newcomer(), stage.free_port()
        self.enrol(kiosk, self.code_of(hub, hub.url, "http://127.0.0.1:%d" % port))
        with kiosk.held_still():
            hub.stop()
            self.serve(Proxy, hub.port)
            hub.port = port
            hub.start()
        kiosk.wait_log("the hub answers at " + hub.url)

    def test_a_hub_that_has_moved_without_a_word(self):
        hub, other = self.stage.start_hub(tls=True), self.stage.start_hub(tls=True)
        kiosk = self.newcomer()
        self.enrol(kiosk, self.code_of(hub))
        hub.stop()
        hub.tls = "127.0.0.1:%d" % stage.free_port()
        hub.start()
        kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
        kiosk.scan_until(self.code_of(other), lambda tree: "另一个服务器" in tree.text())
        kiosk.scan_until(self.code_of(hub), lambda tree: "登记码收到了" in tree.text())
        kiosk.wait_online()
        self.assertEqual([len(one.rows("SELECT id FROM kiosk")) for one in (hub, other)], [1, 0])

    def test_a_retired_terminal_goes_to_another_station(self):
        content = shutil.copytree(os.path.join(stage.ROOT, "kiosk-config"),
                                  self.stage.folder + "/content")
        shutil.copytree(os.path.join(stage.ROOT, "tests", "system", "e2e", "hill"), content + "/hill")
        shutil.copy(content + "/demo/plan.png", content + "/hill")
        hub = self.stage.start_hub(content=content)
        kiosk = self.newcomer()
        used = self.code_of(hub)
        self.assertFalse(self.enrol(kiosk, used).has("amenity.hill-water"))
        hub.ctl("retire", "demo-1")
        kiosk.wait(lambda tree: "这台机器已停用" in tree.text(), "the refusal")
        kiosk.scan_until(used, lambda tree: tree.screen == "scan")
        kiosk.wait(lambda tree: "这个登记码不能用" in tree.text(), "the refusal of the code")
        kiosk.tap("scan.close")
        kiosk.scan_until(self.code_of(hub, station="hill"), lambda tree: tree.screen == "scan")
        kiosk.wait(lambda tree: "已经连上服务器" in tree.text(), "the success")
        kiosk.tap("scan.close")
        kiosk.end_visit()
        kiosk.wait(lambda tree: tree.has("amenity.hill-water"), "the other station's page")
        self.assertEqual(hub.rows("SELECT id, station FROM kiosk"),
                         [{"id": "demo-1", "station": "hill"}])

    def test_wrong_addresses_are_told_and_mended_by_another_code(self):
        hub, other = self.stage.start_hub(tls=True), self.stage.start_hub(tls=True)
        portal = self.serve(Portal)
        kiosk = self.newcomer()
        for url, words in (("https://127.0.0.1:%d" % stage.free_port(), "连不上服务器"),
                           ("https://127.0.0.1:%d" % hub.port, "回答的不是服务器"),
                           (other.url, "不是登记码上的那个服务器"),
                           ("http://127.0.0.1:%d" % portal.server_port, "回答的不是服务器")):
            code = self.code_of(hub, url)
            for _ in range(2):  # on a busy machine the keys may come too slowly
                kiosk.scan(code)
            kiosk.wait(lambda tree: words in tree.text() and url in tree.text(), url)
        self.enrol(kiosk, self.code_of(hub))
        self.assertEqual(len(hub.rows("SELECT id FROM kiosk")), 1)

    def test_a_clock_at_1970(self):
        hub = self.stage.start_hub(tls=True)
        clocks = self.stage.other_clocks("kiosk")
        clocks.pass_s(0, error_s=1000 - clocks.now().timestamp())
        self.enrol(self.newcomer(env=clocks.env), self.code_of(hub))
        stage.wait_until(lambda: "needs a person: the clock is wrong" in hub.ctl("status"), "its vitals")

    def test_what_the_operator_mistypes(self):
        hub = self.stage.start_hub()
        self.assertIn("yizhanctl address",
                      hub.ctl("enroll", "--station", "demo", "--qr", check=False).stderr)
        self.assertEqual(hub.rows("SELECT * FROM enrolment"), [])
        for words in (["hub.example:8443"], ["http://hub.example:80"], [hub.url, "https://"],
                      ["https://0.0.0.0:8443"], [hub.url] * 2, ["https://THIS:8443"],
                      [hub.url, "https://RESERVE:8443"],
                      ["https://" + letter * 150 for letter in "ab"]):
            told = hub.ctl("address", *words, check=False)
            self.assertEqual(told.returncode, 2, words)
        self.assertEqual(hub.ctl("address").split(), ["address", "none", "reserve", "address", "none"])
        for words, warned in (([hub.url], "^$"), (["https://127.0.0.1", "https://[::1]/"], "(.*no port.*\n){2}"),
                              ([hub.url, "https://[::1]:8443"], "^.*scan a new enrolment code$"), ([], "^$"),
                              ([hub.url], r"the reserve address https://\[::1\]:8443 was removed")):
            told = hub.ctl("address", *words, check=False)
            self.assertEqual(told.returncode, 0)
            self.assertRegex(told.stderr, warned)
        told = hub.ctl("enroll", "--station", "dmeo", "--qr", check=False)
        self.assertEqual((told.returncode, told.stdout), (1, ""))
        self.assertNotEqual(self.stage.ctl("address", hub.url, "--db", "hbu.db", check=False).returncode, 0)
        told = subprocess.run([os.path.join(stage.BIN, "yizhan-kiosk"), "--data", "x", "--content",
                               stage.CONTENT, "--hub", "scan", "--station", "demo"],
                              capture_output=True, text=True, check=False)
        self.assertEqual((told.returncode, "code contains both" in told.stderr), (2, True))


if __name__ == "__main__":
    ending.main()
