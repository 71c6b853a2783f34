"""A cluster that a release has made with `meseta init` and `join` is upgraded under load, by the steps of docs/upgrading.md.

Three masters keep their registry in etcd. A Compose application has a writer on each machine, which sends rows over the private
network to a database. The database acknowledges a row when it has appended the row to a file in a shared volume.
"""

import contextlib
import itertools
import json
import re
import shutil
import socket
import subprocess
import tarfile
import unittest
import unittest.mock
import urllib.request
from pathlib import Path
from typing import Any

from cluster import MESETA
from docker_engine import NO_BRIDGE, NO_SECCOMP, Engine, need_engine
from images import Image, layer, shell
from joined import NO_REGISTRY, Host, Person, service
from releases import Has, Release, for_each_release
from routed_machines import Machine, become_router
from two_computers import need
from waiting import wait_until

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
STORE = b"""#!/bin/sh
while read -r row; do echo "$row" >> /rows/ledger && echo "$row"; done
"""
# A writer prints the rows that the database acknowledges. It sends one series over a connection that it holds, and opens a new
# connection for each row of the other series. It never repeats a row, so a failure leaves a gap in the numbers.
WRITE = b"""#!/bin/sh
count() { n=0; while sleep 0.25; do n=$((n + 1)); echo "$1-$n"; done; }
until busybox nc db 7000 < /dev/null; do sleep 0.25; done
read -r id < /proc/sys/kernel/random/uuid
count "new-$id" | while read -r row; do echo "$row" | busybox nc db 7000; done &
count "held-$id" | busybox nc db 7000
"""
# The variable INSTANCE_OF lets the test find the processes of its instances.
APPLICATION = """
services:
  db:
    image: box
    command: busybox nc -ll -p 7000 -e /bin/store
    environment: [INSTANCE_OF=$PWD/db]
    healthcheck: {test: "busybox netstat -ltn | busybox grep -q :7000", interval: 2s, timeout: 1m}
    volumes: ["rows:/rows"]
    ports: ["7000:7000"]
    stop_grace_period: 100ms
  report:
    image: box
    command: busybox httpd -f -p 80 -h /rows
    environment: [INSTANCE_OF=$PWD/report]
    volumes: ["rows:/rows:ro"]
    ports: ["8080:80"]
    stop_grace_period: 100ms
  writer:
    profiles: [load]
    image: box
    command: /bin/write
    environment: [INSTANCE_OF=$PWD/writer]
    deploy: {mode: global}
    depends_on: [db]
    stop_grace_period: 100ms
volumes: {rows: }
"""


def setUpModule() -> None:
    need_engine()
    need("etcd", "wg", "wireguard-go")
    become_router()


class Installation(Person):
    """A user whose computer has its own copy of the program and of the helper programs."""

    def install(self, program: str) -> None:
        """Replaces the files as a package does. Processes that run keep the old files."""
        (self.home / "bin").mkdir(exist_ok=True)
        for helper in ("", "-init", "-fetch", "-pull", "-docker", "-archive"):
            Path(shutil.copy(program + helper, self.home / "bin/new")).replace(self.home / f"bin/meseta{helper}")

    def popen(self, *arguments: object, **more: Any) -> "subprocess.Popen[str]":
        with unittest.mock.patch("joined.program_for_all", return_value=str(self.home / "bin/meseta")):
            return super().popen(*arguments, **more)

    def json(self, *arguments: object) -> Any:
        return json.loads(self.run(*arguments, "--json"))

    def version(self) -> str:
        return self.run("version").split()[1].rstrip(",")


class Node(Installation, Host):
    """A machine of the cluster."""


class Upgrade(unittest.TestCase):
    maxDiff = None
    nodes: list[Node]
    admin: Node
    team: Installation
    scraper: Installation

    def add_node(self, program: str, docker: bool = False) -> Node:
        machine = Machine()
        image = Image(shell(), layer(("bin/store", STORE, {"mode": 0o755}), ("bin/write", WRITE, {"mode": 0o755})), Env=["PATH=/bin"])
        settings = {}
        if docker:
            with machine.entered():
                engine = Engine(*NO_SECCOMP)
            self.addCleanup(engine.close)
            engine.load({"box": image})
            settings = {"containerizers": "docker,mesos", "docker_socket": engine.socket}
        node = Node(self.addCleanup, f"node-{len(self.nodes) + 1}", network=machine, etcd=True)
        node.install(program)
        image.save(str(node.home / "box.tar"))
        node.agent_settings(images_dir=str(node.home), docker_registry=NO_REGISTRY, **settings)
        self.nodes.append(node)
        return node

    def log_in(self, program: str, token: str) -> Installation:
        person = Installation(self.addCleanup)
        person.install(program)
        person.run("login", token)
        return person

    def make_cluster(self, program: str) -> None:
        """The first three machines are masters and agents, and run images without Docker. The fourth is an agent with Docker.

        The database starts on the first machine. It is exported with one row, and moves to the fourth machine with two rows.
        """
        self.nodes = []
        self.admin = self.add_node(program)
        agent_token, *master_tokens = self.admin.init()
        self.team = self.log_in(program, self.admin.run("account", "add", "ci", "--deploy", "shop", "--ports", "7000,8080"))
        self.scraper = self.log_in(program, self.admin.run("account", "add", "prometheus", "--metrics"))
        self.team.variables["PWD"] = str(self.team.home)
        self.team.file(APPLICATION, "compose.yaml")
        self.up()
        self.add_row("exported")
        self.team.run("data", "export", "db", "--file", "archive.tar")
        self.add_row("moved")
        for token in master_tokens:
            self.add_node(program).start("join", token)
        self.add_node(program, docker=True).start("join", agent_token)
        self.team.run("data", "move", "db", "--to", "node-4")
        self.team.variables["COMPOSE_PROFILES"] = "load"
        self.up()
        self.await_ports()

    def up(self) -> str:
        return self.team.run("up", "compose.yaml", "--pull", "missing")

    def await_ports(self) -> None:
        """Waits until both published ports are open on each machine. It is called only after a command that starts the services."""
        def are_open() -> bool:
            with contextlib.suppress(OSError):
                for node, port in itertools.product(self.nodes, (7000, 8080)):
                    socket.create_connection((node.ip, port), timeout=5).close()
                return True
            return False
        wait_until(are_open)

    def add_row(self, row: str) -> None:
        self.await_ports()
        with socket.create_connection((self.admin.ip, 7000), timeout=60) as connection:
            connection.sendall(f"{row}\n".encode())
            self.assertEqual(connection.recv(100).decode(), f"{row}\n")

    def rows(self, node: Node) -> list[str]:
        """Reads the database's file from the service that shares its volume, through the published port of this machine."""
        with OPENER.open(f"http://{node.ip}:8080/ledger", timeout=60) as answer:
            return str(answer.read().decode()).split()

    def assert_traffic(self, node: Node) -> None:
        """Waits until a further row of each series of each writer has arrived."""
        known = len(self.rows(node))
        wait_until(lambda: len({row.rpartition("-")[0] for row in self.rows(node)[known:]}) == 2 * len(self.nodes))

    def acknowledged_rows(self) -> set[str]:
        """Returns the rows that the writers have printed, and checks that the database has answered every row so far."""
        rows = [line.partition("| ")[2] for line in self.team.run("logs", "writer").splitlines()]
        series: dict[str, list[int]] = {}
        for row in rows:
            name, _, number = row.rpartition("-")
            series.setdefault(name, []).append(int(number))
        self.assertEqual(len(series), 2 * len(self.nodes))
        for name, numbers in series.items():
            self.assertEqual(numbers, list(range(1, len(numbers) + 1)), name)
        return set(rows)

    def services(self) -> dict[str, Any]:
        """Returns the version, the instances and the volumes of each service, as the leader lists them."""
        return {one["name"]: {"version": one["version"],
                              "instances": sorted((task["task"], task["hostname"], task["state"]) for task in one["instances"]),
                              "volumes": [(volume["state"], volume["hostname"], volume["id"]) for volume in one.get("volumes", [])]}
                for one in self.team.json("ps")["services"]}

    def processes(self) -> set[tuple[str, int, int]]:
        """Returns the service, the start time and the pid of the oldest process in each container."""
        containers: dict[str, list[tuple[str, int, int]]] = {}
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                found = re.search(f"INSTANCE_OF={self.team.home}/(\\w+)", (process / "environ").read_text(errors="replace"))
                if found and (process / "exe").readlink().name == "busybox":
                    start = int((process / "stat").read_text().rpartition(")")[2].split()[19])
                    containers.setdefault(str((process / "ns/mnt").readlink()), []).append((found[1], start, int(process.name)))
        return {min(processes) for processes in containers.values()}

    def findings(self) -> set[str]:
        """Returns the kinds of the doctor's findings, without the one that only says that this kernel has no WireGuard."""
        report = json.loads(self.admin.attempt("doctor", "--json").stdout)
        return {one["kind"] for one in report["findings"]} - {"tunnel"}

    def back_up_registry(self) -> None:
        folder = self.admin.folder / "master"
        self.admin.run("registry", "backup", "etcd://127.0.0.1:5052/meseta", "registry.backup", "--store-ca-file", folder / "store-ca.pem",
                       "--store-cert-file", folder / "store.pem", "--store-key-file", folder / "store.key")

    def versions(self) -> dict[str, list[str]]:
        """Returns the versions that the daemons of each machine report in their metrics."""
        addresses = {node.name: [node.master, node.agent] if node in self.nodes[:3] else [node.agent] for node in self.nodes}
        return {name: [version for address in daemons
                       for version in re.findall(r'build_info{version="(.*?)"', self.scraper.ask(address, "/metrics")[1])]
                for name, daemons in addresses.items()}

    def replace_program(self, node: Node, program: str) -> None:
        """Rows must arrive while the daemons of the machine are stopped, and when they run again."""
        node.install(program)
        node.stop()
        self.assert_traffic(node)
        node.start("init" if node is self.admin else "join")
        wait_until(lambda: self.admin.active_agents() == [one.name for one in self.nodes])
        self.assert_traffic(node)

    def upgrade_machines(self, release: Release) -> None:
        """The standby masters come first, then the leader, and then the agent. The first machine also tries the way back."""
        leader = self.admin.json("masters")["leader"]
        first, *others = sorted(self.nodes[:3], key=lambda node: node.master == leader) + self.nodes[3:]
        self.replace_program(first, MESETA)
        self.assertIn("version", self.findings())
        self.replace_program(first, release.program)
        for node in (first, *others):
            self.replace_program(node, MESETA)

    def assert_import_gives(self, archive: str, rows: list[str]) -> None:
        self.team.run("data", "import", "db", "--file", archive)
        self.await_ports()
        self.assertEqual(self.rows(self.admin), rows)

    @for_each_release(having=Has.MACHINES | Has.COMPOSE | Has.DATA_MOVES)
    def test_no_instance_restarts_and_no_row_is_lost(self, release: Release) -> None:
        self.make_cluster(release.program)
        viewer_token, agent_token = self.admin.run("account", "add", "ann", "--viewer"), self.admin.run("machine", "token")
        self.assert_traffic(self.admin)
        services, processes = self.services(), self.processes()
        accounts, machines = self.admin.json("account"), self.admin.json("machine")
        self.assertEqual(sorted(name for name, _, _ in processes), ["db", "report", *["writer"] * 4])
        self.assertEqual([volume[:2] for volume in services["db"]["volumes"]], [("used", "node-4"), ("old", "node-1")])
        self.assertEqual([one.get("etcd") for one in machines["machines"]], ["voter", "voter", "voter", None])

        self.back_up_registry()
        self.upgrade_machines(release)
        version = self.admin.version()
        self.assertEqual(self.versions(), {"node-1": [version] * 2, "node-2": [version] * 2, "node-3": [version] * 2, "node-4": [version]})
        self.assertEqual(self.findings(), set())
        self.assertEqual((self.admin.json("account"), self.admin.json("machine")), (accounts, machines))

        # The team's login and its unchanged file work with the program of the release, and with the new program.
        for program, answer in ((release.program, "unchanged"), (MESETA, "changed; finishes when it exits with 0"), (MESETA, "unchanged")):
            self.team.install(program)
            self.assertEqual(re.findall(rf"(\w+): {answer}", self.up()), ["db", "report", "writer"])
        self.assertEqual(self.services(), services)
        self.assertEqual(self.processes(), processes)

        # The tokens that the release has made still work, and the writer of a new machine reaches the database.
        viewer = self.log_in(MESETA, viewer_token)
        self.assertIn("writer", viewer.run("ps", "-n", "shop"))
        self.add_node(MESETA).start("join", agent_token)
        self.await_ports()
        self.assert_traffic(self.nodes[-1])

        # The export stops and starts the database, so the rows are also read by containers that the new program has made.
        acknowledged = self.acknowledged_rows() | {"exported", "moved"}
        self.team.run("down", "writer")
        self.team.run("data", "export", "db", "--file", "new.tar")
        self.await_ports()
        self.assertEqual(acknowledged - set(self.rows(self.admin)), set())

        # docs/reference/service_data.md says that a user returns to an old copy by packing its folder and importing that.
        _, (_, _, old_copy) = services["db"]["volumes"]
        with tarfile.open(self.team.home / "old_copy.tar", "w") as archive:
            archive.add(self.admin.agent_work / "volumes/roles/shop" / old_copy, ".")
        self.assert_import_gives("old_copy.tar", ["exported", "moved"])
        self.assert_import_gives("archive.tar", ["exported"])
        self.team.run("data", "delete", "db", "--old", "--yes")
        self.assertEqual(list((self.admin.agent_work / "volumes/roles/shop").iterdir()), [])
        self.assertIn("(4 agents, 1 framework)", self.admin.run("registry", "restore", "registry.backup", "restored"))


class ImageVolumes(unittest.TestCase):
    """The image declares a volume below the mount of a service, so a release has kept the service's files in an anonymous volume."""

    def up(self, node: Node, row: str, *flags: str, **mounts: dict[str, object]) -> "subprocess.CompletedProcess[str]":
        """Each instance adds a file, and then prints the names of all files."""
        command = f"touch /pg/data/{row} && echo $(ls /pg/data); exec sleep 600"
        keys = {"image": "box", "containerizer": "docker", "command": command, "update": {"order": "stop_first", "healthy_for": "10ms"}}
        services = [service(name, **keys | more) for name, more in mounts.items()]
        return node.attempt("up", node.file({"namespace": "shop", "services": services}), "--pull", "missing", *flags)

    @for_each_release(having=Has.MACHINES)
    def test_the_files_move_into_the_mount_when_the_instance_ends(self, release: Release) -> None:
        engine = Engine(*NO_BRIDGE)
        self.addCleanup(engine.close)
        engine.load({"box": Image(shell(), layer(("pg/data/0-seed", b"")), Env=["PATH=/bin"], Volumes={"/pg/data": {}})})
        node = Node(self.addCleanup, "node")
        node.install(release.program)
        node.agent_settings(containerizers="docker,mesos", docker_socket=engine.socket, docker_registry=NO_REGISTRY)
        node.start("init")
        mounts: dict[str, dict[str, object]] = {name: {"volumes": [f"{node.home / name}:/pg"]} for name in ("host", "occupied", "early")}
        mounts["folder"] = {"data": {"size": "1MB", "folders": ["rows:/pg"]}}
        (node.home / "host/data").mkdir(parents=True)
        (node.home / "host/data/unseen").touch()
        self.assertEqual(self.up(node, "1-old", **mounts).returncode, 0)
        (node.home / "occupied/data/other").touch()
        node.install(MESETA)
        for _ in range(2):  # The second agent finds the holders of the first agent.
            node.stop()
            node.start("init")

        # A new instance does not start on an empty folder while the old instance still has the files.
        self.up(node, "2-new", "--wait", "0s", early=mounts["early"] | {"update": {"order": "start_first"}})
        wait_until(lambda: "stop that instance first" in node.attempt("ps", "-n", "shop", "early").stdout)
        node.run("down", "-n", "shop", "early")

        self.assertIn("restart the service first", node.refusal("data", "export", "folder", "-n", "shop", "--live", "--file", "live.tar"))

        # Someone else has written to this folder, so only a user can say which files count.
        self.up(node, "2-new", "--wait", "0s", occupied=mounts["occupied"])
        wait_until(lambda: "rename the copy" in node.attempt("ps", "-n", "shop", "occupied").stdout)
        node.run("down", "-n", "shop", "occupied")
        (node.home / "occupied/data").rename(node.home / "occupied/unwanted")
        next((node.home / "occupied").glob("data.from-*")).rename(node.home / "occupied/data")

        self.assertEqual(self.up(node, "2-new", **mounts).returncode, 0)
        for name in mounts:
            wait_until(lambda: "2-new" in node.run("logs", "-n", "shop", name))
            self.assertEqual(node.run("logs", "-n", "shop", name).splitlines()[-1].partition("| ")[2], "0-seed 1-old 2-new", name)
        self.assertEqual(len(list((node.home / "host").glob("data.hidden-*/unseen"))), 1)
        node.run("data", "export", "folder", "-n", "shop", "--live", "--file", "live.tar")
        node.run("down", "-n", "shop", "--yes")
        wait_until(lambda: not engine.containers() and not engine.client("volume", "ls", "--quiet").stdout)


if __name__ == "__main__":
    unittest.main()
