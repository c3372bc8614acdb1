"""A fixture with a real hub whose station has two outside partners, and whose links to their jobs a
phone can open."""

import os
import pathlib
import shutil

from pages import PageTest
from stage import CONTENT, free_port
from hub.web.test_officer import make_photo

PHONE, ROOM = "13812345678", "501"
PLUMBER, OWNERS = "郑师傅维修", "学府物业"
PARTNERS = """partners:
  - {id: plumber, icon: wrench, name: {zh: %s, en: Zheng's Repairs}}
  - {id: owners, icon: building, name: {zh: %s, en: Xuefu Property}}
""" % (PLUMBER, OWNERS)


class JobTest(PageTest):
    def begin_station(self, content=CONTENT):
        port = free_port()
        self.url = "http://127.0.0.1:%d" % port
        self.content = shutil.copytree(content, pathlib.Path(self.stage.folder, "content"))
        (self.content / "demo/fixers.yaml").write_text(PARTNERS, "utf-8")
        self.begin(count=0, content=str(self.content), port=port,
                   public_url=self.url, options=["--phones", "on"])
        self.photo = os.path.join(self.stage.folder, "photo.jpg")
        make_photo(self.photo)

    def job_states(self, ticket):
        return [row["state"] for row in self.hub.rows(
            "SELECT state FROM job WHERE ticket = ? ORDER BY op", ticket)]

    def count_ops(self, kind=None):
        return sum(kind in (None, row["kind"]) for row in self.hub.rows("SELECT kind FROM op"))
