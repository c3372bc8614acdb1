"""Files that show visitors a thing on offer take its words from src/service/describe.

They may not read a text or the facts of such a thing from the content. The check knows a variable's
type from its declaration in the same function, and follows members such as `info->series`.
"""
import re
from collections.abc import Iterator

from tree import Source, Tree, check

FOLDERS = ("src/kiosk/layout", "src/kiosk/screens", "src/hub/public", "src/hub/web/posters",
           "src/service/public")

# The struct members that hold text for visitors, by struct.
WORDS = {
    "series": "name shown line facts",
    "session_info": "where",
    "session_plan": "where",
    "session_change": "why where",
    "service": "name line facts",
    "page": "name line",
    "page_section": "heading body",
    "notice": "title body open",
    "supply": "whom",
    "amenity": "name line",
    "station": "hours night_phone",
}
# The members that point to another of the structs in WORDS.
MEMBERS = {("session_info", "series"): "series", ("session_info", "user"): "series",
           ("session_plan", "series"): "series", ("supply", "article"): "amenity"}

# These files may read those members directly, because they show something other than the events,
# services and notices that service/describe covers. Each is given by the beginning of its path
# below src.
OTHERS = {
    "a visitor's own booking or request": (
        "kiosk/screens/tickets/", "hub/public/ticket/", "service/public/ticket.c",
        "kiosk/layout/booked.c", "kiosk/screens/booking/rebook.c", "kiosk/screens/forms/review.c",
        "kiosk/screens/home/repeats.c", "kiosk/screens/riders/reports.c",
        "kiosk/screens/riders/present.c", "kiosk/screens/booking/own_arrival.c",
        "hub/public/report/pages.c"),
    "pages and slips for staff": (
        "kiosk/screens/staff/", "kiosk/screens/order_slips/", "kiosk/screens/lending/receipts.c",
        "service/public/station_pages.c"),
    "walls, teams and offers, which take only their title from a page": (
        "kiosk/screens/wall/", "hub/public/station/walls.c", "kiosk/screens/teams/",
        "kiosk/screens/matching/"),
}

DECLARATION = re.compile(r"\bstruct (\w+) \*?(?:const )?(\w+)")
CHAIN = re.compile(r"(?<![\w.>])(\w+)((?:(?:->|\.)\w+)+)")


def find_word(kind: str | None, members: list[str]) -> str | None:
    for member in members:
        if member in WORDS.get(kind or "", "").split():
            return f"{kind}.{member}"
        kind = MEMBERS.get((kind or "", member))
    return None


def find_reads(source: Source) -> Iterator[str]:
    kinds: dict[str, str] = {}
    for number, line in enumerate(source.bare.split("\n"), 1):
        kinds = {} if line == "}" else kinds
        kinds.update((name, kind) for kind, name in DECLARATION.findall(line))
        for name, chain in CHAIN.findall(line):
            members = re.findall(r"\w+", chain)
            word = find_word(kinds.get(name), members)
            # A member named `session`, as in the kiosk's model, is taken to be a session_info.
            if word is None and "session" in members:
                word = find_word("session_info", members[members.index("session") + 1:])
            if word is not None:
                yield source.says(number, f"reads {word}; expected a function of service/describe")


@check("described",
       bad=[{"src/kiosk/screens/a.c": "void f(const struct notice *one)\n{\n    g(one->body);\n}"},
            {"src/hub/public/a.c": "void f(struct session_info info)\n{\n"
                                   "    g(info.series->facts.cost);\n}"},
            {"src/kiosk/layout/a.c": "void f(void)\n{\n    g(app->model.session.where);\n}"}],
       good=[{"src/kiosk/screens/a.c": "void f(const struct notice *one)\n{\n    g(one->id);\n}\n"
                                       "void h(struct description *one)\n{\n    g(one->title);\n}",
              "src/service/describe/a.c": "void f(struct notice *one)\n{\n    g(one->body);\n}"}])
def described(tree: Tree) -> list[str]:
    others = tuple("src/" + path for paths in OTHERS.values() for path in paths)
    return [problem for source in tree.c(*FOLDERS) if not source.path.startswith(others)
            for problem in find_reads(source)]
