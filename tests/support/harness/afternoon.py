"""Errands at the demo station on a day that the test sets, by real clicks, and how many touches each
takes from home. Digits, letters, strokes and turned pages count."""

import datetime
import os
import shutil

from clocks import BEIJING
from members import MemberTest
from stage import ROOT

SLACK = 2  # touches above its aim that an errand may take


class AfternoonTest(MemberTest):
    wakes = True

    def begin(self, moment, **files):
        """files: more content, by the name of its station."""
        self.clocks = self.stage.clocks
        self.clocks.pass_s(0, self.seconds_until(moment))
        self.content = shutil.copytree(os.path.join(ROOT, "kiosk-config"),
                                       os.path.join(self.stage.folder, "content"))
        for station, text in files.items():
            with open(os.path.join(self.content, station, "more.yaml"), "w", encoding="utf-8") as file:
                file.write(text)
        self.hub = self.stage.start_hub(content=self.content)
        self.kiosk = self.stage.start_kiosk(content=self.content)
        self.touches = 0

    def seconds_until(self, moment):
        return self.clocks.seconds_until(
            datetime.datetime.fromisoformat(moment).replace(tzinfo=BEIJING))

    def later(self, moment):
        """Whoever comes then finds the terminal at home."""
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        self.clocks.pass_s(self.seconds_until(moment))
        self.kiosk.start().wait_online()

    def touch(self, *way, kiosk=None):
        kiosk = kiosk or self.kiosk
        for what in way:
            tree = kiosk.settled()
            while not tree.has(what):
                self.assertTrue(tree.has("nav.next") or tree.has("home.more"), f"{what}\n{tree}")
                self.assertLess(self.touches, 200, f"{what}\n{tree}")
                tree = kiosk.tap("nav.next" if tree.has("nav.next") else "home.more")
                self.touches += 1
            tree = kiosk.tap(what)
            self.touches += 1
        return tree

    def spell(self, letters):
        self.kiosk.type(letters)
        self.touches += len(letters)

    def took(self, errand, aim):
        print(f"{errand}: {self.touches} touches, aim {aim}")
        self.assertLessEqual(self.touches, aim + SLACK, errand)
        self.touches = 0

    def reads(self, *words, kiosk=None):
        """Waits until the screen says all this."""
        return (kiosk or self.kiosk).wait(lambda tree: all(w in tree.text() for w in words),
                                          " and ".join(words))


def keys(characters):
    return ["key." + character for character in characters]
