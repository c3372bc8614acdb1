"""The benchmark `speech`. Each of its PARTS returns a table in Markdown and its figures."""
import json
import re
import statistics
import subprocess
import time
from pathlib import Path

import speech_listen
import speech_models
import speech_search
from stage import BIN, PATIENCE_S, Stage, wait_until

VOICES = {"recorded": {}, "espeak": {"YIZHAN_SYLLABLES": "/nonexistent"}}
STARTS, LATER_TOUCHES = 7, 1
SPOKEN_BYTES = 3 * 2 * 22050
ROWS = (("rate", "syllables a second, with pauses", "{:.1f}", "≥ 3"),
        ("quiet", "wrong syllables in 40 sentences", "{:.1%}", "≤ 4%"),
        ("talk", "the same with six talkers 10 dB below", "{:.1%}", "≤ 12%"),
        ("numbers", "six-digit numbers heard exactly", "{} of 20", "≥ 19"),
        ("first_ms", "touch to sound, first after a start", "{:.0f} ms", "eSpeak's + 30 ms"),
        ("later_ms", "touch to sound, later", "{:.0f} ms", "eSpeak's + 30 ms"),
        ("pss_mb", "memory (PSS) while speaking", "{:.1f} MB", "eSpeak's + 10 MB"))


def time_touch(kiosk, sound):
    """Taps the read-aloud button, and returns the milliseconds until sound appears in the file
    `sound`, which stands in for the loudspeaker."""
    centre = kiosk.settled().node("nav.speak").centre
    sound.unlink(missing_ok=True)
    kiosk.display.hand.press(*centre)
    began = time.monotonic()
    kiosk.display.hand.release()
    while not sound.exists() or not sound.read_bytes().strip(b"\0"):
        if time.monotonic() > began + PATIENCE_S:
            raise SystemExit("the kiosk made no sound")
        time.sleep(0.002)
    return (time.monotonic() - began) * 1000


def measure_start(env):
    with Stage() as stage:
        sound = Path(stage.folder, "sound.pcm")
        # Write an audio buffer every 5 ms. The default of 46 ms would hide the difference that is
        # measured.
        kiosk = stage.start_kiosk(hub=None, env={
            "SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILE": str(sound), "SDL_DISKAUDIODELAY": "5",
            **env})
        kiosk.wait_quiet()
        times, sizes = [], []
        for _ in range(1 + LATER_TOUCHES):
            times.append(time_touch(kiosk, sound))
            wait_until(lambda: sound.stat().st_size > SPOKEN_BYTES, "three seconds of speech")
            memory = Path(f"/proc/{kiosk.process.pid}/smaps_rollup").read_text()
            sizes.append(int(re.search(r"Pss: +(\d+)", memory)[1]) / 1024)
            kiosk.wait(lambda tree: not tree.speech["speaking"], "the end of the text")
            if kiosk.settled().node("nav.speak").name != "读出":
                kiosk.tap("nav.speak")
    return {"first_ms": times[0], "later_ms": statistics.median(times[1:]), "pss_mb": max(sizes)}


def measure_voices():
    figures = json.loads(subprocess.check_output([
        speech_models.prepare_python(), Path(__file__).with_name("speech_clarity.py"),
        Path(BIN, "yizhan-kiosk")]))
    starts = [{name: measure_start(env) for name, env in VOICES.items()} for _ in range(STARTS)]
    for name in VOICES:
        for key in starts[0][name]:
            figures[name][key] = statistics.median(start[name][key] for start in starts)
    text = ("\nThe Mandarin voice. The listener is a model, Whisper-small.\n\n"
            "| | built-in voice | eSpeak | goal |\n|---|---:|---:|---|\n")
    for key, title, form, goal in ROWS:
        cells = " | ".join(form.format(figures[name][key]) for name in VOICES)
        text += f"| {title} | {cells} | {goal} |\n"
    return text, figures


def measure_results():
    times = speech_listen.measure_own_time()
    median, slowest = statistics.median(times), max(times)
    return (f"From the transcript to the results: {median:.0f} ms, and {slowest:.0f} ms at most.\n",
            {"median_ms": median, "slowest_ms": slowest})


PARTS = {"voice": measure_voices, "search": speech_search.measure, "results": measure_results}


def measure():
    results = {name: part() for name, part in PARTS.items()}
    return ("\n".join(text for text, _ in results.values()),
            {name: figures for name, (_, figures) in results.items()})
