"""Gives the demo the errand guide that the wizard gives to a new station."""

import json
from pathlib import Path

import yaml

from yaml_file import YamlFile

SHIPPED = Path(__file__).resolve().parents[1] / "setup/errands.yaml"


def add_shipped(station_folder: Path) -> None:
    """An errand that the example's staff have checked keeps their words and their questions."""
    pages = yaml.load(SHIPPED.read_text(encoding="utf-8"), yaml.CSafeLoader)["pages"]
    shipped = {page["id"]: page for page in pages}
    own = YamlFile(station_folder / "pages.yaml")
    for page in own.root.items("pages"):
        namesake = shipped.pop(page["id"].text, None)
        if namesake is not None and "card" in page and "checked" not in page["card"]:
            own.replace(page["card"], json.dumps(namesake["card"], ensure_ascii=False))
    own.save()
    # Only the wizard reads `with`, and empty values, which take a key of the example away.
    others = [{key: value for key, value in page.items() if key != "with" and value != ""}
              for page in shipped.values()]
    text = yaml.dump({"pages": others}, Dumper=yaml.CSafeDumper, allow_unicode=True,
                     sort_keys=False, width=1000)
    (station_folder / "shipped-errands.yaml").write_text(text, encoding="utf-8")
