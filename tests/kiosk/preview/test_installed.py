"""The hub as its package installs it: with its preview program, and with one that does not work."""

import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess
import unittest.mock

import ending
from plain_client import Client
from stage import BIN, CONTENT, PATIENCE_S, StageTest, wait_until
from system.upgrade.users import submit

MENU = "/counter/studio/demo/preview/menu/%s"
LONG_LINE = "W" * 40
MISSING, FAILED = "服务器没有安装预览程序", "没能画出预览"


class InstalledTest(StageTest):
    def install(self):
        root = pathlib.Path(self.stage.folder, "root")
        subprocess.run([os.environ["CMAKE"], "--install", os.path.dirname(BIN), "--prefix", "/usr",
                        "--component", "hub"], env={**os.environ, "DESTDIR": str(root)},
                       check=True, capture_output=True, timeout=PATIENCE_S)
        for name in ("yizhan-preview", "faces", "icons.bin"):
            self.assertTrue((root / "usr/lib/yizhan-hub" / name).is_file(), name)
        self.program = root / "usr/lib/yizhan-hub/yizhan-preview"
        return str(root / "usr/bin")

    def begin(self):
        content = pathlib.Path(self.stage.folder, "content")
        shutil.copytree(CONTENT, content)
        with open(content / "demo/station.yaml", "a", encoding="utf-8") as station:
            station.write("  counter_page: true\n")
        with unittest.mock.patch("stage.BIN", self.install()):
            self.hub = self.stage.start_hub(content=content)

    def sign_in(self, name):
        client = Client(self.hub.port)
        client.sign_in(self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role", "head",
                                    "--station", "demo"))
        return client

    def read_card(self, client, menu):
        page = client.get(MENU % menu)
        self.assertEqual(page.status, 200)
        return re.search(r'<section id="preview".*?</section>', page.body.decode(), re.DOTALL)[0]

    def replace_program(self, script):
        self.program.unlink()
        self.program.write_text("#!/bin/sh\n" + script)
        self.program.chmod(0o755)

    def check_misfit(self, head):
        card = self.read_card(head, "resident")
        self.assertIn('class="preview-fits"', card)
        picture = head.get(re.search(r'src="(/counter/preview/[^"]+)"', card)[1])
        self.assertTrue(picture.body.startswith(b"\x89PNG"))
        head.fill(head.get("/counter/studio/demo/key/menu/resident/request/line"), "en",
                  zh="办事", en=LONG_LINE)
        misfits = self.read_card(head, "resident").split('class="preview-misfits"')[1]
        self.assertIn(LONG_LINE, misfits)
        # A text that is too long but that the draft does not change is listed separately, and
        # causes no warning.
        submit(head, head.get("/counter/studio/demo/review"), 'data-part="publish"')
        verdict, others = self.read_card(head, "resident").split('class="preview-others"')
        self.assertNotIn("preview-misfits", verdict)
        self.assertIn(LONG_LINE, others)

    def check_hanging(self, head, colleague):
        """The script that replaces the preview program hangs until this marker file is removed,
        which the end of the test does too."""
        mark = pathlib.Path(self.stage.folder, "hanging")
        pictures = re.findall(r'src="(/counter/preview/[^"]+)"', self.read_card(head, "family"))
        self.assertEqual(len(pictures), 4)
        # The first picture was already drawn together with the editor's preview card.
        pictures = pictures[1:]
        self.replace_program(
            ": > '{0}'; for i in $(seq 6000); do [ -e '{0}' ] || exit 1; sleep 0.05; done"
            .format(mark))
        with concurrent.futures.ThreadPoolExecutor(13) as pool:
            card = pool.submit(self.read_card, head, "elder")
            wait_until(mark.exists, "the preview program to start")
            # These are more HTTP requests than the hub has threads for pages.
            waiting = [pool.submit(head.get, path) for path in 4 * pictures]
            self.assertEqual(self.hub.get("/healthz")[0], 200)
            colleague.fill(colleague.get("/counter/studio/demo/new/season"), "zh", zh="周五停水")
            self.assertIn("周五停水", colleague.get("/counter/studio/demo/review").body.decode())
            for path in "/counter/pulse?after=0", "/counter":
                self.assertEqual(head.get(path).status, 200)
            self.assertFalse(any(one.done() for one in [card, *waiting]))
            self.replace_program("printf drawn")
            mark.unlink()
            self.assertIn(FAILED, card.result(PATIENCE_S))
            self.assertEqual({one.result(PATIENCE_S).body for one in waiting}, {b"drawn"})

    def test_the_card(self):
        self.begin()
        head, colleague = self.sign_in("zhao"), self.sign_in("qian")
        self.check_misfit(head)
        self.check_hanging(head, colleague)
        for script in ("kill -KILL $$", "echo no report"):
            self.replace_program(script)
            self.assertIn(FAILED, self.read_card(head, "elder"))
        self.program.unlink()
        # If a preview program is installed on this machine, the hub would run it, so this case is
        # skipped.
        if not os.path.exists("/usr/lib/yizhan-hub/yizhan-preview"):
            self.assertIn(MISSING, self.read_card(head, "rider"))


if __name__ == "__main__":
    ending.main()
