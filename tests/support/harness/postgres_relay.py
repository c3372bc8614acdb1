"""A loopback relay between a hub and PostgreSQL, which can add a delay or drop the server's
response to a commit."""
import contextlib
import select
import socket
import threading
import time


class Relay:
    """delay_s is added to every round trip. make_listener returns a function for one connection,
    which is called with all bytes and with whether the server sent them."""

    def __init__(self, port, delay_s=0.0, make_listener=lambda: None):
        self.make_listener = make_listener
        self.target, self.delay_s = ("127.0.0.1", port), delay_s
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.marker = None
        threading.Thread(target=self.accept, daemon=True).start()

    def lose_answer_to_commit_of(self, marker):
        """Lets the next transaction that sends the bytes `marker` commit, but disconnects its
        client before the server's response arrives."""
        self.marker = marker

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                client, _ = self.listener.accept()
                threading.Thread(target=self.carry, args=[client], daemon=True).start()

    def carry(self, client):
        is_marked, listener = False, self.make_listener()
        with contextlib.suppress(OSError), client, socket.create_connection(self.target) as server:
            for side in client, server:
                side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                side = select.select([server, client], [], [])[0][0]
                if side is client and self.delay_s:
                    time.sleep(self.delay_s)
                data = side.recv(1 << 18)
                if side is client and self.marker and self.marker in data:
                    is_marked, self.marker = True, None
                if not data or (side is server and is_marked and b"COMMIT\0" in data):
                    return
                if listener:
                    listener(data, side is server)
                (server if side is client else client).sendall(data)
