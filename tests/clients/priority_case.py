"""A test case with a cluster of two CPUs that preempts."""

import subprocess
from typing import Any

from cluster import MESETA, Daemon, started, wait_until
from framework import Framework, scalar
from master_client import Json, MasterClient, offer_to, subscribed
from service_case import QUICK_MASTER, ServiceCase


def labels(**values: object) -> Json:
    return {"labels": [{"key": f"meseta.{key}", "value": str(value)} for key, value in values.items()]}


def task(name: str, cpus: float = 1, command: str | None = "exec sleep 600", **more: Json) -> Json:
    return {"name": name, "task_id": {"value": name}, "resources": [scalar("cpus", cpus), scalar("mem", 32)],
            **({"command": {"value": command}} if command else {}), **more}


def launch(framework: Framework, *tasks: Json, executor: Json = None) -> None:
    """With an executor the tasks are a group."""
    offer = offer_to(framework)
    placed = [{**one, "agent_id": offer["agent_id"]} for one in tasks]
    operation: Json = {"type": "LAUNCH", "launch": {"task_infos": placed}}
    if executor:
        operation = {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": placed}}}
    framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [operation], "filters": {"refuse_seconds": 3600}})


def next_status(framework: Framework, state: str) -> Json:
    return framework.status_where(lambda status: status["state"] == state)


class PriorityCase(ServiceCase):
    flags: tuple[str, ...] = ("--preemption", "--resources", "cpus:2;mem:1024;disk:1024")

    def setUp(self) -> None:
        super().setUp()
        self.cluster = started(self, Daemon("local", *QUICK_MASTER, *self.flags))
        self.masters = f"127.0.0.1:{self.cluster.port}"
        self.api = MasterClient(self.cluster)
        self.api.agent_id()

    def quota(self, role: str, **fields: Json) -> None:
        self.api.change("UPDATE_QUOTA", quota_configs=[{"role": role, **fields}])

    def lend(self, role: str) -> None:
        self.quota(role, guarantees={"cpus": {"value": 2}}, lend=True)

    def running(self, *tasks: Json, executor: Json = None, **info: Any) -> Framework:
        """A framework that runs these tasks and wants no more."""
        framework = subscribed(self, self.cluster, **info)
        launch(framework, *tasks, executor=executor)
        framework.call("SUPPRESS")
        waiting = {one["name"] for one in tasks}
        while waiting:
            waiting.discard(next_status(framework, "TASK_RUNNING")["task_id"]["value"])
        return framework

    def names(self, state: str = "TASK_RUNNING") -> set[str]:
        return {one["id"] for one in self.api.page("/tasks")["tasks"] if one["state"] == state}

    def execute(self, *flags: str, command: str = "true", status: int = 0) -> str:
        return self.meseta("execute", "--master", self.masters, "--command", command, *flags, status=status)

    def in_background(self, name: str, *flags: str, runs: bool = True) -> "subprocess.Popen[str]":
        process = self.enterContext(subprocess.Popen(
            [MESETA, "execute", "--master", self.masters, "--name", name, "--command", "exec sleep 600", *flags],
            stderr=subprocess.PIPE, text=True))
        self.addCleanup(process.terminate)
        wait_until(lambda: not runs or name in self.names())
        return process
