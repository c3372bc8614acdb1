"""Installs the packages of an earlier release, and updates the hub and its kiosks to newer ones.

usage: check_release.py ARCHIVE FOLDER-WITH-OLD-PACKAGES FOLDER-WITH-NEW-PACKAGES

Run it as root, with packages from `./yizhan package`, which also signs them. `make_images.py
FOLDER-WITH-NEW-PACKAGES ARCHIVE` makes the archive. The machines then have the new dependencies,
which they could not fetch without a Debian mirror.
"""

import shutil
import sys

from updating import UpdatingTest, newest_package, sign_update, stage

import ending


class ReleaseTest(UpdatingTest):
    def test_the_story(self):
        self.run_steps(self.book_at_both, self.update_hub, self.book_at_both, self.update_kiosks,
                       self.book_at_both)

    def find_content(self, hub_root):
        """Returns the old hub's own example content, because that hub cannot read today's."""
        return next((hub_root / "usr/share").rglob("names.yaml")).parent

    def book_at_both(self):
        for kiosk in (self.east, self.west):
            self.book(kiosk)
            self.leave(kiosk)
        self.check_bookings()

    def update_hub(self):
        package = newest_package(self.new_packages, "yizhan-hub")
        shutil.copy(package, self.hub.path("/srv/next.deb"))
        self.hub.apt("install", "/srv/next.deb")
        stage.wait_until(self.hub.answers, "the hub")
        self.assertIn(sign_update.read_field(package, "Version"), self.hub.ctl("--version"))

    def update_kiosks(self):
        package = newest_package(self.new_packages, "yizhan-kiosk")
        version = sign_update.read_field(package, "Version")
        self.assertNotEqual(version, self.first_version)
        self.offer(version, sign_update.make_repository(package, self.key), self.west)
        self.wait_listed(self.west, "Installed")
        self.hub.ctl("update", "release")
        self.wait_listed(self.east, "Installed")
        self.assertEqual([self.version_of(self.east), self.version_of(self.west)], [version] * 2)


if __name__ == "__main__":
    UpdatingTest.enter()
    ReleaseTest.new_packages = sys.argv.pop(1)
    ending.main()
