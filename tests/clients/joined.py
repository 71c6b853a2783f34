"""Machines that `meseta init` and `meseta join` set up in the foreground, and people who log in to them."""

import contextlib
import http.client
import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

from cluster import free_port, program_for_all
from framework import basic
from two_computers import Network
from waiting import attempts

Ran = subprocess.CompletedProcess[str]
Cleanups = Callable[..., object]
TOKEN = r"meseta1_[\w-]+"
NO_REGISTRY = "127.0.0.1:1"


def four_free_ports() -> int:
    """The first of them."""
    while True:
        first = free_port()
        with contextlib.suppress(OSError), contextlib.ExitStack() as probes:
            for offset in range(4):
                probes.enter_context(socket.socket()).bind(("127.0.0.1", first + offset))
            if not any(first + offset in Host.ports for offset in range(4)):
                Host.ports |= set(range(first, first + 4))
                return int(first)


def ask(connection: http.client.HTTPConnection, path: str, authorization: str, body: object = None) -> tuple[int, str]:
    connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body),
                       {"Content-Type": "application/json", **({"Authorization": authorization} if authorization else {})})
    answer = connection.getresponse()
    return answer.status, answer.read().decode(errors="replace")


class Person:
    """A user with a home of their own."""

    def __init__(self, cleanups: Cleanups, network: Network | None = None) -> None:
        self.home = Path(tempfile.mkdtemp(prefix="meseta-")).resolve()
        cleanups(shutil.rmtree, self.home)
        self.home.chmod(0o755)
        self.network = network
        self.prefix: list[str] = []
        self.program = ""  # Empty for the program under test.
        # No engine answers there, whatever this computer has.
        self.variables = {"HOME": str(self.home), "PATH": os.environ["PATH"], "MESETA_DOCKER_REGISTRY": NO_REGISTRY,
                          "DOCKER_HOST": f"unix://{self.home}/no-engine"}

    def popen(self, *arguments: object, **more: Any) -> "subprocess.Popen[str]":
        with self.network.entered() if self.network else contextlib.nullcontext():
            return subprocess.Popen([*self.prefix, self.program or program_for_all(), *map(str, arguments)], cwd=self.home,
                                    env=self.variables, text=True,
                                    **{"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **more})

    def attempt(self, *arguments: object) -> Ran:
        with self.popen(*arguments) as process:
            try:
                out, errors = process.communicate(timeout=150)
            finally:
                process.kill()
        return subprocess.CompletedProcess(arguments, process.returncode, out, errors)

    def run(self, *arguments: object) -> str:
        ran = self.attempt(*arguments)
        assert ran.returncode == 0, f"{arguments}: {ran.stdout}{ran.stderr}"
        return ran.stdout.strip()

    def refusal(self, *arguments: object) -> str:
        ran = self.attempt(*arguments)
        assert ran.returncode != 0, f"{arguments} works: {ran.stdout}{ran.stderr}"
        return ran.stdout + ran.stderr

    def file(self, content: object, name: str = "app.yaml") -> str:
        (self.home / name).write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
        return name

    @property
    def login(self) -> Path:
        return self.home / ".config/meseta/login"

    def credential(self) -> tuple[str, str]:
        stored = json.loads((self.login / "credential.json").read_text(encoding="utf-8"))
        return stored["principal"], stored["secret"]

    def tls(self) -> ssl.SSLContext:
        return ssl.create_default_context(cafile=self.login / "ca.pem")

    def connect(self, address: str) -> "contextlib.closing[http.client.HTTPSConnection]":
        return contextlib.closing(http.client.HTTPSConnection(address, timeout=30, context=self.tls()))

    def ask(self, address: str, path: str, body: object = None, authorization: str | None = None) -> tuple[int, str]:
        """Without `authorization` it sends the secret of the login."""
        header = basic(*self.credential()) if authorization is None else authorization
        with self.connect(address) as connection:
            return ask(connection, path, header, body)


class Host(Person):
    """A machine, and its root."""

    ports: set[int] = set()

    def __init__(self, cleanups: Cleanups, name: str, network: Network | None = None, etcd: bool = False) -> None:
        super().__init__(cleanups, network)
        self.name = name
        self.folder = self.home / "machine"
        self.agent_work = self.folder / "agent" / "work"
        self.port = 5050 if network else four_free_ports()
        self.ip = getattr(network, "ip", "127.0.0.1")
        self.master, self.agent = f"{self.ip}:{self.port}", f"{self.ip}:{self.port + 1}"
        self.flags = ["--foreground", "--dir", str(self.folder), "--hostname", name,
                      *([] if network else ["--ip", self.ip, "--port", str(self.port)])]
        self.process: subprocess.Popen[str] | None = None
        self.variables |= {"GOMAXPROCS": "1", "GOGC": "400"}
        if not etcd:  # Tasks get a PATH of their own.
            self.variables["PATH"] = str(self.home)
        cleanups(self.attempt, "leave", "--dir", self.folder, "--force", "--delete-data")
        cleanups(self.forget_masters)

    def forget_masters(self) -> None:
        """So that `leave` waits for none."""
        self.stop(signal.SIGKILL)
        (self.folder / "master/accounts.json").unlink(missing_ok=True)
        if (self.folder / "credential.json").exists():
            (self.folder / "agent/notice.json").write_text(json.dumps({"masters": [NO_REGISTRY]}), encoding="utf-8")

    def agent_settings(self, **flags: object) -> None:
        """Before the first start."""
        (self.folder / "agent").mkdir(parents=True)
        (self.folder / "agent/agent.yaml").write_text(json.dumps({"machine_dir": str(self.folder), **flags}), encoding="utf-8")

    def begin(self, *arguments: object) -> None:
        with (self.home / "out").open("w") as out, (self.home / "errors").open("w") as errors:
            self.process = self.popen(*arguments, *self.flags, stdout=out, stderr=errors)

    def report(self) -> str:
        """What the command has printed when the daemons work."""
        assert self.process
        for _ in attempts(f"the start of {self.name}", 150):
            ended = self.process.poll() is not None
            if text := (self.home / "out").read_text(encoding="utf-8"):
                return text
            assert not ended, (self.home / "errors").read_text(encoding="utf-8")
        raise AssertionError

    def start(self, *arguments: object) -> str:
        self.begin(*arguments)
        return self.report()

    def init(self, *flags: object) -> list[str]:
        """Returns the tokens that it prints: for agents, and then for masters."""
        return re.findall(TOKEN, self.start("init", *flags))

    def stop(self, how: int = signal.SIGTERM) -> None:
        if self.process:
            self.process.send_signal(how)
            self.process.wait(60)

    def log(self, daemon: str) -> str:
        return (self.folder / f"{daemon}.log").read_text(encoding="utf-8")

    def person(self, cleanups: Cleanups, name: str, *rights: str) -> Person:
        """A new account that has logged in."""
        person = Person(cleanups)
        person.run("login", self.run("account", "add", name, *rights))
        return person

    def active_agents(self) -> list[str]:
        ran = self.attempt("agents", "--json", "--request-timeout", "2s")
        return sorted(one["hostname"] for one in json.loads(ran.stdout or '{"slaves": []}')["slaves"] if one["active"])


def service(name: str = "web", **more: object) -> dict[str, object]:
    return {"name": name, "command": f"echo hello from {name}; exec sleep 600", "resources": "cpus:0.1;mem:32",
            "update": {"healthy_for": "10ms"}, "stop_grace": "100ms", **more}


class JoinedCase(unittest.TestCase):
    def host(self, name: str, **more: Any) -> Host:
        return Host(self.addCleanup, name, **more)
