"""How well Whisper-small understands the built-in voice and eSpeak. speech.py runs this script in
the models' Python.

    speech_clarity.py KIOSK [SENTENCES]     prints the figures as JSON

Tune the voice on a file of other sentences, so that the reported figures stay a fair test.
"""
import io
import json
import os
import random
import re
import subprocess
import sys
import tempfile
import wave
from pathlib import Path

import cn2an
import numpy
import pypinyin

import speech_models
from speech import VOICES
from stage import ROOT

SENTENCES = Path(__file__).with_name("speech_sentences.txt")
RATE, TALK_DB, NUMBERS = 22050, -10, 20
TALK = {"zf_xiaoxiao": "昨天菜市场的西红柿又涨价了我只买了两斤。",
        "zm_yunxi": "这场球踢到最后才分出输赢真是急死人。",
        "zf_xiaoyi": "孙女放寒假要回来住我得把被子晒一晒。",
        "zm_yunyang": "听说河边那条路修好了坐车方便多了。",
        "zf_xiaobei": "你这件毛衣颜色真好看是自己织的吧。",
        "zm_yunjian": "等天气暖和了咱们约上老张去钓鱼。"}


def read_wave(data):
    with wave.open(io.BytesIO(data)) as file:
        sound = numpy.frombuffer(file.readframes(file.getnframes()), "<i2").astype(float)
        rate = file.getframerate()
    if rate == RATE:
        return sound
    return numpy.fft.irfft(numpy.fft.rfft(sound), len(sound) * RATE // rate)


def say(kiosk, text, env):
    result = subprocess.run([kiosk, "--say", text, "--content", Path(ROOT, "kiosk-config")],
                            env={**os.environ, **env}, capture_output=True, check=False)
    if result.returncode != 0 or (b"eSpeak" in result.stderr) != bool(env):
        sys.exit(f"the intended voice did not say {text}: {result.stderr.decode()}")
    return read_wave(result.stdout)


def load_talkers():
    talkers = []
    for path in speech_models.speak(list(TALK.values()), list(TALK)):
        sound = read_wave(path.read_bytes())
        loud = numpy.flatnonzero(abs(sound) > abs(sound).max() / 50)
        sound = sound[loud[0]:loud[-1]]
        talkers.append(sound / sound.std())
    return talkers


def add_talk(sound, talkers, seed):
    chance = random.Random(seed)
    talk = sum(numpy.resize(numpy.roll(one, chance.randrange(len(one))), len(sound))
               for one in talkers)
    return sound + talk * sound.std() / talk.std() * 10 ** (TALK_DB / 20)


def hear(sounds):
    """Returns what a speech recogniser understands from each sound when it is played at the kiosk's
    usual volume."""
    with tempfile.TemporaryDirectory() as folder:
        paths = [f"{folder}/{number}.wav" for number in range(len(sounds))]
        for path, sound in zip(paths, sounds):
            with wave.open(path, "wb") as file:
                file.setparams((1, 2, RATE, 0, "NONE", ""))
                file.writeframes((numpy.pad(sound, RATE // 5) / 2).astype("<i2").tobytes())
        return speech_models.transcribe(paths, "small")


def list_syllables(text):
    """Returns the text's pinyin syllables without tones. A word in another script counts as one
    syllable."""
    text = re.sub(r"[0-9]{1,8}", lambda digits: cn2an.an2cn(int(digits[0])), text)
    return [one for word in re.findall(r"\w+", text) for one in pypinyin.lazy_pinyin(word)]


def count_errors(said, heard):
    """Returns the edit distance in syllables between the two texts, capped at the number of
    syllables in `said`."""
    said, heard = list_syllables(said), list_syllables(heard)
    row = list(range(len(heard) + 1))
    for i, wanted in enumerate(said, 1):
        above, row = row, [i]
        for j, got in enumerate(heard):
            row.append(min(above[j] + (wanted != got), above[j + 1] + 1, row[j] + 1))
    return min(row[-1], len(said))


def read_digits(text):
    digits = text.translate(str.maketrans("零〇一幺二三四五六七八九", "001123456789"))
    return re.sub(r"[^0-9]", "", digits)


def measure_voice(kiosk, env, sentences):
    chance = random.Random("".join(sentences))
    numbers = [f"{chance.randrange(10 ** 6):06}" for _ in range(NUMBERS)]
    sounds = [say(kiosk, text, env) for text in sentences]
    talkers = load_talkers()
    heard = {"quiet": hear(sounds),
             "talk": hear([add_talk(sound, talkers, i) for i, sound in enumerate(sounds)]),
             "numbers": hear([say(kiosk, f"您的号码是 {number}", env) for number in numbers])}
    syllables = sum(len(list_syllables(text)) for text in sentences)
    return {"rate": syllables * RATE / sum(map(len, sounds)),
            "quiet": sum(map(count_errors, sentences, heard["quiet"])) / syllables,
            "talk": sum(map(count_errors, sentences, heard["talk"])) / syllables,
            "numbers": sum(read_digits(text) == number
                           for text, number in zip(heard["numbers"], numbers)),
            "syllables": syllables, "numbers_said": numbers, "heard": heard}


def main(kiosk, path=SENTENCES):
    sentences = re.findall(r"^[^#\n].*", Path(path).read_text(encoding="utf-8"), re.MULTILINE)
    json.dump({name: measure_voice(kiosk, env, sentences) for name, env in VOICES.items()},
              sys.stdout, ensure_ascii=False)


if __name__ == "__main__":
    main(*sys.argv[1:])
