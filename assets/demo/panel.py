"""The server's half of one panel of the demo page. README.md tells how to add a panel."""

from collections.abc import Mapping

Json = Mapping[str, object]


class Refusal(Exception):
    """Raised when a panel cannot do what the page asked for. The page shows the exception's
    text."""


class Panel:
    """The base class of all panels. The server calls its methods from several threads, and only for
    a page that has the demo's secret."""

    def __init__(self, name: str) -> None:
        self.name = name  # the page loads page/panels/NAME.js

    def state(self) -> Json:
        """Returns the data that the panel shows. The page asks for it about twice a second."""
        return {}

    def act(self, action: str, arguments: Json) -> None:
        """Performs an action that the page requested with demo.act()."""
        raise Refusal(f"the {self.name} panel has no action '{action}'")

    def picture(self, name: str) -> bytes | None:
        """Returns the PNG that the page asked for with demo.picture(), or None if there is none."""
        return None
