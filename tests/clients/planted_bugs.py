#!/usr/bin/env python3
"""A correct framework that keeps four workers running, with a switch for each bug of the catalogue in docs/reference/check.md.

    planted_bugs.py HOST:PORT [BUG]
"""

import http.client
import json
import sys
import time
import urllib.parse
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]

BUG = sys.argv[2] if len(sys.argv) > 2 else ""
WORKERS = 4
NEEDS = {"cpus": 1, "mem": 128}
ALIVE = {"TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING"}
MISSED_HEARTBEATS_MAX = 5


def has(bug: str) -> bool:
    return bug == BUG


class Disconnected(Exception):
    """The framework must subscribe again."""


class Link:
    """The connection to the leading master. It outlasts subscriptions."""

    def __init__(self, master: str) -> None:
        self.first_master = self.master = master
        self.stream_id = ""
        self.info: Json = {"name": "workers", "user": "", "failover_timeout": 3600, "checkpoint": not has("no_checkpoint"),
                           "capabilities": [{"type": "PARTITION_AWARE"}]}

    def post(self, kind: str, fields: Json, headers: dict[str, str]) -> tuple[Any, http.client.HTTPResponse]:
        """Returns the socket and the response."""
        body = {"type": kind, kind.lower(): fields, **({"framework_id": self.info["id"]} if "id" in self.info else {})}
        client = http.client.HTTPConnection(self.master, timeout=10)
        client.request("POST", "/api/v1/scheduler", json.dumps(body), {"Content-Type": "application/json", **headers})
        return client.sock, client.getresponse()

    def call(self, kind: str, **fields: Any) -> None:
        try:
            with self.post(kind, fields, {"Mesos-Stream-Id": self.stream_id})[1] as response:
                if response.status != 202:
                    raise Disconnected(f"{kind}: {response.status}")
        except ConnectionError as error:
            if has("crashes_on_lost_answer"):
                raise RuntimeError(f"{kind} got no answer") from error
            raise

    def events(self) -> Iterator[Json]:
        self.master = self.first_master
        socket, stream = self.post("SUBSCRIBE", {"framework_info": self.info}, {})
        if stream.status == 307 and not has("ignores_redirect"):
            location = stream.headers["Location"]
            self.master = location.split("://")[1].split("/")[0] if has("expects_scheme") else urllib.parse.urlsplit(location).netloc
            stream.close()
            socket, stream = self.post("SUBSCRIBE", {"framework_info": self.info}, {})
        with socket, stream:
            if stream.status == 503 and has("crashes_without_leader"):
                raise RuntimeError("no master leads")
            if stream.status != 200:
                raise Disconnected(f"SUBSCRIBE: {stream.status}")
            if not (self.stream_id and has("keeps_stream_id")):
                self.stream_id = stream.headers["Mesos-Stream-Id"]
            while size := stream.readline().strip():
                event = json.loads(stream.read(int(size)))
                if event["type"] == "SUBSCRIBED":
                    self.info["id"] = event["subscribed"]["framework_id"]
                    patience = MISSED_HEARTBEATS_MAX * event["subscribed"]["heartbeat_interval_seconds"]
                    socket.settimeout(None if has("ignores_silence") else patience)
                yield event


@dataclass
class Worker:
    agent: Json
    has_run: bool = False


class Framework:
    def __init__(self, link: Link) -> None:
        self.link = link
        self.workers: dict[str, Worker] = {}
        self.missing = WORKERS
        self.unconfirmed: set[str] = set()  # The workers without an update since the latest subscription.
        self.strays: dict[str, Json] = {}  # The agents of tasks that were replaced but still run.
        self.subscriptions = 0
        self.acknowledged: set[str] = set()
        self.vacated: list[Json] = []  # The agents of the workers that wait for a replacement.

    def handle(self, event: Json) -> None:
        match event["type"]:
            case "SUBSCRIBED":
                self.subscribed()
            case "HEARTBEAT":
                self.repeat_calls()
            case "OFFERS":
                self.offered(event["offers"]["offers"])
            case "UPDATE":
                self.updated(event["update"]["status"])
            case "FAILURE" if has("crashes_on_agent_failure"):
                print("an executor has ended:", event["failure"]["executor_id"])
            case "RESCIND" if has("crashes_on_rescind"):
                raise KeyError("the offer was answered already")
            case "INVERSE_OFFERS" if has("crashes_on_inverse_offer"):
                raise ValueError("unknown event")
            case "ERROR":
                raise Disconnected(event["error"]["message"])

    def subscribed(self) -> None:
        self.subscriptions += 1
        if has("forgets_tasks"):
            self.workers, self.missing = {}, WORKERS
        if has("never_reconciles") or (has("reconciles_only_at_start") and self.subscriptions > 1):
            return
        if not has("never_names_tasks"):
            self.unconfirmed = {task for task, worker in self.workers.items() if worker.has_run or not has("names_only_running")}
        if not has("never_asks_for_all"):
            self.link.call("RECONCILE", tasks=[])

    def repeat_calls(self) -> None:
        tasks = [{"task_id": {"value": task}, "agent_id": self.workers[task].agent} for task in self.unconfirmed & self.workers.keys()]
        if tasks:
            self.link.call("RECONCILE", tasks=tasks)
        if has("asks_once"):
            self.unconfirmed.clear()
        if self.missing > 0:
            self.revive()
        if not has("kills_once"):
            for task, agent in self.strays.items():
                self.link.call("KILL", task_id={"value": task}, agent_id=agent)

    def offered(self, offers: list[Json]) -> None:
        for offer in offers:
            free = {one["name"]: one["scalar"]["value"] for one in offer["resources"] if one["type"] == "SCALAR"}
            fits = all(free.get(name, 0) >= amount for name, amount in NEEDS.items())
            if has("waits_for_old_agent") and self.vacated:
                fits = fits and offer["agent_id"] in self.vacated
            if self.missing > 0 and fits:
                self.launch(offer)
            else:
                self.link.call("DECLINE", offer_ids=[offer["id"]], filters={"refuse_seconds": 3600 if has("filters_for_long") else 1})
        if self.missing <= 0 and not has("filters_for_long"):
            self.link.call("SUPPRESS")

    def launch(self, offer: Json) -> None:
        task, agent = f"worker-{uuid.uuid4().hex[:8]}", offer["agent_id"]
        self.workers[task] = Worker(agent)
        self.missing -= 1
        if agent in self.vacated:
            self.vacated.remove(agent)
        info = {"name": "worker", "task_id": {"value": task}, "agent_id": agent, "command": {"value": "sleep 86400"},
                "resources": [{"name": name, "type": "SCALAR", "scalar": {"value": amount}} for name, amount in NEEDS.items()]}
        self.link.call("ACCEPT", offer_ids=[offer["id"]], operations=[{"type": "LAUNCH", "launch": {"task_infos": [info]}}],
                       filters={"refuse_seconds": 3600 if has("filters_for_long") else 1})

    def updated(self, status: Json) -> None:
        task, state = status["task_id"]["value"], status["state"]
        print(task, state, status.get("reason", ""), flush=True)
        if has("expects_container_status"):
            print(status["container_status"]["network_infos"])
        is_known = task in self.workers
        self.unconfirmed.discard(task)
        if state not in ALIVE:
            self.ended(task, state)
        elif is_known:
            self.workers[task].has_run |= state == "TASK_RUNNING"
        else:
            self.found_stray(task, status["agent_id"])
        if is_known or not has("acknowledges_only_known"):
            self.acknowledge(status)

    def ended(self, task: str, state: str) -> None:
        """An unreachable worker is replaced too, and is killed if it returns."""
        is_stray = self.strays.pop(task, None) is not None
        is_ignored = {"TASK_FAILED": has("ignores_failed"), "TASK_KILLED": has("ignores_killed"), "TASK_DROPPED": has("ignores_dropped"),
                      "TASK_GONE": has("ignores_gone"), "TASK_ERROR": has("ignores_error")}.get(state, False)
        worker = self.workers.get(task)
        if is_ignored or (has("replaces_only_running") and worker and not worker.has_run):
            return
        if worker:
            self.vacated.append(self.workers.pop(task).agent)
        elif has("crashes_on_repeated_end") and not is_stray:
            raise KeyError(task)
        elif is_stray or not has("replaces_twice"):
            return
        self.missing += 1
        self.revive()

    def revive(self) -> None:
        if not has("never_revives") and not has("filters_for_long"):
            self.link.call("REVIVE")

    def found_stray(self, task: str, agent: Json) -> None:
        if has("crashes_on_unknown_task"):
            raise KeyError(task)
        if has("forgets_tasks"):  # It adopts the task, but may have launched another by now.
            self.workers[task] = Worker(agent)
            self.missing -= 1
        elif task not in self.strays and not has("keeps_strays"):
            self.strays[task] = agent
            self.link.call("KILL", task_id={"value": task}, agent_id=agent)

    def acknowledge(self, status: Json) -> None:
        if "uuid" not in status and not has("expects_uuid"):
            return
        if has("never_acknowledges") or (has("acknowledges_no_end") and status["state"] not in ALIVE):
            return
        if has("acknowledges_once") and status["uuid"] in self.acknowledged:
            return
        self.acknowledged.add(status["uuid"])
        self.link.call("ACKNOWLEDGE", agent_id=status["agent_id"], task_id=status["task_id"], uuid=status["uuid"])


def main() -> None:
    link = Link(sys.argv[1])
    framework = Framework(link)
    failures = 0
    while True:
        try:
            for event in link.events():
                failures = 0
                framework.handle(event)
        except (Disconnected, OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            print("disconnected:", error, flush=True)
        failures += 1
        if has("gives_up_subscribing") and failures == 3:
            sys.exit("the master is down")
        if has("exits_with_stream"):
            return
        if has("forgets_id"):
            link.info.pop("id", None)
        time.sleep(3600 if has("never_resubscribes") else 1)


if __name__ == "__main__":
    main()
