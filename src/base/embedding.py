"""Lets a generator of C put bytes into the program with #embed."""
import hashlib
from pathlib import Path


def embed(source: Path, name: str, data: bytes) -> str:
    """Writes the data beside the generated source, and returns an initialiser for an array of
    unsigned char. The initialiser includes the data's checksum, because ccache does not notice
    changes to a file in #embed."""
    file = f"{source.stem}.{name}.bin"
    source.with_name(file).write_bytes(data)
    return f'{{\n#embed "{file}" /* {hashlib.sha256(data).hexdigest()} */\n}}'
