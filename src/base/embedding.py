"""Lets a generator of C put bytes into the program with #embed."""
import hashlib
from pathlib import Path


def embed(source: Path, name: str, data: bytes) -> str:
    """Writes the data beside the generated source, and returns an initialiser for an array of
    unsigned char. Its checksum changes the source too, because ccache does not follow #embed."""
    file = f"{source.stem}.{name}.bin"
    source.with_name(file).write_bytes(data)
    return f'{{\n#embed "{file}" /* {hashlib.sha256(data).hexdigest()} */\n}}'
