#!/usr/bin/env python3
"""Tests the namespaces of Docker containers, with a real engine."""

import os
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from docker_case import Docker, open_folder, start_engine
from docker_engine import LIGHT
from docker_tasks import docker


def setUpModule() -> None:
    start_engine(*LIGHT)


class Namespaces(Docker):
    def test_linux_info_chooses_namespaces_and_shared_memory(self) -> None:
        own = {"ipc_mode": "PRIVATE", "share_pid_namespace": False, "shm_size": 3}
        self.assertEqual(self.run_task("echo $$ $(($(stat -fc '%b * %S' /dev/shm) >> 20))", {**docker(), "linux_info": own}), "1 3\n")
        self.refused("linux_info.shm_size", container={**docker(), "linux_info": {**own, "ipc_mode": "SHARE_PARENT"}})
        self.name += "_"
        self.started("sleep 600", {**docker(), "linux_info": {"ipc_mode": "SHARE_PARENT", "share_pid_namespace": True}})
        host = self.inspect()["HostConfig"]
        self.assertEqual((host["IpcMode"], host["PidMode"]), ("host", "host"))

    def test_a_volume_has_its_propagation(self) -> None:
        folder = open_folder(self)
        beside_engine = ["nsenter", "--mount", f"--target={self.engine.process.pid}"]
        subprocess.run([*beside_engine, "mount", "--make-shared", "-t", "tmpfs", "none", folder], check=True)
        self.addCleanup(subprocess.run, [*beside_engine, "umount", "--lazy", folder], check=True)
        self.started("sleep 600", docker(volumes=[
            {"container_path": f"/{mode}", "mode": "RW",
             "source": {"type": "HOST_PATH", "host_path": {"path": str(folder), "mount_propagation": {"mode": mode}}}}
            for mode in ("HOST_TO_CONTAINER", "BIDIRECTIONAL")]))
        found = {mount["Destination"]: mount["Propagation"] for mount in self.inspect()["Mounts"]}
        self.assertEqual((found["/HOST_TO_CONTAINER"], found["/BIDIRECTIONAL"]), ("rslave", "rshared"))


if __name__ == "__main__":
    unittest.main()
