"""The real programs on a stage of their own: Xvfb, a hub, kiosks, temporary folders.

Everything that is started dies with the test, even if the test itself is killed. A test reads:

    class BookingTest(StageTest):
        def test_the_list_opens(self):
            self.stage.start_hub()
            kiosk = self.stage.start_kiosk()
            self.assertEqual(kiosk.tap("menu.book").screen, "activities")

Whatever a StageTest starts lives by self.stage.clocks, which begin at clocks.MORNING and then run.
A test that needs the time asks self.stage.clocks.now(), never the machine.

A failing test tells the ends of the logs; with YIZHAN_SHOTS=DIR it leaves pictures there, too.
"""

import contextlib
import ctypes
import datetime
import functools
import os
import random
import shutil
import signal
import socket
import ssl
import subprocess
import tempfile
import time
import unittest
import urllib.error
import urllib.request

import database
import escpos
from clocks import MORNING, Clocks
from idle import switches, wait_quiet
from inspection import Inspection, Tree
from paths import BIN, CONTENT, ROOT
from x11 import Hand, screenshot

# How long whatever has to come may take: sanitized programs on a busy machine. Tests wait for states
# and never say how long something takes.
PATIENCE_S = int(os.environ.get("YIZHAN_PATIENCE_S", 180))

_libc = ctypes.CDLL(None)
_PR_SET_PDEATHSIG = 1


def _die_with_parent():
    _libc.prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)


@functools.cache
def _can_stay_home(programs):
    """Kiosks before 0.10 have no option for it, and always do."""
    with open(os.path.join(programs, "yizhan-kiosk"), "rb") as program:
        return b"--when-unused" in program.read()


def have_programs(*names):
    return all(os.access(os.path.join(BIN, name), os.X_OK) for name in names)


def spawn(arguments, log, env=None, **options):
    """Starts a program whose words go to the end of the file `log`."""
    base = {"PATH": os.environ["PATH"], "HOME": os.environ.get("HOME", "/"), "TZ": "UTC",
            "LC_ALL": "C.UTF-8", "UBSAN_OPTIONS": "print_stacktrace=1",
            "LSAN_OPTIONS": 'print_suppressions=0:suppressions="%s"'
                            % os.path.join(ROOT, "tests", "support", "lsan.supp")}
    for name in ("ASAN_OPTIONS", "TMPDIR", "LD_PRELOAD", "LD_LIBRARY_PATH", "YIZHAN_CLOCKS"):
        if name in os.environ:
            base[name] = os.environ[name]
    with open(log, "ab") as file:
        return subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stdout=file, stderr=file,
                                env={**base, **(env or {})}, preexec_fn=_die_with_parent,
                                **options)


def wait_until(holds, what):
    """Calls holds() until it gives something true, which is returned."""
    end = time.monotonic() + PATIENCE_S
    while True:
        used = time.thread_time()
        found = holds()
        if found:
            return found
        if time.monotonic() > end:
            raise TimeoutError("waited %g s for %s" % (PATIENCE_S, what))
        # A costly question, such as one that opens a database, is asked less often.
        time.sleep(min(max(0.02, 5 * (time.thread_time() - used)), 0.2))


_held = []  # sockets that keep a port's name for this process


def free_port():
    """One that no other test gets and no connection takes by itself, also while nobody listens."""
    for port in random.sample(range(20000, 32000), 1000):
        with socket.socket() as probe:
            name = socket.socket(socket.AF_UNIX)
            try:
                name.bind("\0yizhan-port-%d" % port)
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                probe.bind(("127.0.0.1", port))
                _held.append(name)
                return port
            except OSError:
                name.close()
    raise RuntimeError("no port is free")


def end(process, sig=signal.SIGTERM):
    """Asks a program to end and gives its exit status; kills it if it does not listen."""
    if process.poll() is None:
        process.send_signal(sig)
        try:
            process.wait(PATIENCE_S)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()
            raise
    return process.returncode


class Display:
    """An Xvfb on a number that was free."""

    def __init__(self, size, log, env=None):
        read_end, write_end = os.pipe()
        try:
            self._process = spawn(
                ["Xvfb", "-displayfd", str(write_end), "-screen", "0", "%dx%dx24" % size,
                 "-nolisten", "tcp", "-noreset"], log, env, pass_fds=[write_end])
        finally:
            os.close(write_end)
        with os.fdopen(read_end) as answer:
            number = answer.readline().strip()
        if not number:
            raise RuntimeError("Xvfb did not start; see " + log)
        self.size = size
        self.name = ":" + number
        self.hand = Hand(self.name)

    def close(self):
        self.hand.close()
        end(self._process)


class Hub:
    """tls: the address of its own TLS, HOST:PORT or True for any on this machine; terminals have it.
    counter: the same of the page for staff.
    inside: what its command begins with, such as ["ip", "netns", "exec", NAME]."""

    def __init__(self, stage, name="hub", content=CONTENT, public_url=None, port=None, tls=None,
                 counter=None, inside=(), options=()):
        self.stage = stage
        self.db = os.path.join(stage.folder, name + ".db")
        self.log = os.path.join(stage.folder, name + ".log")
        self.port = port or free_port()
        self.content = content
        self.public_url = public_url
        self.tls = "127.0.0.1:%d" % free_port() if tls is True else tls
        self.counter = "127.0.0.1:%d" % free_port() if counter is True else counter
        self.inside = list(inside)
        self.options = list(options)
        self.process = None

    @property
    def url(self):
        return "https://" + self.tls if self.tls else "http://127.0.0.1:%d" % self.port

    @property
    def has_journal(self):
        return database.url_in(self.db) is None

    def start(self, health=200):
        database.choose_engine(self.db)
        arguments = [*self.inside, os.path.join(BIN, "yizhan-hub"), "--db", self.db,
                     "--listen", "127.0.0.1:%d" % self.port, "--content", self.content]
        if self.public_url is not None:
            arguments += ["--public-url", self.public_url]
        if self.tls is not None:
            arguments += ["--tls", self.tls]
        if self.counter is not None:
            arguments += ["--counter", self.counter]
        self.process = spawn(arguments + self.options, self.log, self.stage.env)
        wait_until(lambda: self._is_up_or_dead(health), "the hub's /healthz")
        if self.process.poll() is not None:
            raise RuntimeError("the hub ended at once:\n" + self.stage.tail(self.log))
        return self

    def _is_up_or_dead(self, health):
        return self.process.poll() is not None or self.get("/healthz")[0] == health

    def get(self, path):
        """(status, text); status 0 when nobody answers."""
        whoever = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        whoever.check_hostname, whoever.verify_mode = False, ssl.CERT_NONE
        try:
            with urllib.request.urlopen(self.url + path, timeout=PATIENCE_S,
                                        context=whoever) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()
        except OSError:
            return 0, ""

    def stop(self):
        if self.process is None:
            return 0
        process, self.process = self.process, None
        return end(process)

    def kill9(self):
        process, self.process = self.process, None
        process.kill()
        process.wait()

    def ctl(self, *arguments, check=True):
        """yizhanctl on this hub's database: what it printed. With check=False the whole result."""
        return self.stage.ctl(*arguments, "--db", self.db, check=check)

    def enrol(self, station="demo"):
        return self.ctl("enroll", "--station", station).strip()

    def wake(self):
        """Makes the hub see the new time. A hub that keeps the database locked is awake already."""
        told = self.ctl("enroll", "--station", "demo", check=False)
        if told.returncode != 0 and "in use by another program" not in told.stderr:
            raise AssertionError("the hub was not woken\n" + told.stderr)

    def rows(self, sql, *values):
        """Rows as dictionaries, from a reader of our own."""
        return database.rows(self.db, sql, values)

    def execute(self, sql, *values):
        """Changes rows behind the hub's back."""
        database.execute(self.db, sql, values)

    def believe_clock(self):
        """Stands in for the network time that would confirm a leap of more than 30 days."""
        self.execute("UPDATE meta SET value = ? WHERE key = 'proved'",
                     str(int(self.stage.clocks.now().timestamp())))

    def wait_report(self, name, **where):
        """The same once there is a row: what a kiosk has shown may still be on its way here."""
        return wait_until(lambda: self.report(name, **where), "a row of report_" + name)

    def report(self, name, **where):
        """report("booking", ticket="…"): rows of the view report_booking."""
        assert name.isidentifier() and all(column.isidentifier() for column in where)
        sql = "SELECT * FROM report_" + name
        if where:
            sql += " WHERE " + " AND ".join(column + " = ?" for column in where)
        return self.rows(sql, *where.values())


class Kiosk:
    """One kiosk with a display of its own. Its data survives stop, kill9 and start."""

    def __init__(self, stage, name, hub=None, station="demo", size=(1080, 1920), printer=None,
                 content=CONTENT, options=(), env=None, inside=(),
                 stays_home=True):
        self.stage = stage
        self.name = name
        self.hub = hub
        # Otherwise the screen that a test finds would depend on how long its other steps took.
        self.stays_home = stays_home
        self.station = station
        self.data = os.path.join(stage.folder, name)
        self.log = os.path.join(stage.folder, name + ".log")
        self.socket_path = os.path.join(stage.folder, name + ".sock")
        self.slip_file = os.path.join(stage.folder, name + ".slips")
        self.printer = printer or "file:" + self.slip_file
        self.content = content
        self.options = list(options)
        self.inside = list(inside)  # as a hub's
        self.env = dict(env or {})
        self.token = None
        self.process = None
        self.inspection = None
        self.display = Display(size, os.path.join(stage.folder, name + ".xvfb.log"), self.env)

    def start(self):
        arguments = [*self.inside, os.path.join(self.stage.programs, "yizhan-kiosk"),
                     "--data", self.data, "--content", self.content,
                     *(["--station", self.station] if self.station else []),
                     "--size", "%dx%d" % self.display.size, "--printer", self.printer,
                     "--inspect", self.socket_path]
        # A program inside another system cannot be read from here, and is never an older one.
        if self.stays_home and (self.inside or _can_stay_home(self.stage.programs)):
            arguments += ["--when-unused", "home"]
        if self.hub is not None:
            arguments += ["--hub", self.hub.url]
        if self.token is not None:
            arguments += ["--enroll", self.token]
        with contextlib.suppress(FileNotFoundError):
            os.unlink(self.socket_path)
        self.process = spawn(arguments + self.options, self.log,
                             {"DISPLAY": self.display.name, "SDL_VIDEODRIVER": "x11",
                              **self.stage.env, **self.env})
        wait_until(lambda: os.path.exists(self.socket_path) or self.process.poll() is not None,
                   "the first screen of " + self.name)
        if self.process.poll() is not None:
            raise RuntimeError("%s ended at once:\n%s" % (self.name, self.stage.tail(self.log)))
        self.inspection = Inspection(self.socket_path)
        return self

    def reconnect(self):
        """For a kiosk that has started again by itself."""
        self._close_inspection()
        self.inspection = Inspection(self.socket_path)
        return self

    def refuse(self, url):
        """What the program says to this --hub before it ends."""
        told = subprocess.run(
            [*self.inside, os.path.join(BIN, "yizhan-kiosk"), "--data", self.data, "--content",
             self.content, "--station", self.station, "--hub", url],
            env={**os.environ, "DISPLAY": self.display.name}, capture_output=True, text=True,
            timeout=PATIENCE_S, check=False)
        if told.returncode != 2:
            raise AssertionError("--hub %s: status %d\n%s" % (url, told.returncode, told.stderr))
        return told.stderr

    def stop(self):
        self._close_inspection()
        if self.process is None:
            return 0
        process, self.process = self.process, None
        return end(process)

    def kill9(self):
        self._close_inspection()
        process, self.process = self.process, None
        process.kill()
        process.wait()

    def close(self):
        try:
            self.stop()
        finally:
            self.display.close()

    def _close_inspection(self):
        if self.inspection is not None:
            self.inspection.close()
            self.inspection = None

    def tree(self) -> Tree:
        return self.inspection.tree()

    def settled(self) -> Tree:
        tree = self.inspection.wait_settled(PATIENCE_S * 1000)
        if not tree.settled:
            raise TimeoutError("%s is not settled after %g s\n%s" % (self.name, PATIENCE_S, tree))
        return tree

    def tap(self, what):
        """Taps the node with this id or name, once the screen is settled; gives the next screen."""
        tree = self.settled()
        node = tree.node(what)
        if not node.enabled:
            raise AssertionError("%r is disabled\n%s" % (what, tree))
        self.display.hand.tap(*node.centre)
        return self.settled()

    def end_visit(self):
        """结束, and yes to its question in a half-filled form."""
        tree = self.tap("nav.end")
        return self.tap("idle.end") if tree.has("idle.end") else tree

    @contextlib.contextmanager
    def held_still(self):
        """What the hand does meanwhile reaches the kiosk at once, however busy the machine is."""
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield self.display.hand
        finally:
            self.process.send_signal(signal.SIGCONT)

    def draw(self, strokes):
        """On the writing pad, whose sides go from 0 to 1000."""
        x, y, w, h = self.settled().node("ink.pad").rect
        hand = self.display.hand
        for stroke in strokes:
            points = [(x + px * (w - 1) / 1000, y + py * (h - 1) / 1000) for px, py in stroke]
            hand.press(*points[0])
            for (from_x, from_y), (to_x, to_y) in zip(points, points[1:]):
                for i in range(1, 9):
                    hand.move(from_x + (to_x - from_x) * i / 8, from_y + (to_y - from_y) * i / 8)
                    time.sleep(0.004)
            hand.release()
        return self.settled()

    def type(self, text):
        with self.held_still() as hand:
            hand.type(text)
        return self.settled()

    def key(self, keysym):
        """One short press of a key by its X name."""
        with self.held_still() as hand:
            hand.key(keysym)
        return self.settled()

    def scan(self, text):
        """What a scanner does: keys in a burst, then Enter."""
        return self.type(text + "\n")

    def scan_until(self, text, holds):
        """Scans until it is heard, as people do: on a busy machine the keys may come too slowly."""
        for _ in range(9):
            tree = self.scan(text)
            if holds(tree) and "登记码没有扫全" not in tree.text():
                return tree
        raise AssertionError("%s is not heard\n%s" % (text, tree))

    def wait(self, holds, what="a screen"):
        """The first tree for which holds(tree) is true."""
        def look():
            tree = self.tree()
            return tree if holds(tree) else None
        try:
            return wait_until(look, what)
        except TimeoutError as error:
            raise TimeoutError("%s\n%s" % (error, self.tree())) from None

    def small_table(self):
        """What the list of tomorrow says about the small table (content_with_small_series)."""
        self.tap("menu.book")
        tree = self.tap("day.1")
        return next(node.value for node in tree.of_role("item") if node.name == "小桌会")

    def book_small_table(self):
        """From home to the result."""
        self.small_table()
        self.tap(self.tree().ids("session.small.")[0])
        self.tap("session.book")
        tree = self.tap("submit")
        if tree.screen != "result":
            raise AssertionError("nothing was booked\n%s" % tree)
        return tree

    def wait_log(self, words):
        def look():
            with open(self.log, encoding="utf-8", errors="replace") as file:
                return words in file.read()
        wait_until(look, "“%s” in the log of %s" % (words, self.name))

    def wait_home(self):
        """Waits for a new kiosk's content, and wakes the kiosk if it has gone idle meanwhile."""
        tree = self.wait(lambda tree: tree.screen in ("home", "attract"), "the content")
        return self.tap("attract.start") if tree.screen == "attract" else tree

    def wait_online(self):
        return self.wait(lambda tree: tree.link["state"] == "online", self.name + " to be online")

    def wait_handed_over(self):
        return self.wait(lambda tree: tree.link == {"state": "online", "pending": 0},
                         "everything to be handed over")

    def wait_revision(self):
        """Waits until it shows the hub's present content. A visit keeps the content that it began
        with, so end that first."""
        row, = self.hub.rows("SELECT value FROM setting WHERE key = 'revision'")
        return self.wait(lambda tree: tree.revision >= int(row["value"]) and tree.settled,
                         "revision " + row["value"])

    def catch_up(self):
        """Returns when the kiosk has acted on all that the hub knows now, so that a test can see
        that nothing has happened. It loads one more search word into the hub, and waits for it."""
        self.wait_handed_over()
        with open(os.path.join(self.hub.content, "mark.yaml"), "w", encoding="utf-8") as file:
            file.write("vocabulary:\n  - {id: mark, zh: 记号, en: mark%d}\n" % self.tree().revision)
        self.hub.ctl("load", self.hub.content)
        return self.wait_revision()

    def screenshot(self, path):
        screenshot(self.display.name, path)

    def slips(self):
        """What the printer file holds."""
        return escpos.read_file(self.slip_file).slips

    def voluntary_switches(self):
        """Over all threads, since the start."""
        return sum(voluntary for voluntary, _ in switches(self.process.pid).values())

    def wait_quiet(self, span_s=2, limit_s=PATIENCE_S):
        wait_quiet(self.process.pid, span_s, limit_s)


# Takes place every day, so that a test finds it whatever day it is.
SMALL_SERIES = """series:
  - id: small
    category: together
    icon: medkit
    name: {zh: 小桌会, en: Small table}
    line: {zh: 每天晚上, en: Every evening}
    whom: {zh: 所有人, en: Everybody}
    when: {zh: 每天 21:00–22:00, en: "Daily, 21:00–22:00"}
    where: {zh: 一楼, en: Ground floor}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员, en: Attendants}
    repeat: {every: day}
    starts: 21:00
    ends: 22:00
    capacity: %d
    party_max: %d
    waiting_max: %d
    opens_days: 14
    closes_minutes: 30
    contact: %s
"""


class Stage:
    """begins, wakes: as for Clocks. Without `begins` the programs have the machine's own clock."""

    def __init__(self, begins=None, wakes=False):
        self.folder = tempfile.mkdtemp(prefix="yz-")
        self.clocks = Clocks(os.path.join(self.folder, "stage.clocks"), begins, wakes) \
            if begins else None
        self.programs = BIN
        self.env = {}  # for every program of ours, beside what spawn gives
        self.hubs = []
        self.kiosks = []

    def __enter__(self):
        # Through the environment the clocks also reach browsers, scripts and openssl.
        self._outer_env = dict(os.environ)
        os.environ.update(self.clocks.env if self.clocks else {})
        return self

    def __exit__(self, *_):
        for part in self.kiosks + self.hubs:
            try:
                part.close() if isinstance(part, Kiosk) else part.stop()
            except (OSError, subprocess.SubprocessError) as error:
                print("ending a program:", error)
        os.environ.clear()
        os.environ.update(self._outer_env)
        shutil.rmtree(self.folder, ignore_errors=True)

    def other_clocks(self, name, wakes=False):
        """Clocks for one machine alone. They show the stage's time until the test changes them."""
        return Clocks(os.path.join(self.folder, name + ".clocks"), self.clocks.now(), wakes)

    def tell(self, name):
        """What helps to see why the test of this name failed."""
        for part in self.hubs + self.kiosks:
            print("--- the end of", os.path.basename(part.log), flush=True)
            print(self.tail(part.log), flush=True)
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            os.makedirs(folder, exist_ok=True)
            for kiosk in self.kiosks:
                kiosk.screenshot(os.path.join(folder, "%s.%s.png" % (name, kiosk.name)))

    def tail(self, path, most=40):
        """The end of a log, or what a sanitizer said first: its reports are longer than that."""
        try:
            with open(path, encoding="utf-8", errors="replace") as file:
                lines = file.readlines()
            said = [i for i, line in enumerate(lines)
                    if "runtime error: " in line or "Sanitizer: " in line]
            return "".join(lines[said[0]:][:most] if said else lines[-most:])
        except FileNotFoundError:
            return "(nothing)"

    def start_hub(self, **options):
        hub = Hub(self, "hub%d" % (len(self.hubs) + 1), **options)
        self.hubs.append(hub)
        return hub.start()

    def start_kiosk(self, hub="last", is_enrolled=True, waits=True, **options):
        """A kiosk of the hub started last, enrolled and, if it waits for that, online; hub=None: one
        that is alone."""
        if hub == "last":
            hub = self.hubs[-1] if self.hubs else None
        kiosk = Kiosk(self, "kiosk%d" % (len(self.kiosks) + 1), hub=hub, **options)
        self.kiosks.append(kiosk)
        if hub is not None and is_enrolled:
            kiosk.token = hub.enrol(kiosk.station)
        kiosk.start()
        if hub is not None and is_enrolled and waits:
            kiosk.wait_online()
        return kiosk

    def content_with_small_series(self, capacity=2, waiting_max=0,
                                  contact="{phone: none, name: none}", answer_hours=None):
        """The tests' station and a series `small` that is on every day."""
        folder = os.path.join(self.folder, "content")
        shutil.copytree(CONTENT, folder)
        with open(os.path.join(folder, "demo", "small.yaml"), "w", encoding="utf-8") as file:
            file.write(SMALL_SERIES % (capacity, min(2, capacity), waiting_max, contact))
            if answer_hours:
                file.write("    answer_hours: %d\n" % answer_hours)
        return folder

    def content_with_series_soon(self):
        """The same, but one can still book for today, and check in already."""
        folder = self.content_with_small_series()
        path = os.path.join(folder, "demo", "small.yaml")
        with open(path, encoding="utf-8") as file:
            series = file.read()
        starts = self.clocks.now() + datetime.timedelta(minutes=20)
        for old, new in (("starts: 21:00", starts.strftime("starts: %H:%M")),
                         ("ends: 22:00", "ends: 23:59"), ("closes_minutes: 30", "closes_minutes: 0")):
            series = series.replace(old, new)
        with open(path, "w", encoding="utf-8") as file:
            file.write(series)
        return folder

    def ctl(self, *arguments, check=True):
        result = subprocess.run([os.path.join(BIN, "yizhanctl"), *arguments], cwd=self.folder,
                                capture_output=True, text=True, timeout=PATIENCE_S,
                                env={**os.environ, **self.env}, check=False)
        if not check:
            return result
        if result.returncode != 0:
            raise AssertionError("yizhanctl %s: %d\n%s" % (" ".join(arguments), result.returncode,
                                                           result.stderr))
        return result.stdout


class StageTest(unittest.TestCase):
    """A test with a stage of its own."""

    begins = MORNING
    wakes = False  # True in a test that lets time pass while its programs sleep

    def run(self, result=None):
        with Stage(self.begins, self.wakes) as self.stage:
            bad = len(result.failures) + len(result.errors)
            super().run(result)
            if len(result.failures) + len(result.errors) > bad:
                self.stage.tell(self.id())
        return result
