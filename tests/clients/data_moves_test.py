#!/usr/bin/env python3
"""Tests how the data of services grow, move, and pass through archives."""

import contextlib
import glob
import gzip
import io
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tarfile
import tempfile
import threading
import unittest
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Daemon, free_port, started
from disk import Disk, alone
from images import BUSYBOX, Image, layer, missing, shell
from manual_page import check_page
from fault_points import arm, needs_symbols
from namespace_case import NamespaceCase
from service_case import Json, service

# Each with the agent that reaches it: the source, or the one of the copy.
STEPS = (("transfer: sealed", 0), ("transfer: incomplete", 1), ("send: part sent", 0), ("unpack: part received", 1),
         ("transfer: filled", 1), ("transfer: complete", 1), ("transfer: retired", 0), ("transfer: open", 1))
USER = "nobody" if os.geteuid() == 0 else None  # PostgreSQL refuses root.
POSTGRES = """set -e; PATH={programs}:$PATH
if [ ! -d rows/pg ]; then cp -a {empty} rows/pg; fi
exec postgres -D rows/pg -h 127.0.0.1 -p {port} -k ''"""


def counter(size: str = "50MB", **more: object) -> Json:
    """It prints how often it has started on its data."""
    return service("db", 'echo >> rows/log; wc -l < rows/log; exec sleep 600', data={"path": "rows", "size": size}, **more)


class DataCase(NamespaceCase):
    def start_cluster(self, *hostnames: str) -> None:
        self.master, = self.start_masters()
        self.agents: dict[str, Daemon] = {}
        for hostname in hostnames:
            self.add_agent(hostname)

    def add_agent(self, hostname: str, disk: str | None = None, megabytes: int = 2000, flags: tuple[str, ...] = ()) -> None:
        agent = started(self, Daemon("agent", "--master", self.masters, "--hostname", hostname, "--resources",
                                     f"cpus:2;mem:1024;disk:{megabytes}", *flags, disk=disk))
        os.chmod(agent.folder.name, 0o755)
        self.addCleanup(self.take_down, self.space)
        self.agents[hostname] = agent
        self.until(lambda: any(one["hostname"] == hostname and one["active"] for one in self.master.page("/slaves")["slaves"]))

    def volumes(self) -> list[str]:
        return [f"{one['state']} {one['hostname']} {one['megabytes']}" for one in self.ps("db")["volumes"]]

    def folder_of_data(self) -> Path:
        volume = self.ps("db")["volumes"][0]
        return Path(self.agents[volume["hostname"]].folder.name, "volumes/roles/shop", volume["id"])

    def starts(self) -> str:
        return self.output("db")[-1]

    def pipe(self, first: str, second: str, status: int = 0) -> str:
        """Runs two commands of Meseta in a pipe, and returns what they print as errors."""
        ran = subprocess.run(f"{MESETA} {first} | {MESETA} {second}", shell=True, env=self.environment(), capture_output=True, text=True,
                             check=False)
        self.assertEqual(ran.returncode, status, ran.stderr)
        return ran.stderr


class Commands(DataCase):
    def test_a_volume_grows_in_place_or_says_where_there_is_room(self) -> None:
        self.start_cluster()
        self.add_agent("small", megabytes=200)
        self.up(counter())
        self.up(counter("150MB"))
        self.assertEqual((self.volumes(), self.starts()), (["used small 150"], "2"))
        self.assertIn("cannot shrink", self.up(counter("100MB"), status=2))
        self.assertIn("small has 50 MB free; no other agent has 500 MB", self.up(counter("500MB"), status=2))
        self.add_agent("large")
        self.assertIn("large has enough space: `meseta data move db --to large -n shop`", self.up(counter("500MB"), status=2))
        self.assertIn("did you mean 'large'?", self.meseta("data", "move", "db", "--to", "larg", status=2))
        self.meseta("data", "move", "db", "--to", "large")
        self.up(counter("500MB"))
        self.assertEqual((self.volumes(), self.starts()), (["used large 500", "old small 150"], "4"))
        self.meseta("data", "delete", "db", "--old", "--yes")
        self.assertEqual(self.volumes(), ["used large 500"])
        self.assertEqual(os.listdir(Path(self.agents["small"].folder.name, "volumes/roles/shop")), [])

    def test_an_import_that_the_file_system_cannot_hold_stops_nothing(self) -> None:
        alone()
        disk = Disk(megabytes=16)
        self.addCleanup(disk.close)
        self.start_cluster()
        self.add_agent("a", disk=disk.folder)
        self.up(counter("1MB"))
        archive = self.folder / "large.tar"
        archive.write_bytes(layer(("large", b"x" * (20 << 20))))
        self.assertIn("the file system on a has", self.meseta("data", "import", "db", "--file", str(archive), status=1))
        self.assertEqual(self.starts(), "1")

    def test_a_plain_drain_names_what_stays_down_and_its_data_can_still_move(self) -> None:
        self.start_cluster("a")
        self.up(counter())
        self.add_agent("b")
        self.assertIn("shop/db stays down, as its volume 0 is on a; `meseta data move db -n shop`", self.meseta("drain", "a"))
        self.meseta("data", "move", "db")
        self.assertEqual((self.volumes(), self.starts()), (["used b 50", "old a 50"], "2"))
        self.assertIn("on a, which is drained", self.meseta("data", "delete", "db", "--old", "--yes", status=2))

    def test_the_page_retires_a_machine(self) -> None:
        self.start_cluster("node-1")
        self.up(counter("1GB"), service("web"))
        self.add_agent("node-2")
        check_page(self, "docs/operators/maintenance.md", self.folder, 12, str, prefix=["env", f"MESETA_MASTER={self.masters}"])
        self.assertEqual((self.volumes(), self.starts()), (["used node-2 1024"], "4"))

    def test_an_export_is_imported_again(self) -> None:
        self.start_cluster("a")
        self.up(counter())
        archive = str(self.folder / "db.tar")
        self.meseta("data", "export", "db", "--file", archive)
        self.assertEqual((subprocess.check_output(["tar", "-xOf", archive, "--wildcards", "*log"]), self.starts()), (b"\n", "2"))
        live = subprocess.run([MESETA, "data", "export", "db", "--live"], env=self.environment(), capture_output=True, check=True)
        self.assertEqual((len(tarfile.open(fileobj=io.BytesIO(live.stdout)).getnames()), self.starts()), (2, "2"))
        self.meseta("restart", "db")
        self.meseta("data", "import", "db", "--file", archive)
        self.assertEqual((self.volumes(), self.starts()), (["used a 50", "old a 50"], "2"))

    def test_a_pipe_fills_one_volume_from_another(self) -> None:
        self.start_cluster("a")
        self.up(service("db", "test -f rows/log || head -c 9M /dev/urandom > rows/log; cksum < rows/log; exec sleep 600",
                        data={"path": "rows", "size": "50MB"}, instances=2))
        self.assertIn("export to a file first", self.pipe("data export db --index 0", "data import db --index 1 --unpacked-size 10MB", 2))
        for live in ("", "--live"):
            self.until(lambda: self.ps("db")["settled"] and not self.ps("db")["transfers"])
            self.pipe(f"data export db --index 0 {live}", "data import db --index 1")
        self.until(lambda: len(lines := self.output("db")) == 2 and lines[0] == lines[1])

    def test_an_old_copy_is_exported_and_so_brought_back(self) -> None:
        self.start_cluster("a")
        self.up(counter())
        self.add_agent("b")
        self.meseta("data", "move", "db")
        self.meseta("restart", "db")
        self.assertIn("has no old copy 'other'", self.meseta("data", "export", "db", "--copy", "other", "--file", os.devnull, status=2))
        self.pipe("data export db --copy shop.db.0", "data import db")
        self.assertEqual((self.volumes(), self.starts()), (["used b 50", "old a 50", "old b 50"], "2"))

    def test_no_transfer_begins_for_a_machine_that_is_away(self) -> None:
        self.start_masters(1, "--agent-ping-timeout", "1s", "--max-agent-ping-timeouts", "2")
        self.master, self.agents = self.candidates[0], {}
        self.add_agent("far")
        self.up(counter())
        archive = self.folder / "db.tar"
        archive.write_bytes(layer(("log", b"")))
        self.agents["far"].process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.agents["far"].process.send_signal, signal.SIGCONT)
        self.until(lambda: not self.master.page("/slaves")["slaves"])
        for words in (("export", "db", "--file", str(archive)), ("import", "db", "--file", str(archive)), ("move", "db")):
            self.assertIn("shop.db.0 is on far, which is not registered", self.meseta("data", *words, status=2))
            self.assertFalse(self.ps("db")["transfers"])

    def test_volumes_of_all_namespaces_count_for_the_choice_of_an_agent(self) -> None:
        self.start_cluster()
        for hostname, megabytes in (("a", 9000), ("b", 2000), ("c", 2000)):
            self.add_agent(hostname, megabytes=megabytes)
        hosts = []
        for space in ("shop", "wiki", "mail"):
            self.variables["MESETA_NAMESPACE"] = space
            self.addCleanup(self.take_down, space)
            self.up(counter())
            hosts.append(self.ps("db")["volumes"][0]["hostname"])
        self.assertEqual(sorted(hosts), ["a", "b", "c"])
        self.add_agent("d")
        self.meseta("data", "move", "db")
        self.assertEqual(self.volumes()[0], "used d 50")

    def test_an_export_that_is_interrupted_is_called_off(self) -> None:
        self.start_cluster("a")
        self.up(service("db", "trap 'touch rows/asked; until test -f rows/go; do sleep 0.1; done; exit' TERM; sleep 600 & wait",
                        data={"path": "rows", "size": "1MB"}, stop_grace="1m"))
        with subprocess.Popen([MESETA, "data", "export", "db", "--file", self.folder / "db.tar"], env=self.environment(),
                              stderr=subprocess.PIPE, text=True) as export:
            self.until((self.folder_of_data() / "asked").exists)
            export.terminate()
            self.assertIn("cancels the copy of volume 0", export.communicate()[1])
        (self.folder_of_data() / "go").touch()
        self.assertEqual((export.returncode, list(self.folder.glob("db.tar*"))), (-signal.SIGTERM, []))
        self.until(lambda: self.ps("db")["settled"] and "cancelled" in self.ps("db")["transfer_failure"])

    def test_a_bad_archive_changes_nothing(self) -> None:
        self.start_cluster("a")
        self.up(counter())
        with tarfile.open(self.folder / "bad.tar", "w") as archive:
            archive.addfile(tarfile.TarInfo("../outside"))
        for flags, starts in (((), "1"), (("--unpacked-size", "1MB"), "2")):  # Without the check only the agent finds the fault.
            self.assertIn("outside", self.meseta("data", "import", "db", "--file", str(self.folder / "bad.tar"), *flags, status=1))
            self.until(lambda: self.volumes() == ["used a 50"])
            self.assertEqual(self.starts(), starts)
        self.assertEqual(os.listdir(self.folder_of_data().parent), ["shop.db.0"])
        for method in ("GET", "POST"):
            with self.assertRaisesRegex(urllib.error.HTTPError, "404"):
                urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{self.agents['a'].port}/data/archive", method=method,
                                                              headers={"Authorization": "Bearer guess"}), timeout=30)


class Imports(DataCase):
    def archive(self, *files: tuple[str, bytes | None]) -> str:
        (self.folder / "data.tar.gz").write_bytes(gzip.compress(layer(*files)))
        return str(self.folder / "data.tar.gz")

    def test_a_volume_grows_within_the_disk_and_the_quota_or_the_instance_runs_on(self) -> None:
        self.start_cluster()
        self.add_agent("a", megabytes=34)
        self.up(counter("10MB"))
        tasks = self.tasks("db")
        refusal = self.meseta("data", "import", "db", "--file", self.archive(("zeros", bytes(30 << 20))), status=2)
        self.assertIn("needs a new volume of 31 MB, and a has 24 MB free", refusal)
        archive = self.archive(("zeros", bytes(20 << 20)))
        self.meseta("quota", "set", "shop", "--limit", "disk:25")
        self.assertIn("the quota of the role 'shop' leaves only 15 MB", self.meseta("data", "import", "db", "--file", archive, status=2))
        self.assertEqual((self.tasks("db"), self.volumes()), (tasks, ["used a 10"]))
        self.meseta("quota", "remove", "shop")
        self.meseta("data", "import", "db", "--file", archive)
        self.assertEqual(self.volumes(), ["used a 21", "old a 10"])  # There is no room for a quarter more.

    def test_a_live_export_of_a_volume_that_is_over_its_size_is_piped_into_its_import(self) -> None:
        self.start_cluster("a")
        self.up(counter("1MB"))
        (self.folder_of_data() / "zeros").write_bytes(bytes(7 << 20))
        self.pipe("data export db --live", "data import db")
        self.assertEqual((self.volumes(), (self.folder_of_data() / "zeros").stat().st_size), (["used a 10", "old a 1"], 7 << 20))

    def test_a_plain_tar_replaces_the_compose_volume_that_is_named(self) -> None:
        if reason := missing(BUSYBOX):
            self.skipTest(reason)
        Image(shell(), Env=["PATH=/bin"]).save(str(self.folder / "box.tar"))
        self.start_cluster()
        self.add_agent("a", megabytes=5000,
                       flags=("--images-dir", str(self.folder), "--docker-registry", "127.0.0.1:1", "--containerizers", "mesos"))
        database = {"image": "box", "network_mode": "host", "stop_grace_period": "0s", "deploy": {"update_config": {"monitor": "10ms"}},
                    "command": ["sh", "-c", "touch /logs/made-$$(cat /var/rows/f); echo /var/rows/* /logs/*; exec sleep 600"],
                    "volumes": ["rows:/var/rows", "logs:/logs"]}
        compose = self.folder / "compose.yaml"
        compose.write_text(json.dumps({"services": {"db": database}, "volumes": {"rows": {}, "logs": {}}}))
        self.meseta("up", str(compose), "--pull", "missing")
        plain = self.archive(("f", b"1"))
        self.assertIn("name one with --volume", self.meseta("data", "import", "db", "--file", plain, status=2))
        self.meseta("data", "import", "rows", "--file", plain)
        self.assertEqual(self.starts(), "/var/rows/f /logs/made- /logs/made-1")
        export = str(self.folder / "db.tar")
        self.meseta("data", "export", "db", "--file", export)
        self.meseta("data", "import", "rows", "--file", self.archive(("var/rows", None), ("var/rows/f", b"2"), ("var/rows/g", b"")))
        self.assertEqual(self.starts(), "/var/rows/f /var/rows/g /logs/made- /logs/made-1 /logs/made-2")
        self.meseta("data", "import", "db", "--volume", "rows", "--file", export)
        self.assertEqual(self.starts(), "/var/rows/f /logs/made- /logs/made-1 /logs/made-2")


class Ledger(DataCase):
    """PostgreSQL keeps each row that it has acknowledged."""

    programs: str
    empty: str  # The folder of a new database.

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        found = glob.glob("/usr/lib/postgresql/*/bin")
        if not found:
            raise unittest.SkipTest("needs the package postgresql")
        cls.programs, cls.empty = max(found), cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        if USER:
            shutil.chown(cls.empty, USER)
        subprocess.run([f"{cls.programs}/initdb", cls.empty, "--username", "shop", "--no-sync", "--wal-segsize", "1"], user=USER,
                       cwd=cls.empty, env={}, stdout=subprocess.DEVNULL, check=True)

    def setUp(self) -> None:
        super().setUp()
        self.port = free_port()
        self.acknowledged: list[str] = []
        self.rows = 0
        self.start_cluster("a")
        check = {"command": f"{self.programs}/pg_isready -h 127.0.0.1 -p {self.port}", "interval": "1s", "grace": "1m"}
        command = POSTGRES.format(programs=self.programs, empty=self.empty, port=self.port)
        self.up(service("db", command, data={"path": "rows", "size": "200MB"},
                        resources="cpus:0.5;mem:256", health=check, **({"user": USER} if USER else {})))
        self.sql("create table ledger(id int primary key)")

    def sql(self, query: str) -> str | None:
        ran = subprocess.run([f"{self.programs}/psql", "-h", "127.0.0.1", "-p", str(self.port), "-U", "shop", "postgres", "-qAtc", query],
                             capture_output=True, text=True, check=False)
        return ran.stdout if ran.returncode == 0 else None

    def book(self) -> bool:
        with socket.socket() as probe:  # Far cheaper than a psql that is refused.
            if probe.connect_ex(("127.0.0.1", self.port)) != 0:
                return False
        self.rows += 1
        if self.sql(f"insert into ledger values ({self.rows})") is None:
            return False
        self.acknowledged.append(str(self.rows))
        return True

    @contextlib.contextmanager
    def booking(self, host: str) -> Iterator[None]:
        """In the end the database must run on this host, with all its rows."""
        self.until(self.book)
        over = threading.Event()

        def book_on() -> None:
            while not over.wait(0.1):
                self.book()

        writer = threading.Thread(target=book_on)
        writer.start()
        try:
            yield
            self.until(lambda: (db := self.ps("db"))["settled"] and [one["hostname"] for one in db["instances"]] == [host])
        finally:
            over.set()
            writer.join()
        self.until(self.book)
        self.assertLessEqual(set(self.acknowledged), set((self.sql("select id from ledger") or "").split()))

    @needs_symbols
    def test_a_move_goes_on_after_a_kill_of_each_party_at_each_step(self) -> None:
        self.add_agent("b")
        hosts = ["a", "b"]
        for step, party in STEPS:
            with self.subTest(step), self.booking(hosts[1]):
                first = self.agents[hosts[party]]
                arm(first, step)
                self.meseta("data", "move", "db", "--to", hosts[1], "--wait", "0s")
                first.process.wait(timeout=90)
                parties = (self.master, *self.agents.values())
                for daemon in parties:
                    daemon.stop(signal.SIGKILL)
                for daemon in parties:
                    daemon.start()
            hosts.reverse()
            self.meseta("data", "delete", "db", "--old", "--yes")

    def test_a_full_disk_leaves_it_where_it_was(self) -> None:
        alone()
        disk = Disk(megabytes=16)
        self.addCleanup(disk.close)
        self.add_agent("b", disk=disk.folder)
        with self.booking("a"):
            self.assertIn("No space left on device", self.meseta("data", "move", "db", "--to", "b", status=1))
        self.until(lambda: self.volumes() == ["used a 200"])

    def test_a_registry_from_before_the_move_does_not_start_the_old_copy(self) -> None:
        self.add_agent("b")
        backup = str(self.folder / "backup")
        self.meseta("registry", "backup", self.master.folder.name, backup)
        with self.booking("b"):
            self.meseta("data", "move", "db", "--to", "b")
        for runs in (True, False):
            with self.subTest(runs=runs), self.booking("b"):
                if not runs:
                    self.meseta("scale", "db=0")
                self.master.stop()
                self.meseta("registry", "restore", backup, self.master.folder.name, "--replace")
                self.master.start()
                self.until(lambda: "held" in self.meseta("ps", status=None) and len(self.master.page("/slaves")["slaves"]) == 2)
                if runs:
                    self.until(lambda: "running, but not stored" in self.ps("db")["detail"])
                self.meseta("resume", "--with", "stored")
            self.assertEqual(self.volumes(), ["used b 200", "old a 200"])


if __name__ == "__main__":
    unittest.main()
