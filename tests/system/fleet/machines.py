"""Machines that boot: systemd-nspawn on a disk of its own over a root folder, in a box of the test's
network (boxes.py). What runs on them is what their units start."""

import contextlib
import os
import pathlib
import re
import signal
import subprocess

import roots
from inspection import Inspection
from roots import run
from stage import Hub, Kiosk, wait_until
from x11 import Hand

DB = "/var/lib/yizhan-hub/hub.db"


class Machine:
    unit = None

    def __init__(self, folder, name, image, net):
        self.name = name
        self.address = net.address(name)
        self.disk, self.root = folder / (name + ".disk"), folder / name
        self.console = folder / (name + ".console")
        self.nspawn = self.init = None
        self.boots = 0
        for place in (self.disk, self.root):
            place.mkdir()
        run("mount", "-t", "tmpfs", "-o", "size=2g", "none", self.disk)
        for place in ("own", "work"):
            (self.disk / place).mkdir()
        run("mount", "-t", "overlay", "-o",
            "lowerdir=%s,upperdir=%s/own,workdir=%s/work" % (image, self.disk, self.disk),
            "none", self.root)

    def boot(self):
        self.boots += 1
        cgroup = roots.CGROUPS / ("%s-%d" % (self.name, self.boots))
        cgroup.mkdir()
        with open(self.console, "ab") as console:
            self.nspawn = subprocess.Popen(
                ["systemd-nspawn", "--boot", "--directory", self.root, "--register=no", "--keep-unit",
                 "--network-namespace-path=/run/netns/" + self.name, "--console=pipe",
                 "--link-journal=no", "--resolv-conf=off", "--timezone=off"],
                stdin=subprocess.DEVNULL, stdout=console, stderr=console, env=roots.ENV,
                preexec_fn=lambda: (cgroup / "cgroup.procs").write_text("0"))
        self.init = wait_until(self._find_init, self.name + " to boot")
        wait_until(lambda: self.run("systemctl", "is-system-running", check=False).stdout.strip()
                   in ("starting", "running", "degraded"), "systemd on " + self.name)

    def _find_init(self):
        if self.nspawn.poll() is not None:
            raise AssertionError("systemd-nspawn ended:\n" + self.console.read_text(errors="replace"))
        with contextlib.suppress(OSError):
            for pid in pathlib.Path("/proc/{0}/task/{0}/children".format(self.nspawn.pid)) \
                    .read_text(encoding="utf-8").split():
                if pathlib.Path("/proc", pid, "comm").read_text(encoding="utf-8") == "systemd\n":
                    return int(pid)
        return None

    def _end(self, number):
        os.kill(self.init, number)
        self.nspawn.wait(roots.LIMIT_S)
        self.nspawn = self.init = None

    def boot_again(self):
        """Waits for a reboot that was asked for inside, which ends systemd-nspawn."""
        self.nspawn.wait(roots.LIMIT_S)
        self.boot()

    def shut_down(self):
        self._end(signal.SIGRTMIN + 4)

    def lose_power(self):
        self._end(signal.SIGKILL)

    def run(self, *command, **options):
        return run("nsenter", "--all", "--target", self.init, *command, **options)

    def path(self, path):
        return self.root / path.lstrip("/")

    def write(self, path, text):
        self.path(path).parent.mkdir(parents=True, exist_ok=True)
        self.path(path).write_text(text, encoding="utf-8")

    def apt(self, *arguments, **options):
        return self.run("apt-get", "-q", "-y", "--no-install-recommends", *arguments, **options)

    def show(self, what):
        return self.run("systemctl", "show", "--value", "--property", what, self.unit).strip()

    def signal(self, name):
        self.run("systemctl", "kill", "--kill-whom=main", "--signal", name, self.unit)

    def journal(self, unit=None):
        return self.run("journalctl", "--output=cat", "--boot", "--unit", unit or self.unit)

    def wait_log(self, words, unit=None):
        """The line that has them."""
        return wait_until(lambda: [line for line in self.journal(unit).splitlines() if words in line],
                          "“%s” in the journal of %s" % (words, self.name))[-1]

    @contextlib.contextmanager
    def full_disk(self):
        used_kb = int(run("df", "--output=used", self.disk).split()[1])
        run("mount", "-o", "remount,size=%dk" % (used_kb + 4096), self.disk)
        # Whatever comes free meanwhile, such as a database's log, is taken by another call.
        yield lambda: self.run("sh", "-c", "cat /dev/zero >>/var/ballast", check=False)
        self.path("/var/ballast").unlink()
        run("mount", "-o", "remount,size=2g", self.disk)

    def repack(self, name, script):
        """The package of this machine's unit, with its control files changed by sed."""
        tree = self.path("/srv/" + name)
        run("dpkg-deb", "--raw-extract", self.path("/srv/%s.deb" % self.unit), tree)
        run("sed", "-i", script, tree / "DEBIAN/control", tree / "DEBIAN/preinst")
        run("dpkg-deb", "-Znone", "--build", tree)
        return "/srv/%s.deb" % name

    def tell(self):
        if self.init is not None:
            print("--- the end of the journal of", self.name)
            print(self.run("journalctl", "--boot", "--lines=25", "--unit=yizhan-*", check=False).stdout,
                  flush=True)


class HubMachine(Machine):
    unit = "yizhan-hub"
    get = Hub.get

    @property
    def url(self):
        return "https://%s:8443" % self.address

    def answers(self):
        return self.get("/healthz")[0] == 200

    def ctl(self, *arguments, **options):
        return self.run("yizhanctl", *arguments, "--db", DB, **options)

    @property
    def db(self):
        return self.path(DB)

    rows = Hub.rows


class Terminal(Machine, Kiosk):
    """cage has no screen here, and the hand is Xwayland's XTEST; all else is as the package has it."""
    unit = "yizhan-kiosk"
    SOCKET = "/run/yizhan-kiosk/inspect"

    def __init__(self, *arguments):
        Machine.__init__(self, *arguments)
        self.inspection = self.hand = None
        self.display = self
        if self.path("/etc/yizhan/kiosk.conf").exists():
            self.configure()

    def configure(self, hub="--hub scan"):
        packaged = self.path("/usr/share/yizhan-kiosk/kiosk.conf").read_text(encoding="utf-8")
        options = re.search(r'^OPTIONS="(.*)"$', packaged, re.MULTILINE)[1]
        options = options.replace("--hub scan", hub).replace(
            "dev:/dev/yizhan-printer", "file:/var/lib/yizhan-kiosk/slips")
        self.write("/etc/yizhan/kiosk.conf", packaged + "WLR_BACKENDS=headless\n"
                   'CAGE_OPTIONS=-r\nOPTIONS="%s --inspect %s"\n'
                   % (options, self.SOCKET))

    def let_go(self):
        """Before its display ends: Xlib ends whoever uses a connection that is gone."""
        self._close_inspection()
        if self.hand is not None:
            self.hand.close()
            self.hand = None

    def _end(self, number):
        self.let_go()
        Machine._end(self, number)

    def wait_screen(self):
        """The first tree of a terminal that runs."""
        def look():
            try:
                self.inspection = Inspection("/proc/%d/root%s" % (self.init, self.SOCKET))
                return self.tree()
            except OSError:
                self._close_inspection()
                return None
        self.let_go()
        return wait_until(look, "the screen of " + self.name)

    def come(self):
        """Somebody steps before it. Xwayland listens in the box's network, and to its own user."""
        self.wait_screen()
        users = self.path("/etc/passwd").read_text(encoding="utf-8")
        user = int(re.search(r"^yizhan-kiosk:x:(\d+)", users, re.MULTILINE)[1])
        with open("/proc/self/ns/net", "rb") as ours, open("/run/netns/" + self.name, "rb") as its:
            if roots.libc.setns(its.fileno(), roots.CLONE_NEWNET) != 0:
                raise OSError("the network of %s cannot be entered" % self.name)
            os.seteuid(user)
            try:
                self.hand = Hand(":0")
            finally:
                os.seteuid(0)
                roots.libc.setns(ours.fileno(), roots.CLONE_NEWNET)
        return self.settled()

    @contextlib.contextmanager
    def held_still(self):
        yield self.hand
