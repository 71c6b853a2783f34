"""What the tests of docs/reference/fields.md share."""

import itertools
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import Daemon
from docker_tasks import TERMINAL, Tasks
from framework import scalar

Json = dict[str, Any]
SMALL = [scalar("cpus", 0.1), scalar("mem", 32)]
NUMBERS = itertools.count()


def variables(**values: str) -> Json:
    return {"variables": [{"name": name, "value": value} for name, value in values.items()]}


def labels(**values: str) -> Json:
    return {"labels": [{"key": key, "value": value} for key, value in values.items()]}


def image(name: str) -> Json:
    return {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": name}}}}


class FieldCase(unittest.TestCase):
    """The tests of a class share a cluster."""

    CONTAINER: Json = {"type": "MESOS"}
    folder: Path
    cluster: Daemon

    @classmethod
    def resources(cls) -> str:
        return "cpus:16;mem:16384;disk:1024;ports:[31000-31009];colors:{red,blue}"

    @classmethod
    def flags(cls) -> tuple[str, ...]:
        return ()

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        log = cls.enterClassContext((cls.folder / "log").open("w"))
        cls.cluster = Daemon("local", "--resources", cls.resources(), "--allocation-interval", "10ms", "--log-level", "warning",
                             *cls.flags(), log=log)
        cls.addClassCleanup(cls.cluster.close)
        Path(cls.cluster.folder.name).chmod(0o755)

    def setUp(self) -> None:
        self.subscribe()

    def subscribe(self, checkpoint: bool = False, **info: Any) -> None:
        """Replaces the test's framework."""
        self.doCleanups()
        self.framework = Tasks(self, self.cluster, checkpoint, **info)

    def start(self, command: str | Json | None = "true", container: Json | None = None, **more: Any) -> str:
        """Returns the task's id. `container` adds to that of the class."""
        name = f"task{next(NUMBERS)}"
        self.framework.start(name, command, container={**self.CONTAINER, **(container or {})}, **more)
        return name

    def accept(self, *operations: Json) -> None:
        offers, self.framework.offers = self.framework.offers.values(), {}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers], "operations": operations,
                                              "filters": {"refuse_seconds": 0}})

    def start_group(self, executor: Json, **more: Any) -> str:
        """A group of one task."""
        name = f"task{next(NUMBERS)}"
        self.framework.until(lambda: self.framework.offered_cpus() >= 2)
        task = {"name": name, "task_id": {"value": name}, "agent_id": next(iter(self.framework.offers.values()))["agent_id"],
                "resources": SMALL, "command": {"value": "true"}, **more}
        self.accept({"type": "LAUNCH_GROUP", "launch_group": {"task_group": {"tasks": [task]}, "executor": {
            "type": "DEFAULT", "executor_id": {"value": "of-" + name}, "resources": SMALL, **executor}}})
        return name

    def output_of(self, name: str) -> list[str]:
        state, message, _ = self.framework.end(name)
        self.assertEqual(state, "TASK_FINISHED", (message, self.cluster.output(name, "stderr")))
        return str(self.cluster.output(name)).split()

    def words(self, *arguments: Any, **more: Any) -> list[str]:
        """The output of a task that finishes."""
        return self.output_of(self.start(*arguments, **more))

    def await_status(self, name: str, **wanted: Any) -> None:
        found = self.framework.until(lambda: [status for status in self.framework.updates[name]
                                              if wanted.items() <= status.items() or status["state"] in TERMINAL])[0]
        self.assertEqual({key: found.get(key) for key in wanted}, wanted, found)
