"""The launcher, with stand-ins for the programs: what it starts, in which order, and how it ends.

Scripts are in the place of hub, kiosk and the tools. They write what happens to `events`.
"""

import contextlib
import http.client
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest

import ending
from checkout import CMAKE, PATIENCE_S, CheckoutTest

HUB = """#!/usr/bin/env python3
import http.server, os, signal, sys, time

def note(text):
    with open(os.environ["EVENTS"], "a") as file:
        print(text, file=file)

class Answer(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path == "/healthz" else 404)
        self.end_headers()

def leave(*_):
    note("hub ends")
    sys.exit(0)

if "HUB_FAILS" in os.environ:
    sys.exit("the hub has a reason")
signal.signal(signal.SIGTERM, leave)
host, port = sys.argv[sys.argv.index("--listen") + 1].split(":")
note("hub starts")
time.sleep(0.4)
server = http.server.HTTPServer((host, int(port)), Answer)
note("hub answers " + host + ":" + port)
server.serve_forever()
"""

KIOSK = """#!/usr/bin/env bash
trap 'echo "kiosk ends" >>"$EVENTS"; exit 0' TERM
echo "kiosk starts $*" >>"$EVENTS"
while (($#)); do [[ $1 != --data ]] || mkdir -p "$2"; shift; done
for ((i = 0; i < ${KIOSK_TENTHS:-1}; i++)); do sleep 0.1; done
exit "${KIOSK_STATUS:-0}"
"""

CTL = """#!/usr/bin/env bash
case $1 in
enroll) echo "enroll $*" >>"$EVENTS"; echo "demo.SECRET.HUBKEY" ;;
sensors) [[ $2 != add ]] || echo "/sensors/demo/SECRET" ;;
status)
    echo "kiosk demo-1         retired  last contact never, ops 900" # of the sample history
    [[ ! -e $ENROLLED ]] || echo "kiosk demo-2         active   last contact never, ops 0" ;;
esac
"""

HISTORY = """#!/usr/bin/env bash
echo "history $*" >>"$EVENTS"
touch "$2"
for ((i = 0; i < ${HISTORY_TENTHS:-0}; i++)); do sleep 0.1; done
echo '{"staff": [], "rider_cards": [], "items": [], "receipts": []}'
"""

# Another program has the lists at first, and dpkg all the time.
APT = """
note() { echo "$1" >>"$EVENTS"; }
if [[ -n ${NO_NETWORK-} ]]; then
    echo "no network here" >&2
    exit 100
elif [[ " $* " == *" update "* ]]; then
    if [[ $(grep -c busy "$EVENTS" 2>/dev/null) != 2 ]]; then
        note busy
        echo "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 1 (apt-get)" >&2
        exit 100
    fi
    note update
elif [[ " $* " == *" DPkg::Lock::Timeout="[1-9]*" install "* ]]; then
    note install
else
    exit 100
fi
"""

TESTS = """
enable_testing()
add_custom_target(quick-tests)
add_custom_target(long-programs ALL DEPENDS ${CMAKE_BINARY_DIR}/bin/yizhan-sim)
add_test(NAME quick COMMAND test -e ${CMAKE_SOURCE_DIR}/mended)
add_test(NAME browser COMMAND true)
set_tests_properties(browser PROPERTIES LABELS "long;tools")
"""

SIM = """#!/usr/bin/env bash
echo "sim $*"
exit 3
"""


class LauncherTest(CheckoutTest):
    PROGRAMS = {"yizhan-kiosk": KIOSK, "yizhan-hub": HUB, "yizhanctl": CTL, "yizhan-sim": SIM,
                "yizhan-demo-history": HISTORY}

    def test_words(self):
        status, out, err = self.call("help")
        self.assertEqual((status, err), (0, ""))
        for command in ("run", "test", "build", "bench", "sim", "gallery", "pictures"):
            self.assertIn("\n  " + command, out)
        status, out, err = self.call("rnu")
        self.assertEqual((status, out), (1, ""))
        self.assertIn("there is no command 'rnu'", err)
        self.assertEqual(self.call("gallery")[0], 1)
        for options in (["--anew"], ["--lang"], ["--lang", "fr"]):
            self.assertEqual(self.call("run", *options)[0], 1)
        self.assertEqual(self.events(), [])

    def test_build_is_quiet_the_second_time(self):
        status, _, err = self.call("build")
        self.assertEqual(status, 0, err)
        for name in ("yizhan-kiosk", "yizhan-hub", "yizhanctl"):
            self.assertTrue(os.access(self.folder / "build" / "bin" / name, os.X_OK))
        self.assertEqual(self.call("build"), (0, "", ""))
        (self.folder / "yizhanctl").write_text(CTL + "# changed\n")
        self.assertEqual(self.call("build")[0], 0)
        self.assertIn("# changed", (self.folder / "build/bin/yizhanctl").read_text())

    def test_a_build_that_fails(self):
        (self.folder / "CMakeLists.txt").write_text(CMAKE + "message(FATAL_ERROR no)\n")
        status, _, err = self.call("build")
        self.assertEqual(status, 1)
        self.assertIn("could not configure", err)

    def test_a_program_that_does_not_compile(self):
        (self.folder / "CMakeLists.txt").write_text(CMAKE.replace("mkdir -p bin &&", "false &&"))
        status, _, err = self.call("build")
        self.assertEqual(status, 1)
        self.assertIn("FAILED", err)
        self.assertIn("the build of build/release failed", err)

    def test_a_checkout_that_was_moved(self):
        """Its build goes on at the new place, and a copy does not build into the old one."""
        self.assertEqual(self.call("build")[0], 0)
        old = self.folder
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="yz ")))
        shutil.copytree(old, self.folder, symlinks=True, dirs_exist_ok=True)
        (self.folder / "yizhanctl").write_text(CTL + "# changed\n")
        status, _, err = self.call("build")
        self.assertEqual(status, 0, err)
        self.assertIn("# changed", (self.folder / "build/bin/yizhanctl").read_text())
        self.assertNotIn("# changed", (old / "build/bin/yizhanctl").read_text())
        self.assertEqual(self.call("build"), (0, "", ""))

    def test_two_builds_at_once(self):
        """Each step of the build fails if another build does the same meanwhile."""
        alone = "mkdir alone && sleep 0.5 && rmdir alone && mkdir -p bin &&"
        (self.folder / "CMakeLists.txt").write_text(CMAKE.replace("mkdir -p bin &&", alone)
                                                    .replace("DEPENDS ${CMAKE_SOURCE_DIR}/${name})",
                                                             "DEPENDS ${CMAKE_SOURCE_DIR}/${name}\n"
                                                             "    JOB_POOL one)")
                                                    + "set_property(GLOBAL PROPERTY JOB_POOLS one=1)\n")
        both = [self.start("build"), self.start("build")]
        said = [process.communicate(timeout=PATIENCE_S)[1] for process in both]
        self.assertEqual([process.returncode for process in both], [0, 0], said)
        self.assertIn("waiting for another build", "".join(said))

    def test_a_link_to_it(self):
        (self.folder / "bin").mkdir()
        link = self.folder / "bin" / "station"
        link.symlink_to("../yizhan")
        self.assertEqual(self.call("build", launcher=link)[0], 0)
        self.assertTrue((self.folder / "build" / "bin" / "yizhan-hub").exists())

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_what_root_has_built(self):
        self.assertEqual(self.call("build")[0], 0)
        self.folder.chmod(0o755)
        status, _, err = self.call("build", user=12345)
        self.assertEqual(status, 1)
        self.assertIn("belongs to another user; first: sudo chown -R 12345 ", err)

    def path_without_packages(self, sqlite="3.40.1-2"):
        tools = self.folder / "tools"
        tools.mkdir()
        for name, text in (("dpkg-query", "exit 1"), ("sudo", 'exec "$@"'), ("sleep", ""),
                           ("apt-get", APT), ("apt-cache", "echo '  Candidate: %s'" % sqlite)):
            (tools / name).write_text("#!/usr/bin/env bash\n" + text)
            (tools / name).chmod(0o755)
        return "%s:%s" % (tools, os.environ["PATH"])

    def test_a_system_that_is_too_old(self):
        status, _, err = self.call("build", PATH=self.path_without_packages("3.37.2-2ubuntu0.3"))
        self.assertEqual(status, 1)
        self.assertIn("this system is too old: it has SQLite 3.37.2, and", err)
        self.assertEqual(self.events()[-1], "update")

    def test_an_old_compiler_brings_a_new_one(self):
        path = self.path_without_packages()
        self.assertEqual(self.call("tools", PATH=path)[0], 0)
        self.assertEqual(self.events(), [])
        for name in ("cc", "gcc-16", "clang-22", "clang"):
            (self.folder / "tools" / name).symlink_to("/bin/false")
        status, _, err = self.call("tools", PATH=path)
        self.assertEqual(status, 0, err)
        self.assertIn("installing clang-22\n", err)
        self.assertEqual(self.events()[-1], "install")

    def test_packages_while_another_program_installs(self):
        """Debian's own updates, in its first minutes: their locks are waited for."""
        path = self.path_without_packages()
        status, _, err = self.call("build", PATH=path)
        self.assertEqual(status, 0, err)
        self.assertEqual(err.count("waiting for another program"), 1)
        self.assertEqual(self.events(), ["busy", "busy", "update", "install"])
        status, _, err = self.call("build", PATH=path, NO_NETWORK="1")
        self.assertEqual(status, 1)
        self.assertIn("no network here", err)
        self.assertIn("apt-get update failed", err)

    def test_a_user_at_a_terminal_is_asked_once(self):
        path = self.path_without_packages()
        user = 12345 if os.geteuid() == 0 else None
        if user:
            subprocess.run(["chown", "-hR", str(user), self.folder], check=True)

        def run(typed, user=user, has_terminal=True):
            """Returns the numbers of questions and of installations. `bench` installs twice."""
            self.events_path.write_text("busy\nbusy\n")
            self.events_path.chmod(0o666)
            shell = ["script", "/dev/null", "-qc"] if has_terminal else ["sh", "-c"]
            said = subprocess.run(
                [*shell, "./yizhan bench office 2>&1"], cwd=self.folder, user=user, input=typed,
                env={"PATH": path, "EVENTS": str(self.events_path), "SHELL": "/bin/sh"},
                stdout=subprocess.PIPE, text=True, timeout=PATIENCE_S, check=False).stdout
            self.assertIn("xvfb libx11-6", said.partition("[Y/n]")[0])
            return said.count("[Y/n]"), self.events().count("install")

        self.assertEqual(run("n\n"), (1, 0))
        self.assertEqual(self.events(), ["busy", "busy"])
        self.assertEqual(run("\x04"), (1, 0))
        self.assertEqual(run("\n"), (1, 2))
        self.assertEqual(run("", has_terminal=False), (0, 2))
        if user:
            self.assertEqual(run("", user=None), (0, 2))

    def test_work_as_root_is_asked_for_too(self):
        """No package is missing. Stand-ins note the work that would call sudo."""
        path = self.path_without_packages()
        (self.folder / "tools/dpkg-query").write_text(
            "#!/bin/sh\ntr '()' '  ' <yizhan | sed 's/^/installed /'")
        (self.folder / "assets/package").mkdir(parents=True)
        for name in ("make_image.py", "build_in_root.py"):
            (self.folder / "assets/package" / name).write_text("open('worked', 'w').close()")
        (self.folder / "CMakeLists.txt").write_text(
            CMAKE + TESTS + "add_test(NAME boot COMMAND touch ${CMAKE_SOURCE_DIR}/worked)\n"
            "set_tests_properties(boot PROPERTIES LABELS root)\n")
        user = 12345 if os.geteuid() == 0 else None
        if user:
            subprocess.run(["chown", "-hR", str(user), self.folder], check=True)

        def run(command, typed):
            (self.folder / "worked").unlink(missing_ok=True)
            said = subprocess.run(
                ["script", "/dev/null", "-qc", "./yizhan " + command], cwd=self.folder, user=user,
                input=typed, env={"PATH": path, "SHELL": "/bin/sh"}, stdout=subprocess.PIPE,
                text=True, timeout=PATIENCE_S, check=False).stdout
            self.assertNotIn("are missing", said)
            return said.count("[Y/n]"), (self.folder / "worked").exists()

        for command in ("image --package a.deb", "package --arch arm64", "test --root"):
            self.assertEqual(run(command, "n\n"), (1, False), command)
            self.assertEqual(run(command, "y\n"), (1, True), command)
        for command in ("image --help", "package --help"):
            self.assertEqual(run(command, ""), (0, True), command)

    def test_the_demo_is_only_built(self):
        status, _, err = self.call("run", "--build-only")
        self.assertEqual((status, self.events()), (0, []), err)
        self.assertTrue((self.folder / "build/demo/bin/yizhan-hub").exists())

    def test_a_rerun_installs_only_what_the_failed_test_needs(self):
        (self.folder / "CMakeLists.txt").write_text(CMAKE + TESTS)
        (self.folder / "events").write_text("busy\nbusy\n")
        for fetched in ("novnc/core/rfb.js", "axe/node_modules/axe-core/axe.min.js"):
            if not (self.folder / "build" / fetched).exists():
                (self.folder / "build" / fetched).parent.mkdir(parents=True)
                (self.folder / "build" / fetched).touch()
        path = self.path_without_packages()
        status, out, _ = self.call("test", PATH=path)
        self.assertNotEqual(status, 0)
        self.assertIn("1 tests failed out of 1", out)
        (self.folder / "mended").touch()
        status, out, err = self.call("test", "--rerun-failed", PATH=path)
        self.assertEqual(status, 0, err)
        self.assertIn("100% tests passed", out)
        self.assertIn("installing libc6-dev", err)
        self.assertNotIn("chromium", err)
        self.assertFalse((self.folder / "build/test/bin").exists())
        self.assertIn("chromium", self.call("test", "-R", "browser", PATH=path)[2])

    def test_shards_divide_all_tests_and_can_be_resumed(self):
        names = ["case_with_a_long_name_%d" % i for i in range(9)]
        (self.folder / "CMakeLists.txt").write_text(
            CMAKE + TESTS.replace("long;tools", "root")
            + "".join("add_test(NAME %s COMMAND true)\n" % name for name in names))
        (self.folder / "events").write_text("busy\nbusy\n")
        path = self.path_without_packages()

        def run(*options):
            status, out, _ = self.call("test", *options, PATH=path)
            return status == 0, re.findall(r"Test +#\d+: (\S+)", out)

        shards = {shard: run("--all", "--shard", shard) for shard in ("1/2", "2/2")}
        self.assertCountEqual([name for _, ran in shards.values() for name in ran],
                              [*names, "quick"])
        failed, = (shard for shard, (has_passed, _) in shards.items() if not has_passed)
        self.assertIn(len(shards[failed][1]), range(2, 10))
        (self.folder / "mended").touch()
        for left in (["quick"], []):
            self.assertEqual(run("--all", "--shard", failed, "--resume"), (True, left))
        self.assertEqual(run("--root"), (True, ["browser"]))
        self.assertEqual(run("--shard", "3/2"), (False, []))

    def knock(self, port, path):
        """The status with which a WebSocket is answered there."""
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)
        self.addCleanup(connection.close)
        connection.request("GET", path, headers={
            "Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Version": "13",
            "Sec-WebSocket-Key": "MDEyMzQ1Njc4OWFiY2RlZg=="})
        return connection.getresponse().status

    def test_without_a_display(self):
        # The usual port is taken: by this test, or by whoever else has it.
        with contextlib.suppress(OSError):
            self.enterContext(socket.create_server(("127.0.0.1", 6080)))
        process = self.start("run", display="", KIOSK_TENTHS="600")
        port, secret = self.address(process)
        self.wait_for("kiosk starts")
        self.assertEqual(self.knock(port, "/screen/" + secret), 101)
        self.assertEqual(self.knock(port, "/screen/" + secret[:-1]), 403)
        self.assertEqual(self.knock(port, "/screen/"), 403)
        listeners = subprocess.check_output(["ss", "-Hltn", "sport = %d" % port], text=True)
        self.assertEqual(listeners.split()[3::5], ["127.0.0.1:%d" % port])
        os.killpg(process.pid, signal.SIGINT)
        self.assertEqual(process.wait(PATIENCE_S), 0)
        self.assertEqual(self.events()[-2:], ["kiosk ends", "hub ends"])

    def test_a_browser_beside_a_display(self):
        process = self.start("run", "--browser", KIOSK_TENTHS="600")
        port, secret = self.address(process)
        self.assertEqual(self.knock(port, "/screen/" + secret), 101)

    def test_the_kiosk_comes_after_the_hub_and_ends_it(self):
        status, _, err = self.call("run")
        self.assertEqual(status, 0, err)
        history, *events = self.events()
        self.assertEqual(history, "history --db {0}/hub.db --content {0}/content --lang zh".format(
            self.run_folder))
        self.assertEqual([event.split()[0:2] for event in events],
                         [["hub", "starts"], ["hub", "answers"], ["enroll", "enroll"],
                          ["kiosk", "starts"], ["hub", "ends"]])
        address = events[1].split()[2]
        self.assertTrue(address.startswith("127.0.0.1:"))
        for part in ("--station demo", "--hub http://127.0.0.1:", "--enroll demo.SECRET.HUBKEY",
                     "--data %s/kiosk" % self.run_folder, "--content %s/content" % self.run_folder,
                     "--printer file:%s/slips.bin" % self.run_folder, "--lang zh"):
            self.assertIn(part, events[3])
        self.assertNotIn("--size", events[3])
        self.assertRegex(err, r"http://127\.0\.0\.1:(\d+)/#\S{22}\n.*ssh -L \1:127\.0\.0\.1:\1 ")
        self.assertEqual(self.run_folder.stat().st_mode & 0o077, 0)

    def test_empty_and_english(self):
        self.assertEqual(self.call("run", "--lang", "en", "--empty")[0], 0)
        self.assertTrue(self.events()[0].endswith(" --empty"))
        self.assertIn("--lang en", self.events()[-2])
        self.assertIn("--fresh --empty starts an empty one", self.call("run", "--empty")[2])
        self.assertEqual(sum(event.startswith("history") for event in self.events()), 1)

    def test_a_history_that_was_cut_short_is_made_again(self):
        process = self.start("run", HISTORY_TENTHS="600")
        self.wait_for("history")
        os.killpg(process.pid, signal.SIGINT)
        self.assertEqual(process.wait(PATIENCE_S), 0)
        self.assertEqual(self.call("run")[0], 0)
        self.assertEqual([event.split()[0] for event in self.events()[:3]],
                         ["history", "history", "hub"])

    def test_asked_to_end_at_its_start_it_leaves_nothing(self):
        for delay_ms in range(0, 300, 100):
            self.events_path.unlink(missing_ok=True)
            process = self.start("run", display="", KIOSK_TENTHS="600")
            self.wait_for("hub answers")
            time.sleep(delay_ms / 1000)
            process.terminate()
            process.communicate(timeout=PATIENCE_S)  # until no program holds its output open
            self.assertEqual((process.returncode, self.events()[-1]), (0, "hub ends"))

    def test_an_enrolled_kiosk_gets_no_token(self):
        self.call("run")
        self.call("run")
        self.assertIn("--enroll", [event for event in self.events() if "kiosk" in event][-1])
        self.enrolled.touch()
        self.call("run")
        self.assertNotIn("--enroll", [event for event in self.events() if "kiosk" in event][-1])
        (self.run_folder / "mark").touch()
        self.enrolled.unlink()
        self.call("run", "--fresh")
        self.assertIn("--enroll", [event for event in self.events() if "kiosk" in event][-1])
        self.assertFalse((self.run_folder / "mark").exists())

    def test_ctrl_c_ends_both(self):
        process = self.start("run", KIOSK_TENTHS="600")
        self.wait_for("kiosk starts")
        time.sleep(0.3)
        os.killpg(process.pid, signal.SIGINT)
        self.assertEqual(process.wait(PATIENCE_S), 0)
        self.assertEqual(self.events()[-2:], ["kiosk ends", "hub ends"])

    def test_only_one_at_a_time(self):
        first = self.start("run", KIOSK_TENTHS="600")
        self.wait_for("kiosk starts")
        status, _, err = self.call("run", "--fresh")
        self.assertEqual(status, 1)
        self.assertIn("running already", err)
        self.assertTrue(self.run_folder.exists())
        first.send_signal(signal.SIGTERM)
        self.assertEqual(first.wait(PATIENCE_S), 0)
        self.assertEqual(self.call("run")[0], 0)

    def test_a_hub_that_does_not_start(self):
        status, _, err = self.call("run", HUB_FAILS="1")
        self.assertEqual(status, 1)
        self.assertIn("the hub has a reason", err)
        self.assertIn("the hub did not start", err)
        self.assertEqual(self.events()[1:], [])

    def test_a_kiosk_that_fails(self):
        status, _, err = self.call("run", KIOSK_STATUS="7")
        self.assertEqual(status, 1)
        self.assertIn("ended with 7", err)
        self.assertEqual(self.events()[-1], "hub ends")

    def test_tools_get_their_arguments_and_give_their_status(self):
        status, out, _ = self.call("sim", "--histories", "3")
        self.assertEqual((status, out), (3, "sim --histories 3\n"))


if __name__ == "__main__":
    ending.main()
