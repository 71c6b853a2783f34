#!/usr/bin/env python3
"""Runs Meseta's half of the comparison with Nomad, so that it keeps working."""

import os
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA


def run(*command: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(command, capture_output=True, text=True, check=False)


def compare(*flags: str) -> "subprocess.CompletedProcess[str]":
    return run(sys.executable, "bench/peers/nomad.py", "--only", "meseta", "--meseta", MESETA, *flags)


class Comparison(unittest.TestCase):
    def test_it_counts_the_processes_of_the_cluster_and_not_the_instances(self) -> None:
        if run("unshare", "--net", "--pid", "--fork", "--mount-proc", "--map-user=65534", "true").returncode != 0:
            self.skipTest("needs user namespaces")
        done = compare("--instances", "3")
        self.assertEqual(done.returncode, 0, done.stderr)
        loaded, idle = done.stdout.split("\nidle ")
        self.assertRegex(loaded, r"meseta local( +[\d.]+){3} +4 ")  # The daemon, and a supervisor for each instance.
        self.assertRegex(idle, r"meseta local +1 ")
        self.assertRegex(idle, r"meseta master and agent +2 ")

    def test_a_size_out_of_bounds_is_refused(self) -> None:
        done = compare("--instances", "0")
        self.assertEqual(done.returncode, 2)
        self.assertIn("--instances: expected numbers from 1 to 5000", done.stderr)


if __name__ == "__main__":
    unittest.main()
