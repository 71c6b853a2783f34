"""`meseta registry` with ZooKeeper and etcd."""

import itertools
import unittest

from cluster import MESETA, closed_port, started
from identity_test import Program
from master_client import subscribed, with_task
from migrating_test import MesosDaemon
from registry_case import ADMIN, RegistryCase
from releases import Release, for_each_release
from store_case import leader_of
from store_servers import Etcd, ZooKeeper


def store_flags(place: str) -> list[str]:
    return ["--store", place, "--session-timeout", "60s"] if "://" in place else []


class Moves(RegistryCase):
    zookeeper: ZooKeeper
    etcd: Etcd

    @classmethod
    def setUpClass(cls) -> None:
        cls.zookeeper = ZooKeeper()
        cls.addClassCleanup(cls.zookeeper.close)
        cls.etcd = Etcd()
        cls.addClassCleanup(cls.etcd.close)

    def test_a_task_runs_on_through_moves_between_any_two_stores(self) -> None:
        master = Program(self, "master", *ADMIN)
        command = master.command
        self.agent(master)
        framework = with_task(self, master)
        (self.folder / "url").write_text(self.zookeeper.new_url("me:sesame").replace("/test/", "/private/") + "\n")
        work, zookeeper, etcd = master.folder.name, f"file://{self.folder}/url", self.etcd.new_url()
        for number, (old, new) in enumerate(itertools.pairwise((work, zookeeper, etcd, work, etcd, zookeeper, work))):
            self.deny(master, f"user{number}")
            self.assertIn("(1 agent, 1 framework)", self.registry("backup", old, self.file))
            self.refused(f":{master.port}); stop all", "copy", old, new)
            self.refused("masters are running there", "restore", self.file, old, "--replace")
            master.stop()
            if number >= 2:
                self.refused("--replace", "copy", old, new)
            self.assertNotIn("sesame", self.registry("copy", old, new, *["--replace"] * (number >= 2)))
            self.does_not_start("has moved to", *master.command)
            self.refused("has moved to", "backup", old, self.file)
            self.assertIn("1 agent", self.registry("backup", old, self.file, "--moved"))
            master.command = command + store_flags(new)
            master.start()
            self.assertTrue(self.runs(framework, master, "web"))
            self.assert_denied(master, f"user{number}")

    def test_a_master_of_a_store_does_not_fall_back_to_its_folder(self) -> None:
        master = Program(self, "master", *ADMIN)
        command = list(master.command)
        self.deny(master, "first")
        url = self.etcd.new_url()
        self.registry("backup", master.folder.name, self.file)
        self.registry("restore", self.file, url)
        master.restart(*store_flags(url))
        leader_of(master)
        self.assert_denied(master, "first")
        master.stop()
        self.does_not_start(url, *command)
        self.refused(url, "backup", master.folder.name, self.file)

    def test_the_only_master_of_a_mesos_site_follows_its_registry(self) -> None:
        earlier = Program(self, "master")
        subscribed(self, earlier)
        earlier.stop()
        work, url = earlier.folder.name, self.zookeeper.new_url()
        for old, new, store in ((work, url, url), (url, work, "")):
            self.registry("copy", old, new, "--replace")
            master = started(self, MesosDaemon("mesos-master", "--ip=127.0.0.1", f"--zk={url}", "--quorum=1", "--logging_level=ERROR",
                                               beside=earlier))
            self.assertEqual(leader_of(master).page("/flags")["flags"]["store"], store)
            master.stop()

    @for_each_release()
    def test_registries_of_earlier_releases_move_with_their_tasks(self, release: Release) -> None:
        for server in (self.zookeeper, self.etcd):
            master = Program(self, "master", program=release.program)
            self.agent(master, program=release.program)
            framework = self.running(master)
            master.stop()
            url = server.new_url()
            self.assertIn("(1 agent, 1 framework)", self.registry("copy", master.folder.name, url))
            master.restart(*store_flags(url), program=MESETA)
            self.assertTrue(self.runs(framework, master))

    def test_a_missing_source_is_an_error_and_a_missing_target_leaves_the_source_open(self) -> None:
        master = Program(self, "master", *ADMIN)
        self.deny(master, "first")
        master.stop()
        for server in (self.zookeeper, self.etcd):
            self.refused("there is no registry", "backup", server.new_url(), self.file)
            down = f"127.0.0.1:{closed_port(self)}/a"
            self.refused(down, "copy", master.folder.name, f"{server.scheme}://me:sesame@{down}", "--request-timeout", "1s")
        master.start()
        self.assert_denied(master, "first")


if __name__ == "__main__":
    unittest.main()
