"""What the tests of a master's record of usage share."""

import json
from typing import Any

from cluster import Daemon, leads, wait_until
from framework import Framework
from import_case import ImportTest, Json

NEW_YEAR = 1_893_456_000  # 2030-01-01. The lines below have hours since then.


def on_demand(master: Daemon, role: str, **info: Any) -> Framework:
    """A framework that gets no offers before it revives."""
    wait_until(lambda: leads(master))
    framework = master.framework(name=role, role=role, **info)
    call = framework.subscription()
    call["subscribe"]["suppressed_roles"] = [role]
    framework.subscription = lambda: call
    framework.subscribe()
    framework.next("SUBSCRIBED")
    return framework


def at(hours: float) -> float:
    return NEW_YEAR + hours * 3600


def agent(name: str = "a1", start: float = 0, **more: Any) -> Json:
    return {"type": "agent", "agent": name, "hostname": "node", "resources": {"cpus": 2, "mem": 4096}, "start": at(start), **more}


def task(name: str, start: float, **more: Any) -> Json:
    return {"type": "task", "framework": "f1", "task": name, "agent": "a1", "framework_name": "batch", "role": "eng",
            "principal": "ann", "resources": {"cpus": 2, "mem": 512}, "start": at(start), **more}


def end(name: str, hours: float, state: str = "TASK_FINISHED") -> Json:
    return {"type": "task_end", "framework": "f1", "task": name, "agent": "a1", "at": at(hours), "state": state}


def mark(hours: float) -> Json:
    return {"type": "mark", "at": at(hours), "waiting": 0}


class UsageTest(ImportTest):
    def file(self, begin: float, until: float, *lines: Json, **head: Any) -> str:
        first = {"type": "meseta-usage", "version": 1, "cluster": "c", "at": at(begin), **head}
        return self.write(f"usage-{begin}Z.jsonl", "".join(json.dumps(line) + "\n" for line in (first, *lines, mark(until))))

    def output(self, *arguments: str) -> str:
        ran = self.meseta(*arguments)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout

    def answer(self, *arguments: str) -> Json:
        return json.loads(self.output(*arguments, "--json"))

    def is_refused(self, error: str, *arguments: str) -> None:
        ran = self.meseta(*arguments)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""))
        self.assertRegex(ran.stderr, error)
