"""Tests that a real hub accepts a sensor report only with the secret and signature of the platform
that pushes it."""

import base64
import hashlib
import hmac
import http.client
import json
import pathlib
import sys
import unittest.mock
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "assets/demo"))

import ending  # noqa: E402
from panel_smoke import SmokePanel  # noqa: E402
from stage import PATIENCE_S, StageTest  # noqa: E402

ACCEPTED = (200, "not attached")


class SensorsTest(StageTest):
    def add(self, kind):
        printed = self.hub.ctl("sensors", "add", kind, "--format", kind)
        return dict(line.split(": ") for line in printed.splitlines())

    def send(self, path, body=None, headers=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port, timeout=PATIENCE_S)
        try:
            connection.request("GET" if body is None else "POST", path, body, headers or {})
            reply = connection.getresponse()
            return reply.status, reply.read().decode()
        finally:
            connection.close()

    def check_onenet(self):
        source = self.add("onenet")

        def sign(msg):
            digest = hashlib.md5((source["token"] + "abcdefgh" + msg).encode()).digest()
            return {"msg": msg, "nonce": "abcdefgh", "signature": base64.b64encode(digest).decode()}

        trial = source["path"] + "?"
        self.assertEqual(self.send(trial + urllib.parse.urlencode(sign("hi"))), (200, "hi"))
        self.assertEqual(self.send(trial + "msg=hi")[0], 403)
        push = sign(json.dumps({"deviceName": "d1", "data": {
            "params": {"smoke_state": {"value": 1, "time": 1799719200000}}}}))
        self.assertEqual(self.send(source["path"], json.dumps(push)), ACCEPTED)
        self.assertEqual(self.send(source["path"], json.dumps(push).replace("d1", "d2"))[0], 403)

    def check_json(self):
        source = self.add("json")
        key = base64.b64decode(source["key"].removeprefix("whsec_"))
        body = json.dumps({"device": "d1", "time": 1799719200, "values": {}})

        def sign(age_s):
            at = str(int(self.stage.clocks.now().timestamp()) - age_s)
            mac = base64.b64encode(hmac.digest(key, f"m1.{at}.{body}".encode(), "sha256")).decode()
            return {"webhook-id": "m1", "webhook-timestamp": at,
                    "webhook-signature": "v1,old v1," + mac}

        self.assertEqual(self.send(source["path"], body, sign(0)), ACCEPTED)
        self.assertEqual(self.send(source["path"], body, sign(3600))[0], 403)
        self.assertEqual(self.send(source["path"], body + " ", sign(0))[0], 403)
        self.assertEqual(self.send(source["path"], body)[0], 403)

    def check_aep(self):
        path = self.add("aep")["path"]
        body = json.dumps({"deviceId": "d1", "timestamp": 1799719200000, "payload": {}})
        self.assertEqual(self.send(path, body), ACCEPTED)
        self.assertEqual(self.send(path, "[]")[0], 400)
        self.hub.ctl("sensors", "revoke", "aep")
        self.assertEqual(self.send(self.add("aep")["path"], body), ACCEPTED)
        self.assertEqual(self.send(path, body)[0], 404)
        self.assertNotIn(path[-32:], pathlib.Path(self.hub.log).read_text(encoding="utf-8"))

    def check_wrong_secrets(self):
        """Checks that the rate limit on wrong secrets does not block a correct secret from the same
        IP address."""
        path = self.hub.ctl("sensors", "add", "late", "--format", "aep").split()[-1]
        body = json.dumps({"deviceId": "d1", "timestamp": 1799719200000,
                           "payload": {"smoke_state": 1}})
        moment = self.stage.clocks.now().replace(microsecond=0)
        statuses = []
        while 429 not in statuses and len(statuses) < 200:
            # The clock is kept at the same moment, because the limit counts requests per second.
            self.stage.clocks.set(moment)
            statuses.append(self.send("/sensors/%032d" % len(statuses), body)[0])
        self.assertEqual(set(statuses), {404, 429})
        self.assertEqual(self.send(path, body), ACCEPTED)

    def check_the_demos_detector(self):
        """Starts the demo's simulated smoke detector twice and presses its button each time. That
        must raise only one alarm."""
        for _ in range(2):
            panel = SmokePanel(self.hub, self.hub.port)
            now = self.stage.clocks.now().timestamp()
            with unittest.mock.patch("panel_smoke.time", **{"time.return_value": now}):
                panel.act("press", {})
        self.assertEqual(self.hub.rows("SELECT what_en FROM alarm"), [{"what_en": "Smoke alarm"}])

    def test_secrets_and_signatures(self):
        self.hub = self.stage.start_hub(content=str(ROOT / "kiosk-config"))
        self.check_the_demos_detector()
        self.check_onenet()
        self.check_json()
        self.check_aep()
        self.check_wrong_secrets()
        self.assertEqual(self.hub.stop(), 0)


if __name__ == "__main__":
    ending.main()
