#!/usr/bin/env python3
"""Kills master and agent at random times during launches and updates.

No task may run twice or be lost, and no terminal state may be lost. CRASHES is the number of kills (10).
"""

import collections
import contextlib
import http.client
import os
import random
import signal
import sys
import threading
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, Daemon, started
from framework import Refused

CRASHES = int(os.environ.get("CRASHES", "10"))
NOT_OVER = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")
NEVER_RAN = ("TASK_LOST", "TASK_DROPPED", "TASK_GONE")
GONE = (OSError, http.client.HTTPException, Refused)  # The errors of a framework's calls while the master is down.
PATIENCE = 60  # Seconds.


class Scheduler:
    """Launches one task after the other and records their terminal states."""

    def __init__(self, master, ran, checkpoint=True):
        self.framework = master.framework(failover_timeout=600, checkpoint=checkpoint)
        self.checkpoint = checkpoint
        self.ran = ran  # The file to which each task appends its name.
        self.ends = {}  # The terminal state by task, or None.
        self.undone = []  # Tasks that were terminal and then were not.
        self.tasks_max = 0
        # The lock keeps another thread from asking about a task before its launch has been sent. The master
        # would rightly answer that the task is unknown, and then run it.
        self.launching = threading.Lock()

    def run(self):
        """Runs until `tasks_max` tasks are terminal or the master is down."""
        try:
            self.framework.subscribe()
            for event in self.framework.events():
                self.handle(event)
                if self.done():
                    return
        except GONE:
            pass

    def done(self):
        return len(self.ends) >= self.tasks_max and not self.unfinished()

    def unfinished(self):
        with self.launching:
            return [name for name, end in list(self.ends.items()) if end is None]

    def handle(self, event):
        if event["type"] in ("SUBSCRIBED", "HEARTBEAT"):  # A master that waits for an agent does not answer yet.
            self.reconcile(self.unfinished())
        elif event["type"] == "OFFERS":
            for offer in event["offers"]["offers"]:
                if len(self.ends) < self.tasks_max:
                    number = len(self.ends)
                    name = f"t{number}"
                    with self.launching:
                        self.ends[name] = None
                        self.framework.launch(
                            offer, name, f"echo {name} >> {self.ran}; sleep 0.{number % 3}")
        elif event["type"] == "UPDATE":
            status = event["update"]["status"]
            name = status["task_id"]["value"]
            if status["state"] not in NOT_OVER:
                self.ends[name] = self.ends[name] or status
            elif self.ends[name] and "uuid" not in status:  # Updates can be repeated.
                self.undone.append(name)
            self.framework.acknowledge(status)

    def reconcile(self, names):
        tasks = [{"task_id": {"value": name}} for name in names]
        if tasks:
            self.framework.call("RECONCILE", reconcile={"tasks": tasks})

    def check(self, test):
        with open(self.ran, encoding="utf-8") as file:
            times = collections.Counter(file.read().split())
        test.assertEqual(self.undone, [])
        finished = 0
        for name, end in self.ends.items():
            test.assertIn(end["state"], ("TASK_FINISHED", *NEVER_RAN), end)
            over = end["state"] == "TASK_FINISHED"
            finished += over
            if over or self.checkpoint:
                test.assertEqual(times[name], int(over), end)
            else:  # No process knows its last state any more.
                test.assertLessEqual(times[name], 1, end)
        test.assertGreater(finished, len(self.ends) / 10)


class Crashes(unittest.TestCase):
    def test_of_master_and_agent_at_once(self):
        choices = random.Random(1)
        cluster = started(self, Cluster("--allocation-interval", "10ms", "--heartbeat-interval", "1s",
                                        "--agent-reregister-timeout", "20s"))
        scheduler = Scheduler(cluster, os.path.join(cluster.folder.name, "ran"))
        for _ in range(CRASHES):
            scheduler.tasks_max += 5
            thread = threading.Thread(target=scheduler.run)
            thread.start()
            thread.join(choices.uniform(0, 0.4))
            cluster.stop(signal.SIGKILL)
            thread.join()
            if scheduler.framework.stream:  # The first crash can come before the subscription.
                scheduler.framework.disconnect()
            cluster.start()
        scheduler.run()
        scheduler.framework.disconnect()
        self.assertEqual(len(scheduler.ends), CRASHES * 5)
        scheduler.check(self)


class Apart(unittest.TestCase):
    """Master and agent restart one at a time while the other one keeps running."""

    def setUp(self):
        self.over = False
        self.threads = []
        self.addCleanup(self.join)  # After the daemons have stopped, which ends the streams.
        # An agent that crashes before it has stored its first id is awaited for this time, and so long
        # nothing is said about tasks that may be there.
        self.master = started(self, Daemon("master", "--allocation-interval", "10ms",
                                           "--agent-reregister-timeout", "20s"))
        self.agent = started(self, Daemon(
            "agent", "--master", f"127.0.0.1:{self.master.port}", *RESOURCES,
            "--registration-backoff-factor", "5ms"))

    def join(self):
        self.over = True
        for thread in self.threads:
            thread.join()

    def scheduler(self, name, **info):
        """Runs a scheduler that continues after crashes of the master."""
        scheduler = Scheduler(self.master, os.path.join(self.agent.folder.name, name), **info)

        def serve():
            while not self.over:
                scheduler.run()
                if scheduler.framework.stream:
                    scheduler.framework.disconnect()
                time.sleep(0.01)

        thread = threading.Thread(target=serve)
        thread.start()
        self.threads.append(thread)
        return scheduler

    def crash(self, choices):
        daemons = choices.choice(((self.master,), (self.agent,), (self.master, self.agent)))
        for daemon in daemons:
            daemon.stop(signal.SIGKILL)
            time.sleep(choices.choice((0, choices.uniform(0, 0.05))))
        for daemon in choices.sample(daemons, len(daemons)):
            daemon.start()

    def test_of_either_or_both(self):
        choices = random.Random(1)
        schedulers = [self.scheduler("kept"), self.scheduler("lost", checkpoint=False)]
        for _ in range(CRASHES):
            for scheduler in schedulers:
                scheduler.tasks_max = len(scheduler.ends) + 10
            time.sleep(choices.uniform(0, 0.3))
            self.crash(choices)
        end = time.monotonic() + PATIENCE
        while not all(scheduler.done() for scheduler in schedulers) and time.monotonic() < end:
            time.sleep(0.2)
            for scheduler in schedulers:  # Unknown states may be known now.
                with contextlib.suppress(*GONE):
                    scheduler.reconcile(scheduler.unfinished())
        self.join()
        for scheduler in schedulers:
            scheduler.check(self)


if __name__ == "__main__":
    unittest.main()
