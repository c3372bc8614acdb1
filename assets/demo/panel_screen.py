"""The kiosk's screen: inside the page, or full screen on the user's own display."""

import time
from collections.abc import Mapping

from panel import Json, Panel, Refusal
from panel_scanner import type_into_kiosk
from supervisor import Process

# The demo page counts as closed after this many seconds without an HTTP request from it. Even a
# hidden tab polls the server about once a second.
PAGE_SILENCE_S = 3


class ScreenPanel(Panel):
    def __init__(self, is_in_page: bool, kiosk: Process, kiosk_env: Mapping[str, str]) -> None:
        super().__init__("screen")
        self._is_in_page = is_in_page
        self._kiosk = kiosk
        self._kiosk_env = kiosk_env
        self._asked_at = float("-inf")

    def is_page_open(self) -> bool:
        return time.monotonic() - self._asked_at < PAGE_SILENCE_S

    def state(self) -> Json:
        self._asked_at = time.monotonic()
        return {"in_page": self._is_in_page}

    def act(self, action: str, arguments: Json) -> None:
        if action == "show":
            type_into_kiosk("", self._kiosk.pid, self._kiosk_env)
        elif action == "end":
            self._kiosk.terminate()  # The whole demo ends when the kiosk exits.
        else:
            raise Refusal("expected the action 'show' or 'end'")
