"""No webhook type, API field, report column or flag of a release has vanished.

Columns and flags are asked of today's programs, which are in YIZHAN_BIN. A name in the manual or in
the OpenAPI file counts only while the code has its word too."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import names
from names import ROOT

BIN = Path(os.environ["YIZHAN_BIN"])
# Names that a release had and today's programs have dropped. compatibility.md must explain each of
# them.
DROPPED = {("webhook type", "care.taken")}


def run(program, *arguments):
    done = subprocess.run([BIN / program, *arguments], env={**os.environ, "LC_ALL": "C"},
                          capture_output=True, encoding="utf-8", check=False)
    if done.returncode != 0:
        raise AssertionError("%s %s failed:\n%s" % (program, arguments, done.stderr))
    return done.stdout


def list_working_flags(scopes):
    for scope in scopes:
        if scope.startswith("flag yizhan"):
            said = run(*scope.split()[1:], "--help")
            yield from ((scope, flag) for flag in re.findall(r"^ +(--[a-z-]+)", said, re.M))


def list_working_columns():
    with tempfile.TemporaryDirectory() as folder:
        database = Path(folder, "hub.db")
        run("yizhanctl", "load", ROOT / "tests/support/station", "--db", database)
        return names.list_columns(database)


def list_working_webhooks():
    """Returns those webhook types and fields of the manual that the sources still contain. A type
    about an alarm, a request or a care alert is put together from several string literals, so its
    parts are looked for."""
    words = names.list_literals(*(ROOT / "src/features" / folder
                                  for folder in ("escalation", "health", "notifications")),
                                ROOT / "src/core/domain")
    return [(scope, word) for scope, word in names.list_webhooks(ROOT)
            if {*filter(None, re.split(r"^(?:alarm|request|care)\.(danger_)?", word))} <= words]


def list_working_api():
    words = names.list_literals(ROOT / "src/service/api", ROOT / "src/hub/api")
    return [(scope, word) for scope, word in names.list_api(ROOT)
            if scope == "api paths" or "=" in word or word.split(".")[-1] in words]


class NamesTest(unittest.TestCase):
    maxDiff = None

    def test_every_release_is_recorded(self):
        self.assertCountEqual(set(names.read_record().values()),
                              [path.name.split(".")[0] for path in names.HERE.glob("*.tar.xz")])

    def test_no_name_has_vanished(self):
        recorded = names.read_record()
        gone = set(recorded) - {*names.list_launcher_flags(ROOT), *list_working_columns(),
                                *list_working_flags({scope for scope, _ in recorded}),
                                *list_working_webhooks(), *list_working_api()}
        self.assertEqual(["%s: %s of release %s" % (*name, recorded[name])
                          for name in sorted(gone - DROPPED)], [])
        self.assertLessEqual(DROPPED, gone)
        manual = (ROOT / "assets/manual/compatibility.md").read_text("utf-8")
        self.assertEqual([word for _, word in DROPPED if f"`{word}`" not in manual], [])


if __name__ == "__main__":
    unittest.main()
