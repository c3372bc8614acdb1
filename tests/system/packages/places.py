"""Makes the helpers of the fleet test and of the packages importable in this folder."""

import pathlib
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
PACKAGE_SOURCES = ROOT / "assets/package"
sys.path += [str(ROOT / "tests/system/fleet"), str(PACKAGE_SOURCES)]


def packages_in(folder):
    """Returns the newest package of the hub and of the kiosk, by name."""
    from make_images import newest_package
    return {name: newest_package(folder, name).resolve() for name in ("yizhan-hub", "yizhan-kiosk")}
