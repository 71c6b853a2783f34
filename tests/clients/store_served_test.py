#!/usr/bin/env python3
"""Simulated masters announce themselves in a real ZooKeeper."""

import contextlib
import importlib
import importlib.util
import json
import unittest

from cluster import meseta, started
from mesos_go import go_program
from served import SMALL, Served
from store_servers import ZooKeeper, need_package
from waiting import PATIENCE, wait_until

THREE_MASTERS = SMALL + "policy: {masters: 3}\nexternal: {real_addresses: true}\n"
EXAMPLE = "scenarios/examples/external.yaml"


class Announced(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        need_package(importlib.util.find_spec("kazoo"), "python3-kazoo")
        cls.server = cls.enterClassContext(contextlib.closing(ZooKeeper()))
        cls.client = importlib.import_module("kazoo.client").KazooClient(f"127.0.0.1:{cls.server.port}", timeout=PATIENCE)
        cls.client.start(PATIENCE)
        cls.addClassCleanup(cls.client.stop)

    def setUp(self) -> None:
        self.url = self.server.new_url()
        self.path = "/" + self.url.split("/", 3)[3]

    def pids(self) -> list[str]:
        with contextlib.suppress(importlib.import_module("kazoo.exceptions").NoNodeError):
            names = sorted(name for name in self.client.get_children(self.path) if name.startswith("json.info_"))
            return [json.loads(self.client.get(f"{self.path}/{name}")[0])["pid"] for name in names]
        return []

    def test_the_first_node_is_that_of_the_leader(self) -> None:
        served = started(self, Served(THREE_MASTERS, "--zk", self.url, "--speed", "50"))
        first = wait_until(served.leaders)[0]
        self.assertEqual((self.pids()[0], set(self.pids())), (first, {f"master@127.0.0.1:{port}" for port in served.ports}))
        self.assertIn("another cluster", meseta("serve", served.scenario, "--port", "0", "--zk", self.url).stderr)
        served.run("fault", "crash", "--masters", "leader")
        second = wait_until(lambda: served.leaders()[1:])[0]
        wait_until(lambda: len(pids := self.pids()) == 2 and pids[0] == second and first not in pids)
        self.assertIn("127.1.0.1", meseta("agents", "--master", self.url).stdout)
        self.assertEqual((served.stop(), self.pids()), (0, []))

    def test_mesos_go_follows_the_leader_under_check_and_no_node_stays(self) -> None:
        done = meseta("check", EXAMPLE, "--seeds", "1", "--faults", "none", "--repeat", "0", "--settle", "3s", "--json",
                      "--set", "external.real_addresses=true", "--set", "faults=[{at: 1m, kind: crash, master: leader, for: 1m}]",
                      "--zk", self.url, "--", go_program("tests/clients/mesos_go_workers.go"), "-logtostderr", "-master", "{zk}")
        self.assertEqual(done.returncode, 0, done)
        self.assertEqual(json.loads(done.stdout)["tasks"], 4)
        self.assertEqual(self.client.get_children(self.path), [])

    def test_bad_flags_are_refused(self) -> None:
        for words, why in ((["--", "true", "{zk}"], "needs a ZooKeeper"), (["--zk", self.url, "--", "true"], "has no {zk}"),
                           (["--zk", "etcd://a:1/b", "--", "true", "{zk}"], "expected zk://"),
                           (["--zk", "zk://a:hidden@a:1/b", "--", "true", "{zk}"], "do not log in")):
            done = meseta("check", EXAMPLE, *words)
            self.assertEqual(done.returncode, 2)
            self.assertIn(why, done.stderr)
            self.assertNotIn("hidden", done.stderr)


if __name__ == "__main__":
    unittest.main()
