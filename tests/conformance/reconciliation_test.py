"""What a master answers about tasks, and how it agrees with an agent that reregisters."""

import unittest

from case import until
from failures import AWARE, UNAWARE, FailureCase, framework_of
from marks import Cause, Difference, also_v0, differs, mesos
from messages import default_executor, launch, launch_group, task, value

LAUNCH_REPEATED = Difference("a launch that is lost with the connection to the agent", "the task is `TASK_DROPPED` or `TASK_LOST`",
                             "the launch is sent again if the task cannot have run", Cause.BETTER, "the task runs without a new offer")


class Questions(FailureCase):
    @also_v0
    @mesos("ReconciliationTest.TaskStateMismatch", "ReconciliationTest.TaskStateMatch", "ReconciliationTest.ImplicitNonTerminalTask")
    def test_a_running_task_is_reported_if_it_is_named_or_if_none_is(self) -> None:
        _, agent, scheduler = self.cluster()
        agent_id = agent.registered()
        self.assert_has(scheduler.run(), agent_id=agent_id)
        self.assert_has(self.reconciled(scheduler, "t", agent_id), state="TASK_RUNNING")
        scheduler.reconcile()
        self.assert_has(self.answer(scheduler), state="TASK_RUNNING")

    @also_v0
    @mesos("ReconciliationTest.UnknownSlave")
    def test_a_task_on_an_unknown_agent_is_unknown(self) -> None:
        scheduler = self.scheduler(self.master(), **({} if self.is_v0 else AWARE))
        self.assert_has(self.reconciled(scheduler, "t", value("nobody")), state="TASK_LOST" if self.is_v0 else "TASK_UNKNOWN",
                        unreachable_time=None)

    @also_v0
    @mesos("ReconciliationTest.UnknownTask")
    def test_an_unknown_task_on_a_known_agent_is_lost(self) -> None:
        _, agent, scheduler = self.cluster()
        self.assert_has(self.reconciled(scheduler, "t", agent.registered()), state="TASK_LOST", unreachable_time=None)

    @mesos("ReconciliationTest.UnknownTaskPartitionAware")
    def test_an_unknown_task_on_a_known_agent_is_gone_for_a_partition_aware_framework(self) -> None:
        _, agent, scheduler = self.cluster(**AWARE)
        self.assert_has(self.reconciled(scheduler, "t", agent.registered()), state="TASK_GONE", unreachable_time=None)

    @mesos("ReconciliationTest.UnknownKillTask")
    def test_a_kill_of_an_unknown_task_is_answered_as_a_question(self) -> None:
        scheduler = self.scheduler(self.master())
        scheduler.kill()
        self.assert_has(scheduler.update("t"), state="TASK_LOST", reason="REASON_RECONCILIATION", unreachable_time=None)

    @mesos("ReconciliationTest.RecoveredAgent")
    def test_a_new_master_does_not_answer_for_an_agent_that_it_awaits(self) -> None:
        master = self.master()
        agent = self.agent(master)
        agent_id = agent.registered()
        agent.crash()
        master.restart()
        scheduler = self.scheduler(master)
        scheduler.reconcile("t", agent_id=agent_id)
        self.reconciled(scheduler, "later", value("nobody"))
        self.assertEqual(scheduler.stream.waiting("UPDATE"), [])

    @also_v0
    @mesos("ReconciliationTest.UnacknowledgedTerminalTask", "ReconciliationTest.ImplicitTerminalTask")
    def test_a_finished_task_is_reported_until_its_update_is_acknowledged(self) -> None:
        _, agent, scheduler = self.cluster()
        scheduler.acknowledges = False
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_FINISHED")
        self.assert_has(finished := scheduler.update("t"), state="TASK_FINISHED", agent_id=agent.registered())
        scheduler.reconcile()
        self.assert_has(self.answer(scheduler), state="TASK_FINISHED", agent_id=finished["agent_id"])
        scheduler.acknowledge(finished)
        scheduler.reconcile()
        self.assertEqual([one for one in scheduler.settled("UPDATE") if "uuid" not in one["status"]], [])

    @also_v0
    @mesos("ReconciliationTest.ReconcileStatusUpdateTaskState")
    def test_a_new_master_answers_with_the_state_of_the_oldest_update_that_is_not_acknowledged(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, failover_timeout=3600)
        scheduler.acknowledges = False
        executor = self.running(scheduler)
        executor.update("t", "TASK_FINISHED")
        until(lambda: agent.metric("slave/tasks_finished"))
        agent.cut_off()
        master.restart()
        scheduler.subscribe()
        agent.reconnect()
        agent.registered()
        scheduler.reconcile()
        self.assert_has(self.answer(scheduler), state="TASK_RUNNING")


class Reregistrations(FailureCase):
    @also_v0
    @mesos("PartitionTest.SpuriousSlaveReregistration", "OneWayPartitionTest.MasterToSlave",
           "FaultToleranceTest.SlaveReregisterOnZKExpiration")
    def test_an_agent_reregisters_by_itself_and_its_tasks_run_on(self) -> None:
        _, agent, scheduler = self.cluster(relayed=True, **UNAWARE)
        agent_id = scheduler.run()["agent_id"]
        self.reregister(agent)
        self.assertEqual(agent.registered(), agent_id)
        self.assert_has(self.reconciled(scheduler, "t", agent_id), state="TASK_RUNNING")

    @also_v0
    @mesos("FaultToleranceTest.SlaveReliableRegistration")
    def test_an_agent_registers_again_if_the_answer_is_lost(self) -> None:
        master = self.master()
        agent, link = self.lossy_agent(master, drops=True)
        until(lambda: master.agents() and link.dropped)
        link.mend()
        self.assertEqual(self.scheduler(master).offer()["agent_id"], agent.registered())
        self.assertEqual(len(master.agents()), 1)

    @also_v0
    @mesos("MasterSlaveReconciliationTest.SlaveReregisterTerminatedExecutor")
    def test_a_task_that_finished_before_its_executor_ended_is_reported_after_a_reregistration(self) -> None:
        _, agent, scheduler = self.cluster(relayed=True, **UNAWARE)
        scheduler.acknowledges = False
        executor = self.running(scheduler)
        executor.update("t", "TASK_FINISHED")  # It waits on the agent, behind TASK_RUNNING.
        executor.exit()
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))
        scheduler.acknowledges = True
        self.reregister(agent)
        scheduler.until("t", "TASK_FINISHED")

    def lose_a_launch(self, **info: object) -> None:
        master = self.master()
        _, link = self.lossy_agent(master)
        scheduler = self.scheduler(master, None, True, **info)
        link.drops = True
        scheduler.launch("on-its-way")
        link.lose("on-its-way")
        link.mend()
        scheduler.until("on-its-way", "TASK_RUNNING")
        self.assert_metrics(master, {"tasks_lost": 0, "tasks_dropped": 0})

    @also_v0
    @mesos("MasterSlaveReconciliationTest.ReconcileLostTask")
    @differs(LAUNCH_REPEATED)
    def test_a_launch_that_did_not_arrive_is_repeated(self) -> None:
        self.lose_a_launch(**UNAWARE)

    @mesos("MasterSlaveReconciliationTest.ReconcileDroppedTask")
    @differs(LAUNCH_REPEATED)
    def test_a_launch_of_a_partition_aware_framework_that_did_not_arrive_is_repeated(self) -> None:
        self.lose_a_launch(**AWARE)

    @also_v0
    @mesos("MasterSlaveReconciliationTest.SlaveReregisterPendingTask")
    def test_a_task_that_has_no_update_yet_is_not_lost_by_a_reregistration(self) -> None:
        _, agent, scheduler = self.cluster(relayed=True, **UNAWARE)
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.started()
        self.reregister(agent)
        self.assertEqual(scheduler.settled("UPDATE"), [])
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_FINISHED")
        self.assert_has(scheduler.update("t"), state="TASK_FINISHED")

    @also_v0
    @mesos("MasterSlaveReconciliationTest.SlaveReregisterTerminalTask")
    def test_a_task_whose_last_update_did_not_arrive_is_not_lost_by_a_reregistration(self) -> None:
        _, agent, scheduler = self.cluster(relayed=True, **UNAWARE)
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        agent.cut_off()
        executor.update("t", "TASK_FINISHED")
        until(lambda: agent.metric("slave/tasks_finished"))
        agent.reconnect()
        self.assert_has(scheduler.update("t"), state="TASK_FINISHED")

    @mesos("MasterSlaveReconciliationTest.SlaveReregisterTaskExecutorIds")
    def test_only_a_task_of_a_group_has_an_executor_id_after_a_reregistration(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, **UNAWARE)
        offer = scheduler.offer()
        scheduler.accept(offer, launch(task(offer, "alone")), launch_group(default_executor(scheduler.id), task(offer, "member")))
        for name in ("alone", "member"):
            self.assertEqual([scheduler.update(name)["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        self.reregister(agent)
        self.assertEqual({one["id"]: one["executor_id"] for one in framework_of(master)["tasks"]}, {"alone": "", "member": "default"})


if __name__ == "__main__":
    unittest.main()
