#!/usr/bin/env python3
"""A slip destroys nothing: an empty name, a wildcard, a name that matches several, or a forgotten one."""

import os
import pty
import subprocess
import unittest

from cluster import MESETA, Cluster, launched, started
from service_case import QUICK_MASTER, ServiceCase, service

DESTRUCTIVE = ("down", "restart", "rollback", "scale", "kill", "teardown", "drain", "deactivate", "maintenance down", "maintenance cancel")


class Slips(ServiceCase):
    def setUp(self) -> None:
        super().setUp()
        self.cluster = started(self, Cluster(*QUICK_MASTER))
        self.masters = f"127.0.0.1:{self.cluster.port}"
        self.scheduler()
        self.up(service())

    def running(self) -> list[str]:
        return [task["id"] for task in self.cluster.page("/tasks")["tasks"] if task["state"] == "TASK_RUNNING"]

    def at_a_terminal(self, typed: bytes, *arguments: str) -> tuple[int, str]:
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, typed)
        status = subprocess.call(["setsid", "--ctty", "--wait", MESETA, *arguments], stdin=terminal, stdout=terminal, stderr=terminal,
                                 env=self.environment(), timeout=60)
        os.write(terminal, b"$")
        shown = b""
        while not shown.endswith(b"$"):
            shown += os.read(keyboard, 4096)
        return status, shown.decode()

    def test_an_empty_name_and_a_wildcard_are_errors(self) -> None:
        for command in DESTRUCTIVE:
            self.assertIn("is empty", self.meseta(*command.split(), "", status=2), command)
            for name in ("*", "web*", ",", " "):
                self.meseta(*command.split(), name, status=2)
        for line in (("down", "--state-dir"), ("down", "--framework"), ("kill", "web.1", "--framework")):
            self.assertIn(f"{line[-1]} is empty", self.meseta(*line, "", status=2))
        self.assertEqual(self.running(), ["web.1"])

    def test_an_argument_of_a_program_can_be_empty(self) -> None:
        self.assertEqual(self.meseta("exec", "web.1", "--", "echo", "", "a"), " a\n")

    def test_kill_does_not_choose_among_frameworks(self) -> None:
        other = launched(self, self.cluster, "web.1", "exec sleep 600")
        self.assertIn("--framework", self.meseta("kill", "web.1", status=2))
        self.assertEqual(self.running(), ["web.1"] * 2)
        self.meseta("kill", "web.1", "--framework", other)
        self.until(lambda: self.running() == ["web.1"])
        self.meseta("kill", "web.1")
        self.until(lambda: self.running() == ["web.2"])

    def test_down_without_a_name_asks_at_a_terminal(self) -> None:
        for typed in (b"\n", b"no\n", b"\x04"):
            status, shown = self.at_a_terminal(typed, "down")
            self.assertIn("Remove all services and jobs (1)? [y/N]", shown)
            self.assertEqual((status, self.running()), (2, ["web.1"]))
        for typed, arguments in ((b"Y\n", ()), (b"", ("--yes",)), (b"", ("web",))):
            self.up(service())
            self.assertEqual((self.at_a_terminal(typed, "down", *arguments)[0], self.running()), (0, []))


if __name__ == "__main__":
    unittest.main()
