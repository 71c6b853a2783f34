#!/usr/bin/env python3
"""Tests that a real PostgreSQL shows the same rows after the ordinary things that users do to its service."""

import glob
import os
import shutil
import subprocess
import tempfile
import unittest

from cluster import Daemon, free_port, started
from compose_case import ComposeCase
from namespace_case import NamespaceCase
from service_case import Json, service

USER = "nobody" if os.geteuid() == 0 else None  # PostgreSQL refuses root.
# As the official image does, it makes an empty database if it finds none. So only the rows show whether the data are there.
START = """set -e
if [ ! -d {folder}/pg ]; then cp -a {empty} {folder}/pg; fi
exec {programs}/postgres -D {folder}/pg -h 127.0.0.1 -p {port} -k '' -c fsync=off"""


class PostgresCase(NamespaceCase):
    """A master without agents, and the means to run one database and to read its rows."""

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
        self.master, = self.start_masters()

    def add_agent(self, hostname: str, *flags: str) -> Daemon:
        agent = started(self, Daemon("agent", "--master", self.masters, "--hostname", hostname, "--resources", "cpus:2;mem:1024;disk:2000",
                                     *flags))
        os.chmod(agent.folder.name, 0o755)
        self.addCleanup(self.take_down, self.space)
        self.until(lambda: any(one["hostname"] == hostname and one["active"] for one in self.master.page("/slaves")["slaves"]))
        return agent

    def command(self, folder: str) -> str:
        """Returns the shell command of a server that keeps its database below this folder."""
        return START.format(folder=folder, empty=self.empty, programs=self.programs, port=self.port)

    def database(self, name: str = "db", folder: str = "rows", **more: object) -> Json:
        """Returns the entry of a services file. `more` must give it the folder, for example by `data`."""
        check = {"command": f"{self.programs}/pg_isready -h 127.0.0.1 -p {self.port}", "interval": "1s", "grace": "1m"}
        return service(name, self.command(folder), resources="cpus:0.5;mem:256", health=check, **({"user": USER} if USER else {}), **more)

    def sql(self, query: str) -> str:
        ran = subprocess.run([f"{self.programs}/psql", "-h", "127.0.0.1", "-p", str(self.port), "-U", "shop", "postgres", "-qAtc", query],
                             capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout.strip()

    def add_rows(self, count: int) -> str:
        """Fills a new table with rows of about 1 KB each, and returns what rows() must say from now on."""
        self.sql(f"create table orders as select id, repeat(md5(id::text), 30) as note from generate_series(1, {count}) id")
        return self.rows()

    def rows(self) -> str:
        """Returns the number of rows and a digest of them."""
        return self.sql("select count(*), md5(string_agg(md5(note), '' order by id)) from orders")


class Restores(PostgresCase):
    def test_a_database_that_has_outgrown_its_volume_is_reported_and_restored(self) -> None:
        self.add_agent("a")
        database = self.database(data={"path": "rows", "size": "40MB"})
        self.up(database)
        rows = self.add_rows(30_000)
        self.until(lambda: "more than its size of 40MB" in self.meseta("ps"))
        self.assertRegex(self.meseta("doctor", status=1), r"service shop/db: volume 0 on a holds [\d.]+MB, more than its size of 40MB")
        archive = str(self.folder / "db.tar")
        self.meseta("data", "export", "db", "--file", archive)
        self.sql("drop table orders")

        self.assertIn("which grows from 40 MB", self.meseta("data", "import", "db", "--file", archive))
        self.assertEqual(self.rows(), rows)
        self.assertGreater(self.ps("db")["volumes"][0]["megabytes"] << 20, os.path.getsize(archive))
        self.assertNotIn("more than its size", self.meseta("ps") + self.meseta("doctor"))
        tasks = self.tasks("db")
        self.assertIn("db: unchanged", self.up(database))
        self.assertEqual((self.tasks("db"), self.rows()), (tasks, rows))


class ComposeFiles(PostgresCase, ComposeCase):
    def setUp(self) -> None:
        super().setUp()
        self.prepare_images()

    def server(self, source: str) -> Json:
        """Returns a Compose service that runs the machine's PostgreSQL on this volume or path."""
        machine = [f"{path}:{path}:ro" for path in ("/usr", "/etc/passwd", self.empty)]
        check = {"test": f"{self.programs}/pg_isready -h 127.0.0.1 -p {self.port}", "interval": "1s"}
        return {"command": ["sh", "-c", "PATH=/usr/bin; " + self.command("/rows")], "user": "65534", "healthcheck": check,
                "stop_grace_period": "30s", "volumes": [f"{source}:/rows", *machine]}

    def test_a_renamed_database_has_its_rows(self) -> None:
        self.add_machine("a")
        self.add_machine("b")
        self.deploy(self.compose("shop", {"db": self.server("rows")}))
        rows = self.add_rows(1000)
        self.deploy(self.compose("shop", {"postgres": self.server("rows")}))
        self.assertEqual(self.rows(), rows)
        self.assertNotIn("db ", self.meseta("ps", "-n", "shop"))

    def test_a_database_on_a_host_path_returns_to_the_machine_that_has_it(self) -> None:
        (self.srv / "pg").mkdir()
        shutil.chown(self.srv / "pg", USER)
        self.add_machine("b")
        file = self.compose("shop", {"db": self.server(f"{self.srv}/pg")})
        self.deploy(file)
        rows = self.add_rows(1000)
        self.meseta("down", file)
        self.add_machine("a", has_srv=False)
        self.add_machine("c", has_srv=False)
        self.deploy(file)
        self.assertEqual(self.rows(), rows)


if __name__ == "__main__":
    unittest.main()
