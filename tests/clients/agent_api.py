"""A client of the operator API of agents. Its requests are those of `mesos task exec` and `task attach`."""

import base64
import contextlib
import http.client
import json
import subprocess
import unittest
import uuid
from collections.abc import Iterator
from typing import Any

from cluster import Cluster
from docker_tasks import Tasks
from framework import JSON, scalar

Json = dict[str, Any]
RECORDIO = "application/recordio"
TERMINAL = {"type": "MESOS", "tty_info": {}}
SMALL = [scalar("cpus", 0.1), scalar("mem", 32)]
HEARTBEAT = {"type": "CONTROL", "control": {"type": "HEARTBEAT", "heartbeat": {"interval": {"nanoseconds": 30 * 10**9}}}}


def new_id(parent: Json | None = None) -> Json:
    return {"value": str(uuid.uuid4()), **({"parent": parent} if parent else {})}


def call_of(kind: str, **fields: Any) -> bytes:
    return json.dumps({"type": kind, **({kind.lower(): fields} if fields else {})}).encode()


def record(content: bytes) -> bytes:
    return b"%d\n%s" % (len(content), content)


def stdin(data: bytes) -> Json:
    return {"type": "DATA", "data": {"type": "STDIN", "data": base64.b64encode(data).decode()}}


def window(rows: int, columns: int) -> Json:
    return {"type": "CONTROL", "control": {"type": "TTY_INFO", "tty_info": {"window_size": {"rows": rows, "columns": columns}}}}


def protoc(action: str, message: str, content: bytes) -> bytes:
    """Encodes or decodes the text format. A missing required field is an error."""
    done = subprocess.run(["protoc", "-Ilibs/api", f"--{action}=mesos.v1.agent.{message}", "mesos/v1/agent/agent.proto"],
                          input=content, capture_output=True, check=True)
    assert not done.stderr, done.stderr
    return done.stdout


class Output:
    def __init__(self, response: http.client.HTTPResponse) -> None:
        self.response = response
        self.data = {"STDOUT": bytearray(), "STDERR": bytearray()}

    def parts(self) -> Iterator[None]:
        assert self.response.status == 200, self.response.read()
        heartbeats = 0
        while size := self.response.readline():
            message = json.loads(self.response.read(int(size)))
            heartbeats += message == HEARTBEAT
            assert heartbeats < 3, self.data
            if message["type"] == "DATA":
                assert message["data"]["data"], "the command line of Mesos fails at empty data"
                self.data[message["data"]["type"]] += base64.b64decode(message["data"]["data"])
                yield

    def until(self, text: bytes) -> bytes:
        assert text in self.data["STDOUT"] or any(text in self.data["STDOUT"] for _ in self.parts()), self.data
        return bytes(self.data["STDOUT"])

    def all(self) -> tuple[bytes, bytes]:
        list(self.parts())
        return bytes(self.data["STDOUT"]), bytes(self.data["STDERR"])


class Input:
    def __init__(self, connection: http.client.HTTPConnection) -> None:
        self.connection = connection

    def chunk(self, data: bytes) -> "Input":
        self.connection.send(b"%x\r\n%s\r\n" % (len(data), data))
        return self

    def send(self, *messages: Json) -> "Input":
        for message in messages:
            self.chunk(record(call_of("ATTACH_CONTAINER_INPUT", type="PROCESS_IO", process_io=message)))
        return self

    def status(self) -> int:
        with self.connection.getresponse() as response:
            return response.status

    def end(self) -> int:
        return self.chunk(b"").status()


class AgentApi:
    def __init__(self, test: unittest.TestCase, port: int, path: str = "/api/v1", authorization: str = "") -> None:
        self.test, self.port, self.path = test, port, path
        self.login = {"Authorization": authorization} if authorization else {}

    def request(self, body: bytes, **headers: str) -> http.client.HTTPConnection:
        connection = self.test.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)))
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        connection.request("POST", self.path, body, {"Content-Type": JSON, "Accept": JSON, **self.login, **named})
        return connection

    def post(self, body: bytes, **headers: str) -> tuple[int, bytes]:
        with contextlib.closing(self.request(body, **headers)) as connection, connection.getresponse() as response:
            return response.status, response.read()

    def status(self, kind: str, **fields: Any) -> int:
        return self.post(call_of(kind, **fields))[0]

    def call(self, kind: str, **fields: Any) -> Json:
        status, body = self.post(call_of(kind, **fields))
        assert status == 200, (status, body)
        assert not body or json.loads(body)["type"] == kind
        return json.loads(body)[kind.lower()] if body else {}

    def launch(self, parent: Json | None, line: str, **more: Any) -> Json:
        container = new_id(parent)
        self.call("LAUNCH_CONTAINER", container_id=container, command={"value": line}, resources=SMALL, **more)
        return container

    def wait(self, container: Json) -> int:
        return self.call("WAIT_CONTAINER", container_id=container)["exit_status"]

    def stream(self, kind: str, **fields: Any) -> Output:
        connection = self.request(call_of(kind, **fields), Accept=RECORDIO, Message_Accept=JSON)
        return Output(self.test.enterContext(connection.getresponse()))

    def output(self, container: Json) -> Output:
        return self.stream("ATTACH_CONTAINER_OUTPUT", container_id=container)

    def session(self, parent: Json, line: str, terminal: bool = False, **more: Any) -> tuple[Json, Output]:
        container = new_id(parent)
        command = {"value": "sh", "arguments": ["sh", "-c", line], "shell": False, **more}
        return container, self.stream("LAUNCH_NESTED_CONTAINER_SESSION", container_id=container, command=command,
                                      **({"container": TERMINAL} if terminal else {}))

    def upload(self) -> Input:
        return Input(self.request(b"", Content_Type=RECORDIO, Message_Content_Type=JSON, Connection="close",
                                  Transfer_Encoding="chunked"))

    def attach(self, container: Json) -> Input:
        return self.upload().chunk(record(call_of("ATTACH_CONTAINER_INPUT", type="CONTAINER_ID", container_id=container)))

    def input(self, container: Json) -> Input:
        """A first request has only the id, to see whether it is refused."""
        assert self.attach(container).end() == 200
        return self.attach(container).send(HEARTBEAT)


class WithTask(unittest.TestCase):
    """Each test has a running task `name`, whose container is `parent`."""

    FLAGS: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = Cluster("--allocation-interval", "20ms", *cls.FLAGS)
        cls.addClassCleanup(cls.cluster.close)

    def setUp(self) -> None:
        self.api = AgentApi(self, self.cluster.port)
        self.framework = Tasks(self, self.cluster, checkpoint=False)
        self.name = str(uuid.uuid4())
        self.parent = self.start(self.name, "exec sleep 600")

    def start(self, name: str, command: str | Json, **more: Any) -> Json:
        """Returns the id of its container, from where the command line of Mesos takes it."""
        self.framework.start(name, command, **more)
        self.framework.running(name)
        return self.cluster.page(f"/tasks?task_id={name}")["tasks"][0]["statuses"][0]["container_status"]["container_id"]
