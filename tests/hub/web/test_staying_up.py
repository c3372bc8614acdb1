"""Tests that the hub stays up when it cannot listen on the address configured for the staff web
page."""

import pathlib
import socket

from pages import ROOT, Clerk, Form, PageTest, wait_until

import ending


class StayingUp(PageTest):
    def test_unusable_address(self) -> None:
        self.hub = self.stage.start_hub(counter=True)
        good = self.hub.counter
        authority = pathlib.Path(self.hub.db + ".counter.crt")
        installed = authority.read_bytes()
        with socket.create_server(("127.0.0.2", 0)) as other:
            taken = "127.0.0.2:%d" % other.getsockname()[1]
            for wrong, reason in (("hub.local", "expected the numeric"), (taken, "is in use")):
                self.restart(wrong)
                self.assertEqual(self.hub.get("/healthz")[0], 200)
                self.assertRegex(self.hub.ctl("status"), "staff web page +off: .*" + reason)
                self.assertEqual(authority.read_bytes(), installed)
        # The port is free now, and the hub takes it without a restart.
        wait_until(lambda: "off:" not in self.hub.ctl("status"), "the staff web page")
        self.assertEqual(Form("https://" + taken, str(authority)).ask("/counter")[0], 200)
        self.restart(good)
        self.assertEqual(authority.read_bytes(), installed)
        self.assertEqual(Form(self.page, str(authority)).ask("/counter")[0], 200)

    def test_staff_at_a_kiosk(self) -> None:
        """While the staff web page is off, staff at a kiosk are warned of that, and still get their
        pages, which one of the hub's reader threads makes."""
        demo = str(pathlib.Path(ROOT, "kiosk-config"))
        self.hub = self.stage.start_hub(counter="0.0.0.0:8444", content=demo)
        head = Clerk(self.hub, "wang", "head")
        table = pathlib.Path(self.stage.folder, "residents.csv")
        table.write_text("姓名,现住址\n王秀英,纺机新村1栋1单元101室\n", "utf-8")
        self.hub.ctl("import", str(table), "--station", "demo", "--yes")
        kiosk = self.stage.start_kiosk(content=demo)
        kiosk.scan_until(head.badge, lambda tree: tree.screen == "sign_in")
        for digit in head.pin:
            kiosk.tap("key." + digit)
        kiosk.wait(lambda tree: "电脑上的值班台打不开" in tree.text(), "the warning")
        for name in ("staff.ledgers", "ledger.people", "estate.1", "building.1"):
            kiosk.wait(lambda tree, name=name: tree.has(name), name)
            kiosk.tap(name)
        kiosk.wait(lambda tree: "王秀英" in tree.text(), "a name that only the hub can read")

    def restart(self, address: str) -> None:
        self.hub.stop()
        self.hub.counter = address
        self.hub.start()


if __name__ == "__main__":
    ending.main()
