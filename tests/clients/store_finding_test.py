"""Agents and commands that find the leader by ZooKeeper or etcd, or in a list."""

import json
import os
import signal
import unittest
from unittest import mock

from cluster import RESOURCES, Daemon, started
from service_case import QUICK_MASTER, ServiceCase, service
from store_case import StoreCase, leader_of
from store_servers import Etcd, ZooKeeper, remove_first_election_entry
from waiting import wait_until


def has_agent(master: Daemon) -> bool:
    return master.page("/metrics/snapshot").get("master/slaves_connected") == 1


def listed(*masters: Daemon) -> str:
    return ",".join(f"127.0.0.1:{master.port}" for master in masters)


class FindingCase(StoreCase, ServiceCase):
    def setUp(self) -> None:
        StoreCase.setUp(self)
        ServiceCase.setUp(self)
        self.masters = self.url

    def agent(self, masters: str, *flags: str) -> Daemon:
        """Its backoff is too long for any test."""
        return started(self, Daemon("agent", *RESOURCES, "--master", masters, "--registration-backoff-factor", "1m", "--log-level", "info",
                                    *flags, log=self.enterContext((self.folder / "agent").open("w"))))

    def hang(self, master: Daemon) -> None:
        """The test ends its lead. A session that is short enough to wait for could end too early on a busy machine."""
        master.process.send_signal(signal.SIGSTOP)
        self.addCleanup(master.process.send_signal, signal.SIGCONT)
        remove_first_election_entry(self.url)

    def two_masters(self) -> tuple[Daemon, Daemon]:
        return leader_of(self.master(*QUICK_MASTER, timeout="5m")), self.master(*QUICK_MASTER, timeout="5m")

    def await_text(self, file: str, text: str, count: int = 1) -> None:
        wait_until(lambda: (self.folder / file).read_text().count(text) >= count)

    def all_leave_a_leader_that_hangs(self, first: Daemon, second: Daemon) -> None:
        self.variables["MESETA_REQUEST_TIMEOUT"] = "1h"
        self.agent(self.masters)
        self.scheduler()
        self.up(service())
        self.start("events")
        self.await_text("log", " SUBSCRIBED ")
        execute = self.start("execute", "--name", "one", "--command", f"echo begun; until [ -e {self.folder}/go ]; do sleep 0.1; done")
        self.await_text("log", "begun\n")
        logs = self.start("logs", "-f", "one")
        self.await_text("log", "begun\n", 2)
        self.hang(first)
        self.meseta("weights", "set", "eng=2")
        wait_until(lambda: has_agent(second))
        self.await_text("log", " SUBSCRIBED ", 2)
        self.up(service(instances=2))
        (self.folder / "go").touch()
        self.assertEqual((execute.wait(60), logs.wait(60)), (0, 0), self.log())
        self.assertNotIn("timed out", self.log())


class EachStore(FindingCase):
    def test_all_leave_a_leader_that_hangs(self) -> None:
        self.all_leave_a_leader_that_hangs(*self.two_masters())

    def test_a_command_says_that_the_store_has_no_master(self) -> None:
        self.assertIn(f"{self.url}: no master is listed there", self.meseta("state", status=2))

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
        master.stop(signal.SIGKILL)  # To end orderly it would wait for the store, for up to a quarter of its timeout.


class OnZooKeeper(EachStore):
    kind = ZooKeeper

    def test_the_password_appears_nowhere(self) -> None:
        self.masters = self.url = self.server.new_url("me:hush-hush")
        master = self.master(*QUICK_MASTER)
        with mock.patch.dict(os.environ, MESETA_MASTER=self.url):
            agent = self.agent(self.url)
        scheduler = self.scheduler()
        self.up(service())
        texts = [self.meseta("execute", "--command", "env"), self.meseta("ps", "--json"),
                 self.meseta("up", "--master", self.url + "x", status=2),
                 *(json.dumps(daemon.page(page)) for daemon in (master, agent) for page in ("/flags", "/state"))]
        self.meseta("down")
        scheduler.terminate()
        scheduler.wait()
        texts += [file.read_text("latin-1") for file in self.folder.rglob("*") if file.is_file()]
        self.assertEqual([text for text in texts if "hush-hush" in text], [])
        self.assertEqual(agent.page("/flags")["flags"]["master"], self.url.replace("me:hush-hush@", ""))


class OnEtcd(EachStore):
    kind = Etcd

    def test_all_leave_a_leader_that_hangs_with_a_list(self) -> None:
        first, second = self.two_masters()
        self.masters = listed(first, second)
        self.all_leave_a_leader_that_hangs(first, second)

    def test_services_go_from_a_list_to_the_url_of_their_cluster_alone(self) -> None:
        self.masters = listed(self.master(*QUICK_MASTER))
        (self.folder / "url").write_text(self.url + "\n")
        self.agent(f"file://{self.folder}/url")
        self.scheduler()
        self.up(service())
        self.url = self.server.new_url()
        leader_of(self.master())
        self.assertIn("does not know these services", self.meseta("up", self.file(service()), "--master", self.url, status=2))
        self.meseta("up", self.file(service()), "--master", f"file://{self.folder}/url")


del EachStore

if __name__ == "__main__":
    unittest.main()
