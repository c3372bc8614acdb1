"""A terminal over the whole of its monitor stays that when the monitor is turned, exchanged, or gets
a neighbour; on an X server without a window manager, where nobody else sees to it."""

import os
import shutil
import socket
import struct

import ending
from inspection import Inspection
from stage import BIN, CONTENT, StageTest, end, spawn, wait_until

EXTENDED_DESKTOP_SIZE = -308  # the pseudo-encoding; formats of RFB 3.8 and its extensions


class Monitors:
    """An X server whose monitors are arranged through its VNC socket."""

    def __init__(self, folder):
        path = os.path.join(folder, "vnc")
        read_end, write_end = os.pipe()
        self._server = spawn(
            [shutil.which("Xtigervnc") or "Xvnc", "-displayfd", str(write_end), "-depth", "24",
             "-geometry", "1080x1920", "-nolisten", "tcp", "-noreset", "-rfbport", "-1",
             "-rfbunixpath", path, "-SecurityTypes", "None"],
            os.path.join(folder, "xvnc.log"), pass_fds=[write_end])
        os.close(write_end)
        with os.fdopen(read_end) as answer:
            self.name = ":" + answer.readline().strip()
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.connect(path)
        self._take(12)
        self._socket.sendall(b"RFB 003.008\n")
        self._take(self._take(1)[0])
        self._socket.sendall(b"\x01")  # no password
        self._take(4)
        self._socket.sendall(b"\x01")  # shared
        self._take(struct.unpack(">20xI", self._take(24))[0])
        self._socket.sendall(struct.pack(">BxHi", 2, 1, EXTENDED_DESKTOP_SIZE))

    def _take(self, size):
        data = self._socket.recv(size, socket.MSG_WAITALL)
        assert len(data) == size
        return data

    def arrange(self, *sizes):
        """From left to right, the first one being where the terminal belongs."""
        width, screens = 0, b""
        for number, (w, h) in enumerate(sizes):
            screens += struct.pack(">IHHHHI", number, width, 0, w, h, 0)
            width += w
        height = max(h for _, h in sizes)
        self._socket.sendall(struct.pack(">BxHHBx", 251, width, height, len(sizes)) + screens)

    def close(self):
        self._socket.close()
        end(self._server)


class MonitorTest(StageTest):
    def test_it_is_followed(self):
        monitors = Monitors(self.stage.folder)
        self.addCleanup(monitors.close)
        path = os.path.join(self.stage.folder, "inspect")
        kiosk = spawn([os.path.join(BIN, "yizhan-kiosk"), "--content", CONTENT, "--station", "demo",
                       "--data", os.path.join(self.stage.folder, "data"), "--inspect", path],
                      os.path.join(self.stage.folder, "kiosk.log"), {"DISPLAY": monitors.name})
        self.addCleanup(end, kiosk)
        wait_until(lambda: os.path.exists(path), "the first screen")
        inspection = Inspection(path)
        self.addCleanup(inspection.close)
        self.assertEqual(inspection.tree().size, (1080, 1920))
        for sizes in ([(1920, 1080)], [(1080, 1920), (1280, 1024)], [(1024, 768)]):
            monitors.arrange(*sizes)
            wait_until(lambda: inspection.tree().size == sizes[0], "a terminal of %dx%d" % sizes[0])


if __name__ == "__main__":
    ending.main()
