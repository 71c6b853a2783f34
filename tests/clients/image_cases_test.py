#!/usr/bin/env python3
"""Runs the table of image_cases.py under `docker run`, the Docker containerizer and the Mesos containerizer."""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any, ClassVar

sys.path.insert(0, os.path.dirname(__file__))

from cluster import closed_port, started, wait_until
from docker_engine import NO_BRIDGE, Engine, need_engine
from docker_tasks import TERMINAL, Tasks, docker, grace
from image_cases import ACCOUNTS, MEMORY, Container, containers, link
from images import BUSYBOX, Image, layer, shell
from own_network import enter_own_network
from sizes import FULL_SIZE, sized
from two_computers import need
from wrapped_cluster import WrappedCluster, unit_capabilities

ISOLATION = "namespaces/pid,namespaces/ipc,filesystem/linux,cgroups/cpu,cgroups/mem,cgroups/pids"
# The umask and the capabilities of each agent.
# With Docker the engine builds the container, and the agent only its folders, for which the strict one is the harder case.
USUAL, STRICT = ("022", "all"), ("077", "unit")
ALL_AGENTS = [USUAL, ("022", "unit"), ("077", "all"), STRICT]
AGENTS = {"mesos": sized([USUAL, STRICT], ALL_AGENTS), "docker": sized([STRICT], ALL_AGENTS)}
NEXT = "@next@"  # Between the outputs of two cases.


def script_of(container: Container) -> str:
    script = f"echo {NEXT}\n".join(f"({case.script}) 2>&1\n" for case in container.cases) + "exit 0"
    for name in "pid", "mnt", "uts", "ipc":
        script = script.replace(f"{{{name}}}", os.readlink(f"/proc/self/ns/{name}"))
    return script


def results_in(output: str) -> list[str]:
    """Without the shell's name, which begins its errors."""
    return [" ".join(part.split()) for part in re.sub(r"\S*sh: (line \d+: )?", "", output).split(NEXT)]


def is_foretold(container: Container) -> bool:
    """Whether the table has the very output of `docker run`, and not only a pattern for it."""
    return container.users == ("root",) and all(re.fullmatch(r"[\w /]*", case.result) for case in container.cases)


class Cases(unittest.TestCase):
    engine: ClassVar[Engine]
    folder: ClassVar[str]
    table: ClassVar[dict[str, Container]]
    foretold: ClassVar[set[str]]  # `docker run` would test only the table, so it runs these only with FULL_SIZE=1.
    reference: ClassVar[dict[tuple[str, str], list[str]]]  # The results of `docker run` by container and user.

    @classmethod
    def setUpClass(cls) -> None:
        need_engine()
        need("docker", "setpriv")
        enter_own_network()
        os.umask(0o022)
        cls.folder = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        os.chmod(cls.folder, 0o755)
        cls.engine = Engine(*NO_BRIDGE)
        cls.addClassCleanup(cls.engine.close)
        cls.table = containers(Path(BUSYBOX).read_bytes())
        programs = subprocess.check_output([BUSYBOX, "--list"], text=True).split()
        base = shell(), layer(*(link(f"bin/{name}", "busybox") for name in programs if name != "busybox")), ACCOUNTS
        images = {name: Image(*base, *container.layers, **container.config) for name, container in cls.table.items()}
        for name, image in images.items():
            image.save(f"{cls.folder}/{name}.tar", f"{name}:latest")
        cls.engine.load(images)
        cls.foretold = {name for name, container in cls.table.items() if is_foretold(container) and not FULL_SIZE}
        cls.reference = {(name, user): [case.result for case in container.cases] if name in cls.foretold
                         else results_in(cls.docker_run(name, user))
                         for name, container in cls.table.items() for user in container.users}

    @classmethod
    def docker(cls, *arguments: str) -> str:
        ran = cls.engine.client(*arguments)
        assert ran.returncode == 0, ran.stderr
        return ran.stdout

    @classmethod
    def volumes(cls, container: Container) -> list[str]:
        """In a new folder each time."""
        host = Path(tempfile.mkdtemp(dir=cls.folder))
        for folder, text in (host, "top"), (host / "outer", "outer"), (host / "inner", "inner"):
            folder.mkdir(exist_ok=True)
            folder.chmod(0o777)
            (folder / "file").write_text(text + "\n")
        return [volume.format(host=host) for volume in container.volumes]

    @classmethod
    def docker_run(cls, name: str, user: str) -> str:
        container = cls.table[name]
        flags = ["--pull=never", "--network=host", f"--memory={MEMORY}m", "--cpus=0.5", f"--tty={container.terminal}",
                 *([] if user == "root" else ["--user=65534:65534"]), *("--volume=" + volume for volume in cls.volumes(container)),
                 *(f"--env={key}={value}" for key, value in container.variables.items())]
        if container.command is None:
            return cls.docker("run", "--rm", *flags, "--entrypoint=/bin/sh", name, "-c", script_of(container))
        if not container.stopped:
            return cls.docker("run", "--rm", *flags, name, *container.command.get("value", "").split(),
                              *container.command.get("arguments", ()))
        running = cls.docker("run", "--detach", *flags, name).strip()
        wait_until(lambda: "ready" in cls.engine.ask("GET", f"/containers/{running}/logs?stdout=1")[1])
        cls.docker("stop", "-t", "60", running)
        return cls.docker("logs", running)

    def launch(self, framework: Tasks, way: str, name: str, user: str) -> None:
        container = self.table[name]
        info: dict[str, Any] = docker(name) if way == "docker" else {
            "type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": name}}}}
        info["volumes"] = [{"host_path": source, "container_path": target, "mode": "RO" if mode else "RW"}
                           for source, target, *mode in (volume.split(":") for volume in self.volumes(container))]
        if container.terminal:
            info["tty_info"] = {}
        command = {"value": script_of(container)} if container.command is None else {"shell": False, **container.command}
        variables = [{"name": key, "value": value} for key, value in container.variables.items()]
        framework.start(f"{name}-{user}",
                        {**command, "environment": {"variables": variables}, **({} if user == "root" else {"user": user})},
                        cpus=0.5, mem=MEMORY, container=info, kill_policy=grace(60))

    def results(self, cluster: WrappedCluster, framework: Tasks, name: str, user: str) -> list[str]:
        task, stopped = f"{name}-{user}", self.table[name].stopped
        if stopped:
            framework.running(task)
            cluster.first_line(task)
            framework.kill(task)
        status = framework.first(task, *TERMINAL)
        self.assertEqual(status["state"], "TASK_KILLED" if stopped else "TASK_FINISHED", status.get("message"))
        return results_in(cluster.output(task))

    def compare(self, way: str, umask: str, *wrapper: str) -> None:
        cluster = started(self, WrappedCluster(
            umask, wrapper, "--resources", "cpus:32;mem:8192", "--containerizers", way, "--isolation", ISOLATION,
            "--cgroups-enable-cfs", "--docker-socket", self.engine.socket, "--images-dir", self.folder,
            "--docker-registry", f"127.0.0.1:{closed_port(self)}", "--allocation-interval", "10ms"))
        framework = Tasks(self, cluster, checkpoint=False)
        for (name, user), reference in self.reference.items():
            with self.subTest(container=name, user=user):
                self.launch(framework, way, name, user)
                if way == "docker" and self.table[name].terminal:
                    self.assertIn("of type MESOS can have a terminal", framework.end(f"{name}-{user}")[1])
                    continue
                results = self.results(cluster, framework, name, user)
                self.assertEqual(len(results), len(reference), results)
                wrong = [f"{case.script}: {result!r}, but {expected!r} under docker run"
                         for case, result, expected in zip(self.table[name].cases, results, reference, strict=True)
                         if not re.fullmatch(getattr(case, way) or re.escape(expected), result)]
                if wrong:
                    self.fail("\n".join(wrong))

    def test_docker_run(self) -> None:
        for name in sorted(self.table.keys() - self.foretold):
            for case, result in zip(self.table[name].cases, self.reference[name, "root"], strict=True):
                with self.subTest(container=name, script=case.script):
                    self.assertRegex(result, f"^({case.result})$")

    def compare_agents(self, way: str) -> None:
        for umask, capabilities in AGENTS[way]:
            with self.subTest(umask=umask, capabilities=capabilities):
                self.compare(way, umask, *(unit_capabilities() if capabilities == "unit" else ()))
            self.doCleanups()

    def test_mesos_containerizer(self) -> None:
        self.compare_agents("mesos")

    def test_docker_containerizer(self) -> None:
        self.compare_agents("docker")


class Page(unittest.TestCase):
    def test_it_explains_each_difference(self) -> None:
        section = Path("docs/reference/images.md").read_text(encoding="utf-8").split("\n## Differences from `docker run`\n")[1]
        rows = re.findall(r"(?m)^\| (.*?) \|", section)
        for container in containers(b"").values():
            for case in container.cases:
                if case.mesos or case.docker:
                    self.assertIn(case.row, rows, case.script)


if __name__ == "__main__":
    unittest.main()
