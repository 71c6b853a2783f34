#!/usr/bin/env python3
"""Tests a master and agents as separate processes that stop and restart."""

import os
import signal
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, meseta, wait_until

DONE = ("TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST", "TASK_GONE")


class Daemons(unittest.TestCase):
    def daemon(self, *flags):
        daemon = Daemon(*flags)
        self.addCleanup(daemon.close)
        return daemon

    def setUp(self):
        self.master = self.daemon("master")
        self.agents = [self.agent() for _ in range(2)]

    def agent(self):
        return self.daemon("agent", "--master", f"127.0.0.1:{self.master.port}", *RESOURCES)

    def subscribed(self, **info):
        framework = self.master.framework(failover_timeout=60, checkpoint=True, **info)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        return framework

    def launched(self, framework, name, command):
        """The agent that runs the task."""
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, name, command)
        self.assertEqual(framework.state_of(name, "TASK_RUNNING", *DONE)["state"], "TASK_RUNNING")
        return next(agent for agent in self.agents if agent.output(name) is not None)

    def offers_of_both(self, framework):
        """One offer of each agent, by the agent's id."""
        offers = {}
        while len(offers) < 2:
            for offer in framework.next("OFFERS")["offers"]["offers"]:
                offers[offer["agent_id"]["value"]] = offer
        return offers

    def test_a_task_survives_its_agent_and_its_master(self):
        framework = self.subscribed()
        agent = self.launched(framework, "stays", "sleep 1000")
        agent.stop(signal.SIGKILL)
        agent.start()
        self.master.stop(signal.SIGKILL)
        self.master.start()
        again = self.subscribed(id=framework.info["id"])
        self.offers_of_both(again)  # So its agent has reregistered.
        self.assertEqual(again.reconciled("stays")["state"], "TASK_RUNNING")
        again.call("KILL", kill={"task_id": {"value": "stays"}})
        self.assertEqual(again.state_of("stays", *DONE)["state"], "TASK_KILLED")

    def test_both_agents_are_offered_and_used(self):
        framework = self.subscribed()
        for agent, offer in self.offers_of_both(framework).items():
            framework.launch(offer, agent, "true", cpus=4)
            self.assertEqual(framework.state_of(agent, *DONE)["state"], "TASK_FINISHED")

    def test_what_an_agent_left_can_be_ended_so_that_the_next_is_new(self):
        framework = self.subscribed()
        agent = self.launched(framework, "stays", "echo $$; sleep 1000")
        process = agent.first_line("stays")
        cleanup = ("agent", "--work-dir", agent.folder.name, "--recover", "cleanup")
        busy = meseta(*cleanup)
        self.assertIn("another process holds the lock", busy.stderr)
        agent.stop(signal.SIGKILL)
        done = meseta(*cleanup)
        self.assertEqual((done.returncode, done.stdout), (0, "1 task ended\n"))
        self.assertFalse(os.path.exists(f"/proc/{process}"))
        known = {one["id"] for one in self.master.page("/slaves")["slaves"]}
        agent.start()
        wait_until(lambda: {one["id"] for one in self.master.page("/slaves")["slaves"]} - known)


if __name__ == "__main__":
    unittest.main()
