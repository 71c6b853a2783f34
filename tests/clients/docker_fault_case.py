"""A test case with an agent, a Docker engine behind a proxy, and tasks that end when the test opens their gate."""

import json
import pathlib
import tempfile
import unittest

from cluster import RESOURCES, Daemon, started, wait_until
from docker_case import Docker
from docker_engine import Engine, Registry
from docker_proxy import Proxy
from docker_tasks import Tasks, docker

REGISTRY = f"127.0.0.1:{Registry.PORT}"
LOGIN = {"username": "ann", "password": "secret", "serveraddress": REGISTRY}
# A script with a trap, so that the engine is asked to stop it.
GATED = ("echo \"trap 'exit 4' TERM; echo 1; until [ -e /gate/open -o -e /gate/$MESOS_TASK_ID ]; do sleep 0.2; done\" > /script;"
         "echo 'echo 2; exit 3' >> /script; exec sh /script")
LAUNCH = {"pull": "/images/create", "create": "/containers/create", "attach": "/attach", "start": "/start",
          "inspect": r"/containers/\w+/json"}
LATER = {"running": "/wait", "stop": "/stop", "remove": "DELETE .*"}
BEFORE_SWEEP = 40  # Seconds. An agent that is a minute old looks for orphans anyway.


class Faults(unittest.TestCase):
    @property
    def engine(self) -> Engine:
        return Docker.engine

    def setUp(self):
        self.addCleanup(self.engine.reset)
        self.gate = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        self.proxy = started(self, Proxy(self.engine.socket))

    def begin(self, *flags, proxy=False, checkpoint=True, order="mesos,docker"):
        master = started(self, Daemon("master", "--allocation-interval", "50ms"))
        self.agent = started(self, Daemon(
            "agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, "--containerizers", order,
            "--docker-socket", self.proxy.path if proxy else self.engine.socket,
            "--docker-config", json.dumps({"auths": {REGISTRY: LOGIN}}), *flags))
        self.tasks = Tasks(self, master, checkpoint)
        # After a task the agent has stored its id. If it is killed before, its next process is another agent.
        self.run_without_docker()

    def run_without_docker(self):
        name = f"plain{len(self.tasks.updates)}"
        self.tasks.start(name, "true")
        self.assertEqual(self.tasks.end(name)[0], "TASK_FINISHED")

    def launch(self, name="t", command=GATED, **more):
        gate = {"container_path": "/gate", "host_path": self.gate, "mode": "RO"}
        self.tasks.start(name, command, container=docker(volumes=[gate], **more))

    def run_gated(self, name="t"):
        self.launch(name)
        self.await_program(name)
        return self.tasks.container(name)

    def await_program(self, name):
        self.tasks.running(name)
        wait_until(lambda: self.agent.output(name) == "1\n")

    def open_gate(self, task="open"):
        pathlib.Path(self.gate, task).touch()

    def expect_own_end(self, name="t"):
        self.open_gate()
        self.assertEqual(self.tasks.end(name)[:2], ("TASK_FAILED", "Command exited with status 3"), name)
        self.assertEqual(self.agent.output(name), "1\n2\n", name)

    def expect_nothing_left(self):
        wait_until(lambda: not self.engine.containers(), BEFORE_SWEEP)
        wait_until(lambda: not self.engine.mounts_left() and not self.engine.cgroups_left())
        wait_until(lambda: not list(pathlib.Path(self.agent.folder.name).glob("agents/0/meta/*/*")))
