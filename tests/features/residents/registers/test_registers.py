"""Every register in this folder gives what expected.txt says, in a real database."""

import os
import pathlib
import re
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
BIN = pathlib.Path(os.environ["YIZHAN_BIN"])


def run(*words):
    done = subprocess.run(words, capture_output=True, encoding="utf-8", timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def read_expected():
    expected, tables = {}, {}
    for block in (HERE / "expected.txt").read_text("utf-8").split("\n== ")[1:]:
        name, *lines = block.strip().split("\n")
        expected[name] = {"mistakes": [], "remarks": [], "stored": []}
        for line in lines:
            kind, *cells = line.split()
            if kind in ("mistakes", "remarks"):
                expected[name][kind] = sorted(cells)
            elif kind == ">":
                tables[name] = tables.get(name, "") + line[2:] + "\n"
            else:
                expected[name]["stored"].append(line)
        expected[name]["stored"].sort()
    return expected, tables


def read_result(lines):
    result = {"mistakes": [], "remarks": [], "stored": []}
    for line in lines:
        kind, label, *_ = line.split("\t")
        cell = re.search(r"(?:^| )([A-Z]+\d+)$", label)
        if kind == "stored":
            result[kind].append(label.rstrip("|"))
        elif cell or kind == "mistakes":
            result[kind].append(cell[1] if cell else "file")
    return {kind: sorted(found) for kind, found in result.items()}


class RegistersTest(unittest.TestCase):
    maxDiff = None

    def test_registers(self):
        expected, tables = read_expected()
        files = sorted(HERE.glob("[0-9][0-9]-*"))
        self.assertEqual([file.name for file in files] + list(tables), list(expected))
        with tempfile.TemporaryDirectory() as folder:
            for name, table in tables.items():
                files.append(pathlib.Path(folder, name))
                files[-1].write_text(table, "utf-8")
            db = pathlib.Path(folder, "hub.db")
            run(BIN / "yizhanctl", "load", HERE.parents[3] / "kiosk-config", "--db", db, "--yes")
            blocks = run(BIN / "import_registers", db, *files).split("file\t")[1:]
        self.assertEqual(len(blocks), len(files))
        for file, block in zip(files, blocks):
            with self.subTest(file.name):
                self.assertEqual(read_result(block.splitlines()[1:]), expected[file.name], block)


if __name__ == "__main__":
    unittest.main()
