"""A test case with a framework that creates persistent volumes and runs tasks on them."""

import base64
import json
import os
import shutil
import subprocess
import unittest
from pathlib import Path
from typing import Any

from cluster import Daemon, program_for_all, started, wait_until
from docker_case import open_folder
from docker_tasks import Tasks
from framework import scalar

ROLE = "db/one"
NOBODY = 65534


def disk(megabytes: int, source: dict | None = None) -> dict:
    return {**scalar("disk", megabytes), "role": ROLE, **({"disk": {"source": source}} if source else {})}


def used_as(volume: dict, path: str = "data", mode: str = "RW") -> dict:
    return {**volume, "disk": {**volume["disk"], "volume": {"container_path": path, "mode": mode}}}


def bind(source: object, target: object, mode: str = "RW") -> dict:
    return {"host_path": str(source), "container_path": str(target), "mode": mode}


def of_parent(source: str, target: str, mode: str = "RW") -> dict:
    return {"container_path": target, "mode": mode, "source": {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": source}}}


class VolumeCase(unittest.TestCase):
    USER = ""  # The user of the framework.
    WITHOUT_ROOT = False

    def flags(self) -> tuple[str, ...]:
        return ("--isolation", "disk/du")

    def container(self, *volumes: dict) -> dict:
        return {"type": "MESOS", "volumes": volumes}

    def start(self, *flags: str, work: str | None = None) -> None:
        self.host = open_folder(self)
        self.sources = {kind: {"type": kind.upper(), kind: {"root": str(self.host / kind)}} for kind in ("path", "mount")}
        for kind in self.sources:
            (self.host / kind).mkdir()
        for name in ("executor.py", "volume_executor.py"):
            shutil.copy(Path(__file__).with_name(name), self.host)
        resources = [scalar("cpus", 4), scalar("mem", 4096), disk(1024), *(disk(8, source) for source in self.sources.values())]
        self.master = started(self, Daemon("master", "--allocation-interval", "10ms"))
        self.agent = started(self, Daemon(
            "agent", "--master", f"127.0.0.1:{self.master.port}", "--resources", json.dumps(resources),
            "--registration-backoff-factor", "10ms", "--executor-reregistration-timeout", "15s", *self.flags(), *flags, disk=work))
        self.work = Path(self.agent.folder.name)
        self.work.chmod(0o755)
        if self.WITHOUT_ROOT and os.geteuid() == 0:
            self.leave_root()
            self.USER = "nobody"
        self.addCleanup(wait_until, lambda: not list(self.work.glob("agents/*/meta/*/*")))
        self.framework = Tasks(self, self.master, user=self.USER, role=ROLE, capabilities=[{"type": "SHARED_RESOURCES"}])
        self.count = 0

    def leave_root(self) -> None:
        wait_until(lambda: self.agent.page("/state")["registered"])
        self.agent.stop()
        subprocess.run(["chown", "-R", str(NOBODY), self.host, self.work], check=True)
        self.agent.command[:1] = ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", program_for_all()]
        self.restart()

    def restart(self) -> None:
        self.agent.start()
        wait_until(lambda: self.agent.page("/state")["registered"])

    def forget_old_offers(self) -> None:
        """Reads the stream up to an answer that comes after the offers of the agent's last process are rescinded."""
        mark = f"mark{self.count}"
        self.framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": mark}}]})
        self.framework.end(mark)

    def offered(self, *volumes: dict) -> dict:
        """Waits until the offers have them. Returns the id of the agent."""
        def key(resource: dict) -> tuple:
            return resource.get("disk", {}).get("persistence", {}).get("id"), resource.get("scalar")

        def complete() -> bool:
            there = [key(resource) for offer in self.framework.offers.values() for resource in offer["resources"]]
            return self.framework.offered_cpus() >= 2 and all(key(volume) in there for volume in volumes if "disk" in volume)

        self.framework.until(complete)
        return next(iter(self.framework.offers.values()))["agent_id"]

    def accept(self, kind: str, **content: Any) -> None:
        offers, self.framework.offers = self.framework.offers, {}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers.values()], "filters": {"refuse_seconds": 0},
                                              "operations": [{"type": kind.upper(), kind: content}]})

    def create(self, name: str = "v#1:a", megabytes: int = 8, on: str = "", **more: Any) -> dict:
        space = disk(megabytes, self.sources.get(on))
        volume = used_as({**space, **more, "disk": {**space.get("disk", {}), "persistence": {"id": name}}})
        self.offered()
        self.accept("create", volumes=[volume])
        self.offered(volume)
        wait_until(self.folder(volume).exists)
        return volume

    def folder(self, volume: dict) -> Path:
        kind = volume["disk"].get("source", {}).get("type", "").lower()
        root = self.host / kind if kind else self.work
        return root if kind == "mount" else root / "volumes/roles/db one" / volume["disk"]["persistence"]["id"]

    def task(self, line: str, *resources: dict, volumes: tuple[dict, ...] = (), executor: dict | None = None, **command: Any) -> dict:
        self.count += 1
        line = "cd $MESOS_SANDBOX; exec 2>&1; " + line
        work = ({"executor": executor, "data": base64.b64encode(line.encode()).decode()} if executor else
                {"command": {"value": line, **command}, "container": self.container(*volumes)})
        return {"name": f"t{self.count}", "task_id": {"value": f"t{self.count}"}, "agent_id": self.offered(*resources),
                "resources": [scalar("cpus", 0.1), scalar("mem", 256), *resources], **work}

    def launch(self, *arguments: Any, **more: Any) -> str:
        task = self.task(*arguments, **more)
        self.accept("launch", task_infos=[task])
        return task["name"]

    def outcome(self, name: str) -> str:
        """The output of a task, or why it has failed."""
        state, message, _ = self.framework.end(name)
        output = self.agent.output(name)
        if state != "TASK_FINISHED":
            return f"{state}: {message} {output or ''}"
        return message if output is None else output

    def result(self, *arguments: Any, **more: Any) -> str:
        return self.outcome(self.launch(*arguments, **more))

    def end(self, name: str) -> None:
        self.framework.kill(name)
        self.framework.end(name)

    def group(self, resources: list[dict], *tasks: dict, name: str = "", runs: bool = False) -> list[str]:
        if not runs:
            self.offered(*resources)
        executor = {"type": "DEFAULT", "executor_id": {"value": name or f"pod{self.count}"}, "framework_id": self.framework.info["id"],
                    "resources": [scalar("cpus", 0.1), scalar("mem", 32), *resources]}
        self.accept("launch_group", executor=executor, task_group={"tasks": tasks})
        return [task["name"] for task in tasks]

    def executor(self, *resources: dict) -> dict:
        return {"executor_id": {"value": "shell"}, "command": {"value": f"exec /usr/bin/python3 -BS {self.host}/volume_executor.py"},
                "resources": [scalar("cpus", 0.1), scalar("mem", 256), *resources], "container": self.executor_container()}

    def executor_container(self) -> dict:
        return self.container()

    def assert_no_mount(self) -> None:
        self.assertNotIn(self.work.name, Path(f"/proc/{self.agent.process.pid}/mountinfo").read_text(encoding="utf-8"))
