"""Test cases with masters on ZooKeeper or etcd. A class has one server, and each test a path of its own."""

import unittest
from typing import IO

from cluster import Daemon, leads, started
from store_servers import StoreServer
from waiting import wait_until


class StoreCase(unittest.TestCase):
    kind: type[StoreServer]
    server: StoreServer

    @classmethod
    def setUpClass(cls) -> None:
        cls.server = cls.kind()
        cls.addClassCleanup(cls.server.close)

    def setUp(self) -> None:
        self.url = self.server.new_url()

    def master(self, *flags: str, timeout: str = "30s", log: IO[str] | None = None) -> Daemon:
        """A short timeout can end by itself on a busy machine, so only tests that wait for it have one."""
        return started(self, Daemon("master", "--store", self.url, "--session-timeout", timeout, *flags, log=log))


def leader_of(*masters: Daemon) -> Daemon:
    return wait_until(lambda: next((master for master in masters if leads(master)), None))
