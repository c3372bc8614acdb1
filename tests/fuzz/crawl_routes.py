"""Counts the rows of the staff web page's routing tables that requests have reached."""

import pathlib
import re

from paths import ROOT

HUB = pathlib.Path(ROOT, "src/hub")


class Routes:
    def __init__(self):
        headers = "".join(path.read_text("utf-8") for path in sorted(HUB.rglob("*.h")))
        self.macros = dict(re.findall(r'(?m)^#define (\w+) +((?:"[^"]*"|\w+| )+)', headers))
        rows = re.findall(r'(?m)^    \{(["A-Z][^,]*),\s+(\w+),\s+(\w+),\s+NAV_',
                          (HUB / "web/routes/routes.c").read_text("utf-8"))
        self.all = list(dict.fromkeys(
            method + " /counter" + self.expand(path) for path, *handlers in rows
            for method, handler in zip(("GET", "POST"), handlers)
            if handler not in ("NULL", "nullptr")))
        self.reached = set()

    def expand(self, text):
        return "".join(self.expand(self.macros[macro]) if macro else literal
                       for literal, macro in re.findall(r'"([^"]*)"|(\w+)', text))

    def find(self, method, target):
        asked = method + " " + target.partition("?")[0]
        return next((route for route in self.all
                     if route == asked or route[-1] == "*" and asked.startswith(route[:-1])), None)

    def describe(self):
        missed = [route for route in self.all if route not in self.reached]
        return "reached %d of %d routes; missed: %s" % (
            len(self.all) - len(missed), len(self.all), ", ".join(missed))
