"""The real kiosk, hub and yizhanctl with damaged databases. tests/core/store/test_repair.c tries
many more kinds of damage."""

import os

import ending
from stage import StageTest, wait_until


def overwrite(path, text=None):
    """Overwrites a few bytes of the first row that has `text`, or the file's header if there is no
    text."""
    with open(path, "r+b") as file:
        at = file.read().index(text.encode()) if text else 0
        file.seek(at)
        file.write(bytes(4 if text else 512))


class DamageTest(StageTest):
    def look(self, kiosk, name):
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            kiosk.settled()
            kiosk.screenshot(os.path.join(folder, name + ".png"))

    def test_a_kiosk_and_then_its_hub(self):
        content = self.stage.content_with_small_series(capacity=20)
        hub = self.stage.start_hub(content=content, counter=True)
        kiosk = self.stage.start_kiosk(content=content)
        kiosk.wait(lambda tree: tree.screen != "enroll", "the content")
        hub.stop()
        kiosk.token = None
        kiosk.book_small_table()
        kiosk.end_visit()

        # The running kiosk notices by itself that its database is gone, and starts again.
        database = os.path.join(kiosk.data, "kiosk.db")
        os.unlink(database)
        kiosk.display.hand.tap(5, 5)
        kiosk.wait_log("rescued 1 unsent")
        wait_until(lambda: os.path.exists(database), "the rebuilt database")
        kiosk.stop()
        overwrite(database)
        kiosk.start()
        tree = kiosk.wait(lambda tree: "1 件还没送到服务器" in tree.text(), "what was rescued")
        self.assertIn("连上服务器后会自己恢复", tree.text())
        self.look(kiosk, "repaired")

        hub.start()
        booking, = hub.wait_report("booking")
        kiosk.wait(lambda tree: tree.screen != "enroll", "the kiosk to serve again")
        self.assertIn("was damaged and has been repaired", hub.ctl("status"))
        kiosk.stop()

        backup = os.path.join(self.stage.folder, "backup.db")
        hub.ctl("backup", backup)
        hub.stop()
        overwrite(hub.db, "小桌会")
        self.check_damaged_hub(hub, backup)
        hub.stop()
        hub.ctl("restore", backup)
        hub.start()
        hub.ctl("status")
        self.assertEqual(hub.report("booking"), [booking])

    def check_damaged_hub(self, hub, backup):
        hub.start(health=503)
        # The hub examines its database in the background, after it has started.
        wait_until(lambda: "damaged; restore" in hub.get("/healthz")[1], "the damage to be found")
        self.assertIn("服务器的数据库损坏了", hub.get("/counter")[1])
        for command in (["status"], ["backup", backup + "2"]):
            result = hub.ctl(*command, check=False)
            self.assertEqual(result.returncode, 1)
            self.assertRegex(result.stderr, "is damaged .* yizhanctl restore")
        self.assertFalse(os.path.exists(backup + "2"))

    def test_a_stand_alone_kiosk(self):
        kiosk = self.stage.start_kiosk(hub=None, options=["--lang", "en"])
        files = ["--db", os.path.join(kiosk.data, "yizhan.db"),
                 "--key", os.path.join(kiosk.data, "hub.key")]
        self.stage.ctl("backup", "backup.db", *files)
        kiosk.stop()
        overwrite(files[1])
        with open(files[1], "rb") as file:
            damaged = file.read()
        self.assertIn("must be restored from a backup", kiosk.start().settled().text())
        self.look(kiosk, "needs-restore")
        with open(files[1], "rb") as file:
            self.assertEqual(file.read(), damaged)

        self.stage.ctl("restore", "backup.db", *files)
        os.unlink(kiosk.socket_path)
        kiosk.display.hand.tap(5, 5)
        wait_until(lambda: os.path.exists(kiosk.socket_path), "the kiosk to start again")
        self.assertNotEqual(kiosk.reconnect().settled().screen, "enroll")


if __name__ == "__main__":
    ending.main()
