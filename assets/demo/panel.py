"""The server's half of one panel of the demo page. README.md tells how to add a panel."""

from collections.abc import Mapping

Json = Mapping[str, object]


class Refusal(Exception):
    """A panel cannot do what the page asked for. The page shows the text."""


class Panel:
    """The server calls these methods from several threads, and only for a page with the secret."""

    def __init__(self, name: str) -> None:
        self.name = name  # the page loads page/panels/NAME.js

    def state(self) -> Json:
        """What the panel shows. The page asks about twice a second."""
        return {}

    def act(self, action: str, arguments: Json) -> None:
        """Does what the page asked for with demo.act()."""
        raise Refusal(f"the {self.name} panel has no action '{action}'")

    def picture(self, name: str) -> bytes | None:
        """The PNG that the page asked for with demo.picture(), or None if there is none."""
        return None
