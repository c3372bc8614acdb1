"""Spoken notes by the real program, with a file that stands for the microphone."""

import array
import ctypes
import ctypes.util
import glob
import json
import math
import os
import re
import shutil

from stage import CONTENT, StageTest, wait_until

TONE_HZ = 500


def add_microphone(content):
    with open(os.path.join(content, "demo", "station.yaml"), "r+", encoding="utf-8") as file:
        if "microphone: true" not in file.read():
            file.write("  microphone: true\n")


def microphone(folder):
    """What a kiosk hears by: a tone of a minute and a half, in a file of this folder."""
    tone = os.path.join(folder, "tone.pcm")
    wave_len = 16000 // TONE_HZ
    with open(tone, "wb") as file:
        file.write(array.array("h", [int(12000 * math.sin(2 * math.pi * i / wave_len))
                                     for i in range(wave_len)]).tobytes() * (TONE_HZ * 90))
    return {"SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILEIN": tone,
            "SDL_DISKAUDIOFILE": os.path.join(folder, "sound.pcm")}


class NoteStage(StageTest):
    def content(self, station=True):
        folder = os.path.join(self.stage.folder, "content")
        shutil.copytree(CONTENT, folder)
        if station:
            add_microphone(folder)
        return folder

    def start(self, hub=None, content=None, **env):
        hears = microphone(self.stage.folder)
        self.tone, self.sound = hears["SDL_DISKAUDIOFILEIN"], hears["SDL_DISKAUDIOFILE"]
        where = {"hub": hub} if hub else {"hub": None, "content": content}
        return self.stage.start_kiosk(env={**hears, **env}, **where)

    def go_to_field(self, kiosk):
        for what in ("menu.request", "kind.talks", "item.legal", "item.go", "field.agree",
                     "field.area.work"):
            tree = kiosk.tap(what)
        self.assertTrue(tree.has("field.words"), str(tree))
        return tree

    def is_open(self, kiosk, path):
        folder = "/proc/%d/fd" % kiosk.process.pid
        return any(os.path.realpath(os.path.join(folder, fd)) == os.path.realpath(path)
                   for fd in os.listdir(folder))

    def seconds(self, tree, before):
        found = re.search(before + r"\s+(\d+) 秒", tree.text())
        return int(found.group(1)) if found else 0

    def record(self, kiosk, seconds):
        kiosk.tap("note.open")
        self.assertFalse(self.is_open(kiosk, self.tone), "open before anything is said")
        kiosk.tap("note.start")
        kiosk.wait(lambda tree: self.seconds(tree, "说了") >= seconds, "some seconds of speech")
        self.assertTrue(self.is_open(kiosk, self.tone))
        tree = kiosk.tap("note.stop")
        self.assertTrue(tree.has("note.keep"), str(tree))
        self.assertFalse(self.is_open(kiosk, self.tone), "still open")

    def go_to_review(self, kiosk):
        kiosk.tap("form.next")
        for what in ("field.when.2", "form.next", "field.name", "field.address.1", "key.王",
                     "name.done", "field.phone", *("key." + digit for digit in "13812345678")):
            if kiosk.tree().has(what):
                kiosk.tap(what)
        tree = kiosk.tap("contact.next")
        self.assertEqual(tree.screen, "review", str(tree))
        return tree

    def is_note_coming(self, hub):
        """Whether the op is there and its note is not, or not whole."""
        return bool(hub.rows("SELECT 1 FROM stage"))

    def note_len(self, hub):
        return hub.rows("SELECT coalesce(max(length(box)), 0) AS len FROM envelope")[0]["len"]

    def wait_note(self, hub):
        wait_until(lambda: self.note_len(hub) > 0 and not self.is_note_coming(hub), "the note")

    def unseal(self, hub):
        """The envelopes as whoever has the hub's key reads them."""
        keys = {}
        with open(glob.glob(os.path.join(self.stage.folder, "**", "*.key"), recursive=True)[0],
                  encoding="ascii") as file:
            for line in file.read().splitlines()[1:]:
                name, value = line.split(" ")
                keys[name] = bytes.fromhex(value)
        sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
        texts = []
        for row in hub.rows("SELECT box FROM envelope WHERE box IS NOT NULL"):
            plain = ctypes.create_string_buffer(len(row["box"]) - 48)
            self.assertEqual(0, sodium.crypto_box_seal_open(
                plain, row["box"], ctypes.c_ulonglong(len(row["box"])), keys["box-public"],
                keys["box-secret"]))
            texts.append(json.loads(plain.raw))
        return texts
