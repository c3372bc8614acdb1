"""The manual gives every template that the hub sends to residents, with the code's variables."""

import pathlib
import re
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests/support"))
from messaging_server import MessagingServer  # noqa: E402

HEADER = (ROOT / "src/features/notifications/resident_templates.h").read_text("utf-8")
MANUAL = (ROOT / "assets/manual/resident-texts.md").read_text("utf-8")
CODE = {name: variables.split()
        for name, variables in re.findall(r'"(\w+)"(?: ending)?, "([^"]*)"\)', HEADER)}
ROWS = re.findall(r"^\| `(\w+)` \| `(.+)` \| `(.+)` \|$", MANUAL, re.M)
STAFF = re.findall(r"^\| `(staff_\w+)` \| \w+ \| `(.+)` \|$",
                   (ROOT / "assets/manual/alarms.md").read_text("utf-8"), re.M)
PARTY = re.findall(r"^\| `(party_\w+)` \| `(.+)` \|$",
                   (ROOT / "assets/manual/partners.md").read_text("utf-8"), re.M)
WORDINGS = dict(STAFF + PARTY + [row[:2] for row in ROWS])
VARIABLE = r"\$\{(\w+)\}"


class TemplatesTest(unittest.TestCase):
    def test_names_and_variables(self):
        self.assertEqual(len(CODE), HEADER.count("    X("))
        self.assertEqual([(name, re.findall(VARIABLE, aliyun)) for name, aliyun, _ in ROWS],
                         list(CODE.items()))

    def test_none_asks_for_a_slip(self):
        """A resident who booked by phone or by calling has none."""
        self.assertIn("session_reminder", WORDINGS)
        for name, aliyun, _ in ROWS:
            self.assertNotIn("小票", aliyun, name)

    def test_tencent_has_the_same_wording(self):
        for name, aliyun, tencent in ROWS:
            for number, variable in enumerate(CODE[name], 1):
                aliyun = aliyun.replace("${%s}" % variable, "{%d}" % number)
            self.assertEqual(tencent, aliyun)

    def test_the_staff_page_has_the_same_wording(self):
        texts = "".join((ROOT / "assets/lang" / name).read_text("utf-8")
                        for name in ("people/zh.po", "zh.po", "outbox/zh.po", "follow_up/zh.po",
                                     "door_texts/zh.po", "routing/zh.po", "sessions/zh.po",
                                     "wording/zh.po"))
        shown = dict(re.findall(r'"template_(?:wording|parted)\.(\w+)"\nmsgstr "(.+)"', texts))
        del shown["staff_alarm_call"]  # The page lists it only for a channel that has it.
        self.assertEqual(shown, {name: re.sub(VARIABLE, "$", wording)
                                 for name, wording in WORDINGS.items()})

    def test_the_demo_has_the_same_wording(self):
        panel = (ROOT / "assets/demo/panel_phone.py").read_text("utf-8")
        self.assertEqual(dict(re.findall(r'^    "(\w+)": "(.+)",$', panel, re.M)), WORDINGS)

    def test_aliyun_approves_a_call_for_every_text(self):
        account = self.enterContext(MessagingServer()).add("aliyun")
        for name, wording in WORDINGS.items():
            self.assertNotRegex(wording, VARIABLE * 2)
            if not name.endswith(("_call", "_over")):  # An all-clear is never a call.
                account.register(name, "call", WORDINGS.get(name + "_short_call", wording))
        for wording in "${station}在${time}有${what}", "请在${date}${time}前":
            self.assertRaises(ValueError, account.register, "old", "call", wording)

    def test_each_is_one_message_without_contact_details(self):
        for name, aliyun, _ in (row for row in ROWS if not row[0].endswith("_call")):
            longest = "【" + "签" * 8 + "】" + re.sub(
                VARIABLE, lambda found: "值" * (12 if found[1] == "what" else 6), aliyun)
            self.assertLessEqual(len(longest), 70, name)
            self.assertNotRegex(longest, r"[ -~]", name)


if __name__ == "__main__":
    unittest.main()
