"""The register's export changes nothing when it is imported, and fills an empty register."""

import pathlib
import re
import subprocess

from ledger_forms import fill, tick
from features.residents.registers.test_registers import BIN, read_result
from hub.web.test_intake import Station

import ending

REGISTER = """姓名,住址,电话,性别,出生日期,困难类别,紧急联系人,联系人电话
王秀兰,纺机新村3栋2单元501,13800000021,女,1940-01-10,低保、独居、残疾,李建华,13800000022
李长顺,纺机新村3栋1单元,028-85550101,男,1944-03-01,,,13800000023
孙玉珍,纺机新村3栋,,女,1947-05,空巢、高龄,女儿,
阿依古丽·买买提,望河公寓1栋1单元301,,,,,,
"""
PEOPLE = "/counter/ledger/people"


class RoundTrip(Station):
    def export(self, page):
        link, = (one for one in page.links if "export=" in one)
        self.files.append(pathlib.Path(self.stage.folder, f"{len(self.files)}.xlsx"))
        self.files[-1].write_bytes(self.manager.get(link).body)
        return str(self.files[-1])

    def test_register(self):
        self.open_station()
        ids = self.import_residents(REGISTER)
        self.files = [pathlib.Path(self.stage.folder, "register.csv")]
        manager = self.manager = self.hire("zhang", "head")
        fill(manager, tick(manager, manager.get(PEOPLE), "files", ids[0]), "people.open_files",
             {"f.to": "zhang", "f.kinds.weekly-visit": "1"})
        self.assertEqual(self.count("care_file"), 1)
        for lang in ("zh", "en"):
            manager.get("/counter?lang=" + lang)
            said = self.hub.ctl("import", self.export(manager.get(PEOPLE)), "--station", "demo",
                                "--lang", "zh", check=False).stdout
            with self.subTest(lang):
                self.assertIn("新增 0，有改动 0，没变 4", said)
            self.export(tick(manager, manager.get(PEOPLE), "export", *ids))
            self.export(manager.get(PEOPLE + "/list/unfiled/_grid.g1/_age.80"))
        empty = pathlib.Path(self.stage.folder, "empty.db")
        subprocess.run([BIN / "yizhanctl", "load", self.content, "--db", empty, "--yes"],
                       check=True, capture_output=True)
        _, first, *blocks = subprocess.check_output([BIN / "import_registers", empty, *self.files],
                                                    encoding="utf-8").split("file\t")
        everyone = read_result(first.splitlines()[1:])["stored"]
        oldest = [one for one in everyone if re.match("李长顺.*1944-03-01", one)]
        self.assertEqual((len(everyone), len(oldest)), (4, 1))
        for block, people in zip(blocks, [everyone, everyone, oldest] * 2, strict=True):
            with self.subTest(block):
                self.assertEqual(read_result(block.splitlines()[1:]),
                                 {"mistakes": [], "remarks": [], "stored": people})


if __name__ == "__main__":
    ending.main()
