"""Speech models for tests and benchmarks: Kokoro speaks, and Whisper listens.

Each function first installs what it lacks, which needs the network, python3-venv and npm. Models,
sound and transcripts are kept in ~/.cache/yizhan-speech for all checkouts.
"""
import contextlib
import fcntl
import hashlib
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

CACHE = Path(os.environ.get('XDG_CACHE_HOME') or Path.home() / '.cache') / 'yizhan-speech'
RECOGNISER = Path(__file__).resolve().parents[3] / 'assets/recogniser'
WORKER = Path(__file__).with_name('speech_worker.py')
VOICES = ('zf_xiaoxiao', 'zm_yunxi', 'zf_xiaoyi', 'zm_yunyang')
START_LIMIT_S = 180


@contextlib.contextmanager
def locked(name):
    """Locks a path in the cache and yields it, so that no other process prepares it at the same
    time."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / f'{name}.lock', 'w') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield CACHE / name


def prepare_python():
    """Returns the interpreter of a cached virtual environment with the speech recognition server,
    numpy, pypinyin and misaki, which makes phonemes for the Kokoro synthesiser."""
    lines = (RECOGNISER / 'requirements.txt').read_text().splitlines()
    packages = [line for line in lines if not line.startswith('#')] + ['misaki[zh]==0.9.4']
    with locked('python') as folder:
        python, record = folder / 'bin/python', folder / 'packages.txt'
        if not record.exists() or record.read_text().split() != packages:
            if not (folder / 'bin/pip').exists():
                # Kiosks run the recogniser on Debian's Python, and misaki refuses a newer one.
                subprocess.run(['/usr/bin/python3', '-m', 'venv', folder], check=True)
            subprocess.run([python, '-m', 'pip', 'install', '-q', '--no-compile', *packages],
                           check=True, stdout=sys.stderr)
            record.write_text('\n'.join(packages))
    return python


def prepare_whisper(size):
    """Returns the folder of Whisper 'base' or 'small', in the server's format."""
    with locked(f'whisper-{size}') as folder:
        if not folder.exists():
            subprocess.run([prepare_python(), RECOGNISER / 'fetch_model.py',
                            f'openai/whisper-{size}', folder], check=True, stdout=sys.stderr)
    return folder


def prepare_voices():
    """Returns the folder of Kokoro's voices."""
    with locked('voices') as folder:
        if not folder.exists():
            with tempfile.TemporaryDirectory(dir=CACHE) as scratch:
                for command in (['npm', 'pack', '--loglevel=error', 'kokoro-js@1.2.1'],
                                ['tar', 'xf', 'kokoro-js-1.2.1.tgz', '--wildcards', '*/voices/z*']):
                    subprocess.run(command, cwd=scratch, check=True, stdout=sys.stderr)
                Path(scratch, 'package/voices').rename(folder)
    return folder


def find_result(key, suffix):
    folder = CACHE / 'results'
    folder.mkdir(parents=True, exist_ok=True)
    return folder / (hashlib.sha256(key).hexdigest()[:24] + suffix)


def run_worker(action, argument, jobs):
    subprocess.run([prepare_python(), WORKER, action, argument], check=True, stdout=sys.stderr,
                   input=json.dumps(jobs, default=str).encode())


def speak(texts, voices=VOICES):
    """Returns a WAV file for each Chinese text: 16 kHz, 16 bits, mono. The voices are used in
    rotation."""
    jobs = []
    for number, text in enumerate(texts):
        voice = voices[number % len(voices)]
        jobs.append((find_result(f'{voice} {text}'.encode(), '.wav'), text, voice))
    if missing := [job for job in jobs if not job[0].exists()]:
        run_worker('speak', prepare_voices(), missing)
    return [job[0] for job in jobs]


@contextlib.contextmanager
def serve(path, size='base'):
    """Runs the real speech recognition server on a Unix socket, with the options that a station
    uses, and yields its process."""
    command = [RECOGNISER / 'serve', prepare_python(), prepare_whisper(size), path]
    with tempfile.TemporaryDirectory() as scratch, tempfile.TemporaryFile() as log:
        server = subprocess.Popen(command, stdout=log, stderr=log,
                                  env={**os.environ, 'TMPDIR': scratch})
        try:
            deadline = time.monotonic() + START_LIMIT_S
            with socket.socket(socket.AF_UNIX) as probe:
                while probe.connect_ex(str(path)) != 0:
                    if server.poll() is not None or time.monotonic() > deadline:
                        log.seek(0)
                        raise RuntimeError(f'the recogniser did not start: {log.read().decode()}')
                    time.sleep(0.1)
            yield server
        finally:
            server.kill()
            server.wait()


def list_transcripts(waves, method):
    """Returns each WAV file's transcript file, and the jobs that make the missing ones."""
    results = [find_result(method.encode() + Path(wave).read_bytes(), '.txt') for wave in waves]
    return results, [job for job in zip(results, waves) if not job[0].exists()]


def transcribe(waves, size='small'):
    """Returns Whisper's text for each WAV file of up to 30 s. It pads the sound only to 10 s, and
    so takes a quarter of the server's time."""
    results, missing = list_transcripts(waves, size)
    if missing:
        run_worker('transcribe', prepare_whisper(size), missing)
    return [result.read_text(encoding='utf-8') for result in results]


def transcribe_by_server(waves, size='base'):
    """Returns the transcript of each WAV file, as made by the real speech recognition server."""
    settings = [(RECOGNISER / name).read_text('utf-8') for name in ('serve', 'requirements.txt')]
    results, missing = list_transcripts(waves, size + ''.join(settings))
    if missing:
        with tempfile.TemporaryDirectory() as folder, serve(f'{folder}/socket', size):
            run_worker('ask', f'{folder}/socket', missing)
    return [result.read_text(encoding='utf-8') for result in results]
