"""Plants a crash in a copy of a built program, so that the sources need no hook for it."""

import os
import platform
import re
import subprocess
import sys
from pathlib import Path

from paths import BIN, ROOT

ILLEGAL_INSTRUCTION = {"x86_64": b"\x0f\x0b", "aarch64": bytes(4)}


def run(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


class PlantedCrash:
    """A copy of the program "hub" or "kiosk" in which the given functions begin with an illegal
    instruction. A Hub or Kiosk runs the copy if it is given this object's `inside`. For functions
    outside the program's own source folder, `layer` names their library."""

    def __init__(self, stage, part, *functions, layer=None):
        program = Path(BIN, "yizhan-" + part)
        library = re.search(r"libyizhan-%s\.so => (.*) \(" % (layer or part), run("ldd", program))
        self.original = Path(library[1]) if library else program
        copy = Path(stage.folder, "planted-" + functions[0], self.original.name)
        copy.parent.mkdir()
        code = bytearray(self.original.read_bytes())
        illegal = ILLEGAL_INSTRUCTION[platform.machine()]
        symbols = run("nm", self.original)
        text = re.search(r"\.text +PROGBITS +(\w+) (\w+)", run("readelf", "-SW", self.original))
        for function in functions:
            address = int(re.search(r"^(\w+) T %s$" % function, symbols, re.MULTILINE)[1], 16)
            at = address - int(text[1], 16) + int(text[2], 16)
            code[at:at + len(illegal)] = illegal
        copy.write_bytes(code)
        copy.chmod(0o700)
        for beside in Path(BIN).resolve().iterdir():
            if beside.name != copy.name:
                (copy.parent / beside.name).symlink_to(beside)
        folders = "%s:%s" % (copy.parent, os.environ["LD_LIBRARY_PATH"])
        self.inside = ["env", "LD_LIBRARY_PATH=" + folders,
                       "sh", "-c", 'ulimit -c 0; shift; exec "$0" "$@"', copy.parent / program.name]

    def read_source(self, report):
        """Returns the source line that the crash report points to, and the few before it. Those are
        included because, in optimised code, a function's address may map to its first statement, or
        to one of an inlined function."""
        said = run(sys.executable, "-B", Path(ROOT, "assets/package/read_crash.py"), report,
                   self.original)
        file, line = re.findall(r" at .*/(src/.+?):(\d+)", said.split("\n  ")[1])[-1]
        lines = Path(ROOT, file).read_text(encoding="utf-8").splitlines()
        return "\n".join(lines[int(line) - 5:int(line)])
