"""Agents that register with a master and do nothing else. Each repeats what a real agent has sent, with another name and port."""

import contextlib
import re
import resource
import socket
import struct
import unittest

from cluster import Daemon

NAME = "mock-0000"
NO_PINGS = ("--agent-ping-timeout", "10mins")  # For the master, as they do not answer.


def read_head(connection: socket.socket) -> bytes:
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        part = connection.recv(1)
        assert part, head
        head += part
    return head


class MockAgents:
    def __init__(self, test: unittest.TestCase, *flags: str) -> None:
        self.test = test
        self.count = 0
        limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))
        with socket.create_server(("127.0.0.1", 0)) as server:
            server.settimeout(60)
            real = Daemon("agent", "--master", f"127.0.0.1:{server.getsockname()[1]}", "--hostname", NAME, *flags)
            with contextlib.closing(real), server.accept()[0] as connection:
                self.port = real.port
                self.head = read_head(connection)
                connection.sendall(b"HTTP/1.1 101 Switching Protocols\r\n\r\n")
                self.frame = b""
                while NAME.encode() not in self.frame:
                    size = connection.recv(4, socket.MSG_WAITALL)
                    self.frame = size + connection.recv(struct.unpack("<I", size)[0], socket.MSG_WAITALL)

    def add(self, master: Daemon, port: int) -> socket.socket:
        """The agent says that its pages are at `port`, which has five digits. Closing the result disconnects it."""
        self.count += 1
        connection = self.test.enterContext(socket.create_connection(("127.0.0.1", master.port), timeout=60))
        connection.sendall(re.sub(rb"process=\w+", b"process=%d" % self.count, self.head))
        assert connection.recv(4096).startswith(b"HTTP/1.1 101")
        assert len(str(port)) == len(str(self.port))
        connection.sendall(self.frame.replace(b"%d" % self.port, b"%d" % port).replace(NAME.encode(), b"mock-%04d" % self.count))
        return connection
