"""Tests how the installer judges an update's trial run. Its paths lead into a temporary folder, and
shell functions stand in for the machine. tests/system/fleet runs it with the real systemd and
dpkg."""

import pathlib
import subprocess
import tarfile
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / "assets/package/kiosk/yizhan-kiosk-update"
SCREEN = "sys/class/drm/card0-HDMI-A-1/status"
DATA, STATE = "var/lib/yizhan-kiosk/", "var/lib/yizhan-kiosk-update/"
MACHINE = """
second=0 starts=1 UPDATE_TRIAL_SECONDS=3
sleep() { ((++second < 100)) || exit 9; each_second; }
sync() { :; }
dpkg() { :; }
dpkg-query() { echo 2; }
df() { printf 'Avail\\n9999999\\n'; }
timeout() { shift 7; [[ $1 == timeout ]] && echo ok >"${!#}" || "$@"; }
systemctl() {
    case $* in
    *InvocationID*) echo $starts ;;
    *ActiveState*) [[ -e $hold ]] && echo inactive || echo active ;;
    esac
}
"""


class TrialTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "run").mkdir()
        self.write(SCREEN, "connected\n")
        self.write("sys/class/drm/card0-DP-1/status", "disconnected\n")
        self.write("sys/class/drm/card0-Writeback-1/status", "unknown\n")
        self.online = self.write(DATA + "update/online", "")
        self.history = self.write(STATE + "history", "")
        self.install()

    def write(self, name, text):
        file = self.root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def install(self):
        self.history.write_text(self.history.read_text() + "2 attempt\n")
        job = self.write(STATE + "job/facts", "id 2 1 http://127.0.0.1\n").parent
        (job / "phase").symlink_to("trial")
        package = self.write(STATE + "job/previous.deb", "package")
        (job / "previous.sha256").write_bytes(subprocess.check_output(["sha256sum", package]))
        with tarfile.open(job / "data.tar", "w") as copy:
            for name in ("kiosk.db", "kiosk.key"):
                copy.add(self.write(DATA + name, "before"), name)
        self.write(DATA + "kiosk.db", "after")

    def expect(self, outcome, each_second=":"):
        script = SCRIPT.read_text()
        for folder in ("/var/lib/", "/run/", "/sys/"):
            script = script.replace(folder, f"{self.root}{folder}")
        program = self.write("program", f"{MACHINE}each_second() {{ {each_second}; }}\n{script}")
        done = subprocess.run(["bash", program, "--run"], capture_output=True, text=True,
                              env={"PATH": "/usr/bin:/bin"}, timeout=120, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual((self.root / STATE / "status").read_text(), f"id {outcome}\n")
        self.assertEqual("2 failed" in self.history.read_text(),
                         outcome in ("rolled_back", "failed"))
        self.assertFalse((self.root / STATE / "hold").exists())

    def test_crashes_count_if_there_may_be_a_screen(self):
        self.write(SCREEN, "unknown\n")
        self.expect("rolled_back", "((++starts))")
        self.assertEqual((self.root / DATA / "kiosk.db").read_text(), "before")

    def test_exits_and_boots_without_a_screen_do_not_count(self):
        screen = self.write(SCREEN, "disconnected\n")
        self.history.write_text("2 trial\n" * 3)
        self.expect("installed", f"((second < 8 && ++starts)) || echo connected >{screen}")

    def test_a_version_does_not_pass_without_a_screen(self):
        screen = self.write(SCREEN, "disconnected\n")
        self.expect("rolled_back", f"((second < 8 || !++starts)) || echo connected >{screen}")

    def test_the_last_run_without_a_screen_is_not_a_crash(self):
        unseen = self.write("run/yizhan-kiosk/no-screen", "")
        self.expect("installed", f"((second < 2)) || rm -f {unseen}; ((second > 4 || ++starts))")

    def test_a_version_that_ignores_its_screen_fails(self):
        self.write("run/yizhan-kiosk/no-screen", "")
        self.expect("rolled_back", "((second > 1)) || down_s=290")

    def test_a_version_that_stays_offline_gets_a_second_attempt(self):
        self.online.unlink()
        self.expect("interrupted")
        self.install()
        self.expect("rolled_back")

    def test_a_damaged_copy_does_not_keep_the_kiosk_off(self):
        self.write(STATE + "job/data.tar", "damaged" * 1000)
        self.expect("rolled_back", "((++starts))")
        self.assertEqual({file.name: file.read_text() for file in self.root.glob(DATA + "kiosk.*")},
                         {"kiosk.db.undone": "after", "kiosk.key": "before"})

    def test_a_damaged_previous_package_is_not_installed(self):
        self.write(STATE + "job/previous.deb", "damaged")
        self.expect("failed", "((++starts))")
        self.assertEqual((self.root / DATA / "kiosk.db").read_text(), "after")


if __name__ == "__main__":
    unittest.main()
