"""Runs the commands in a health warning's remedy as they are printed. Only the placeholders in
capitals are filled in."""

import re
from pathlib import Path

from stage import ROOT

PROGRAM = r"\b(?:yizhanctl|systemctl|journalctl|timedatectl|apt) "
# These commands are not run, because they would change the machine on which the test runs.
NOT_RUN = ("timedatectl set-ntp true", "apt clean")


def find_commands(remedy):
    """Extracts the commands from the Chinese text, because only there is it clear where a command
    ends. The English text must have the same commands."""
    commands = [found.strip() for found in re.findall(PROGRAM + "[ -:<-~]+", remedy["zh"])]
    assert len(re.findall(PROGRAM, remedy["en"])) == len(commands), remedy
    assert re.search(".*".join(re.escape(command) + r"(?! [A-Z-])" for command in commands),
                     remedy["en"]), remedy
    return commands


def control_units(words, actions):
    """Simulates a systemctl or journalctl command with the arguments `words`. `actions` maps each
    pair of a verb and a service to the function to run."""
    verb, *units = (word for word in words if word != "--now")
    for unit in units:
        file = unit if "." in unit else unit + ".service"
        assert Path(ROOT, "assets/package/hub", file).exists(), "there is no unit " + unit
        if verb != "-u" and file.endswith(".service"):
            actions["start" if words[:2] == ["enable", "--now"] else verb, Path(file).stem]()


def follow(remedy, hub, back_up, values, ctl=None):
    actions = {("start", "yizhan-hub"): lambda: hub.process or hub.start(),
               ("stop", "yizhan-hub"): hub.stop, ("start", "yizhan-backup"): back_up}
    commands = find_commands(remedy)
    assert commands, remedy
    for command in commands:
        program, *words = (re.sub(r"[A-Z][A-Z:\d]+", lambda name: str(values[name[0]]), word)
                           for word in command.split())
        if program == "yizhanctl":
            (ctl or hub.ctl)(*words)
        elif command not in NOT_RUN:
            assert program in ("systemctl", "journalctl"), command
            control_units(words, actions)
