"""Runs inside the virtual kiosk; the test adds it to its copy of the image. It provides what QEMU
lacks, and answers one JSON request a line on a virtual serial port.

The touch panel comes from uinput. The printer and a keyboard's Power and Sleep keys are USB gadgets
on the kernel's dummy_hcd, so they reach the kiosk through the real USB drivers.
"""

import base64
import fcntl
import json
import os
import select
import socket
import struct
import subprocess
import threading
import time

# These are from linux/uinput.h and linux/input-event-codes.h.
UI_DEV_CREATE, UI_SET_EVBIT, UI_SET_KEYBIT, UI_SET_ABSBIT, UI_SET_PROPBIT = (
    0x5501, 0x40045564, 0x40045565, 0x40045567, 0x4004556E)
EV_SYN, EV_KEY, EV_ABS, BTN_TOUCH, INPUT_PROP_DIRECT = 0, 1, 3, 0x14A, 1
ABS_X, ABS_Y, MT_SLOT, MT_X, MT_Y, MT_TRACKING_ID = 0, 1, 0x2F, 0x35, 0x36, 0x39
MOST = 4095
GADGETS = "/sys/kernel/config/usb_gadget"
# HID's System Control collection. Its one byte has the bits Power Down and Sleep.
SYSTEM_KEYS = bytes.fromhex("05010980a101198129821500250175019502810295068101c0")
ALL_IS_WELL = b"\x12"


def plug_in_panel():
    panel = os.open("/dev/uinput", os.O_WRONLY)
    limits = {ABS_X: MOST, ABS_Y: MOST, MT_SLOT: 9, MT_X: MOST, MT_Y: MOST, MT_TRACKING_ID: 65535}
    for request, bit in ((UI_SET_EVBIT, EV_KEY), (UI_SET_EVBIT, EV_ABS), (UI_SET_KEYBIT, BTN_TOUCH),
                         (UI_SET_PROPBIT, INPUT_PROP_DIRECT),
                         *((UI_SET_ABSBIT, axis) for axis in limits)):
        fcntl.ioctl(panel, request, bit)
    os.write(panel, struct.pack("80s4HI256i", b"Test panel", 3, 1, 1, 1, 0,
                                *(limits.get(axis, 0) for axis in range(256))))
    fcntl.ioctl(panel, UI_DEV_CREATE)
    return panel


def send(panel, *events):
    os.write(panel,
             b"".join(struct.pack("llHHi", 0, 0, *event) for event in (*events, (EV_SYN, 0, 0))))


def touch(panel, x, y):
    """Touches the panel at (x, y), given in fractions of the panel's own width and height."""
    x, y = round(x * MOST), round(y * MOST)
    send(panel, (EV_ABS, MT_TRACKING_ID, 1), (EV_ABS, MT_X, x), (EV_ABS, MT_Y, y),
         (EV_KEY, BTN_TOUCH, 1), (EV_ABS, ABS_X, x), (EV_ABS, ABS_Y, y))
    time.sleep(0.1)
    send(panel, (EV_ABS, MT_TRACKING_ID, -1), (EV_KEY, BTN_TOUCH, 0))


def make_gadget(number, function, attributes):
    folder = f"{GADGETS}/{number}"
    os.makedirs(f"{folder}/configs/c.1")
    os.makedirs(f"{folder}/functions/{function}")
    files = {f"functions/{function}/{name}": value for name, value in attributes.items()}
    for name, value in {**files, "idVendor": b"0x0525", "idProduct": b"0xa4a8"}.items():
        with open(f"{folder}/{name}", "wb") as file:
            file.write(value)
    os.symlink(f"{folder}/functions/{function}", f"{folder}/configs/c.1/{function}")
    with open(folder + "/UDC", "w", encoding="ascii") as file:
        file.write(f"dummy_udc.{number}")


def read_paper(printer, paper):
    """Collects the printed bytes in `paper`, and answers status queries. It polls with select,
    which queues the USB buffers anew each time, because a blocked read would never wake after the
    printer is plugged in again."""
    while True:
        if select.select([printer], [], [], 0.1)[0]:
            data = os.read(printer, 8192)
            if not data:
                return
            paper.extend(data)
            if data[-3:-1] == b"\x10\x04":
                os.write(printer, ALL_IS_WELL)


def be_printer(paper):
    while True:
        try:
            with open("/dev/g_printer0", "r+b", buffering=0) as printer:
                os.set_blocking(printer.fileno(), False)
                read_paper(printer.fileno(), paper)
        except OSError:
            pass  # The device is unplugged.
        time.sleep(0.1)


def press_system_key(bit):
    with open("/dev/hidg0", "wb", buffering=0) as keyboard:
        for report in (bit, 0):
            keyboard.write(bytes([report]))
            time.sleep(0.2)


def inspect():
    try:
        with socket.socket(socket.AF_UNIX) as kiosk:
            kiosk.settimeout(90)
            kiosk.connect("/run/yizhan-kiosk/inspect")
            kiosk.sendall(b"wait settled 60000\n")
            return json.loads(kiosk.makefile("rb").readline())
    except (OSError, ValueError):
        time.sleep(1)
        return None  # The kiosk is not running yet.


def shell(command):
    done = subprocess.run(["timeout", "600", "sh", "-ec", command], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")
    return done.returncode, done.stdout


def main():
    panel, paper = plug_in_panel(), bytearray()
    make_gadget(0, "printer.0", {"q_len": b"10", "pnp_string": b"MFG:Test;MDL:POS58;CMD:ESCPOS;"})
    make_gadget(1, "hid.0", {"report_length": b"1", "report_desc": SYSTEM_KEYS})
    threading.Thread(target=be_printer, args=[paper], daemon=True).start()
    handlers = {"touch": lambda x, y: touch(panel, x, y), "inspect": inspect, "shell": shell,
                "paper": lambda: base64.b64encode(bytes(paper)).decode(), "sleep": time.sleep,
                "system_key": press_system_key}
    port = os.open("/dev/virtio-ports/test", os.O_RDWR)
    with open(port, "rb") as requests, open(port, "wb", closefd=False) as answers:
        answers.write(b'"ready"\n')
        answers.flush()
        for line in requests:
            name, *arguments = json.loads(line)
            answers.write(json.dumps(handlers[name](*arguments)).encode() + b"\n")
            answers.flush()


if __name__ == "__main__":
    main()
