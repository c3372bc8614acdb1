"""A checkout made up in a temporary folder: the real launcher, and programs that are only copied.

Which programs these are, a test says. They may write to the file named by $EVENTS.
"""

import os
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
# How long whatever has to come may take on a busy machine.
PATIENCE_S = 180

CMAKE = """
cmake_minimum_required(VERSION 3.20)
project(standins LANGUAGES NONE)
# As in the real one: makes ninja talk even when there is nothing to do.
file(GLOB names CONFIGURE_DEPENDS yizhan*)
foreach(name yizhan-kiosk yizhan-hub yizhanctl yizhan-demo-history yizhan-sim)
  add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/bin/${name}
    COMMAND mkdir -p bin && cp --remove-destination ${CMAKE_SOURCE_DIR}/${name} bin/${name}
    DEPENDS ${CMAKE_SOURCE_DIR}/${name})
  add_custom_target(${name} DEPENDS ${CMAKE_BINARY_DIR}/bin/${name})
endforeach()
add_custom_target(man-pages)
"""


class CheckoutTest(unittest.TestCase):
    PROGRAMS = {}  # by name: a script's text

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="我的 ")))
        shutil.copy(ROOT / "yizhan", self.folder)
        for name in ("src/kiosk/remote", "assets/demo"):
            shutil.copytree(ROOT / name, self.folder / name)
        for name in ("kiosk-config", "assets/icons", "assets/setup"):
            (self.folder / name).symlink_to(ROOT / name)
        (self.folder / "CMakeLists.txt").write_text(CMAKE)
        for name, text in self.PROGRAMS.items():
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o755)
        # What ./yizhan test has fetched is not fetched again, and the stand-ins need no library.
        for name in ("tests", "build/python/bin", "build/tools/bin"):
            (self.folder / name).mkdir(parents=True)
        for name in (".python-version", "tests/requirements.txt", "build/python/installed"):
            (self.folder / name).touch()
        (self.folder / "build/python/bin/python").symlink_to("/usr/bin/python3")
        (self.folder / "build/tools/bin/cmake").symlink_to(shutil.which("cmake"))
        if (ROOT / "build" / "novnc").exists():
            (self.folder / "build" / "novnc").symlink_to(ROOT / "build" / "novnc")
        self.events_path = self.folder / "events"
        self.enrolled = self.folder / "enrolled"
        self.run_folder = self.folder / "build" / "run"

    def start(self, *arguments, display=":99", launcher=None, user=None, **extra):
        env = {name: value for name, value in os.environ.items()
               if name not in ("DISPLAY", "WAYLAND_DISPLAY")}
        env.update(EVENTS=str(self.events_path), ENROLLED=str(self.enrolled), **extra)
        if display:
            env["DISPLAY"] = display
        process = subprocess.Popen([launcher or self.folder / "yizhan", *arguments], env=env,
                                   text=True, cwd="/", stdout=subprocess.PIPE,
                                   stderr=subprocess.PIPE, start_new_session=True, user=user)
        self.addCleanup(self.end_session, process)
        return process

    def end_session(self, process):
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGTERM)
            try:
                process.wait(PATIENCE_S)
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                process.wait()
        process.stdout.close()
        process.stderr.close()

    def call(self, *arguments, **options):
        process = self.start(*arguments, **options)
        out, err = process.communicate(timeout=PATIENCE_S)
        return process.returncode, out, err

    def events(self):
        return self.events_path.read_text().splitlines() if self.events_path.exists() else []

    def wait_for(self, text):
        end = time.monotonic() + PATIENCE_S
        while not any(text in event for event in self.events()):
            self.assertLess(time.monotonic(), end, "no " + text)
            time.sleep(0.02)

    def address(self, process):
        """The port and the secret of the address it prints."""
        said = ""
        for line in process.stderr:
            said += line
            found = re.search(r"http://127\.0\.0\.1:(\d+)/#(\S+)", line)
            if found:
                return int(found[1]), found[2]
        raise AssertionError("no address was printed:\n" + said)
