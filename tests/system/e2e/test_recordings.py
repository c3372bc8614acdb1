"""Recordings go with the content: from an office's folder to the hub, to terminals that have no
files, to the loudspeaker, and back into files."""

import array
import contextlib
import filecmp
import os
import pathlib
import re
import shutil
import sqlite3
import wave

import ending
import line
from stage import CONTENT, PATIENCE_S, ROOT, StageTest, wait_until

MANUAL = pathlib.Path(ROOT, "assets/manual/editors/sounds.md")
NAME = "问好.wav"  # as in the manual's example
RATE = 22050


def record(path, level, seconds=1, channels=2, rate=44100, width=2):
    """A tone that no voice has: up and down between two levels."""
    period = array.array("h", [level] * 50 * channels + [-level] * 50 * channels).tobytes()
    with wave.open(str(path), "wb") as file:
        file.setparams((channels, width, rate, 0, "NONE", ""))
        file.writeframes(period * (seconds * rate // 100))


class RecordingsTest(StageTest):
    def make_content(self, level=30000):
        self.content = pathlib.Path(self.stage.folder, "content")
        self.sounds = self.content / "sounds"
        shutil.copytree(CONTENT, self.content)
        self.sounds.mkdir()
        example = re.search(r"```text\n(.*?)```", MANUAL.read_text(encoding="utf-8"), re.S)[1]
        (self.content / "sounds.yaml").write_text(example, encoding="utf-8")
        record(self.sounds / NAME, level)
        return str(self.content)

    def name_files(self, *names):
        entries = "".join("    - {text: T%d, file: '%s'}\n" % entry for entry in enumerate(names))
        (self.content / "sounds.yaml").write_text("sounds:\n  id: sounds\n  recordings:\n" + entries,
                                                  encoding="utf-8")

    def start(self, hub, content=None):
        self.loudspeaker = pathlib.Path(self.stage.folder, "sound.pcm")
        empty = os.path.join(self.stage.folder, "empty")
        os.mkdir(empty)
        return self.stage.start_kiosk(
            hub=hub, content=content or empty,
            env={"SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILE": str(self.loudspeaker)})

    def hear(self, kiosk):
        """The level of the tone that greets elders, whatever the hour; 0: it is the voice."""
        kiosk.wait(lambda tree: tree.has("visitor.elder"), "the content")
        self.loudspeaker.unlink(missing_ok=True)
        kiosk.tap("visitor.elder")
        kiosk.tap("nav.speak")
        wait_until(lambda: self.loudspeaker.exists() and self.loudspeaker.stat().st_size > 2 * RATE,
                   "a second of sound")
        levels = [abs(sample) for sample in array.array("h", self.loudspeaker.read_bytes()[:2 * RATE])]
        kiosk.end_visit()
        top = max(levels)
        self.assertGreater(top, 500, "nothing is said")
        return top if sum(level >= top - 1 for level in levels) > RATE // 2 else 0

    def stored(self, kiosk):
        path = os.path.join(kiosk.data, "kiosk.db")
        with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % path, uri=True,
                                                timeout=PATIENCE_S)) as db:
            return [row[0] for row in db.execute(
                "SELECT hash FROM picture WHERE substr(bytes, 1, 4) = CAST('RIFF' AS BLOB)")]

    def forget_hashes(self, hub):
        """The hub's database as an earlier release has loaded it."""
        with contextlib.closing(sqlite3.connect(hub.db)) as db, db:
            db.execute("UPDATE content SET body = json_remove(body, '$.recordings[0].hash')"
                       " WHERE kind = 'sounds'")
            db.execute("UPDATE feed SET body = json_remove(body, '$.recordings[0].hash')"
                       " WHERE key = 'sounds/sounds'")
            db.execute("DELETE FROM picture WHERE substr(bytes, 1, 4) = CAST('RIFF' AS BLOB)")

    def test_it_reaches_a_terminal_without_files(self):
        hub = self.stage.start_hub(content=self.make_content())
        way = line.Line(hub, rate=1e6, round_trip_s=0.02)
        self.addCleanup(way.close)
        kiosk = self.start(way)
        first = wait_until(lambda: self.stored(kiosk), "the recording")
        loud = self.hear(kiosk)
        self.assertGreater(loud, 0)

        # Another file of the same name: on this line it would take minutes.
        way.rate = 3000
        record(self.sounds / NAME, 15000, seconds=20)
        with open(self.sounds / NAME, "r+b") as file:
            file.seek(44 + 2 * 44100 * 4)
            file.write(os.urandom(18 * 44100 * 4))  # which no gzip makes smaller
        self.assertIn(" is in force: ", hub.ctl("load", str(self.content)))
        wait_until(lambda: not self.stored(kiosk), "the old one to go")
        self.assertEqual(self.hear(kiosk), 0)
        way.rate = 1e7
        self.assertNotEqual(wait_until(lambda: self.stored(kiosk), "the new one"), first)
        self.assertAlmostEqual(self.hear(kiosk), loud / 2, delta=2)
        kiosk.wait_quiet()

        hub.stop()
        self.assertEqual(kiosk.stop(), 0)
        self.assertAlmostEqual(self.hear(kiosk.start()), loud / 2, delta=2)
        hub.start()
        (self.content / "sounds.yaml").unlink()
        hub.ctl("load", str(self.content))
        wait_until(lambda: not self.stored(kiosk), "it to be dropped")
        self.assertEqual(self.hear(kiosk), 0)

    def test_alone_it_needs_the_file_only_once(self):
        kiosk = self.start(None, self.make_content())
        kiosk.settled()
        shutil.rmtree(self.sounds)
        self.assertGreater(self.hear(kiosk), 0)

    def test_what_an_earlier_release_loaded(self):
        hub = self.stage.start_hub(content=self.make_content())
        hub.stop()
        self.forget_hashes(hub)
        kiosk = self.start(hub.start(), str(self.content))
        self.assertGreater(self.hear(kiosk), 0)
        self.assertEqual(self.stored(kiosk), [])
        self.assertIn("new/sounds/%s: warning: this recording is missing" % NAME,
                      hub.ctl("export", "new", check=False).stderr)
        self.assertIn(" is in force: ", hub.ctl("load", str(self.content)))
        wait_until(lambda: self.stored(kiosk), "the recording")

    def test_back_into_files(self):
        def ctl(*arguments):
            return self.stage.ctl(*arguments, "--db", "hub.db")

        self.make_content()
        record(self.sounds / "Hello 1.WAV", 100, channels=1, rate=8000)
        shutil.copy(self.sounds / NAME, self.sounds / "copy.wav")
        self.name_files(NAME, "Hello 1.WAV", NAME, "copy.wav")
        ctl("load", "content")
        self.assertIn("nothing was written", ctl("export", "content"))
        self.assertEqual(re.findall("wrote new/sounds/(.*)", ctl("export", "new")),
                         [NAME, "Hello 1.WAV", "copy.wav"])
        self.assertIn(" already has ", ctl("load", "new"))

        # One that was not loaded may be the only copy.
        record(self.sounds / NAME, 200)
        mine = (self.sounds / NAME).read_bytes()
        self.assertRegex(ctl("export", "content", "--replace"),
                         r"^wrote content/sounds/问好-\w{8}\.wav\nwrote content/sounds.yaml\n$")
        self.assertEqual((self.sounds / NAME).read_bytes(), mine)
        self.assertIn("nothing was written", ctl("export", "content"))
        self.stage.ctl("check", "content")

    def refusals(self, *names):
        self.name_files(*names)
        result = self.stage.ctl("check", "content", check=False)
        self.assertEqual(result.returncode, 1)
        return re.findall(r"sounds\.yaml:\d+:\d+: (.*)", result.stdout + result.stderr)

    def test_other_files_are_named_for_what_they_are(self):
        self.make_content()
        for name, begins in (("a.wav", b"ID3\4\0"), ("b.wav", b"\0\0\0\x20ftypM4A "),
                             ("c.wav", b"#!AMR\n"), ("d.wav", b"")):
            (self.sounds / name).write_bytes(begins)
        record(self.sounds / "e.wav", 100, width=1)
        (self.sounds / "f.wav").mkdir()
        record(self.content / "out.wav", 100)
        cases = {"a.wav": "is named .wav.*MP3.*Audacity", "b.wav": "M4A", "c.wav": "AMR",
                 "d.wav": "known audio format", "e.wav": "expected 16-bit", "f.wav": "cannot be read",
                 "g.wav": "cannot be found", "问好.M4a": "M4A format.*Audacity",
                 "问好": "does not end in .wav", "好" * 70 + ".wav": "too long",
                 "../out.wav": "is not valid", "..\\out.wav": "is not valid"}
        said = self.refusals(*cases)
        self.assertEqual(len(said), len(cases), said)
        for sentence, expected in zip(said, cases.values()):
            self.assertRegex(sentence, expected)

    def test_going_back_brings_it_back(self):
        """One for a single station, which no content names in between."""
        self.make_content()
        sounds = self.content / "sounds.yaml"
        sounds.write_text("sounds: {id: a, recordings: {text: T, file: %s, station: demo}}" % NAME,
                          encoding="utf-8")
        self.stage.ctl("load", "content", "--db", "hub.db")
        self.stage.ctl("export", "first", "--db", "hub.db")
        sounds.unlink()
        last = re.search(r"revision (\d+)", self.stage.ctl("load", "content", "--db", "hub.db"))[1]
        self.stage.ctl("back", last, "--db", "hub.db")
        self.stage.ctl("export", "second", "--db", "hub.db")
        self.assertTrue(filecmp.cmp(*(self.content.parent / folder / "sounds" / NAME
                                      for folder in ("first", "second")), shallow=False))

    def test_a_cut_or_silent_one_is_warned_of(self):
        self.make_content()
        whole = (self.sounds / NAME).read_bytes()
        (self.sounds / "cut.wav").write_bytes(whole[:len(whole) // 2])
        record(self.sounds / "silent.wav", 0)
        pcm = bytes.fromhex("1600100003000000" "0100000000001000800000aa00389b71")
        (self.sounds / "extensible.wav").write_bytes(
            whole[:16] + b"\x28\0\0\0\xfe\xff" + whole[22:36] + pcm + whole[36:])
        self.name_files("cut.wav", "silent.wav", "extensible.wav")
        said = re.findall(r"sounds/(\w+)\.wav (\w+ \w+)", self.stage.ctl("check", "content"))
        self.assertEqual(said, [("cut", "is incomplete"), ("silent", "is silent")])

    def test_the_limits(self):
        self.make_content()
        record(self.sounds / "long.wav", 100, seconds=200, channels=1, rate=RATE)
        names = ["%d.wav" % n for n in range(8)]
        for n, name in enumerate(names):
            record(self.sounds / name, 100 + n, seconds=180, channels=1, rate=RATE)
        one, together = self.refusals("long.wav", *names)
        self.assertRegex(one, "long.wav is too long.*at most 3 minutes and 48 MB")
        self.assertRegex(together, '"6.wav".*at most 20 minutes in total')

    def test_as_much_as_may_be_comes_back(self):
        """Copies count once."""
        self.make_content()
        for n in range(7):
            record(self.sounds / ("%d.wav" % n), 100 + n, seconds=175, channels=1, rate=RATE)
        for n in range(7, 24):
            os.link(self.sounds / "0.wav", self.sounds / ("%d.wav" % n))
        self.name_files(*("%d.wav" % n for n in range(24)))
        self.stage.ctl("load", "content", "--db", "hub.db")
        self.stage.ctl("export", "new", "--db", "hub.db")
        for name in ("6.wav", "23.wav"):
            self.assertTrue(filecmp.cmp(self.sounds / name, self.content / "../new/sounds" / name))


if __name__ == "__main__":
    ending.main()
