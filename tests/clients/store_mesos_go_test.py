"""The detector and the v0 driver of mesos-go, as Debian packages it, follow the leader in ZooKeeper."""

import pathlib
import signal
import subprocess
import tempfile
import unittest

from cluster import RESOURCES, Daemon, leads, started
from mesos_go import GoScheduler, finish, go_program
from store_case import StoreCase, leader_of
from store_servers import ZooKeeper
from v0_cram_test import credentials
from waiting import wait_until


class Detector(StoreCase):
    kind = ZooKeeper

    def test_it_finds_the_leader_after_each_failover_without_the_login(self) -> None:
        program = go_program("tests/clients/mesos_go_detector.go")
        self.url = self.server.new_url("ops:sesame")
        masters = [self.master(timeout="4s") for _ in range(3)]
        leader_of(*masters)
        output = self.enterContext(tempfile.NamedTemporaryFile())
        detector = self.enterContext(subprocess.Popen([program, self.url.replace("ops:sesame@", "")], stdout=output))
        self.addCleanup(detector.kill)

        def has_found(pid: str) -> bool:
            return pathlib.Path(output.name).read_text().endswith(f"leader {pid}\n")

        def found_leader(other_than: Daemon | None = None) -> Daemon:
            return wait_until(lambda: next((master for master in masters if master is not other_than
                                            and has_found(f"master@127.0.0.1:{master.port}") and leads(master)), None))

        for fault in (signal.SIGTERM, signal.SIGKILL, signal.SIGSTOP, signal.SIGTERM):
            leader = found_leader()
            leader.process.send_signal(fault)
            try:
                found_leader(other_than=leader)
            finally:
                leader.process.send_signal(signal.SIGCONT)
            leader.stop()
            leader.start()
        for master in masters:
            master.stop()
        wait_until(lambda: has_found(""))
        masters[0].start()
        self.assertIs(found_leader(), masters[0])


class Driver(StoreCase):
    kind = ZooKeeper

    def begin(self, masters: int, folder: str = "") -> GoScheduler:
        go_program("tests/clients/mesos_go_v0.go")  # Before sessions can time out.
        self.url = self.server.new_url("ops:sesame")
        public = self.url.replace("ops:sesame@", "")
        self.masters = [self.master("--v0-api", "--authenticate-frameworks", "--credentials", credentials(alice="wonderland"), timeout="4s")
                        for _ in range(masters)]
        leader_of(*self.masters)
        self.agent = started(self, Daemon("agent", "--v0-api", "--master", public, *RESOURCES))
        scheduler = GoScheduler(self, public + folder, "-login", "alice:wonderland")
        scheduler.launch("one")
        return scheduler

    def test_it_goes_on_after_a_killed_leader_and_a_killed_agent(self) -> None:
        scheduler = self.begin(masters=2)
        scheduler.launch("two")
        first = leader_of(*self.masters)
        self.masters.remove(first)
        framework = scheduler.registered(first)
        first.stop(signal.SIGKILL)
        finish(self.agent, "one")
        self.assertEqual(scheduler.registered(self.masters[0]), framework)
        scheduler.expect("update one TASK_FINISHED")
        scheduler.echo("without a launch on the new leader")
        self.agent.stop(signal.SIGKILL)
        self.agent.start()
        scheduler.echo("again")
        scheduler.launch("three")
        scheduler.expect("update two TASK_KILLED SOURCE_EXECUTOR", repeating="kill two")

    def test_protobuf_nodes_bring_it_back_to_a_master_that_has_given_up_its_frameworks(self) -> None:
        scheduler = self.begin(masters=1, folder="/v0")
        self.masters[0].process.send_signal(signal.SIGSTOP)
        try:
            scheduler.expect("disconnected")
        finally:
            self.masters[0].process.send_signal(signal.SIGCONT)
        finish(self.agent, "one")
        scheduler.expect("update one TASK_FINISHED")
        scheduler.launch("two")


if __name__ == "__main__":
    unittest.main()
