#!/usr/bin/env python3
"""What the other tests rely on: waits end, ports are not given twice, and a repeated update is not taken for an answer."""

import io
import json
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

import cluster
from framework import Framework
from waiting import wait_until


def hearing(*events: dict) -> Framework:
    framework = Framework("127.0.0.1", 0)
    framework.stream = io.BytesIO(b"".join(b"%d\n%s" % (len(record), record) for record in map(str.encode, map(json.dumps, events))))
    framework.call = mock.Mock()
    return framework


def update(state: str, **more: str) -> dict:
    return {"type": "UPDATE", "update": {"status": {"task_id": {"value": "t"}, "state": state, **more}}}


class Waits(unittest.TestCase):
    def test_one_returns_its_value_or_fails(self) -> None:
        self.assertEqual(wait_until(iter([0, [], 7]).__next__), 7)
        self.assertRaisesRegex(AssertionError, "in vain", wait_until, lambda: False, 0.05)

    def test_heartbeats_do_not_prolong_one(self) -> None:
        events = hearing(*[{"type": "HEARTBEAT"}] * 9).events(patience=40)
        with mock.patch("time.monotonic", iter(range(0, 999, 15)).__next__):
            self.assertRaisesRegex(AssertionError, "in vain", list, events)

    def test_reconciliation_passes_over_repeated_updates_but_not_over_an_end(self) -> None:
        answers = [update(state, reason="REASON_RECONCILIATION") for state in ("TASK_STARTING", "TASK_RUNNING")]
        self.assertEqual(hearing(update("TASK_STARTING"), update("TASK_RUNNING"), *answers).reconciled("t"), answers[1]["update"]["status"])
        self.assertEqual(hearing(update("TASK_LOST"), *answers).reconciled("t")["state"], "TASK_LOST")


class Ports(unittest.TestCase):
    def test_another_test_does_not_get_one_on_which_nothing_listens_yet(self) -> None:
        port = cluster.free_port()
        other = f"import cluster; cluster.PORTS = [{port}]; cluster.free_port()"
        ran = subprocess.run([sys.executable, "-c", other], cwd=Path(__file__).parent, capture_output=True, text=True, check=False)
        self.assertIn("no port is free", ran.stderr)


if __name__ == "__main__":
    unittest.main()
