#!/usr/bin/env python3
"""Runs an image of PostgreSQL with both containerizers, and cuts the power of the disk under it."""

import contextlib
import fcntl
import os
import re
import shlex
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

import debian_image_test as debian
from cluster import MESETA, Daemon, meseta, started, wait_until
from command_case import CommandTest
from disk import alone
from docker_engine import LIGHT, Engine, need_engine
from docker_tasks import PATIENCE
from images import layer
from own_network import enter_own_network

PASSWORD = "open-sesame-4711"
START = b"""#!/bin/sh
set -e
if [ "$(id -u)" = 0 ]; then
  chown postgres "$PGDATA"
  chmod 700 "$PGDATA"
  PASSWORD=$(cat "$POSTGRES_PASSWORD_FILE") exec setpriv --reuid postgres --regid postgres --init-groups "$0" "$@"
fi
[ -s "$PGDATA/PG_VERSION" ] || echo "$PASSWORD" | initdb --username "$POSTGRES_USER" --auth scram-sha-256 --pwfile /dev/stdin
exec "$@" -h 127.0.0.1 -k ''
"""
SHUTDOWN, WITHOUT_FLUSH = 0x8004587D, 2  # The request and the flag of ioctl(2) that shut down an ext4 file system.


class PoweredDisk:
    """A file system that can lose all that was not synced."""

    def __init__(self, test: unittest.TestCase) -> None:
        self.files = test.enterContext(tempfile.TemporaryDirectory(prefix="meseta-", dir="/dev/shm"))
        self.folder = test.enterContext(tempfile.TemporaryDirectory(prefix="meseta-disk-"))
        subprocess.run(["mkfs.ext4", "-q", self.files + "/before", "1g"], check=True)
        if self.mount("before") != 0:
            test.skipTest("needs a loop device (optional)")
        test.addCleanup(self.unmount)

    def mount(self, name: str) -> int:
        return subprocess.call(["mount", "-o", "loop,commit=3600", f"{self.files}/{name}", self.folder])

    def unmount(self) -> None:
        subprocess.run(["umount", "--lazy", self.folder], check=True)

    def cut_power(self) -> None:
        root = os.open(self.folder, os.O_RDONLY)
        fcntl.ioctl(root, SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))
        os.close(root)

    def power_on(self) -> None:
        """With a copy, as a namespace that is ending can still hold the first."""
        self.unmount()
        subprocess.run(["cp", "--sparse=always", self.files + "/before", self.files + "/after"], check=True)
        assert self.mount("after") == 0


def sql(statement: str, password: str = PASSWORD) -> str:
    ran = subprocess.run([debian.PSQL, "-h", "127.0.0.1", "-p", "5433", "-U", "shop", "postgres", "-qAtc", statement],
                         env={**os.environ, "PGPASSWORD": password}, capture_output=True, text=True, check=False)
    return ran.stdout.strip() + ran.stderr


def processes_with(text: str) -> list[int]:
    """Those in the network of this test whose command line has the text."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "ns/net").samefile("/proc/self/ns/net") and re.search(text.encode(), (process / "cmdline").read_bytes()):
                found.append(int(process.name))
    return found


def kill_all(text: str) -> None:
    def none_left() -> bool:
        found = processes_with(text)
        for process in found:
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)
        return not found

    wait_until(none_left, PATIENCE)


class Image(CommandTest):
    @classmethod
    def setUpClass(cls) -> None:
        need_engine()
        if not debian.TREE.is_dir() or not shutil.which("psql"):
            raise unittest.SkipTest(f"needs psql and {debian.TREE}: run tools/debian_servers.sh, or set DEBIAN_TREE")
        enter_own_network()
        alone()
        cls.files = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        programs = next(debian.TREE.glob("usr/lib/postgresql/*/bin")).relative_to(debian.TREE)
        config = {"Cmd": ["postgres"], "StopSignal": "SIGINT", "Volumes": {"/var/lib/postgresql/data": {}},
                  "Env": [f"PATH=/{programs}:{debian.PATH}", "PGDATA=/var/lib/postgresql/data"]}
        debian.save_images(cls.files + "/servers.tar", {"postgres": (layer(("start", START)), config)})
        os.mkdir(cls.files + "/secrets", 0o700)
        os.mkdir(cls.files + "/secrets/shop")
        Path(cls.files, "secrets/shop/db-password").write_text(PASSWORD + "\n")

    def setUp(self) -> None:
        self.disk = PoweredDisk(self)

    def start_database(self, flag: str) -> "subprocess.Popen[bytes]":
        words = shlex.split(f"""execute --name db --role shop --mem 256 --checkpoint --failover-timeout 7d --user root
            {flag} servers:postgres --persistent-volume db:/var/lib/postgresql/data --secret-file db-password:/run/secrets/password
            --env POSTGRES_USER=shop --env POSTGRES_PASSWORD_FILE=/run/secrets/password --env PGPORT=5433""")
        wait_until(lambda: " unused " in meseta("volumes", "--master", self.masters).stdout, PATIENCE)
        client = subprocess.Popen([MESETA, *words, "--master", self.masters])
        self.addCleanup(client.wait)
        self.addCleanup(client.kill)
        wait_until(lambda: sql("select 1") == "1" or client.poll() is not None, PATIENCE)
        return client

    def expect_rows_to_survive(self, flag: str, *agent_flags: str, engine: Engine | None = None) -> None:
        master = started(self, Daemon("master", "--allocation-interval", "50ms", disk=self.disk.folder))
        self.masters = f"127.0.0.1:{master.port}"
        agent = started(self, Daemon("agent", "--master", self.masters, "--resources", "cpus:2;mem:1024;disk:512",
                                     "--secrets-dir", self.files + "/secrets", *agent_flags, disk=self.disk.folder))
        self.addCleanup(kill_all, "^postgres")
        wait_until(lambda: self.rows("agents"))
        self.ok("volumes", "create", "db", "--role", "shop", "--size", "256MB")
        client = self.start_database(flag)
        self.assertEqual(sql("create table orders as select generate_series(1, 1000)"), "")
        self.assertIn("password authentication failed", sql("select 1", "wrong"))

        for daemon in (master, agent):
            daemon.stop(signal.SIGKILL)
            daemon.start()
        self.assertEqual(sql("insert into orders values (1001)"), "")
        kill_all("^postgres")
        self.assertNotEqual(client.wait(PATIENCE), 0)
        self.start_database(flag)
        self.assertEqual(sql("insert into orders values (1002)"), "")

        self.disk.cut_power()
        for daemon in (master, agent):
            daemon.stop(signal.SIGKILL)
        kill_all(f"^postgres|^{re.escape(MESETA)}|^[^\0]*meseta-(init|docker)")
        if engine:
            engine.stop()
        self.disk.power_on()
        for daemon in filter(None, (engine, master, agent)):
            daemon.start()
        client = self.start_database(flag)
        self.assertEqual(sql("select count(*) from orders"), "1002")
        client.terminate()
        client.wait(PATIENCE)
        self.assertEqual(subprocess.run(["grep", "-rlF", PASSWORD, self.disk.folder], capture_output=True, check=False).stdout, b"")

    def test_without_an_engine(self) -> None:
        self.expect_rows_to_survive("--image", "--images-dir", self.files, "--docker-store-dir", self.files + "/store",
                                    "--docker-registry", "127.0.0.1:1")

    def test_with_docker(self) -> None:
        engine = started(self, Engine(*LIGHT))
        engine.client("load", "--input", self.files + "/servers.tar").check_returncode()
        self.expect_rows_to_survive("--docker-image", "--containerizers", "docker", "--docker-socket", engine.socket, engine=engine)


if __name__ == "__main__":
    unittest.main()
