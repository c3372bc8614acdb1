"""The manual gives every template that the hub sends to residents, with the code's variables."""

import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
HEADER = (ROOT / "src/features/notifications/resident_templates.h").read_text("utf-8")
MANUAL = (ROOT / "assets/manual/resident-texts.md").read_text("utf-8")
CODE = {name: variables.split()
        for name, variables in re.findall(r'"(\w+)" ending, "([^"]*)"\)', HEADER)}
ROWS = re.findall(r"^\| `(\w+)` \| `(.+)` \| `(.+)` \|$", MANUAL, re.M)
VARIABLE = r"\$\{(\w+)\}"


class TemplatesTest(unittest.TestCase):
    def test_names_and_variables(self):
        self.assertEqual(len(CODE), HEADER.count("    X("))
        self.assertEqual([(name, re.findall(VARIABLE, aliyun)) for name, aliyun, _ in ROWS],
                         list(CODE.items()))

    def test_tencent_has_the_same_wording(self):
        for name, aliyun, tencent in ROWS:
            for number, variable in enumerate(CODE[name], 1):
                aliyun = aliyun.replace("${%s}" % variable, "{%d}" % number)
            self.assertEqual(tencent, aliyun)

    def test_the_staff_page_has_the_same_wording(self):
        staff = (ROOT / "assets/manual/alarms.md").read_text("utf-8")
        rows = re.findall(r"^\| `(staff_\w+)` \| \w+ \| `(.+)` \|$", staff, re.M)
        rows += [row[:2] for row in ROWS]
        texts = (ROOT / "assets/lang/zh.po").read_text("utf-8")
        self.assertEqual(re.findall(r'"template_wording\.(\w+)"\nmsgstr "(.+)"', texts),
                         [(name, re.sub(VARIABLE, "$", wording)) for name, wording in rows])

    def test_each_is_one_message_without_contact_details(self):
        for name, aliyun, _ in ROWS:
            longest = "【" + "签" * 8 + "】" + re.sub(
                VARIABLE, lambda found: "值" * (12 if found[1] == "what" else 6), aliyun)
            self.assertLessEqual(len(longest), 70, name)
            self.assertNotRegex(longest, r"[ -~]", name)


if __name__ == "__main__":
    unittest.main()
