"""A cluster that has some of everything that pages and metrics show."""

import contextlib
import http.client
import json
import unittest
from typing import Any, NamedTuple

from cluster import Daemon, run_task, started, wait_until
from framework import Framework, scalar

ODD = 'web "1" \\ </script>\n/\u00e4'  # The name of the framework.
LABELS = {"labels": [{"key": "tier", "value": ODD + "\x1b[2J"}]}
CONSTRAINTS = {"role_constraints": {"eng": {"groups": [{"attribute_constraints": [
    {"selector": {"attribute_name": "rack"}, "predicate": {"text_matches": {"regex": "a.*"}}},
    {"selector": {"pseudoattribute_type": "HOSTNAME"}, "predicate": {"exists": {}}}]}]}}}


class Answer(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes


def get(daemon: Daemon, path: str, headers: dict[str, str] | None = None, body: Any = None, method: str = "GET") -> Answer:
    """Follows no redirect."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", daemon.port, timeout=60)) as connection:
        connection.request(method, path, body and json.dumps(body), {"Content-Type": "application/json", **(headers or {})})
        response = connection.getresponse()
        return Answer(response.status, response.headers, response.read())


def metric(daemon: Daemon, key: str) -> float:
    return daemon.page("/metrics/snapshot")[key]


class Constrained(Framework):
    def subscription(self) -> dict[str, Any]:
        call = super().subscription()
        call["subscribe"]["offer_constraints"] = CONSTRAINTS
        return call


class BusyCluster:
    """A leader, a standby and an agent. One framework has completed. The other has launched five tasks on one offer:

    `web` runs, `hosted` waits for its executor, `done` has finished, `broken` could not start, and `huge` was refused.
    It holds the offers of all the rest.
    """

    def __init__(self, test: unittest.TestCase, *master_flags: str, agent_flags: tuple[str, ...] = ()) -> None:
        flags = ("--standby", "--cluster", "busy", "--domain", "eu/a", *master_flags)
        self.master = started(test, Daemon("master", *flags))
        self.standby = started(test, Daemon("master", *flags, beside=self.master))
        self.agent = started(test, Daemon(
            "agent", "--master", f"127.0.0.1:{self.master.port}", "--domain", "eu/a", "--attributes", "rack:a1",
            "--executor-registration-timeout", "10mins", *agent_flags,
            "--resources", "cpus:4;mem:1024;disk:1024;disk(db):100;ports:[31000-31009];colors:{red,blue}"))
        run_task(self.master, "earlier")
        self.operate("UPDATE_QUOTA", quota_configs=[
            {"role": "eng", "guarantees": {"cpus": {"value": 1}}, "limits": {"cpus": {"value": 8}}}])
        self.framework = Constrained("127.0.0.1", self.master.port, name=ODD, role="eng", principal="alice", labels=LABELS,
                                     failover_timeout=600, capabilities=[{"type": "PARTITION_AWARE"}])
        self.framework.subscribe()
        test.addCleanup(self.framework.disconnect)
        offer, = self.framework.next("OFFERS")["offers"]["offers"]
        self.agent_id = offer["agent_id"]
        self.framework_id = offer["framework_id"]["value"]
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0},
                                              "operations": [{"type": "LAUNCH", "launch": {"task_infos": self.tasks()}}]})
        awaited = {"web", "done", "broken", "huge"}
        while awaited:
            status = self.framework.next("UPDATE")["update"]["status"]
            self.framework.acknowledge(status)
            if status.get("healthy") or status["state"] in ("TASK_FINISHED", "TASK_FAILED", "TASK_ERROR"):
                awaited.discard(status["task_id"]["value"])
        self.agent.first_line("web")
        self.agent.first_line("own")
        wait_until(lambda: metric(self.master, "allocator/mesos/resources/cpus/offered_or_allocated") == 4)

    def tasks(self) -> list[dict[str, Any]]:
        small = [scalar("cpus", 0.5), scalar("mem", 32)]
        port = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31000, "end": 31000}]}}
        lasting = {"value": "echo 42; sleep 1000"}
        tasks = {
            "web": {"command": lasting, "resources": [*small, port], "labels": LABELS, "limits": {"cpus": {"value": 2}},
                    "container": {"type": "MESOS"},
                    "discovery": {"visibility": "CLUSTER", "name": "www", "ports": {"ports": [{"number": 80, "protocol": "tcp"}]}},
                    "health_check": {"type": "COMMAND", "command": {"value": "true"}, "delay_seconds": 0}},
            "hosted": {"executor": {"executor_id": {"value": "own"}, "labels": LABELS, "command": {
                **lasting, "environment": {"variables": [{"name": "TOKEN", "value": "sesame"}]}}}},
            "done": {"command": {"value": "true"}},
            "broken": {"command": {"shell": False, "value": "/no/such/program"}},
            "huge": {"command": lasting, "resources": [scalar("cpus", 99)]}}
        return [{"name": name, "task_id": {"value": name}, "agent_id": self.agent_id, "resources": small, **more}
                for name, more in tasks.items()]

    def operate(self, call: str, **fields: Any) -> None:
        answer = get(self.master, "/api/v1", body={"type": call, call.lower(): fields}, method="POST")
        assert answer.status in (200, 202), answer
