#!/usr/bin/env python3
"""workers.py without its bug: it also asks by name for the tasks about which the master says nothing."""

from connection import Connection, Json
from workers import Workers, main


class RepairedWorkers(Workers):
    def reconcile(self, master: Connection) -> None:
        self.unconfirmed = dict(self.tasks)
        super().reconcile(master)

    def updated(self, master: Connection, status: Json) -> None:
        self.unconfirmed.pop(status["task_id"]["value"], None)
        super().updated(master, status)

    def heartbeat(self, master: Connection) -> None:
        if self.unconfirmed:
            master.call("RECONCILE", tasks=[{"task_id": {"value": task}, "agent_id": agent} for task, agent in self.unconfirmed.items()])
        super().heartbeat(master)


if __name__ == "__main__":
    main(RepairedWorkers)
