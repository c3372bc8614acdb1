"""Tests that the manual gives every text message and call template that the hub sends, with the
same variables as the code."""

import pathlib
import re
import unittest

from messaging_server import MessagingServer

ROOT = pathlib.Path(__file__).resolve().parents[3]
HEADERS = "".join((ROOT / "src/features/notifications" / name).read_text("utf-8")
                  for name in ("staff_templates.h", "resident_templates.h", "templates.h"))
MANUAL = (ROOT / "assets/manual/technicians/messages.md").read_text("utf-8")
CODE = {name: variables.split()
        for name, variables in re.findall(r'"(\w+)"(?: ending)?, "([^"]*)"\)', HEADERS)}
ROW = re.compile(r"^\| `(\w+)` \| [^|]+ \| `(.+)` \|$", re.M)
WORDINGS = dict(ROW.findall(MANUAL))
RESIDENTS = {name: wording for name, wording in WORDINGS.items()
             if not name.startswith(("staff_", "party_"))}
VARIABLE = r"\$\{(\w+)\}"


class TemplatesTest(unittest.TestCase):
    def test_names_and_variables(self):
        """The order of a template's variables must match too, because the manual tells Tencent's
        users to number them."""
        self.assertEqual(len(CODE), len(re.findall(r" X\(", HEADERS.replace("X(CONSTANT", ""))))
        self.assertEqual(len(WORDINGS), len(ROW.findall(MANUAL)))
        given = {name: re.findall(VARIABLE, wording) for name, wording in WORDINGS.items()}
        # The manual says that each call to an outside partner has the wording of the matching text
        # message.
        given |= {name + "_call": given[name] for name in WORDINGS if name.startswith("party_")}
        # The manual no longer asks for this template to be registered, but the code still knows it.
        given["staff_alarm_call"] = given["staff_alarm"]
        self.assertEqual(given, CODE)

    def test_none_asks_for_a_slip(self):
        """No text message may ask for a printed slip, because a resident who booked on a phone or
        by calling has none."""
        self.assertIn("session_reminder", RESIDENTS)
        for name, wording in RESIDENTS.items():
            self.assertNotIn("小票", wording, name)

    def test_the_example_for_tencent_has_the_same_wording(self):
        name, tencent = re.search(r"`(\w+)` 是 `([^`]*\{1\}[^`]*)`", MANUAL).groups()
        self.assertEqual(tencent.format(None, *("${%s}" % each for each in CODE[name])),
                         WORDINGS[name])

    def test_the_staff_page_has_the_same_wording(self):
        texts = (ROOT / "assets/lang/messages/zh.po").read_text("utf-8")
        shown = {name: text for group in ("wording", "parted") for name, text
                 in re.findall(rf'"template_{group}\.(\w+)"\nmsgstr "(.+)"', texts)}
        # The page lists this template only for a channel that has it.
        del shown["staff_alarm_call"]
        self.assertEqual(shown, {name: re.sub(VARIABLE, "$", wording)
                                 for name, wording in WORDINGS.items()})

    def test_the_demo_has_the_same_wording(self):
        panel = (ROOT / "assets/demo/panel_phone.py").read_text("utf-8")
        shown = dict(re.findall(r'^    "(\w+)": "(.+)",$', panel, re.M))
        # The demo sends no confirmation codes.
        self.assertEqual(shown | {"phone_code": WORDINGS["phone_code"]}, WORDINGS)

    def test_aliyun_approves_a_call_for_every_text(self):
        account = self.enterContext(MessagingServer()).add("aliyun")
        for name, wording in WORDINGS.items():
            self.assertNotRegex(wording, VARIABLE * 2)
            # The message that an alarm is over is never a call.
            if not name.endswith(("_call", "_over")):
                account.register(name, "call", WORDINGS.get(name + "_short_call", wording))
        for wording in "${station}在${time}有${what}", "请在${date}${time}前":
            self.assertRaises(ValueError, account.register, "old", "call", wording)

    def test_each_is_one_message_without_contact_details(self):
        for name, aliyun in (row for row in RESIDENTS.items() if not row[0].endswith("_call")):
            longest = "【" + "签" * 8 + "】" + re.sub(
                VARIABLE, lambda found: "值" * (12 if found[1] == "what" else 6), aliyun)
            self.assertLessEqual(len(longest), 70, name)
            self.assertNotRegex(longest, r"[ -~]", name)


if __name__ == "__main__":
    unittest.main()
