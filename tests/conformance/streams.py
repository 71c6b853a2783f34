"""HTTP requests, and streams of events that a thread reads into an inbox."""

import contextlib
import dataclasses
import http.client
import json
import os
import socket
import threading
from collections.abc import Callable
from typing import Any

from framework import basic
from messages import Json

Login = tuple[str, str] | None
END = "END OF STREAM"


class Patience:
    seconds = float(os.environ.get("PATIENCE", "60"))  # Only a case that fails waits so long.


@dataclasses.dataclass
class Answer:
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    @property
    def text(self) -> str:
        return self.body.decode()

    @property
    def json(self) -> Any:
        assert self.status == 200, f"{self.status}: {self.text}"
        return json.loads(self.body)


def send(port: int, path: str, body: object = None, login: Login = None, method: str = "",
         **headers: str | None) -> tuple[http.client.HTTPConnection, http.client.HTTPResponse]:
    """A body that is neither text nor bytes is sent as JSON. `Content_Type=None` leaves that header out."""
    given = {"Content_Type": None if body is None else "application/json", "Authorization": login and basic(*login), **headers}
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=Patience.seconds)
    data = body if body is None or isinstance(body, (str, bytes)) else json.dumps(body)
    connection.request(method or ("GET" if body is None else "POST"), path, data,
                       {name.replace("_", "-"): text for name, text in given.items() if text is not None})
    return connection, connection.getresponse()


def request(port: int, path: str, body: object = None, login: Login = None, method: str = "", **headers: str | None) -> Answer:
    connection, response = send(port, path, body, login, method, **headers)
    with contextlib.closing(connection):
        return Answer(response.status, response.headers, response.read())


class Stream:
    """Events stay in the inbox until they are taken. The end of the stream is an event of the type END."""

    def __init__(self, port: int, path: str, call: Json, login: Login = None, **headers: str | None) -> None:
        self.inbox: list[Json] = []
        self.changed = threading.Condition()
        self.on_event: Callable[[Json], None] = lambda event: None
        self.connection, self.response = send(port, path, call, login, Accept="application/json", **headers)
        self.socket = self.connection.sock
        self.status = self.response.status
        self.refusal = "" if self.status == 200 else self.response.read().decode()
        self.reader = threading.Thread(target=self.read, daemon=True)

    def start(self) -> "Stream":
        if self.socket:
            self.socket.settimeout(None)
        self.reader.start()
        return self

    def read(self) -> None:
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            while size := self.response.readline():
                self.put(json.loads(self.response.read(int(size))))
        self.put({"type": END})

    def put(self, event: Json) -> None:
        self.on_event(event)
        with self.changed:
            self.inbox.append(event)
            self.changed.notify_all()

    def find(self, kind: str, where: Callable[[Json], object]) -> Json | None:
        return next((event for event in self.inbox if event["type"] == kind and where(event.get(kind.lower(), {}))), None)

    def next(self, kind: str, where: Callable[[Json], object] = lambda content: True) -> Json:
        """Takes the first event of this type whose content meets the condition, and returns that content."""
        with self.changed:
            event = self.changed.wait_for(lambda: self.find(kind, where), Patience.seconds)
            assert event, f"no such event {kind}; the inbox has {[one for one in self.inbox if one['type'] != 'HEARTBEAT']}"
            self.inbox.remove(event)
        return event.get(kind.lower(), {})

    def waiting(self, kind: str) -> list[Json]:
        """The content of the events of this type that have not been taken."""
        with self.changed:
            return [event.get(kind.lower(), {}) for event in self.inbox if event["type"] == kind]

    def close(self) -> None:
        if self.socket:
            with contextlib.suppress(OSError):
                self.socket.shutdown(socket.SHUT_RDWR)
        if self.reader.is_alive():
            self.reader.join()
        self.response.close()
        self.connection.close()
