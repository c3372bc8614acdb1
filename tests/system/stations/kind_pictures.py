"""Takes the pictures that the wizard shows of each kind's home screen, from real kiosks.

`./yizhan pictures` builds the programs and runs this.
"""

import pathlib
import subprocess
import unittest

import stations

from stage import PATIENCE_S, ROOT, StageTest

FOLDER = pathlib.Path(ROOT, "src/hub/web/setup")


class KindPictures(StageTest):
    def test_take_them(self):
        shot = str(pathlib.Path(self.stage.folder, "shot.png"))
        for answers in stations.ALL:
            kiosk = stations.start(self.stage, answers).start_kiosk()
            for lang in ("zh", "en"):
                kiosk.settled()
                kiosk.screenshot(shot)
                subprocess.run(["convert", shot, "-resize", "324x576", "-strip", "-quality", "80",
                                FOLDER / ("kind-%s-%s.webp" % (answers.kind, lang))],
                               check=True, timeout=PATIENCE_S)
                kiosk.tap("nav.lang")
            kiosk.stop()


if __name__ == "__main__":
    unittest.main()
