#!/usr/bin/env python3
"""Runs the operator client of mesos-go, as Debian packages it, against a master.

It uses protobuf, its default. In JSON this version refuses names that later releases of Mesos have added, such as HEARTBEAT.
"""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Cluster, started
from master_client import with_task

GOPATH = "/usr/share/gocode"


def go_program(test: unittest.TestCase, source: str) -> str:
    if not shutil.which("go") or not os.path.isdir(GOPATH + "/src/github.com/mesos/mesos-go"):
        raise (RuntimeError if "REQUIRE_LINUX" in os.environ else unittest.SkipTest)(
            "needs golang-go and golang-github-mesos-mesos-go-dev")
    client = test.enterContext(tempfile.TemporaryDirectory()) + "/client"
    build = os.path.dirname(os.path.abspath(MESETA))
    cache = build + "/go-cache" if os.access(build, os.W_OK) else client + "-cache"
    # Without optimisation and debug information its generated code compiles in a fraction of the time.
    subprocess.run(["go", "build", "-gcflags=github.com/...=-N -l -dwarf=false", "-ldflags=-s -w", "-o", client, source],
                   check=True, env={"GOCACHE": cache, "GOGC": "400", **os.environ, "GOPATH": GOPATH, "GO111MODULE": "off"})
    return client


class MesosGo(unittest.TestCase):
    def test_all_its_calls(self) -> None:
        client = go_program(self, "tests/clients/mesos_go_operator.go")
        cluster = started(self, Cluster("--hostname", "localhost"))
        with_task(self, cluster, id={"value": "f"})
        cluster.first_line("web")
        output = subprocess.check_output([client, f"http://127.0.0.1:{cluster.port}/api/v1"], text=True, timeout=60)
        self.assertEqual(output.splitlines(), [
            "web TASK_RUNNING example localhost", "hello", "inside", "weight 2.5", "quota eng 10", "draining localhost",
            "SUBSCRIBED", "TASK_UPDATED", "AGENT_REMOVED"])


if __name__ == "__main__":
    unittest.main()
