"""Puts a speech model into a new folder, in the format that the server loads.

Usage: fetch_model.py SOURCE FOLDER

SOURCE is a folder, or a model's name on Hugging Face. This script runs in the server's Python
environment. CTranslate2's own converter needs PyTorch, which takes several gigabytes, so this
script hands Whisper's weights to CTranslate2 directly.
"""
# The lint does not have the server's libraries.
# mypy: disable-error-code="import"
import json
import os
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import numpy
from ctranslate2.specs import WhisperSpec
from huggingface_hub import constants, get_hf_file_metadata, hf_hub_url, snapshot_download
from safetensors.numpy import load_file
from tokenizers import Tokenizer

TESTED_REVISIONS = {'openai/whisper-base': 'e37978b90ca9030d5170a5c07aadb050351a65bb',
                    'openai/whisper-small': '973afd24965f72e36ca33b3055d56a652f456b4d'}
WEIGHT_FILES = ['model.safetensors', 'model.bin', 'model.pt']
# Only these files are downloaded, because a model repository may hold the same weights in several
# other formats.
NEEDED_FILES = [*WEIGHT_FILES, '*.json', '*.txt', '*.yaml', '*.mvn', '*.model', 'README.md',
                'LICENSE*']


class Weights:
    """The arrays of a safetensors file whose names begin with a prefix."""

    def __init__(self, arrays: dict[str, Any], prefix: str) -> None:
        self.arrays, self.prefix = arrays, prefix

    def below(self, name: str) -> 'Weights':
        return Weights(self.arrays, f'{self.prefix}{name}.')

    def get(self, name: str) -> Any:
        if name == 'k_proj.bias':  # Whisper's attention has no bias for its key projection.
            return numpy.zeros_like(self.get('v_proj.bias'))
        return self.arrays[self.prefix + name].astype(numpy.float32)

    def fill_linear(self, spec: Any, *names: str) -> None:
        spec.weight = numpy.concatenate([self.get(f'{name}.weight') for name in names])
        spec.bias = numpy.concatenate([self.get(f'{name}.bias') for name in names])

    def fill_norm(self, spec: Any, name: str) -> None:
        spec.gamma, spec.beta = self.get(f'{name}.weight'), self.get(f'{name}.bias')

    def fill_attention(self, spec: Any, name: str, groups: list[str]) -> None:
        """Fills the weights of one attention block. Each entry of `groups` names the projections
        that CTranslate2 fuses into one linear layer, such as 'q k v'."""
        self.fill_norm(spec.layer_norm, f'{name}_layer_norm')
        for linear, group in zip(spec.linear, groups):
            self.below(name).fill_linear(linear, *(f'{part}_proj' for part in group.split()))

    def fill_layers(self, spec: Any) -> None:
        spec.position_encodings.encodings = self.get('embed_positions.weight')
        self.fill_norm(spec.layer_norm, 'layer_norm')
        for number, layer in enumerate(spec.layer):
            weights = self.below(f'layers.{number}')
            weights.fill_attention(layer.self_attention, 'self_attn', ['q k v', 'out'])
            if hasattr(layer, 'attention'):
                weights.fill_attention(layer.attention, 'encoder_attn', ['q', 'k v', 'out'])
            weights.fill_norm(layer.ffn.layer_norm, 'final_layer_norm')
            weights.fill_linear(layer.ffn.linear_0, 'fc1')
            weights.fill_linear(layer.ffn.linear_1, 'fc2')


def convert_whisper(source: Path, target: Path) -> None:
    config = json.loads((source / 'config.json').read_bytes())
    if config.get('model_type') != 'whisper':
        raise ValueError('it is not a Whisper model')
    generation = json.loads((source / 'generation_config.json').read_bytes())
    weights = Weights(load_file(source / 'model.safetensors'), 'model.')
    spec = WhisperSpec(config['encoder_layers'], config['encoder_attention_heads'],
                       config['decoder_layers'], config['decoder_attention_heads'])
    weights.fill_linear(spec.encoder.conv1, 'encoder.conv1')
    weights.fill_linear(spec.encoder.conv2, 'encoder.conv2')
    weights.below('encoder').fill_layers(spec.encoder)
    weights.below('decoder').fill_layers(spec.decoder)
    spec.decoder.embeddings.weight = weights.get('decoder.embed_tokens.weight')
    spec.decoder.projection.weight = spec.decoder.embeddings.weight
    spec.config.suppress_ids = generation['suppress_tokens']
    spec.config.suppress_ids_begin = generation['begin_suppress_tokens']
    spec.config.lang_ids = sorted(generation['lang_to_id'].values())
    tokenizer = Tokenizer.from_file(str(source / 'tokenizer.json'))
    # Older tokenizers lack the timestamp tokens at the end of the vocabulary, so placeholders fill
    # the gap.
    tokens = {number: token for token, number in tokenizer.get_vocab().items()}
    spec.register_vocabulary([tokens.get(number, f'<|{number}|>')
                              for number in range(config['vocab_size'])])
    spec.validate()
    spec.optimize(quantization='int8')
    target.mkdir()
    spec.save(str(target))
    for name in ('tokenizer.json', 'preprocessor_config.json'):
        shutil.copyfile(source / name, target / name)


def find_detour(name: str, mirror: str) -> str:
    """Returns a sentence for the error message if the mirror redirects the download of the weights
    to another host."""
    for file in WEIGHT_FILES:
        try:
            url = hf_hub_url(name, file, revision=TESTED_REVISIONS.get(name))
            host = urlsplit(get_hf_file_metadata(url).location).netloc
        # A failed look-up is normal, because a model has only one or two of the WEIGHT_FILES.
        except Exception:
            continue
        if host not in ('', urlsplit(mirror).netloc):
            return (f'The mirror sends the download of {file} on to {host}, '
                    'which may be out of reach. ')
    return ''


def download_model(name: str, scratch: str) -> Path:
    mirror = os.environ.get('HF_ENDPOINT')
    if mirror:
        # Xet, Hugging Face's transfer protocol, is turned off, because it would bypass the mirror
        # and fetch the weights from Hugging Face's own storage.
        constants.HF_HUB_DISABLE_XET = True
    # The timeout is capped at a day. Some environments set it to years, meaning no limit, and the
    # HTTP library then fails at once.
    constants.HF_HUB_ETAG_TIMEOUT = min(constants.HF_HUB_ETAG_TIMEOUT, 24 * 3600)
    try:
        return Path(snapshot_download(name, revision=TESTED_REVISIONS.get(name),
                                      allow_patterns=NEEDED_FILES, cache_dir=scratch))
    except Exception as error:
        raise OSError(f'{error}\n{find_detour(name, mirror) if mirror else ""}You can download the '
                      "model's files on another machine, copy them into a folder here, and use "
                      '--model FOLDER.') from error


def limit_threads(config: Path) -> None:
    """Sets the number of threads in a funasr model's configuration, unless it is set already. The
    speech recognition server does not pass --cpu-threads to funasr, which would use four threads on
    any machine."""
    text = config.read_text('utf-8')
    if not any(line.startswith('ncpu:') for line in text.splitlines()):
        threads = min(4, len(os.sched_getaffinity(0)))
        config.write_text(f'{text.rstrip()}\nncpu: {threads}\n', 'utf-8')


def fetch_model(name: str, target: Path) -> None:
    with tempfile.TemporaryDirectory(dir=target.parent) as scratch:
        source, new = Path(name), Path(scratch, 'model')
        if not source.is_dir():
            source = download_model(name, scratch)
        if (source / 'model.bin').exists() or (source / 'model.pt').exists():
            new.mkdir()
            for file in filter(Path.is_file, source.iterdir()):
                shutil.copyfile(file, new / file.name)
            if (new / 'model.pt').exists() and (new / 'config.yaml').exists():
                limit_threads(new / 'config.yaml')
        else:
            convert_whisper(source, new)
        new.rename(target)


if __name__ == '__main__':
    try:
        fetch_model(sys.argv[1], Path(sys.argv[2]))
    except Exception as error:  # The libraries' errors share no narrower class.
        sys.exit(f'cannot use the model {sys.argv[1]}: {error}')
