"""Tests speech input at the real kiosk, with a mock recogniser whose transcripts the test
chooses."""

import os
import re
import shutil

import ending
import listening
import plain_client
from notes import NoteStage
from sealed import find_in_clear
from stage import wait_until

MARKER = "紫罗兰"


class Journey(NoteStage):
    def setUp(self):
        content = shutil.copytree(listening.EXAMPLE, os.path.join(self.stage.folder, "content"))
        plain_client.widen_content(content)
        self.hub = self.stage.start_hub(content=content)
        self.recogniser = self.enterContext(listening.Recogniser())
        self.kiosk = listening.start_kiosk(self.stage, self.recogniser.uri)

    def tap(self, ids):
        return [self.kiosk.tap(one) for one in ids.split()][-1]

    def say(self, button, answer):
        self.tap(button)
        sound, reply = self.recogniser.take()
        self.assertTrue(sound.startswith(self.kiosk.microphone.read_bytes()))
        reply(answer)
        return listening.wait_for_outcome(self.kiosk)

    def send_note(self):
        self.kiosk.wait(lambda tree: self.seconds(tree, "说了") >= 2, "two seconds of speech")
        self.kiosk.display.hand.tap(*self.kiosk.settled().node("submit").centre)

    def sign_in(self):
        client = plain_client.Client(self.hub.port)
        client.sign_in(self.hub.ctl("staff", "add", "--id", "qin", "--name", "秦", "--role", "head",
                                    "--all-stations"))
        return client

    def wait_for_doctor(self, words, is_told=True):
        def look():
            report = self.hub.ctl("doctor", check=False).stdout
            return report and (words in report) == is_told
        wait_until(look, "the doctor's line")


class DraftTest(Journey):
    def add_note(self, words):
        self.tap("ticket.add correct._remark note.open note.start")
        self.kiosk.wait(lambda tree: self.seconds(tree, "说了") >= 2, "two seconds of speech")
        self.tap("note.stop note.keep")
        self.recogniser.take()[1](words)
        self.kiosk.wait(lambda tree: words in tree.text(), "the draft")
        self.tap("addition.next")
        self.kiosk.wait_handed_over()
        self.wait_note(self.hub)

    def check_later_notes(self, client, ticket):
        """The visitor adds two voice notes to her ticket, and the manager removes the first."""
        slip = self.kiosk.tree().of_role("qr")[0].value
        for words in ("郁金香", "还在漏" + MARKER):
            self.kiosk.end_visit()
            self.kiosk.scan_until(slip, lambda tree: tree.screen == "ticket")
            self.add_note(words)
            english = client.get("/counter/matter/%s?lang=en" % ticket).body.decode()
            self.assertIn("A recording. Play", english)
            self.assertNotIn("请在网页上听", english)
            self.assertIn(words, client.get("/counter/matter/%s?lang=zh" % ticket).body.decode())
        page = client.get("/counter/ledger/strike/step/" + ticket)
        self.assertIn("请在网页上听", page.body.decode())
        # "T2dnU" is how an Ogg file begins in base64.
        self.assertNotIn("T2dnU", page.body.decode())
        page = client.get([link for link in page.links if ticket + "/" in link][-1])
        form = page.forms[-1]
        client.submit(form, {**form.shown, **dict(form.buttons)})
        self.assertNotIn("郁金香", str(self.unseal(self.hub)))
        self.assertIn("还在漏", str(self.unseal(self.hub)))

    def test_her_words_reach_staff_and_are_erased(self):
        self.say("home.listen", "我家水管漏了<%s>" % MARKER)
        self.tap("found.request.home-repair item.go field.what.leak form.next place.fangji place.3 "
                 "place.2 place.301 field.name key.王 name.done")
        self.kiosk.type("13812345678")
        self.assertEqual(self.tap("contact.agree sharing.no submit").screen, "result")
        ticket = self.hub.wait_report("request")[0]["ticket"]
        self.wait_note(self.hub)

        client = self.sign_in()
        page = client.get("/counter/matter/" + ticket)
        self.assertNotIn(MARKER, page.body.decode())
        form = next(one for one in page.forms if one.shown.get("move") == "take")
        self.assertRegex(client.submit(form, form.shown).body.decode(),
                         "</audio>.*电脑听写.*我家水管漏了&lt;%s&gt;" % MARKER)
        self.check_later_notes(client, ticket)
        listed = client.get("/counter/requests").body.decode()
        self.assertIn(ticket, listed)
        self.assertNotIn(MARKER, listed)
        self.assertEqual(find_in_clear(self.stage.folder, MARKER), [])

        person = ("person", ticket, "--by", "qin", "--lang", "zh")
        mark, = re.findall(r"(?m)^(\w{8})  ", self.hub.ctl(*person))
        self.assertIn("录音的电脑听写: …", self.hub.ctl(*person, "--copy", mark))
        self.assertIn(MARKER, str(self.unseal(self.hub)))
        self.hub.ctl(*person, "--erase", mark)
        self.assertNotIn(MARKER, str(self.unseal(self.hub)))


class FailureTest(Journey):
    def test_a_bad_recogniser(self):
        self.assertIn("没反应过来", self.say("home.listen", b"\xff\xfe nonsense\n").text())
        tree = self.say("listen.again", "。。。")
        self.assertTrue("没听清楚" in tree.text() and tree.has("listen.note"), str(tree))
        self.tap("listen.again")
        _, reply = self.recogniser.take()
        self.kiosk.wait(lambda tree: "还在帮您找" in tree.text(), "the word that it is slow")
        reply(MARKER)
        self.assertIn(MARKER, listening.wait_for_outcome(self.kiosk).text())

        # A visitor leaves, and the recogniser's result for her arrives while the next visitor is
        # waiting.
        self.tap("listen.again")
        _, first = self.recogniser.take()
        self.tap("nav.home nav.end home.listen")
        _, second = self.recogniser.take()
        first(MARKER)
        second("我想理发")
        self.assertIn("“我想理发”", listening.wait_for_outcome(self.kiosk).text())

        self.tap("listen.again")
        _, reply = self.recogniser.take()
        self.recogniser.is_dead = True
        reply(b"")
        self.wait_for_doctor("speech recogniser is not working")
        self.assertFalse(self.tap("nav.home").has("home.listen"))
        self.recogniser.is_dead = False
        self.kiosk.wait(lambda tree: tree.has("home.listen"), "the button to return")
        self.assertEqual(find_in_clear(self.stage.folder, MARKER), [])
        self.assertEqual(self.kiosk.stop(), 0)

    def test_a_dead_microphone_and_a_quiet_voice(self):
        self.kiosk.microphone.unlink()
        self.assertIn("话筒现在用不了", self.tap("home.listen").text())
        self.wait_for_doctor("microphone gives no sound")
        self.kiosk.microphone.write_bytes(b"")
        self.tap("listen.again")
        self.assertIn("没有听到声音", listening.wait_for_outcome(self.kiosk).text())
        self.tap("nav.home visitor.rider menu.voice")
        tree = self.kiosk.wait(lambda tree: "没有听到声音" in tree.text(), "the end of the silence")
        self.assertFalse(tree.has("submit"))
        self.assertTrue(self.recogniser.questions.empty())

        # The recogniser never returns a transcript for this recording.
        self.kiosk.microphone.write_bytes(listening.make_syllables(60, amplitude=8))
        self.tap("note.start")
        self.send_note()
        self.wait_note(self.hub)
        told, = self.unseal(self.hub)
        self.assertTrue("note" in told and "note_draft" not in told)
        self.wait_for_doctor("microphone gives no sound", False)

    def test_staff_are_shown_a_spoken_crisis(self):
        self.tap("visitor.rider menu.voice")
        self.send_note()
        self.recogniser.take()[1]("我不想活了")
        self.kiosk.wait(lambda tree: tree.screen == "result" and "12356" in tree.text())
        self.wait_note(self.hub)
        client = self.sign_in()
        for page in ("matter/" + self.hub.report("request")[0]["ticket"], "requests"):
            self.assertIn("可能有急难", client.get("/counter/" + page).body.decode())


if __name__ == "__main__":
    ending.main()
