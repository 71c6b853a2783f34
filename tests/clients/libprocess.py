"""A peer of the v0 protocol that listens, links and sends as one version of libmesos does.

    with contextlib.closing(Peer("0.21")) as peer:
        peer.link(master)  # "master@127.0.0.1:5050"
        peer.send(master, "RegisterFramework", framework={"user": "me", "name": "example"})
        print(peer.receive("FrameworkRegistered").content["framework_id"])

v0_wire.py has the names of the messages and of their fields.
"""

import contextlib
import dataclasses
import http.client
import io
import socket
import threading
import urllib.parse
import uuid
from collections.abc import Callable

import v0_wire
from v0_wire import NEWEST, at_least
from waiting import PATIENCE

VERSIONS = ("0.20", "0.21", "0.28", "1.11")
EXITED = "exited"  # Not a message: the end of a link. Its sender is the linked pid.


@dataclasses.dataclass
class Message:
    name: str  # As in v0_wire.py.
    sender: str
    receiver: str = ""  # Only the id.
    body: bytes = b""
    version: str = NEWEST  # The version of the receiver.
    request_line: str = ""
    headers: dict[str, str] = dataclasses.field(default_factory=dict, repr=False)

    @property
    def content(self) -> dict:
        return {} if self.name == EXITED else v0_wire.decode(self.name, self.body, self.version)


def address_of(pid: str) -> tuple[str, int]:
    ip, port = pid.partition("@")[2].split(":")
    return ip, int(port)


def request(version: str, sender: str, receiver: str, name: str, body: bytes) -> bytes:
    """The bytes of a message from one pid to another."""
    full_name = "mesos.scheduler.Call" if name == "Call" else f"mesos.internal.{name}Message"
    head = f"POST /{receiver.partition('@')[0]}/{full_name} "
    if at_least(version, "0.22"):
        head += f"HTTP/1.1\r\nUser-Agent: libprocess/{sender}\r\nLibprocess-From: {sender}\r\nConnection: Keep-Alive\r\nHost: \r\n"
    else:
        head += f"HTTP/1.0\r\nUser-Agent: libprocess/{sender}\r\nConnection: Keep-Alive\r\n"
    return head.encode() + (b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%b\r\n0\r\n\r\n" % (len(body), body) if body else b"\r\n")


def read_body(stream: io.BufferedReader, headers: dict[str, str]) -> bytes | None:
    """None if the connection ends before the body does."""
    if headers.get("Transfer-Encoding") != "chunked":
        body = stream.read(size := int(headers.get("Content-Length", 0)))
        return body if len(body) == size else None
    body = b""
    while (line := stream.readline()).endswith(b"\n"):
        size = int(line, 16)
        if len(chunk := stream.read(size + 2)) < size + 2:
            break
        if size == 0:
            return body
        body += chunk[:-2]
    return None


def read_message(stream: io.BufferedReader, version: str) -> Message | None:
    """None at the end of the connection. As in libprocess, a request that it cuts short is no message."""
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        if not (more := stream.readline()):
            return None
        head += more
    first, _, fields = head.partition(b"\r\n")
    line = first.decode()
    headers = dict(http.client.parse_headers(io.BytesIO(fields)).items())  # Old versions mind the case of the names.
    if (body := read_body(stream, headers)) is None:
        return None
    _, receiver, name = line.split()[1].split("/")
    sender = headers.get("Libprocess-From") or headers["User-Agent"].partition("libprocess/")[2]
    name = name.removeprefix("mesos.internal.").removesuffix("Message")
    return Message(name, sender, urllib.parse.unquote(receiver), body, version, line, headers)


def hang_up(connection: socket.socket) -> None:
    """The thread that reads the connection closes it."""
    with contextlib.suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


class Peer:
    """It takes the messages for all ids at its address, and connects from that address."""

    def __init__(self, version: str = NEWEST, name: str = "", ip: str = "127.0.0.1", port: int = 0) -> None:
        self.version = version
        self.listener = socket.create_server((ip, port))
        self.ip, self.port = self.listener.getsockname()
        self.pid = self.pid_of(name or f"scheduler-{uuid.uuid4()}")
        self.links: dict[tuple[str, int], socket.socket] = {}
        self.incoming: list[socket.socket] = []  # The open ones.
        self.answers = b""  # All that came back on links.
        self.inbox: list[Message] = []  # What `receive` has not taken.
        self.changed = threading.Condition()
        self.acceptor = threading.Thread(target=self.accept_all, daemon=True)
        self.acceptor.start()

    def pid_of(self, name: str) -> str:
        return f"{name}@{self.ip}:{self.port}"

    def connect(self, pid: str) -> socket.socket:
        connection = socket.create_connection(address_of(pid), source_address=(self.ip, 0))
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection

    def link(self, pid: str) -> None:
        """Opens a new lasting connection, which carries all later messages to this address."""
        with self.changed:
            self.unlink(pid)
            self.links[address_of(pid)] = connection = self.connect(pid)
        threading.Thread(target=self.watch, args=(pid, connection), daemon=True).start()

    def unlink(self, pid: str) -> None:
        with self.changed:
            if connection := self.links.pop(address_of(pid), None):
                hang_up(connection)

    def send(self, receiver: str, name: str, /, sender: str = "", **content: object) -> None:
        self.write(receiver, request(self.version, sender or self.pid, receiver, name, v0_wire.encode(name, content, self.version)))

    def write(self, receiver: str, data: bytes) -> None:
        """Without a link it opens a connection, writes, and closes it without reading. A failure loses the data."""
        with self.changed, contextlib.suppress(ConnectionError):
            if connection := self.links.get(address_of(receiver)):
                connection.sendall(data)
            else:
                with self.connect(receiver) as connection:
                    connection.sendall(data)

    def receive(self, *names: str, where: Callable[[Message], object] = bool, patience: float = PATIENCE) -> Message:
        """Takes the first message with one of these names, or with any name. The others stay in the inbox."""
        def find() -> Message | None:
            return next((message for message in self.inbox if (not names or message.name in names) and where(message)), None)

        with self.changed:
            found = self.changed.wait_for(find, patience)
            assert found, f"waited {patience} s in vain for {names}; there is {[(one.name, one.content) for one in self.inbox[-9:]]}"
            self.inbox.remove(found)
            return found

    def break_incoming(self) -> None:
        """Ends the links of others to this peer, which goes on listening."""
        for connection in list(self.incoming):
            hang_up(connection)

    def close(self) -> None:
        hang_up(self.listener)
        self.acceptor.join()
        self.break_incoming()
        with self.changed:
            while self.links:
                hang_up(self.links.popitem()[1])

    def arrived(self, message: Message) -> None:
        """Runs for one message at a time."""
        self.inbox.append(message)

    def accept_all(self) -> None:
        with self.listener, contextlib.suppress(OSError):
            while True:
                connection = self.listener.accept()[0]
                self.incoming.append(connection)
                threading.Thread(target=self.serve, args=(connection,), daemon=True).start()

    def serve(self, connection: socket.socket) -> None:
        with connection, connection.makefile("rb") as stream, contextlib.suppress(OSError):
            while message := read_message(stream, self.version):
                if at_least(self.version, "1.4") or "libprocess/" not in message.headers.get("User-Agent", ""):
                    with contextlib.suppress(OSError):
                        connection.sendall(b"HTTP/1.1 202 Accepted\r\nContent-Length: 0\r\n\r\n")
                with self.changed:
                    self.arrived(message)
                    self.changed.notify_all()
        self.incoming.remove(connection)

    def watch(self, pid: str, connection: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := connection.recv(65536):
                self.answers += data
        with self.changed, connection:
            if self.links.get(address_of(pid)) is connection:
                del self.links[address_of(pid)]
                self.arrived(Message(EXITED, pid))
                self.changed.notify_all()
