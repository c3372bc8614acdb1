"""Checks the packages' programs with Debian's hardening-check, that the hub's unit hides nothing
that the hub needs to trust its clock, and that CMake takes CFLAGS."""

import json
import os
import pathlib
import platform
import re
import subprocess
import tempfile
import unittest

import places


def run(*command, **variables):
    result = subprocess.run(command, text=True, capture_output=True, env=os.environ | variables)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def list_versions(*command):
    return set(re.findall(r"(?:GLIBCXX|CXXABI)_[0-9.]+", run(*command)))


class Hardening(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_packages(self):
        for package in places.packages_in(places.ROOT / "build/packages").values():
            run("dpkg-deb", "--extract", package, self.folder)
        programs = [file for file in self.folder.rglob("*") if file.is_file()
                    and not file.is_symlink() and file.read_bytes().startswith(b"\x7fELF")]
        self.assertLessEqual({"yizhan-hub", "yizhan-kiosk", "yizhanctl", "yizhan-xls"},
                             {program.name for program in programs})
        offered = list_versions("dpkg-query", "--control-show", "libstdc++6", "symbols")
        for program in programs:
            with self.subTest(program.name):
                # Two checks are turned off. Debian 12's C start-up files lack the ELF note for
                # control-flow protection, so the linker drops that note. A small program may have
                # no call that can be fortified.
                report = run("hardening-check", "--nocfprotection", "--nofortify", program)
                self.assertIn("Stack protected: yes", report)
                self.assertIn("Immediate binding: yes", report)
                # The program may need only symbol versions of Debian's libstdc++, because a kiosk
                # does not have that of the compiler that built it.
                self.assertLessEqual(list_versions("objdump", "-T", program), offered)
                if program.name == "yizhan-hub":
                    self.assertIn("Fortify Source functions: yes", report)
                    if platform.machine() == "x86_64":
                        # Stack clash protection is checked by its machine code, because
                        # hardening-check recognises only the stack probes of alloca, which is
                        # unused. The probe is "sub rsp; or [rsp]", on eight bytes or on one.
                        probe = rb"\x48\x81\xec\0\x10\0\0(?:\x48\x83|\x80)\x0c\x24\0"
                        self.assertGreater(len(re.findall(probe, program.read_bytes())), 10)
                        endbr64 = b"\xf3\x0f\x1e\xfa"
                        self.assertGreater(program.read_bytes().count(endbr64), 1000)

    def test_the_hubs_unit_leaves_it_the_boot_id_and_the_state_of_the_clock(self):
        unit = (places.ROOT / "assets/package/hub/yizhan-hub.service").read_text("utf-8")
        self.assertNotRegex(unit, r"(?m)^(ProcSubset=pid|ProtectClock=yes)")
        # A later line of the filter overrides an earlier one, and @privileged includes adjtimex.
        last_filter = re.findall(r"(?m)^SystemCallFilter=(.*)", unit)[-1]
        self.assertEqual(last_filter.split(), ["adjtimex", "clock_adjtime"])

    def test_flags_reach_an_existing_build_folder(self):
        configure = ["cmake", "-G", "Ninja", "-S", places.ROOT, "-B", self.folder]
        run(*configure, CFLAGS="", LDFLAGS="")
        run(*configure, CFLAGS="-Os -D_FORTIFY_SOURCE=3", LDFLAGS="-Wl,--sort-common")
        commands = json.loads((self.folder / "compile_commands.json").read_text())
        options, = (one["command"].split() for one in commands
                    if one["file"].endswith("src/hub/main.c"))
        self.assertIn("-fstack-protector-strong", options)
        self.assertEqual([one for one in options if one.startswith(("-O", "-D_FORTIFY"))],
                         ["-Os", "-D_FORTIFY_SOURCE=3"])
        link = run("ninja", "-C", self.folder, "-t", "commands", "-s", "bin/yizhan-hub")
        self.assertIn("-Wl,-z,relro,-z,now -Wl,--sort-common", link)


if __name__ == "__main__":
    unittest.main()
