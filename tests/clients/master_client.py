"""A client of the master's operator API and of its older endpoints, and what their tests share."""

import contextlib
import http.client
import json
import time
import unittest
import urllib.parse
from typing import Any, NamedTuple

from cluster import Daemon, wait_until
from framework import JSON, PATIENCE, Framework, basic, scalar

Json = Any
STAGING = ("--allocation-interval", "10ms", "--executor-registration-timeout", "10mins")  # For stage_tasks().


class Answer(NamedTuple):
    status: int
    body: bytes
    headers: http.client.HTTPMessage


class MasterClient:
    """The secret of each principal is `secret`."""

    def __init__(self, master: Daemon, principal: str = "", secret: str = "secret") -> None:
        self.port = master.port
        self.headers = {"Content-Type": JSON}
        if principal:
            self.headers["Authorization"] = basic(principal, secret)

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)

    def send(self, method: str, path: str, body: Json = b"", **headers: str) -> Answer:
        """`body`: bytes, or a value that is sent as JSON."""
        with contextlib.closing(self.connect()) as connection:
            connection.request(method, path, body if isinstance(body, bytes) else json.dumps(body),
                               {**self.headers, **{name.replace("_", "-"): value for name, value in headers.items()}})
            response = connection.getresponse()
            return Answer(response.status, response.read(), response.headers)

    def page(self, path: str) -> Json:
        answer = self.send("GET", path)
        assert answer.status == 200, answer
        return json.loads(answer.body)

    def call(self, name: str, **arguments: Json) -> Answer:
        return self.send("POST", "/api/v1", call_of(name, **arguments))

    def change(self, name: str, status: int = 200, **arguments: Json) -> None:
        answer = self.call(name, **arguments)
        assert answer[:2] == (status, b""), answer

    def get(self, name: str, **arguments: Json) -> Json:
        answer = self.call(name, **arguments)
        assert answer.status == 200, answer
        response = json.loads(answer.body)
        assert response["type"] == name, response
        return response[name.lower()]

    def agent(self) -> Json:
        """The first one, once it has registered."""
        wait_until(lambda: self.get("GET_AGENTS")["agents"])
        return self.get("GET_AGENTS")["agents"][0]

    def agent_id(self) -> Json:
        return self.agent()["agent_info"]["id"]


class Subscription:
    def __init__(self, test: unittest.TestCase, client: MasterClient) -> None:
        self.connection = client.connect()
        test.addCleanup(self.connection.close)
        self.connection.request("POST", "/api/v1", json.dumps(call_of("SUBSCRIBE")), client.headers)
        self.response = self.connection.getresponse()

    def record(self) -> Json:
        """None at the end of the stream."""
        size = self.response.readline()
        return json.loads(self.response.read(int(size))) if size else None

    def until(self, name: str) -> list[Json]:
        """The events up to the next one of this type, without heartbeats."""
        events, deadline = [self.record()], time.monotonic() + PATIENCE
        while events[-1]["type"] != name:
            events.append(self.record())
            assert events[-1]["type"] != "HEARTBEAT" or time.monotonic() < deadline, f"no {name}"
        return [event for event in events if event["type"] != "HEARTBEAT"]

    def next(self, name: str) -> Json:
        return self.until(name)[-1][name.lower()]

    def ends(self) -> bool:
        return any(self.record() is None for _ in range(8))


def call_of(name: str, **arguments: Json) -> Json:
    return {"type": name, **({name.lower(): arguments} if arguments else {})}


def form(**fields: Json) -> bytes:
    return urllib.parse.urlencode({name: value if isinstance(value, str) else json.dumps(value)
                                   for name, value in fields.items()}).encode()


def credentials(*principals: str) -> tuple[str, str]:
    return "--credentials", json.dumps({"credentials": [{"principal": one, "secret": "secret"} for one in principals]})


def reserved(name: str, amount: float, role: str = "eng") -> Json:
    return {**scalar(name, amount), "reservations": [{"type": "DYNAMIC", "role": role}]}


def volume(size: float) -> Json:
    return {**reserved("disk", size),
            "disk": {"persistence": {"id": "data"}, "volume": {"container_path": "data", "mode": "RW"}}}


def schedule(*machines: Json) -> Json:
    return {"windows": [{"machine_ids": list(machines),
                         "unavailability": {"start": {"nanoseconds": 4 * 10**18}, "duration": {"nanoseconds": 10**12}}}]}


def quota(role: str, **fields: float) -> Json:
    """`fields`: the CPUs of `guarantees` and of `limits`."""
    return {"role": role, **{field: {"cpus": {"value": cpus}} for field, cpus in fields.items()}}


def subscribed(test: unittest.TestCase, master: Daemon, **info: Json) -> Framework:
    framework = master.framework(failover_timeout=600, **info)
    framework.subscribe()
    test.addCleanup(framework.disconnect)
    framework.next("SUBSCRIBED")
    return framework


def offer_to(framework: Framework) -> Json:
    return framework.next("OFFERS")["offers"]["offers"][0]


def with_task(test: unittest.TestCase, master: Daemon, **info: Json) -> Framework:
    """A framework whose task `web` runs."""
    framework = subscribed(test, master, **info)
    framework.launch(offer_to(framework), "web", "echo hello; sleep 1000", cpus=1, refuse_seconds=3600)
    framework.state_of("web", "TASK_RUNNING")
    return framework


def stage_tasks(framework: Framework, numbers: range, name: str = "idle", **of_executor: Json) -> None:
    """Launches tasks that need no processes, as their executor never subscribes."""
    offer = offer_to(framework)
    executor = {"executor_id": {"value": "idle"}, "resources": [scalar("cpus", 0.1), scalar("mem", 32)],
                "command": {"value": "sleep 1000", "environment": {"variables": [{"name": "KEY", "value": "hidden"}]}}, **of_executor}
    tasks = [{"name": name, "task_id": {"value": f"t{number}"}, "agent_id": offer["agent_id"], "executor": executor,
              "resources": [scalar("mem", 0.001)]} for number in numbers]
    framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0},
                                     "operations": [{"type": "LAUNCH", "launch": {"task_infos": tasks}}]})
