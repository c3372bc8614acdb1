"""Makes the kiosk's disk image, and boots it by UEFI in QEMU with a screen, a touch panel,
a scanner, a printer, a sound card and Wi-Fi. cases.py has the cases. It needs root or sudo."""

import argparse
import importlib
import os
import pathlib
import sys
import tempfile
import time
import traceback

import station as surroundings
import cases


def run_case(station, name):
    begun = time.monotonic()
    try:
        cases.CASES[name](station)
    except (AssertionError, OSError, ValueError, LookupError):
        traceback.print_exc()
        print(f"{name}: FAILED", flush=True)
        tell(station)
        return False
    print(f"{name}: {time.monotonic() - begun:.0f} s", flush=True)
    return True


def tell(station):
    for kiosk in station.kiosks:
        if kiosk.process is not None and kiosk.process.poll() is None:
            print(station.stage.tail(kiosk.folder / "console", 15), flush=True)
            if shots := os.environ.get("YIZHAN_SHOTS"):
                kiosk.screenshot(pathlib.Path(shots, kiosk.name + ".ppm").resolve())
            print(kiosk.ask("shell", "journalctl --boot --lines=30")[1], flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("packages", help="the folder with the packages")
    parser.add_argument("cases", nargs="*", default=list(cases.CASES), metavar="CASE",
                        help=", ".join(cases.CASES) + " (default: all)")
    parser.add_argument("--keep", type=pathlib.Path, metavar="DIR",
                        help="work in this folder, and use the image that an earlier run has left")
    parser.add_argument("--stay", action="store_true",
                        help="then run each case that a line of the input names on the same guest, "
                        "and read cases.py anew for it")
    arguments = parser.parse_args()
    if unknown := set(arguments.cases) - set(cases.CASES):
        parser.error("there is no case " + unknown.pop())
    if os.geteuid() != 0:
        os.execvp("sudo", ["sudo", "--preserve-env=http_proxy,https_proxy,YIZHAN_BIN,YIZHAN_SHOTS",
                           "env", "PYTHONPATH=" + os.environ.get("PYTHONPATH", ""),
                           sys.executable, "-B", *sys.argv])
    with tempfile.TemporaryDirectory(prefix="yz-machine-", dir="/var/tmp") as scratch:
        folder = (arguments.keep or pathlib.Path(scratch)).resolve()
        folder.mkdir(exist_ok=True)
        with surroundings.Station(folder, arguments.packages) as station:
            has_passed = all(run_case(station, name) for name in arguments.cases)
            for line in sys.stdin if arguments.stay else ():
                importlib.reload(cases)
                has_passed &= run_case(station, line.strip())
    sys.exit(0 if has_passed else 1)


if __name__ == "__main__":
    main()
