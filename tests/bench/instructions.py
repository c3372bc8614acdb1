"""Counts the kiosk's instructions for a start and some touches, and compares them with a budget.

    instructions.py [--record]

Valgrind's callgrind counts, so the speed and the load of the machine do not matter. The budget in
instructions.json holds for the optimised build on one architecture and one release of Debian.
releases.json has the budget of each release, so that the table can show small rises adding up.
"""
import datetime
import glob
import json
import os
import platform
import re
import sys

from clocks import MORNING
from stage import Stage, wait_until

HERE = os.path.dirname(os.path.abspath(__file__))
BUDGET = os.path.join(HERE, "instructions.json")
RELEASES = os.path.join(HERE, "releases.json")
FIRST_SCREEN = "start, up to the first screen"
# The first screen's margin is tight, because three per cent more instructions there cost about a
# millisecond.
MARGIN, FIRST_SCREEN_MARGIN = 0.15, 0.03
SKIPPED = 77
TAPS = 3
RECORD = "YIZHAN_BIN=build/release/bin python3 -B tests/bench/instructions.py --record"
# libc picks its string functions by the processor. These settings leave it the SSE2 ones, which
# every x86-64 has, and fix the sizes at which those change their method.
TUNABLES = ":".join((
    "glibc.cpu.hwcaps=-AVX,-AVX2,-AVX512F,-AVX512VL,-AVX_Fast_Unaligned_Load,-BMI2,-ERMS,-FMA,"
    "-FMA4,-FSRM,-SSSE3,-SSE4_1,-SSE4_2",
    "glibc.cpu.x86_non_temporal_threshold=0x1000000",
    "glibc.cpu.x86_rep_movsb_threshold=0x1000000",
    "glibc.cpu.x86_rep_stosb_threshold=0x1000000"))
# The marks: function entries and exits at which callgrind dumps the count of instructions that the
# thread has run since its previous dump.
SHOWN, PREPARED, TOUCHED = "after=render_show", "after=render_prepare", "before=touch_take"
SEARCH_READY = "after=links_make"
# These two functions run on other threads during the start.
OPENED = ("after=open_home", "after=open_fonts")
# The main thread may share the work of these two drawing functions with a second thread. The
# instructions of both threads are counted, however they divide the work.
SHARED = ("after=draw_missing", "after=paint_bands")


class Counter:
    """Reads the files that callgrind writes into a folder."""

    def __init__(self, folder):
        self.prefix = os.path.join(folder, "callgrind")
        self.command = ["valgrind", "--tool=callgrind", "--separate-threads=yes", "--vgdb=no",
                        "--dump-line=no", "--callgrind-out-file=" + self.prefix,
                        *("--dump-" + mark for mark in (SHOWN, PREPARED, TOUCHED, SEARCH_READY,
                                                        *OPENED, *SHARED))]

    def parts(self):
        """Returns (trigger, instruction count) for each complete dump file of callgrind, in order.
        The trigger, or mark, is the function entry or exit that caused the dump."""
        found = []
        for path in glob.glob(self.prefix + ".*-*"):
            with open(path, encoding="utf-8", errors="replace") as file:
                part = re.search(r"^part: (\d+)$.*^desc: Trigger: --dump-(\S+)$.*^totals: (\d+)\n",
                                 file.read(), re.MULTILINE | re.DOTALL)
            if part:
                found.append((int(part[1]), part[2], int(part[3])))
        return [(mark, count) for _, mark, count in sorted(found)]

    def after_touch(self, first, last_mark, times=1):
        """Waits until callgrind's dumps from index `first` on show a touch and then `times` dumps
        triggered by `last_mark`. Returns the instructions from the touch to the last of those."""
        def count():
            parts = self.parts()[first:]
            marks = [mark for mark, _ in parts]
            begin = marks.index(TOUCHED) + 1 if TOUCHED in marks else len(marks)
            ends = [at + 1 for at in range(begin, len(marks)) if marks[at] == last_mark]
            if len(ends) < times:
                return None
            return sum(count for _, count in parts[begin:ends[times - 1]])
        return wait_until(count, "callgrind's mark " + last_mark)


def count_start(counter):
    parts = counter.parts()
    marks = [mark for mark, _ in parts]
    shown, end = marks.index(SHOWN) + 1, marks.index(SEARCH_READY) + 1
    return {FIRST_SCREEN: sum(count for _, count in parts[:shown]),
            "start, after the first screen": sum(count for _, count in parts[shown:end])}


def count_tap(kiosk, counter):
    """Counts the instructions of pressing and of releasing the back button of a list. A tile is not
    used, because it would be read aloud if it were held for long."""
    kiosk.tap("menu.book")
    press, release = count_answer(kiosk, counter, "nav.back", PREPARED)
    if kiosk.settled().screen != "home":
        raise SystemExit("the back button did not lead home")
    return {"tap, the press": press, "tap, the release": release}


def count_answer(kiosk, counter, target, press_mark):
    """Presses and releases `target`. Returns the instructions from the press to the callgrind dump
    `press_mark`, and from the release until the next frame is shown."""
    node = kiosk.settled().node(target)
    first = len(counter.parts())
    kiosk.display.hand.press(*node.centre)
    press = counter.after_touch(first, press_mark)
    first = len(counter.parts())
    kiosk.display.hand.release()
    return press, counter.after_touch(first, SHOWN)


def begin_minute(kiosk):
    """Sets the clock to a full minute, so that the displayed time changes at the next touch and
    then stays for a minute."""
    clocks = kiosk.stage.clocks
    clocks.set(clocks.now().replace(second=0, microsecond=0) + datetime.timedelta(minutes=1))


def count_first_times(kiosk, counter):
    """Counts the instructions of actions that the kiosk does for the first time, such as showing
    large text and searching. The search is in English, because Valgrind would take a minute to open
    the pinyin model."""
    begin_minute(kiosk)
    for target in ("menu.book", "nav.back"):
        kiosk.tap(target)
    page = sum(count_answer(kiosk, counter, "nav.large", PREPARED))
    begin_minute(kiosk)
    for target in ("nav.large", "nav.lang", "home.search"):
        kiosk.tap(target)
    press, letter = count_answer(kiosk, counter, "key.h", SHOWN)
    if not kiosk.settled().ids("found."):
        raise SystemExit("the first letter found nothing")
    release = max(at for at, (mark, _) in enumerate(counter.parts()) if mark == TOUCHED)
    return {"large type, the first time": page, "search, until the letter shows": press + letter,
            "search, the first letter": press + counter.after_touch(release, SHOWN, times=2)}


def measure():
    with Stage(MORNING) as stage:
        kiosk = stage.start_kiosk(hub=None, printer="none:")  # the first start loads the content
        kiosk.stop()
        counter = Counter(stage.folder)
        kiosk.inside, kiosk.env = counter.command, {"GLIBC_TUNABLES": TUNABLES}
        stage.clocks.set(MORNING)
        kiosk.start().settled()
        counts = count_start(counter)
        # Take the lowest count, because the clock on the screen may change during one of the taps.
        taps = [count_tap(kiosk, counter) for _ in range(TAPS)]
        return {**counts, **{name: min(tap[name] for tap in taps) for name in taps[0]},
                **count_first_times(kiosk, counter)}


def describe_drift(system, name, count):
    """Returns a text that compares an instruction count with that of the release that needed the
    fewest, or "" if no release has recorded this count."""
    with open(RELEASES, encoding="utf-8") as file:
        earlier = [(budgets[system][name], version) for version, budgets in json.load(file).items()
                   if name in budgets.get(system, {})]
    if not earlier:
        return ""
    best, version = min(earlier)
    return f"{count / best - 1:+7.1%} from the best release, {version}"


def compare(system, counts, recorded):
    """Prints the table, and returns whether every count is within its budget."""
    is_within = True
    for name, count in counts.items():
        change = count / recorded[name] - 1
        # A count that has halved fails too: either it no longer measures the same thing, or its
        # budget is too loose.
        margin = FIRST_SCREEN_MARGIN if name == FIRST_SCREEN else MARGIN
        verdict = "TOO MANY" if change > margin else "TOO FEW" if change < -0.5 else "ok"
        print(f"{name:30} {count:12,} of {recorded[name]:12,} {change:+7.1%}  {verdict:8}",
              describe_drift(system, name, count))
        is_within = is_within and verdict == "ok"
    return is_within


def main(arguments):
    if arguments not in ([], ["--record"]):
        raise SystemExit("usage: instructions.py [--record]")
    release = platform.freedesktop_os_release()
    system = " ".join((release["ID"], release.get("VERSION_ID", ""), platform.machine()))
    with open(BUDGET, encoding="utf-8") as file:
        budgets = json.load(file)
    if arguments:
        budgets[system] = measure()
        with open(BUDGET, "w", encoding="utf-8") as file:
            print(json.dumps(budgets, indent=2), file=file)
        print(json.dumps(budgets[system], indent=2))
        return 0
    if system not in budgets:
        print(f"There is no budget for {system}. Record one with\n    {RECORD}")
        return SKIPPED
    if compare(system, measure(), budgets[system]):
        return 0
    print(f"A count may be {MARGIN:.0%} above its record ({FIRST_SCREEN_MARGIN:.0%} up to the "
          "first screen), or half of it. Find the cause with "
          f"callgrind. If the change is intended, record the budget again with\n    {RECORD}")
    return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
