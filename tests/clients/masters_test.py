#!/usr/bin/env python3
"""Tests several masters: one is the leader, the standby masters redirect clients to it."""

import http.client
import os
import signal
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, leads, meseta, run_task, started, wait_until


def answer(daemon, path, method="GET"):
    """The status and the header `Location`."""
    connection = http.client.HTTPConnection("127.0.0.1", daemon.port, timeout=30)
    connection.request(method, path)
    response = connection.getresponse()
    response.read()
    connection.close()
    return response.status, response.getheader("Location")


class Masters(unittest.TestCase):
    def setUp(self):
        self.first = started(self, Daemon("master", "--standby"))
        self.second = started(self, Daemon("master", "--standby", beside=self.first))
        both = f"127.0.0.1:{self.second.port},127.0.0.1:{self.first.port}"
        self.agent = started(self, Daemon("agent", "--master", both, *RESOURCES))

    def state_after_failover(self, framework, master):
        """The task's state, which the new leader gets from the agent."""
        framework.disconnect()
        framework.address = ("127.0.0.1", master.port)
        wait_until(lambda: leads(master))
        framework.subscribe()
        framework.next("OFFERS")
        return framework.reconciled("stays")["state"]

    def test_a_framework_and_its_task_survive_the_leader(self):
        framework = self.second.framework(failover_timeout=60)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        self.assertEqual(framework.address[1], self.first.port)
        framework.next("SUBSCRIBED")
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "stays", "sleep 1000")
        framework.state_of("stays", "TASK_RUNNING")

        self.first.stop(signal.SIGKILL)
        self.assertEqual(self.state_after_failover(framework, self.second), "TASK_RUNNING")
        self.first.start()
        self.assertEqual(answer(self.first, "/api/v1/scheduler", "POST"),
                         (307, f"//127.0.0.1:{self.second.port}/api/v1/scheduler"))
        self.second.stop()
        self.assertEqual(self.state_after_failover(framework, self.first), "TASK_RUNNING")

    def test_an_agent_that_was_told_one_finds_the_leader(self):
        started(self, Daemon("agent", "--master", f"127.0.0.1:{self.second.port}", *RESOURCES))

        def has_both(master):
            return leads(master) and len(master.page("/slaves")["slaves"]) == 2

        wait_until(lambda: has_both(self.first))
        self.first.stop(signal.SIGKILL)
        wait_until(lambda: has_both(self.second))

    def test_commands_may_ask_any_of_them(self):
        self.assertEqual(run_task(self.second, "t", "echo hello").stdout, "hello\n")
        tasks = meseta("tasks", "--all", "--master", f"127.0.0.1:{self.second.port}")
        self.assertIn("TASK_FINISHED", tasks.stdout)
        self.first.stop(signal.SIGKILL)
        wait_until(lambda: leads(self.second))
        both = f"127.0.0.1:{self.first.port},127.0.0.1:{self.second.port}"
        self.assertEqual(meseta("state", MESETA_MASTER=both).returncode, 0)


class Standby(unittest.TestCase):
    def setUp(self):
        self.leader = started(self, Daemon("master"))

    def test_it_sends_on_whoever_wants_the_leader(self):
        standby = started(self, Daemon("master", "--standby", beside=self.leader))
        leader = f"//127.0.0.1:{self.leader.port}"
        for path in ("/state", "/master/tasks?limit=1", "/api/v1", "/peer", "/tasks/kill"):
            self.assertEqual(answer(standby, path), (307, leader + path))
        self.assertEqual(answer(standby, "/redirect"), (307, leader))
        self.assertEqual(answer(standby, "/master/redirect"), (307, leader))
        for path in ("/health", "/version", "/flags", "/master/metrics/snapshot", "/logging/toggle"):
            self.assertEqual(answer(standby, path), (200, None), path)
        self.assertFalse(leads(standby))

    def test_it_has_to_be_wanted(self):
        ran = meseta("master", "--port", "0", "--work-dir", self.leader.folder.name)
        self.assertEqual(ran.returncode, 2)
        self.assertIn("another process holds this lock; use --standby", ran.stderr)

    def test_while_nobody_leads_it_says_so(self):
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{self.leader.port}"))
        standby = started(self, Daemon("master", "--standby", beside=agent))
        self.assertEqual(answer(standby, "/state"), (503, None))


if __name__ == "__main__":
    unittest.main()
