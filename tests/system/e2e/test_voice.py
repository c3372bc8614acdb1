"""Tests a station's own text-to-speech voice in the real kiosk. A script stands in for the
synthesiser, and returns for every text a tone that is easy to tell from the built-in voice."""

import array
import pathlib

import ending
from stage import StageTest, wait_until
from test_recordings import RATE, record

# A fake synthesiser, which does what the file `act` says. It recognises texts that are prepared
# ahead by their lower process priority.
SCRIPT = """#!/bin/sh
cd "${0%/*}"
if [ "$(nice)" = "$(cut -d ' ' -f 19 /proc/$PPID/stat)" ]; then cat >>live; else cat >>ahead; fi
. ./act
"""


class VoiceTest(StageTest):
    def start(self, act, hub=None):
        self.folder = pathlib.Path(self.stage.folder, "voice")
        self.folder.mkdir()
        record(self.folder / "tone.wav", 20000, channels=1, rate=RATE)
        (self.folder / "say").write_text(SCRIPT)
        (self.folder / "say").chmod(0o700)
        (self.folder / "live").touch()
        self.act(act)
        self.loudspeaker = self.folder / "sound.pcm"
        return self.stage.start_kiosk(
            hub=hub, options=["--voice", "%s/say --model zh" % self.folder],
            env={"SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILE": str(self.loudspeaker)})

    def act(self, script):
        (self.folder / "next").write_text(script)
        (self.folder / "next").replace(self.folder / "act")

    def live(self):
        return (self.folder / "live").read_text(encoding="utf-8")

    def hear(self, kiosk):
        """Makes the kiosk read the screen aloud, and returns which voice is heard in the first half
        second."""
        def levels():
            data = self.loudspeaker.read_bytes() if self.loudspeaker.exists() else b""
            samples = array.array("h", data[:len(data) // 2 * 2])
            found = [abs(sample) for sample in samples if sample]
            return len(found) > RATE // 2 and found[:RATE // 2]

        self.loudspeaker.unlink(missing_ok=True)
        kiosk.tap("nav.speak")
        found = wait_until(levels, "half a second of sound")
        kiosk.end_visit()
        top = max(found)
        self.assertGreater(top, 500)
        return "own" if sum(level >= top - 1 for level in found) > len(found) // 2 else "built-in"

    def test_it_speaks_fails_and_comes_back(self):
        hub = self.stage.start_hub()
        kiosk = self.start("echo this is no sound", hub)
        note = "needs a person: the added voice is not working"
        wait_until(lambda: note in hub.ctl("status"), "the note for staff")
        kiosk.wait_log("its output is not a 16-bit WAV file")
        self.assertEqual(self.hear(kiosk), "built-in")
        self.assertEqual(self.live(), "")

        self.act("cat tone.wav")
        kiosk.tap("nav.speak")
        kiosk.end_visit()
        wait_until(lambda: note not in hub.ctl("status"), "the note to go")
        self.assertEqual(self.hear(kiosk), "own")
        clips = pathlib.Path(kiosk.data, "voice-zh")
        wait_until(lambda: len(list(clips.iterdir())) > 10, "clips of fixed texts")
        self.assertEqual(kiosk.stop(), 0)

        kiosk.options = []
        kiosk.start()
        wait_until(lambda: not clips.exists(), "the clips to go with the option")

    def test_an_emergency_does_not_wait_for_a_command_that_hangs(self):
        kiosk = self.start("[ -e tested ] && sleep 600; : >tested; cat tone.wav")
        wait_until((self.folder / "tested").exists, "the test sentence")
        kiosk.tap("nav.sos")
        self.assertEqual(self.hear(kiosk), "built-in")
        self.assertEqual(self.live(), "")
        # Unlike the emergency screen, an ordinary page tries the hanging synthesiser, but only
        # once, and then uses the built-in voice.
        self.assertEqual(self.hear(kiosk), "built-in")
        self.assertEqual(self.live().count("\n"), 1)
        self.assertEqual(kiosk.stop(), 0)


if __name__ == "__main__":
    ending.main()
