"""The hub stays up when the address of the staff page is wrong."""

import pathlib
import socket

from pages import Form, PageTest, wait_until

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

    def restart(self, address: str) -> None:
        self.hub.stop()
        self.hub.counter = address
        self.hub.start()


if __name__ == "__main__":
    ending.main()
