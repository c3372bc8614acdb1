"""Checks that kiosk screens show the service desk's phone number only through desk_phone_say, which
adds whether that phone is answered at present."""
import re

from tree import check

# These screens are exempt: they choose between several phone numbers, and check for themselves
# whether each is answered.
EMERGENCY_SCREENS = re.compile(r"src/kiosk/screens/(emergency/|browse/crisis_panel)")


@check("bare_phone",
       bad=[{"src/kiosk/screens/browse/a.c": "f(desk_phone(canvas->app).number);"}],
       good=[{"src/kiosk/screens/browse/a.c": "f(desk_phone_say(canvas, NULL));",
              "src/kiosk/screens/emergency/a.c": "f(desk_phone(app).number);"}])
def bare_phone(tree):
    return [source.says(line, "this number may be unanswered; expected desk_phone_say")
            for source in tree.c("src/kiosk/screens") if not EMERGENCY_SCREENS.match(source.path)
            for line, _ in source.find(r"\bdesk_phone\([^()]*\)\s*\.number", source.code)]
