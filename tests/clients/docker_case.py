"""A test case with a cluster and a real Docker engine."""

import json
import pathlib
import tempfile
import unittest

from cluster import RESOURCES, Daemon, wait_until
from docker_engine import Engine, need_engine
from docker_tasks import Tasks, docker
from own_network import enter_own_network

NO_FOLDERS = json.dumps({"defaultAction": "SCMP_ACT_ALLOW",  # A seccomp profile.
                         "syscalls": [{"names": ["mkdir", "mkdirat"], "action": "SCMP_ACT_ERRNO"}]}, indent=1)


def open_folder(test: unittest.TestCase) -> pathlib.Path:
    """A temporary folder that all users can read."""
    folder = pathlib.Path(test.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
    folder.chmod(0o755)
    return folder


def start_engine(*flags: str) -> Engine:
    """For all tests of a module. It has the image `busybox`."""
    need_engine()
    enter_own_network()
    engine = Docker.engine = Engine(*flags)
    unittest.addModuleCleanup(engine.close)
    engine.add_busybox()
    return engine


class Docker(unittest.TestCase):
    FLAGS = ()
    USER = "root"  # The user of the framework.
    engine = None

    @classmethod
    def setUpClass(cls):
        cls.log = cls.enterClassContext(tempfile.NamedTemporaryFile())
        cls.cluster = Daemon("local", *RESOURCES, "--containerizers", "docker,mesos", "--docker-socket", cls.engine.socket,
                             "--allocation-interval", "50ms", "--log-level", "debug", *cls.FLAGS, log=cls.log)
        cls.addClassCleanup(cls.cluster.close)
        cls.addClassCleanup(wait_until, lambda: not cls.engine.containers())

    def setUp(self):
        self.framework = Tasks(self, self.cluster, user=self.USER)
        self.name = self.id().rsplit(".", maxsplit=1)[-1][5:]

    def launch(self, command="true", container=None, **more):
        self.framework.start(self.name, command, container=container or docker(), **more)

    def end(self):
        return self.framework.end(self.name)

    def refused(self, why, *arguments, **more):
        self.name += "_"
        self.launch(*arguments, **more)
        self.assertIn(why, self.end()[1])

    def inspect(self):
        return self.engine.inspect(self.framework.container(self.name))

    def limits(self):
        host = self.inspect()["HostConfig"]
        return host["CpuShares"], host["CpuQuota"], host["MemoryReservation"] >> 20, host["Memory"] >> 20

    def run_task(self, *arguments, **more):
        """Its output, if it finishes."""
        self.launch(*arguments, **more)
        state, message, _ = self.end()
        self.assertEqual(state, "TASK_FINISHED", message)
        return self.cluster.output(self.name)

    def started(self, *arguments, **more):
        self.launch(*arguments, **more)
        return self.framework.running(self.name)
