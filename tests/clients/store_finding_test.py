"""Agents and commands that find the leader by ZooKeeper or etcd, or in a list."""

import json
import pathlib
import signal
import socket
import subprocess
import tempfile
import unittest

from cluster import MESETA, RESOURCES, Daemon, meseta, started
from store_case import StoreCase, leader_of
from store_servers import Etcd, ZooKeeper
from waiting import wait_until


def has_agent(master: Daemon) -> bool:
    return master.page("/metrics/snapshot").get("master/slaves_connected") == 1


def listed(*masters: Daemon) -> str:
    return ",".join(f"127.0.0.1:{master.port}" for master in masters)


class FindingCase(StoreCase):
    def setUp(self) -> None:
        super().setUp()
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def agent(self, masters: str, *flags: str) -> Daemon:
        """Its backoff is too long for any test."""
        return started(self, Daemon("agent", *RESOURCES, "--master", masters, "--registration-backoff-factor", "1m", "--log-level", "info",
                                    *flags, log=self.enterContext((self.folder / "agent").open("w"))))

    def hang(self, master: Daemon) -> None:
        master.process.send_signal(signal.SIGSTOP)
        self.addCleanup(master.process.send_signal, signal.SIGCONT)

    def await_text(self, file: str, text: str, count: int = 1) -> None:
        wait_until(lambda: (self.folder / file).read_text().count(text) >= count)


class EachStore(FindingCase):
    def test_an_agent_waits_for_the_first_master_and_follows_to_one_that_came_later(self) -> None:
        agent = self.agent(self.url)
        self.await_text("agent", "no master is listed there")
        first = self.master()
        wait_until(lambda: has_agent(first))
        second = self.master("--hostname", "localhost")
        first.stop()
        wait_until(lambda: has_agent(second))
        wait_until(lambda: agent.page("/state")["master_hostname"] == "localhost")
        self.assertEqual(agent.stop(), 0)

    def test_an_agent_keeps_its_leader_while_the_store_is_down(self) -> None:
        master = self.master(timeout="5m")
        agent = self.agent(self.url)
        wait_until(lambda: agent.page("/state")["registered"])
        self.server.stop()
        self.addCleanup(self.server.start)
        self.await_text("agent", self.url + ": ")
        self.assertTrue(has_agent(master))
        self.assertNotIn("reregistered_time", master.page("/slaves")["slaves"][0])


class OnZooKeeper(EachStore):
    kind = ZooKeeper


class OnEtcd(EachStore):
    kind = Etcd


del EachStore

if __name__ == "__main__":
    unittest.main()
