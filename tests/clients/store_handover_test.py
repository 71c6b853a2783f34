"""A leader that is of no use hands over. Masters and the store are on one computer, and agents on another."""

import contextlib
import http.client
import json
import pathlib
import signal
import subprocess
import unittest

from cluster import RESOURCES, Daemon, started
from master_client import MasterClient, call_of, credentials, quota, with_task
from masters_case import MastersCase, body_of, is_leader, is_ready
from renewal_case import Authority, await_line, log_of, metric, renew, tls_flags
from store_servers import Etcd, ZooKeeper
from two_computers import HOST_IP, Network, make_computers, need
from waiting import wait_until

PUBLIC = ("--ip", "0.0.0.0", "--hostname", HOST_IP, "--insecure", "--agent-ping-timeout", "1s", "--max-agent-ping-timeouts", "3")
COMPUTERS: list[Network] = []


def setUpModule() -> None:
    need("nft", "openssl")
    COMPUTERS.extend(make_computers())


def reported(master: Daemon, key: str) -> list[object]:
    return sorted(one[key] for one in json.loads(body_of(master, "/masters"))["masters"])


class EachStore(MastersCase):
    def drop(self, packets: str) -> None:
        self.addCleanup(COMPUTERS[0].run, "nft flush ruleset")
        COMPUTERS[0].run(f"nft 'table ip cut {{ chain in {{ type filter hook input priority 0; {packets} drop; }}; }}'")

    def cut_off(self, *masters: Daemon) -> None:
        self.drop(f"iifname public tcp dport {{ {', '.join(str(master.port) for master in masters)} }}")

    def start_agents(self) -> None:
        addresses = ",".join(f"{HOST_IP}:{master.port}" for master in self.masters)
        with COMPUTERS[1].entered():
            for _ in range(2):
                started(self, Daemon("agent", *RESOURCES, "--master", addresses, "--master-silence-timeout", "3s"))
        wait_until(lambda: metric(self.masters[0], "master/slaves_active") == 2)

    def logged(self, event: str) -> list[int]:
        return [log_of(master).count(f" {event} ") for master in self.masters]

    def test_the_master_that_agents_reach_takes_over_and_none_is_marked(self) -> None:
        first, second, third = (self.master(*PUBLIC) for _ in range(3))
        self.start_agents()
        with_task(self, first)
        self.cut_off(first, second)
        wait_until(lambda: metric(third, "master/slaves_active") == 2 and metric(third, "master/tasks_running") == 1)
        await_line(first, "handing_over", "agents")
        self.assertEqual(self.logged("agent_unreachable"), [0, 0, 0])
        self.assertEqual(self.logged("master_elected"), [1, 0, 1])

    def send(self, master: Daemon, method: str, path: str, body: object) -> http.client.HTTPConnection:
        connection = self.enterContext(contextlib.closing(MasterClient(master).connect()))
        connection.request(method, path, json.dumps(body), {"Content-Type": "application/json"})
        return connection

    def fail_long_writes(self, master: Daemon) -> None:
        del master
        self.drop(f"tcp dport {self.server.port} meta length > 8000")

    def test_a_leader_that_cannot_save_a_setting_hands_over(self) -> None:
        first, second = self.master(timeout="4s"), self.master(timeout="60s")
        wait_until(lambda: len(reported(first, "role")) == 2)
        self.fail_long_writes(first)
        connection = self.send(first, "PUT", "/whitelist", [f"agent-{number}" for number in range(2000)])
        wait_until(lambda: is_leader(second))
        self.assertIn(connection.getresponse().status, (500, 503))


class EachElection(EachStore):
    """ZooKeeper and etcd have the same election, and only carry what the masters report. So one of them is enough here."""

    def test_agents_that_reach_no_master_are_marked(self) -> None:
        first, second = (self.master(*PUBLIC) for _ in range(2))
        self.start_agents()
        self.cut_off(first, second)
        wait_until(lambda: metric(first, "master/slaves_unreachable") == 2)
        self.assertEqual(self.logged("master_elected"), [1, 0])

    def test_a_leader_with_an_ended_certificate_leads_until_a_standby_has_a_valid_one(self) -> None:
        authority = Authority(self.folder / "authority")
        files = [authority.issue(name, ends=-60) for name in "abc"]
        first, _, third = (self.master(*tls_flags(one), timeout="20s") for one in files)
        wait_until(lambda: reported(first, "certificate_ended") == [True] * 3)
        self.assertTrue(is_leader(first))
        renew(files[2], authority.issue("valid"))
        third.process.send_signal(signal.SIGHUP)
        wait_until(lambda: is_leader(third) and is_ready(first))
        await_line(first, "handing_over", "certificate")
        self.assertEqual(self.logged("master_elected")[::2], [1, 1])


class InFolder(EachElection):
    def disturb(self, master: Daemon, fault: str) -> None:
        """Its writes to the registry."""
        need("strace")
        tracer = self.enterContext(subprocess.Popen(
            ["strace", "-fqq", "-o/dev/null", f"-p{master.process.pid}", f"-P{master.folder.name}/registry.db-wal",
             "-etrace=pwrite64", f"-einject=pwrite64:{fault}"]))
        self.addCleanup(tracer.kill)
        threads = pathlib.Path(f"/proc/{master.process.pid}/task")
        wait_until(lambda: all("TracerPid:\t0" not in status.read_text() for status in threads.glob("*/status")))

    def fail_long_writes(self, master: Daemon) -> None:
        self.disturb(master, "error=EIO")

    def test_a_leader_whose_write_hangs_stands_by(self) -> None:
        first, second = self.master(timeout="3s"), self.master(timeout="60s")
        self.disturb(first, "delay_enter=600s")
        connection = self.send(first, "POST", "/api/v1", call_of("UPDATE_QUOTA", quota_configs=[quota("eng", limits=1)]))
        wait_until(lambda: is_leader(second) and is_ready(first))
        self.assertEqual(connection.getresponse().status, 503)
        self.assertEqual(reported(second, "can_write"), [False, True])
        MasterClient(second).change("UPDATE_QUOTA", quota_configs=[quota("eng", limits=2)])

    def test_a_standby_counts_each_agent_once_and_only_with_its_credential(self) -> None:
        first, second = (self.master(*credentials("agent"), "--authenticate-agents", timeout="60s") for _ in range(2))

        def ask() -> list[object]:
            for principal, process in (("", "a"), ("stranger", "b"), ("agent", ""), ("agent", "c"), ("agent", "c"), ("agent", "d")):
                MasterClient(second, principal).send("GET", f"/peer?probe=1&version=10&process={process}")
            return reported(first, "agents_asking")

        wait_until(lambda: ask() == [0, 2])
        wait_until(lambda: reported(first, "agents_asking") == [0, 0])


class OnZooKeeper(EachStore):
    kind = ZooKeeper


class OnEtcd(EachElection):
    kind = Etcd


del EachStore, EachElection

if __name__ == "__main__":
    unittest.main()
