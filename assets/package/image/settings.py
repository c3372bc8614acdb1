"""Reads yizhan.txt, the settings on the image's FAT partition, and makes the system's files of it.

Both the program that makes an image and the image itself use this module.
"""

import codecs
import ipaddress
import os
import re
from pathlib import Path

FILE = "yizhan.txt"
STORED = "var/lib/yizhan-image/yizhan.txt"  # the last copy of the settings file that had no error
BOOT_COUNT = "boot/yizhan.grubenv"
NO_FAILED_BOOTS = "# GRUB Environment Block\n".ljust(1024, "#")
NEW_MARK = "00000000"  # The root partition's id begins with this until the first boot.
COMPONENTS = "main non-free-firmware"
ROTATIONS = ("none", "left", "right", "upside-down", "0", "90", "180", "270")

_WORD = r"[\w.:/@?=&%+,\[\]-]+"
_IP = r"\d+\.\d+\.\d+\.\d+"
_URL = r"https?://[\w.:/@%+~-]+"
# The valid values of each setting. No pattern allows a quote or a dollar sign, because shell
# scripts read kiosk.conf. ROTATE is checked by the kiosk, which explains a wrong value on the
# screen.
PATTERNS = {"ROTATE": r"[\w-]+", "PRINTER": rf"(dev|tcp|file):{_WORD}|none:",
            "OPTIONS": rf"--{_WORD}( +{_WORD})*", "CAGE_OPTIONS": r"-m +(last|extend)",
            "TOUCH_MATRIX": r"-?[\d.]+( +-?[\d.]+){5}",
            "SOUND_CARD": r"\d", "SOUND_DEVICE": r"[12]?\d", "VOLUME": r"100|\d\d?",
            "MICROPHONE": r"\w[\w .,:/()#+\[\]-]*",
            "ADDRESS": _IP + r"/\d+", "GATEWAY": _IP, "DNS": rf"{_IP}( +{_IP})*",
            "NTP": r"[\w.:-]+( +[\w.:-]+)*", "MIRROR": _URL + "|none", "SECURITY_MIRROR": _URL}


def decode(content: bytes) -> str:
    """Decodes the settings file, which Windows' Notepad may have saved as UTF-8, UTF-16 or GBK. GBK
    is read as UTF-8, which garbles only the comments."""
    is_wide = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return content.decode("utf-16" if is_wide else "utf-8-sig", errors="replace")


def is_valid(name: str, value: str) -> bool:
    try:
        if name in ("ADDRESS", "GATEWAY", "DNS"):
            for word in value.split():
                ipaddress.IPv4Interface(word)
    except ValueError:
        return False
    return re.fullmatch(PATTERNS[name], value, re.ASCII) is not None


def parse(text: str) -> tuple[dict[str, str], list[str]]:
    """Parses the settings file. Returns the settings that have a value, and a list of errors."""
    values, faults = {}, []
    for number, line in enumerate(text.split("\n"), 1):
        name, equals, value = (part.strip() for part in line.partition("="))
        name, value = name.upper(), value.strip('"')
        if name.startswith("#") or not line.strip():
            continue
        if not equals or name not in PATTERNS:
            faults.append(f"line {number} names no setting")
        elif value and not is_valid(name, value):
            faults.append(f"line {number} has a wrong value for {name}")
        elif value:
            values[name] = value
    if "ADDRESS" not in values and values.keys() & {"GATEWAY", "DNS"}:
        faults.append("GATEWAY and DNS need an ADDRESS")
    return values, faults


def kiosk_conf(values: dict[str, str]) -> str:
    options = values.get("OPTIONS", "").split()
    if "--hub" not in options:
        options += ["--hub", "scan"]
    if "--printer" not in options:
        options += ["--printer", values.get("PRINTER", "dev:/dev/yizhan-printer")]
    if "MICROPHONE" in values and "--microphone" not in options:
        options += ["--microphone", f"'{values['MICROPHONE']}'"]
    lines: dict[str, str] = {name: values[name] for name in ("ROTATE", "CAGE_OPTIONS")
                             if name in values}
    lines["OPTIONS"] = " ".join(options)
    return "".join(f'{name}="{value}"\n' for name, value in lines.items())


def apt_sources(values: dict[str, str], suite: str) -> str:
    mirror = values.get("MIRROR", "none").rstrip("/")
    if mirror == "none":
        return ""
    security = values.get("SECURITY_MIRROR", mirror + "-security")
    return f"deb {mirror} {suite} {COMPONENTS}\ndeb {security} {suite}-security {COMPONENTS}\n"


def wired_connection(values: dict[str, str]) -> str:
    """Returns NetworkManager's profile for the wired network. It retries for ever, because the DHCP
    server may start later than the kiosk."""
    text = ("[connection]\nid=yizhan-wired\ntype=ethernet\nautoconnect-retries=0\n"
            f"multi-connect={0 if 'ADDRESS' in values else 3}\n[ipv6]\nmethod=auto\n[ipv4]\n")
    if "ADDRESS" not in values:
        return text + "method=auto\ndhcp-timeout=2147483647\n"
    address = ",".join(values[name] for name in ("ADDRESS", "GATEWAY") if name in values)
    servers = ";".join(values.get("DNS", "").split())
    return text + f"method=manual\naddress1={address}\ndns={servers}\n"


def touch_rules(values: dict[str, str]) -> str:
    """Returns the udev rules that calibrate the touch screen. They cover mice too, because many
    touch panels report themselves as mice."""
    return "".join(f'KERNEL=="event*", ENV{{ID_INPUT_{kind}}}=="1", '
                   f'ENV{{LIBINPUT_CALIBRATION_MATRIX}}="{values["TOUCH_MATRIX"]}"\n'
                   for kind in ("TOUCHSCREEN", "MOUSE") if "TOUCH_MATRIX" in values)


def alsa_conf(values: dict[str, str]) -> str:
    """Returns the ALSA configuration. SOUND_DEVICE, such as a card's HDMI output, applies only to
    playback. Setting defaults.pcm.device instead would move the microphone too."""
    card, device = values.get("SOUND_CARD", "0"), values.get("SOUND_DEVICE", "0")
    text = f"defaults.pcm.card {card}\ndefaults.ctl.card {card}\n"
    if device != "0":
        text += (f'pcm.!default {{ type asym playback.pcm "plughw:{card},{device}" '
                 f'capture.pcm "plughw:{card},0" }}\n')
    return text


def system_files(values: dict[str, str], suite: str) -> dict[str, str]:
    """Returns the system's configuration files for these settings, as texts by their paths below
    the root folder."""
    files = {"etc/yizhan/kiosk.conf": kiosk_conf(values),
             "etc/udev/rules.d/99-yizhan-image.rules": touch_rules(values),
             "etc/asound.conf": alsa_conf(values),
             "etc/apt/sources.list": apt_sources(values, suite),
             "etc/systemd/timesyncd.conf.d/yizhan-image.conf":
                 f"[Time]\nNTP={values.get('NTP', '')}\n",
             "etc/NetworkManager/system-connections/yizhan-wired.nmconnection":
                 wired_connection(values)}
    head = f"# Each boot writes this file from {FILE} on the partition YIZHAN.\n"
    return {name: head + text for name, text in files.items()}


def write_file(path: Path, text: str) -> None:
    """Replaces a file atomically, so that a power cut leaves either the old text or the new one."""
    if path.is_file() and path.read_bytes() == text.encode():
        return
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name(path.name + "~")
    with new.open("wb") as file:
        os.fchmod(file.fileno(), 0o600 if path.suffix == ".nmconnection" else 0o644)
        file.write(text.encode())
        file.flush()
        os.fsync(file.fileno())
    new.replace(path)
