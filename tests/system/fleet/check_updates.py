"""What can go wrong with an update, apart from the cases of test_updates.py. CI does not run it.

usage: YIZHAN_FLEET_LIMIT_S=1800 check_updates.py ARCHIVE FOLDER-WITH-THE-PACKAGES

Run it as root. `make_images.py FOLDER-WITH-THE-PACKAGES ARCHIVE` makes the archive.
"""

import time

from updating import (DATA, INSTALLER, STATE, UpdatingTest, before_each_start, edit, run,
                      wait_slowly,
                      without_files)

import ending


class MishapsTest(UpdatingTest):
    def test_the_story(self):
        self.run_steps(self.wait_for_visitor, self.replay, self.lack_dependency,
                       self.fail_to_configure, self.cut_power, self.lack_space, self.fill_disk,
                       self.lose_hub, self.never_sync, self.hang, self.swap_download, self.purge)

    def expect_rollback(self, kiosk, update, reason, is_tried_twice=False):
        before = self.version_of(kiosk)
        self.offer(*update, kiosk)
        if is_tried_twice:
            self.wait_status(kiosk, "interrupted")
        self.wait_listed(kiosk, "went back")
        self.assertIn(reason, kiosk.path(STATE + "/reason").read_text())
        self.assertEqual(self.version_of(kiosk), before)

    def wait_for_visitor(self):
        """Checks that an update waits until the visitor has left, and is not installed at all if it
        is withdrawn meanwhile."""
        kiosk, update = self.east, self.build()
        running, before = kiosk.show("MainPID"), self.version_of(kiosk)
        kiosk.come()
        kiosk.tap("menu.book")
        version = self.offer(*update, kiosk)
        wait_slowly(lambda: kiosk.tap("day.1") and "will exit as soon" in kiosk.journal(),
                    "the wish to restart")
        # The wait is longer than the time for which a single touch counts as use of the kiosk.
        time.sleep(17)
        self.assertEqual(kiosk.show("MainPID"), running)
        self.hub.ctl("update", "withdraw", version)
        self.end_poll(kiosk)
        self.wait_status(kiosk, "offered")
        kiosk.end_visit()
        kiosk.let_go()
        self.assertEqual(self.version_of(kiosk), before)
        self.offer(*update, kiosk)
        # Here the test does not prompt the kiosk to sync sooner.
        wait_slowly(lambda: "Installed" in self.listed(kiosk), "the update")

    def replay(self):
        """Checks that the kiosk skips or refuses correctly signed packages that are older, or for
        another platform or architecture, although the hub offers each as a later version for this
        platform."""
        for script, words in (("s/^Version: .*/Version: 0.0.1/", "Skipped"),
                              ("s/^Yizhan-Platform: [a-z]*/&x/", "Refused"),
                              ("s/^Architecture: .*/Architecture: s390x/", "Refused")):
            self.offer(*self.build(without_files, edit("DEBIAN/control", script)), self.east)
            self.wait_listed(self.east, words)

    def lack_dependency(self):
        kiosk = self.east
        running = kiosk.show("MainPID")
        kiosk.write("/etc/apt/sources.list", "deb [trusted=yes] copy:/srv/mirror ./\n")
        self.offer(*self.build(edit("DEBIAN/control", "s/^Depends: /&libnovel, /")), kiosk)
        self.wait_listed(kiosk, "needs Debian packages")
        self.assertIn("libnovel", self.hub.ctl("remote", kiosk.id, "log"))
        self.assertEqual(kiosk.show("MainPID"), running)
        kiosk.write("/srv/mirror/libnovel/DEBIAN/control",
                    "Package: libnovel\nVersion: 1\nArchitecture: all\n")
        run("sh", "-c", 'cd "$0" && dpkg-deb --build libnovel && dpkg-scanpackages . >Packages',
            kiosk.path("/srv/mirror"))
        self.hub.ctl("remote", kiosk.id, "restart")
        self.wait_listed(kiosk, "Installed")

    def fail_to_configure(self):
        version, repository = self.build(edit("DEBIAN/postinst", "2iexit 1"),
                                         edit("DEBIAN/prerm", "2iexit 1"))
        self.expect_rollback(self.east, (version, repository), "apt could not finish")
        running = self.east.show("MainPID")
        self.expect_rollback(self.east, (version, {**repository, "other": b""}),
                             "has failed on this kiosk before")
        self.assertEqual(self.east.show("MainPID"), running)

    def cut_power(self):
        """Cuts the power three times during one update: in the installation, in the rollback, and
        in the trial period after the second installation."""
        kiosk = self.east
        self.set_trial(kiosk, 15)
        self.book(kiosk)
        self.leave(kiosk)
        version = self.offer(*self.build(*(
            edit("DEBIAN/" + name, f"2i[ -e /srv/{name} ] || {{ touch /srv/{name}; sleep 600; }}")
            for name in ("postinst", "postrm"))), kiosk)
        for has_come in (kiosk.path("/srv/postinst").exists, kiosk.path("/srv/postrm").exists,
                         lambda: "on_trial" in kiosk.path(STATE + "/status").read_text()):
            wait_slowly(has_come, "the moment for a power cut")
            kiosk.lose_power()
            kiosk.boot()
        self.wait_listed(kiosk, "Installed")
        self.assertEqual((self.version_of(kiosk), kiosk.run("dpkg", "--audit")), (version, ""))
        self.check_bookings()

    def lack_space(self):
        kiosk = self.west
        used_mb = int(run("df", "-m", "--output=used", kiosk.disk).split()[1])
        run("mount", "-o", f"remount,size={used_mb + 50}m", kiosk.disk)
        self.offer(*self.build(), kiosk)
        self.wait_listed(kiosk, "too full")
        run("mount", "-o", f"remount,size={used_mb + 190}m", kiosk.disk)
        self.end_poll(kiosk)
        # The disk now has room for the download, but not for installing it.
        self.wait_status(kiosk, "no_space")
        run("mount", "-o", f"remount,size={used_mb + 500}m", kiosk.disk)
        self.hub.ctl("remote", kiosk.id, "restart")
        self.wait_listed(kiosk, "Installed")

    def fill_disk(self):
        self.expect_rollback(self.west, self.build(before_each_start(
            "cat /dev/zero >>ballast; exit 1")), "crashed")
        self.west.path(DATA + "/ballast").unlink()

    def lose_hub(self):
        kiosk = self.west
        self.offer(*self.build(edit("DEBIAN/postinst", "2isleep 3")), kiosk)
        wait_slowly(kiosk.path(STATE + "/job/phase").is_symlink, "the installation")
        self.net.unplug(kiosk.name)
        self.wait_status(kiosk, "installed")
        self.assertFalse(kiosk.path(DATA + "/update/online").exists())
        self.net.plug(kiosk.name)
        self.wait_listed(kiosk, "Installed")

    def never_sync(self):
        self.expect_rollback(self.west, self.build(before_each_start('set -- "${@/:8443/:8449}"')),
                             "does not get online", is_tried_twice=True)

    def hang(self):
        self.set_trial(self.west, 30)
        self.expect_rollback(self.west, self.build(
            edit("usr/lib/systemd/system/yizhan-kiosk.service", "s/^WatchdogSec=.*/WatchdogSec=2/"),
            before_each_start("(sleep 4; kill -STOP $$) &")), "crashed or hung")

    def swap_download(self):
        """A symbolic link in the kiosk's folder must not make root read a file, even a genuine
        update."""
        kiosk, name = self.west, "0" * 16
        run("install", "-m", "600", self.first.with_suffix(".update"), kiosk.path("/srv/private"))
        kiosk.path(f"{DATA}/update/{name}").symlink_to("/srv/private")
        self.net.unplug(kiosk.name)
        kiosk.run("sh", "-c", f"echo {name} {self.hub.url} >{DATA}/update/request")
        self.wait_status(kiosk, "refused")
        kiosk.wait_log("Permission denied", INSTALLER)

    def purge(self):
        self.west.apt("purge", self.west.unit)
        self.assertEqual(self.west.run("find", "/etc", "/usr", "/var", "-name", "*yizhan*"), "")


if __name__ == "__main__":
    UpdatingTest.enter()
    ending.main()
