"""Tests the real kiosk with two sound cards, a microphone jack with nothing plugged in, and a
recogniser that behaves like SenseVoice."""

import array

import ending
import listening
from members import MemberTest
from notes import NoteStage
from sound_cards import SoundCards
from test_journeys import Journey

SOCKET, USB = "HDA Intel PCH, ALC897 Analog", "USB PnP Sound Device, USB Audio"


class ChoiceTest(NoteStage, MemberTest):
    def start_with(self, *options):
        cards = self.enterContext(SoundCards(self.stage.folder, {
            SOCKET: listening.make_hiss(1), USB: listening.make_syllables(1)}))
        self.hub = self.stage.start_hub(content=self.content())
        self.kiosk = self.stage.start_kiosk(hub=self.hub, options=list(options), env=cards.env)

    def try_microphone(self, outcome):
        """Returns the text of the page Kiosk status after its test of the microphone."""
        kiosk = self.kiosk
        self.sign_in(kiosk, *self.hire("head"))
        for what in "staff.machine", "try.microphone":
            while not kiosk.settled().has(what):
                kiosk.tap("nav.next")
            kiosk.tap(what)
        tree = kiosk.wait(lambda tree: outcome in tree.text(), "the end of the test")
        text = tree.text()
        while not tree.has("machine.acceptance"):
            tree = kiosk.tap("nav.next")
            text += tree.text()
        return text

    def test_the_check_finds_the_usb_microphone(self):
        self.start_with()
        self.assertRegex(self.try_microphone("只录到杂音"),
                         "(?s)系统默认的输入.*只有杂音.*%s.*音量 8/8，有说话声.*--microphone" % USB)

    def test_the_chosen_input_is_recorded(self):
        self.start_with("--microphone", "usb")
        self.assertRegex(self.try_microphone("听清了吗"),
                         "(?s)%s.*有说话声.*%s.*音量 [12]/8，只有杂音" % (USB, SOCKET))

    def test_no_other_input_replaces_a_missing_one(self):
        self.start_with("--microphone", "Jabra")
        self.assertRegex(self.try_microphone("麦克风没有声音"),
                         "(?s)Jabra.*没有叫这个名字的输入.*%s.*有说话声" % USB)

    def test_a_name_that_fits_two_inputs_chooses_neither(self):
        self.start_with("--microphone", "d")
        self.assertIn("好几个输入", self.try_microphone("麦克风没有声音"))


class HissTest(Journey):
    def test_hiss_is_filed_only_after_a_question(self):
        self.kiosk.microphone.write_bytes(listening.make_hiss(60))
        self.tap("visitor.rider menu.voice")
        self.send_note()
        tree = self.kiosk.wait(lambda tree: tree.screen == "result" or tree.has("note.play"))
        self.assertIn("好像没录上您的话", tree.text())
        self.assertTrue(tree.has("note.drop"))
        self.assertEqual(self.hub.report("request"), [])
        self.assertEqual(self.tap("submit").screen, "result")
        self.wait_note(self.hub)


class PiecesTest(Journey):
    def test_a_long_note_is_heard_in_pieces_and_without_emoji(self):
        sound = listening.make_syllables(60)
        self.kiosk.microphone.write_bytes(sound)
        self.tap("visitor.rider menu.voice")
        pieces = []
        for words in ("🎼水管漏了。😡", "❓", "在三楼。😔"):
            piece, reply = self.recogniser.take()
            self.assertLessEqual(len(piece), 30 * 2 * listening.RATE_HZ)
            pieces.append(piece)
            reply(words)
        self.assertEqual(b"".join(pieces), sound)
        for piece in pieces[:-1]:
            self.assertLess(max(array.array("h", piece[-100:])), 800, "a cut within a syllable")
        self.assertEqual(self.tap("submit").screen, "result")
        self.wait_note(self.hub)
        self.assertEqual(self.unseal(self.hub)[0]["note_draft"], "水管漏了。在三楼。")


if __name__ == "__main__":
    ending.main()
