"""Moves a test into network and mount namespaces of its own, so that the computer's network stays as it is."""

import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import RESOURCES, Daemon, started
from framework import scalar
from two_computers import LIBC, NEW_MOUNTS, NEW_NETWORK, checked, need

Json = dict[str, Any]

ENDED = ("TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST")


def shell(command: str) -> str:
    return subprocess.run(command, shell=True, check=True, stdout=subprocess.PIPE, text=True, timeout=60).stdout


def enter_own_network(*programs: str) -> None:
    """Skips the tests without root or these programs. If REQUIRE_LINUX is set, they fail instead."""
    need("ip", *programs)
    checked(LIBC.unshare(NEW_NETWORK | NEW_MOUNTS))
    shell("mount --make-rprivate / && mount -t tmpfs -o mode=755 none /run && ip link set lo up")
    resolver = Path("/etc/resolv.conf").resolve()
    if resolver.is_relative_to("/run"):
        resolver.parent.mkdir(parents=True, exist_ok=True)
        resolver.touch()


def with_port(port: int) -> list[Json]:
    """The resources of a task that owns this port."""
    return [scalar("cpus", 0.1), scalar("mem", 32),
            {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": port, "end": port}]}}]


class AgentTest(unittest.TestCase):
    """A master, one agent whose log can be read, and a framework that acknowledges all updates."""

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.log = self.folder / "log"

    def start(self, *flags: str, checkpoint: bool = False, more: str = "") -> None:
        """`more`: follows the usual resources."""
        self.master = started(self, Daemon("master", "--allocation-interval=20ms"))
        self.agent = started(self, Daemon("agent", f"--master=127.0.0.1:{self.master.port}", "--log-level=warning",
                                          "=".join(RESOURCES) + more, *flags,
                                          log=self.enterContext(self.log.open("a"))))
        self.framework = self.master.framework(checkpoint=checkpoint)
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.offers: list[Json] = []
        self.updates: list[Json] = []
        self.heartbeats = 0

    def receive(self) -> None:
        event = next(self.framework.events())
        if event["type"] == "OFFERS":
            self.offers += event["offers"]["offers"]
        elif event["type"] == "RESCIND":
            self.offers = [offer for offer in self.offers if offer["id"] != event["rescind"]["offer_id"]]
        elif event["type"] == "UPDATE":
            self.framework.acknowledge(event["update"]["status"])
            self.updates.append(event["update"]["status"])
        self.heartbeats = self.heartbeats + 1 if event["type"] == "HEARTBEAT" else 0
        self.assertLess(self.heartbeats, 4, f"nothing happens after {self.updates}")

    def launch(self, name: str, command: str = "", group: Json | None = None, /, **fields: object) -> None:
        """`group`: the executor of a group with this task."""
        # No task takes disk, so the offer with it has all that the last launch has left.
        while not any(resource["name"] == "disk" for offer in self.offers for resource in offer["resources"]):
            self.receive()
        task = {"name": name, "task_id": {"value": name}, "agent_id": self.offers[0]["agent_id"],
                "resources": [scalar("cpus", 0.1), scalar("mem", 32)],
                **({"command": {"value": command}} if command else {}), **fields}
        operation: Json = {"type": "LAUNCH", "launch": {"task_infos": [task]}}
        if group:
            operation = {"type": "LAUNCH_GROUP", "launch_group": {"executor": group, "task_group": {"tasks": [task]}}}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in self.offers],
                                              "operations": [operation], "filters": {"refuse_seconds": 0}})
        self.offers = []

    def update(self, name: str, state: str, **fields: object) -> Json:
        """Waits for such an update. Fails if the task ends without one."""
        while True:
            for status in self.updates:
                if status["task_id"]["value"] == name:
                    if status["state"] == state and fields.items() <= status.items():
                        return status
                    self.assertNotIn(status["state"], ENDED, f"{status} {self.agent.output(name, 'stderr')}")
            self.receive()

    def kill(self, name: str) -> None:
        self.framework.call("KILL", kill={"task_id": {"value": name}})
        self.update(name, "TASK_KILLED")
