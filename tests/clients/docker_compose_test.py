"""Compose files run unedited on machines with Docker, and so does docs/services/compose.md.

With FULL_SIZE=1 all applications run twice, on three machines, on one, and under Compose itself (tools/compose.sh), which tests the
expectations and no code of Meseta.
"""

import contextlib
import json
import os
import re
import shutil
import subprocess
import time
import unittest
import urllib.request
from collections.abc import Callable, Iterable
from pathlib import Path

from compose_apps import APPS, BLOG, App, image
from docker_engine import NO_SECCOMP, Engine, need_engine
from manual_page import check_page
from images import layer
from joined import NO_REGISTRY, Host
from routed_machines import Machine, become_router
from sizes import FULL_SIZE, sized
from stock_images import TREE, digest_of
from two_computers import need
from waiting import wait_until

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
NAMES = sized(["site", "voting"], list(APPS))
STARTS = sized(1, 2)


def setUpModule() -> None:
    need_engine()
    need("wg", "wireguard-go", "curl")
    if not (TREE / "opt/wordpress").is_dir():
        raise unittest.SkipTest(f"needs {TREE}: run tools/debian_servers.sh, or set DEBIAN_TREE")
    become_router()


def file_of(app: App) -> str:
    return next(name for name in app.files if "compose" in name)


def load(engine: Engine, apps: Iterable[str]) -> None:
    names = {name for app in apps for name in re.findall(r"image: ([\w:]+)", APPS[app].files[file_of(APPS[app])])}
    about = [{"Config": digest_of(image(name).config), "RepoTags": [name if ":" in name else name + ":latest"],
              "Layers": [digest_of(one) for one in image(name).layers]} for name in names]
    files = {digest_of(one): one for name in names for one in (image(name).config, *image(name).layers)}
    status, answer = engine.ask("POST", "/images/load", layer(*files.items(), ("manifest.json", json.dumps(about).encode())))
    assert status == 200 and "error" not in answer, answer


def answer_of(address: str) -> str:
    """Repeats the request until it succeeds, and returns the body."""
    deadline = time.monotonic() + 200
    while True:
        try:
            with OPENER.open(address, timeout=60) as answer:
                return str(answer.read().decode())
        except OSError as error:
            if time.monotonic() > deadline:
                return f"failed: {error}"
        time.sleep(0.3)


class Applications(unittest.TestCase):
    machines = 3
    hosts: list[Host]
    engines: list[Engine]

    @classmethod
    def setUpClass(cls) -> None:
        cls.hosts, cls.engines, token = [], [], ""
        for number in range(cls.machines):
            machine = Machine()
            source = next((one for one in cls.engines if one.can_copy_images()), None)
            with machine.entered():
                engine = Engine(*NO_SECCOMP, images_of=source)  # It has a bridge, so it lets FORWARD drop packets.
            cls.addClassCleanup(engine.close)
            if not source:
                load(engine, ["blog", *NAMES])
            host = Host(cls.addClassCleanup, f"node-{number + 1}", network=machine)
            host.variables["DOCKER_HOST"] = f"unix://{engine.socket}"
            host.agent_settings(containerizers="docker,mesos", docker_socket=engine.socket, docker_registry=NO_REGISTRY)
            if token:
                host.start("join", token)
            else:
                token = host.init()[0]
            cls.hosts.append(host)
            cls.engines.append(engine)

    def check_apps(self, up: Callable[[Path], object], down: Callable[[Path], object]) -> None:
        for name in NAMES:
            app, folder = APPS[name], self.hosts[0].home / self._testMethodName / name
            app.write(folder)
            for n in range(1, STARTS + 1):
                with self.subTest(name, start=n), contextlib.ExitStack() as afterwards:
                    afterwards.callback(down, folder / file_of(app))
                    up(folder / file_of(app))
                    for turn, (port, path, expected) in enumerate(app.answers):
                        host = self.hosts[(n + turn) % len(self.hosts)]
                        self.assertIn(expected.format(n=n), answer_of(f"http://{host.ip}:{port}/{path.format(n=n)}"))

    def test_they_run_unedited(self) -> None:
        first = self.hosts[0]
        self.check_apps(lambda file: first.run("up", file, "--pull", "missing"), lambda file: first.run("down", file))
        wait_until(lambda: not any(engine.containers() for engine in self.engines))
        self.assertEqual([json.loads(engine.ask("GET", "/volumes")[1])["Volumes"] or [] for engine in self.engines], [[]] * self.machines)


class Guide(Applications):
    def test_the_guide(self) -> None:
        first = self.hosts[0]
        assert first.network
        shutil.copytree(BLOG, first.home / "docs/examples/blog")

        def adapted(page: str) -> str:
            page = page.replace("node-1$", "$").replace("up compose.yaml", "up compose.yaml --pull missing")
            patient = "curl -s --retry 250 --retry-delay 1 --retry-all-errors --fail"  # A busy computer needs long for a new database.
            return page.replace("/usr/share/doc/meseta/", "").replace("curl -s", patient)

        variables = [f"{name}={value}" for name, value in first.variables.items() if name != "PATH"]
        with first.network.entered():
            check_page(self, "docs/services/compose.md", first.home, 7, adapted, patience=400, prefix=["env", *variables])
        for name in ("app", "db"):
            first.run("data", "delete", name, "-n", "blog", "--yes")
        wait_until(lambda: "blog" not in first.attempt("data", "list", "-n", "blog").stdout)


class OneMachine(Applications):
    machines = 1

    def test_they_answer_the_same_under_compose(self) -> None:
        program = subprocess.check_output(["tools/compose.sh", "--where"], text=True).strip()
        need(program)
        first = self.hosts[0]

        def compose(*arguments: str) -> Callable[[Path], object]:
            return lambda file: subprocess.run([program, "--progress", "quiet", "--file", file, *arguments], check=True, timeout=300,
                                               env={**first.variables, "PATH": os.environ["PATH"]})

        self.check_apps(compose("up", "--detach"), compose("down"))
        self.engines[0].ask("POST", "/volumes/prune")


def load_tests(loader: unittest.TestLoader, *_: object) -> unittest.TestSuite:
    return unittest.TestSuite(map(loader.loadTestsFromTestCase, [Guide, OneMachine] if FULL_SIZE else [Guide]))


if __name__ == "__main__":
    unittest.main()
