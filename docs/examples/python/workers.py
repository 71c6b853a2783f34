#!/usr/bin/env python3
"""A framework that keeps four workers running. It has one bug, which docs/frameworks/testing.md finds and repairs."""

import argparse
import http.client
import json
import time
import uuid
from pathlib import Path

from connection import Connection, Json, Refused

NEEDS = {"cpus": 1.0, "mem": 128.0}  # The resources of one worker.
RECONCILE_INTERVAL = 15 * 60  # Seconds.
TERMINAL = {"TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST"}


class Workers:
    def __init__(self, count: int, file: Path | None) -> None:
        self.count, self.file = count, file
        self.info: Json = {"name": "workers", "user": "", "failover_timeout": 3600, "checkpoint": True}
        self.tasks: dict[str, Json] = {}  # The agent of each worker, by the id of its task.
        self.reconciled_at = 0.0
        if file and file.exists():
            self.info, self.tasks = json.loads(file.read_text())

    def store(self) -> None:
        if self.file:
            self.file.with_suffix(".new").write_text(json.dumps([self.info, self.tasks]))
            self.file.with_suffix(".new").replace(self.file)

    def run(self, master: Connection) -> None:
        for event in master.events():
            match event["type"]:
                case "SUBSCRIBED":
                    self.info["id"] = master.framework_id  # The next subscription continues with the same tasks.
                    self.store()
                    master.call("REVIVE")
                    self.reconcile(master)
                case "HEARTBEAT":
                    self.heartbeat(master)
                case "OFFERS":
                    for offer in event["offers"]["offers"]:
                        self.offered(master, offer)
                case "UPDATE":
                    self.updated(master, event["update"]["status"])
                case "ERROR":
                    raise Refused(event["error"]["message"])

    def reconcile(self, master: Connection) -> None:
        self.reconciled_at = time.monotonic()
        master.call("RECONCILE", tasks=[])  # An empty list asks for all tasks.

    def heartbeat(self, master: Connection) -> None:
        if time.monotonic() > self.reconciled_at + RECONCILE_INTERVAL:
            self.reconcile(master)
        if len(self.tasks) < self.count:
            master.call("REVIVE")  # An earlier one may have been lost.

    def offered(self, master: Connection, offer: Json) -> None:
        free = {one["name"]: one["scalar"]["value"] for one in offer["resources"] if one["type"] == "SCALAR"}
        if len(self.tasks) >= self.count or any(free.get(name, 0) < amount for name, amount in NEEDS.items()):
            master.call("DECLINE", offer_ids=[offer["id"]], filters={"refuse_seconds": 600})
            return
        task_id = f"worker-{uuid.uuid4().hex[:8]}"
        self.tasks[task_id] = offer["agent_id"]
        self.store()  # Before the launch, so that no task runs that a restart would forget.
        task = {"name": "worker", "task_id": {"value": task_id}, "agent_id": offer["agent_id"], "command": {"value": "sleep 86400"},
                "resources": [{"name": name, "type": "SCALAR", "scalar": {"value": amount}} for name, amount in NEEDS.items()]}
        master.call("ACCEPT", offer_ids=[offer["id"]], operations=[{"type": "LAUNCH", "launch": {"task_infos": [task]}}])

    def updated(self, master: Connection, status: Json) -> None:
        task_id, state = status["task_id"]["value"], status["state"]
        print(task_id, state, flush=True)
        if state in TERMINAL and task_id in self.tasks:  # An update can come twice.
            del self.tasks[task_id]
            self.store()
            master.call("REVIVE")  # Its replacement needs an offer.
        elif state not in TERMINAL and task_id not in self.tasks:
            master.call("KILL", task_id=status["task_id"])  # It was lost and replaced, but it still runs.
        if "uuid" in status:
            master.call("ACKNOWLEDGE", agent_id=status["agent_id"], task_id=status["task_id"], uuid=status["uuid"])


def main(kind: type[Workers]) -> None:
    parser = argparse.ArgumentParser(description="Keeps workers running.")
    parser.add_argument("master", metavar="HOST:PORT")
    parser.add_argument("folder", nargs="?", type=Path, metavar="FOLDER", help="Where its id and its tasks survive a restart.")
    parser.add_argument("--count", type=int, default=4, help="Default: %(default)s.")
    flags = parser.parse_args()
    workers = kind(flags.count, flags.folder and flags.folder / "workers.json")
    workers.store()
    while True:
        try:
            workers.run(Connection(flags.master, workers.info))
        except (OSError, http.client.HTTPException) as error:
            print(f"subscribing again: {error}", flush=True)
            time.sleep(1)


if __name__ == "__main__":
    main(Workers)
