"""Agents that are cut off from their master, and come back."""

import time
import unittest

from case import QUICK_LOSS, Agent, Master, until
from failures import AT_ONCE, AWARE, PATIENT, UNAWARE, FailureCase, framework_of, task_lists
from marks import Cause, Difference, also_v0, differs, mesos
from messages import Json, value
from peers import Scheduler
from streams import END
from v0_peer import V0Scheduler

SAME_IN_PAGES = Difference("an unreachable task of a framework that is not partition-aware, in pages and gauges", "`TASK_LOST`",
                           "`TASK_UNREACHABLE`, as for all frameworks", Cause.BETTER, "an operator sees that the task may still run")
LISTED_AS_GONE = Difference("an unreachable agent returns without a task", "the task is in no list",
                            "it is in `completed_tasks` as `TASK_GONE`", Cause.BETTER, "an operator sees what became of it")


class PartitionCase(FailureCase):
    def lose(self, agent: Agent, scheduler: Scheduler) -> Json:
        """Returns its id."""
        agent_id = agent.registered()
        agent.cut_off()
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": agent_id})
        return agent_id

    def assert_removals(self, master: Master, count: int = 1) -> None:
        self.assert_metrics(master, {"slave_unreachable_scheduled": count, "slave_unreachable_completed": count, "slave_removals": count,
                                     "slave_removals/reason_unhealthy": count, "slave_removals/reason_unregistered": 0})

    def assert_shown(self, master: Master, **lists: dict[str, str]) -> None:
        """All pages and the gauges agree on the tasks of the only framework."""
        self.assertEqual(master.page("/state")["orphan_tasks"], [])
        self.assertEqual(task_lists(framework_of(master)), lists)
        states = {name: state for tasks in lists.values() for name, state in tasks.items()}
        self.assertEqual({one["id"]: one["state"] for one in master.page("/tasks")["tasks"]}, states)
        counts = {state: list(states.values()).count(state) for state in ("TASK_RUNNING", "TASK_UNREACHABLE", "TASK_LOST")}
        self.assert_has(master.page("/state-summary")["frameworks"][0], **counts)
        self.assert_metrics(master, {"tasks_running": counts["TASK_RUNNING"], "tasks_unreachable": counts["TASK_UNREACHABLE"]})

    def assert_removed(self, status: Json, state: str, agent_id: Json) -> None:
        self.assert_has(status, state=state, reason="REASON_AGENT_REMOVED", agent_id=agent_id)

    def assert_since(self, status: Json, begin: float, end: float) -> None:
        self.assertIn("unreachable_time", status)
        self.assertTrue(begin - 1 <= int(status["unreachable_time"]["nanoseconds"]) / 1e9 <= end + 1, status)


class Partitions(PartitionCase):
    @also_v0
    @mesos("PartitionTest.PartitionedSlave")
    def test_an_agent_that_stays_away_is_lost(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True)
        offer = scheduler.offer()
        self.lose(agent, scheduler)
        self.assertEqual(scheduler.next("RESCIND"), {"offer_id": offer["id"]})
        self.assert_removals(master)

    @mesos("PartitionTest.ReregisterSlavePartitionAware")
    def test_a_task_is_unreachable_and_runs_again_when_its_agent_returns(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, **AWARE)
        self.running(scheduler)
        agent_id = self.lose(agent, scheduler)
        self.assert_removed(scheduler.update("t"), "TASK_UNREACHABLE", agent_id)
        self.assert_has(master.page("/state"), activated_slaves=0, deactivated_slaves=0, unreachable_slaves=1)
        self.assert_shown(master, unreachable_tasks={"t": "TASK_UNREACHABLE"})
        self.assert_removals(master)
        agent.reconnect()
        self.assert_has(scheduler.update("t"), state="TASK_RUNNING")
        self.assert_shown(master, tasks={"t": "TASK_RUNNING"})
        self.assert_removals(master)
        self.assert_metrics(master, {"tasks_lost": 0})

    @mesos("PartitionTest.ReregisterPartitionedAgentWithEnrouteTask")
    @differs(LISTED_AS_GONE)
    def test_a_task_that_never_arrived_is_no_longer_unreachable_when_its_agent_returns(self) -> None:
        master = self.master(*AT_ONCE)
        agent, link = self.lossy_agent(master)
        scheduler, agent_id = self.scheduler(master, **AWARE), agent.registered()
        link.drops = True
        scheduler.launch("on-its-way")
        link.lose("on-its-way")
        link.cut()
        self.assert_removed(scheduler.update("on-its-way"), "TASK_UNREACHABLE", agent_id)
        scheduler.next("FAILURE")
        self.assert_has(master.page("/state"), activated_slaves=0, deactivated_slaves=0, unreachable_slaves=1)
        self.assert_shown(master, unreachable_tasks={"on-its-way": "TASK_UNREACHABLE"})
        link.mend()
        agent.registered()
        self.assert_shown(master, completed_tasks={"on-its-way": "TASK_GONE"})
        self.assert_removals(master)
        self.assert_metrics(master, {"tasks_lost": 0})

    @mesos("PartitionTest.ReregisterSlaveNotPartitionAware")
    @differs(SAME_IN_PAGES)
    def test_a_task_is_lost_for_an_unaware_framework_and_runs_again_when_its_agent_returns(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, **UNAWARE)
        self.running(scheduler)
        begin, agent_id, end = time.time(), self.lose(agent, scheduler), time.time()
        self.assert_removed(lost := scheduler.update("t"), "TASK_LOST", agent_id)
        self.assert_shown(master, unreachable_tasks={"t": "TASK_UNREACHABLE"})
        self.assert_metrics(master, {"tasks_lost": 1})
        agent.reconnect()
        agent.registered()
        self.assert_shown(master, tasks={"t": "TASK_RUNNING"})
        self.assert_removals(master)
        self.assert_metrics(master, {"tasks_killed": 0, "tasks_lost": 1})
        self.assert_since(lost, begin, end)
        self.assert_has(scheduler.update("t"), state="TASK_RUNNING")

    @mesos("PartitionTest.PartitionedSlaveReregistrationMasterFailover")
    def test_the_tasks_of_an_agent_that_returns_to_the_next_master_run_on(self) -> None:
        master, agent, unaware = self.cluster(*AT_ONCE, relayed=True, failover_timeout=3600, **UNAWARE)
        self.running(unaware)
        unaware.subscribe(suppressed_roles=["*"])
        aware = self.scheduler(master, failover_timeout=3600, **AWARE)
        self.running(aware, "u", "f")
        begin, agent_id, end = time.time(), self.lose(agent, unaware), time.time()
        self.assertEqual(aware.next("FAILURE"), {"agent_id": agent_id})
        self.assert_removed(lost := unaware.next("UPDATE", lambda update: "reason" in update["status"])["status"], "TASK_LOST", agent_id)
        self.assert_removed(unreachable := aware.update("u"), "TASK_UNREACHABLE", agent_id)
        master.restart(*PATIENT)
        unaware.subscribe()
        aware.subscribe()
        agent.reconnect()
        self.assert_has(aware.update("u"), state="TASK_RUNNING")
        self.assert_metrics(master, {"tasks_running": 2, "tasks_lost": 0, "tasks_unreachable": 0, "slave_removals": 0})
        self.assert_since(lost, begin, end)
        self.assertEqual(unreachable["unreachable_time"], lost["unreachable_time"])
        self.assert_has(unaware.update("t"), state="TASK_RUNNING")

    @mesos("PartitionTest.PartitionedSlaveOrphanedTask")
    def test_the_unreachable_task_of_a_removed_framework_is_ended_when_its_agent_returns(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, **AWARE)
        executor = self.running(scheduler)
        agent_id = self.lose(agent, scheduler)
        self.assert_removed(unreachable := scheduler.update("t"), "TASK_UNREACHABLE", agent_id)
        scheduler.call("TEARDOWN")
        until(lambda: master.page("/state")["completed_frameworks"])
        for has_returned in (False, True):
            if has_returned:
                agent.reconnect()
                executor.next("SHUTDOWN")
            self.assert_has(master.page("/state"), frameworks=[], unregistered_frameworks=[], orphan_tasks=[])
            self.assert_has(ended := framework_of(master, "completed_frameworks"), id=scheduler.id["value"])
            self.assertEqual(task_lists(ended), {"completed_tasks": {"t": "TASK_KILLED"}})
        self.assertEqual(master.page("/state-summary")["frameworks"], [])
        self.assertEqual([(one["id"], one["state"]) for one in master.page("/tasks")["tasks"]], [("t", "TASK_KILLED")])
        self.assertIn("unreachable_time", unreachable)

    @mesos("PartitionTest.DisconnectedFramework")
    @differs(SAME_IN_PAGES)
    def test_a_framework_that_was_away_learns_by_reconciliation_that_its_agent_is_lost(self) -> None:
        master, agent, scheduler = self.cluster(*QUICK_LOSS, relayed=True, failover_timeout=3600, **UNAWARE)
        self.running(scheduler)
        agent_id = agent.registered()
        scheduler.close()
        master.restart()
        agent.registered()
        agent.cut_off()
        until(lambda: master.metric("master/slaves_unreachable") == 1)
        scheduler.subscribe()
        self.assert_has(status := self.reconciled(scheduler, "t", agent_id), state="TASK_LOST")
        if not master.metric("master/recovery_slave_removals"):  # Else the agent was too slow for the new master.
            self.assert_removals(master)
            self.assert_metrics(master, {"tasks_unreachable": 1, "tasks_lost": 1})
        self.assertIn("unreachable_time", status)

    @mesos("ReconciliationTest.PartitionedAgentThenMasterFailover")
    def test_the_next_master_knows_since_when_an_agent_is_unreachable(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, failover_timeout=3600, **UNAWARE)
        self.running(scheduler)
        begin, agent_id, end = time.time(), self.lose(agent, scheduler), time.time()
        self.assert_removed(lost := scheduler.update("t"), "TASK_LOST", agent_id)
        self.assert_has(before := self.reconciled(scheduler, "t", agent_id), state="TASK_LOST")
        master.restart()
        scheduler.subscribe()
        self.assert_has(after := self.reconciled(scheduler, "t", agent_id), state="TASK_LOST")
        self.assert_since(lost, begin, end)
        self.assertEqual([before.get("unreachable_time"), after.get("unreachable_time")], [lost["unreachable_time"]] * 2)

    @also_v0
    @mesos("PartitionTest.PartitionedSlaveStatusUpdates")
    def test_an_update_of_an_unreachable_agent_arrives_once_it_has_returned(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, **UNAWARE)
        executor = self.running(scheduler)
        self.lose(agent, scheduler)
        scheduler.until("t", "TASK_LOST")
        self.assert_removals(master)
        executor.update("t", "TASK_RUNNING", message="meanwhile")
        self.assertEqual(scheduler.settled("UPDATE"), [])
        agent.reconnect()
        agent.registered()
        executor.update("t", "TASK_RUNNING", message="afterwards")
        scheduler.next("UPDATE", lambda update: update["status"].get("message") == "afterwards")

    @also_v0
    @mesos("PartitionTest.PartitionedSlaveExitedExecutor")
    def test_the_end_of_an_executor_on_an_unreachable_agent_is_not_reported(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, **UNAWARE)
        executor = self.running(scheduler)
        agent_id = self.lose(agent, scheduler)
        self.assert_removed(scheduler.update("t"), "TASK_LOST", agent_id)
        self.assert_removals(master)
        self.assert_metrics(master, {"tasks_lost": 1})
        executor.exit()
        until(lambda: agent.metric("slave/executors_terminated"))
        self.assertEqual(scheduler.settled("FAILURE"), [])

    def finish_while_unreachable(self, lost_as: str, unknown_as: str, **info: object) -> tuple[Json, list[Json]]:
        """Returns the update of the loss, and those up to the executor's own."""
        master = self.master(*AT_ONCE)
        agent, scheduler = self.agent(master, relayed=True), self.scheduler(master, None, True, **info)
        executor = self.running(scheduler)
        scheduler.call("MESSAGE", agent_id=agent.registered(), executor_id=value("e"), data="")
        executor.next("MESSAGE")  # So the agent has the acknowledgement, and does not repeat TASK_RUNNING.
        agent_id = self.lose(agent, scheduler)
        self.assert_removed(lost := scheduler.update("t"), lost_as, agent_id)
        executor.update("t", "TASK_FINISHED")
        until(lambda: agent.metric("slave/tasks_finished"))
        agent.reconnect()
        updates = [scheduler.update("t")]
        while (updates[-1]["state"], updates[-1]["source"]) != ("TASK_FINISHED", "SOURCE_EXECUTOR"):
            updates.append(scheduler.update("t"))
        self.assert_has(updates[-1], agent_id=agent_id)
        self.assert_has(self.reconciled(scheduler, "t", agent_id), state=unknown_as, unreachable_time=None)
        self.assert_shown(master, completed_tasks={"t": "TASK_FINISHED"})
        return lost, updates

    @mesos("PartitionTest.TaskCompletedOnPartitionedAgent")
    def test_a_lost_task_that_has_finished_meanwhile_is_reported_when_its_agent_returns(self) -> None:
        lost, updates = self.finish_while_unreachable("TASK_LOST", "TASK_LOST", **UNAWARE)
        self.assert_has(updates[0], state="TASK_FINISHED", agent_id=lost["agent_id"])
        self.assertIn("unreachable_time", lost)

    @mesos("PartitionTest.PartitionAwareTaskCompletedOnPartitionedAgent")
    def test_an_unreachable_task_that_has_finished_meanwhile_is_reported_by_master_and_executor(self) -> None:
        unreachable, updates = self.finish_while_unreachable("TASK_UNREACHABLE", "TASK_GONE", **AWARE)
        self.assert_has(updates[0], state="TASK_FINISHED", source="SOURCE_MASTER", reason="REASON_AGENT_REREGISTERED")
        self.assertIn("unreachable_time", unreachable)

    @mesos("PartitionTest.AgentWithTerminalTaskPartitioned")
    def test_a_finished_task_whose_update_is_not_acknowledged_keeps_its_state_among_the_unreachable(self) -> None:
        master, agent, scheduler = self.cluster(*AT_ONCE, relayed=True, **UNAWARE)
        executor = self.running(scheduler)
        scheduler.acknowledges = False
        executor.update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        self.lose(agent, scheduler)
        self.assertEqual(task_lists(master.page("/frameworks")["frameworks"][0]), {"unreachable_tasks": {"t": "TASK_FINISHED"}})

    @mesos("OneWayPartitionTest.MasterToScheduler")
    def test_a_driver_whose_master_has_lost_its_link_to_it_gets_an_error(self) -> None:
        self.is_v0 = True
        scheduler = self.scheduler(self.master(), failover_timeout=3600)
        assert isinstance(scheduler, V0Scheduler)
        scheduler.stream.driver.break_incoming()
        self.assertTrue(scheduler.next("ERROR")["message"])
        scheduler.next(END)


class ForgottenAgents(PartitionCase):
    def losses(self, master: Master, scheduler: Scheduler, count: int) -> list[tuple[Agent, Json]]:
        agents = [self.agent(master, relayed=True) for _ in range(count)]
        return [(agent, self.lose(agent, scheduler)) for agent in agents]

    @mesos("PartitionTest.RegistryGcByCount", "PartitionTest.RegistryGcByCountManySlaves")
    def test_only_the_latest_unreachable_agents_are_remembered(self) -> None:
        master, first, scheduler = self.cluster(*AT_ONCE, "--registry-max-agent-count", "1", relayed=True, failover_timeout=3600,
                                                **AWARE)
        self.running(scheduler)
        begin, first_id, end = time.time(), self.lose(first, scheduler), time.time()
        self.assert_has(remembered := self.reconciled(scheduler, "t", first_id), state="TASK_UNREACHABLE")
        self.assert_metrics(master, {"tasks_unreachable": 1})
        (_, second_id), = self.losses(master, scheduler, 1)
        until(lambda: master.metric("master/tasks_unreachable") == 0)
        self.assert_removals(master, 2)
        latest = []
        for is_next_master in (False, True):
            if is_next_master:
                master.restart()
                scheduler.subscribe()
            self.assert_has(self.reconciled(scheduler, "t", first_id), state="TASK_UNKNOWN", unreachable_time=None)
            latest.append(self.reconciled(scheduler, "other", second_id))
            self.assert_has(latest[-1], state="TASK_UNREACHABLE")
        self.assert_since(remembered, begin, end)
        self.assert_since(latest[0], end, time.time())
        self.assertEqual(latest[0]["unreachable_time"], latest[1].get("unreachable_time"))

    @mesos("PartitionTest.RegistryGcRace")
    def test_an_agent_returns_between_one_that_is_forgotten_and_one_that_is_remembered(self) -> None:
        master = self.master(*AT_ONCE, "--registry-max-agent-count", "1")
        scheduler = self.scheduler(master, **AWARE)
        (_, first_id), (second, second_id) = self.losses(master, scheduler, 2)
        second.reconnect()
        self.assertEqual(second.registered(), second_id)
        (_, third_id), = self.losses(master, scheduler, 1)
        self.assert_has(self.reconciled(scheduler, "t", first_id), state="TASK_UNKNOWN", unreachable_time=None)
        self.assert_has(self.reconciled(scheduler, "t", second_id), state="TASK_GONE", unreachable_time=None)
        self.assert_has(status := self.reconciled(scheduler, "t", third_id), state="TASK_UNREACHABLE")
        self.assertIn("unreachable_time", status)


if __name__ == "__main__":
    unittest.main()
