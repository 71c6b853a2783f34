"""A way to a port whose connections a test can count and end."""

import contextlib
import socket
import threading
from collections.abc import Callable


class TcpRelay:
    def __init__(self, port: int) -> None:
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self.listener.getsockname()[1]}"
        self.clients: list[socket.socket] = []  # All that it has passed on, in order.
        self.passes = True  # Else it closes new connections.
        # The first one gets the next bytes of a client instead of the server, with the sockets of both.
        self.faults: list[Callable[[bytes, socket.socket, socket.socket], object]] = []
        threading.Thread(target=self.accept, args=(port,), daemon=True).start()

    def accept(self, port: int) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0], port), daemon=True).start()

    def serve(self, client: socket.socket, port: int) -> None:
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", port)) as server:
            if self.passes:
                self.clients.append(client)
                back = threading.Thread(target=pump, args=(server, client, []), daemon=True)
                back.start()
                pump(client, server, self.faults)
                back.join()

    def cut(self) -> None:
        self.passes = False
        end(*self.clients)

    def refuse(self) -> None:
        """Present connections stay."""
        end(self.listener)

    def close(self) -> None:
        with self.listener:
            self.refuse()
            self.cut()


def end(*connections: socket.socket) -> None:
    for connection in connections:
        with contextlib.suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)


def pump(source: socket.socket, target: socket.socket, faults: list) -> None:
    with contextlib.suppress(OSError):
        while part := source.recv(1 << 16):
            if faults:
                faults.pop(0)(part, source, target)
            else:
                target.sendall(part)
    end(source, target)
