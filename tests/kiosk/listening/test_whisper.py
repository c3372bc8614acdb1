"""Synthetic speech at the real kiosk's microphone, heard by the real server with Whisper-base."""

import array
import os
import signal
import time
import wave

import ending
import listening
import speech_models
from sealed import find_in_clear
from stage import StageTest, wait_until

MARKER = "美国"
SENTENCE = "我想理发，明天去%s。" % MARKER
TALK = ("今天天气真不错，我们出去走走吧。", "昨天晚上的电视剧你看了没有？", "菜市场的白菜又便宜了两毛钱。")


def read_samples(path):
    with wave.open(str(path)) as file:
        return array.array("h", file.readframes(file.getnframes()))


def mix_room(voices):
    """Returns twenty seconds of background noise from six distant talkers."""
    talkers = list(enumerate(voices * 2))
    return array.array("h", (sum(one[(i + 9001 * k) % len(one)] for k, one in talkers) // 8
                             for i in range(20 * listening.RATE_HZ)))


class WhisperTest(StageTest):
    def test_a_haircut_then_talk_and_a_killed_server(self):
        sentence, *talk = map(read_samples, speech_models.speak([SENTENCE, *TALK]))
        path = os.path.join(self.stage.folder, "recogniser.sock")
        server = self.enterContext(speech_models.serve(path))
        self.hub = self.stage.start_hub(content=listening.EXAMPLE)
        self.clocks = self.stage.other_clocks("kiosk")
        self.kiosk = listening.start_kiosk(self.stage, "unix://" + path, 64, self.clocks.env)
        self.book_haircut(sentence)
        self.hear_only_talk(mix_room(talk))
        self.lose_server(server, sentence)

    def say(self, samples):
        self.kiosk.microphone.write_bytes(samples.tobytes())
        self.kiosk.tap("home.listen")
        return wait_until(self.look_slowly, "the outcome of listening")

    def look_slowly(self):
        """Returns the kiosk's screen once listening has an outcome, and otherwise None. It slows
        the kiosk's clock while the speech model works, which takes long on a busy machine."""
        tree = self.kiosk.tree()
        if "在帮您找" in tree.text():
            with self.kiosk.held_still():
                time.sleep(2.05)
                self.clocks.pass_s(-2)
            time.sleep(0.1)
        return tree if listening.has_outcome(tree) else None

    def book_haircut(self, sentence):
        kiosk = self.kiosk
        self.assertEqual(find_in_clear(self.stage.folder, MARKER), [])
        tree = self.say(sentence)
        self.assertIn(MARKER, tree.text())
        # After using 说一说 (voice search), the visitor needs only these taps.
        for prefix in ("found.service.haircut", "session.haircut", "session.book", "contact.agree",
                       "submit"):
            if prefix == "contact.agree":
                kiosk.type("13812345678")
                tree = kiosk.settled()
            self.assertTrue(tree.ids(prefix), "%s is missing\n%s" % (prefix, tree))
            tree = kiosk.tap(tree.ids(prefix)[0])
        booking, = self.hub.wait_report("booking")
        self.assertTrue(booking["programme"].startswith("haircut") and booking["state"] == "booked")
        slip, = kiosk.slips()
        self.assertIn(booking["ticket"], slip.qr_texts()[0])
        kiosk.end_visit()
        kiosk.wait_handed_over()
        self.assertEqual(find_in_clear(self.stage.folder, MARKER), [])

    def hear_only_talk(self, room):
        """Whatever the model recognises in the background noise, listening ends and nothing is
        stored."""
        before = self.hub.report("op", kiosk="demo-1")
        self.assertEqual(self.say(room).screen, "listen")
        self.assertEqual(self.kiosk.tap("nav.home").screen, "home")
        self.kiosk.wait_handed_over()
        self.assertEqual(self.hub.report("op", kiosk="demo-1"), before)

    def lose_server(self, server, sentence):
        kiosk = self.kiosk
        kiosk.wait(lambda tree: tree.has("home.listen"), "the recogniser")
        kiosk.microphone.write_bytes(sentence.tobytes())
        kiosk.tap("home.listen")
        server.send_signal(signal.SIGSTOP)
        kiosk.wait(lambda tree: "正在帮您找" in tree.text(), "the end of the sentence")
        server.kill()
        tree = kiosk.wait(lambda tree: "没反应过来" in tree.text(), "the failure")
        self.assertTrue(tree.has("listen.note"))
        self.assertFalse(kiosk.tap("nav.home").has("home.listen"))


if __name__ == "__main__":
    ending.main()
