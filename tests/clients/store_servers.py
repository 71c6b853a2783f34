"""Real servers of ZooKeeper and etcd for tests, each with its own folder and ports."""

import contextlib
import importlib
import importlib.util
import os
import pathlib
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
import urllib.request

from cluster import free_port
from java_flags import QUICK, archived_classes
from waiting import PATIENCE, wait_until

sys.path.append("/usr/lib/python3/dist-packages")  # Debian's Python may not be the first in the PATH.

ZOOKEEPER_JARS = ("/usr/share/java/zookeeper.jar", "/usr/share/java/slf4j-nop.jar")
JAVA = ("java", "-Xmx256m", *QUICK, "-cp", ":".join(ZOOKEEPER_JARS))
# With these a server uses fewer threads and keeps fewer statistics. It does not wait for the disk, as no test stops the kernel.
LEAN_ZOOKEEPER = ("nio.numWorkerThreads=0", "commitProcessor.numWorkerThreads=0", "forceSync=no",
                  "metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider")
LEAN_ETCD = ("env", "GOMAXPROCS=1", "GOGC=400", "ETCD_UNSAFE_NO_FSYNC=true")


def need_package(found: object, package: str) -> None:
    if not found:
        assert not os.environ.get("REQUIRE_LINUX"), f"the package {package} is missing"
        raise unittest.SkipTest(f"needs the package {package}")


def etcdctl(addresses: str, *arguments: str, text: str = "") -> subprocess.CompletedProcess[str]:
    need_package(shutil.which("etcdctl"), "etcd-client")
    return subprocess.run(["etcdctl", "--endpoints", addresses, "--command-timeout", "30s", *arguments], input=text,
                          env={"PATH": os.environ["PATH"]}, capture_output=True, text=True, check=False)


def remove_first_election_entry(url: str) -> None:
    """The store does the same when the leader's session ends. The URL has no login."""
    scheme, _, addresses, path = url.split("/", 3)
    if scheme == "etcd:":
        first = etcdctl(addresses, "get", "--prefix", f"/{path}/masters/", "--keys-only", "--sort-by", "CREATE").stdout.split()[0]
        etcdctl(addresses, "del", first).check_returncode()
        return
    need_package(importlib.util.find_spec("kazoo"), "python3-kazoo")
    with contextlib.closing(importlib.import_module("kazoo.client").KazooClient(addresses, timeout=PATIENCE)) as client:
        client.start(PATIENCE)
        try:
            first = min(name for name in client.get_children(f"/{path}") if name.startswith("json.info_"))
            client.delete(f"/{path}/{first}")
        finally:
            client.stop()


class StoreServer:
    """One server on the loopback. It can be stopped and started again."""

    scheme = ""
    tuning: tuple[str, ...] = ()

    def __init__(self, *settings: str) -> None:
        self.settings = settings
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="meseta-store-"))
        self.port = free_port()
        self.peer_port = free_port()
        self.start()

    def command(self) -> list[str]:
        raise NotImplementedError

    def serves(self) -> bool:
        raise NotImplementedError

    def start(self) -> None:
        log = self.folder / "log"
        with log.open("ab") as file:
            self.process = subprocess.Popen(self.command(), stdin=subprocess.DEVNULL, stdout=file, stderr=file)

        def ready() -> bool:
            assert self.process.poll() is None, log.read_text()
            with contextlib.suppress(OSError):
                return self.serves()
            return False

        wait_until(ready)

    def stop(self) -> None:
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def wipe(self) -> None:
        self.stop()
        shutil.rmtree(self.folder / "data")
        self.start()

    def close(self) -> None:
        self.stop()
        shutil.rmtree(self.folder)

    def new_url(self, login: str = "") -> str:
        """With a path that nobody has used."""
        return f"{self.scheme}://{login and login + '@'}127.0.0.1:{self.port}/test/c{secrets.token_hex(4)}"


class ZooKeeper(StoreServer):
    """The settings are lines of zoo.cfg."""

    scheme = "zk"
    tuning: tuple[str, ...] = LEAN_ZOOKEEPER

    def __init__(self, *settings: str, java_flags: tuple[str, ...] = ()) -> None:
        need_package(os.path.exists(ZOOKEEPER_JARS[0]), "zookeeper")
        self.java_flags = java_flags or zookeeper_classes()
        super().__init__(*settings)

    def command(self) -> list[str]:
        lines = ("tickTime=200", "maxSessionTimeout=600000", f"dataDir={self.folder}/data", "clientPortAddress=127.0.0.1",
                 f"clientPort={self.port}", "admin.enableServer=false", "preAllocSize=1024", *self.tuning, *self.settings)
        (self.folder / "zoo.cfg").write_text("\n".join(lines) + "\n")
        return zookeeper_command(self.folder, *self.java_flags)

    def serves(self) -> bool:
        with socket.create_connection(("127.0.0.1", self.port), timeout=1) as connection, connection.makefile("rb") as answer:
            connection.sendall(b"srvr")
            return b"Mode:" in answer.read()


def zookeeper_command(folder: pathlib.Path, *java_flags: str) -> list[str]:
    return [*JAVA, *java_flags, "org.apache.zookeeper.server.quorum.QuorumPeerMain", f"{folder}/zoo.cfg"]


def zookeeper_classes() -> list[str]:
    """Flags of Java that halve the cost of a server's start."""
    def write_archive(flag: str) -> None:
        with contextlib.closing(ZooKeeper(java_flags=(flag,))) as server:
            server.process.terminate()
            server.process.wait(timeout=120)

    return archived_classes(":".join(ZOOKEEPER_JARS), write_archive)


class Etcd(StoreServer):
    """The settings are flags."""

    scheme = "etcd"
    tuning: tuple[str, ...] = LEAN_ETCD

    def __init__(self, *settings: str) -> None:
        need_package(shutil.which("etcd"), "etcd-server")
        super().__init__(*settings)

    def command(self) -> list[str]:
        client, peer = f"http://127.0.0.1:{self.port}", f"http://127.0.0.1:{self.peer_port}"
        return [*self.tuning, "etcd", "--name", "one", "--data-dir", f"{self.folder}/data", "--listen-client-urls", client,
                "--advertise-client-urls", client, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                "--initial-cluster", f"one={peer}", "--heartbeat-interval", "40", "--election-timeout", "200", *self.settings]

    def serves(self) -> bool:
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/health", timeout=5) as answer:
            return b"true" in answer.read()
