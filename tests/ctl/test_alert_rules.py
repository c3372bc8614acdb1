"""Tests that promtool accepts the hub's Prometheus metrics and the shipped alert rules, and that
the rules fire on the metrics of a real hub."""

import json
import re
import subprocess
from pathlib import Path

import ending
from stage import ROOT, StageTest, wait_until

RULES = str(Path(ROOT, "assets/package/hub/prometheus-rules.yml"))


class RulesTest(StageTest):
    def run_promtool(self, *words, text=""):
        done = subprocess.run(["promtool", *words], input=text, capture_output=True, text=True,
                              check=False)
        return done.returncode, done.stdout + done.stderr

    def describe_scrapes(self, metrics, alerts):
        """Describes a promtool test in which the metrics stay the same for an hour, after which
        exactly these alerts must be firing."""
        series = re.findall(r"^(yizhan_health\{.*\}) (\d)$", metrics, re.MULTILINE)
        series.append(('up{job="yizhan"}', int(bool(metrics))))
        return {"interval": "1m",
                "input_series": [{"series": name, "values": f"{value}+0x60"}
                                 for name, value in series],
                "promql_expr_test": [{
                    "expr": 'count by (alertname) (ALERTS{alertstate="firing"})', "eval_time": "1h",
                    "exp_samples": [{"labels": '{alertname="%s"}' % name, "value": count}
                                    for name, count in alerts.items()]}]}

    def test_the_rules(self):
        hub = self.stage.start_hub()
        wait_until(lambda: re.search(r'check="reserve".* 0\n', hub.get("/metrics")[1]),
                   "the reserve of disk space")
        new = hub.get("/metrics")[1]
        hub.ctl("recovery")
        hub.ctl("backup", "copy.db")
        sound = hub.get("/metrics")[1]
        Path(hub.db + ".damage").write_text("page 7", encoding="utf-8")
        damaged = hub.get("/metrics")[1]
        # Exit status 3 is accepted. It is only advice on metric names, which can no longer change.
        status, said = self.run_promtool("check", "metrics", text=damaged)
        self.assertIn(status, (0, 3), said)
        self.assertNotIn("yizhan_health", said)

        # Drop the disk check from the metrics, because the machine that runs this test may be low
        # on disk space.
        new, sound = (re.sub(r'.*check="disk".*\n', "", text) for text in (new, sound))
        tests = Path(self.stage.folder, "tests.yml")
        tests.write_text(json.dumps({"rule_files": [RULES], "tests": [
            self.describe_scrapes(new, {"YizhanProblem": 2}),
            self.describe_scrapes(sound, {}),
            self.describe_scrapes(damaged, {"YizhanHubCannotServe": 1}),
            self.describe_scrapes("", {"YizhanHubDown": 1})]}), encoding="utf-8")
        for words in (("check", "rules", RULES), ("test", "rules", str(tests))):
            status, said = self.run_promtool(*words)
            self.assertEqual(status, 0, said)


if __name__ == "__main__":
    ending.main()
