#!/usr/bin/env python3
"""Tests the processes of `meseta check`."""

import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA
from waiting import attempts

# Its only run takes hours.
SCENARIO = """name: long
duration: 10000h
cluster:
  - {name: rack, count: 100, resources: "cpus:10;mem:4096"}
frameworks:
  - name: web
    service: {instances: 1000, task: {resources: "cpus:1;mem:100"}, lifetime: 1s}
"""


def status(process):
    """Its state, parent and processor time in ticks, or None if it has ended."""
    try:
        with open(f"/proc/{process}/stat", encoding="utf-8", errors="replace") as file:
            fields = file.read().rpartition(")")[2].split()
    except OSError:
        return None
    return None if fields[0] in "ZX" else (fields[0], int(fields[1]), int(fields[11]))


def busy_child(parent):
    for _ in attempts("a busy worker"):
        assert status(parent), "it has ended"
        for process in filter(str.isdigit, os.listdir("/proc")):
            its = status(process)
            if its and its[1] == parent and its[2] > 20:
                return process


class Workers(unittest.TestCase):
    def test_end_with_their_parent_however_it_ends(self):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            print(SCENARIO, file=file, flush=True)
            for number in (signal.SIGTERM, signal.SIGKILL):
                with subprocess.Popen([MESETA, "check", file.name, "--seeds", "1", "--faults", "none"],
                                      stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as check:
                    worker = busy_child(check.pid)
                    check.send_signal(number)
                deadline = time.monotonic() + 60
                while status(worker):
                    if time.monotonic() > deadline:
                        os.kill(int(worker), signal.SIGKILL)
                        self.fail("the worker goes on")
                    time.sleep(0.02)


if __name__ == "__main__":
    unittest.main()
