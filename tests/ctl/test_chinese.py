"""Tests yizhanctl and yizhan-backup in a Chinese locale: output for people is in Chinese, and
output for scripts has the same bytes as in an English locale. No locale needs to be installed."""

import os
import pty
import re
import subprocess
import unittest
from pathlib import Path

import stage

ROOT, CTL = Path(stage.ROOT), Path(stage.BIN, "yizhanctl")
BACKUP = ROOT / "assets/package/hub/yizhan-backup"
CHINESE, ENGLISH = {"LANG": "zh_CN.UTF-8"}, {"LANG": "C.UTF-8"}
ENGLISH_PROSE = r"\b(?:the|is|are|of|and|cannot|expected)\b "


def environment(locale):
    plain = {name: value for name, value in os.environ.items()
             if not name.startswith(("LC_", "LANG", "YIZHAN_LANG"))}
    return {**plain, "PATH": f"{stage.BIN}:{os.environ['PATH']}", **locale}


def piped(*command, locale=CHINESE, stdout=subprocess.PIPE):
    return subprocess.run(command, env=environment(locale), stdin=subprocess.DEVNULL, stdout=stdout,
                          stderr=subprocess.PIPE, encoding="utf-8", timeout=stage.PATIENCE_S,
                          check=False)


def on_terminal(*command, locale=CHINESE):
    """Runs the command on a pseudo-terminal, and returns what it showed followed by its stderr. The
    output must fit into the terminal's buffer, because it is read only at the end."""
    screen, terminal = pty.openpty()
    done = piped(*command, locale=locale, stdout=terminal)
    os.write(terminal, b"\0")
    shown = b""
    while not shown.endswith(b"\0"):
        shown += os.read(screen, 65536)
    os.close(terminal)
    os.close(screen)
    return shown[:-1].decode().replace("\r\n", "\n") + done.stderr


class Catalogue(unittest.TestCase):
    def test_every_english_sentence_is_still_in_the_source(self):
        code = "".join(file.read_text("utf-8") for layer in ("base", "lib", "core", "ctl")
                       for file in (ROOT / "src" / layer).rglob("*.[ch]"))
        source = re.sub(r'"\s+"', "", code) + re.sub(r'" \\\n\s+"', " ", BACKUP.read_text("utf-8"))
        sentences = re.findall(r'(?<!#\. composed)\nmsgid "(.+)"',
                               (ROOT / "assets/lang/ctl/sentences.zh.po").read_text("utf-8"))
        self.assertGreater(len(sentences), 500)
        self.assertEqual([sentence for sentence in sentences
                          if not all(part in source for part in re.split(r"\{\d\}", sentence))], [])

    def test_every_help(self):
        names = re.search("可用的有 (.*)", piped(CTL).stderr)[1].split(", ")
        self.assertIn("restore", names)
        for command in [(CTL, name) for name in names] + [(BACKUP,)]:
            with self.subTest(command[-1]):
                usage, *lines = piped(*command, "--help").stdout.splitlines()
                self.assertRegex(usage, "^用法：yizhan")
                self.assertEqual([line for line in lines if line and not re.search("[一-龥]", line)],
                                 [])

    def test_the_choice_of_language(self):
        for locale, is_chinese in (({}, False), (CHINESE, True), ({"LC_ALL": "zh_CN.utf8"}, True),
                                   ({"LC_MESSAGES": "zh_CN.UTF-8", **ENGLISH}, True),
                                   ({"LC_ALL": "C", **CHINESE}, False),
                                   ({"YIZHAN_LANG": "en", **CHINESE}, False),
                                   ({"YIZHAN_LANG": "zh", "LC_ALL": "C"}, True)):
            with self.subTest(locale):
                done = piped(CTL, "status", "--jsno", locale=locale)
                self.assertEqual((done.returncode, done.stdout, done.stderr), (
                    2, "", "yizhanctl status: 没有“--jsno”这个选项；是不是想写 --json？\n"
                    "查看用法：yizhanctl status --help\n" if is_chinese else
                    "yizhanctl status: unknown option “--jsno”; did you mean --json?\n"
                    "Try: yizhanctl status --help\n"))
        self.assertIn("there is no database",
                      piped(CTL, "revisions", "--db", "missing.db", "--lang", "en").stderr)

    def test_the_lang_option_overrides_the_locale(self):
        for words in (("revisions", "--db", "missing.db"), ("load", "--jsno"), ("check",),
                      ("report", "--db", "missing.db", "--station", "demo")):
            with self.subTest(words):
                english, chinese = (piped(CTL, *words, locale=locale).stderr
                                    for locale in (ENGLISH, CHINESE))
                self.assertNotRegex(english, "[一-龥]")
                self.assertRegex(chinese, "[一-龥]")
                for option in (("--lang", "zh"), ("--lang=zh",)):
                    self.assertEqual(piped(CTL, *words, *option, locale=ENGLISH).stderr, chinese)
                self.assertEqual(piped(CTL, *words, "--lang", "en").stderr, english)

    def test_values_and_unknown_sentences_stay_as_they_are(self):
        for english, expected in (("there is no database at never", "never 这里没有数据库"),
                                  ("there is no database at {1} %s", "{1} %s 这里没有数据库"),
                                  ("nobody: wrote; this", "nobody: wrote; this"), ("", ""),
                                  ("no backup was made: a cannot be read: Permission denied",
                                   "没有做成备份：无法读取 a：没有权限"),
                                  ("the copy is 3 hours older than the journal, and lacks 1 change "
                                   "from it", "副本比流水文件旧 3 小时，缺少其中的 1 项改动")):
            self.assertEqual(piped(CTL, "--translate", english).stdout, expected + "\n")


class Technician(stage.StageTest):
    def setUp(self):
        self.hub = self.stage.start_hub()
        self.folder, self.db = Path(self.stage.folder), ("--db", self.hub.db)

    def reads(self, expected, *words):
        shown = on_terminal(CTL, *words, *self.db)
        self.assertRegex(shown, expected)
        self.assertNotRegex(shown, ENGLISH_PROSE)
        return shown

    def test_a_technician_reads_chinese(self):
        self.reads("备用地址 +没有", "address", "https://127.0.0.1:8443")
        self.reads("提醒：当前内容里没有驿站“nowhere”", "enroll", "--station", "nowhere")
        self.reads(r"周站长用工牌和密码登录\n.*\n +YZB-", "staff", "add", "--id", "zhou", "--name", "周站长",
                   "--role", "head", "--all-stations")
        self.reads("渠道 ops 已保存", "channel", "add", "ops", "--kind", "webhook", "--url",
                   f"http://127.0.0.1:{stage.free_port()}/")
        self.reads("通过 ops 的测试消息没有发出", "channel", "test", "ops")
        self.reads("只显示这一次", "sensors", "add", "smoke", "--format", "json")
        self.reads("只显示这一次", "api", "add", "--name", "区平台", "--all-stations", "--rights", "read")
        self.reads("没有驿站机“k1”", "remote", "k1")
        self.reads("恢复码不会再显示", "recovery")
        copy = self.folder / "copy.db"
        self.reads("已经核对过\n.*要用恢复码才能打开", "backup", copy)
        self.reads("有服务器正在使用.*请先停止它", "restore", copy)
        self.hub.ctl("offsite", "--failed", "rclone is not installed; run: apt install rclone")
        self.reads("需要处理：没有安装 rclone(?s:.*)渠道 ops .*所有驿站(?s:.*)检查结果", "status")
        self.reads("异地备份.*没有安装 rclone", "doctor")
        self.reads("找不到服务器的密钥文件", "doctor", "--key", self.folder / "lost")
        self.hub.stop()
        self.reads("已从 .*copy.db 恢复(?s:.*)副本(和|比)换下来的数据库", "restore", copy)
        self.assertIn("打印机状态", on_terminal(CTL, "printer", "test", f"file:{self.folder}/page"))
        done = piped(BACKUP, self.hub.db, self.folder / "missing")
        self.assertEqual(done.returncode, 1)
        self.assertIn("yizhan-backup: 没有做成备份：没有文件夹", done.stderr)

    def test_a_script_reads_the_same_as_in_english(self):
        self.hub.ctl("address", "https://127.0.0.1:8443")
        self.hub.ctl("api", "add", "--name", "city", "--all-stations", "--rights", "read")
        self.assertRegex(piped(CTL, "recovery", *self.db).stdout, r"\A(\w{4}-){7}\w{4}\n\Z")
        self.assertRegex(piped(CTL, "enroll", "--station", "demo", *self.db).stdout,
                         r"\A[ -~]+\n\Z")
        self.assertRegex(piped(CTL, "staff", "add", "--id", "zhou", "--name", "Zhou", "--role",
                               "head", *self.db,
                               "--all-stations").stdout, r"\AZhou signs in .*\n.*\n    YZB-")
        self.hub.stop()
        for words in (("status", "--json"), ("address",), ("staff", "list"), ("channel", "list"),
                      ("api", "list"), ("sensors", "list"), ("offsite",), ("offsite", "--folder"),
                      ("rebuild",)):
            with self.subTest(words):
                english, chinese = (piped(CTL, *words, *self.db, locale=locale)
                                    for locale in (ENGLISH, CHINESE))
                self.assertNotEqual(english.stdout, "")
                # The free disk space is left out of the comparison, because it changes between the
                # two runs.
                self.assertEqual(*((done.returncode, re.sub(r"\d+ MiB", "", done.stdout))
                                   for done in (english, chinese)))
        english, chinese = (re.split(r"(?m)(?<=^health {11}problems).*\n",
                                     piped(CTL, "status", *self.db, locale=locale).stdout)
                            for locale in (ENGLISH, CHINESE))
        self.assertEqual(chinese[0], english[0])
        self.assertIn("No backup has been made", english[1])
        self.assertIn("备份", chinese[1])
        self.assertTrue(on_terminal(CTL, "status", *self.db, locale=ENGLISH).startswith(english[0]))


if __name__ == "__main__":
    unittest.main()
