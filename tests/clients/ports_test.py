#!/usr/bin/env python3
"""Tests the isolator network/ports."""

import os
import signal
import socket
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta, wait_until
from executor_test import PROGRAM, encoded, executor
from framework import scalar
from own_network import AgentTest, enter_own_network, with_port

WATCHED = ("--isolation=network/ports", "--container-ports-watch-interval=20ms")
ENFORCED = (*WATCHED, "--enforce-container-ports")


def setUpModule() -> None:
    enter_own_network()


def listen(*ports: int, family: str = "AF_INET") -> str:
    return (f"{sys.executable} -Sc 'import socket, time; "
            f'held = [socket.create_server(("", port), family=socket.{family}) for port in {list(ports)}]; '
            "print(flush=True); time.sleep(120)'")


class Ports(AgentTest):
    def assert_killed_for(self, name: str, port: int) -> None:
        status = self.update(name, "TASK_FAILED", reason="REASON_CONTAINER_LIMITATION")
        self.assertIn(f"does not own: [{port}-{port}]", status["message"])

    def await_check(self, port: int = 31009) -> None:
        """Returns when the agent has looked at all that listens by now."""
        self.launch("offender", listen(port))
        self.assert_killed_for("offender", port)

    def test_only_a_task_that_listens_on_a_foreign_port_is_killed(self) -> None:
        self.enterContext(socket.create_server(("127.0.0.1", 81)))
        self.start(*ENFORCED)
        self.launch("good", f"bash -c 'sleep 120 < /dev/tcp/127.0.0.1/81' & {listen(31000)}", resources=with_port(31000))
        self.agent.first_line("good")
        self.launch("bad", listen(31001, 31002), resources=with_port(31001))
        self.assert_killed_for("bad", 31002)
        self.kill("good")

    def test_a_detached_process_with_ipv6_is_found(self) -> None:
        if not socket.has_dualstack_ipv6():
            self.skipTest("needs IPv6 (optional)")
        for isolation in ("network/ports", "network/ports,namespaces/pid"):
            self.start(f"--isolation={isolation}", *ENFORCED[1:])
            self.launch("six", f"(setsid {listen(80, family='AF_INET6')} &); sleep 120")
            self.assert_killed_for("six", 80)

    def test_without_enforcement_the_log_has_one_warning(self) -> None:
        self.start(*WATCHED)
        self.launch("first", listen(80))
        wait_until(lambda: "[80-80]" in self.log.read_text())
        self.launch("second", listen(81))
        wait_until(lambda: "[81-81]" in self.log.read_text())
        self.assertEqual(self.log.read_text().count("[80-80]"), 1)
        self.kill("first")

    def test_ports_outside_of_the_isolated_range_are_free(self) -> None:
        for flag, first, last in (("--check-agent-port-range-only", 31000, 31009),
                                  ("--container-ports-isolated-range=[80-90]", 80, 90)):
            self.start(*ENFORCED, flag)
            self.launch("free", listen(first - 1, last + 1))
            self.agent.first_line("free")
            self.await_check(last)
            self.kill("free")

    def test_two_ranges_are_refused(self) -> None:
        ran = meseta("execute", *WATCHED, "--check_agent_port_range_only", "--container_ports_isolated_range=[1-2]",
                     "--command=true")
        self.assertIn("cannot be combined", ran.stderr)

    def test_an_executor_has_the_ports_of_its_tasks_until_they_end(self) -> None:
        self.start(*ENFORCED)
        worker = executor(command={"value": f"(until [ -e {self.folder}/go ]; do sleep 0.05; done; {listen(31000)}) & "
                                            f"exec {sys.executable} {PROGRAM} >&2"})
        self.launch("first", executor=worker, data=encoded("stay"))
        self.update("first", "TASK_RUNNING")
        self.launch("owner", executor=worker, data=encoded("stay"), resources=with_port(31000))
        self.update("owner", "TASK_RUNNING")
        (self.folder / "go").touch()
        self.agent.first_line("worker")
        self.await_check()
        self.kill("owner")
        self.assert_killed_for("first", 31000)

    def test_a_task_of_a_group_can_use_the_ports_of_its_executor(self) -> None:
        self.start(*ENFORCED)
        self.launch("member", listen(31000), {"executor_id": {"value": "pod"}, "type": "DEFAULT",
                                              "resources": [*with_port(31000), scalar("disk", 1)]})
        self.agent.first_line("member")
        self.await_check()
        self.kill("member")

    def test_a_recovered_task_is_watched(self) -> None:
        self.start(*ENFORCED, checkpoint=True)
        self.launch("late", f"until [ -e {self.folder}/go ]; do sleep 0.05; done; {listen(31000, 80)}",
                    resources=with_port(31000))
        self.update("late", "TASK_RUNNING")
        self.agent.stop(signal.SIGKILL)
        (self.folder / "go").touch()
        self.agent.start()
        self.assert_killed_for("late", 80)


if __name__ == "__main__":
    unittest.main()
