"""Makes the disk images from which test_fleet.py boots its machines.

usage: make_images.py FOLDER-WITH-THE-PACKAGES ARCHIVE
"""

import pathlib
import re
import sys

import roots


def newest_package(folder, name):
    """Returns the newest .deb file of the package `name` in the folder. The parts of a version are
    compared as numbers, so 0.10 is newer than 0.9."""
    found = max(pathlib.Path(folder).glob(name + "_*.deb"), default=None,
                key=lambda path: [int(number) for number in re.findall(r"\d+", path.name)])
    return found or sys.exit("%s has no %s; first: ./yizhan package" % (folder, name))


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    packages = {name: newest_package(sys.argv[1], name) for name in ("yizhan-hub", "yizhan-kiosk")}
    roots.make(roots.enter(), packages, sys.argv[2])


if __name__ == "__main__":
    main()
