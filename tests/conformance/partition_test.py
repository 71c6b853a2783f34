"""Agents that are cut off from their master, and come back."""

import unittest

from case import QUICK_LOSS, Case
from marks import mesos
from messages import capabilities

AWARE = {"capabilities": capabilities("PARTITION_AWARE"), "checkpoint": True}


class Partitions(Case):
    @mesos("PartitionTest.PartitionedSlave")
    def test_an_agent_that_stays_away_is_lost(self) -> None:
        master, agent, scheduler = self.cluster(*QUICK_LOSS, relayed=True)
        offer = scheduler.offer()
        agent.cut_off()
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": offer["agent_id"]})
        self.assertEqual(master.metric("master/slave_unreachable_completed"), 1)

    @mesos("PartitionTest.ReregisterSlavePartitionAware")
    def test_a_task_is_unreachable_and_runs_again_when_its_agent_returns(self) -> None:
        _, agent, scheduler = self.cluster(*QUICK_LOSS, relayed=True, **AWARE)
        self.running(scheduler)
        agent.cut_off()
        self.assert_has(scheduler.update("t"), state="TASK_UNREACHABLE", reason="REASON_AGENT_REMOVED")
        agent.reconnect()
        self.assert_has(scheduler.update("t"), state="TASK_RUNNING", reason="REASON_AGENT_REREGISTERED")


if __name__ == "__main__":
    unittest.main()
