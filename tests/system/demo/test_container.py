"""The Containerfile's demo books and prints through its page, in Chromium. It needs root or sudo.

The container has a network namespace of its own. The browser is in a second one, where socat
forwards the port that the README publishes. With YIZHAN_IMAGES=DIR, the image is kept there and is
not built again.
"""

import ctypes
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile

from checkout import PATIENCE_S, ROOT

import ending
from system.demo.container_image import IMAGE, Store
from system.demo.probed_demo import ProbedDemoTest
from system.launcher.fresh_debian import become_root

CLONE_NEWNET = 0x40000000
OUTSIDE, INSIDE = "192.0.2.1", "192.0.2.2"


def run(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


class ContainerTest(ProbedDemoTest):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir="/var/tmp")))
        self.store = Store(os.environ.get("YIZHAN_IMAGES", self.folder))
        self.store.build_missing_images()
        self.container = self.store.ask("from", "--pull-never", IMAGE)
        self.addCleanup(self.store.ask, "rm", self.container)
        self.config = json.loads(self.store.ask("inspect", self.container))["OCIv1"]["config"]
        self.root = pathlib.Path(self.store.ask("mount", self.container))
        self.build = self.root / self.config["WorkingDir"].lstrip("/") / "build"
        self.run_folder = self.build / "run"

    def make_networks(self):
        """Moves the test into a network namespace of its own. Returns a command prefix that enters
        the container's namespace."""
        self.assertEqual(ctypes.CDLL(None).unshare(CLONE_NEWNET), 0)
        holder = self.spawn("unshare", "--net", "sh", "-c", "echo made && exec sleep 1800")
        self.assertEqual(holder.stdout.readline(), "made\n")
        enter = ["nsenter", "--net", "--target", str(holder.pid)]
        run("ip", "link", "add", "eth0", "type", "veth", "peer", "eth0", "netns", str(holder.pid))
        for side, address in (([], OUTSIDE), (enter, INSIDE)):
            run(*side, "ip", "address", "add", address + "/24", "dev", "eth0")
            for link in ("lo", "eth0"):
                run(*side, "ip", "link", "set", link, "up")
        return enter

    def publish_port(self):
        outer, inner = re.search(r"docker run .*-p 127\.0\.0\.1:(\d+):(\d+) ",
                                 (ROOT / "README.md").read_text("utf-8")).groups()
        self.spawn("socat", "TCP4-LISTEN:%s,bind=127.0.0.1,fork,nodelay,backlog=64" % outer,
                   "TCP4:%s:%s,nodelay" % (INSIDE, inner))

    def test_the_demo(self):
        enter = self.make_networks()
        self.publish_port()
        shared = self.folder / "shared"
        env = self.add_probes(shared, self.build)
        demo = self.spawn(*enter, *self.store.command, "run", "--volume", "%s:/mnt" % shared,
                          *("--env=%s=%s" % one for one in env.items()), self.container,
                          "--", *self.config["Entrypoint"])
        self.book_and_print(demo)

        # Only the demo page listens on the network, and its access checks still apply.
        listener, = (line for line in run(*enter, "ss", "-Hltnp").splitlines()
                     if not line.split()[3].startswith("127.0.0.1:"))
        self.assertEqual(listener.split()[3], "0.0.0.0:%d" % self.port)
        secret = {"Yizhan-Demo-Secret": self.secret}
        for headers, status in ((secret, 200), ({}, 403), ({**secret, "Host": INSIDE}, 403)):
            self.assertEqual(self.request("GET", "/api/state", headers=headers)[0], status)
        self.assertNotEqual((self.run_folder / "hub.db").stat().st_uid, 0)

        # Sends SIGTERM to the demo, as `docker stop` does.
        os.kill(int(re.search(r"pid=(\d+)", listener)[1]), signal.SIGTERM)
        self.assertEqual(demo.wait(PATIENCE_S), 0)


if __name__ == "__main__":
    become_root("YIZHAN_IMAGES")
    ending.main()
