#!/usr/bin/env python3
"""Runs nginx, PostgreSQL and a JVM with both containerizers, and expects the same of each.

With FULL_SIZE=1 it also runs them with `docker run`, which tests the expectations and no code of Meseta.
The images are made of the folder DEBIAN_TREE, which tools/debian_servers.sh makes.
"""

import contextlib
import hashlib
import io
import json
import os
import pathlib
import re
import socket
import subprocess
import sys
import tarfile
import tempfile
import unittest
import urllib.request
from collections.abc import Callable
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, meseta, wait_until
from docker_engine import NO_BRIDGE, Engine, need_engine
from docker_tasks import PATIENCE, Tasks, docker, grace
from images import ARCHITECTURE, digest, layer
from own_network import enter_own_network
from sizes import sized

TREE = pathlib.Path(os.environ.get("DEBIAN_TREE", "/var/cache/meseta-tests/debian-servers"))
# Each byte of an image is hashed and unpacked several times. So it has only these programs, and their libraries.
PROGRAMS = "bash cat chmod chown dash env id initdb locale nginx postgres psql sed setpriv sleep tee".split()
UNUSED = ("./dev/*", "./etc/ssl/certs", "./usr/share/doc", "./usr/share/man", "./usr/share/locale", "./usr/share/i18n", "./usr/share/fonts",
          "./usr/share/zoneinfo/*/*", "./var/cache", "./var/lib/dpkg", "./usr/lib/apt", "./usr/lib/systemd", "./usr/lib/*/gconv",
          "*-linux-gnu/security", "extension/*--*--*", "bitcode", "*perl*", "classes_nocoops.jsa", "ct.sym",
          "./opt/wordpress", "./usr/lib/php", "./usr/lib/mysql", "./usr/share/mysql", "./usr/share/mariadb")
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
PSQL = str(next(pathlib.Path("/usr/lib/postgresql").glob("*/bin/psql"), "psql"))  # Debian's `psql` starts Perl first.
PORT = 8080  # In the test's own network.
MEMORY = 256  # Megabytes.

NGINX_START = b"""#!/bin/sh
set -e
echo "configuring as $(id -un)"
sed "s/@PORT@/$PORT/" /etc/nginx/template > /var/run/nginx/nginx.conf
echo configured > /dev/stdout
exec "$@"
"""
NGINX_CONFIG = b"""pid /var/run/nginx/pid;
error_log /var/log/nginx/error.log notice;
events {}
http {
  log_format short '$request_uri $status';
  access_log /var/log/nginx/access.log short;
  server { listen 127.0.0.1:@PORT@; root /var/www/html; index index.nginx-debian.html; }
}
"""
POSTGRES_START = b"""#!/usr/bin/env bash
set -euo pipefail
[[ -v BEGUN ]] || echo begun | tee /dev/stderr
if [[ $UID == 0 ]]; then
  chown -R postgres "$PGDATA" /var/run/postgresql
  BEGUN=1 exec setpriv --reuid postgres --regid postgres --init-groups "$0" "$@"
fi
chmod 700 "$PGDATA"
initdb --no-sync --auth trust --pwfile <(echo secret) > /dev/null
echo "made as $(id -un)"
exec "$@" -p "$PORT"
"""
JAVA_START = b'#!/bin/sh\necho "home $HOME"\nexec "$@" "$PORT"\n'


def owned_by(user: str) -> dict[str, int]:
    fields = next(line.split(":") for line in (TREE / "etc/passwd").read_text().splitlines() if line.startswith(user + ":"))
    return {"uid": int(fields[2]), "gid": int(fields[3])}


def recipes() -> dict[str, tuple[bytes, dict[str, Any]]]:
    """The own layer and the configuration of each image."""
    web = owned_by("www-data")
    nginx = layer(("start", NGINX_START), ("etc/nginx/template", NGINX_CONFIG), ("run/nginx", None, web), ("var/lib/nginx", None, web),
                  ("var/log/nginx/access.log", (tarfile.SYMTYPE, "/dev/stdout")),
                  ("var/log/nginx/error.log", (tarfile.SYMTYPE, "/dev/stderr")))
    postgres = layer(("start", POSTGRES_START), ("data", None, owned_by("postgres")))
    programs = next(TREE.glob("usr/lib/postgresql/*/bin")).relative_to(TREE)
    database = {"Cmd": ["postgres", "-F", "-h", "127.0.0.1"], "StopSignal": "SIGINT", "Volumes": {"/data": {}, "/var/run/postgresql": {}},
                "Env": [f"PATH=/{programs}:{PATH}", "PGDATA=/data", "LANG=C.UTF-8"]}
    return {
        "nginx": (nginx, {"User": "www-data", "StopSignal": "SIGQUIT", "Volumes": {"/var/lib/nginx": {}},
                          "Cmd": ["nginx", "-c", "/var/run/nginx/nginx.conf", "-g", "daemon off;"]}),
        "postgres": (postgres, {**database, "User": "postgres"}),
        "postgres-as-root": (postgres, database),
        # The registry of RMI is a server that each JVM has.
        "java": (layer(("start", JAVA_START)), {"User": "www-data", "WorkingDir": "/srv/app", "Volumes": {"/srv/data": {}}, "Cmd": [
            "java", "-XshowSettings:properties", "-Xlog:gc+init,gc+heap+exit", "sun.rmi.registry.RegistryImpl"]})}


def unused_programs_and_libraries() -> list[str]:
    folders = ("usr/bin", "usr/sbin", "usr/lib/postgresql/*/bin")
    programs = [path.relative_to(TREE) for folder in folders for path in TREE.glob(folder + "/*") if not path.is_symlink()]
    needs = "".join(subprocess.check_output(["chroot", TREE, "env", "LD_TRACE_LOADED_OBJECTS=1", f"/{path}"], text=True)
                    for path in programs if path.name in PROGRAMS)
    libraries = [path.relative_to(TREE) for path in TREE.glob("usr/lib/*-linux-gnu/lib*.so*")]
    return [*(f"./{path}" for path in programs if path.name not in PROGRAMS),
            *(f"./{path}" for path in libraries if path.name.partition(".so")[0] + ".so" not in needs)]


def save_images(path: str, named: dict[str, tuple[bytes, dict[str, Any]]]) -> None:
    """One archive as `docker save` writes it, in which the images share the layer of Debian."""
    unused = UNUSED if "java" in named else (*UNUSED, "./usr/lib/jvm")
    with tempfile.NamedTemporaryFile() as base, tarfile.open(path, "w", copybufsize=1 << 20) as archive:
        subprocess.run(["tar", "-cf", base.name, "--numeric-owner", *(f"--exclude={part}" for part in unused),
                        "--anchored", "--no-wildcards", "--exclude-from=-", "-C", TREE, "."],
                       input="\n".join(unused_programs_and_libraries()), text=True, check=True)
        debian = "sha256:" + hashlib.file_digest(base, "sha256").hexdigest()
        files, images = {}, []
        for name, (own, config) in named.items():
            files[f"{name}.tar"] = own
            files[f"{name}.json"] = json.dumps({
                "architecture": ARCHITECTURE, "os": "linux", "config": {"Entrypoint": ["/start"], "Env": [f"PATH={PATH}"], **config},
                "rootfs": {"type": "layers", "diff_ids": [debian, digest(own)]}}).encode()
            images.append({"Config": f"{name}.json", "RepoTags": [f"servers:{name}"], "Layers": ["debian.tar", f"{name}.tar"]})
        for name, data in {"manifest.json": json.dumps(images).encode(), **files}.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
        archive.add(base.name, "debian.tar")


class ByClient:
    """A container of `docker run`."""

    def __init__(self, engine: Engine, image: str) -> None:
        self.client, self.name = engine.client, image
        self.client("run", "--detach", "--pull=never", f"--name={image}", "--network=host", f"--memory={MEMORY}m", f"--env=PORT={PORT}",
                    f"servers:{image}").check_returncode()

    def output(self, name: str) -> str:
        return getattr(self.client("logs", self.name), name)

    def run(self, *command: str) -> "subprocess.CompletedProcess[str]":
        return self.client("exec", self.name, *command)

    def stop(self) -> None:
        self.client("stop", "-t", "120", self.name).check_returncode()


class ByTask:
    def __init__(self, cluster: Cluster, tasks: Tasks, image: str, container: dict[str, Any]) -> None:
        self.cluster, self.tasks, self.name = cluster, tasks, f"{image}-{container['type']}"
        command = {"shell": False, "environment": {"variables": [{"name": "PORT", "value": str(PORT)}]}}
        tasks.start(self.name, command, cpus=1, mem=MEMORY, container=container)
        tasks.running(self.name)

    def output(self, name: str) -> str:
        return self.cluster.output(self.name, name)

    def run(self, *command: str) -> "subprocess.CompletedProcess[str]":
        return meseta("exec", "--master", f"127.0.0.1:{self.cluster.port}", self.name, "--", *command)

    def stop(self) -> None:
        self.tasks.kill(self.name, kill_policy=grace(120))
        self.tasks.end(self.name)


Server = ByClient | ByTask


def listens() -> bool:
    with contextlib.suppress(ConnectionRefusedError), socket.create_connection(("127.0.0.1", PORT), timeout=PATIENCE):
        return True
    return False


class Servers(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls) -> None:
        need_engine()
        if not TREE.is_dir():
            raise unittest.SkipTest(f"needs {TREE}: run tools/debian_servers.sh, or set DEBIAN_TREE")
        enter_own_network()
        cls.engine = cls.enterClassContext(contextlib.closing(Engine(*NO_BRIDGE)))
        images = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        save_images(images + "/servers.tar", recipes())
        cls.engine.client("load", "--input", images + "/servers.tar").check_returncode()
        cls.cluster = cls.enterClassContext(contextlib.closing(Cluster(
            "--containerizers", "docker,mesos", "--docker-socket", cls.engine.socket, "--allocation-interval", "50ms",
            "--isolation", "filesystem/linux,namespaces/pid,namespaces/ipc,cgroups/cpu,cgroups/mem",
            "--images-dir", images, "--docker-store-dir", images + "/store", "--docker-registry", "127.0.0.1:1")))

    def expect(self, image: str, use: Callable[[Server], None], **lines: list[str]) -> None:
        """Starts, uses and stops the server in each way. `lines`: what `stdout` and `stderr` then have, in this order."""
        tasks = Tasks(self, self.cluster)
        plain = {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": f"servers:{image}"}}}}
        ways = {"Docker containerizer": docker(f"servers:{image}"), "Mesos containerizer": plain}
        for way, container in sized(ways, {"docker run": None, **ways}).items():
            with self.subTest(way):
                server = ByTask(self.cluster, tasks, image, container) if container else ByClient(self.engine, image)
                try:
                    wait_until(listens, PATIENCE)
                    use(server)
                except Exception as error:
                    error.add_note(server.output("stderr"))
                    raise
                finally:
                    server.stop()
                for name, expected in lines.items():
                    output = server.output(name)
                    self.assertEqual(re.findall("|".join(map(re.escape, expected)), output), expected, output)

    def test_nginx(self) -> None:
        def use(server: Server) -> None:
            with urllib.request.urlopen(f"http://127.0.0.1:{PORT}/?first", timeout=PATIENCE) as answer:
                self.assertIn(b"Welcome to nginx", answer.read())
            ran = server.run("nginx", "-c", "/var/run/nginx/nginx.conf", "-s", "reload")
            self.assertEqual(ran.returncode, 0, ran.stderr)
            wait_until(lambda: "exited with code 0" in server.output("stderr"), PATIENCE)
            urllib.request.urlopen(f"http://127.0.0.1:{PORT}/?second", timeout=PATIENCE).close()

        self.expect("nginx", use, stdout=["configuring as www-data\n", "configured\n", "/?first 200\n", "/?second 200\n"],
                    stderr=["getrlimit", "(SIGHUP) received", "(SIGQUIT) received"])

    def expect_database(self, image: str) -> None:
        def use(server: Server) -> None:
            wait_until(lambda: "ready to accept connections" in server.output("stderr"), PATIENCE)
            ran = server.run("psql", "-qAt", "-U", "postgres", "-p", str(PORT), "-c", "create table t as select generate_series(1, 100) n",
                             "-c", "select sum(n) from t", "-c", "show server_encoding", "-c", "show dynamic_shared_memory_type")
            self.assertEqual(ran.stdout, "5050\nUTF8\nposix\n", ran.stderr)

        self.expect(image, use, stdout=["begun\n", "made as postgres\n"],
                    stderr=["begun\n", "received fast shutdown request", "database system is shut down"])

    def test_postgres(self) -> None:
        self.expect_database("postgres")

    def test_postgres_whose_entrypoint_changes_the_user(self) -> None:
        self.expect_database("postgres-as-root")

    def test_the_heap_of_a_jvm_follows_the_memory(self) -> None:
        def use(server: Server) -> None:
            self.assertRegex(server.run("java", "-Xlog:gc+init", "-XX:MaxRAMPercentage=75", "-XX:MinRAMPercentage=75", "-version").stdout,
                             "Heap Max Capacity: 192M")

        # It describes the generations of its heap when it ends in order.
        self.expect("java", use, stdout=["home /var/www\n", f"Memory: {MEMORY}M", "Heap Max Capacity: 126M", "tenured generation"],
                    stderr=["user.dir = /srv/app\n", "user.name = www-data\n"])


if __name__ == "__main__":
    unittest.main()
