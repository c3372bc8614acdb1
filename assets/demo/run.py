"""Runs the demo station: a hub, a kiosk and the demo page. `./yizhan run` builds and calls this."""

import argparse
import contextlib
import fcntl
import getpass
import http.client
import os
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))  # lets Python import src.kiosk.remote

import desktop  # noqa: E402
import loopback  # noqa: E402
from first_station import FirstStation, SetupPanel  # noqa: E402
from panel import Panel  # noqa: E402
from panel_network import NetworkPanel  # noqa: E402
from panel_phone import PhonePanel  # noqa: E402
from panel_poster import PosterPanel  # noqa: E402
from panel_printer import PrinterPanel  # noqa: E402
from panel_repairer import RepairerPanel  # noqa: E402
from panel_scanner import ScannerPanel  # noqa: E402
from panel_screen import ScreenPanel  # noqa: E402
from panel_smoke import SmokePanel  # noqa: E402
from refresh import refresh_content  # noqa: E402
from panel_television import TelevisionPanel  # noqa: E402
from server import Site, serve  # noqa: E402
from src.kiosk.remote.bridge import Bridge  # noqa: E402
from src.kiosk.remote.screen import VirtualScreen  # noqa: E402
from station import Station  # noqa: E402
from supervisor import DemoError, Process, Stopped, Supervisor, say  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build"
PAGE_PORT = 6080  # another port is used if this one is taken
HUB_START_LIMIT_S = 120


class Demo:
    def __init__(self, options: argparse.Namespace, cleanup: contextlib.ExitStack) -> None:
        self.options = options
        self.cleanup = cleanup
        self.supervisor = Supervisor(cleanup)
        self.station = Station(BUILD / "run", BUILD / "demo/bin", self.supervisor, options.lang)
        self.television_port = 0  # The port is chosen when the hub starts.
        # each running process, with the error to report if it ends
        self.services: dict[Process, str] = {}

    def run(self) -> None:
        self._lock()
        self.station.open(self.options.fresh)
        desk_printer = self._listen_as_desk_printer()
        self._prepare_database(loopback.port_of(desk_printer))
        samples = self.station.samples()
        say("starting the hub and the kiosk")
        page = self._listen_for_browser()
        hub_port = self._start_hub(public_port=loopback.port_of(page))
        network = NetworkPanel(hub_port)
        receipts = self.station.folder / "slips.bin"
        printer = PrinterPanel(receipts, desk_printer)
        env, bridge = self._start_screen() if self.options.novnc else (dict(os.environ), None)
        kiosk = self._start_kiosk(env, network.url, receipts)
        # The kiosk is started before the remaining panels, which it does not need, so that the user
        # sees its screen sooner.
        phone = PhonePanel()
        # Adding messaging channels needs the keys that the hub creates at its first start, so the
        # hub must be running by now.
        phone.connect(self.station)
        smoke = SmokePanel(self.station, hub_port)
        self.station.back_up()
        screen = ScreenPanel(bridge is not None, kiosk, env)

        # The page shows the panels of each column in this order.
        panels = [Panel("guide"), Panel("links"), screen, printer, phone,
                  TelevisionPanel(samples, hub_port, self.television_port), network,
                  PosterPanel(samples, hub_port), RepairerPanel(self.station, samples, hub_port),
                  smoke, ScannerPanel(samples, kiosk.pid, env)]
        site = Site(self._folders(), panels, hub_port, self.television_port, bridge,
                    self.options.lang)
        serve(page, site)
        say(f"the demo station runs; Ctrl-C ends it (its hub has port {hub_port}, "
            "its state is in build/run)")
        print_address(loopback.port_of(page), site.secret, self.options.container)
        if kiosk.stdout is not None:
            say("the kiosk is full screen; the bar at its foot opens that page, or ends the demo")
            origin = f"http://{loopback.HOST}:{loopback.port_of(page)}"
            desktop.follow_bar(kiosk.stdout, screen.is_page_open, origin + site.opener,
                               f"{origin}/#{site.secret}", self.station.folder / "browser")
        self._wait_for(kiosk)

    def run_setup(self) -> None:
        """Runs a hub without content, and starts the kiosk once the user has created a station in
        the setup wizard."""
        station = self.station = FirstStation(BUILD / "run-setup", self.station.programs,
                                              self.supervisor, self.options.lang)
        self._lock()
        station.open(self.options.fresh)
        page = self._listen_for_browser()
        hub_port = self._start_hub(public_port=loopback.port_of(page))
        env, bridge = self._start_screen()
        panels: list[Panel] = [SetupPanel(station.samples())]
        site = Site(self._folders(), panels, hub_port, self.television_port, bridge,
                    self.options.lang)
        serve(page, site)
        say("a hub for your own station runs; Ctrl-C ends it (its state is in build/run-setup)")
        print_address(loopback.port_of(page), site.secret, self.options.container)
        while not station.is_started():
            self._check_services()
            self.supervisor.pause(0.5)
        receipts = station.folder / "slips.bin"
        kiosk = self._start_kiosk(env, f"http://{loopback.HOST}:{hub_port}", receipts)
        panels += [ScreenPanel(True, kiosk, env), PrinterPanel(receipts, None),
                   ScannerPanel(station.samples(), kiosk.pid, env)]
        self._wait_for(kiosk)

    @property
    def _state(self) -> Path:
        return self.station.folder.relative_to(ROOT)

    def _lock(self) -> None:
        lock = self.cleanup.enter_context(open(BUILD / "run.lock", "wb"))
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise DemoError("it is running already; end that one first") from None

    def _listen_for_browser(self) -> socket.socket:
        """Opens the demo page's port. In a container it listens on all addresses and on the fixed
        port, because a published port does not reach the container's loopback address."""
        if not self.options.container:
            return loopback.listen(PAGE_PORT)
        try:
            return socket.create_server(("0.0.0.0", PAGE_PORT))
        except OSError as error:
            raise DemoError(f"the page cannot use port {PAGE_PORT}: {error.strerror}") from None

    def _listen_as_desk_printer(self) -> socket.socket:
        """Opens the desk printer's port. The port of the last start is reused if possible, because
        the station's content names it."""
        file = self.station.folder / "desk-printer-port"
        last = file.read_text() if file.exists() else ""
        listener = loopback.listen(int(last) if last.isdigit() else 0)
        file.write_text(str(loopback.port_of(listener)))
        return listener

    def _prepare_database(self, desk_printer_port: int) -> None:
        say("bringing the dates of the demo's content up to today")
        refresh_content(self.station, ROOT / "kiosk-config", desk_printer_port)
        if not self.station.database.exists():
            say("setting up a new demo station" if self.options.empty else
                "setting up a new demo station with months of sample history; this takes a moment")
            self.station.create(self.options.empty)
        elif self.options.empty:
            say("the station in build/run keeps its data; --fresh --empty starts an empty one")
        elif self.station.samples().get("lang", "zh") != self.options.lang:
            say("the sample records in build/run keep their language; --fresh writes them anew")

    def _start_hub(self, public_port: int) -> int:
        with loopback.listen() as probe, loopback.listen() as second_probe:
            port = loopback.port_of(probe)
            self.television_port = loopback.port_of(second_probe)
        if isinstance(self.station, FirstStation):
            self.station.set_up(f"http://{loopback.HOST}:{port}")
        log = self.station.folder / "hub.log"
        with open(log, "ab") as output:
            hub = self.supervisor.start(
                [self.station.programs / "yizhan-hub", "--db", self.station.database,
                 "--listen", f"{loopback.HOST}:{port}", "--content", self.station.content,
                 "--public-url", f"http://{loopback.HOST}:{public_port}", "--phones", "on",
                 "--television", f"{loopback.HOST}:{self.television_port}"],
                stdout=output, stderr=output)
        deadline = time.monotonic() + HUB_START_LIMIT_S
        while not hub_answers(port):
            if hub.poll() is not None or time.monotonic() > deadline:
                last_lines = log.read_text(errors="replace").splitlines()[-5:]
                raise DemoError("\n".join(
                    [f"the hub did not start; its log, {self._state}/hub.log, ends with:",
                     *last_lines]))
            self.supervisor.pause(0.05)
        self.services[hub] = f"the hub ended by itself; see {self._state}/hub.log"
        return port

    def _start_screen(self) -> tuple[dict[str, str], Bridge]:
        """Starts the virtual screen. Returns the environment variables for the kiosk, and the
        bridge through which the browser sees the screen."""
        # The X server puts its socket in /tmp, whatever TMPDIR says.
        if not os.access("/tmp", os.W_OK):
            raise DemoError("the virtual screen needs /tmp, which cannot be written to")
        screen = VirtualScreen(Path(self.cleanup.enter_context(
            tempfile.TemporaryDirectory(prefix="yizhan-", dir="/tmp"))))
        try:
            bridge = Bridge(screen.vnc_socket)
        except ImportError:
            raise DemoError(f"showing the kiosk needs websockify for {sys.executable}") from None
        read_end, write_end = os.pipe()
        with open(read_end, encoding="ascii") as answer:
            with open(write_end, "wb"), open(self.station.folder / "screen.log", "ab") as log:
                server = self.supervisor.start(screen.command(write_end), stdout=log, stderr=log,
                                               pass_fds=[write_end])
            number = answer.readline().strip()
        if not number:
            raise DemoError(
                f"the virtual screen did not start; its log is {self._state}/screen.log")
        self.services[server] = f"the virtual screen ended by itself; see {self._state}/screen.log"
        return screen.environment(int(number)), bridge

    def _start_kiosk(self, env: dict[str, str], hub_url: str, receipts: Path) -> Process:
        token = self.station.enrolment_token()
        # A kiosk that is shown inside the demo page needs no pointer and no Quit button of its own,
        # because the browser provides both.
        is_in_page = self.options.novnc is not None
        return self.supervisor.start(
            [self.station.programs / "yizhan-kiosk", "--data", self.station.kiosk_data,
             "--content", self.station.content, "--station", self.station.id, "--hub", hub_url,
             "--printer", f"file:{receipts}", "--lang", self.options.lang,
             *(["--pointer", "off"] if is_in_page else desktop.kiosk_options(self.options.lang)),
             *(["--enroll", token] if token else [])],
            env=env, stdout=None if is_in_page else subprocess.PIPE)

    def _folders(self) -> dict[str, Path]:
        novnc = {"/novnc/": self.options.novnc} if self.options.novnc else {}
        return {**novnc, "/remote/": ROOT / "src/kiosk/remote", "/icons/": ROOT / "assets/icons",
                "/": ROOT / "assets/demo/page"}

    def _check_services(self) -> None:
        for service, error in self.services.items():
            if service.poll() is not None:
                raise DemoError(error)

    def _wait_for(self, kiosk: Process) -> None:
        while True:
            status = kiosk.poll()
            self._check_services()
            if status == 0:
                return
            if status is not None:
                raise DemoError(f"the kiosk ended with {status if status > 0 else 128 - status}")
            self.supervisor.pause()


def hub_answers(port: int) -> bool:
    with contextlib.closing(http.client.HTTPConnection(loopback.HOST, port, timeout=2)) as hub:
        try:
            hub.request("GET", "/healthz")
            return hub.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False


def print_address(port: int, secret: str, is_in_container: bool) -> None:
    say(f"open this address in a browser: http://{loopback.HOST}:{port}/#{secret}")
    if is_in_container:
        say(f"that address needs the container's option -p {loopback.HOST}:{port}:{port}")
        return
    try:
        user = getpass.getuser()
    except KeyError:  # the user id has no name, as is common in containers
        user = "USER"
    say("if your browser is on another computer, first run there: "
        f"ssh -L {port}:{loopback.HOST}:{port} {user}@{socket.gethostname()}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--fresh", action="store_true", help="discard the state in build/run")
    parser.add_argument("--empty", action="store_true", help="give a new station no history")
    parser.add_argument("--setup", action="store_true",
                        help="try the wizard on an empty hub; it needs --novnc")
    parser.add_argument("--lang", choices=("zh", "en"), default="zh")
    parser.add_argument("--novnc", type=Path, metavar="DIR",
                        help="show the kiosk inside the page, with the noVNC in DIR")
    parser.add_argument("--container", action="store_true",
                        help="serve the page on all addresses; only for the Containerfile")
    options = parser.parse_args()
    try:
        with contextlib.ExitStack() as cleanup:
            demo = Demo(options, cleanup)
            (demo.run_setup if options.setup else demo.run)()
    except Stopped:
        pass
    except DemoError as error:
        say(str(error))
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
