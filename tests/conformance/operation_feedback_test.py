"""The results of operations on the resources of an agent, and their reconciliation."""

import unittest

from case import Master
from failures import AT_ONCE, FailureCase
from marks import Cause, Difference, differs, mesos
from messages import Json, capabilities, scalar, value
from peers import Scheduler

ROLE = "reserving"
INFO: Json = {"roles": [ROLE], "capabilities": capabilities("MULTI_ROLE", "RESERVATION_REFINEMENT"), "failover_timeout": 3600}

OPERATION_REPEATED = Difference("an operation that is lost with the connection to the agent", "`OPERATION_DROPPED`",
                                "it is sent again if the agent still has the resources", Cause.BETTER, "it is done without a new offer")


def reserve(scheduler: Scheduler, name: str = "op") -> Json:
    """Returns the id of the agent."""
    offer = scheduler.offer()
    cpus = scalar("cpus", 0.5, allocation_info={"role": ROLE}, reservations=[{"type": "DYNAMIC", "role": ROLE}])
    scheduler.accept(offer, {"type": "RESERVE", "id": value(name), "reserve": {"resources": [cpus]}})
    return offer["agent_id"]


def result(scheduler: Scheduler, name: str = "op", is_answer: bool | None = None) -> Json:
    """`is_answer`: whether it must have no uuid, or must have one."""
    def fits(update: Json) -> bool:
        return update["status"]["operation_id"] == value(name) and is_answer in (None, "uuid" not in update["status"])
    return scheduler.next("UPDATE_OPERATION_STATUS", fits)["status"]


def operations(master: Master) -> list[Json]:
    return master.call("GET_OPERATIONS").get("operations", [])


class OperationCase(FailureCase):
    def ask(self, scheduler: Scheduler, *names: str, **more: Json) -> None:
        answer = scheduler.post("RECONCILE_OPERATIONS",
                                reconcile_operations={"operations": [{"operation_id": value(name), **more} for name in names]})
        self.assertEqual((answer.status, answer.body), (202, b""))

    def state(self, scheduler: Scheduler, agent_id: Json, name: str = "op") -> str:
        self.ask(scheduler, name, agent_id=agent_id)
        return result(scheduler, name, is_answer=True)["state"]

    def finished(self, scheduler: Scheduler) -> Json:
        agent_id = reserve(scheduler)
        self.assert_has(status := result(scheduler), state="OPERATION_FINISHED", agent_id=agent_id)
        return status

    def acknowledge(self, scheduler: Scheduler, status: Json) -> None:
        scheduler.call("ACKNOWLEDGE_OPERATION_STATUS", agent_id=status["agent_id"], operation_id=status["operation_id"],
                       uuid=status["uuid"]["value"])

    def assert_reconciled_as_finished(self, scheduler: Scheduler, agent_id: Json) -> None:
        self.assertEqual(self.state(scheduler, agent_id), "OPERATION_FINISHED")
        self.ask(scheduler)
        self.assert_has(result(scheduler, is_answer=True), state="OPERATION_FINISHED")


class Results(OperationCase):
    @mesos("AgentOperationFeedbackTest.CleanupAcknowledgedTerminalOperation", "AgentOperationFeedbackTest.OperationUpdateContainsAgentID")
    def test_a_finished_operation_is_listed_until_it_is_acknowledged(self) -> None:
        master, _, scheduler = self.cluster(**INFO)
        status = self.finished(scheduler)
        listed, = operations(master)
        self.assert_has(listed["info"], id=value("op"))
        self.assert_has(listed["latest_status"], state="OPERATION_FINISHED", agent_id=status["agent_id"])
        self.acknowledge(scheduler, status)
        self.assertEqual(operations(master), [])
        self.assert_metrics(master, {"operations/finished": 1})

    @mesos("AgentOperationFeedbackTest.RetryOperationStatusUpdate")
    def test_a_result_is_repeated_until_it_is_acknowledged(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, **INFO)
        status = self.finished(scheduler)
        self.reregister(agent)  # It brings the repetition forward.
        self.assert_has(result(scheduler), state="OPERATION_FINISHED", uuid=status["uuid"])
        self.acknowledge(scheduler, status)
        scheduler.subscribe()
        scheduler.run()  # The agent has read the acknowledgement by then.
        scheduler.subscribe()
        self.reregister(agent)
        scheduler.kill()
        scheduler.until("t", "TASK_KILLED")
        self.assertEqual(scheduler.settled("UPDATE_OPERATION_STATUS"), [])
        self.assert_metrics(master, {"operations/finished": 1})

    @mesos("AgentOperationFeedbackTest.DroppedOperationStatusUpdate", "MasterSlaveReconciliationTest.ReconcileDroppedOperation")
    @differs(OPERATION_REPEATED)
    def test_an_operation_that_did_not_arrive_is_done_when_the_agent_has_restarted(self) -> None:
        master = self.master()
        agent, link = self.lossy_agent(master)
        scheduler = self.scheduler(master, **INFO)
        link.drops = True
        agent_id = reserve(scheduler)
        link.lose(ROLE)
        agent.crash()
        link.mend()
        agent.restart()
        self.assert_has(result(scheduler), state="OPERATION_FINISHED", agent_id=agent_id, resource_provider_id=None)
        self.assertEqual(master.agents()[0]["reserved_resources"][ROLE]["cpus"], 0.5)


class Questions(OperationCase):
    @mesos("OperationReconciliationTest.UnknownOperationKnownAgent", "OperationReconciliationTest.UnknownOperationUnknownAgent",
           "OperationReconciliationTest.UnknownOperationAgentMarkedGone")
    def test_an_unknown_operation_is_unknown_unless_its_agent_is_gone(self) -> None:
        master, agent, scheduler = self.cluster()
        agent_id = agent.registered()
        self.assertEqual(self.state(scheduler, value("nobody")), "OPERATION_UNKNOWN")
        self.assertEqual(self.state(scheduler, agent_id), "OPERATION_UNKNOWN")
        master.call("MARK_AGENT_GONE", agent_id=agent_id)
        self.assertEqual(self.state(scheduler, agent_id), "OPERATION_GONE_BY_OPERATOR")

    @mesos("OperationReconciliationTest.UnknownOperationRecoveredAgent")
    def test_an_unknown_operation_on_an_awaited_agent_is_recovering(self) -> None:
        master = self.master()
        agent = self.agent(master)
        agent_id = agent.registered()
        agent.crash()
        master.restart()
        self.assertEqual(self.state(self.scheduler(master), agent_id), "OPERATION_RECOVERING")

    @mesos("OperationReconciliationTest.UnknownOperationUnreachableAgent")
    def test_an_unknown_operation_on_an_unreachable_agent_is_unreachable(self) -> None:
        _, agent, scheduler = self.cluster(*AT_ONCE)
        agent.crash()
        self.assertEqual(self.state(scheduler, scheduler.next("FAILURE")["agent_id"]), "OPERATION_UNREACHABLE")

    @mesos("OperationReconciliationTest.PendingAndFinishedOperations")
    def test_one_call_asks_for_a_pending_and_a_finished_operation(self) -> None:
        master = self.master()
        _, link = self.lossy_agent(master)
        scheduler = self.scheduler(master, **INFO)
        self.finished(scheduler)
        link.drops = True
        agent_id = reserve(scheduler, "pending")
        self.ask(scheduler, "pending", "op", agent_id=agent_id)
        self.assert_has(result(scheduler, "pending"), state="OPERATION_PENDING", uuid=None)
        self.assert_has(result(scheduler, is_answer=True), state="OPERATION_FINISHED")

    @mesos("OperationReconciliationTest.ReconcileUnackedAgentOperation",
           "OperationReconciliationTest.UnackedAgentOperationAfterMasterFailover")
    def test_a_result_that_is_not_acknowledged_is_known_to_this_master_and_the_next(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, **INFO)
        agent_id = self.finished(scheduler)["agent_id"]
        self.assert_reconciled_as_finished(scheduler, agent_id)
        metrics = master.page("/metrics/snapshot")
        agent.cut_off()
        master.restart()
        scheduler.subscribe()
        agent.reconnect()
        self.assert_has(result(scheduler, is_answer=False), state="OPERATION_FINISHED")
        self.assert_reconciled_as_finished(scheduler, agent_id)
        self.assertEqual(metrics.get("master/operations/finished"), 1)

    @mesos("OperationReconciliationTest.ReconcileAgentOperationOnGoneAgent")
    def test_a_result_that_is_not_acknowledged_is_gone_with_its_agent(self) -> None:
        master, _, scheduler = self.cluster(**INFO)
        agent_id = self.finished(scheduler)["agent_id"]
        master.call("MARK_AGENT_GONE", agent_id=agent_id)
        self.assert_has(scheduler.next("FAILURE"), agent_id=agent_id)
        told = [one["status"] for one in scheduler.settled("UPDATE_OPERATION_STATUS") if one["status"]["state"] != "OPERATION_FINISHED"]
        scheduler.subscribe()
        self.assertEqual(self.state(scheduler, agent_id), "OPERATION_GONE_BY_OPERATOR")
        self.ask(scheduler)
        self.assertEqual(scheduler.settled("UPDATE_OPERATION_STATUS"), [])
        self.assertEqual([(one["operation_id"], one["state"], one["agent_id"]) for one in told],
                         [(value("op"), "OPERATION_GONE_BY_OPERATOR", agent_id)])
        self.assert_metrics(master, {"operations/gone_by_operator": 1})


if __name__ == "__main__":
    unittest.main()
