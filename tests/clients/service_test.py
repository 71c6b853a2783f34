#!/usr/bin/env python3
"""Tests an agent that runs as a service of systemd, which a script plays."""

import os
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, started, wait_until

# Where systemd has its cgroups: with version 1 of cgroups in a hierarchy of its own.
HIERARCHY = next((path for path in ("/sys/fs/cgroup/systemd", "/sys/fs/cgroup")
                  if os.access(f"{path}/cgroup.procs", os.W_OK)), None)


def read(path):
    if not os.path.exists(path):
        return ""
    with open(path, encoding="utf-8") as file:
        return file.read()


def awaited(path, text):
    """The content of the file, once the text is in it."""
    wait_until(lambda: text in read(path))
    return read(path)


def move(cgroup):
    """Moves this process, so that those that it starts begin there."""
    with open(f"{cgroup}/cgroup.procs", "w", encoding="utf-8") as members:
        members.write(str(os.getpid()))


def own_cgroup():
    lines = read("/proc/self/cgroup").splitlines()
    paths = {line.split(":")[1]: line.split(":", 2)[2] for line in lines}
    return HIERARCHY + paths.get("name=systemd", paths.get("", "/"))


@unittest.skipUnless(HIERARCHY, "needs root, and a cgroup hierarchy like that of systemd")
class Service(unittest.TestCase):
    def agent(self, kill_mode):
        """Starts one as a service with this KillMode. Returns the files of its log and of what systemd was asked."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        log, asked, program = (f"{folder.name}/{name}" for name in ("log", "asked", "systemctl"))
        with open(program, "w", encoding="utf-8") as script:
            script.write(f'#!/bin/sh\necho "$@" > {asked}\necho KillMode={kill_mode}\n')
        os.chmod(program, 0o755)
        before = own_cgroup()
        cgroup = f"{HIERARCHY}/meseta-test-{os.getpid()}.service"
        os.mkdir(cgroup)
        self.addCleanup(os.rmdir, cgroup)
        path = f"{folder.name}:{os.environ['PATH']}"
        with open(log, "w", encoding="utf-8") as file, mock.patch.dict(os.environ, {"PATH": path}):
            move(cgroup)
            try:
                started(self, Daemon("local", "--logging-level=warning", "--insecure", *RESOURCES, log=file))
            finally:
                move(before)
        return log, asked

    def test_an_agent_warns_if_its_service_ends_its_tasks(self):
        log, _ = self.agent("control-group")
        self.assertRegex(awaited(log, "\n"), r" warning tasks_end_with_service "
                         r"service=meseta-test-\d+\.service kill_mode=control-group\n")

    def test_an_agent_whose_tasks_stay_does_not_warn(self):
        log, asked = self.agent("process")
        self.assertRegex(awaited(asked, "\n"), r"^show .* meseta-test-\d+\.service\n$")
        self.assertEqual(read(log), "")


if __name__ == "__main__":
    unittest.main()
