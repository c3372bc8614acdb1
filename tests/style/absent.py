"""Finds tests that forbid words which the product can never show. Such a test always passes, and so
proves nothing."""
import re

from tree import check

HAN = r"[\u4e00-\u9fff]"
# Matches a regex character class, and the form of address that the program adds to a surname.
JOINED = r"\[.*?\]|女士|先生"
LITERAL = r'"(?P<words>(?:[^"\\\n]|\\.)*)"'
ARGUMENTS = r'(?:[^()";]|\([^()";]*\))*'
# The patterns by which a test asserts that a text is not shown, by file extension.
FORBIDDING = {
    ".py": [r"assertNotIn\(\s*f?" + LITERAL,
            r"assertNotRegex\(" + ARGUMENTS + r",\s*r?" + LITERAL,
            r"assertFalse\([\w.()]*\.has\(" + LITERAL,
            r"\bassert " + LITERAL + " not in"],
    ".c": [r"(?:!\w*(?:shows|says|reads|prints|said)\w*|\blacks)\(" + ARGUMENTS + LITERAL,
           r"strstr\(" + ARGUMENTS + LITERAL + r"\)\s*== NULL"],
    ".script": [r"^(?:lacks|unheard) (?P<words>.*)"],
}
PRODUCT = ("assets/lang/**/*", "assets/setup/*.yaml", "assets/demo/**/*.js", "assets/entry/*.txt",
           "kiosk-config/**/*.yaml", "src/**/*.html", "src/**/*.js", "tests/**/*.yaml",
           "tests/support/**/*.py", "tests/support/**/*.c")


def list_runs(texts):
    return " ".join(set(re.findall(HAN + "+", " ".join(texts))))


def make_sample(test, path="tests/test_a.py"):
    return {path: test, "assets/lang/a/zh.po": 'msgid "a.b"\nmsgstr "还差{1}位"\n'
                                               'msgid "a.c"\nmsgstr "这张小票是假的"\n'}


@check("absent_words",
       bad=[make_sample('self.assertNotIn("小票不对", tree.text())\n'),
            make_sample('self.assertNotRegex(page.text(), "是假的|不对")\n'),
            make_sample('CHECK(!shows(s, "小票不对"));\n', "tests/test_a.c"),
            make_sample('CHECK(strstr(li->html, "小票不对") == NULL);\n', "tests/test_a.c"),
            make_sample("sees 是假的\nlacks 小票不对\n", "tests/a.script")],
       good=[make_sample('self.assertNotIn("小票是假的", tree.text())\n'),
             make_sample('CHECK(!shows(s, "还差3位"));\n', "tests/test_a.c"),
             make_sample("type 漏水了\nlacks 漏水\n", "tests/a.script")])
def absent_words(tree):
    """Each run of Chinese characters that a test forbids must occur in a message, in content, or
    elsewhere in the tests of its folder, which may type it. For a text composed at run time, a test
    should forbid one part."""
    shared = list_runs(file.read_text(encoding="utf-8") for file in tree.files(*PRODUCT))
    by_folder, forbidden = {}, []
    for ending, patterns in FORBIDDING.items():
        for file in tree.files("tests/**/*" + ending):
            if file.parent.name == "style":
                continue
            text = rest = file.read_text(encoding="utf-8")
            for pattern in patterns:
                rest = re.sub(pattern, " ", rest, flags=re.MULTILINE)
                forbidden += [(file, text.count("\n", 0, found.start("words")) + 1, run)
                              for found in re.finditer(pattern, text, re.MULTILINE)
                              for run in re.findall(HAN + "+", re.sub(JOINED, " ", found["words"]))]
            by_folder[file.parent] = by_folder.get(file.parent, "") + " " + list_runs([rest])
    return [f"{tree.path(file)}:{line}: nothing says {run}; forbid the product's own words"
            for file, line, run in forbidden
            if run not in shared and run not in by_folder[file.parent]]
