"""`record_stations.py COMMIT [EARLIER…]`: adds a release's stations to stations.tar.xz, which
test_stations.py reads. YIZHAN_BIN must have that release's programs.

The folder COMMIT/KIND has the exported content of a new station, and the answers that made it. The
stations of each EARLIER folder also take all of the release's updates, and become EARLIER-COMMIT.

The stations of 8f451ba1 and 980583e1 were made by the programs of bcb53ca8 from the `kiosk-config`
and `assets/setup` of those two releases, which fitted these stations' forms by the same rules.
"""

import dataclasses
import json
import pathlib
import shutil
import sys
import tarfile
import tempfile

import stations

from clocks import MORNING
from service.updates.old_stations import ARCHIVE, take_all_updates
from stage import Stage

# Extra wizard answers, by kind of station. The "point" station also gets home repairs, whose form
# is the station's own: the wizard adapts it to the opening hours, as it does the copies of shared
# forms.
MORE = {"point": {"take.services.home-repair": "1", "services.home-repair.days.3": "1"}}


def record_new(stage, folder):
    for answers in stations.ALL:
        answers = dataclasses.replace(
            answers, programmes={**answers.programmes, **MORE.get(answers.kind, {})})
        own = stations.start(stage, answers)
        own.export(str(folder / answers.kind / "content"))
        (folder / answers.kind / "answers.json").write_text(
            json.dumps(dataclasses.asdict(answers), ensure_ascii=False), "utf-8")
        own.hub.stop()


def record_updated(stage, earlier, folder):
    for old in earlier.iterdir():
        take_all_updates(stage, old / "content", folder / old.name / "content")
        shutil.copy(old / "answers.json", folder / old.name)


def main(commit, *earlier):
    with tempfile.TemporaryDirectory() as folder, Stage(MORNING) as stage:
        root = pathlib.Path(folder)
        if ARCHIVE.exists():
            shutil.unpack_archive(ARCHIVE, root)
        record_new(stage, root / commit)
        for name in earlier:
            record_updated(stage, root / name, root / f"{name}-{commit}")
        with tarfile.open(ARCHIVE, "w:xz") as archive:
            for path in sorted(root.iterdir()):
                archive.add(path, path.name)


if __name__ == "__main__":
    main(*sys.argv[1:])
