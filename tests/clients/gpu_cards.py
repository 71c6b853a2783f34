"""Cards for tests: device nodes that no driver serves, and CDI files for them.

To open such a node fails with ENXIO if the task may use it, and with EPERM if its cgroup forbids that.
"""

import base64
import json
import os
import pathlib
import stat
import sys
import unittest
from typing import Any

from cluster import RESOURCES, Daemon, meseta, started
from docker_case import open_folder
from docker_tasks import Tasks
from framework import scalar

MAJOR = 120  # Linux keeps it for experiments.
MINORS = {"card0": 0, "card1": 1, "card2": 2, "control": 255, "part0": 10, "part1": 11}
GROUP = 4711
CLIENTS = pathlib.Path(__file__).absolute().parent
PYTHON_VOLUMES = [{"container_path": path, "host_path": path, "mode": "RO"} for path in sorted({"/usr", sys.prefix, str(CLIENTS)})]


def probe(folder: object = "/dev/gpu", redirection: str = "<") -> str:
    """A command that prints the nodes that it may open."""
    return (f'echo $(for node in {folder}/*; do case "$( (true {redirection} $node) 2>&1)" in '
            '*"No such device"*) echo ${node##*/};; esac; done)')


class GpuTest(unittest.TestCase):
    FLAGS: tuple[str, ...] = ("--isolation=gpu/cdi",)

    def setUp(self) -> None:
        self.folder = open_folder(self)
        if os.statvfs(self.folder).f_flag & os.ST_NODEV:
            self.skipTest("needs a TMPDIR that is mounted without nodev")
        self.nodes, self.cdi = self.folder / "nodes", self.folder / "cdi"
        self.nodes.mkdir()
        self.cdi.mkdir()
        self.count = 0
        self.describe()

    def node(self, name: str, **more: object) -> dict:
        path = self.nodes / name
        if not path.exists():
            os.mknod(path, stat.S_IFCHR, os.makedev(MAJOR, MINORS[name]))
            path.chmod(0o666)
        return {"path": f"/dev/gpu/{name}", "hostPath": str(path), **more}

    def device(self, name: str, *nodes: str) -> dict:
        return {"name": name, "containerEdits": {"deviceNodes": [self.node(node) for node in nodes]}}

    def write(self, devices: list[dict], kind: str = "nvidia.com/gpu", file: str = "cards.json", **edits: object) -> None:
        content = {"cdiVersion": "0.7.0", "kind": kind, "devices": devices, "containerEdits": edits}
        (self.cdi / file).write_text(json.dumps(content, indent=1), encoding="utf-8")

    def describe(self, cards: tuple[str, ...] = ("card0", "card1", "card2"), **more: Any) -> None:
        """As nvidia-ctk does: each card by its index and by its UUID, and `all`."""
        devices = [self.device(name, card) for index, card in enumerate(cards) for name in (str(index), f"GPU-{card}")]
        self.write([*devices, self.device("all", *cards)], **{"deviceNodes": [self.node("control")], **more})

    def library(self) -> dict:
        (self.folder / "library").write_text("driver\n", encoding="utf-8")
        return {"hostPath": str(self.folder / "library"), "containerPath": "/opt/gpu/library",
                "options": ["ro", "nosuid", "nodev", "rbind", "rprivate"]}

    def start_cluster(self, *flags: str, user: str = "root") -> None:
        self.master = started(self, Daemon("master", "--allocation-interval=50ms"))
        self.agent = started(self, Daemon("agent", f"--master=127.0.0.1:{self.master.port}", *RESOURCES, f"--cdi-spec-dirs={self.cdi}",
                                          "--container-admins=*", "--executor-reregistration-timeout=5mins", *self.FLAGS, *flags))
        self.addCleanup(self.end_tasks)
        self.tasks = Tasks(self, self.master, user=user, capabilities=[{"type": "GPU_RESOURCES"}])

    def end_tasks(self) -> None:
        self.agent.stop()
        meseta(*self.agent.command[1:], "--recover=cleanup")

    def await_gpus(self, gpus: float) -> None:
        self.tasks.until(lambda: self.tasks.offered_cpus() >= 2 and gpus <= sum(
            each["scalar"]["value"] for offer in self.tasks.offers.values() for each in offer["resources"] if each["name"] == "gpus"))

    def launch(self, gpus: float, command: str | None, **more: Any) -> str:
        """Returns the task's name."""
        self.count += 1
        self.await_gpus(gpus)
        self.tasks.start(f"t{self.count}", command, resources=[scalar("cpus", 0.1), scalar("mem", 64), scalar("gpus", gpus)], **more)
        return f"t{self.count}"

    def hold(self, gpus: float, command: str, **more: Any) -> str:
        """The first line of a task that keeps its cards."""
        name = self.launch(gpus, command + "; exec sleep 600", **more)
        self.tasks.running(name)
        return self.agent.first_line(name)

    def failure(self, gpus: float, **more: Any) -> str:
        state, message, _ = self.tasks.end(self.launch(gpus, "true", **more))
        self.assertEqual(state, "TASK_FAILED")
        return message

    def inside(self, task: str, command: str) -> str:
        done = meseta("exec", task, f"--master=127.0.0.1:{self.master.port}", "--", "/bin/sh", "-c", command)
        return done.stdout.strip() + done.stderr

    def in_executor(self, gpus: float, command: str, **more: object) -> str:
        """Launches a task of gpu_executor.py, whose message is the output of the command."""
        executor = {"executor_id": {"value": "e"}, "command": {"value": f"exec {sys.executable} {CLIENTS}/gpu_executor.py"}, **more}
        return self.launch(gpus, None, executor=executor, data=base64.b64encode(command.encode()).decode())

    def message(self, task: str) -> str:
        return self.tasks.running(task)["message"].strip()
