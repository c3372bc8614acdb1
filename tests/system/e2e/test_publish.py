"""Publishing by command, as a clerk does it at a terminal and as a script does."""

import contextlib
import datetime
import os
import pathlib
import pty
import re
import select
import shutil
import sqlite3
import subprocess

import ending
import stage
from clocks import BEIJING
from forms import FormTest
from stage import BIN, wait_until
from test_export import HILL, files_of, png

NOON = datetime.datetime(2026, 12, 21, 12, tzinfo=BEIJING)
NOTICE = ("notices:\n  - {id: %s, kind: %s, title: {zh: 停水, en: No water},"
          " from: 2026-12-01, until: 2027-02-01%s}\n")


class Asked:
    """yizhanctl at a terminal, up to its question."""

    def __init__(self, test, *arguments):
        self.master, slave = pty.openpty()
        test.addCleanup(os.close, self.master)
        self.process = subprocess.Popen(
            [os.path.join(BIN, "yizhanctl"), *arguments], stdin=slave, stdout=slave, stderr=slave,
            cwd=test.stage.folder, env={**os.environ, **test.stage.env})
        test.addCleanup(stage.end, self.process)
        os.close(slave)
        self.said = self._read(lambda said: said.endswith(("[y/N] ", "按回车： ")))

    def _read(self, is_enough):
        said = b""
        while not is_enough(said.decode(errors="replace")):
            if not select.select([self.master], [], [], stage.PATIENCE_S)[0]:
                raise TimeoutError(said.decode(errors="replace"))
            try:
                said += os.read(self.master, 4096)
            except OSError:  # it has ended
                break
        return said.decode()

    def answer(self, keys):
        """The exit status, and what it said after the question."""
        os.write(self.master, keys.encode())
        said = self._read(lambda said: False)
        return self.process.wait(stage.PATIENCE_S), said


class PublishTest(FormTest):
    begins = NOON

    def setUp(self):
        self.stage.env.update(LC_ALL="C.UTF-8")
        self.files = self.stage.content_with_small_series(capacity=9)
        self.hub = stage.Hub(self.stage, content=self.files)
        self.stage.hubs.append(self.hub)

    def edit(self, name, old, new):
        path = pathlib.Path(self.files, name)
        text = path.read_text(encoding="utf-8")
        self.assertIn(old, text)
        path.write_text(text.replace(old, new, 1), encoding="utf-8")

    def add_notice(self, name="water", folder="demo", sessions=None):
        pathlib.Path(self.files, folder, name + ".yaml").write_text(
            NOTICE % ((name, "closed", ", sessions: [%s]" % sessions) if sessions
                      else (name, "news", "")), encoding="utf-8")

    def add_hill(self):
        shutil.copytree(HILL, os.path.join(self.files, "hill"))
        pathlib.Path(self.files, "hill/plan.png").write_bytes(png(600, 100, bytes(3 * 600 * 100)))

    def write(self, sql):
        with contextlib.closing(sqlite3.connect(self.hub.db)) as db, db:
            db.execute(sql)

    def load(self, *options):
        return self.hub.ctl("load", self.files, *options)

    def ask(self, *options):
        return Asked(self, "load", self.files, "--db", self.hub.db, *options)

    def refused(self, *arguments, status=1):
        done = self.hub.ctl(*arguments, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        self.assertNotIn("Sanitizer", done.stderr)
        return done.stderr

    def content(self):
        return {(row["kind"], row["id"]): row["body"]
                for row in self.hub.rows("SELECT * FROM content")}

    def has_notice(self, name="water"):
        return ("notice", name) in self.content()

    def hire(self):
        self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role", "officer",
                     "--station", "demo")

    def latest(self):
        return self.hub.ctl("revisions").splitlines()[1].split()[0]

    def check_rebuilds(self):
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def test_what_changes_is_told(self):
        self.assertIn("New station: Wutongli Station (demo)", self.load())
        before = self.content()
        self.edit("demo/small.yaml", "capacity: 9", "capacity: 12")
        self.edit("demo/house.yaml", "{zh: 看政策, en: Policies}", "{zh: 查政策, en: Rules}")
        self.edit("demo/house.yaml", "id: seats,", "id: sofas,")
        self.add_notice()
        said = self.load("--dry-run", "--lang", "zh")
        for words in ("活动“小桌会” · capacity：从“9”改为“12”", "“看政策”改名为“查政策”",
                      "新增：公告“停水”", "删掉：设施“座位”", "不影响已有的预约"):
            self.assertIn(words, said)
        self.assertEqual(self.content(), before)
        self.stage.env.update(LC_ALL="", LC_MESSAGES="zh_CN.UTF-8", LANG="C")
        self.assertEqual(self.load("--dry-run"), said)
        self.assertRegex(self.load("--lang", "en"), r"\nrevision \d+ is in force: \d+ objects\n$")
        self.assertIn("zh or en", self.refused("load", self.files, "--lang", "fr", status=2))

        for n in range(30):
            self.add_notice("water-%d" % n)
        self.assertEqual(self.load("--dry-run").count("停水"), 30)
        self.assertIn("还有 10 处", self.load())

    def test_the_question(self):
        self.load()
        self.add_notice()
        for keys in ("\n", "n\n", "\x04"):
            status, said = self.ask().answer(keys)
            self.assertEqual((status, self.has_notice()), (1, False), said)
        asked = self.ask()
        self.assertIn("No water", asked.said)
        # Nothing is locked meanwhile.
        other = shutil.copytree(self.files, os.path.join(self.stage.folder, "other"))
        os.remove(os.path.join(other, "demo", "water.yaml"))
        os.remove(os.path.join(other, "demo", "small.yaml"))
        self.hub.ctl("load", other)
        status, said = asked.answer("y\n")
        self.assertEqual((status, self.has_notice()), (1, False))
        self.assertIn("another revision was published in the meantime", said)

        asked = self.ask("--lang", "zh")
        self.add_notice("unseen")
        status, said = asked.answer("是\n")
        self.assertEqual((status, self.has_notice(), self.has_notice("unseen")), (0, True, False))
        self.assertIn("发布成功", said)
        self.assertIn(" is in force", self.ask("--yes").said)
        self.assertIn("already has", self.ask().said)

    def test_whom_it_concerns(self):
        self.hub.start()
        kiosk = self.stage.start_kiosk(content=self.files)

        def book():
            kiosk.book_small_table()
            kiosk.tap("result.done")
            kiosk.wait_handed_over()
        book()
        self.edit("demo/small.yaml", "starts: 21:00", "starts: 20:30")
        asked = self.ask("--lang", "zh")
        self.assertIn("12月22日 21:00 小桌会：1 个预约要通知（改到 12月22日 20:30）", asked.said)
        self.assertEqual(self.hub.ctl("changed"), "every slip is right\n")
        book()
        status, said = asked.answer("y\n")
        self.assertEqual(status, 1)
        self.assertIn("预约有变化", said)
        self.assertIn("bookings to notify: 2 (moves to 22\xa0Dec 20:30)", self.load())

        self.add_notice(sessions="small.2026-12-22")
        self.assertIn("No bookings are affected", self.load("--from", "2026/12/23", "--dry-run"))
        self.assertIn("20:30 Small table: bookings to notify: 2 (cancelled)",
                      self.load("--until", "2026/12/22"))
        self.assertEqual({row["state"] for row in self.hub.report("booking")}, {"cancelled"})
        kiosk.wait(lambda tree: "停水" in tree.text(), "the notice")
        self.assertIn("2 (back on)", self.hub.ctl("back", self.latest()))
        self.assertEqual({row["state"] for row in self.hub.report("booking")}, {"booked"})
        self.check_rebuilds()

    def test_a_new_database(self):
        def check_none():
            self.assertEqual(list(pathlib.Path(self.stage.folder).glob("hub.db*")), [])
        asked = self.ask()
        self.assertIn("There is no database at", asked.said)
        self.assertEqual(asked.answer("\n")[0], 1)
        self.assertIn("There is no database at", self.load("--dry-run"))
        self.refused("load", self.files, "--from", "2027-01-05")
        self.refused("load", self.files, "--remove-station", "hill", status=2)
        self.edit("demo/small.yaml", "capacity: 9", "capacity: many")
        self.refused("load", self.files)
        check_none()
        self.edit("demo/small.yaml", "capacity: many", "capacity: 9")
        status, said = self.ask().answer("y\n")
        self.assertEqual(status, 0)
        self.assertIn("NEW database", said.splitlines()[-1])
        done = self.stage.ctl("load", self.files, "--db", "typo.db", check=False)
        self.assertEqual(done.returncode, 0)
        self.assertIn("NEW database", done.stderr.splitlines()[-1])

    def test_dates(self):
        self.add_hill()
        self.load()
        self.hire()
        before = self.content()
        self.assertIn("nothing to schedule", self.refused("load", self.files, "--until", "2027/1/7"))
        for folder in ("demo", "hill", ""):
            self.add_notice("water-" + (folder or "all"), folder)
        self.edit("demo/station.yaml", "phone: 000-0101", "phone: 000-0999")
        for options in (["--from", "2027-02-30"], ["--from", "5.1.2027"], ["--from", "2027/1/5x"],
                        ["--until", "2026-12-20"], ["--from", "2027/1/5", "--until", "2027/1/4"]):
            self.assertIn("expected", self.refused("load", self.files, *options, status=2))
        dates = ("--from", "2027/1/5", "--until", "2027-01-07", "--by", "li")
        self.edit("demo/station.yaml", "\n  desk:", "\n  fuzzy_sounds: [n-l]\n  desk:")
        said = self.refused("load", self.files, *dates)
        self.assertRegex(said, "Wutongli Station.*fuzzy_sounds")
        self.assertNotIn("No water", said)
        self.edit("demo/station.yaml", "\n  fuzzy_sounds: [n-l]", "")

        self.assertEqual(self.load(*dates).count(" is planned"), 2)
        self.assertEqual(self.content(), before)
        self.assertEqual(self.hub.ctl("revisions", "--lang", "zh").count("李姐  已排好，1月5日"), 2)
        self.assertIn("brings forward", self.refused("load", self.files))
        self.hub.ctl("export", self.files)
        self.assertIn("already has", self.load())

        for day, is_on in ((4, False), (5, True), (7, True), (8, False)):
            self.stage.clocks.set(NOON.replace(year=2027, month=1, day=day))
            self.hub.start()
            wait_until(lambda: (self.content() != before) == is_on, "%d January" % day)
            self.hub.stop()
            self.assertEqual([self.has_notice("water-" + whose) for whose in ("demo", "hill", "all")]
                             + ["000-0999" in self.content()["station", "demo"]], [is_on] * 4)
        self.assertIn("cannot revert", self.refused("back", self.latest()))
        self.check_rebuilds()

    def test_back_before_its_day(self):
        """At all its stations; and the draft of whom it names is not touched."""
        self.add_hill()
        self.load()
        self.hire()
        self.write("INSERT INTO draft VALUES('li', 'demo', 'li', 1, '[]', '{}', 1)")
        self.add_notice(folder="")
        name = re.search(r"publication (\w+) is planned",
                         self.load("--from", "2026-12-22", "--by", "li"))[1]
        self.assertEqual(len(self.hub.rows("SELECT * FROM draft")), 1)
        asked = Asked(self, "back", name, "--db", self.hub.db)
        self.assertIn("No water", asked.said)
        self.assertEqual(asked.answer("y\n")[0], 0)
        self.assertEqual(self.hub.rows("SELECT state FROM publication"), [{"state": "back"}] * 2)
        self.assertIn("已撤回", self.hub.ctl("revisions", name, "--lang", "zh"))
        self.assertIn(" is in force", self.load())
        self.assertIn("“12345678” was not found", self.refused("back", "12345678"))

    def test_back_from_a_load(self):
        """To what was in force before it, with what was published in between, and its pictures."""
        self.load()
        first = self.latest()
        self.assertIn("first load", self.refused("back", first))
        self.add_notice()
        self.load("--until", "2027-01-31")
        before = self.content()
        picture, = self.hub.rows("SELECT * FROM picture")
        self.stage.clocks.set(NOON.replace(hour=13))
        self.add_hill()
        shutil.copy(os.path.join(self.files, "hill/plan.png"), os.path.join(self.files, "demo"))
        os.remove(os.path.join(self.files, "demo", "small.yaml"))
        self.load("--by", "wang")
        wrong = self.latest()
        self.assertRegex(self.hub.ctl("revisions"), wrong + r"  2026-12-21 13:0\d  Mr Wang ")
        self.assertNotIn("No water", self.hub.ctl("revisions", wrong))
        self.assertIn("only the latest load", self.refused("back", first))

        self.add_notice("later")
        later = re.search(r"publication (\w+)", self.load("--until", "2027-01-31"))[1]
        self.assertIn("later publications", self.refused("back", wrong))
        self.hub.ctl("back", later)
        said = self.hub.ctl("back", wrong)
        self.assertIn("Removed station", said)
        self.assertEqual(self.content(), before)
        self.assertIn(picture, self.hub.rows("SELECT * FROM picture"))
        self.assertIn("Reverted " + wrong, self.hub.ctl("revisions"))
        self.hub.ctl("export", self.files)
        self.check_rebuilds()
        self.write("UPDATE op SET body = json_remove(body, '$.amended')")
        self.assertIn("an earlier release", self.refused("back", self.latest()))

    def test_export_keeps_what_was_not_loaded(self):
        self.load()
        folders = [shutil.copytree(self.files, os.path.join(self.stage.folder, "loaded"))]
        for old, new, dates in (("0101", "0201", True), ("0201", "0301", True),
                                ("0301", "0401", False)):
            self.stage.clocks.pass_s(60)
            self.edit("demo/station.yaml", "phone: 000-" + old, "phone: 000-" + new)
            self.load("--replace", *(["--until", "2027-01-31"] if dates else []))
            folders.append(os.path.join(self.stage.folder, new))
            self.hub.ctl("export", folders[-1])
        for folder in folders[:-1]:  # only old, not edited
            self.assertIn("wrote", self.hub.ctl("export", folder))

        self.add_notice()
        self.edit("demo/small.yaml", "capacity: 9", "capacity: 12")
        edited = files_of(pathlib.Path(self.files))
        self.assertRegex(self.refused("export", self.files), "(?s)capacity.*No water.*--replace")
        self.assertEqual(files_of(pathlib.Path(self.files)), edited)
        self.edit("demo/small.yaml", "capacity: 12", "capacity: many")
        self.assertRegex(self.refused("export", self.files), "errors.*--replace")
        self.hub.ctl("export", self.files, "--replace")
        self.assertIn("already has", self.load())

    def test_steps_and_strangers(self):
        self.hub.start()
        self.hire()
        kiosk = self.stage.start_kiosk(content=self.files)
        _, ticket = self.file(kiosk)
        kiosk.tap("result.done")
        kiosk.wait_handed_over()

        def move(word, by):
            return self.hub.ctl("request", ticket, word, "--by", by, "--note", "n", check=False)
        self.assertIn("is filed; use take first", move("done", "li").stderr)
        self.assertEqual([move("take", "li").stderr, move("work", "wang").stderr], ["", ""])
        done = move("done", "lii")
        self.assertEqual(done.returncode, 0)
        self.assertIn("no staff member has the id “lii”", done.stderr)
        self.assertIn("use redo and take first", move("work", "li").stderr)
        self.assertIn("“lii”", self.hub.ctl("load", self.files, "--by", "lii", check=False).stderr)
        kiosk.tap("nav.call")
        call, = self.hub.wait_report("call")
        self.assertIn("“lii”", self.hub.ctl("call", call["kiosk"], "answer", "--by", "lii",
                                            check=False).stderr)


if __name__ == "__main__":
    ending.main()
