#!/usr/bin/env python3
"""Tests what an agent does for v0 executors beyond Mesos: it mends broken links, and refuses what it cannot trust."""

import base64
import os
import signal
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import free_port, started
from libprocess import request
from own_network import AgentTest
from v0_drivers import Executor
from waiting import wait_until

INFO = {"executor_id": {"value": "e"}, "command": {"value": "env; echo INIT=$PPID; echo PID=$$; exec sleep 600"}}


class Guards(AgentTest):
    def launched(self, *flags: str, checkpoint: bool = False) -> Executor:
        self.start("--v0-api", "--registration-backoff-factor=10ms", *flags, checkpoint=checkpoint)
        self.launch("t", executor=INFO)
        wait_until(lambda: "\nPID=" in (self.agent.output("e") or ""))
        return started(self, Executor("1.11", dict(line.split("=", 1) for line in self.agent.output("e").splitlines())))

    def working(self, *flags: str, checkpoint: bool = False) -> Executor:
        executor = self.launched(*flags, checkpoint=checkpoint)
        executor.register()
        executor.next("RunTask")
        executor.report("t", "TASK_RUNNING")
        executor.next("StatusUpdateAcknowledgement")
        self.update("t", "TASK_RUNNING")
        return executor

    def unlinked(self) -> Executor:
        executor = self.working("--executor-reregistration-timeout=5m")
        executor.break_incoming()
        wait_until(lambda: executor.has("ReconnectExecutor"))
        return executor

    def tell(self, executor: Executor, data: bytes) -> None:
        whom = {"agent_id": {"value": executor.agent_id}, "executor_id": INFO["executor_id"]}
        self.framework.call("MESSAGE", message={**whom, "data": base64.b64encode(data).decode()})

    def settle(self) -> None:
        """Afterwards the agent has handled all earlier calls."""
        self.launch("last", "true")
        self.update("last", "TASK_FINISHED")

    def pid_file(self) -> Path:
        [file] = Path(self.agent.folder.name).glob("agents/0/meta/*/*/v0_pid")
        return file

    def assert_outlives_its_link(self, executor: Executor) -> None:
        executor.break_incoming()
        for _ in range(2):  # They are further apart than the timeout.
            executor.receive("ReconnectExecutor")

    def assert_logged(self, text: str) -> None:
        wait_until(lambda: text in self.log.read_text())

    def test_what_comes_while_the_link_is_broken_arrives_once_after_it(self) -> None:
        executor = self.unlinked()
        executor.receive("ReconnectExecutor")  # It is repeated.
        self.launch("second", executor=INFO)
        self.tell(executor, b"hello")
        self.framework.call("KILL", kill={"task_id": {"value": "t"}})
        self.settle()
        executor.reconnect()
        names = ["ExecutorReregistered", "RunTask", "FrameworkToExecutor", "KillTask"]
        self.assertEqual([executor.receive(*names).name for _ in names], names)
        executor.send(executor.agent, "ReregisterExecutor", **executor.ids)  # A late answer, without the task.
        executor.report("second", "TASK_FINISHED")
        self.update("second", "TASK_FINISHED")

    def test_a_name_that_the_driver_still_holds_is_not_sent_again(self) -> None:
        executor = self.working("--executor-reregistration-timeout=5m")
        self.launch("again", executor=INFO)
        executor.next("RunTask")
        executor.break_incoming()
        wait_until(lambda: executor.has("ReconnectExecutor"))
        executor.report("again", "TASK_FINISHED")
        self.update("again", "TASK_FINISHED")
        self.updates.clear()
        self.launch("again", executor=INFO)
        self.settle()
        executor.reconnect()
        self.assertIn("never reached", self.update("again", "TASK_LOST")["message"])
        self.assertFalse(executor.has("RunTask"))

    def test_beyond_the_limit_of_waiting_messages_a_task_is_lost_and_the_log_says_so(self) -> None:
        executor = self.unlinked()
        for _ in range(17):
            self.tell(executor, bytes(1_000_000))
        self.launch("second", executor=INFO)
        self.settle()
        self.assert_logged("v0_executor_messages_lost")
        executor.reconnect()
        self.update("second", "TASK_LOST")

    def test_an_executor_that_stays_unreachable_is_killed(self) -> None:
        self.working("--executor-reregistration-timeout=100ms").break_incoming()
        self.update("t", "TASK_FAILED")
        self.assert_logged("v0_executor_lost")

    def test_an_executor_without_tasks_can_outlive_its_driver_until_it_gets_one(self) -> None:
        executor = self.working("--executor-reregistration-timeout=100ms")
        executor.report("t", "TASK_FINISHED")
        self.update("t", "TASK_FINISHED")
        self.assert_outlives_its_link(executor)
        self.launch("second", executor=INFO)
        self.update("second", "TASK_FAILED")

    def test_a_broken_link_does_not_shorten_the_grace_period(self) -> None:
        executor = self.working("--executor-reregistration-timeout=100ms", "--executor-shutdown-grace-period=5m")
        self.framework.call("SHUTDOWN", shutdown={"agent_id": {"value": executor.agent_id}, "executor_id": INFO["executor_id"]})
        executor.next("ShutdownExecutor")
        self.assert_outlives_its_link(executor)

    def test_the_last_updates_count_if_a_busy_agent_learns_of_the_exit_with_them(self) -> None:
        executor = self.working(checkpoint=True)
        init = Path(f"/proc/{executor.variables['INIT']}/status")
        self.agent.process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.agent.process.send_signal, signal.SIGCONT)
        for _ in range(3):
            executor.tell(bytes(10_000))
        executor.report("t", "TASK_FINISHED")
        executor.break_incoming()
        executor.unlink(executor.agent)
        executor.exit()
        wait_until(lambda: not init.exists() or "zombie" in init.read_text())
        self.agent.process.send_signal(signal.SIGCONT)
        self.update("t", "TASK_FINISHED")

    def test_it_follows_its_agent_to_another_port(self) -> None:
        executor = self.working("--executor-reregistration-timeout=5m", checkpoint=True)
        self.agent.stop(signal.SIGKILL)
        self.agent.port = free_port()
        self.agent.start()
        executor.reconnect()
        executor.next("ExecutorReregistered")
        executor.report("t", "TASK_FINISHED")
        self.update("t", "TASK_FINISHED")

    def test_after_a_restart_without_the_protocol_the_task_names_the_flag(self) -> None:
        self.working("--executor-reregistration-timeout=100ms", checkpoint=True)
        self.agent.stop(signal.SIGKILL)
        self.agent.command.remove("--v0-api")
        self.agent.start()
        self.assertIn("--v0-api", self.update("t", "TASK_LOST")["message"])

    def test_a_restart_allows_no_second_registration(self) -> None:
        executor = self.working("--executor-reregistration-timeout=5m", checkpoint=True)
        self.agent.stop(signal.SIGKILL)
        self.pid_file().unlink()  # An executor of the v1 API has none.
        self.agent.start()
        other = started(self, Executor("1.11", executor.variables))
        other.register()
        self.assertEqual(other.receive().name, "ShutdownExecutor")
        self.assert_logged("has already registered")

    def test_another_pid_cannot_speak_for_it(self) -> None:
        executor = self.working()
        other = started(self, Executor("1.11", executor.variables))
        other.report("t", "TASK_FAILED")
        other.send(other.agent, "ReregisterExecutor", updates=list(other.updates.values()), **other.ids)
        self.assertEqual(other.next("ShutdownExecutor"), {})
        executor.report("t", "TASK_FINISHED")
        self.update("t", "TASK_FINISHED")

    def test_an_invalid_update_does_not_spoil_the_reregistration(self) -> None:
        executor = self.unlinked()
        executor.report("t", "TASK_STAGING")
        executor.reconnect()
        executor.next("ExecutorReregistered")
        self.assert_logged("any state but TASK_STAGING")

    def test_too_many_updates_are_refused_before_they_are_parsed(self) -> None:
        executor = self.launched()
        executor.write(executor.agent, request("1.11", executor.pid, executor.agent, "ReregisterExecutor", b"\x22\x00" * 100_001))
        self.assert_logged("more than 100,000 fields")

    def test_the_stored_pid_goes_with_the_container_and_an_unknown_format_is_named(self) -> None:
        self.working("--executor-reregistration-timeout=2s", checkpoint=True)
        self.agent.stop(signal.SIGKILL)
        file = self.pid_file()
        file.write_text("2" + file.read_text()[1:])
        self.agent.start()
        self.assert_logged("unknown format")
        wait_until(lambda: not file.exists())

    def test_it_is_no_way_around_tokens(self) -> None:
        executor = self.launched("--authenticate-http-executors")
        executor.register()
        self.assertEqual(executor.receive().name, "ShutdownExecutor")
        self.assert_logged("--authenticate-http-executors")

    def test_without_the_protocol_the_task_names_the_flag(self) -> None:
        self.start("--executor-registration-timeout=1s")
        for number in range(20):  # On a busy machine the container itself can be late.
            self.launch(f"t{number}", executor={**INFO, "executor_id": {"value": f"e{number}"}})
            if "did not start in time" not in (message := self.update(f"t{number}", "TASK_FAILED")["message"]):
                break
        self.assertIn("--v0-api", message)

    def test_commands_get_the_library_unless_they_name_one(self) -> None:
        library = os.path.realpath(__file__)
        self.start("--java-library", library)
        for name, expected in (("OTHER", library), ("MESOS_NATIVE_JAVA_LIBRARY", "/own"), ("MESOS_NATIVE_LIBRARY", "")):
            self.launch(name, command={"value": "echo $MESOS_NATIVE_JAVA_LIBRARY",
                                       "environment": {"variables": [{"name": name, "value": "/own"}]}})
            self.assertEqual(self.agent.first_line(name), expected)


if __name__ == "__main__":
    unittest.main()
