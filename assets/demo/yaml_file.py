"""Changes values in a YAML file and leaves the rest, including its comments, as it is."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import yaml


class Value:
    """A value in a YAML file, with its position in the file's text."""

    def __init__(self, node: yaml.Node) -> None:
        self.node = node

    def get(self, key: str) -> "Value | None":
        if isinstance(self.node, yaml.MappingNode):
            for name, value in self.node.value:
                if name.value == key:
                    return Value(value)
        return None

    def __contains__(self, key: str) -> bool:
        return self.get(key) is not None

    def __getitem__(self, key: str) -> "Value":
        value = self.get(key)
        if value is None:
            raise ValueError(f"{self.place}: the key '{key}' is missing")
        return value

    def items(self, key: str) -> Iterator["Value"]:
        """Yields the entries of the list under the key, or nothing if there is no such list."""
        value = self.get(key)
        if value is not None and isinstance(value.node, yaml.SequenceNode):
            yield from map(Value, value.node.value)

    @property
    def place(self) -> str:
        return f"{self.node.start_mark.name}:{self.node.start_mark.line + 1}"

    @property
    def text(self) -> str:
        return str(self.node.value)

    @property
    def day(self) -> date:
        try:
            return date.fromisoformat(self.text)
        except ValueError:
            raise ValueError(f"{self.place}: write the date as YYYY-MM-DD") from None

    @property
    def end(self) -> int:
        """Returns the position at which the value's text ends. The parser's own end mark is not
        used for a block, because it includes the comments after the block."""
        node = self.node
        while isinstance(node, yaml.CollectionNode) and not node.flow_style:
            node = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
        return int(node.end_mark.index)


class YamlFile:
    """Edits a YAML file: collects text replacements, and writes them all in save()."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.text = path.read_text(encoding="utf-8")
        # The file is parsed with libyaml, as in the kiosk and the hub, because libyaml accepts more
        # than the pure Python parser.
        with path.open(encoding="utf-8") as stream:
            root = yaml.CSafeLoader(stream).get_single_node()
        if root is None:
            raise ValueError(f"{path} is empty")
        self.root = Value(root)
        self.edits: list[tuple[int, int, str]] = []

    def source(self, value: Value) -> str:
        return self.text[value.node.start_mark.index:value.end]

    def replace(self, value: Value, text: object) -> None:
        self.edits.append((value.node.start_mark.index, value.end, str(text)))

    def replace_list(self, value: Value, entries: list[str]) -> None:
        """Replaces a YAML list with these entries, keeping its style: one entry a line, or all in
        brackets."""
        if isinstance(value.node, yaml.SequenceNode) and not value.node.flow_style:
            indent = "\n" + " " * value.node.start_mark.column
            self.replace(value, indent.join(f"- {entry}" for entry in entries))
        else:
            self.replace(value, f"[{', '.join(entries)}]")

    def save(self) -> None:
        text = self.text
        for start, end, new in sorted(self.edits, reverse=True):
            text = text[:start] + new + text[end:]
        self.path.write_text(text, encoding="utf-8")
