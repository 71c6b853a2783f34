#!/usr/bin/env python3
"""PostgreSQL keeps its rows on a persistent volume, whichever step of a launch, a mount or an end its agent is killed at."""

import contextlib
import os
import re
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import docker_case
from cluster import wait_until
from docker_engine import LIGHT
from docker_tasks import docker
from fault_points import arm, needs_symbols
from volume_tasks import VolumeCase, bind

TREE = Path(os.environ.get("DEBIAN_TREE", "/var/cache/meseta-tests/debian-servers")).absolute()
POINTS = re.findall(r'"(\w+: [a-z ]+)"', Path("backends/linux/io/os/fault_point.hpp").read_text(encoding="utf-8"))
SETTINGS = "export PATH=$(echo /usr/lib/postgresql/*/bin):/bin PGDATA=/srv LC_ALL=C; "
# For an executor, which has the programs of this computer, and the tree at /opt.
FROM_OPT = ("chmod 711 .; export PGDATA=$PWD/data LC_ALL=C; postgres() { setpriv --reuid 65534 /opt/usr/lib/*/ld-linux*"
            ' --library-path /opt/usr/lib/*-linux-gnu /opt/usr/lib/postgresql/*/bin/postgres "$@"; }; ')
# It is copied often, so it is small: 1 and 4 are the templates.
CREATE = (SETTINGS + "initdb -N -A trust -U u --wal-segsize 1 > /dev/null; rm -r /srv/base/[14];"
          " echo 'create table t (step text)' | postgres --single -F postgres > log 2>&1")


def setUpModule() -> None:
    if not TREE.is_dir():
        raise unittest.SkipTest(f"needs {TREE}: run tools/debian_servers.sh, or set DEBIAN_TREE")
    docker_case.start_engine(*LIGHT).add_host()


def insertion(row: str, then: str = "true", settings: str = SETTINGS) -> str:
    """Commits the row, and prints all."""
    return (f"{settings} rm -f $PGDATA/postmaster.pid; (echo \"insert into t values ('{row}')\"; echo 'table t'; {then}) |"
            " postgres --single -F -B 128 -c dynamic_shared_memory_type=mmap postgres")


def copy(source: Path, target: Path) -> None:
    subprocess.run(["cp", "-aT", source, target], check=True)


def rows_in(output: str | None) -> list[str]:
    return re.findall(r'step = "(.*?)"', output or "")


class Mesos(VolumeCase):
    USER = "nobody"
    STEPS_OF_MOUNTS = [point for point in POINTS if point.startswith(("mount", "unmount"))]
    seed: Path | None = None  # A database with an empty table. The first case makes it.

    def flags(self) -> tuple[str, ...]:
        return ("--isolation", "filesystem/linux", "--images-dir", str(TREE.parent), "--containerizers", "docker,mesos",
                "--docker-socket", docker_case.Docker.engine.socket)

    def container(self, *volumes: dict) -> dict:
        return {**super().container(bind("data", "/srv")), "mesos": {"image": {"type": "APPC", "appc": {"name": TREE.name}}}}

    def executor_container(self) -> dict:
        return super().container(bind(TREE, "/opt", "RO"))

    def setUp(self) -> None:
        self.start()
        self.volume = self.create("rows", 200)
        if Mesos.seed:
            copy(Mesos.seed, self.folder(self.volume))
        else:
            self.assertEqual(self.result(CREATE, self.volume), "")
            Mesos.seed = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="meseta-")))
            copy(self.folder(self.volume), Mesos.seed)

    def replace_agent(self) -> None:
        self.assertEqual(self.agent.process.wait(timeout=60), -signal.SIGKILL)
        self.agent.stop()
        self.assertNotIn(self.work.name, Path("/proc/self/mountinfo").read_text(encoding="utf-8"))
        self.restart()
        self.forget_old_offers()

    def is_mounted_anywhere(self) -> bool:
        seen = set()  # Processes with the same namespace and root have the same table.
        for process in filter(str.isdigit, os.listdir("/proc")):
            with contextlib.suppress(OSError):
                view = os.readlink(f"/proc/{process}/ns/mnt"), os.readlink(f"/proc/{process}/root")
                if view in seen:
                    continue
                if re.search(rf"{self.work.name}\S*/volumes/", Path(f"/proc/{process}/mountinfo").read_text(errors="replace")):
                    return True
                seen.add(view)
        return False

    @needs_symbols
    def test_a_task_keeps_its_rows(self) -> None:
        rows = []
        for point in (point for point in POINTS if point.startswith(("launch", "start", "end"))):
            wait_until(lambda: not list(self.work.glob("agents/*/meta/*/*")))
            if not point.startswith("end"):
                arm(self.agent, point)
            name = self.launch(insertion(point, "sleep 600"), self.volume)
            if not point.startswith("end"):
                self.replace_agent()
            if not point.startswith("launch"):
                rows.append(point)
                self.framework.running(name)
                wait_until(lambda name=name: rows_in(self.agent.output(name)) == rows)
                self.assertTrue(self.is_mounted_anywhere())
                if point.startswith("end"):
                    arm(self.agent, point)
                self.framework.kill(name, kill_policy={"grace_period": {"nanoseconds": 0}})
            if point.startswith("end"):
                self.replace_agent()
            self.framework.end(name)
            wait_until(lambda: not self.is_mounted_anywhere())
        self.assertEqual(rows_in(self.result(insertion("last"), self.volume)), [*rows, "last"])

    @needs_symbols
    def test_rows_stay_while_volumes_are_created_and_destroyed(self) -> None:
        """volume_life_test.py kills the agent at each step of these operations."""
        def crash_in(point: str, volume: dict) -> None:
            arm(self.agent, point)
            self.accept(point.split(":")[0], volumes=[volume])
            self.replace_agent()

        other = {**self.volume, "disk": {**self.volume["disk"], "persistence": {"id": "other"}}}
        neighbour = self.launch(insertion("first", "sleep 600"), self.volume)
        wait_until(lambda: rows_in(self.agent.output(neighbour)) == ["first"])
        self.offered()
        crash_in("create: folder made", other)
        self.assertEqual(self.result("ls -A /srv", other, user="root"), "")
        copy(self.seed, self.folder(other))
        self.result(insertion("new"), other)
        self.agent.process.kill()
        self.replace_agent()
        self.assertEqual(rows_in(self.result(insertion("again"), other)), ["new", "again"])
        self.offered(other)
        crash_in("destroy: entry removed", other)
        wait_until(lambda: not self.folder(other).exists())
        self.framework.kill(neighbour, kill_policy={"grace_period": {"nanoseconds": 0}})
        self.assertEqual(self.framework.end(neighbour)[0], "TASK_KILLED")
        self.assertEqual(rows_in(self.result(insertion("last"), self.volume)), ["first", "last"])

    @needs_symbols
    def test_an_executor_keeps_its_rows_and_loses_the_mount(self) -> None:
        executor = self.executor()
        executor["command"]["user"] = "root"

        def insert(row: str) -> str:
            return self.launch(insertion(row, settings=FROM_OPT), self.volume, executor=executor)

        rows = ["first"]
        self.assertIn('step = "first"', self.outcome(insert("first")))
        self.framework.running(self.launch("# stay", executor=executor))  # An executor that loses all tasks is shut down.
        for point in self.STEPS_OF_MOUNTS:
            self.assertEqual(self.result("ls", executor=executor), "stderr\nstdout\n")
            arm(self.agent, point)
            name = insert(point)
            self.replace_agent()
            reached = point.startswith("unmount")
            rows += [point] * reached
            self.assertEqual(self.framework.end(name)[0], "TASK_FINISHED" if reached else "TASK_LOST", point)
            self.assertFalse(self.is_mounted_anywhere(), point)
        self.assertEqual(rows_in(self.outcome(insert("last"))), [*rows, "last"])


class Docker(Mesos):
    STEPS_OF_MOUNTS = ["mount: attached", "unmount: noted"]  # The steps are the same, and at these the container has the mount.
    test_rows_stay_while_volumes_are_created_and_destroyed = None  # No containerizer takes part in those steps.

    def container(self, *volumes: dict) -> dict:
        return docker("host", volumes=[bind("data", "/srv"), *(bind(TREE / path, "/" + path, "RO") for path in ("usr", "etc/passwd"))])

    def executor_container(self) -> dict:
        own = [bind(path, path, "RO") for path in ("/usr", "/etc/passwd", self.host)]
        return docker("host", volumes=[bind(TREE, "/opt", "RO"), *own])


if __name__ == "__main__":
    unittest.main()
