#!/usr/bin/env python3
"""Docker containers fill the disk of their agent, which still reports how they end, and images fill the disk of the engine."""

import os
import unittest

from cluster import RESOURCES, Daemon, started, wait_until
from disk import Disk, alone, mount
from docker_case import Docker, start_engine
from docker_engine import LIGHT
from docker_proxy import Proxy
from docker_tasks import Tasks, docker
from images import DockerRegistry, Image, layer, shell

FILL = "cd $MESOS_SANDBOX; { cat /dev/zero > big; i=0; while true > $i; do i=$((i + 1)); done; } 2> /dev/null"


def setUpModule() -> None:
    alone()
    start_engine(*LIGHT)


class FullDisk(unittest.TestCase):
    def setUp(self) -> None:
        self.disk = started(self, Disk(16, 500))
        self.proxy = started(self, Proxy(Docker.engine.socket))
        self.cluster = started(self, Daemon("local", *RESOURCES, "--containerizers", "docker", "--docker-socket", self.proxy.path,
                                            "--allocation-interval", "50ms", disk=self.disk.folder))
        self.tasks = Tasks(self, self.cluster)

    def expect_next_task(self) -> None:
        self.tasks.start("next", "head -c 1000000 /dev/zero > $MESOS_SANDBOX/a", container=docker())
        self.assertEqual(self.tasks.end("next")[0], "TASK_FINISHED", self.tasks.end("next"))
        wait_until(lambda: not Docker.engine.containers())

    def test_it_is_full_before_the_engine_confirms_the_start(self) -> None:
        start = self.proxy.hold("answer", "/start")
        self.tasks.start("t", f"{FILL}; head -c 5000000 /dev/zero; exit 7", mem=128, container=docker())
        wait_until(lambda: os.statvfs(self.disk.folder).f_ffree < 100)
        start.release()
        self.assertEqual(self.tasks.end("t")[:2], ("TASK_FAILED", "Command exited with status 7"))
        self.expect_next_task()

    def test_lost_output_is_counted(self) -> None:
        # The first line leaves room for the count in its block.
        line = f"echo begun >&2; until [ -s $MESOS_SANDBOX/stderr ]; do sleep 0.1; done; {FILL}; head -c 5000000 /dev/zero"
        self.tasks.start("t", line, mem=128, container=docker())
        self.assertEqual(self.tasks.end("t")[0], "TASK_FINISHED")
        self.assertRegex(self.cluster.output("t", "stderr"), r"meseta-docker: \d+ bytes of output were lost")
        self.expect_next_task()


class DiskOfEngine(Docker):
    def test_only_pulled_images_are_removed_when_the_disk_fills_up(self) -> None:
        registry = started(self, DockerRegistry())
        names = [f"{registry.address}/app:{version}" for version in range(7)]
        for version in range(len(names)):
            Image(shell(), layer(("app", bytes([version]) * (10 << 20))), Env=["PATH=/bin"]).push(registry.address, "app", str(version))
        self.assertEqual(self.engine.ask("POST", f"/images/create?fromImage={names[0]}")[0], 200)  # The user's own.
        room = os.statvfs(self.engine.folder)
        self.addCleanup(mount, "-o", f"remount,size={room.f_blocks * room.f_frsize}", self.engine.folder)
        mount("-o", f"remount,size={(room.f_blocks - room.f_bfree) * room.f_frsize + (38 << 20)}", self.engine.folder)
        for name in names:
            self.name += "_"
            self.run_task(container=docker(name))
            if name == names[1]:
                self.engine.ask("POST", f"/images/{name}/tag?repo=adopted")
        kept = [self.engine.ask("GET", f"/images/{name}/json")[0] == 200 for name in names]
        self.assertEqual((kept[:4], kept[-1]), ([True, True, False, False], True))

    def test_the_engines_copy_of_the_output_has_a_limit(self) -> None:
        self.started("sleep 1000")
        self.assertEqual(self.inspect()["HostConfig"]["LogConfig"], {"Type": "json-file", "Config": {"max-size": "10m", "max-file": "2"}})


if __name__ == "__main__":
    unittest.main()
