"""A way to ZooKeeper that a test can cut or slow down, and on which it can lose a write or its answer."""

import contextlib
import select
import socket
import socketserver
import threading
import time

TRANSACTION = (14).to_bytes(4, "big")


def frame_of(connection: socket.socket) -> bytes:
    size = connection.recv(4, socket.MSG_WAITALL)
    if not size:
        raise ConnectionError
    return size + connection.recv(int.from_bytes(size, "big"), socket.MSG_WAITALL)


class ZooKeeperRelay(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, port: int) -> None:
        super().__init__(("127.0.0.1", 0), Passage)
        self.zookeeper = ("127.0.0.1", port)
        self.address = f"127.0.0.1:{self.server_address[1]}"
        self.cut = False
        self.bytes_per_second = float("inf")
        self.loses = ""  # "request" or "answer", of the next write. After that it is cut.
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        self.cut = True
        self.shutdown()
        self.server_close()


class Passage(socketserver.BaseRequestHandler):
    server: ZooKeeperRelay

    def handle(self) -> None:
        relay = self.server
        with contextlib.suppress(OSError), socket.create_connection(relay.zookeeper) as zookeeper:
            for end in (self.request, zookeeper):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                source = select.select([self.request, zookeeper], [], [])[0][0]
                frame = frame_of(source)
                if relay.loses and source is self.request and frame[8:12] == TRANSACTION:
                    if relay.loses == "answer":
                        zookeeper.sendall(frame)
                        while frame_of(zookeeper)[4:8] != frame[4:8]:
                            pass
                    relay.loses, relay.cut = "", True
                    return
                if relay.cut:
                    return
                time.sleep(len(frame) / relay.bytes_per_second)
                (zookeeper if source is self.request else self.request).sendall(frame)
