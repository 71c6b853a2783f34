#!/usr/bin/env python3
"""Three masters and two agents go through one failure after the other, while the same two tasks run on."""

import glob
import os
import shutil
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, leads, started, wait_until

TASKS = ("first", "second")
# Each start adds a line to the task's output.
COMMAND = "echo started; sleep 1000"


def agents(master):
    return sum(agent["active"] for agent in master.page("/slaves")["slaves"])


class Survival(unittest.TestCase):
    def setUp(self):
        flags = ("--standby", "--leader-timeout", "3s")
        first = started(self, Daemon("master", *flags))
        self.masters = [first] + [started(self, Daemon("master", *flags, beside=first))
                                  for _ in range(2)]
        self.work = first.folder.name
        addresses = ",".join(f"127.0.0.1:{master.port}" for master in self.masters)
        # Their tasks end soon after the test.
        self.agents = [started(self, Daemon("agent", "--master", addresses, "--recovery-timeout",
                                            "60secs", "--master-silence-timeout", "6s", *RESOURCES)) for _ in TASKS]
        wait_until(lambda: agents(first) == len(TASKS))
        self.framework = first.framework(failover_timeout=600, checkpoint=True)
        self.framework.subscribe()
        self.framework.next("SUBSCRIBED")
        offers = []
        while len(offers) < len(TASKS):
            offers += self.framework.next("OFFERS")["offers"]["offers"]
        for name, offer in zip(TASKS, offers):
            self.framework.launch(offer, name, COMMAND, refuse_seconds=3600)
            self.framework.state_of(name, "TASK_RUNNING")
        wait_until(lambda: all(any(agent.output(name) for agent in self.agents) for name in TASKS))
        self.framework.disconnect()

    def leader(self, *hanging):
        """Waits until one of the other masters leads."""
        leading = []

        def one_leads():
            leading[:] = [master for master in self.masters
                          if master not in hanging and master.process.poll() is None and leads(master)]
            return leading

        wait_until(one_leads)
        return leading[0]

    def check(self, *hanging):
        """The framework subscribes again with its id, and both tasks are still running."""
        leader = self.leader(*hanging)
        wait_until(lambda: agents(leader) == len(TASKS))
        framework = self.framework
        framework.address = ("127.0.0.1", leader.port)
        known = framework.info["id"]
        framework.subscribe()
        self.assertEqual(framework.next("SUBSCRIBED")["subscribed"]["framework_id"], known)
        for name in TASKS:
            status = framework.reconciled(name)
            self.assertEqual((status["task_id"]["value"], status["state"]), (name, "TASK_RUNNING"))
        framework.disconnect()
        outputs = sorted(agent.output(name) for agent in self.agents for name in TASKS
                         if agent.output(name))
        self.assertEqual(outputs, ["started\n"] * len(TASKS))

    def stop_masters(self):
        for master in self.masters:
            master.stop()

    def registry(self):
        return glob.glob(os.path.join(self.work, "registry*.db*"))

    def lose_registry(self):
        self.stop_masters()
        for path in self.registry():
            os.remove(path)

    def start_masters(self):
        for master in self.masters:
            master.start()

    def test_no_task_is_lost_or_started_again(self):
        with self.subTest("the leader is killed"):
            killed = self.leader()
            killed.stop(signal.SIGKILL)
            self.check()
            killed.start()
        with self.subTest("the leader hangs, and goes on later"):
            hanging = self.leader()
            self.addCleanup(hanging.process.send_signal, signal.SIGCONT)
            hanging.process.send_signal(signal.SIGSTOP)
            self.check(hanging)
            hanging.process.send_signal(signal.SIGCONT)
            wait_until(lambda: not leads(hanging))
            self.check()
        with self.subTest("the agents are killed"):
            for agent in self.agents:
                agent.stop(signal.SIGKILL)
                agent.start()
            self.check()
        with tempfile.TemporaryDirectory() as backup:
            self.stop_masters()
            for path in self.registry():
                shutil.copy(path, backup)
            self.start_masters()
            self.check()
            with self.subTest("the registry is lost"):
                self.lose_registry()
                self.start_masters()
                self.check()
            with self.subTest("the registry is restored from an old backup"):
                self.lose_registry()
                for name in os.listdir(backup):
                    shutil.copy(os.path.join(backup, name), self.work)
                self.start_masters()
                self.check()
        with self.subTest("an agent of another cluster comes by mistake"):
            other = started(self, Daemon("master"))
            log = self.enterContext(tempfile.TemporaryFile("a+", encoding="utf-8"))
            stranger = started(self, Daemon("agent", "--master", f"127.0.0.1:{other.port}",
                                            "--logging-level=warning", *RESOURCES, log=log))
            # The master lists an agent before the agent has stored to which cluster it belongs.
            wait_until(lambda: stranger.page("/metrics/snapshot")["slave/registered"])
            stranger.stop()
            at = stranger.command.index("--master") + 1
            stranger.command[at] = f"127.0.0.1:{self.leader().port}"
            stranger.start()
            wait_until(lambda: log.seek(0) == 0 and "agent_refused" in log.read())
            self.check()


if __name__ == "__main__":
    unittest.main()
