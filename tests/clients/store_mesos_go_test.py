"""The detector of mesos-go, as Debian packages it, follows the leader in ZooKeeper."""

import pathlib
import signal
import subprocess
import tempfile
import unittest

from cluster import Daemon, leads
from mesos_go_test import go_program
from store_case import StoreCase, leader_of
from store_servers import ZooKeeper
from waiting import wait_until


class Detector(StoreCase):
    kind = ZooKeeper

    def test_it_finds_the_leader_after_each_failover_without_the_login(self) -> None:
        program = go_program(self, "tests/clients/mesos_go_detector.go")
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


if __name__ == "__main__":
    unittest.main()
