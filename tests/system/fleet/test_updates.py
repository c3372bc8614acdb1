"""Updates reach kiosks that were installed from the packages. check_updates.py has the rarer cases.

usage: test_updates.py ARCHIVE FOLDER-WITH-THE-PACKAGES
"""

import re

from updating import (DATA, INSTALLER, UpdatingTest, before_each_start, edit, sign_update,
                      without_files)

import ending


class UpdatesTest(UpdatingTest):
    def test_the_story(self):
        self.run_steps(self.refuse_forgeries, self.roll_back, self.update_both)

    def refuse_forgeries(self):
        kiosk = self.west
        running = kiosk.show("MainPID")
        # Lax apt settings on the machine must not weaken the check of signatures.
        kiosk.write("/etc/apt/apt.conf.d/lax",
                    'Acquire::AllowInsecureRepositories "true";'
                    'APT::Get::AllowUnauthenticated "true";')
        sign_update.make_key(self.folder / "stranger")
        version, good = self.build(without_files)
        _, foreign = self.build(without_files, key=self.folder / "stranger")
        unsigned = re.search(rb"Origin:.*Packages\n", good["InRelease"], re.DOTALL)[0]
        altered = bytearray(good["yizhan-kiosk.deb"])
        # The flipped bit is in the date of an archive member, so the package is still well formed.
        altered[24] ^= 1
        for forgery in ({**good, "InRelease": unsigned}, foreign,
                        {**foreign, "InRelease": good["InRelease"]},
                        {**good, "yizhan-kiosk.deb": bytes(altered)}):
            self.offer(version, forgery, kiosk)
            self.wait_listed(kiosk, "Refused")
        self.assertEqual(kiosk.journal(INSTALLER).count("refused: "), 4)
        self.assertIn("altered after it was signed", self.hub.ctl("remote", kiosk.id, "log"))
        self.assertEqual((self.version_of(kiosk), kiosk.show("MainPID")),
                         (self.first_version, running))

    def roll_back(self):
        """Checks the rollback of an update that starts once, but at its next start ruins its data
        and exits."""
        kiosk = self.west
        self.set_trial(kiosk, 600)
        self.offer(*self.build(before_each_start(
            "mkdir started || { echo ruined | tee kiosk.{db,db-wal,key}; exit 1; }")), kiosk)
        self.wait_listed(kiosk, "On trial")
        self.book(kiosk)
        self.leave(kiosk)
        self.check_bookings()
        self.net.unplug(kiosk.name)
        self.book(kiosk)
        self.leave(kiosk)
        kiosk.signal("KILL")
        self.wait_status(kiosk, "rolled_back")
        self.assertEqual(len(self.booked()), len(self.tickets) - 1)
        self.net.plug(kiosk.name)
        self.wait_listed(kiosk, "went back")
        self.check_bookings()
        self.assertEqual(self.version_of(kiosk), self.first_version)
        self.assertEqual(list(kiosk.path(DATA).glob("*undone*")), [])
        self.assertNotIn("repaired", self.hub.ctl("status"))
        self.assertIn("nothing was released", self.hub.ctl("update", "release", check=False).stderr)
        self.set_trial(kiosk, 3)

    def update_both(self):
        """Checks that one kiosk installs an update first, and the other only once it is released to
        all kiosks. Locally edited settings must be kept."""
        first, second = self.west, self.east
        settings = first.path("/etc/yizhan/kiosk.conf").read_text()
        version = self.offer(*self.build(edit("etc/yizhan/kiosk.conf", "$a# A new setting.")),
                             first)
        self.wait_listed(first, "Installed")
        self.assertEqual(first.path("/etc/yizhan/kiosk.conf").read_text(), settings)
        self.assertNotIn(version, self.listed(second))
        self.hub.ctl("update", "release")
        self.wait_listed(second, "Installed")
        self.assertEqual([self.version_of(first), self.version_of(second)], [version, version])
        self.book(second)
        self.check_bookings()


if __name__ == "__main__":
    UpdatingTest.enter()
    ending.main()
