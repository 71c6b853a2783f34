#!/usr/bin/env python3
"""A framework that runs a command once for each item from 0 to COUNT - 1. The command gets its item in $ITEM."""

import argparse
import http.client
import sys
import time
import uuid

from connection import Connection, Json, Refused

NEEDS = {"cpus": 0.5, "mem": 64.0}  # The resources of one task.
RECONCILE_INTERVAL = 15 * 60  # Seconds.
TERMINAL = {"TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST"}


class Batch:
    def __init__(self, command: str, count: int) -> None:
        self.command = command
        # The master keeps the tasks for a minute while the framework is disconnected.
        self.info: Json = {"name": "batch", "user": "", "failover_timeout": 60}
        self.waiting = list(range(count))
        self.launched: dict[str, tuple[int, Json]] = {}  # The item and the agent of each task, by the task's id.
        self.unconfirmed: set[str] = set()  # Tasks without an update since reconciliation began.
        self.reconciled_at = 0.0
        self.failures = 0

    def done(self) -> bool:
        return not self.waiting and not self.launched

    def run(self, master: Connection) -> None:
        """Returns when all items are done."""
        for event in master.events():
            match event["type"]:
                case "SUBSCRIBED":
                    self.info["id"] = master.framework_id  # The next subscription continues with the same tasks.
                    master.call("REVIVE")
                    self.begin_reconciliation(master)
                case "HEARTBEAT":
                    self.continue_reconciliation(master)
                case "OFFERS":
                    for offer in event["offers"]["offers"]:
                        self.use_offer(master, offer)
                    if not self.waiting:
                        master.call("SUPPRESS")
                case "UPDATE":
                    self.note_status(master, event["update"]["status"])
                case "ERROR":
                    raise Refused(event["error"]["message"])
            if self.done():
                master.call("TEARDOWN")
                return

    def use_offer(self, master: Connection, offer: Json) -> None:
        """Every offer needs an answer: until then no other framework gets its resources."""
        free = {one["name"]: one["scalar"]["value"] for one in offer["resources"] if one["type"] == "SCALAR"}
        room = min(int(free.get(name, 0) / amount) for name, amount in NEEDS.items())
        tasks = [self.new_task(self.waiting.pop(0), offer["agent_id"]) for _ in range(min(room, len(self.waiting)))]
        if tasks:
            master.call("ACCEPT", offer_ids=[offer["id"]], operations=[{"type": "LAUNCH", "launch": {"task_infos": tasks}}])
        else:
            master.call("DECLINE", offer_ids=[offer["id"]])

    def new_task(self, item: int, agent_id: Json) -> Json:
        """The task is noted before it is sent. If the call is lost, reconciliation finds that out."""
        task_id = f"item-{item}.{uuid.uuid4().hex[:8]}"  # A new id for each attempt, so that late updates are not mistaken.
        self.launched[task_id] = (item, agent_id)
        return {"name": f"item-{item}", "task_id": {"value": task_id}, "agent_id": agent_id,
                "resources": [{"name": name, "type": "SCALAR", "scalar": {"value": amount}} for name, amount in NEEDS.items()],
                "command": {"value": self.command, "environment": {"variables": [{"name": "ITEM", "value": str(item)}]}}}

    def note_status(self, master: Connection, status: Json) -> None:
        """An update can come more than once."""
        task_id, state = status["task_id"]["value"], status["state"]
        self.unconfirmed.discard(task_id)
        if task_id in self.launched and state in TERMINAL:
            item, _ = self.launched.pop(task_id)
            print(f"item {item}: {state} {status.get('message', '')}".strip(), flush=True)
            if state == "TASK_LOST":
                self.waiting.append(item)
                master.call("REVIVE")
            elif state != "TASK_FINISHED":
                self.failures += 1
        elif task_id not in self.launched and state not in TERMINAL:
            master.call("KILL", task_id=status["task_id"])  # It was lost and replaced, but it still runs.
        # Last, as the agent then forgets the update. Updates without a uuid come from the master, and only once.
        if "uuid" in status:
            master.call("ACKNOWLEDGE", agent_id=status["agent_id"], task_id=status["task_id"], uuid=status["uuid"])

    def begin_reconciliation(self, master: Connection) -> None:
        """Without a list, the master answers for all tasks that it knows."""
        self.unconfirmed = set(self.launched)
        self.reconciled_at = time.monotonic()
        master.call("RECONCILE", tasks=[])

    def continue_reconciliation(self, master: Connection) -> None:
        """Names the tasks without an answer. The master says that they are lost, or waits for their agents."""
        if self.unconfirmed:
            master.call("RECONCILE", tasks=[{"task_id": {"value": task_id}, "agent_id": self.launched[task_id][1]}
                                            for task_id in self.unconfirmed])
        elif time.monotonic() > self.reconciled_at + RECONCILE_INTERVAL:
            self.begin_reconciliation(master)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--master", default="127.0.0.1:5050", metavar="HOST:PORT", help="Default: %(default)s.")
    parser.add_argument("count", type=int, metavar="COUNT")
    parser.add_argument("command", metavar="COMMAND")
    flags = parser.parse_args()

    batch = Batch(flags.command, flags.count)
    while True:
        try:
            batch.run(Connection(flags.master, batch.info))
            break
        except Refused as refusal:
            if batch.done():  # Its TEARDOWN has arrived, and only the answer was lost.
                break
            print(f"refused: {refusal}", file=sys.stderr)
            return 2
        except (OSError, http.client.HTTPException) as error:
            print(f"no connection to {flags.master}: {error}; trying again", file=sys.stderr)
            time.sleep(1)
    return 1 if batch.failures else 0


if __name__ == "__main__":
    sys.exit(main())
