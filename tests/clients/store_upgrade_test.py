"""A cluster of a release goes on under this program, with its registry in ZooKeeper or etcd."""

import unittest

import upgrade_test
from store_servers import Etcd, StoreServer, ZooKeeper


class OnZooKeeper(upgrade_test.InFolder):
    kind: type[StoreServer] = ZooKeeper

    def store(self) -> str:
        server = self.kind()
        self.addCleanup(server.close)
        return server.new_url()


class OnEtcd(OnZooKeeper):
    kind = Etcd


if __name__ == "__main__":
    unittest.main()
