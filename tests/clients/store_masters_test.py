"""/leaderz, /readyz and `meseta masters` say which master leads, or why none does."""

import contextlib
import json
import pathlib
import signal
import unittest

from busy_cluster import get
from cluster import Daemon, closed_port, meseta, started
from master_client import MasterClient, credentials
from masters_case import MastersCase, is_leader, is_ready
from renewal_case import await_line, log_of
from store_servers import Etcd, ZooKeeper
from waiting import wait_until


def address(master: Daemon) -> str:
    return f"127.0.0.1:{master.port}"


def roles(masters: str) -> dict[str, str]:
    listed = meseta("masters", "--json", "--master", masters)
    assert listed.stdout, listed.stderr
    return {master["address"]: master["role"] for master in json.loads(listed.stdout)["masters"]}


class EachStore(MastersCase):
    def await_no_leader(self, master: Daemon, why: str) -> None:
        for path in ("/readyz", "/leaderz", "/state"):
            wait_until(lambda path=path: (answer := get(master, path)).status == 503 and why in answer.body.decode())  # type: ignore[misc]
        listed = wait_until(lambda: ran if why in (ran := meseta("masters", "--master", address(master))).stdout else None)
        self.assertEqual(listed.returncode, 1)
        self.assertRegex(listed.stdout, address(master) + " +standby")

    def test_only_the_leader_passes_and_only_the_list_needs_a_login(self) -> None:
        both = [self.master(*credentials("reader"), "--authenticate-http-readonly", timeout="60s") for _ in range(2)]
        self.assertEqual([[get(master, path).status for path in ("/leaderz", "/master/leaderz", "/readyz", "/masters")] for master in both],
                         [[200, 200, 200, 401], [503, 503, 200, 401]])
        self.assertEqual(MasterClient(both[1], "reader").page("/masters")["leader"], address(both[0]))
        self.assertIn("--credential", meseta("masters", "--master", address(both[0])).stderr)

    def test_each_master_lists_all(self) -> None:
        first, second = (self.master(timeout="60s") for _ in range(2))
        asked = (address(first), address(second), self.url or f"127.0.0.1:{closed_port(self)},{address(second)}")
        wait_until(lambda: all(roles(one) == {address(first): "leader", address(second): "standby"} for one in asked))
        listed = meseta("masters", "--master", address(second))
        self.assertEqual(listed.returncode, 0)
        self.assertRegex(listed.stdout, f"{address(first)} +leader +{first.page('/version')['meseta_version']}")
        first.stop()
        wait_until(lambda: roles(address(second)) == {address(second): "leader"})

    def test_a_leader_that_has_hung_does_not_answer_the_waiting_request_as_leader(self) -> None:
        first, second = self.master(timeout="3s"), self.master(timeout="60s")
        connection = self.enterContext(contextlib.closing(MasterClient(first).connect()))
        connection.request("GET", "/leaderz")
        connection.getresponse().read()
        first.process.send_signal(signal.SIGSTOP)
        self.addCleanup(first.process.send_signal, signal.SIGCONT)
        wait_until(lambda: is_leader(second))
        connection.request("GET", "/leaderz")
        first.process.send_signal(signal.SIGCONT)
        self.assertEqual(connection.getresponse().status, 503)


class EachServer(EachStore):
    def test_nobody_is_sent_to_a_leader_that_was_killed(self) -> None:
        first, second = self.master(level="debug", timeout="5mins"), self.master(timeout="60s")
        wait_until(lambda: log_of(first).count("/healthz") > 1)
        first.stop(signal.SIGKILL)
        self.await_no_leader(second, f"{address(first)} has exited")

    def test_masters_are_listed_while_the_store_is_down(self) -> None:
        first, second = (self.master(timeout="3s") for _ in range(2))
        wait_until(lambda: len(roles(address(second))) == 2)
        self.server.stop()
        self.addCleanup(self.server.start)
        self.await_no_leader(second, self.url)
        self.assertEqual(roles(address(second)), {address(first): "unknown", address(second): "standby"})
        wait_until(lambda: set(roles(f"{address(first)},{address(second)}").values()) == {"standby"})


class InFolder(EachStore):
    def test_a_standby_that_cannot_lead_says_why(self) -> None:
        first, second = (self.master(timeout="60s") for _ in range(2))
        damaged = pathlib.Path(first.folder.name, "acls.saved")
        damaged.mkdir()
        first.stop()
        await_line(second, "cannot_lead")
        self.await_no_leader(second, "acls.saved")
        damaged.rmdir()
        wait_until(lambda: is_leader(second))

    def test_a_single_master_lists_itself(self) -> None:
        master = started(self, Daemon("master"))
        wait_until(lambda: is_ready(master))
        self.assertEqual(roles(address(master)), {address(master): "leader"})
        master.stop()
        self.assertEqual(meseta("masters", "--master", address(master)).returncode, 2)


class OnZooKeeper(EachServer):
    kind = ZooKeeper


class OnEtcd(EachServer):
    kind = Etcd


del EachStore, EachServer

if __name__ == "__main__":
    unittest.main()
