"""Prints crash reports with their functions and source lines.

    read_crash.py REPORT SYMBOLS...

REPORT is a file such as hub.db.crash, or a log with reports in it. SYMBOLS are archives named
yizhan-symbols_*.tar.gz, or unstripped programs and libraries. A frame is looked up only in a file
with its own build id."""

import re
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

FRAME = re.compile(r" ([0-9a-f]*) (0x[0-9a-f]+) (\S+)$")
HEADING = re.compile(r"crash \d+ SIG.*")


def run(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def list_programs(path: Path, scratch: str) -> list[Path]:
    if not path.name.endswith(".tar.gz"):
        return [path]
    folder = Path(tempfile.mkdtemp(dir=scratch))
    with tarfile.open(path) as archive:
        for number, member in enumerate(archive):
            if file := archive.extractfile(member):
                (folder / str(number)).write_bytes(file.read())
    return list(folder.iterdir())


def print_reports(text: str, programs: dict[str, Path]) -> bool:
    """Prints a crash report with its stack frames looked up. Returns whether any frame could be
    looked up."""
    has_found = False
    for line in text.splitlines():
        if heading := HEADING.search(line):
            print(heading[0])
        elif frame := FRAME.search(line):
            build_id, offset, name = frame.groups()
            if build_id in programs:
                has_found = True
                print(" ", run("addr2line", "-Cfip", "-e", programs[build_id], offset).strip())
            else:
                print(f"  {name}+{offset}, without symbols for the build {build_id}")
    return has_found


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    report, *symbols = map(Path, sys.argv[1:])
    with tempfile.TemporaryDirectory() as scratch:
        programs = {build_id: program
                    for path in symbols for program in list_programs(path, scratch)
                    for build_id in re.findall(r"\b[0-9a-f]{16,}\b", run("readelf", "-n", program))}
        if not print_reports(report.read_text(encoding="utf-8", errors="replace"), programs):
            sys.exit(f"read_crash.py: no frame in {report} is from this build; use the symbols of "
                     "the version that the report names")


if __name__ == "__main__":
    try:
        main()
    except (OSError, tarfile.TarError, subprocess.CalledProcessError) as error:
        sys.exit(f"read_crash.py: {error}")
