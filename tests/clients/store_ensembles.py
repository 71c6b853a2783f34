"""Three real servers of ZooKeeper or etcd, each on a machine of its own."""

import contextlib
import importlib.util
import json
import os
import pathlib
import secrets
import shutil
import socket
import subprocess
import urllib.request

from own_network import shell
from routed_machines import Machine
from sizes import sized
from store_servers import LEAN_ETCD, LEAN_ZOOKEEPER, ZOOKEEPER_JARS, etcdctl, need_package, zookeeper_classes, zookeeper_command
from waiting import wait_until


class Program:
    """A process on a machine, which can be started again."""

    def __init__(self, machine: Machine, command: list[str], log: pathlib.Path) -> None:
        self.machine, self.command, self.log = machine, command, log
        self.start()

    def start(self) -> None:
        with self.machine.entered(), self.log.open("ab") as log:
            self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class Ensemble:
    scheme = ""
    port = 0

    def __init__(self, folder: pathlib.Path) -> None:
        self.data = folder / "data"
        self.data.mkdir()
        shell(f"mount -t tmpfs -o size=2g none {self.data}")
        self.machines = [Machine() for _ in range(3)]
        self.addresses = ",".join(f"{machine.ip}:{self.port}" for machine in self.machines)
        self.path = self.url = ""
        self.servers = [Program(machine, self.set_up(n), folder / f"server{n}.log") for n, machine in enumerate(self.machines)]

    def take_new_path(self) -> None:
        self.path = f"/c{secrets.token_hex(4)}"
        self.url = f"{self.scheme}://{self.addresses}{self.path}"

    def set_up(self, n: int) -> list[str]:
        """Writes the files of a server, and returns its command."""
        raise NotImplementedError

    def leads(self, server: Program) -> bool:
        """OSError if it does not serve."""
        raise NotImplementedError

    def fill(self) -> None:
        raise NotImplementedError

    def make_room(self) -> None:
        raise NotImplementedError

    def leader(self) -> Program:
        """Waits until all three serve."""
        def found() -> Program | None:
            with contextlib.suppress(OSError):
                leaders = [server for server in self.servers if self.leads(server)]
                return leaders[0] if len(leaders) == 1 else None
            return None

        return wait_until(found, patience=120)

    def kill(self) -> None:
        for server in self.servers:
            server.kill()

    def start(self) -> None:
        for server in self.servers:
            server.start()

    def wipe(self) -> None:
        self.kill()
        for n in range(len(self.servers)):
            shutil.rmtree(self.data / str(n))
            self.set_up(n)

    def close(self) -> None:
        self.kill()
        shell(f"umount {self.data}")


class ZooKeepers(Ensemble):
    scheme, port = "zk", 2181

    def __init__(self, folder: pathlib.Path) -> None:
        need_package(os.path.exists(ZOOKEEPER_JARS[0]), "zookeeper")
        need_package(importlib.util.find_spec("kazoo"), "python3-kazoo")
        super().__init__(folder)

    def set_up(self, n: int) -> list[str]:
        own = self.data / str(n)
        own.mkdir()
        (own / "myid").write_text(f"{n + 1}\n")
        (own / "zoo.cfg").write_text("\n".join([
            "tickTime=200", "initLimit=25", "syncLimit=10", "maxSessionTimeout=600000", "cnxTimeout=1000", "preAllocSize=1",
            "fastleader.maxNotificationInterval=1000", f"dataDir={own}", f"clientPort={self.port}", "admin.enableServer=false",
            *LEAN_ZOOKEEPER, *(f"server.{i + 1}={machine.ip}:2888:3888" for i, machine in enumerate(self.machines))]))
        return zookeeper_command(own, *zookeeper_classes())

    def leads(self, server: Program) -> bool:
        with socket.create_connection((server.machine.ip, self.port), timeout=1) as connection, connection.makefile("rb") as file:
            connection.sendall(b"srvr")
            answer = file.read()
        if b"Mode:" not in answer:
            raise OSError("it does not serve")
        return b"Mode: leader" in answer

    def fill(self) -> None:
        """The disk shrinks to what it holds. That fails if a server has just written."""
        wait_until(lambda: subprocess.run(["mount", "-o", f"remount,size={shutil.disk_usage(self.data).used + 8192}", self.data],
                                          capture_output=True, check=False).returncode == 0)

    def make_room(self) -> None:
        self.kill()
        shell(f"mount -o remount,size=2g {self.data}")
        self.start()


class Etcds(Ensemble):
    scheme, port = "etcd", 2379

    def __init__(self, folder: pathlib.Path) -> None:
        need_package(shutil.which("etcd") and shutil.which("etcdctl"), "etcd-server and etcd-client")
        super().__init__(folder)

    def set_up(self, n: int) -> list[str]:
        peers = [f"http://{machine.ip}:2380" for machine in self.machines]
        client = f"http://{self.machines[n].ip}:{self.port}"
        return [*LEAN_ETCD, "etcd", "--name", f"e{n}", "--data-dir", f"{self.data}/{n}", "--listen-client-urls", client,
                "--advertise-client-urls", client, "--listen-peer-urls", peers[n], "--initial-advertise-peer-urls", peers[n],
                "--initial-cluster", ",".join(f"e{i}={peer}" for i, peer in enumerate(peers)),
                "--quota-backend-bytes", sized("5000000", "16000000")]

    def status(self, server: Program) -> dict:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"http://{server.machine.ip}:{self.port}/v3/maintenance/status", b"{}", timeout=5) as answer:
            return json.load(answer)

    def leads(self, server: Program) -> bool:
        status = self.status(server)
        if "leader" not in status:
            raise OSError("it knows no leader")
        return status["leader"] == status["header"]["member_id"]

    def fill(self) -> None:
        wait_until(lambda: "space exceeded" in etcdctl(self.addresses, "put", "/other", text="x" * 1_400_000).stderr)

    def make_room(self) -> None:
        """A write that is under way can raise the alarm again."""
        def writes_again() -> bool:
            revision = self.status(self.leader())["header"]["revision"]
            steps = (("compact", "--physical", revision), ("defrag",), ("alarm", "disarm"), ("put", "/other", "x"))
            return [etcdctl(self.addresses, *step).returncode for step in steps][1:] == [0, 0, 0]

        wait_until(writes_again)
