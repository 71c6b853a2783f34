#!/usr/bin/env python3
"""A service whose image behaves as postgres:17: it starts as root, takes its data, changes its user and listens on 5432."""

import json
import pathlib
import shutil
import subprocess
import tempfile
import unittest
from typing import Any

import cni_test
import debian_image_test as debian
from cluster import started
from docker_engine import NO_SECCOMP, Engine, need_engine
from images import layer
from own_network import enter_own_network
from service_case import Json, service
from stack_case import StackCase

DATA = "/var/lib/postgresql/data"
START = b"""#!/bin/sh
set -e
if [ "$(id -u)" = 0 ]; then
  chown -R postgres "$PGDATA"
  chmod 700 "$PGDATA"
  exec setpriv --reuid postgres --regid postgres --init-groups "$0" "$@"
fi
[ -s "$PGDATA/PG_VERSION" ] || initdb --no-sync
exec "$@" -F -h '*' -k '' -c hba_file="$MESOS_SANDBOX/access"
"""
SIDECARS = [{"name": "side", "command": "exec sleep 600"}]


def database(**more: Any) -> Json:
    whole = service("db", **{"command": None, "image": "servers:postgres", "ports": [5432], "resources": "cpus:1;mem:256",
                             "data": {"path": DATA, "size": "200MB"}, "templates": ["access"], **more})
    return {key: value for key, value in whole.items() if value is not None}


class Postgres(StackCase):
    NAMESPACE = "shop"
    files: str

    @classmethod
    def setUpClass(cls) -> None:
        need_engine()
        if not debian.TREE.is_dir() or not shutil.which("psql"):
            raise unittest.SkipTest(f"needs psql and {debian.TREE}: run tools/debian_servers.sh, or set DEBIAN_TREE")
        enter_own_network()
        cls.files = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        programs = next(debian.TREE.glob("usr/lib/postgresql/*/bin")).relative_to(debian.TREE)
        config = {"Cmd": ["postgres"], "StopSignal": "SIGINT", "Volumes": {DATA: {}},
                  "Env": [f"PATH=/{programs}:{debian.PATH}", f"PGDATA={DATA}"]}
        debian.save_images(cls.files + "/servers.tar", {"postgres": (layer(("start", START)), config)})

    def start_cluster(self, *flags: str) -> None:
        (self.folder / "access").write_text("host all all all trust\n")
        self.cluster(agents="")
        self.add_agent("a", "--images-dir", self.files, "--docker-store-dir", self.files + "/store",
                       "--docker-registry", "127.0.0.1:1", *flags)

    def expect_rows(self, first: str = "") -> None:
        """At the address that a user of the service has."""
        def ask(text: str) -> str:
            address = "".join(self.last_lines("web")[-1:])
            return address and subprocess.run([debian.PSQL, f"postgresql://postgres@{address}?connect_timeout=20", "-qAtc", text],
                                              capture_output=True, text=True, check=False).stdout.strip()

        self.until(lambda: ask(first + "select count(*) from orders") == "1000")

    def expect_rows_to_stay(self, first: Json, second: Json) -> None:
        web = service(command="echo $DB_HOST:$DB_PORT; exec sleep 600", uses=["db"])
        self.up(first, web)
        self.expect_rows("create table if not exists orders as select generate_series(1, 1000); ")
        runs = next(pathlib.Path(self.agents["a"].folder.name).glob(f"agents/*/slaves/*/frameworks/*/executors/{self.tasks('db')[0]}/runs"))
        self.assertEqual(runs.stat().st_mode & 0o077, 0)
        self.up(second, web)
        self.expect_rows()

    def test_in_docker(self) -> None:
        engine = started(self, Engine(*NO_SECCOMP))
        engine.client("load", "--input", self.files + "/servers.tar").check_returncode()
        self.start_cluster("--containerizers", "docker,mesos", "--docker-socket", engine.socket)
        self.expect_rows_to_stay(database(), database(environment={"VERSION": "2"}))

    def test_in_the_network_of_the_machine(self) -> None:
        self.start_cluster()
        command = "exec /start postgres -p $PORT"
        self.expect_rows_to_stay(database(command=command), database(command=command, sidecars=SIDECARS))
        for more, why in (({}, "without Docker"), ({"sidecars": SIDECARS}, "with sidecars or steps")):
            self.start("up", self.file(database(**more)), "--pull", "missing")
            advice = f"nothing listens on $PORT yet ({why}, port 5432"
            self.until(lambda text=advice: text in self.ps("db")["detail"])
            self.assertEqual(self.ps("db")["healthy"], 0)

    def test_with_a_cni_network(self) -> None:
        cni_test.setUpModule()
        (self.folder / "blue.conflist").write_text(
            json.dumps({"cniVersion": "1.0.0", "name": "blue", "plugins": [cni_test.bridge(0), cni_test.PORTMAP]}))
        self.start_cluster(f"--network-cni-config-dir={self.folder}")
        self.expect_rows_to_stay(database(network="blue"), database(network="blue", sidecars=SIDECARS))


if __name__ == "__main__":
    unittest.main()
