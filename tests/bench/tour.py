"""A tour of the example station that collects the kiosk's most expensive touches.

The station's next events have their own photographs, if the kiosk's release can show them.
The kiosk has just started, so it shows every page for the first time. Each touch has three figures:

    wait_ms     from the release of the finger to changed pixels; a stroke has none
    draw_ms     the drawing thread's CPU time, from the press until the whole kiosk sleeps again
    all_ms      the same for all threads, so that work which moves to another thread still shows
"""
import contextlib
import ctypes
import glob
import math
import pathlib
import shutil
import statistics
import time

from bench.offers import write_events
from clocks import MORNING
from stage import PATIENCE_S, Stage

HOLD_S = 0.04
# The wait for a press to show is limited, because a highlighted button looks the same when it is
# pressed.
PRESS_LIMIT_S = 0.3
ANSWER_LIMIT_S = 10
REST_S = 0.06
POLL_S = 0.0002
STROKE = "ink.pad"
STROKE_MOVES = 8
RECOGNITION_S = 0.6  # longer than the kiosk waits for a further stroke
IDLE = "attract.start"
IDLE_MINUTES_MAX = 10
EVENTS = 4
FIGURES = {"wait_ms": "wait after the release", "draw_ms": "CPU of the drawing thread",
           "all_ms": "CPU of all threads"}
PAGES = ("book", "services", "request", "rooms", "policy", "community", "together", "haircut",
         "fair", "tickets", "queue")
# For each part of the tour, the ids of the controls to touch, as the kiosk's inspection socket
# names them.
PARTS = {
    "first visits": [target for page in PAGES for target in ("menu." + page, "nav.home")],
    "a pinyin query": ["home.search", *("key." + key for key in "laorenshangmenlifa"), "nav.home"],
    "a form with handwriting": [
        "menu.report", "item.fire-risk", "item.go", "place.street", "place.wutong-road",
        "place.station", "field.what.charging", "form.next", "pad.ink", STROKE,
        "candidate.0", "form.next", "contact.none", "contact.agree", "submit", "nav.end"],
    "a booking": [IDLE, "menu.book", "day.1", "session.pictured1.2027-01-13", "party.more",
                  "session.book", "contact.none", "submit", "nav.end"],
    "large type": ["nav.large", "menu.book", "nav.home", "menu.services", "nav.next", "nav.home"],
}
TOUCHES = [(part, target) for part, targets in PARTS.items() for target in targets]


def read_cpu_ms(pid):
    """Returns two CPU times of the kiosk in ms: that of its drawing thread, and that of all threads
    including those that have ended."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
        raise SystemExit("the kiosk has ended")
    with open(f"/proc/{pid}/schedstat", encoding="ascii") as file:
        return int(file.read().split()[0]) / 1e6, time.clock_gettime(clock.value) * 1e3


def is_asleep(pid):
    for path in glob.glob(f"/proc/{pid}/task/*/stat"):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError), open(path, "rb") as file:
            if file.read().rpartition(b")")[2].split()[0] != b"S":
                return False
    return True


def wait_for_rest(kiosk):
    """Waits until the kiosk's CPU times (see read_cpu_ms) stop growing, and returns them. It does
    not use the kiosk's inspection socket, which would add to them."""
    pid, until = kiosk.process.pid, time.monotonic() + PATIENCE_S
    while time.monotonic() < until:
        before = read_cpu_ms(pid)
        kiosk.display.hand.sync()
        time.sleep(REST_S)
        if is_asleep(pid) and read_cpu_ms(pid) == before:
            return before
    raise SystemExit("the kiosk does not come to rest")


def time_change(display, x, act, limit_s):
    """Returns the seconds from an action until the column of pixels at x changes, or infinity."""
    before = display.hand.read_column(x, display.size[1])
    began = time.monotonic()
    act()
    while display.hand.read_column(x, display.size[1]) == before:
        if time.monotonic() > began + limit_s:
            return math.inf
        time.sleep(POLL_S)
    return time.monotonic() - began


def tap(display, node):
    """Taps the control and returns the time from the release until the screen changes. It first
    waits for the pressed look to show, so that a late highlight is not mistaken for the reaction to
    the release."""
    x, y = node.centre
    pressed_s = time_change(display, x, lambda: display.hand.press(x, y), PRESS_LIMIT_S)
    time.sleep(max(0, HOLD_S - pressed_s))
    wait_s = time_change(display, x, display.hand.release, ANSWER_LIMIT_S)
    if wait_s == math.inf:
        raise SystemExit(f"{node.id} changed nothing on the screen")
    return {"wait_ms": wait_s * 1e3}


def stroke(display, node):
    x, y, width, height = node.rect
    display.hand.drag(x + 0.1 * width, y + height / 2, x + 0.9 * width, y + height / 2,
                      STROKE_MOVES)
    time.sleep(RECOGNITION_S)
    return {}


def walk_away(kiosk):
    """Brings up the idle screen and returns its tree of controls. It opens a page and lets time
    pass, because that screen appears only after an abandoned visit."""
    kiosk.tap("menu.services")
    for _ in range(IDLE_MINUTES_MAX):
        kiosk.stage.clocks.pass_s(60)
        kiosk.settled()  # This wakes the kiosk, which then notices the time.
        if (tree := kiosk.settled()).has(IDLE):
            return tree
    raise SystemExit(f"the idle screen does not come:\n{tree}")


def touch(kiosk, target):
    if target == IDLE:
        walk_away(kiosk)
    node = kiosk.settled().node(target)
    before = wait_for_rest(kiosk)
    figures = (stroke if target == STROKE else tap)(kiosk.display, node)
    after = wait_for_rest(kiosk)
    return {**figures, "draw_ms": after[0] - before[0], "all_ms": after[1] - before[1]}


def copy_example(example, folder):
    """Copies a checkout's example content and adds events to it. They get photos only if that
    checkout has cover pictures (assets/covers)."""
    content = shutil.copytree(example, folder)
    write_events(pathlib.Path(content, "demo"), EVENTS,
                 has_photos=pathlib.Path(example, "..", "assets", "covers").is_dir())
    return content


def measure(programs, example, size):
    """Performs TOUCHES on the kiosk program in the folder `programs`, and returns the times
    measured for each touch."""
    with Stage(MORNING) as stage:
        stage.programs = programs
        content = copy_example(example, stage.folder + "/content")
        kiosk = stage.start_kiosk(hub=None, size=size, content=content)
        kiosk.stop()  # The first start loads the content.
        stage.clocks.set(MORNING)
        kiosk.start()
        return [touch(kiosk, target) for _, target in TOUCHES]


def summarise(rounds):
    """Returns the p50, p95 and worst value of each figure over all touches. Each touch counts with
    its median over the rounds, so that a single disturbance does not become the worst touch."""
    summary = {}
    for figure in FIGURES:
        ranked = sorted((statistics.median(each[figure] for each in same), f"{target} in {part}")
                        for (part, target), same in zip(TOUCHES, zip(*rounds)) if figure in same[0])
        summary[figure] = {"p50": ranked[math.ceil(0.5 * len(ranked)) - 1][0],
                           "p95": ranked[math.ceil(0.95 * len(ranked)) - 1][0],
                           "worst": ranked[-1][0], "worst_touch": ranked[-1][1],
                           "touches": ranked}
    return summary
