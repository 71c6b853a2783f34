#!/usr/bin/env python3
"""Docker containers fill the disk of their agent, which still reports how they end, and runs the next one."""

import os
import unittest

from cluster import RESOURCES, Daemon, started, wait_until
from disk import Disk, alone
from docker_case import Docker, start_engine
from docker_engine import LIGHT
from docker_proxy import Proxy
from docker_tasks import Tasks, docker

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


if __name__ == "__main__":
    unittest.main()
