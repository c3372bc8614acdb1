"""A bad line between terminals and their hub: so many bytes a second each way, a round trip, and
packets that are lost, which those who speak TCP see as a pause. It leads to the hub's TLS where there
is one.

    line = Line(hub, rate=5000, round_trip_s=2, loss=0.05)
    kiosk = stage.start_kiosk(hub=line)
"""

import asyncio
import contextlib
import random
import threading
import time

PACKET = 1400


class Direction:
    """Packets of all connections leave one after the other."""

    def __init__(self, line):
        self.line = line
        self.free_at = 0.0
        self.bytes = 0

    async def send(self, data):
        """Waits for this packet's turn; gives the time when it arrives."""
        now = time.monotonic()
        self.free_at = max(self.free_at, now) + len(data) / self.line.rate
        self.bytes += len(data)
        leaves_at = self.free_at
        await asyncio.sleep(leaves_at - now)
        lost = 0
        while self.line.chance.random() < self.line.loss:
            lost += 1
        # Sent again after a round trip and a second, then after twice that.
        return (leaves_at + self.line.round_trip_s / 2
                + (2 ** lost - 1) * (self.line.round_trip_s + 1))


class Line:
    def __init__(self, hub, rate, round_trip_s=0.0, loss=0.0, seed=1):
        self.hub = hub
        self.rate = rate
        self.round_trip_s = round_trip_s
        self.loss = loss
        self.chance = random.Random(seed)
        self.up, self.down = Direction(self), Direction(self)
        self.loop = asyncio.new_event_loop()
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()
        self.server = asyncio.run_coroutine_threadsafe(
            asyncio.start_server(self._connected, "127.0.0.1", 0, limit=PACKET), self.loop).result()
        self.port = self.server.sockets[0].getsockname()[1]

    def __getattr__(self, name):
        return getattr(self.hub, name)  # whatever else a terminal's test asks of its hub

    @property
    def url(self):
        return "%s://127.0.0.1:%d" % ("https" if self.hub.tls else "http", self.port)

    def close(self):
        async def end():
            self.server.close()
            tasks = [task for task in asyncio.all_tasks() if task is not asyncio.current_task()]
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
        asyncio.run_coroutine_threadsafe(end(), self.loop).result()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()

    async def _connected(self, reader, writer):
        with contextlib.suppress(asyncio.CancelledError):
            await self._join(reader, writer)

    async def _join(self, reader, writer):
        try:
            await asyncio.sleep(self.round_trip_s)  # the handshake
            port = int(self.hub.tls.split(":")[1]) if self.hub.tls else self.hub.port
            hub_reader, hub_writer = await asyncio.open_connection("127.0.0.1", port, limit=PACKET)
        except OSError:
            writer.close()
            return
        try:
            await asyncio.gather(self._pump(reader, hub_writer, self.up),
                                 self._pump(hub_reader, writer, self.down))
        finally:
            writer.close()
            hub_writer.close()

    async def _pump(self, reader, writer, direction):
        under_way = asyncio.Queue()
        delivery = asyncio.ensure_future(self._deliver(under_way, writer))
        data = b"-"
        try:
            while data:
                data = await reader.read(PACKET)
                arrives_at = await direction.send(data)
                under_way.put_nowait((arrives_at, data))
        except OSError:
            under_way.put_nowait((0, b""))
        await delivery

    async def _deliver(self, under_way, writer):
        """In order, as TCP does: what is late holds up what comes after it."""
        try:
            while True:
                arrives_at, data = await under_way.get()
                await asyncio.sleep(arrives_at - time.monotonic())
                if not data:
                    break
                writer.write(data)
                await writer.drain()
        except OSError:
            pass
        writer.close()
