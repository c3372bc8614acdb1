"""Boxes on a network of the test's own: each a network namespace with one address, all on one
switch. A test that needs them begins with enter(), which starts it again in namespaces that end
with it, so nothing is left on the machine whatever becomes of the test.

    with Boxes(["hub", "east"], wires={"east": {"rate": 5000}}) as boxes:
        stage.start_hub(tls=boxes.address("hub") + ":8443", inside=boxes.inside("hub"))
"""

import contextlib
import os
import subprocess
import sys

from wire import Wire

_MARK = "YIZHAN_OWN_NETWORK"
_UNSHARE = ["unshare", "--map-root-user", "--mount", "--net", "--"]


def enter():
    """None when the caller is in a network of its own; else why this kernel allows none."""
    if _MARK in os.environ:
        return None
    probe = ("mount -t tmpfs none /run && ip netns add a && "
             "ip link add near type veth peer name far netns a && ip link add both type bridge")
    told = subprocess.run([*_UNSHARE, "sh", "-c", probe], capture_output=True, text=True,
                          timeout=60, check=False)
    if told.returncode == 127:
        raise RuntimeError("a program is missing: " + told.stderr.strip())
    if told.returncode != 0:
        return told.stderr.strip()
    sys.stdout.flush()
    os.execvpe(_UNSHARE[0], [*_UNSHARE, sys.executable, "-B", *sys.argv],
               {**os.environ, _MARK: "1"})


def _ip(*arguments):
    subprocess.run(["ip", *arguments], check=True, timeout=60)


# Where X servers listen. They know a number as taken by a name that counts in one network only: from
# another one they would take the place of a server that runs.
_DISPLAYS = "/tmp/.X11-unix"


class Boxes:
    """wires: by name, how slow, long and lossy the line is that leads to this box (Wire)."""

    def __init__(self, names, wires=None):
        self.names = list(names)
        self.wires = wires or {}
        self.ends = contextlib.ExitStack()

    def __enter__(self):
        os.makedirs(_DISPLAYS, exist_ok=True)
        for place in ("/run", _DISPLAYS):
            subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=1777", "none", place], check=True,
                           timeout=60)
        _ip("link", "set", "lo", "up")
        _ip("link", "add", "switch", "type", "bridge")
        _ip("address", "add", "10.77.0.254/24", "dev", "switch")
        _ip("link", "set", "switch", "up")
        for name in self.names:
            device = "to-" + name
            _ip("netns", "add", name)
            _ip("link", "add", device, "type", "veth", "peer", "name", "eth0", "netns", name)
            if name in self.wires:
                self._lay_wire(name, device)
            else:
                _ip("link", "set", device, "master", "switch", "up")
            _ip("-n", name, "link", "set", "lo", "up")
            _ip("-n", name, "address", "add", self.address(name) + "/24", "dev", "eth0")
            # A checksum is made when a packet leaves for good, which it does not do for a Wire.
            subprocess.run([*self.inside(name), "ethtool", "-K", "eth0", "tx", "off"], check=True,
                           timeout=60, stdout=subprocess.DEVNULL)
            _ip("-n", name, "link", "set", "eth0", "up")
        return self

    def _lay_wire(self, name, device):
        near, far = "at-" + name, "of-" + name
        _ip("link", "add", near, "type", "veth", "peer", "name", far)
        _ip("link", "set", near, "master", "switch", "up")
        for end in (far, device):
            _ip("link", "set", end, "arp", "off", "up")
        self.ends.callback(_ip, "link", "delete", near)
        self.ends.enter_context(Wire(far, device, **self.wires[name]))

    def __exit__(self, *_):
        self.ends.close()
        for name in self.names:
            _ip("link", "delete", "to-" + name)
            _ip("netns", "delete", name)
        _ip("link", "delete", "switch")

    def address(self, name):
        return "10.77.0.%d" % (self.names.index(name) + 1)

    def inside(self, name):
        """What a command begins with that runs in this box."""
        return ["ip", "netns", "exec", name]

    def unplug(self, name):
        _ip("link", "set", "to-" + name, "down")

    def plug(self, name):
        _ip("link", "set", "to-" + name, "up")
