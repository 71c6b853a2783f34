"""Starts `meseta serve` for tests: `started(test, Served(SCENARIO, "--speed", "10"))`."""

import re
import signal
import subprocess
import tempfile
from pathlib import Path

from cluster import MESETA, Daemon, meseta
from waiting import wait_until

SMALL = """
name: small
cluster:
  - {name: rack, count: 3, resources: "cpus:4;mem:4096;disk:4096;ports:[31000-31009]"}
"""


class Served(Daemon):
    """`scenario` is the text of the file. It has page() and framework(), and fits wherever a master does."""

    def __init__(self, scenario: str = SMALL, *flags: str) -> None:
        self.folder = tempfile.TemporaryDirectory(prefix="meseta-")
        self.scenario, self.out = Path(self.folder.name, "scenario.yaml"), Path(self.folder.name, "out")
        self.scenario.write_text(scenario, encoding="utf-8")
        with self.out.open("w") as out:
            self.process = subprocess.Popen([MESETA, "serve", self.scenario, "--port", "0", *flags], stdout=out, stderr=out)
        try:
            self.ports = [int(port) for port in re.findall(r":(\d+)", self.prints(r"Serving .*\n")[0])]
        except BaseException:
            self.process.kill()
            raise
        self.port = self.ports[0]
        self.address = f"127.0.0.1:{self.port}"

    def printed(self) -> str:
        return self.out.read_text(encoding="utf-8")

    def prints(self, pattern: str) -> re.Match[str]:
        def found() -> re.Match[str] | None:
            assert self.process.poll() is None, self.printed()
            return re.search(pattern, self.printed())
        return wait_until(found)

    def run(self, *command: str) -> str:
        """The output of a subcommand, which must succeed."""
        done = meseta(*command, "--master", self.address)
        assert done.returncode == 0, done
        return done.stdout

    def leaders(self) -> list[str]:
        return re.findall(r"the leader is (\S+)\n", self.printed())

    def new_leader(self) -> str:
        """Returns its pid."""
        before = len(wait_until(self.leaders))
        self.run("fault", "new_leader")
        return wait_until(lambda: self.leaders()[before:])[0]

    def stop(self, signal_number: int = signal.SIGTERM) -> int:
        self.process.send_signal(signal_number)
        try:
            return self.process.wait(timeout=60)
        finally:
            self.process.kill()

    def close(self) -> None:
        """It fails if the cluster has crashed or violated an invariant."""
        with self.folder:
            assert self.stop() == 0, self.printed()[-4000:]
