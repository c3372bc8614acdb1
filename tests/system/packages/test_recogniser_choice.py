"""The model that yizhan-kiosk-recogniser chooses. Stand-ins report the memory and the disk, and
take the place of Python, so nothing is downloaded."""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

INSTALLER = Path(__file__).resolve().parents[3] / "assets/package/kiosk/yizhan-kiosk-recogniser"
WHISPER, SENSE_VOICE = "openai/whisper-base", "FunAudioLLM/SenseVoiceSmall"
PYTHON = """case $1 in
-m) [ "$2" != venv ] || { mkdir -p "$3/bin" && ln -s "$0" "$3/bin/python"; } ;;
*/fetch_model.py) echo "fetched $2" && mkdir "$3" ;;
esac"""


def install(memory_mb, disk_mb, *options):
    with tempfile.TemporaryDirectory() as folder:
        for name, script in (
                ("yizhan-kiosk", ":"), ("python3", PYTHON), ("sync", ":"),
                ("df", f"printf 'Avail\\n %d\\n' {disk_mb}"),
                ("cat", f"printf 'MemTotal: 16000000 kB\\nMemAvailable: %d kB\\n' "
                        f"{memory_mb * 1000000 // 1024 + 1}")):
            Path(folder, name).write_text(f"#!/bin/sh\n{script}\n", "utf-8")
            Path(folder, name).chmod(0o755)
        return subprocess.run(
            [INSTALLER, "--install", "--into", f"{folder}/home", *options], check=True, timeout=60,
            encoding="utf-8", stdout=subprocess.PIPE,
            env={**os.environ, "PATH": f"{folder}:{os.environ['PATH']}"}).stdout


class Choice(unittest.TestCase):
    def test_the_model_fits_the_machine(self):
        for memory_mb, disk_mb, model in ((1500, 50000, WHISPER), (3400, 50000, WHISPER),
                                          (7000, 9000, WHISPER), (7000, 50000, SENSE_VOICE)):
            with self.subTest(memory_mb=memory_mb, disk_mb=disk_mb):
                output = install(memory_mb, disk_mb)
                self.assertIn("fetched " + model, output)
                self.assertRegex(output, f"(?s)Choosing {model}.*{memory_mb / 1000} GB of memory "
                                         f"and {disk_mb / 1000} GB of disk.*Only Whisper has been")

    def test_a_named_model_is_kept(self):
        output = install(1500, 50000, "--model", SENSE_VOICE)
        self.assertRegex(output, "(?s)Warning: .*1.5 GB of memory.*fetched " + SENSE_VOICE)
        output = install(7000, 50000, "--model", WHISPER)
        self.assertIn("fetched " + WHISPER, output)
        self.assertNotIn("SenseVoice", output)


if __name__ == "__main__":
    unittest.main()
