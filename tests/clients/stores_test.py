"""Masters that keep election and registry in ZooKeeper or etcd."""

import os
import pathlib
import signal
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import IO

from cluster import RESOURCES, Daemon, closed_port, free_port, leads, meseta, started
from master_client import MasterClient, credentials, quota, with_task
from store_case import StoreCase, leader_of
from store_servers import Etcd, ZooKeeper
from two_computers import LIBC, checked
from waiting import wait_until

PTRACE_SEIZE, PTRACE_INTERRUPT = 0x4206, 0x4207


def can_trace_a_child() -> bool:
    with subprocess.Popen(["sleep", "600"]) as child:
        is_traced = LIBC.ptrace(PTRACE_SEIZE, child.pid, None, None) == 0
        child.kill()
    return is_traced


def refusal(folder: str, *flags: str) -> str:
    ended = meseta("master", "--work-dir", folder, "--port", str(free_port()), *flags)
    assert ended.returncode == 2, ended
    return ended.stderr


def text_of(log: IO[str]) -> str:
    """A seek would also move the place at which the daemons write."""
    return os.pread(log.fileno(), os.fstat(log.fileno()).st_size, 0).decode()


def cluster_of(master: Daemon) -> str:
    file = pathlib.Path(master.folder.name, "cluster")
    wait_until(file.exists)
    return file.read_text().split()[0]


def has_running_task(master: Daemon) -> bool:
    return master.page("/metrics/snapshot").get("master/tasks_running") == 1


class EachStore(StoreCase):
    def with_agent_and_task(self, *masters: Daemon) -> None:
        leader = leader_of(*masters)
        started(self, Daemon("agent", *RESOURCES, "--master", ",".join(f"127.0.0.1:{master.port}" for master in masters)))
        with_task(self, leader)

    def test_the_next_leader_has_tasks_quotas_acls_and_the_whitelist(self) -> None:
        flags = (*credentials("admin"), "--acl-admins", "admin")
        first, second = leader_of(self.master(*flags)), self.master(*flags)
        self.with_agent_and_task(first, second)
        wait_until(lambda: MasterClient(second).send("GET", "/state").status == 307)
        api = MasterClient(first, "admin")
        api.change("UPDATE_QUOTA", quota_configs=[quota("eng", limits=1)])
        settings = {"/whitelist": ["a"], "/acls": {"permissive": True, "run_tasks": [
            {"principals": {"type": "ANY"}, "users": {"type": "NONE"}}]}}
        for path, value in settings.items():
            self.assertEqual(api.send("PUT", path, value).status, 200)
        quotas = api.get("GET_QUOTA")
        self.assertEqual(first.stop(), 0)
        api = MasterClient(leader_of(second), "admin")
        self.assertEqual({path: api.page(path) for path in settings}, settings)
        self.assertEqual(api.get("GET_QUOTA"), quotas)
        wait_until(lambda: has_running_task(second))
        self.assertEqual(list(pathlib.Path(second.folder.name).glob("registry*")), [])

    def test_a_leader_that_hangs_is_replaced_and_then_stands_by(self) -> None:
        first = leader_of(self.master(timeout="3s"))
        second = self.master()
        first.process.send_signal(signal.SIGSTOP)
        self.addCleanup(first.process.send_signal, signal.SIGCONT)
        leader_of(second)
        first.process.send_signal(signal.SIGCONT)
        self.assertNotEqual(MasterClient(first).call("UPDATE_QUOTA", quota_configs=[quota("eng", limits=1)]).status, 200)
        wait_until(lambda: MasterClient(first).send("GET", "/state").status == 307)
        second.stop()
        leader_of(first)

    def test_a_leader_whose_main_thread_hangs_leaves_although_its_client_runs(self) -> None:
        if not can_trace_a_child():
            self.skipTest("needs ptrace (optional)")
        first = leader_of(self.master(timeout="3s"))
        second = self.master()
        checked(LIBC.ptrace(PTRACE_SEIZE, first.process.pid, None, None))
        self.addCleanup(first.stop, signal.SIGKILL)
        checked(LIBC.ptrace(PTRACE_INTERRUPT, first.process.pid, None, None))
        os.waitpid(first.process.pid, 0)
        leader_of(second)

    def test_a_restart_of_the_store_deposes_nobody(self) -> None:
        master = leader_of(self.master(timeout="60s"))
        elected = master.page("/state")["elected_time"]
        self.server.stop()
        connection = MasterClient(master).connect()
        self.addCleanup(connection.close)
        connection.request("PUT", "/weights", '[{"role": "eng", "weight": 2}]')
        self.server.start()
        self.assertEqual(connection.getresponse().status, 200)
        self.assertEqual(master.page("/state")["elected_time"], elected)

    def test_without_the_store_masters_say_why_none_leads_and_an_empty_one_keeps_the_cluster(self) -> None:
        log = self.enterContext(tempfile.TemporaryFile("a+"))
        first, second = leader_of(self.master()), self.master(timeout="3s", log=log)
        self.with_agent_and_task(first, second)
        cluster = cluster_of(second)
        self.server.stop()
        first.stop(signal.SIGKILL)
        wait_until(lambda: self.url.encode() in MasterClient(second).send("GET", "/state").body)
        self.assertFalse(leads(second))
        self.server.wipe()
        wait_until(lambda: has_running_task(second))
        self.assertEqual(cluster_of(second), cluster)
        self.assertRegex(text_of(log), "(?s)store_unavailable.*registry_lost")

    def test_a_master_refuses_the_path_of_another_cluster_and_an_empty_one(self) -> None:
        master = leader_of(self.master())
        cluster = cluster_of(master)
        master.stop()
        self.url = self.server.new_url()
        self.assertIn(f"--cluster-id {cluster}", refusal(master.folder.name, "--store", self.url))
        other = cluster_of(self.master())
        self.assertIn(f"belongs to the cluster {other}", refusal(master.folder.name, "--store", self.url))

    def test_a_registry_in_the_work_folder_is_not_left_behind(self) -> None:
        master = started(self, Daemon("master"))
        master.stop()
        self.assertIn("meseta registry copy", refusal(master.folder.name, "--store", self.url))


class OnZooKeeper(EachStore):
    kind = ZooKeeper

    def test_the_login_counts_although_the_first_server_refuses_the_connection(self) -> None:
        """The refusal must come before the login, so it takes many attempts."""
        self.url = self.server.new_url("user:password")
        master = leader_of(self.master())
        MasterClient(master).change("UPDATE_QUOTA", quota_configs=[quota("eng", limits=1)])
        url = self.url.replace("@", f"@127.0.0.1:{closed_port(self)},")
        with ThreadPoolExecutor(4) as pool:
            backups = pool.map(lambda n: meseta("registry", "backup", url, f"{master.folder.name}/backup{n}"), range(40))
        self.assertEqual({backup.stderr for backup in backups}, {""})


class OnEtcd(EachStore):
    kind = Etcd


del EachStore, StoreCase

if __name__ == "__main__":
    unittest.main()
