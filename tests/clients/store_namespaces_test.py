#!/usr/bin/env python3
"""Namespaces fail over with their master, in a shared folder, in ZooKeeper and in etcd."""

import pathlib
import signal
import unittest

from cluster import Daemon
from hosted_case import SECRET, HostedCase
from service_case import service
from store_servers import Etcd, StoreServer, ZooKeeper


class InFolder(HostedCase):
    def pair(self, *flags: str) -> list[Daemon]:
        first = self.master("--standby", *flags)
        return [first, self.master("--standby", *flags, beside=first)]

    def test_the_next_leader_completes_an_update(self) -> None:
        (self.folder / "key").touch(0o600)
        (self.folder / "key").write_text("k" * 32)
        masters = self.pair("--secrets-key", str(self.folder / "key"))
        self.join(*masters)
        health = {"command": f"test -e {self.folder}/$MESOS_EXECUTOR_ID", "interval": "100ms", "grace": "5m"}
        for number in range(1, 5):
            (self.folder / f"web.{number}").touch()
        self.call("/shop/up", self.with_secret(instances=3, health=health))
        self.settled()
        restart = {"services": ["web"], "request_id": "once"}
        answer, framework = self.call("/shop/restart", restart), self.shown("framework_id")
        self.until(lambda: "web.5" in self.running())
        self.call("/other/up", self.stack(service(instances=0)))
        self.cluster.stop(signal.SIGKILL)

        self.follow(*masters)
        self.assertEqual(self.shown("services", "other")[0]["name"], "web")
        self.assertEqual(self.call("/shop/restart", restart), {"lines": answer["lines"]})
        self.assertEqual(self.shown("services")[0]["state"], "updating")
        for number in (5, 6):
            (self.folder / f"web.{number}").touch()
        self.assertEqual((self.settled()["version"], self.shown("framework_id")), (2, framework))
        self.assertEqual(self.running(), ["web.4", "web.5", "web.6"])
        self.assertEqual(self.newest_output(), SECRET)

    def test_several_masters_without_a_key_refuse_secrets(self) -> None:
        self.follow(*self.pair())
        self.refused(400, "'web' has secrets, which cannot be encrypted", "/shop/up", self.with_secret())
        self.assertEqual(self.call("")["namespaces"], [])
        self.call("/shop/up", self.stack(service(agent_secrets={"TOKEN": "token"})))
        self.refused(400, "--secrets-key", "/shop/up", self.with_secret())


class EachServer(InFolder):
    kind: type[StoreServer]
    server: StoreServer

    @classmethod
    def setUpClass(cls) -> None:
        cls.server = cls.kind()
        cls.addClassCleanup(cls.server.close)

    def pair(self, *flags: str) -> list[Daemon]:
        url = self.server.new_url()
        return [self.master("--store", url, "--session-timeout", "10s", *flags) for _ in range(2)]

    def test_namespaces_move_with_the_registry(self) -> None:
        self.join(self.master())
        self.call("/shop/up", self.with_secret())
        self.settled()
        url, work = self.server.new_url(), pathlib.Path(self.cluster.folder.name)
        self.cluster.command += ["--store", url, "--secrets-key", str(work / "secrets.key")]
        self.while_stopped(lambda: self.meseta("registry", "copy", str(work), url))
        self.call("/shop/scale", {"services": [{"name": "web", "instances": 2}]})
        self.assertEqual(self.newest_output(), SECRET)
        self.assertEqual(self.running(), ["web.1", "web.2"])


class OnZooKeeper(EachServer):
    kind = ZooKeeper


class OnEtcd(EachServer):
    kind = Etcd


del EachServer

if __name__ == "__main__":
    unittest.main()
