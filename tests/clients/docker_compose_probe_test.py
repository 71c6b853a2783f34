"""A container of a Compose file sees the same under Docker Compose and under `meseta up`, in both containerizers.

compose_probes.py has the rows, with each difference that is known. ROWS=NAME,NAME runs only some of them.
"""

import contextlib
import os
import subprocess
import unittest
from collections.abc import Callable, Iterator
from pathlib import Path

from compose_probes import IMAGES, LIBRARY, OUT, ROWS, Row
from docker_engine import Engine, need_engine
from joined import NO_REGISTRY, Host
from routed_machines import Machine, become_router
from two_computers import need
from waiting import attempts

CHOSEN = [row for row in ROWS if "ROWS" not in os.environ or row.name in os.environ["ROWS"].split(",")]
COMPOSE = subprocess.check_output(["tools/compose.sh", "--where"], text=True).strip()
Execute = Callable[[str, str], str]  # Runs a script in the container of a service, and returns its output.


def setUpModule() -> None:
    need_engine()
    need(COMPOSE, "wg", "wireguard-go")
    become_router()


def service_of(row: Row, out: Path) -> dict[str, object]:
    volumes = row.keys.get("volumes", [])
    assert isinstance(volumes, list)
    return {"image": "probe", "command": ["sh", f"{OUT}/{row.name}.sh"], "stop_grace_period": "0s", **row.keys,
            "volumes": [f"{out}:{OUT}", *volumes]}


def write_project(host: Host) -> tuple[str, Path]:
    """Returns the name of the Compose file, and the folder to which the probes write."""
    out = host.home / "out.d"
    out.mkdir()
    out.chmod(0o777)
    project: dict[str, dict[str, object]] = {"services": {}}
    for row in CHOSEN:
        (out / f"{row.name}.probe").write_text(f"{LIBRARY}\n{row.probe}\n", encoding="utf-8")
        (out / f"{row.name}.sh").write_text(f"exec > {OUT}/{row.name}.seen 2>&1\n. {OUT}/{row.name}.probe\n"
                                            f"touch {OUT}/{row.name}.done\nsleep 3600 & wait\n", encoding="utf-8")
        project["services"][row.name] = service_of(row, out)
        for section, items in row.more.items():
            project.setdefault(section, {}).update(items)
    return host.file({"name": "probes", **project}, "compose.yaml"), out


class Probes(unittest.TestCase):
    def machine(self, with_docker: bool) -> tuple[Host, Engine | None]:
        machine = Machine()
        engine = None
        if with_docker:
            with machine.entered():
                engine = Engine()
            self.addCleanup(engine.close)
            engine.load(IMAGES)
        return Host(self.addCleanup, "node", network=machine), engine

    def compare(self, running: contextlib.AbstractContextManager[Execute], out: Path, expected: Callable[[Row], str]) -> None:
        with running as execute:
            for _ in attempts("the end of all probes", 300):
                if all((out / f"{row.name}.done").exists() for row in CHOSEN):
                    break
            in_exec = {row.name: execute(row.name, f". {OUT}/{row.name}.probe 2>&1; true") for row in CHOSEN if row.in_exec}
        for row in CHOSEN:
            with self.subTest(row.name):
                self.assertEqual(" ".join((out / f"{row.name}.seen").read_text(encoding="utf-8").split()), expected(row))
                if row.in_exec:
                    self.assertEqual(" ".join(in_exec[row.name].split()), expected(row), "with exec")

    def check_meseta(self, containerizer: str) -> None:
        host, engine = self.machine(containerizer == "docker")
        for name, image in IMAGES.items():
            image.save(str(host.home / f"{name}.tar"), f"{name}:latest")
        host.agent_settings(docker_registry=NO_REGISTRY, resources="cpus:64;mem:65536;disk:65536",
                            isolation="cgroups/cpu,cgroups/mem,cgroups/pids",
                            **({"containerizers": "docker,mesos", "docker_socket": engine.socket} if engine else
                               {"containerizers": "mesos", "images_dir": str(host.home)}))
        host.init()
        file, out = write_project(host)

        @contextlib.contextmanager
        def running() -> Iterator[Execute]:
            try:
                host.run("up", file, "--pull", "missing")
                yield lambda name, script: host.run("exec", name, "-n", "probes", "--", "sh", "-c", script)
            finally:
                host.run("down", file)

        self.compare(running(), out, lambda row: row.expected(containerizer))

    def test_compose_shows_what_the_rows_say(self) -> None:
        host, engine = self.machine(True)
        assert engine
        file, out = write_project(host)

        def compose(*arguments: str) -> str:
            return subprocess.run([COMPOSE, "--progress", "quiet", "--file", file, *arguments], cwd=host.home, check=True, timeout=400,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
                                  env={**host.variables, "PATH": os.environ["PATH"], "DOCKER_HOST": f"unix://{engine.socket}"}).stdout

        @contextlib.contextmanager
        def running() -> Iterator[Execute]:
            try:
                compose("up", "--detach")
                yield lambda name, script: compose("exec", "-T", name, "sh", "-c", script)
            finally:
                compose("down")

        self.compare(running(), out, lambda row: row.output)

    def test_meseta_shows_the_same_with_docker(self) -> None:
        self.check_meseta("docker")

    def test_meseta_shows_the_same_without_docker(self) -> None:
        self.check_meseta("mesos")


if __name__ == "__main__":
    unittest.main()
