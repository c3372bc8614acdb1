"""The kiosk's screen: inside the page, or full screen on the user's own display."""

from panel import Json, Panel


class ScreenPanel(Panel):
    def __init__(self, is_in_page: bool) -> None:
        super().__init__("screen")
        self._is_in_page = is_in_page

    def state(self) -> Json:
        return {"in_page": self._is_in_page}
