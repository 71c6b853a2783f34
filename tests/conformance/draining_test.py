"""Agents that an operator drains and reactivates."""

import unittest
from typing import Any

from case import QUICK_LOSS, Case, until
from holdings import AGENT_STAYS, assert_agent_stays
from marks import Cause, Difference, differs, mesos
from messages import Json, capabilities, launch, span, task

CALLED_OFF = Difference("`REACTIVATE_AGENT` while the agent still drains", "400", "it ends the drain", Cause.RELEASED,
                        "an operator can call off a drain, and instances that have not moved stay")


class DrainCase(Case):
    def start(self, *flags: str) -> None:
        self.leader = self.master(*flags)
        self.node = self.agent(self.leader)
        self.agent_id = self.node.registered()

    def subscribe(self) -> None:
        self.framework = self.scheduler(self.leader, checkpoint=True, capabilities=capabilities("PARTITION_AWARE"))

    def order(self, kind: str, **more: Any) -> None:
        answer = self.leader.post(kind, agent_id=self.agent_id, **more)
        self.assertEqual(answer.status, 200, answer.text)

    def listed(self) -> Json:
        """Empty while it is unreachable."""
        return next(iter(self.leader.call("GET_AGENTS").get("agents", [])), {})

    def drained(self) -> Json:
        shown = until(lambda: (now := self.listed()).get("drain_info", {}).get("state") == "DRAINED" and now)
        self.assert_has(shown, deactivated=True)
        return shown

    def disconnect(self) -> None:
        self.node.crash()
        until(lambda: self.leader.metric("master/slaves_disconnected") == 1)  # A drained agent is inactive also while it is connected.

    def assert_drain_is_shown(self, seconds: int) -> None:
        shown, info = self.drained(), {"state": "DRAINED", "config": {"mark_gone": False, "max_grace_period": span(seconds)}}
        self.assertEqual(shown["drain_info"], info)
        self.assertGreater(shown["estimated_drain_start_time"]["nanoseconds"], 0)
        for path in "/state", "/state-summary":
            answer = self.leader.request(path)
            self.assertEqual(answer.headers["Content-Type"], "application/json")
            self.assert_has(answer.json["slaves"][0], drain_info=info)
            self.assertGreater(answer.json["slaves"][0]["estimated_drain_start_time_seconds"], 0)


class IdleAgents(DrainCase):
    @mesos("MasterAlreadyDrainedTest.DrainAgent")
    def test_it_is_drained_at_once(self) -> None:
        self.start()
        self.order("DRAIN_AGENT", max_grace_period={"seconds": 10})
        self.assert_drain_is_shown(10)

    @mesos("MasterAlreadyDrainedTest.ReactivateDisconnectedAgent")
    def test_one_that_is_reactivated_while_away_is_offered_when_it_returns(self) -> None:
        self.start()
        self.order("DRAIN_AGENT", max_grace_period={"seconds": 10})
        self.drained()
        self.disconnect()
        self.subscribe()
        self.order("REACTIVATE_AGENT")
        self.assertEqual(self.framework.settled("OFFERS"), [])
        self.node.start()
        self.assert_has(self.framework.run(), agent_id=self.agent_id)

    @mesos("MasterAlreadyDrainedTest.DrainAgentMarkGone")
    @differs(AGENT_STAYS)
    def test_one_that_is_to_be_marked_gone_is_removed(self) -> None:
        self.start()
        self.order("DRAIN_AGENT", mark_gone=True)
        until(lambda: not self.listed())
        assert_agent_stays(self, self.node)

    @mesos("MasterAlreadyDrainedTest.DrainAgentDisconnected")
    def test_a_disconnected_one_is_drained_when_it_returns(self) -> None:
        self.start()
        self.disconnect()
        self.assert_has(self.listed(), active=False, deactivated=False)
        self.order("DRAIN_AGENT")
        self.node.start()
        until(lambda: "reregistered_time" in self.listed())
        self.drained()

    @mesos("MasterAlreadyDrainedTest.DrainAgentUnreachable")
    def test_an_unreachable_one_is_drained_when_it_returns(self) -> None:
        self.start(*QUICK_LOSS)
        self.node.crash()
        until(lambda: not self.listed())
        self.order("DRAIN_AGENT")
        self.node.start()
        self.drained()


class BusyAgents(DrainCase):
    def start(self, *flags: str) -> None:
        super().start(*flags)
        self.subscribe()
        self.framework.acknowledges = False
        offer = self.framework.offer()
        self.framework.accept(offer, launch(task(offer, resources=offer["resources"])))
        for state in "TASK_STARTING", "TASK_RUNNING":
            status = self.framework.update("t")
            self.assert_has(status, state=state)
            self.framework.acknowledge(status)
        self.framework.acknowledges = True

    def assert_offered_again(self) -> None:
        self.assertEqual(self.framework.settled("OFFERS"), [])
        self.order("REACTIVATE_AGENT")
        self.assert_has(self.framework.offer(), agent_id=self.agent_id)

    @mesos("MasterDrainingTest.DrainAgent")
    def test_its_tasks_are_killed_and_it_is_offered_again_when_reactivated(self) -> None:
        self.start()
        self.order("DRAIN_AGENT", max_grace_period={"seconds": 0})
        self.framework.until("t", "TASK_KILLED")
        self.assert_drain_is_shown(0)
        self.assert_offered_again()

    @mesos("MasterDrainingTest.DrainAgentMarkGone")
    @differs(AGENT_STAYS)
    def test_the_tasks_of_one_that_is_to_be_marked_gone_are_gone(self) -> None:
        self.start()
        self.order("DRAIN_AGENT", mark_gone=True)
        self.assert_has(self.framework.update("t"), state="TASK_GONE_BY_OPERATOR")
        assert_agent_stays(self, self.node)

    @mesos("MasterDrainingTest.DrainAgentDisconnected")
    def test_a_disconnected_one_kills_its_tasks_when_it_returns(self) -> None:
        self.start()
        self.disconnect()
        self.assert_has(self.listed(), active=False, deactivated=False)
        self.order("DRAIN_AGENT")
        self.node.start()
        self.framework.until("t", "TASK_KILLED")
        self.drained()
        self.assert_offered_again()

    @mesos("MasterDrainingTest.DrainAgentUnreachable")
    def test_an_unreachable_one_kills_its_tasks_when_it_returns(self) -> None:
        self.start(*QUICK_LOSS)
        self.node.crash()
        self.framework.until("t", "TASK_UNREACHABLE")
        self.order("DRAIN_AGENT")
        self.node.start()
        self.framework.until("t", "TASK_RUNNING")  # The crash can come before the agent has stored the acknowledgement of the start.
        self.framework.until("t", "TASK_KILLED")
        self.drained()
        self.assert_offered_again()

    @mesos("MasterDrainingTest2.DisallowReactivationWhileDraining")
    @differs(CALLED_OFF)
    def test_one_that_still_drains_can_be_reactivated(self) -> None:
        DrainCase.start(self)
        self.subscribe()
        executor = self.running(self.framework)
        self.order("DRAIN_AGENT")
        self.assert_has(executor.next("KILL"), task_id={"value": "t"})
        self.order("REACTIVATE_AGENT")
        self.assert_has(self.listed(), deactivated=False, drain_info=None)


if __name__ == "__main__":
    unittest.main()
