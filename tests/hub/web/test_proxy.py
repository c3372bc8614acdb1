"""The packaged nginx configuration in Debian's nginx, with a real hub behind it."""

import concurrent.futures
import contextlib
import http.client
import os
import pathlib
import re
import ssl

import ending
from pages import PATIENCE_S, Clerk, Form, PageTest, wait_until
from database import on_sqlite
from nginx import start_nginx
from stage import free_port


class Proxy(PageTest):
    def begin_behind_nginx(self):
        content = self.stage.content_with_small_series()
        station = pathlib.Path(content, "demo", "station.yaml")
        station.write_text(station.read_text("utf-8") + "  counter_page: true\n", "utf-8")
        self.hub = self.stage.start_hub(content=content)
        self.li = Clerk(self.hub, "li", "officer")
        port = free_port()
        self.certificate = start_nginx(self, port)
        self.address = "https://127.0.0.1:%d" % port

    def browser(self):
        return Form(self.address, self.certificate)

    def signed_in(self):
        browser = self.browser()
        self.assertIn('data-member="li"', browser.sign_in(self.li)[1])
        return browser

    def link(self, pc):
        address = re.search(r'data-address="([^"]+)"', pc.ask("/counter/link", {})[1])[1]
        self.assertTrue(address.startswith(self.address + "/counter/link/"), address)
        phone, path = self.browser(), address[len(self.address):]
        phone.ask(path)
        self.assertIn("就是这部", phone.ask(path, {"pin": self.li.pin})[1])
        return phone

    def test_one_address(self):
        self.begin_behind_nginx()
        stranger = self.browser()
        self.assertEqual(stranger.ask("/metrics")[0], 404)
        self.assertEqual(stranger.ask("/healthz")[0], 200)
        self.assertEqual(stranger.ask("/v1/sync")[0], 405)
        self.assertEqual(stranger.ask("/api/v1/stations")[0], 401)
        self.assertIn('id="badge"', stranger.ask("/")[1])
        # A stranger uses up the sign-in attempts of his real IP address, whatever he claims in
        # X-Forwarded-For.
        with concurrent.futures.ThreadPoolExecutor(12) as pool:
            statuses = list(pool.map(
                lambda n: stranger.ask("/counter/in", {"badge": "x", "pin": "1"},
                                       **{"X-Forwarded-For": "pc-%d" % n})[0], range(12)))
        self.assertIn(429, statuses)
        clerks = [self.signed_in() for _ in range(8)]
        for _ in range(20):
            self.assertEqual({clerk.ask("/counter/more")[0] for clerk in clerks}, {200})
        cookies = [cookie for handler in clerks[0].opener.handlers
                   for cookie in getattr(handler, "cookiejar", ())]
        self.assertEqual({cookie.secure for cookie in cookies}, {True})
        # nginx lets a large upload through to the hub, which refuses it only because the form's
        # token is missing.
        self.assertEqual(clerks[0].ask("/counter/import", {"table": "x" * 16_000_000})[0], 403)
        # The logins outlast a crash.
        wait_until(lambda: len(self.hub.rows("SELECT id FROM login")) == 8, "the stored logins")
        clerks[0].ask("/counter/out", {})
        self.assertEqual(len(self.hub.rows("SELECT id FROM login")), 7)
        self.hub.kill9()
        self.hub.start()
        self.assertEqual([clerk.ask("/counter/here")[1] for clerk in clerks],
                         ["out"] + ["in li"] * 7)

    @on_sqlite
    def test_restore(self):
        self.begin_behind_nginx()
        pc = self.signed_in()
        lost = self.link(pc)
        lost_id = self.hub.rows("SELECT id FROM linked_phone")[0]["id"]
        kept = self.link(pc)
        backup = os.path.join(self.stage.folder, "backup.db")
        self.hub.ctl("backup", backup)
        pc.ask("/counter/unlink", {"phone": lost_id})
        self.hub.stop()
        self.assertIn("unlinked", self.hub.ctl("restore", backup))
        self.hub.start()
        self.assertEqual({one.ask("/counter/here")[1] for one in (pc, lost, kept)}, {"out"})
        for phone, expected in ((lost, "out"), (kept, "in li")):
            phone.ask("/counter")
            phone.ask("/counter/in", {"by": "phone", "pin": self.li.pin})
            self.assertEqual(phone.ask("/counter/here")[1], expected)

    def test_many_connections_without_a_proxy(self):
        self.hub = self.stage.start_hub(counter=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        with contextlib.ExitStack() as stack:
            for _ in range(200):
                connection = http.client.HTTPSConnection(self.hub.counter, timeout=PATIENCE_S,
                                                         context=context)
                stack.callback(connection.close)
                connection.request("GET", "/counter/here")
                self.assertEqual(connection.getresponse().read(), b"out")


if __name__ == "__main__":
    ending.main()
