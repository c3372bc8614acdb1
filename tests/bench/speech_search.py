"""The part of the benchmark `speech` that compares spoken searches with typed ones.

Kokoro speaks each query, and the real server hears it with Whisper-base.
"""
import re
import subprocess
import tempfile
from pathlib import Path

import speech_models
from stage import BIN

HERE = Path(__file__).resolve().parent


def read_rows(name):
    lines = (HERE / name).read_text(encoding="utf-8").splitlines()
    return [line.split("\t") for line in lines if not line.startswith("#")]


def hear_rows(rows, column):
    """Synthesises the query in `column` of each row as speech, recognises it, and returns the rows
    with the transcripts in place of the queries. An empty transcript becomes a full stop, because
    the scoring program needs some text."""
    waves = speech_models.speak([row[column] + "。" for row in rows])
    return [[*row[:column], " ".join(text.split()) or "。", *row[column + 1:]]
            for row, text in zip(rows, speech_models.transcribe_by_server(waves))]


def score_rows(rows, scorer, *options):
    """Runs the program `scorer` on the rows, and returns for each row whether the search found the
    expected result."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
        file.writelines("\t".join(row) + "\n" for row in rows)
        file.flush()
        done = subprocess.run([Path(BIN, scorer), *options, "--all", file.name], check=False,
                              cwd=HERE.parents[1], stdout=subprocess.PIPE, encoding="utf-8")
    verdicts = re.findall(r"^(hit|miss) ", done.stdout, re.MULTILINE)
    if len(verdicts) != len(rows):
        raise RuntimeError(f"{scorer} scored {len(verdicts)} of {len(rows)} rows")
    return [verdict == "hit" for verdict in verdicts]


def compare(scorer, typed, heard):
    right = score_rows(typed, scorer)
    both = [row for row, is_right in zip(heard, right) if is_right]
    return {"asked": len(typed), "typed": len(both),
            "spoken": sum(score_rows(both, scorer, "--heard")),
            "as_characters": sum(score_rows(both, scorer))}


def measure():
    queries, crises = read_rows("spoken_queries.tsv"), read_rows("spoken_crises.tsv")
    heard = hear_rows(queries, 2)
    figures = {
        "queries": compare("score_search", queries, heard),
        "crises": compare("score_crisis", crises, hear_rows(crises, 0)),
        "queries not taken for a crisis": compare(
            "score_crisis", *([[row[2], "none"] for row in rows] for rows in (queries, heard)))}
    lines = ["| with Whisper-base | asked | right when typed | of those, right when spoken "
             "| the same without the search by sound |", "|---|---|---|---|---|"]
    lines += [f"| {name} | {' | '.join(map(str, row.values()))} |" for name, row in figures.items()]
    return "\n".join(lines) + "\n", figures


if __name__ == "__main__":
    print(measure()[0])
