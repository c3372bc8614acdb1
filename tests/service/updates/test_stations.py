"""Checks that an unedited station of each kind, made by each earlier release, ends after all
content updates with the same content for visitors as a new station with the same programmes.
record_stations.py describes the archived stations."""

import json
import pathlib
import re
import tarfile

import yaml

import stations

import ending
from plain_client import Client
from service.updates.old_stations import ARCHIVE, start_manager, take_all_updates
from stage import ROOT, StageTest
from system.upgrade.updating import read_content
from system.upgrade.users import expect, submit, text

RULES = yaml.safe_load(pathlib.Path(ROOT, "assets/setup/updates.yaml").read_text("utf-8"))
with tarfile.open(ARCHIVE) as recorded:
    STATIONS = sorted(name.removesuffix("/answers.json") for name in recorded.getnames()
                      if name.endswith("/answers.json"))


def read_objects(folder):
    """Returns the exported objects by SECTION/ID."""
    objects = {}
    for path in sorted(folder.rglob("*.yaml")):
        for section, entries in yaml.load(path.read_text("utf-8"), yaml.CBaseLoader).items():
            for entry in entries if isinstance(entries, list) else [entries]:
                objects[f"{section}/{entry['id']}"] = entry
    return objects


def list_programmes(objects):
    """Returns the ids of each programme's objects, by the programme's key."""
    return {one["programme"]: {name.split("/")[1] for name in one["objects"]}
            for name, one in objects.items() if name.startswith("origins/") and "objects" in one}


def select_told(objects):
    """Returns the content to compare. It leaves out the forms that the station does not offer, and
    the sections and fields that updates.yaml lists as each station's own."""
    declined = next(one.get("declines", []) for name, one in objects.items()
                    if name.startswith("station/"))
    told = {}
    for name, one in objects.items():
        section = name.split("/")[0]
        facts = RULES["facts"]["any"] + RULES["facts"].get(section, [])
        if section not in RULES["own"] and not (section == "requests" and one["id"] in declined):
            told[name] = {key: value for key, value in one.items() if key not in facts}
        if section == "menus":  # The order and the sizes of the tiles are the station's own.
            told[name]["items"] = {tile["id"]: {**tile, "size": ""} for tile in one["items"]}
    return told


def flatten(value, path=""):
    """Yields each text with its path. An entry of a list is named by its id if it has one."""
    if isinstance(value, dict):
        for key, member in value.items():
            yield from flatten(member, f"{path}.{key}" if path else key)
    elif isinstance(value, list) and all(isinstance(entry, str) for entry in value):
        yield path, sorted(value)
    elif isinstance(value, list):
        names = [entry.get("id", str(i)) for i, entry in enumerate(value)]
        yield path + " (order)", names
        yield from flatten(dict(zip(names, value)), path)
    else:
        yield path, value


def drop_links(value, ids):
    """Returns the value without the entries that name one of these objects."""
    def links(entry):
        words = entry.values() if isinstance(entry, dict) else [entry]
        return any(isinstance(word, str) and word in ids for word in words)
    if isinstance(value, dict):
        return {key: drop_links(entry, ids) for key, entry in value.items() if not links(entry)}
    if isinstance(value, list):
        return [drop_links(entry, ids) for entry in value if not links(entry)]
    return value


def list_differences(updated, new):
    """Returns a line for each difference between an updated old station and a new one. Two sets of
    objects are ignored, with the links to them: those of a programme that today's wizard adds
    without a choice, and the report that older wizards gave to every kind of station."""
    had, has = list_programmes(updated), list_programmes(new)
    added = set().union(*has.values()) - set().union(*(has.get(key, ()) for key in had))
    added |= had.get("always", set()) - set().union(*has.values())
    updated, new = (drop_links(select_told(one), added) for one in (updated, new))
    lines = []
    for name in sorted(updated.keys() | new.keys()):
        if name not in updated or name not in new:
            lines.append(f"{name}: only the {'new' if name in new else 'updated'} station has it")
            continue
        ours, theirs = dict(flatten(updated[name])), dict(flatten(new[name]))
        lines += [f"{name} {path}: the updated station has {ours.get(path)!r}, "
                  f"the new one has {theirs.get(path)!r}"
                  for path in ours | theirs if ours.get(path) != theirs.get(path)]
    return lines


class SameProgrammes(Client):
    """Ticks exactly these programmes in the wizard's last step."""

    programmes = ()

    def submit(self, form, values):
        if any(name.startswith("f.take.") for name in values):
            values = {name: value for name, value in values.items()
                      if not re.fullmatch(r"f\.take\.\w+\..+", name)}
            values |= {"f.take." + key: "1" for key in self.programmes}
        return super().submit(form, values)


class StationsTest(StageTest):
    def unpack(self, name):
        with tarfile.open(ARCHIVE) as archive:
            for member in archive:
                if member.isfile() and member.name.startswith(name + "/"):
                    path = pathlib.Path(self.stage.folder, member.name)
                    path.parent.mkdir(parents=True, exist_ok=True)
                    path.write_bytes(archive.extractfile(member).read())
        return pathlib.Path(self.stage.folder, name)

    def make_new(self, old):
        own = stations.start_empty_hub(self.stage)
        client = SameProgrammes(own.hub.port)
        client.programmes = list_programmes(read_objects(old / "content"))
        client.sign_in(own.manager)
        answers = stations.Answers(**json.loads((old / "answers.json").read_text("utf-8")))
        own.id = stations.answer_wizard(client, answers)
        return read_objects(pathlib.Path(own.export()))

    def check_station(self, name):
        old = self.unpack(name)
        self.assertEqual(take_all_updates(self.stage, old / "content", old / "updated"), [],
                         "these updates were left out or are still waiting")
        updated = read_objects(old / "updated")
        self.assertTrue([one for one in updated.values() if "replaces" in one], "it has no copies")
        # Older wizards installed the page "phone-lessons" unasked. A station may use it, so no
        # update removes it.
        differences = [line for line in list_differences(updated, self.make_new(old))
                       if not line.endswith("-phone-lessons: only the updated station has it")]
        if differences:
            self.fail(f"after all updates, {name} differs from a new station in "
                      f"{len(differences)} places. Either the update is at fault, or the key is "
                      "one of the facts in updates.yaml:\n" + "\n".join(differences))

    def read_light(self, manager):
        """Returns the shared form for street lights, and the station's copy of it."""
        content = read_content(manager.hub)
        copy, = (one for one in content.values() if one.get("replaces") == "street-light")
        return content["request/street-light"], copy

    def test_one_update_changes_the_copy_and_its_original(self):
        manager = start_manager(self.stage, self.unpack("980583e1/centre") / "content")
        before = self.read_light(manager)
        manager.edit_form(before[1]["id"], {"f.cost": "本站不收钱"})
        self.assertEqual({key for key in manager.list_waiting() if key.endswith(".street-light")},
                         {"request.street-light"})
        page = expect(manager.open("request.street-light"), "共用的原表")
        self.assertNotIn("两边都改了", text(page))
        made = manager.take(page)
        shared, copy = self.read_light(manager)
        self.assertNotEqual(copy["name"], before[1]["name"])
        self.assertEqual(copy["name"], shared["name"])
        self.assertEqual(copy["cost"], "本站不收钱")
        self.assertNotIn("hours", [one["within"]["unit"] for one in copy["urgencies"]])
        self.assertFalse([key for key in manager.list_waiting() if key.endswith(".street-light")])
        manager.take_back(made)
        self.assertEqual([one["name"] for one in self.read_light(manager)],
                         [one["name"] for one in before])

    def test_an_edited_page_of_benefits_outlasts_the_errands(self):
        folder = self.unpack("e2723c1e/point") / "content"
        pages, = folder.glob("*/pages.yaml")
        pages.write_text(pages.read_text("utf-8").replace("老楼装电梯", "本村装电梯"), "utf-8")
        manager = start_manager(self.stage, folder)
        manager.take(expect(manager.open("errands"), "两边都改了"))
        self.assertNotIn("errands", manager.list_waiting())
        content = read_content(manager.hub)
        self.assertIn("本村装电梯", str(content[f"page/{manager.station}-policies"]))
        self.assertIn(f"page/{manager.station}-id-card", content)

    def test_an_own_tile_keeps_the_page_of_benefits_and_not_the_errands_away(self):
        folder = self.unpack("e2723c1e/point") / "content"
        path, = folder.glob("*/menus.yaml")
        file = yaml.safe_load(path.read_text("utf-8"))
        page = path.parent.name + "-policies"
        file["menus"][0]["items"].append(
            {"id": "ours", "icon": "doc", "name": "本站的", "target": "page", "ref": page})
        path.write_text(yaml.safe_dump(file, allow_unicode=True), "utf-8")
        manager = start_manager(self.stage, folder)
        manager.take(manager.open("errands"))
        self.assertLessEqual({"page/" + page, f"page/{manager.station}-id-card"},
                             read_content(manager.hub).keys())

    def add_for_free(self, manager, programme):
        """Adds the programme, and answers 免费 to its question about the cost."""
        page = manager.client.get("/counter/programmes/" + programme)
        facts = {"cost": "免费", "days": "thu", "hours": "9:00-11:00", "where": "大厅"}
        self.assertIn(f'name="f.{programme}.cost"', text(page))
        if 'class="ask"' in text(page):
            page = submit(manager.client, page, 'class="ask"',
                          {f"f.{programme}.{key}": fact for key, fact in facts.items()})
        else:
            page = submit(manager.client, page, 'class="adopt"',
                          {f"f.{programme}.cost": facts["cost"], "look": "1"})
        manager.publish(submit(manager.client, page, 'class="adopt"'))

    def test_a_later_programme_that_is_free_needs_no_update(self):
        manager = start_manager(self.stage, self.unpack("e2723c1e/point") / "content")
        waiting = manager.list_waiting()
        self.assertIn("request.appointment", waiting)
        # Adding these programmes must not change the list of pending updates. Mediation uses the
        # station's old appointment form, whose update must stay pending.
        for programme in ("services.haircut", "services.haircut-home", "services.mediation"):
            self.add_for_free(manager, programme)
            self.assertEqual(manager.list_waiting(), waiting, programme)
        content = read_content(manager.hub)
        self.assertEqual(content[f"series/{manager.station}-haircut-day"]["cost"]["zh"], "免费")

    def test_an_old_form_keeps_its_update_when_its_service_is_added_again(self):
        folder = self.unpack("e2723c1e/centre") / "content"
        path, = folder.glob("*/services.yaml")
        file = yaml.safe_load(path.read_text("utf-8"))
        file["services"] = [one for one in file["services"]
                            if not one["id"].endswith("-lend-a-hand")]
        path.write_text(yaml.safe_dump(file, allow_unicode=True), "utf-8")
        manager = start_manager(self.stage, folder)
        page = manager.client.get("/counter/programmes/services.lend-a-hand")
        manager.publish(submit(manager.client, page, 'class="adopt"'))
        self.assertIn(f"service/{manager.station}-lend-a-hand", read_content(manager.hub))
        self.assertIn("request.small-help", manager.list_waiting())

    def test_declining_covers_the_original(self):
        manager = start_manager(self.stage, self.unpack("980583e1/centre") / "content")
        before = self.read_light(manager)
        manager.send(manager.open("request.street-light"), {"decline": "1"})
        manager.take_all()
        self.assertEqual(manager.list_waiting(), set())
        self.assertEqual(self.read_light(manager), before)


for station in STATIONS:
    setattr(StationsTest, "test_" + re.sub(r"\W", "_", station),
            lambda self, name=station: self.check_station(name))

if __name__ == "__main__":
    ending.main()
