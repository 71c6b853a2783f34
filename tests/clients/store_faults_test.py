"""Three masters on three servers of ZooKeeper or etcd, under load and faults.

No confirmed write is lost, no deposed leader writes, and no task is lost or started twice. ROUNDS is the number of faults
for each store, by default one of each kind, and SEED chooses their order and their victims. FULL_SIZE=1 adds load, and the
kinds that stores_test.py has with one server.
"""

import contextlib
import http.client
import os
import pathlib
import random
import signal
import tempfile
import time
import unittest
from collections.abc import Callable, Iterator

from cluster import MESETA, RESOURCES, meseta, started
from routed_machines import Machine, become_router, drop_no_packets, drop_packets
from sizes import sized
from store_ensembles import Ensemble, Etcds, Program, ZooKeepers
from store_servers import remove_first_election_entry
from store_ledger import Tasks, Write, Writes, ask, page
from waiting import attempts, wait_until

PATIENCE = 120  # Seconds.
SEED = int(os.environ.get("SEED", "1"))


def setUpModule() -> None:
    become_router()


class Site(unittest.TestCase):
    """A class has one store, and each test a path of its own."""

    kind: type[Ensemble]
    store: Ensemble

    @classmethod
    def setUpClass(cls) -> None:
        cls.store = cls.kind(pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))))
        cls.addClassCleanup(cls.store.close)

    def begin(self, session_timeout: str) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-", ignore_cleanup_errors=True)))
        self.random = random.Random(SEED)
        self.store.take_new_path()
        self.store.leader()
        self.masters = [self.daemon("master", n, "--store", self.store.url, "--session-timeout", session_timeout,
                                    "--heartbeat-interval=500ms", "--allocation-interval=100ms", "--max-completed-tasks-per-framework=0")
                        for n in range(3)]
        ips = [master.machine.ip for master in self.masters]
        ways = (self.store.url, self.store.url, ",".join(f"{ip}:5050" for ip in ips))
        self.agents = [self.daemon("agent", n, *RESOURCES, "--master", way, "--master-silence-timeout=3s") for n, way in enumerate(ways)]
        self.writes = started(self, Writes(ips))
        self.tasks = started(self, Tasks(ips, self.folder / "starts"))
        self.await_work()
        self.await_agents()

    def daemon(self, kind: str, number: int, *flags: str) -> Program:
        machine, name = Machine(), f"{kind}{number}"
        command = [MESETA, kind, "--work-dir", f"{self.folder}/{name}", "--ip", machine.ip, "--hostname", machine.ip, "--insecure",
                   "--log-level=warning", *flags]
        program = Program(machine, command, self.folder / f"{name}.log")
        self.addCleanup(program.kill)
        return program

    def await_write(self) -> Write:
        now = time.monotonic()
        return wait_until(lambda: self.writes.since(now), PATIENCE)

    def await_work(self) -> None:
        now = time.monotonic()
        self.await_write()
        wait_until(lambda: self.tasks.newest_finished > now, PATIENCE)

    def await_agents(self) -> None:
        wait_until(lambda: (page(self.leader().machine.ip, "/metrics/snapshot") or {}).get("master/slaves_active") == 3, PATIENCE)

    def await_no_leader(self) -> None:
        """Each master names the store as the reason."""
        wait_until(lambda: all(self.store.url.encode() in ask(master.machine.ip, "/state")[1] for master in self.masters), PATIENCE)

    def leader(self) -> Program:
        ip = self.await_write().master
        return next(master for master in self.masters if master.machine.ip == ip)

    def check_ledger(self) -> None:
        for _ in attempts("the weights of a leader", PATIENCE):
            if (lost := self.writes.lost()) is not None:
                break
        self.assertEqual(lost, [])
        self.assertEqual(self.writes.by_deposed_leaders(), [])
        self.assertEqual(self.tasks.harmed(), {})
        self.assertEqual([daemon.log.name for daemon in self.masters + self.agents if daemon.process.poll() is not None], [])

    def await_all_tasks(self) -> None:
        def running() -> set[str]:
            listed = page(self.leader().machine.ip, "/tasks") or {"tasks": []}
            return {task["id"] for task in listed["tasks"] if task["state"] == "TASK_RUNNING"}

        begun = set(self.tasks.started())
        lasting = {name for name in begun if name.startswith("lasting")}
        wait_until(lambda: all("TASK_FINISHED" in self.tasks.states[name] for name in begun - lasting), PATIENCE)
        wait_until(lambda: lasting <= running(), PATIENCE)

    def logs(self) -> str:
        logs = [program.log for program in self.agents + self.masters + self.store.servers]
        return "".join(f"\n== {log.name}\n{log.read_text()[-2500:]}" for log in logs)


class Faults(Site):
    """Each fault lasts until the cluster works in spite of it, or has noticed that it cannot."""

    def kill(self, victim: Program) -> None:
        victim.kill()
        self.await_work()
        victim.start()

    def suspend(self, victim: Program) -> None:
        victim.process.send_signal(signal.SIGSTOP)
        self.await_work()
        victim.process.send_signal(signal.SIGCONT)

    def cut(self, victim: Program, others: list[Program], directions: str) -> None:
        machines = [other.machine for other in others]
        if "out" in directions:
            drop_packets([victim.machine], machines)
        if "in" in directions:
            drop_packets(machines, [victim.machine])
        self.await_work()
        drop_no_packets()

    def any_directions(self) -> str:
        return self.random.choice(("in", "out", "in and out"))

    def any_server(self) -> Program:
        return self.random.choice([self.store.leader()] * 3 + self.store.servers)

    def kill_store(self) -> None:
        self.store.kill()
        self.await_no_leader()
        self.store.start()

    def fill_store(self) -> None:
        self.store.fill()
        self.await_no_leader()
        self.store.make_room()

    def wipe_store(self) -> None:
        self.store.wipe()
        self.writes.erased_at = time.monotonic()
        self.store.start()

    def faults(self) -> dict[str, Callable[[], None]]:
        also_with_one_server = {
            "kill -9 of the leader": lambda: self.kill(self.leader()),
            "SIGSTOP of the leader": lambda: self.suspend(self.leader()),
            "kill -9 of all servers": self.kill_store,
            "a wiped store": self.wipe_store,
        }
        return {
            "the leader's requests do not reach the store": lambda: self.cut(self.leader(), self.store.servers, "out"),
            "the store's answers do not reach the leader": lambda: self.cut(self.leader(), self.store.servers, "in"),
            "kill -9 of a server": lambda: self.kill(self.any_server()),
            "SIGSTOP of a server": lambda: self.suspend(self.any_server()),
            "a server is cut from the others": lambda: self.cut(self.any_server(), self.store.servers, self.any_directions()),
            "a full store": self.fill_store,
            **sized({}, also_with_one_server),
        }

    def shuffled(self, names: list[str]) -> Iterator[str]:
        while True:
            yield from self.random.sample(names, len(names))

    def test_nothing_is_lost_or_done_twice(self) -> None:
        self.begin("3s")
        faults = self.faults()
        for number, name in zip(range(int(os.environ.get("ROUNDS", len(faults)))), self.shuffled(list(faults))):
            begun = time.monotonic()
            try:
                faults[name]()
                self.store.leader()
                self.await_work()
                self.await_agents()
                self.check_ledger()
            except AssertionError as error:
                raise AssertionError(f"SEED={SEED}, round {number + 1}: {name}{self.logs()}") from error
            print(f"{self.store.scheme} {number + 1}: {name}: {time.monotonic() - begun:.1f} s", flush=True)
        self.kill(self.leader())  # The next one knows only what is in the store.
        self.check_ledger()
        self.await_all_tasks()
        print(f"{self.store.scheme}: {len(self.writes.confirmed)} confirmed writes, {len(self.tasks.started())} tasks")

    def test_an_election_inside_the_store_deposes_nobody(self) -> None:
        self.begin("40s")
        self.kill(self.store.leader())
        wait_until(lambda: self.await_write().term)
        self.assertEqual(len({write.term for write in self.writes.confirmed if write.term}), 1, self.logs())
        self.check_ledger()

    def test_a_leader_whose_election_entry_ends_before_its_lease_cannot_write(self) -> None:
        """It hangs meanwhile, and goes on with a request that has waited. Only the fence stops it."""
        self.begin("120s")
        for _ in range(3):
            old = self.leader()
            with contextlib.closing(http.client.HTTPConnection(old.machine.ip, 5050, timeout=PATIENCE)) as connection:
                connection.request("GET", "/leaderz")
                connection.getresponse().read()
                old.process.send_signal(signal.SIGSTOP)
                remove_first_election_entry(self.store.url)
                self.await_write()
                connection.request("PUT", "/weights", '[{"role": "too-late", "weight": 2}]')
                old.process.send_signal(signal.SIGCONT)
                with contextlib.suppress(ConnectionError):
                    self.assertNotEqual(connection.getresponse().status, 200)
            self.await_work()
            self.check_ledger()
            saved = meseta("registry", "backup", self.store.url, f"{self.folder}/backup")
            self.assertEqual(saved.returncode, 0, saved.stderr)
            self.assertNotIn(b"too-late", (self.folder / "backup").read_bytes())


class OnZooKeeper(Faults):
    kind = ZooKeepers


class OnEtcd(Faults):
    kind = Etcds


del Site, Faults

if __name__ == "__main__":
    unittest.main()
