"""Content for the benchmarks: photographs, daily events that show them, and other offers."""

import functools
import json
import pathlib
import subprocess

QUESTIONS = {
    "question": "有忌口吗？",
    "questions": [
        {"id": "size", "kind": "choice", "label": "穿多大的？",
         "options": [{"id": "small", "name": "小号"}, {"id": "large", "name": "大号"}]},
        {"id": "age", "kind": "number", "label": "几岁？", "min": 1, "max": 99}]}
NOTICES = 2
NAMES = ("邻里摄影展", "阳台种菜课", "旧物交换会", "手工香囊班")


@functools.cache
def make_photo(seed: int) -> bytes:
    """A JPEG file with the grain of a photograph, as large as the pictures that kiosks get."""
    return subprocess.run(["convert", "-size", "1600x1200", "-seed", str(seed + 1), "plasma:",
                           "-quality", "85", "jpg:-"], check=True, stdout=subprocess.PIPE).stdout


def write_events(folder: pathlib.Path, count: int, has_photos: bool = True, **more: object) -> None:
    """Adds the events pictured0, pictured1 and so on to a station's content files. Up to release
    0.9, an event could have no photo."""
    content: dict[str, list[dict[str, object]]] = {"series": [], "photos": []}
    for number in range(count):
        name = NAMES[number % len(NAMES)] + str(number // len(NAMES) or "")
        event = {"id": f"pictured{number}", "category": "learn", "icon": "users", "name": name,
                 "line": "街坊一起动手，材料都有", "whom": "所有人", "where": "一楼大厅",
                 "cost": "免费", "who": "志愿者", "repeat": {"every": "day"}, "starts": "11:00",
                 "ends": "12:00", "capacity": 30, "party_max": 2, **more}
        if has_photos:
            event["photo"] = f"photograph{number}"
            (folder / f"photograph{number}.jpg").write_bytes(make_photo(number))
            content["photos"].append(
                {"id": event["photo"], "name": name, "picture": f"photograph{number}.jpg"})
        content["series"].append(event)
    (folder / "pictured.yaml").write_text(json.dumps(content, ensure_ascii=False), "utf-8")


def write_offers(folder: pathlib.Path, scale: int) -> None:
    """Adds notices and free supplies to a station's content files, because a newly set up centre
    has none."""
    content = {
        "notices": [{"id": f"water{number}", "kind": "news", "title": f"{number + 1} 栋上午停水",
                     "body": "清洗水箱，8 点到 12 点停水。请提前存水。驿站有热水，欢迎来接。",
                     "from": "2027-01-08", "until": "2027-01-31"}
                    for number in range(NOTICES * scale)],
        "supplies": [{"id": f"gloves{number}", "icon": "glove", "name": f"防寒手套{number}",
                      "group": f"gloves{number}", "line": "在服务台旁的筐里", "count": 120, "unit": "副"}
                     for number in range(scale)]}
    (folder / "offers.yaml").write_text(json.dumps(content, ensure_ascii=False), "utf-8")
