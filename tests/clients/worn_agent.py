"""A master, an agent and a framework, for tests of what tasks can do to their agent."""

import os
import shutil
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import Daemon, program_for_all, started
from waiting import wait_until

ENDS = ("TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST")


class DaemonOfNobody(Daemon):
    def start(self) -> None:
        if self.process is None:
            shutil.chown(self.folder.name, "nobody")
            self.command[:1] = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", program_for_all()]
        super().start()


class WornAgentCase(unittest.TestCase):
    agent_type: type[Daemon] = Daemon
    user = ""

    def start(self, *flags: str, agent_disk: str | None = None, master_disk: str | None = None) -> None:
        self.elsewhere = Path(self.enterContext(tempfile.TemporaryDirectory()))
        os.chmod(self.elsewhere, 0o777)
        log = self.enterContext(open(self.elsewhere / "log", "a", encoding="utf-8"))
        self.master = started(self, Daemon("master", "--allocation-interval=10ms", "--log-level=info", disk=master_disk, log=log))
        self.agent = started(self, self.agent_type(
            "agent", f"--master=127.0.0.1:{self.master.port}", "--resources=cpus:40;mem:16384", "--log-level=info",
            *flags, disk=agent_disk, log=log))
        self.framework = self.master.framework(user=self.user, failover_timeout=600, checkpoint=True)
        self.subscribe()
        self.addCleanup(self.end_tasks)
        wait_until(lambda: self.agent.page("/state")["registered"])

    def subscribe(self) -> None:
        if self.framework.stream:
            self.framework.disconnect()
        self.framework.subscribe()
        self.framework.next("SUBSCRIBED")

    def end_tasks(self) -> None:
        self.framework.call("TEARDOWN")
        self.framework.disconnect()
        wait_until(lambda: not self.agent.page("/containers"))

    def log(self) -> str:
        return (self.elsewhere / "log").read_text(encoding="utf-8")

    def offer(self) -> dict:
        """One that is not just what an ended task has given back."""
        while True:
            offer = self.framework.next("OFFERS")["offers"]["offers"][0]
            if any(one["name"] == "cpus" and one["scalar"]["value"] > 10 for one in offer["resources"]):
                return offer
            self.framework.skipped.append(offer["id"])

    def launch(self, name: str, command: str | dict, *states: str, **more: Any) -> dict:
        """Returns the status with which the task ends, or reaches one of the states."""
        self.framework.launch(self.offer(), name, command, **more)
        return self.framework.state_of(name, *states, *ENDS)

    def check_survival(self, registrations: int = 1) -> None:
        status = self.launch("next", "head -c 1000000 /dev/zero > some")
        self.assertEqual(status["state"], "TASK_FINISHED", status)
        self.assertEqual(self.log().count("agent_disconnected"), registrations - 1, self.log())

    def sandbox(self, task: str) -> Path:
        return next(Path(self.agent.folder.name).glob(f"agents/0/slaves/*/frameworks/*/executors/{task}/runs/latest")).resolve()
