"""How each kind of victim ends in a real cluster, also while its agent or the master fails."""

import shlex
import signal
import sys
import unittest

from docker_tasks import grace
from executor_test import FOLDER, encoded, executor
from framework import scalar
from victim_case import Tenant, VictimCase, sized, task

EXECUTOR = """
import os, executor
class Changed(executor.Executor):
    def handle(self, event):
        if event["type"] != "KILL":
            return super().handle(event)
        {}
Changed(os.environ).serve()
"""


class Kinds(VictimCase):
    def setUp(self) -> None:
        super().setUp()
        self.start()

    def test_a_command_has_its_grace_period_and_is_gone_whatever_its_status(self) -> None:
        self.batch.run(self.slow("a"))
        self.preempt_slow("a")
        self.let_end("a")
        self.assert_preempted("a")
        self.assert_room_is_used()

    def test_a_command_is_killed_after_it_and_is_lost_without_partition_awareness(self) -> None:
        self.batch = Tenant(self, self.master, role="batch", checkpoint=False)
        self.batch.run(self.slow("a", kill_policy=grace(0.2)))
        self.host.first_line("a")
        self.urgent.ask(2)
        self.assert_preempted("a", state="TASK_LOST")
        self.assert_room_is_used()

    def test_a_group_ends_as_a_whole(self) -> None:
        default = {"type": "DEFAULT", "executor_id": {"value": "e"}, "resources": [*sized(0.2), scalar("disk", 32)]}
        self.batch.run(task("a", 0.9), task("b", 0.9), executor=default)
        self.urgent.ask(0.5)
        self.assert_preempted("a", "b")
        self.assert_room_is_used(0.5)

    def preempt_hosted(self, on_kill: str) -> None:
        command = {"value": f"PYTHONPATH={FOLDER} exec {sys.executable} -Bc {shlex.quote(EXECUTOR.format(on_kill))}"}
        self.batch.run(task("a", 1.9, "", executor=executor(command=command), data=encoded("stay"), kill_policy=grace(0)))
        self.urgent.ask(1)
        self.assert_preempted("a")
        self.assert_room_is_used(1)

    def test_an_executor_reports_a_failure(self) -> None:
        self.preempt_hosted("self.update('a', 'TASK_FAILED')")

    def test_an_executor_exits(self) -> None:
        self.preempt_hosted("os._exit(1)")

    def test_an_executor_ignores_the_kill(self) -> None:
        self.preempt_hosted("pass")

    def test_a_task_has_not_reached_its_executor(self) -> None:
        self.batch.call("REVIVE")
        self.batch.start("a", cpus=1.9, executor=executor(command={"value": "echo up; exec sleep 600"}))
        self.batch.call("SUPPRESS")
        self.host.first_line("worker")
        self.urgent.ask(1)
        self.assert_preempted("a")
        self.assert_room_is_used(1)


class Failures(VictimCase):
    def setUp(self) -> None:
        super().setUp()
        self.start()
        self.batch.run(self.slow("a", 1), task("spared", 1, priority=1))
        self.preempt_slow("a", 1)

    def assert_room_is_held(self) -> None:
        """A framework that takes all offers is back before the demand."""
        self.batch.call("REVIVE")
        self.assert_preempted("a")
        self.batch.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": "none"}}]})
        self.batch.until(lambda: self.batch.updates["none"])
        self.assertEqual(self.batch.offered_cpus(), 0)
        self.urgent.ask(1)
        self.assert_room_is_used(1, "spared")

    def test_the_master_is_killed_in_the_grace_period(self) -> None:
        self.fail_over()
        self.batch.call("REVIVE")
        self.let_end("a")
        self.assert_room_is_held()

    def test_the_demand_is_back_in_the_grace_period(self) -> None:
        self.fail_over()
        self.urgent.ask(1)
        self.batch.call("REVIVE")
        self.let_end("a")
        self.assert_preempted("a")
        self.assert_room_is_used(1, "spared")

    def test_the_master_is_down_when_the_victim_ends(self) -> None:
        self.master.stop(signal.SIGKILL)
        self.let_end("a")
        self.fail_over()
        self.assert_room_is_held()

    def test_the_master_is_killed_after_the_end_is_acknowledged(self) -> None:
        self.let_end("a")
        self.assert_preempted("a")
        self.fail_over()
        self.assert_room_is_held()

    def test_master_and_agent_are_killed_in_the_grace_period(self) -> None:
        self.master.stop(signal.SIGKILL)
        self.host.stop(signal.SIGKILL)
        self.host.start()
        self.fail_over()
        self.let_end("a")
        self.assert_room_is_held()

    def test_master_and_agent_are_down_when_the_victim_ends(self) -> None:
        self.master.stop(signal.SIGKILL)
        self.host.stop(signal.SIGKILL)
        self.let_end("a")
        self.host.start()
        self.fail_over()
        self.assert_room_is_held()


if __name__ == "__main__":
    unittest.main()
