"""A kiosk whose microphone is a file, and a Wyoming server whose answers the test chooses."""

import array
import contextlib
import json
import math
import pathlib
import queue
import random
import socketserver
import threading

from paths import ROOT
from stage import PATIENCE_S

RATE_HZ = 16000
EXAMPLE = str(pathlib.Path(ROOT, "kiosk-config"))


def make_syllables(seconds, amplitude=8000):
    """Returns 16-bit samples of a tone that swells twice a second, like spoken syllables."""
    half = RATE_HZ // 2
    return array.array("h", (round(amplitude * math.sin(i / 5) * math.sin(math.pi * i / half) ** 2)
                             for i in range(half))).tobytes() * (2 * seconds)


def make_hiss(seconds):
    """Returns the faint noise of an audio input with no microphone plugged in."""
    dice = random.Random(1)
    return array.array("h", (round(dice.gauss(0, 40)) for _ in range(RATE_HZ))).tobytes() * seconds


def start_kiosk(stage, uri, delay_ms=16, env=None):
    """Starts a kiosk with the speech recogniser at `uri`. Each recording reads the file
    kiosk.microphone from its start, and then zeros. With a delay of 64 ms it does so in real
    time."""
    microphone = pathlib.Path(stage.folder, "microphone.pcm")
    microphone.write_bytes(make_syllables(1))
    kiosk = stage.start_kiosk(content=EXAMPLE, options=["--recogniser", uri], env={
        **(env or {}), "SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILEIN": str(microphone),
        "SDL_DISKAUDIOFILE": "/dev/null", "SDL_DISKAUDIODELAY": str(delay_ms)})
    kiosk.microphone = microphone
    kiosk.wait(lambda tree: tree.has("home.listen"), "the recogniser")
    return kiosk


def has_outcome(tree):
    return tree.screen == "listen" and not tree.has("listen.stop") and "还在帮您找" not in tree.text()


def wait_for_outcome(kiosk):
    return kiosk.wait(has_outcome, "the outcome of listening")


def make_event(kind, **data):
    body = json.dumps(data).encode()
    return json.dumps({"type": kind, "data_length": len(body)}).encode() + b"\n" + body


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        sound = b""
        with contextlib.suppress(ConnectionError, queue.Empty):
            for line in self.rfile:
                event = json.loads(line)
                sound += self.rfile.read(event["payload_length"])
                if event["type"] == "describe" and not self.server.is_dead:
                    self.wfile.write(make_event("info", asr=[{"name": "test"}]))
                elif event["type"] == "audio-stop":
                    reply = queue.Queue()
                    self.server.questions.put((sound, reply.put))
                    answer = reply.get(timeout=PATIENCE_S)
                    self.wfile.write(make_event("transcript", text=answer)
                                     if isinstance(answer, str) else answer)
                if event["type"] in ("describe", "audio-stop"):
                    return


class Recogniser(socketserver.ThreadingTCPServer):
    daemon_threads = True
    is_dead = False

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.uri = "tcp://127.0.0.1:%d" % self.server_address[1]
        self.questions = queue.Queue()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def take(self):
        """Waits for the kiosk's next recording. Returns it, and a function that sends the server's
        reply: a transcript, or raw bytes."""
        return self.questions.get(timeout=PATIENCE_S)
