"""A cluster that preempts, and whose four CPUs the task `job` of the role `batch` can fill."""

import pathlib
import tempfile
import unittest
from typing import Any

from cluster import Daemon, started
from framework import Framework, scalar
from master_client import MasterClient, offer_to, subscribed


class FullCluster:
    def __init__(self, test: unittest.TestCase, *flags: str) -> None:
        self.test = test
        self.folder = pathlib.Path(test.enterContext(tempfile.TemporaryDirectory()))
        self.master = started(test, Daemon("local", "--resources", "cpus:4;mem:1024", "--preemption", "--log-level=info",
                                           "--allocation-interval=50ms", "--hostname=node-1", *flags,
                                           log=test.enterContext(open(self.folder / "log", "a", encoding="utf-8"))))
        test.addCleanup(self.let_job_end)
        self.api = MasterClient(self.master)
        self.api.agent_id()

    def quota(self, role: str, cpus: float = 0, **more: Any) -> None:
        self.api.change("UPDATE_QUOTA", quota_configs=[{"role": role, "guarantees": {"cpus": {"value": cpus}} if cpus else {}, **more}])

    def fill(self, **more: Any) -> Framework:
        """When the job is killed, it runs on until let_job_end()."""
        framework = subscribed(self.test, self.master, role="batch", name="nightly")
        command = f"trap 'until [ -e {self.folder}/end ]; do sleep 0.1; done; exit 1' TERM; echo ready; sleep 600 & wait"
        framework.launch(offer_to(framework), "job", command, cpus=4, mem=1024,
                         kill_policy={"grace_period": {"nanoseconds": 500 * 10**9}}, **more)
        framework.call("SUPPRESS")
        framework.state_of("job", "TASK_RUNNING")
        self.master.first_line("job")
        return framework

    def let_job_end(self) -> None:
        (self.folder / "end").touch()

    def urgent(self) -> Framework:
        return subscribed(self.test, self.master, role="urgent", name="reports")

    def logged(self, event: str) -> list[str]:
        return [line for line in (self.folder / "log").read_text().splitlines() if f" {event} " in line]


def ask(framework: Framework, cpus: float = 2, count: int = 1, **more: Any) -> None:
    shape = {"name": "report", "resources": [scalar("cpus", cpus), scalar("mem", 32)], "count": count, **more}
    framework.call("REQUEST", request={"demand": {"shapes": [shape]}})
