"""Tasks that have a command and no executor: their states, kills and time limits."""

import unittest

from case import until
from marks import Cause, Difference, differs, mesos
from messages import SLEEP, span
from task_case import KILLING, ROLE, TaskCase, after, health

NO_SOCKET = Difference("`--http_executor_domain_sockets`", "tasks and executors get a socket of the agent, in `MESOS_DOMAIN_SOCKET`",
                       "the flag is refused", Cause.MISSING)


class Commands(TaskCase):
    @mesos("CommandExecutorTest.NoTaskKillingCapability")
    def test_a_kill_ends_a_task_with_one_update(self) -> None:
        self.begin()
        self.start()
        self.framework.kill()
        self.goes("t", "KILLED")

    @mesos("CommandExecutorTest.TaskKillingCapability")
    def test_a_framework_with_the_capability_hears_that_the_kill_has_begun(self) -> None:
        self.begin(**KILLING)
        self.start()
        self.framework.kill()
        self.goes("t", "KILLING", "KILLED")

    @mesos("SlaveTest.CommandTaskWithKillPolicy")
    def test_a_task_that_obeys_the_signal_does_not_wait_for_its_grace_period(self) -> None:
        self.begin()
        self.start(kill_policy={"grace_period": span(3600)})
        self.framework.kill()
        self.assert_has(self.goes("t", "KILLED"), source="SOURCE_EXECUTOR")

    def test_a_second_kill_shortens_the_grace_period_and_sends_no_second_signal(self) -> None:
        self.begin(**KILLING)
        signals = self.folder / "signals"
        self.start(f"trap 'echo TERM >> {signals}' TERM; : > {signals}; while :; do sleep 0.01; done")
        until(signals.exists)
        self.framework.kill(kill_policy={"grace_period": span(3600)})
        self.goes("t", "KILLING")
        until(signals.read_text)
        self.framework.kill()
        self.framework.kill(kill_policy={"grace_period": span(0.2)})
        self.goes("t", "KILLED")
        self.assertEqual(signals.read_text(), "TERM\n")

    @mesos("CommandExecutorTest.MaxCompletionTime")
    def test_a_task_fails_at_its_time_limit_without_a_state_of_killing(self) -> None:
        self.begin(**KILLING)
        self.start(max_completion_time=span(0.05))
        self.assert_has(self.goes("t", "FAILED"), reason="REASON_MAX_COMPLETION_TIME_REACHED")

    @mesos("CommandExecutorTest.NoTransitionFromKillingToRunning")
    def test_health_is_not_reported_once_a_kill_has_begun(self) -> None:
        self.begin(**KILLING)
        well, ill = self.folder / "well", self.folder / "ill"
        self.start(f"trap '' TERM; : > {well}; {SLEEP}", kill_policy={"grace_period": span(0.25)},
                   health_check=health(after(well, f"test ! -e {ill}")))
        self.reports_health(True)
        self.framework.kill()
        killing = self.goes("t", "KILLING")
        ill.touch()
        self.assert_has(self.goes("t", "KILLED"), healthy=None)
        self.assert_has(killing, healthy=None)

    @mesos("CommandExecutorTest.AllocationRoleEnvironmentVariable")
    def test_a_variable_names_the_role_of_the_task(self) -> None:
        self.begin(**ROLE)
        self.finishes('test "$MESOS_ALLOCATION_ROLE" = eng')

    @mesos("CommandExecutorTest.ExecutorDomainSockets")
    @differs(NO_SOCKET)
    def test_the_flag_that_gives_tasks_a_socket_of_their_agent_is_refused(self) -> None:
        self.assert_refuses_flag(NO_SOCKET, "agent", "--http_executor_domain_sockets=true", "--domain-socket-location",
                                 str(self.folder / "socket"), why="executors get no socket in their sandbox")

    @mesos("HTTPCommandExecutorTest.TerminateWithACK")
    def test_the_executor_of_a_finished_task_ends(self) -> None:
        self.begin()
        self.finishes("true")
        until(lambda: not self.worker.call("GET_EXECUTORS").get("executors"))

    @mesos("HTTPCommandExecutorTest.ExplicitAcknowledgements")
    def test_the_next_update_waits_for_the_acknowledgement(self) -> None:
        self.begin()
        self.framework.acknowledges = False
        self.framework.launch()
        starting = self.goes("t", "STARTING")
        self.assert_has(starting, agent_id=self.worker.registered())
        self.assertEqual({one["status"]["state"] for one in self.framework.settled("UPDATE")} - {"TASK_STARTING"}, set())
        self.framework.acknowledge(starting)
        self.framework.until("t", "TASK_RUNNING")


if __name__ == "__main__":
    unittest.main()
