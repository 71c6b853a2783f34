#!/usr/bin/env python3
"""Runs the operator client of mesos-go, as Debian packages it, against a master.

It uses protobuf, its default. In JSON this version refuses names that later releases of Mesos have added, such as HEARTBEAT.
"""

import os
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, started
from master_client import with_task
from mesos_go import go_program


class MesosGo(unittest.TestCase):
    def test_all_its_calls(self) -> None:
        client = go_program("tests/clients/mesos_go_operator.go")
        cluster = started(self, Cluster("--hostname", "localhost"))
        with_task(self, cluster, id={"value": "f"})
        cluster.first_line("web")
        output = subprocess.check_output([client, f"http://127.0.0.1:{cluster.port}/api/v1"], text=True, timeout=60)
        self.assertEqual(output.splitlines(), [
            "web TASK_RUNNING example localhost", "hello", "inside", "weight 2.5", "quota eng 10", "draining localhost",
            "SUBSCRIBED", "TASK_UPDATED", "AGENT_REMOVED"])


if __name__ == "__main__":
    unittest.main()
