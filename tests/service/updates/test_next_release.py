"""Rehearses the next release as develop.md describes it: the current example content is recorded as
an edition, some of its wording is changed, and each kind of station that the setup wizard makes
applies the resulting updates."""

import gzip
import pathlib
import shutil
import sys
from unittest import mock

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "assets/setup"))

import stations  # noqa: E402

import ending  # noqa: E402
import stage  # noqa: E402
from record_editions import RELEASES, record  # noqa: E402
from system.upgrade.updating import Manager, read_content  # noqa: E402
from system.upgrade.users import expect, text  # noqa: E402

OLD, NEW = "查进度", "查一查"


class NextReleaseTest(stage.StageTest):
    def make_release(self):
        folder = pathlib.Path(self.stage.folder, "next")
        examples = shutil.copytree(pathlib.Path(stage.BIN, "examples"), folder / "examples")
        shutil.copy(pathlib.Path(stage.BIN, "yizhan-hub"), folder)
        (examples / "editions.json.gz").write_bytes(gzip.compress(record([*RELEASES, "HEAD"])))
        plan = (examples / "programmes.yaml").read_text("utf-8")
        plan = plan.replace(f"\nedition: {len(RELEASES) + 1}", f"\nedition: {len(RELEASES) + 2}")
        (examples / "programmes.yaml").write_text(plan.replace(OLD, NEW), "utf-8")
        return str(folder)

    def edit_tiles(self, own):
        """Moves, hides and adds a tile."""
        path = pathlib.Path(own.export(), own.id, "menus.yaml")
        file = yaml.safe_load(path.read_text("utf-8"))
        tiles = file["menus"][0]["items"]
        tiles[0], tiles[1] = tiles[1], tiles[0]
        tiles[0]["hidden"] = True
        tiles.append({"id": "ours", "icon": "doc", "name": "本站的", "target": "requests"})
        path.write_text(yaml.safe_dump(file, allow_unicode=True, sort_keys=False), "utf-8")
        own.hub.ctl("load", str(path.parents[1]))

    def test_only_the_new_words_arrive(self):
        programs = self.make_release()
        for answers in stations.ALL:
            with self.subTest(answers.kind):
                own = stations.start(self.stage, answers)
                self.edit_tiles(own)
                manager = Manager(own.hub, (own.badge, own.pin), own.id)
                self.assertEqual(manager.list_waiting(), set())
                before = read_content(own.hub)
                own.hub.stop()
                with mock.patch.object(stage, "BIN", programs):
                    own.hub.start()
                manager = Manager(own.hub, (own.badge, own.pin), own.id)
                self.assertNotIn("两边都改了", text(expect(manager.open("all"), NEW)))
                manager.take_all()
                after = read_content(own.hub)
                for name, was in before.items():
                    wanted = str(was).replace(OLD, NEW) if name.startswith("menu/") else str(was)
                    self.assertEqual(str(after[name]), wanted)
                self.assertEqual(own.hub.stop(), 0)


if __name__ == "__main__":
    ending.main()
