"""The terminal's screen: how fast it follows a finger, and how quiet it is untouched.

    screen.py screen|tap|idle|publish     prints {"text": tables in Markdown, "figures": {...}}
    screen.py speech                      the same for speech.py
    screen.py stations                    the same for many_stations.py
    screen.py against CHECKOUT            the same for our kiosk, that checkout's and the floors
    screen.py starts CHECKOUT             the same with more starts, and no tour or visits

Screen and tap are measured from outside by the harness in uibench/, which is built when it is
needed: start to content, button release to changed pixels, CPU and memory. Tap stands beside the
floor of a client that puts a whole frame drawn beforehand; screen beside all peers of uibench, in
the same run. Where to tap is asked of the terminal itself. The terminal starts on data that were
loaded before, as it does every morning. The start is compared with a bare SDL2 program, and
tour.py adds the most expensive touches. visits.py measures the memory in use.
"""
import json
import os
import shlex
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

import many_stations
import speech
import tour
import visits
from members import MemberTest
from stage import BIN, CONTENT, ROOT, Stage, wait_until
from uibench import peers

HERE = os.path.dirname(os.path.abspath(__file__))
SIZE = (1080, 1920)
TAPS = 200
CPU_TAPS = 40
ROUNDS = 3
IDLE_S = 5
PUBLICATIONS = 10
IDLE_TABLE_S = 20
OURS, FLOOR, FLOORS = "yizhan", "xshm", ("yizhan", "xshm", "xrect", "sdl2")
SDL_FLOOR = "sdl2"
# The start in times SDL_FLOOR, the tap in times FLOOR, and the memory after the taps.
START_GOAL, TAP_GOAL, PSS_GOAL_MB = 1.4, 1.15, 38
# The longest wait of the tour, in times FLOOR.
TOUR_LIMIT = 3
# The example station's memory in use.
IN_USE_GOAL_MB = 70
OTHER = "other"
AGAINST_ROUNDS, AGAINST_TAPS, AGAINST_IDLE_S = 5, 20, 10
# One start varies by a fifth, so a small difference needs more rounds.
STARTS_ROUNDS, STARTS_TAPS = 7, 6
ITEMS_FEWEST = 4  # what a list has at least
REGION = (120, 24)
# From home to a text that is written, in the demo content.
TO_A_TEXT = ("menu.report", "item.fire-risk", "item.go", "place.street", "place.wutong-road",
             "place.station", "field.what.charging", "form.next")


def say(text):
    print("bench: " + text, file=sys.stderr, flush=True)


# ---- where to tap ----

def overlaps(a, b):
    return (a[0] < b[0] + b[2] and b[0] < a[0] + a[2] and a[1] < b[1] + b[3]
            and b[1] < a[1] + a[3])


def list_behind(kiosk):
    """A home tile that leads to a list, and both screens."""
    home = kiosk.settled()
    for tile in home.nodes:
        if not tile.id.startswith("menu.") or not tile.enabled:
            continue
        shown = kiosk.tap(tile.id)
        if len(shown.ids("item.")) >= ITEMS_FEWEST and shown.has("nav.back"):
            return home, tile, shown
        kiosk.tap("nav.home")
    raise SystemExit("no tile of the home screen leads to a list:\n%s" % home)


def changing_region(home, tile, shown):
    """A rectangle in another tile and in an item, so that it changes with the screen; neither
    button lies in it, so that no press is seen there."""
    width, height = REGION
    buttons = (tile.rect, shown.node("nav.back").rect)
    tiles = [node.rect for node in home.nodes if node.id.startswith("menu.") and node is not tile]
    items = [node.rect for node in shown.nodes if node.id.startswith("item.")]
    for a in tiles:
        for b in items:
            x, y = max(a[0], b[0]), max(a[1], b[1])
            right, bottom = min(a[0] + a[2], b[0] + b[2]), min(a[1] + a[3], b[1] + b[3])
            found = (x, y, min(right - x, width), min(bottom - y, height))
            # The corner may show the background on both screens; the middle does not.
            middle = ((x + right - found[2]) // 2, (y + bottom - found[3]) // 2) + found[2:]
            if found[2] >= width // 2 and found[3] >= height // 2 and not any(
                    overlaps(middle, button) for button in buttons):
                return middle
    raise SystemExit("home and list have no place that changes between them")


def find_places(data, programs, content):
    """Where to tap and to look; leaves the data of a terminal that was used in the folder `data`."""
    with Stage() as stage:
        stage.programs = programs
        kiosk = stage.start_kiosk(hub=None, size=SIZE, printer="none:", content=content)
        home, tile, shown = list_behind(kiosk)
        region = changing_region(home, tile, shown)
        kiosk.stop()
        shutil.copytree(kiosk.data, data)
        say("%s leads to %s" % (tile.id, shown.screen))
        return [tile.centre, shown.node("nav.back").centre], region


# ---- uibench ----

def commas(numbers):
    return ",".join("%d" % number for number in numbers)


class Bench:
    """uibench and the commands that it is to measure; their files are in the folder `work`."""

    def __init__(self, work):
        self.work = work
        subprocess.run(["cmake", "--build", os.path.dirname(BIN), "--target", "uibench",
                        "uibench-floor", "uibench-sdl", "soak-clocks"], check=True,
                       stdout=sys.stderr)
        self.targets = {}
        self.ours = self.add_kiosk(OURS, BIN, CONTENT)
        self.peers = peers.commands(os.path.join(BIN, "uibench-floor"),
                                    os.path.join(BIN, "uibench-sdl"), work)

    def add_kiosk(self, name, programs, content):
        """Finds where to tap the kiosk in the folder `programs`, and returns its command."""
        data = os.path.join(self.work, name + "-data")
        self.targets[name] = find_places(data, programs, content)
        return shlex.join([os.path.join(programs, "yizhan-kiosk"), "--data", data, "--content",
                           content, "--station", "demo", "--printer", "none:"])

    def start(self, name, command, *options):
        """A kiosk is tapped where it is asked to be, and peers where peers.py says."""
        (there, back), region = self.targets.get(name, (peers.PLACES, peers.REGION))
        return subprocess.Popen(
            [os.path.join(BIN, "uibench"), "--size", commas(SIZE), "--region", commas(region),
             "--places", commas((*there, *back)), *options, command],
            env={**os.environ, "FRESH": tempfile.mkdtemp(dir=self.work)},
            stdout=subprocess.PIPE, text=True)

    def run(self, name, command, taps=TAPS, cpu_taps=CPU_TAPS):
        return figures_of(name, self.start(
            name, command, "--taps", str(taps), "--cpu-taps", str(cpu_taps),
            # Harness, X server and program alike before whatever else the machine does.
            *(["--nice", "-15"] if os.geteuid() == 0 else [])))

    def idle(self, commands, seconds):
        """CPU seconds and wake-ups of each, all side by side and untouched."""
        # The clock on our screen turns with the minute; what is measured lies within one.
        if time.time() % 60 > 60 - seconds - 15:
            time.sleep(60 - time.time() % 60)
        started = {name: self.start(name, command, "--idle", str(seconds), "--settle", "6000")
                   for name, command in commands.items()}
        runs = {name: figures_of(name, process) for name, process in started.items()}
        return {name: {"cpu_s": run["idle_cpu_s"], "wakeups": run["idle_wakeups"]}
                for name, run in runs.items()}


def figures_of(name, process):
    said = process.communicate()[0]
    if process.returncode != 0:
        raise SystemExit("uibench failed on " + name)
    return json.loads(said)


def medians(runs):
    return {key: statistics.median(run[key] for run in runs) for key in runs[0]}


def rounds_of(bench, commands, count, **taps):
    """Every program once a round, each round beginning with another one: {name: [figures]}."""
    runs = {name: [] for name in commands}
    names = list(commands)
    for turn in range(count):
        for name in names[turn % len(names):] + names[:turn % len(names)]:
            runs[name].append(bench.run(name, commands[name], **taps))
        say("round %d: start %.0f ms, p50 %.2f ms; floor %.0f and %.2f" % (
            turn + 1, runs[OURS][-1]["start_ms"], runs[OURS][-1]["p50_ms"],
            runs[FLOOR][-1]["start_ms"], runs[FLOOR][-1]["p50_ms"]))
    return runs


def ratio(runs, key, name=OURS, floor=FLOOR):
    """Ours to the floor, taken within each round: the machine is the same for both there."""
    return [k[key] / f[key] for k, f in zip(runs[name], runs[floor])]


def is_here(command):
    """False when the program that the command starts is not installed."""
    words = shlex.split(command)
    while words[0] == "env" or "=" in words[0]:
        del words[0]
    return shutil.which(words[0]) is not None


# ---- tap ----

def tap():
    head = "\n## Tap: home → list → back at %d×%d under Xvfb\n\n" % SIZE
    with tempfile.TemporaryDirectory(prefix="yz-tap-") as work:
        bench = Bench(work)
        runs = rounds_of(bench, {OURS: bench.ours, FLOOR: bench.peers[FLOOR]}, ROUNDS)
    ratios = ratio(runs, "p50_ms")
    found = {name: medians(of) for name, of in runs.items()}
    text = head + ("%d taps, median of %d rounds, milliseconds from the release of the finger."
                   " p50 is **%.2f** of the floor (goal %g; rounds %s).\n\n" % (
                       TAPS, ROUNDS, statistics.median(ratios), TAP_GOAL,
                       ", ".join("%.2f" % ratio for ratio in ratios)))
    text += ("| | first change p50 | p95 | last change p50 | missed | CPU a tap | X's CPU a tap |"
             " start | PSS MB |\n|---|---:|---:|---:|---:|---:|---:|---:|---:|\n")
    for name, of in found.items():
        text += ("| %s | %.2f | %.2f | %.2f | %d | %.2f | %.2f | %.0f | %.0f |\n" % (
            name, of["p50_ms"], of["p95_ms"], of["last_change_p50_ms"], of["missed"],
            of["cpu_ms"], of["x_cpu_ms"], of["start_ms"], of["pss_mb"]))
    return text, {**found, "of_floor": {"median": statistics.median(ratios), "rounds": ratios}}


# ---- the tour ----

def run_tours(kiosks):
    """kiosks: {name: (folder of programs, checkout)}. Each round begins with another one."""
    rounds = {name: [] for name in kiosks}
    for turn in range(ROUNDS):
        for name in sorted(kiosks, reverse=turn % 2 == 1):
            programs, checkout = kiosks[name]
            say("tour %d of %s" % (turn + 1, name))
            content = find_in(checkout, "example", "kiosk-config")
            rounds[name].append(tour.measure(programs, content, SIZE))
    return {name: tour.summarise(of) for name, of in rounds.items()}


def tour_table(tours, floor_ms):
    text = ("\nThe tour: %d touches at the example station, each with its median of %d rounds, in"
            " milliseconds. The floor's tap takes %.2f.\n\n"
            "| | | p50 | p95 | ÷ floor | worst | ÷ floor | the worst touch |\n"
            "|---|---|---:|---:|---:|---:|---:|---|\n" % (len(tour.TOUCHES), ROUNDS, floor_ms))
    for figure, label in tour.FIGURES.items():
        for name, summary in tours.items():
            of = summary[figure]
            text += "| %s | %s | %.1f | %.1f | %.1f | %.1f | %.1f | %s |\n" % (
                label, name, of["p50"], of["p95"], of["p95"] / floor_ms, of["worst"],
                of["worst"] / floor_ms, of["worst_touch"])
        if OTHER in tours:
            text += "| | ours ÷ other | %.2f | %.2f | | %.2f | | |\n" % tuple(
                tours[OURS][figure][key] / tours[OTHER][figure][key]
                for key in ("p50", "p95", "worst"))
    slow = ["%s (%.1f)" % (touch, ms / floor_ms)
            for ms, touch in reversed(tours[OURS]["wait_ms"]["touches"])
            if ms > TOUR_LIMIT * floor_ms]
    return text + "\nNo wait should exceed %g times the floor. Ours that do: %s.\n" % (
        TOUR_LIMIT, ", ".join(slow) or "none")


# ---- memory in use ----

def run_visits(kiosks, meanwhile=lambda: None):
    """kiosks: as for run_tours. Returns the table and the figures. `meanwhile` is called once
    during the visits, which need no quiet machine."""
    say("the timings are complete; %d visits follow at each of two stations" % visits.VISITS)
    found = {"example": visits.measure(
        {name: (programs, find_in(checkout, "example", "kiosk-config"))
         for name, (programs, checkout) in kiosks.items()}, meanwhile)}
    found["centre"] = visits.measure(
        {name: (programs, "centre") for name, (programs, _) in kiosks.items()})
    keys = ("pss", "rss", "anonymous", "peak_rss", "search_page_ms", "first_letter_ms")
    text = ("\nIn use: a kiosk with a hub, at rest after %d visits that read, file, book and"
            " search. Memory is in MB. The times are the CPU of all threads, in ms.\n\n"
            "| | | PSS | RSS | anonymous | peak RSS | the search page | its first letter |"
            " requests | bookings |\n|---|---|%s\n" % (visits.VISITS, "---:|" * 8))
    for station, of in found.items():
        for name, one in of.items():
            text += "| %s | %s | %s | %d | %d |\n" % (
                station, name, " | ".join("%.1f" % one[key] for key in keys), one["requests"],
                one["bookings"])
        if OTHER in of:
            text += "| | ours ÷ other | %s | | |\n" % " | ".join(
                "%.2f" % (of[OURS][key] / of[OTHER][key]) for key in keys)
    return text + "\nThe goal is a PSS of %d MB at the example.\n" % IN_USE_GOAL_MB, found


# ---- screen ----

def commands_of(bench):
    """Ours and the peers that uibench knows: {name: command}, and those that are not installed."""
    commands = {name: command for name, command in bench.peers.items() if is_here(command)}
    return {OURS: bench.ours, **commands}, [name for name in bench.peers if name not in commands]


def screen_table(found, absent):
    text = ("| | start | tap p50 | p95 | last change p50 | missed | CPU a tap + X's | PSS MB |"
            " idle: CPU s in %d s | wake-ups |\n"
            "|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|\n" % IDLE_TABLE_S)
    for name, of in found.items():
        text += ("| %s | %.0f | %.2f | %.2f | %.2f | %d | %.2f + %.2f | %.1f | %.4f | %d |\n" % (
            name, of["start_ms"], of["p50_ms"], of["p95_ms"], of["last_change_p50_ms"],
            of["missed"], of["cpu_ms"], of["x_cpu_ms"], of["pss_mb"], of["idle"]["cpu_s"],
            of["idle"]["wakeups"]))
    return text + "".join("| %s | not installed |\n" % name for name in absent)


def behind(found):
    """In what a peer with a toolkit is ahead of us: the goal is nothing."""
    ours = found[OURS]
    for name, of in found.items():
        if name in FLOORS:
            continue
        for key in ("start_ms", "p50_ms", "p95_ms", "cpu_ms", "pss_mb"):
            if ours[key] >= of[key]:
                yield "%s in %s" % (name, key)
        if ours["idle"]["cpu_s"] > of["idle"]["cpu_s"]:
            yield name + " when idle"


def screen_goals(found, ratios):
    ahead = list(behind(found))
    rows = [("start ÷ %s" % SDL_FLOOR, "%.2f" % statistics.median(ratios["start_of_sdl"]),
             "≤ %g" % START_GOAL),
            ("tap p50 ÷ %s" % FLOOR, "%.2f" % statistics.median(ratios["tap"]), "≤ %g" % TAP_GOAL),
            ("PSS after taps, MB", "%.1f" % found[OURS]["pss_mb"], "≤ %g" % PSS_GOAL_MB),
            ("idle CPU s", "%.4f" % found[OURS]["idle"]["cpu_s"], "0"),
            ("peers ahead of ours", ", ".join(ahead) or "none", "none")]
    return "\n| | | goal |\n|---|---:|---|\n" + "".join("| %s | %s | %s |\n" % row for row in rows)


def screen():
    head = "\n## Screen: ours and the peers at %d×%d under Xvfb\n\n" % SIZE
    with tempfile.TemporaryDirectory(prefix="yz-screen-") as work:
        bench = Bench(work)
        commands, absent = commands_of(bench)
        runs = rounds_of(bench, commands, ROUNDS)
        idle_of = bench.idle(commands, IDLE_TABLE_S)
    found = {name: {**medians(of), "idle": idle_of[name]} for name, of in runs.items()}
    ratios = {"start": ratio(runs, "start_ms"), "tap": ratio(runs, "p50_ms"),
              "start_of_sdl": ratio(runs, "start_ms", floor=SDL_FLOOR)}
    tours = run_tours({OURS: (BIN, ROOT)})
    text = head + ("%d taps home → list → back, medians of %d rounds, milliseconds; start is from"
                   " exec to content, tap from the release of the finger to changed pixels.\n\n" % (
                       TAPS, ROUNDS))
    text += screen_table(found, absent) + screen_goals(found, ratios)
    text += tour_table(tours, found[FLOOR]["p50_ms"])
    in_use_text, in_use = run_visits({OURS: (BIN, ROOT)})
    return text + in_use_text, {**found, "absent": absent, "of_floor": ratios, "tour": tours,
                                "in_use": in_use}


# ---- against another kiosk ----

def find_in(checkout, what, *paths):
    for path in paths:
        if os.path.exists(os.path.join(checkout, path)):
            return os.path.abspath(os.path.join(checkout, path))
    raise SystemExit("%s has no %s (%s); give a checkout in which ./yizhan build was run" % (
        checkout, what, " or ".join(paths)))


def against(checkout, rounds=AGAINST_ROUNDS, taps=AGAINST_TAPS, has_tour=True):
    """Each kiosk shows the content of its own checkout."""
    program = find_in(checkout, "kiosk", "build/release/bin/yizhan-kiosk", "build/bin/yizhan-kiosk")
    content = find_in(checkout, "test station", "tests/support/station", "tests/station")
    with tempfile.TemporaryDirectory(prefix="yz-against-") as work:
        bench = Bench(work)
        commands = {OURS: bench.ours,
                    OTHER: bench.add_kiosk(OTHER, os.path.dirname(program), content),
                    FLOOR: bench.peers[FLOOR], SDL_FLOOR: bench.peers[SDL_FLOOR]}
        runs = rounds_of(bench, commands, rounds, taps=taps, cpu_taps=0)
        idle_of = {}

        def watch_idle():
            idle_of.update(bench.idle(commands, AGAINST_IDLE_S))
        if has_tour:
            kiosks = {OURS: (BIN, ROOT), OTHER: (os.path.dirname(program), checkout)}
            tours = run_tours(kiosks)
            in_use_text, in_use = run_visits(kiosks, watch_idle)
        else:
            watch_idle()
    text = ("\n## Screen: ours, the kiosk of %s and the floors at %d×%d under Xvfb\n\n"
            "Medians of %d rounds with %d taps each. Ratios are taken within a round.\n\n"
            "| | start, ms | ÷ xshm | ÷ sdl2 | tap p50, ms | ÷ xshm | missed | PSS at start, MB |"
            " after the taps | idle: CPU s in %d s | wake-ups |\n|---|%s\n" % (
                checkout, *SIZE, rounds, taps, AGAINST_IDLE_S, "---:|" * 10))
    found = {}
    for name in commands:
        of = found[name] = {**medians(runs[name]), "idle": idle_of[name],
                            "missed": sum(run["missed"] for run in runs[name]),
                            "start_of_floor": statistics.median(ratio(runs, "start_ms", name)),
                            "start_of_sdl": statistics.median(
                                ratio(runs, "start_ms", name, SDL_FLOOR)),
                            "tap_of_floor": statistics.median(ratio(runs, "p50_ms", name))}
        text += "| %s | %.0f | %.2f | %.2f | %.2f | %.2f | %d | %.1f | %.1f | %.4f | %d |\n" % (
            name, of["start_ms"], of["start_of_floor"], of["start_of_sdl"], of["p50_ms"],
            of["tap_of_floor"], of["missed"], of["pss_start_mb"], of["pss_mb"],
            of["idle"]["cpu_s"], of["idle"]["wakeups"])
    text += "| goal | | | ≤ %g | | ≤ %g | 0 | | ≤ %g | 0 | 0 |\n" % (
        START_GOAL, TAP_GOAL, PSS_GOAL_MB)
    if not has_tour:
        return text, found
    text += tour_table(tours, found[FLOOR]["p50_ms"]) + in_use_text
    return text, {**found, "tour": tours, "in_use": in_use}


# ---- idle ----

def pss_mb(kiosk):
    with open("/proc/%d/smaps_rollup" % kiosk.process.pid, encoding="ascii") as file:
        return next(int(line.split()[1]) for line in file if line.startswith("Pss:")) / 1024


def write_and_listen(kiosk):
    """A visit that opens what is opened on first use: both engines for Chinese, and the voice."""
    for what in TO_A_TEXT:
        kiosk.tap(what)
    for letter in "wanshang":
        kiosk.tap("key." + letter)
    kiosk.tap("key.space")
    kiosk.tap("pad.ink")
    x, y, w, h = kiosk.settled().node("ink.pad").rect
    hand = kiosk.display.hand
    hand.press(x + w * 0.1, y + h * 0.5)
    for i in range(1, 9):
        hand.move(x + w * (0.1 + 0.1 * i), y + h * 0.5)
    hand.release()
    wait_until(lambda: kiosk.settled().ids("candidate."), "candidates for a stroke")
    kiosk.tap("nav.speak")
    wait_until(lambda: os.path.exists(kiosk.sound) and os.path.getsize(kiosk.sound) > 100000,
               "some seconds of sound")
    visited = pss_mb(kiosk)
    kiosk.end_visit()
    kiosk.wait_quiet()
    return visited


def idle():
    """Untouched, a hub connected. A turn of the minute changes the clock, so that is waited for.
    Then the memory of a visit, and what is left of it."""
    with Stage() as stage:
        stage.start_hub()
        sound = os.path.join(stage.folder, "sound.pcm")
        kiosk = stage.start_kiosk(size=SIZE, printer="none:",
                                  env={"SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILE": sound})
        kiosk.sound = sound
        kiosk.settled()
        time.sleep(3)
        if time.time() % 60 > 60 - IDLE_S - 2:
            time.sleep(IDLE_S + 4)
        wait_until(lambda: kiosk.tree().settled, "a settled screen")
        before, frame = kiosk.voluntary_switches(), kiosk.tree().frame
        time.sleep(0.2)
        base = kiosk.voluntary_switches() - before  # what looking at it costs
        before = kiosk.voluntary_switches()
        time.sleep(IDLE_S)
        switches = kiosk.voluntary_switches() - before
        drawn = kiosk.tree().frame - frame
        linked = pss_mb(kiosk)
        visited = write_and_listen(kiosk)
        left = pss_mb(kiosk)
    text = ("\n## Idle: %d s untouched, a hub connected\n\n| | | goal |\n|---|---:|---|\n"
            "| voluntary context switches, all threads | %d | < 20 |\n"
            "| frames drawn | %d | 0 |\n"
            "| PSS with the hub's library loaded, MB | %.1f | |\n"
            "| PSS while Chinese is written and the screen is read aloud, MB | %.1f | |\n"
            "| PSS when that visit is over, MB | %.1f | |\n" % (
                IDLE_S, switches, drawn, linked, visited, left))
    return text, {"pss_linked_mb": linked, "pss_visit_mb": visited, "pss_after_mb": left,
                  "seconds": IDLE_S, "voluntary_switches": switches, "frames": drawn,
                  "switches_of_a_look": base}


# ---- publishing ----

def ms_until(kiosk, what, there, holds):
    """From the release of the finger on `what` until that holds of what `there` shows."""
    place = kiosk.settled().node(what).centre
    kiosk.display.hand.tap(*place)
    began = time.monotonic()
    while not holds(there.tree()):
        if time.monotonic() - began > 60:
            raise SystemExit("%s leads to nothing:\n%s" % (what, there.tree()))
        time.sleep(0.002)
    return (time.monotonic() - began) * 1000


def publish():
    """A tile is hidden and that is taken back, while nobody stands at the other terminal."""
    times = {"page": [], "publish": [], "back": []}
    with Stage() as stage:
        member = MemberTest()
        member.hub = stage.start_hub()
        badge = member.hire("officer")
        here, there = (stage.start_kiosk(size=SIZE, printer="none:") for _ in range(2))
        member.sign_in(here, *badge)
        for _ in range(PUBLICATIONS):
            for what in ("staff.studio", "tile.rooms", "hide", "always"):
                here.tap(what)
            times["page"].append(ms_until(here, "review", here, lambda tree: tree.has("publish")))
            times["publish"].append(
                ms_until(here, "publish", there, lambda tree: not tree.has("menu.rooms")))
            here.wait_handed_over()
            here.tap("back")
            here.wait(lambda tree: "撤回后会这样改" in tree.text(), "the question before taking back")
            times["back"].append(ms_until(here, "back", there, lambda tree: tree.has("menu.rooms")))
            here.tap("nav.home")
    page = statistics.median(times["page"])
    text = ("\n## Publishing: %d times, two terminals and a hub on loopback\n\n"
            "| ms from the touch | median | longest | median ÷ first row | goal |\n"
            "|---|---:|---:|---:|---|\n" % PUBLICATIONS)
    for key, name, goal in (("page", "the studio's next page", ""),
                            ("publish", "published, on the other terminal", "≤ 2000"),
                            ("back", "taken back, on the other terminal", "≤ 2000")):
        middle = statistics.median(times[key])
        text += "| %s | %.0f | %.0f | %.1f | %s |\n" % (name, middle, max(times[key]),
                                                        middle / page, goal)
    return text, times


def main(arguments):
    parts = {"screen": screen, "tap": tap, "idle": idle, "publish": publish,
             "speech": speech.measure, "stations": many_stations.measure}
    if len(arguments) == 2 and arguments[0] == "against":
        text, figures = against(arguments[1])
    elif len(arguments) == 2 and arguments[0] == "starts":
        text, figures = against(arguments[1], STARTS_ROUNDS, STARTS_TAPS, has_tour=False)
    elif len(arguments) == 1 and arguments[0] in parts:
        text, figures = parts[arguments[0]]()
    else:
        raise SystemExit("usage: screen.py screen|tap|idle|publish|speech|stations, "
                         "or screen.py against|starts CHECKOUT")
    json.dump({"text": text, "figures": figures}, sys.stdout, ensure_ascii=False)


if __name__ == "__main__":
    main(sys.argv[1:])
