"""The panel of the hall's television. When the user switches it on, the panel signs in as the
manager and issues the television's web address, so a revoked address is replaced."""

import http.client
import re
import socket
import time

import loopback
from panel import Json, Panel, Refusal
from panel_poster import StaffPage
from station import Samples

ADDRESS = r'id="television-address">[^<]*/((?:<b>\d+</b>)+)'
OPENING_TRIES = 100
OPENING_PAUSE_S = 0.1


class TelevisionPanel(Panel):
    def __init__(self, samples: Samples, hub_port: int, television_port: int) -> None:
        super().__init__("television")
        self._staff = samples["staff"]
        self._hub_port = hub_port
        self._television_port = television_port
        self._path: str | None = None

    def state(self) -> Json:
        return {"path": self._path}

    def act(self, action: str, arguments: Json) -> None:
        if action != "switch-on":
            raise Refusal("expected the action 'switch-on'")
        manager = next(person for person in self._staff if person["role"] == "head")
        page = StaffPage(self._hub_port)
        try:
            page.open("/counter")
            page.submit("/counter/in", badge=manager["badge"], pin=manager["pin"])
            page.open("/counter/admin/television")
            if page.find(ADDRESS) is None:
                page.submit('value="issue"')
            self._path = "/" + re.sub(r"\D", "", page.need(ADDRESS, "address of a television"))
            page.submit("/counter/out")
        except (OSError, http.client.HTTPException) as error:
            raise Refusal(f"the manager could not issue an address: {error}") from None
        self._wait_for_port()

    def _wait_for_port(self) -> None:
        """Waits for the television's port, which the hub opens a moment after it has stored the
        television's address."""
        for _ in range(OPENING_TRIES):
            with socket.socket() as probe:
                if probe.connect_ex((loopback.HOST, self._television_port)) == 0:
                    return
            time.sleep(OPENING_PAUSE_S)
        raise Refusal("the hub has not opened the television's port; see its log")
