#!/usr/bin/env python3
"""Tests full, read-only and damaged disks of masters and agents without a reserve: there is an error, and nothing is lost."""

import os
import shutil
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, meseta, started
from disk import Disk, alone
from framework import Refused
from waiting import attempts, wait_until


def setUpModule():
    alone()


class Disks(unittest.TestCase):
    def setUp(self):
        self.disk = Disk()
        self.addCleanup(self.disk.close)
        self.elsewhere = tempfile.TemporaryDirectory()
        self.addCleanup(self.elsewhere.cleanup)
        self.log = open(os.path.join(self.elsewhere.name, "log"), "w+", encoding="utf-8")
        self.addCleanup(self.log.close)

    def start(self, master_disk=None, agent_disk=None):
        self.master = started(self, Daemon("master", "--disk-reserve=0B", disk=master_disk, log=self.log))
        self.agent = started(self, Daemon(
            "agent", "--master", f"127.0.0.1:{self.master.port}", *RESOURCES,
            "--registration-backoff-factor", "100ms", "--disk-reserve=0B", disk=agent_disk, log=self.log))

    def subscribed(self, **info):
        """Subscribes as soon as there is a leader that can store it."""
        framework = self.master.framework(**{"failover_timeout": 60, "checkpoint": True, **info})
        for _ in attempts("a subscription"):
            try:
                framework.subscribe()
                framework.next("SUBSCRIBED")
                self.addCleanup(framework.disconnect)
                return framework
            except (OSError, Refused, StopIteration):
                pass

    def launched(self, framework, name):
        """Runs a task that exits with 7 when the returned file exists."""
        end = os.path.join(self.elsewhere.name, name)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, name, f"while [ -d {self.elsewhere.name} -a ! -e {end} ]; do sleep 0.05; done; exit 7")
        framework.state_of(name, "TASK_RUNNING")
        return end

    def told(self, *words):
        """Waits for a line in the log that contains all of these texts."""
        for _ in attempts(f"a line with {words} in the log"):
            with open(self.log.name, encoding="utf-8") as log:
                if any(all(word in line for word in words) for line in log):
                    return

    def check_end(self, framework, name):
        status = framework.state_of(name, "TASK_FAILED", "TASK_LOST", "TASK_GONE")
        self.assertEqual(status["message"], "Command exited with status 7")

    def refusal(self, daemon):
        """The error at the start."""
        ran = meseta(*daemon.command[1:], "--port", "0")
        self.assertEqual(ran.returncode, 2, ran.stderr)
        return ran.stderr

    def test_a_master_without_room_resigns_until_there_is_some(self):
        self.start(master_disk=self.disk.folder)
        framework = self.subscribed()
        end = self.launched(framework, "runs")
        self.disk.fill()
        late = self.master.framework(name="late")
        late.subscribe()
        self.told("records_not_stored", "registry.db", "full")
        self.told("master_resigned")
        self.assertIsNone(next(late.events(), None))  # Its subscription was never confirmed.
        late.disconnect()
        open(end, "w", encoding="utf-8").close()
        self.disk.make_room()
        self.check_end(self.subscribed(**framework.info), "runs")
        self.subscribed(name="late")

    def test_how_a_task_ends_on_a_full_disk_is_told_when_there_is_room(self):
        for crash in (False, True):
            with self.subTest(crash=crash):
                self.start(agent_disk=self.disk.folder)
                framework = self.subscribed()
                end = self.launched(framework, "runs")
                self.disk.fill()
                open(end, "w", encoding="utf-8").close()
                self.told("records_not_stored", self.agent.folder.name, "full")
                wait_until(lambda: "checkpoint cannot be written" in self.master.page("/slaves")["slaves"][0].get("degraded", ""))
                if crash:
                    self.agent.stop(signal.SIGKILL)
                    self.assertIn("full", self.refusal(self.agent))
                self.disk.make_room()
                if crash:
                    self.agent.start()
                self.check_end(framework, "runs")
                os.unlink(end)

    def test_a_task_that_finds_no_room_fails(self):
        self.start(agent_disk=self.disk.folder)
        framework = self.subscribed(checkpoint=False)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        wait_until(lambda: self.agent.page("/state")["registered"])  # It launches no tasks before its id is stored.
        self.disk.fill()
        framework.launch(offer, "late", "true")
        self.assertIn("No space left", framework.state_of("late", "TASK_FAILED", "TASK_FINISHED")["message"])

    def test_a_daemon_that_cannot_write_or_read_does_not_start_and_loses_nothing(self):
        self.start(self.disk.folder, self.disk.folder)
        framework = self.subscribed()
        framework.next("OFFERS")
        agents = self.master.page("/slaves")["slaves"]
        self.agent.stop()
        self.master.stop()
        for daemon, name in ((self.agent, "agents/0/checkpoint.db"), (self.master, "registry.db")):
            database = os.path.join(daemon.folder.name, name)
            self.disk.allow("ro")
            self.assertIn("Read-only file system", self.refusal(daemon))
            self.disk.allow("rw")
            whole = shutil.copy(database, self.elsewhere.name)
            for offset, why in ((0, "not a database"), (4096, "malformed")):
                with open(database, "r+b") as file:
                    file.seek(offset)
                    file.write(b"x" * 4096)
                self.assertRegex(self.refusal(daemon), f"{name}: .*{why}")
                shutil.copy(whole, database)
        self.master.start()
        self.agent.start()
        again = self.subscribed(**framework.info)
        again.next("OFFERS")
        self.assertEqual([agent["id"] for agent in self.master.page("/slaves")["slaves"]],
                         [agent["id"] for agent in agents])


if __name__ == "__main__":
    unittest.main()
