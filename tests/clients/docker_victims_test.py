"""How a preempted task of a real Docker engine ends."""

import signal
import unittest

from cluster import wait_until
from docker_case import Docker, start_engine
from docker_engine import LIGHT
from docker_tasks import docker
from victim_case import VictimCase, task

WAITS = "trap 'echo asked' TERM; echo up; while test -e /control/a; do sleep 0.1; done"


def setUpModule() -> None:
    start_engine(*LIGHT)


class DockerVictims(VictimCase):
    def setUp(self) -> None:
        super().setUp()
        self.engine = Docker.engine
        self.start("--containerizers", "docker,mesos", "--docker-socket", self.engine.socket)
        (self.folder / "a").touch()
        control = {"host_path": str(self.folder), "container_path": "/control", "mode": "RO"}
        self.batch.run(task("a", 2, WAITS, container=docker(volumes=[control])))
        self.preempt_slow("a")

    def assert_ends(self) -> None:
        (self.folder / "a").unlink()
        self.assert_preempted("a")
        self.assert_room_is_used()
        wait_until(lambda: not self.engine.containers())

    def test_it_has_its_grace_period(self) -> None:
        self.assert_ends()

    def test_master_and_agent_are_killed_meanwhile(self) -> None:
        self.master.stop(signal.SIGKILL)
        self.host.stop(signal.SIGKILL)
        self.host.start()
        self.fail_over()
        self.urgent.ask(2)
        self.assert_ends()


if __name__ == "__main__":
    unittest.main()
