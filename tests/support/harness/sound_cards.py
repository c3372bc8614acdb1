"""Sound inputs for the real ALSA library and SDL. Each reads a pipe that is fed in real time."""

import contextlib
import os
import pathlib
import threading

BLOCK, BLOCK_S = 2048, 0.064

# SDL lists the names that begin with "hw:". ALSA reads the rest of such a name as an argument.
CONFIGURATION = """
pcm.default { type asym playback.pcm { type null } capture.pcm "hw:0" }
pcm.hw {
    @args [ CARD ]
    @args.CARD { type string default 0 }
    type file
    slave.pcm { type null }
    file "/dev/null"
    infile { @func concat strings [ "%s/card" $CARD ] }
    hint.description { @func refer name { @func concat strings [ "names.card" $CARD ] } }
}
"""


class SoundCards:
    """`sounds` maps each simulated sound card's name to the sound that it repeats. The first card
    is the default."""

    def __init__(self, folder, sounds):
        configuration = pathlib.Path(folder, "alsa.conf")
        text, self._cards = CONFIGURATION % folder, []
        for number, (name, sound) in enumerate(sounds.items()):
            os.mkfifo(f"{folder}/card{number}")
            pipe = os.open(f"{folder}/card{number}", os.O_RDWR | os.O_NONBLOCK)
            self._cards.append((pipe, sound))
            text += f'names.card{number} "{name}"\npcm."hw:{number}" {{ type null }}\n'
        configuration.write_text(text, "utf-8")
        self.env = {"SDL_AUDIODRIVER": "alsa", "ALSA_CONFIG_PATH": str(configuration)}
        self._is_over = threading.Event()
        self._thread = threading.Thread(target=self._feed, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._is_over.set()
        self._thread.join()
        for pipe, _sound in self._cards:
            os.close(pipe)

    def _feed(self):
        sent = 0
        while not self._is_over.wait(BLOCK_S):
            for pipe, sound in self._cards:
                at = sent % (len(sound) // BLOCK) * BLOCK
                with contextlib.suppress(BlockingIOError):
                    os.write(pipe, sound[at:at + BLOCK])
            sent += 1
