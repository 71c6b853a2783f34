"""A test case with a master that preempts and an agent of two CPUs, each in its own process."""

import os
import signal

from cluster import MESETA, leads, wait_until
from docker_tasks import TERMINAL, Tasks, grace
from framework import scalar
from identity_test import Program, agents
from master_client import Json, MasterClient
from registry_case import RegistryCase

AWARE = [{"type": "PARTITION_AWARE"}, {"type": "TASK_KILLING_STATE"}]
PREEMPTING = ("--preemption", "--preemption-hold", "10mins")


def sized(cpus: float) -> list[Json]:
    return [scalar("cpus", cpus), scalar("mem", 32)]


def task(name: str, cpus: float = 2, command: str = "exec sleep 600", **more: Json) -> Json:
    return {"name": name, "task_id": {"value": name}, "resources": sized(cpus), "kill_policy": grace(600),
            **({"command": {"value": command}} if command else {}), **more}


class Tenant(Tasks):
    """Gets no offers before it asks."""

    def subscription(self) -> Json:
        call = super().subscription()
        call["subscribe"]["suppressed_roles"] = [self.info["role"]]
        return call

    def follow(self, master: Program) -> None:
        self.disconnect()
        self.offers, self.address = {}, ("127.0.0.1", master.port)
        self.subscribe()
        self.next("SUBSCRIBED")

    def ask(self, cpus: float, **more: Json) -> None:
        self.call("REQUEST", request={"demand": {"shapes": [{"resources": sized(cpus), "count": 1, **more}]}})
        self.call("REVIVE")

    def run(self, *tasks: Json, executor: Json = None) -> None:
        """With an executor the tasks are a group."""
        self.call("REVIVE")
        _, offer = self.until(lambda: self.offers).popitem()
        self.call("SUPPRESS")
        placed = [{**one, "agent_id": offer["agent_id"]} for one in tasks]
        operation: Json = {"type": "LAUNCH", "launch": {"task_infos": placed}}
        if executor:
            operation = {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": placed}}}
        self.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [operation], "filters": {"refuse_seconds": 0}})
        for one in tasks:
            self.running(one["name"])


class VictimCase(RegistryCase):
    def start(self, *flags: str, program: str = MESETA) -> None:
        """The flags and the program are those of the agent."""
        self.master = Program(self, "master", *PREEMPTING, "--allocation-interval", "20ms")
        self.host = Program(self, "agent", "--master", f"127.0.0.1:{self.master.port}", "--recovery-timeout", "60secs",
                            "--resources", "cpus:2;mem:1024;disk:1024", *flags, program=program)
        wait_until(lambda: agents(self.master))
        MasterClient(self.master).change("UPDATE_QUOTA", quota_configs=[{"role": "web", "priority": 10},
                                                                        {"role": "batch", "priority_max": 100}])
        self.batch = Tenant(self, self.master, role="batch", capabilities=AWARE)
        self.urgent = Tenant(self, self.master, role="web")

    def slow(self, name: str, cpus: float = 2, **more: Json) -> Json:
        """A task that notes SIGTERM, and exits with 0 at let_end()."""
        self.folder.chmod(0o755)
        stay = self.folder / name
        stay.touch()
        return task(name, cpus, f"trap 'echo asked' TERM; echo $$; while test -e {stay}; do sleep 0.05; done", **more)

    def preempt_slow(self, name: str, cpus: float = 2) -> None:
        self.host.first_line(name)
        self.urgent.ask(cpus)
        wait_until(lambda: "asked" in self.host.output(name))
        self.batch.first(name, "TASK_KILLING")

    def let_end(self, name: str) -> None:
        (self.folder / name).unlink()
        wait_until(lambda: not os.path.exists(f"/proc/{self.host.first_line(name)}"))

    def fail_over(self) -> None:
        self.master.stop(signal.SIGKILL)
        self.master.start()
        wait_until(lambda: leads(self.master) and agents(self.master))
        self.batch.follow(self.master)
        self.urgent.follow(self.master)

    def assert_preempted(self, *names: str, state: str = "TASK_GONE") -> None:
        for name in names:
            status = self.batch.first(name, "TASK_GONE", *TERMINAL)
            self.assertEqual((status["state"], status.get("reason"), status.get("message")),
                             (state, "REASON_CONTAINER_PREEMPTED", "Preempted for a higher priority of the role 'web'"))

    def assert_room_is_used(self, cpus: float = 2, *others: str) -> None:
        self.urgent.run(task("urgent", cpus))
        running = {one["id"] for one in self.master.page("/tasks")["tasks"] if one["state"] == "TASK_RUNNING"}
        self.assertEqual(running, {"urgent", *others})
