"""A smoke detector. Pressing it pushes a report to the hub, as 电信 AEP would."""

import contextlib
import http.client
import json
import time

import loopback
from panel import Json, Panel, Refusal
from station import STATION_ID, Station
from supervisor import DemoError, say

SOURCE = "demo-platform"
DEVICE = "demo-smoke-1"
TYPE = "smoke-detector"
PUSH_LIMIT_S = 30


class SmokePanel(Panel):
    def __init__(self, station: Station, hub_port: int) -> None:
        """The hub shows a sensor source's secret only once, so every start revokes the source and
        adds it again to get a new secret."""
        super().__init__("smoke")
        self._hub_port = hub_port
        if any(line.startswith(f"{SOURCE}  ") and not line.endswith("  revoked")
               for line in station.ctl("sensors", "list").splitlines()):
            station.ctl("sensors", "revoke", SOURCE)
        self._path = station.ctl("sensors", "add", SOURCE, "--format", "aep").split()[-1]
        try:
            station.ctl("sensors", "attach", SOURCE, "--device", DEVICE, "--type", TYPE,
                        "--station", STATION_ID)
        except DemoError as error:  # The content of an older demo lacks this sensor type.
            say(f"the smoke detector will not work until you start with --fresh: {error}")
        # A failure of this first report is harmless: the hub then only shows the detector as
        # untested.
        with contextlib.suppress(Refusal):
            self._report(has_smoke=False)

    def act(self, action: str, arguments: Json) -> None:
        if action != "press":
            raise Refusal("expected the action 'press'")
        self._report(has_smoke=True)

    def _report(self, has_smoke: bool) -> None:
        report = {"messageType": "dataReport", "deviceId": DEVICE,
                  "timestamp": int(time.time() * 1000),
                  "payload": {"smoke_state": int(has_smoke)}}
        hub = http.client.HTTPConnection(loopback.HOST, self._hub_port, timeout=PUSH_LIMIT_S)
        with contextlib.closing(hub):
            try:
                hub.request("POST", self._path, json.dumps(report))
                answer = hub.getresponse().read().decode()
            except (OSError, http.client.HTTPException) as error:
                raise Refusal(f"the hub did not answer: {error}") from None
        if answer != "ok":
            raise Refusal(f"the hub answered: {answer}")
