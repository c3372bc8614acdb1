"""A spoken note by the real program, with a file that stands for the microphone: it is heard again,
kept, sealed and opened with the hub's key; and where there is no microphone nothing is offered."""

import array
import base64
import os
import subprocess
import wave

import ending
from notes import TONE_HZ, NoteStage
from stage import wait_until


class NoteTest(NoteStage):
    def samples(self, ogg):
        path = os.path.join(self.stage.folder, "note.ogg")
        with open(path, "wb") as file:
            file.write(ogg)
        subprocess.run(["opusdec", "--quiet", "--rate", "16000", path, path + ".wav"], check=True)
        with wave.open(path + ".wav") as file:
            samples = array.array("h")
            samples.frombytes(file.readframes(file.getnframes()))
            self.assertEqual(file.getnchannels(), 1)
            return samples

    def assert_tone(self, samples):
        middle = samples[len(samples) // 2 - 8000:len(samples) // 2 + 8000]
        crossings = sum((a < 0) != (b < 0) for a, b in zip(middle, middle[1:]))
        self.assertAlmostEqual(crossings / 2, TONE_HZ, delta=25)
        self.assertGreater(max(middle), 6000)

    def test_said_and_sealed(self):
        hub = self.stage.start_hub(content=self.content())
        kiosk = self.start(hub=hub)
        self.go_to_field(kiosk)
        self.record(kiosk, 12)  # it still plays when a busy machine gets to hush it
        kiosk.tap("note.play")
        wait_until(lambda: os.path.exists(self.sound) and os.path.getsize(self.sound) > 32000,
                   "a second of it to be heard")
        kiosk.tap("note.hush")
        tree = kiosk.tap("note.keep")
        said_s = self.seconds(tree, "语音")
        self.assertTrue(12 <= said_s < 60, str(tree))
        self.assertFalse(tree.has("field.words"))
        tree = self.go_to_review(kiosk)
        self.assertEqual(self.seconds(tree, "语音"), said_s)
        tree = kiosk.tap("submit")
        self.assertEqual(tree.screen, "result", str(tree))
        self.wait_note(hub)
        told, = self.unseal(hub)
        self.assertEqual(told["fields"]["words"]["note_s"], said_s)
        samples = self.samples(base64.b64decode(told["note"], validate=True))
        self.assertAlmostEqual(len(samples) / 16000, told["fields"]["words"]["note_s"], delta=0.6)
        self.assert_tone(samples)
        for folder, _, names in os.walk(self.stage.folder):
            for name in names:
                path = os.path.join(folder, name)
                if os.path.isfile(path) and not name.startswith("note.ogg"):
                    with open(path, "rb") as file:
                        data = file.read()
                    self.assertNotIn(b"OpusHead", data, path)
                    self.assertNotIn(told["note"][:40].encode(), data, path)

    def test_what_is_asked_no_more_is_not_sent(self):
        hub = self.stage.start_hub(content=self.content())
        kiosk = self.start(hub=hub)
        for what in ("visitor.elder", "menu.errand", "item.go", "field.goods.other", "form.next"):
            kiosk.tap(what)
        self.record(kiosk, 1)
        for what in ("note.keep", "nav.back", "field.goods.other", "field.goods.rice",
                     "detail.plain", "form.next", "field.when.morning", "place.fangji", "place.3", "place.2",
                     "place.301", "field.name", "name.list", "key.王", "name.done",
                     *("key." + digit for digit in "13812345678"), "contact.agree", "submit"):
            kiosk.tap(what)
        self.wait_note(hub)
        told, = self.unseal(hub)
        self.assertNotIn("note", told)

    def test_the_minute_ends_by_itself(self):
        hub = self.stage.start_hub(content=self.content())
        kiosk = self.start(hub=hub, SDL_DISKAUDIODELAY="2")
        self.go_to_field(kiosk)
        kiosk.tap("note.open")
        kiosk.tap("note.start")
        tree = kiosk.wait(lambda tree: tree.has("note.keep"), "the end of the minute")
        self.assertEqual(self.seconds(tree, "一共"), 60, str(tree))
        kiosk.tap("note.drop")
        self.assertTrue(kiosk.settled().has("note.start"))

    def test_the_end_forgets_it(self):
        kiosk = self.start(content=self.content())
        self.go_to_field(kiosk)
        kiosk.tap("note.open")
        kiosk.tap("note.start")
        kiosk.wait(lambda tree: tree.has("note.stop"), "the microphone")
        kiosk.end_visit()
        wait_until(lambda: not self.is_open(kiosk, self.tone), "the microphone to be closed")
        self.go_to_field(kiosk)
        self.assertTrue(kiosk.settled().has("note.open"))
        self.assertEqual(kiosk.stop(), 0)

    def test_only_where_the_station_says_so(self):
        kiosk = self.start(content=self.content(station=False))
        self.assertFalse(self.go_to_field(kiosk).has("note.open"))

    def test_no_device(self):
        kiosk = self.start(content=self.content(), SDL_AUDIODRIVER="none of these")
        self.go_to_field(kiosk)
        kiosk.tap("note.open")
        tree = kiosk.tap("note.start")
        self.assertIn("话筒现在用不了", tree.text())
        self.assertTrue(tree.has("note.start"))
        self.assertTrue(kiosk.tap("nav.back").has("note.open"))
        with open(kiosk.log, encoding="utf-8") as log:
            lines = [line for line in log if "microphone" in line]
        self.assertEqual(len(lines), 1, lines)


if __name__ == "__main__":
    ending.main()
