"""A manager gives a full event more places, and each page tells her what follows."""

import html
import json
import pathlib
import re
import shutil

from hub.web.test_intake import Station, widen_content
from hub.web.test_sessions import words

import ending
import test_choice
from plain_client import Form
from stage import ROOT
from system.upgrade.users import publish, read_form, text

EVENT = "opera-corner"
TELL = "如果有人约过"


def name_fields(typed):
    return {"f." + key: value for key, value in typed.items()}


class MorePlacesTest(Station):
    record_inputs = test_choice.ChoiceTest.record_inputs

    def open_with_four_places(self):
        """The hub lends the kiosk none of so few places."""
        content = pathlib.Path(self.stage.folder, "content")
        widen_content(shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), content))
        path = content / "demo/series.yaml"
        head, line, rest = path.read_text("utf-8").partition("  - id: %s\n" % EVENT)
        rest = rest.replace("capacity: 40", "capacity: 4", 1)
        path.write_text(head + line + rest.replace("kiosk_places: 10", "kiosk_places: 1", 1),
                        "utf-8")
        self.begin(count=0, content=str(content))

    def open_editor(self):
        return self.manager.get("/counter/content/series/edit/" + EVENT)

    def preview(self, **typed):
        """Returns the capacity, the free places and the waiting parties that the preview gets."""
        page = self.open_editor()
        values = {**read_form(page, 'id="editor"')[1], **name_fields(typed)}
        follow = html.unescape(re.search(r'data-follow="([^"]+)"', text(page))[1])
        self.manager.submit(Form(follow, "POST", False), values)
        given, _ = json.JSONDecoder().raw_decode(self.last_input.read_text("utf-8"))
        session, = (row["b"] for row in given["feed"]
                    if row["t"] == "session" and row["k"] == EVENT + ".2027-01-15")
        return session["capacity"], session["left"], session["waiting_parties"]

    def publish(self, **typed):
        record = words(publish(self.manager, self.open_editor(), name_fields(typed)))
        self.assertIn("这次发布", record)
        return record

    def test_waiting_parties_move_up(self):
        self.record_inputs()
        self.open_with_four_places()
        self.manager = self.hire("sun", "head")
        self.assertNotIn(TELL, self.publish(ends="16:00"))
        for number, seats in enumerate("413"):
            self.book(self.manager, EVENT,
                      {"f.name": "王", "f.seats": seats, "f.phone": "1380037000%d" % number})
        self.assertEqual(self.preview(), (4, 0, 2))
        self.assertEqual(self.preview(capacity="6"), (6, 1, 1))
        self.assertEqual(self.preview(capacity="10"), (10, 2, 0))
        self.assertIn(TELL, self.publish(capacity="10"))
        self.assertEqual(self.preview(), (10, 2, 0))


if __name__ == "__main__":
    ending.main()
