"""A long, narrow and lossy wire between two network devices, packet by packet: what TCP makes of it is
the kernel's own doing. Many kernels lack netem, which would do the same.

    with Wire("near", "far", rate=5000, round_trip_s=2, loss=0.05):
"""

import contextlib
import heapq
import itertools
import random
import select
import socket
import threading
import time

_ALL_KINDS = 3  # ETH_P_ALL
_QUEUE_S = 6    # what waits for longer than this at either end is dropped, as modems do


class Wire:
    """rate: bytes a second each way; loss: the part of the packets that never arrives."""

    def __init__(self, left, right, rate, round_trip_s=0.0, loss=0.0, seed=1):
        self.rate, self.round_trip_s, self.loss = rate, round_trip_s, loss
        self.chance = random.Random(seed)
        # Of no kind until they are bound: else they hear all devices before that.
        self.ends = [socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0) for _ in range(2)]
        for end, device in zip(self.ends, (left, right)):
            end.bind((device, _ALL_KINDS))
        self.free_at = [0.0, 0.0]
        self.under_way = []  # (when it arrives, its turn, at which end, the packet)
        self.turns = itertools.count()
        self.is_cut = threading.Event()
        self.thread = threading.Thread(target=self._carry, daemon=True)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.is_cut.set()
        self.thread.join()
        for end in self.ends:
            end.close()

    def _take(self, side):
        try:
            packet, (_, _, kind, *_) = self.ends[side].recvfrom(65536)
        except OSError:  # unplugged
            return
        now = time.monotonic()
        if kind == socket.PACKET_OUTGOING or self.free_at[side] > now + _QUEUE_S:
            return
        self.free_at[side] = max(self.free_at[side], now) + len(packet) / self.rate
        if self.chance.random() >= self.loss:
            heapq.heappush(self.under_way, (self.free_at[side] + self.round_trip_s / 2,
                                            next(self.turns), 1 - side, packet))

    def _carry(self):
        while not self.is_cut.is_set():
            now = time.monotonic()
            while self.under_way and self.under_way[0][0] <= now:
                _, _, side, packet = heapq.heappop(self.under_way)
                with contextlib.suppress(OSError):  # unplugged
                    self.ends[side].send(packet)
            wait_s = min(0.2, self.under_way[0][0] - now) if self.under_way else 0.2
            for end in select.select(self.ends, [], [], wait_s)[0]:
                self._take(self.ends.index(end))
