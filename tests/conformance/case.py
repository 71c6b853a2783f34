"""A case of conformance starts real daemons, and sees only what their clients see. README.md says how to write one."""

import contextlib
import functools
import json
import os
import pathlib
import select
import signal
import subprocess
import tempfile
from collections.abc import Callable
from typing import Any, TypeVar

from cluster import MESETA, Daemon, free_port
from marks import Difference, MarkedCase
from messages import Json
from peers import Executor, Scheduler
from streams import Answer, Login, Patience, Stream, request
from tcp_relay import TcpRelay
from v0_peer import V0Scheduler
from waiting import wait_until

Found = TypeVar("Found")
RESOURCES = "cpus:2;mem:1024;disk:1024;ports:[31000-32000]"
# An agent whose connection is cut is unreachable after this time. Short pings would also lose agents that only wait for a processor.
QUICK_LOSS = ("--agent-reregister-timeout", "300ms")
IN_MEMORY = "/dev/shm" if pathlib.Path("/dev/shm").is_dir() else None  # Each sync of a disk would wait for all other tests.


def until(condition: Callable[[], Found | None]) -> Found:
    return wait_until(condition, Patience.seconds)


class Server(Daemon):
    login: Login = None  # For the requests that name none.

    def __init__(self, kind: str, *flags: str, **more: Any) -> None:
        super().__init__(kind, "--logging-level", "off", *flags, disk=IN_MEMORY, **more)

    def request(self, path: str, body: object = None, login: Login = None, method: str = "", **headers: str | None) -> Answer:
        return request(self.port, path, body, login or self.login, method, **headers)

    def page(self, path: str) -> Any:
        return self.request(path).json

    def metric(self, name: str) -> float:
        return self.page("/metrics/snapshot")[name]

    def post(self, kind: str, login: Login = None, /, **content: Any) -> Answer:
        """A call of the operator API, such as `post("DRAIN_AGENT", agent_id=...)`."""
        return self.request("/api/v1", {"type": kind, **({kind.lower(): content} if content else {})}, login, Accept="application/json")

    def call(self, kind: str, login: Login = None, /, **content: Any) -> Json:
        """The same, if it must succeed. Returns the content of the response."""
        answer = self.post(kind, login, **content)
        assert answer.status in (200, 202), f"{answer.status}: {answer.text}"
        return answer.json.get(kind.lower(), {}) if answer.body else {}

    def crash(self) -> None:
        self.stop(signal.SIGKILL)

    def restart(self, *flags: str) -> None:
        """With the same folder and port. It crashes first, if it runs. A flag that it has gets the new value."""
        if self.process.poll() is None:
            self.crash()
        for name, text in zip(flags[::2], flags[1::2], strict=True):
            if name in self.command:
                self.command[self.command.index(name) + 1] = text
            else:
                self.command += [name, text]
        self.start()


class Master(Server):
    def __init__(self, *flags: str, **more: Any) -> None:
        super().__init__("master", *with_defaults(flags, {"--allocation-interval": "10ms"}), **more)

    def start(self) -> None:
        super().start()
        until(lambda: request(self.port, "/redirect", login=self.login).status != 503)

    def agents(self) -> list[Json]:
        return self.page("/slaves")["slaves"]


class Agent(Server):
    def __init__(self, master: Master, *flags: str, relayed: bool = False, **more: Any) -> None:
        self.master = master
        self.link = TcpRelay(master.port) if relayed else None
        defaults = {"--master": self.link.address if self.link else f"127.0.0.1:{master.port}", "--resources": RESOURCES,
                    "--registration-backoff-factor": "10ms"}
        super().__init__("agent", *with_defaults(flags, defaults), **more)

    def shown(self) -> Json | None:
        """Its entry in the master's /slaves."""
        return next((one for one in self.master.agents() if one["pid"].endswith(f":{self.port}")), None)

    def registered(self) -> Json:
        """Waits until it is active. Returns its id."""
        # The master may not have noticed the end of its former process yet.
        until(lambda: self.process.poll() is not None or self.request("/readyz").status == 200)
        return {"value": until(lambda: (shown := self.shown()) and shown["active"] and shown)["id"]}

    def cut_off(self) -> None:
        """From its master only. It must be `relayed`."""
        assert self.link
        self.link.cut()

    def reconnect(self) -> None:
        assert self.link
        self.link.passes = True

    def close(self) -> None:
        if self.process.poll() is None:
            self.stop()
        end_containers(self.folder.name)
        if self.link:
            self.link.close()
        super().close()


def end_containers(folder: str) -> None:
    """Those of frameworks with `checkpoint` outlive their agent. SIGQUIT makes an init kill all that it has started."""
    for process in filter(str.isdigit, os.listdir("/proc")):  # pathlib would take several times as long.
        with contextlib.suppress(OSError), open(f"/proc/{process}/cmdline", "rb", buffering=0) as line:
            program, _, arguments = line.read().partition(b"\0")
            if b"meseta-" in program and folder.encode() in arguments:
                os.kill(int(process), signal.SIGQUIT)


def with_defaults(flags: tuple[str, ...], defaults: dict[str, str]) -> list[str]:
    return [*flags, *(word for name, text in defaults.items() if name not in flags for word in (name, text))]


def in_v0(method: Callable[..., None]) -> Callable[..., None]:
    @functools.wraps(method)
    def case(test: "Case") -> None:
        test.is_v0 = True
        method(test)
    return case


class Case(MarkedCase):
    maxDiff = None
    is_v0 = False

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        for name, method in list(vars(cls).items()):
            if hasattr(method, "also_v0"):
                setattr(cls, f"{name}_in_v0", in_v0(method))

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-case-")))

    def file(self, content: object) -> str:
        """A private file with this text, or with this as JSON: for flags such as --acls and --credentials."""
        with tempfile.NamedTemporaryFile("w", dir=self.folder, delete=False) as file:
            file.write(content if isinstance(content, str) else json.dumps(content))
        return file.name

    def master(self, *flags: str, **more: Any) -> Master:
        return self.enterContext(contextlib.closing(Master(*flags, *(["--v0-api"] if self.is_v0 else []), **more)))

    def agent(self, master: Master, *flags: str, registers: bool = True, **more: Any) -> Agent:
        agent = self.enterContext(contextlib.closing(Agent(master, *flags, **more)))
        if registers:
            agent.registered()
        return agent

    def scheduler(self, master: Master, login: Login = None, subscribes: bool = True, **info: Any) -> Scheduler:
        scheduler = self.enterContext(contextlib.closing((V0Scheduler if self.is_v0 else Scheduler)(master.port, login, **info)))
        if subscribes:
            scheduler.subscribe()
        return scheduler

    def executor(self, name: str = "e", **fields: Any) -> Executor:
        """A task that has its `info` as `executor` starts it."""
        return self.enterContext(contextlib.closing(Executor(self.folder, name, **fields)))

    def events(self, master: Master, login: Login = None) -> Stream:
        """A subscription to the events of the operator API."""
        stream = Stream(master.port, "/api/v1", {"type": "SUBSCRIBE"}, login or master.login)
        return self.enterContext(contextlib.closing(stream.start()))

    def cluster(self, *master_flags: str, relayed: bool = False, **info: Any) -> tuple[Master, Agent, Scheduler]:
        master = self.master(*master_flags)
        return master, self.agent(master, relayed=relayed), self.scheduler(master, **info)

    def running(self, scheduler: Scheduler, name: str = "t", executor_name: str = "e", **fields: Any) -> Executor:
        """A new custom executor whose task the scheduler knows as running."""
        executor = self.executor(executor_name)
        scheduler.launch(name, executor=executor.info, **fields)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update(name, "TASK_RUNNING")
        scheduler.until(name, "TASK_RUNNING")
        return executor

    def assert_refuses_flag(self, difference: Difference, kind: str, flag: str, *more: str, why: str) -> None:
        """A "master" or an "agent" of Mesos starts with `flag` and the arguments after it. One of Meseta exits, and says `why`."""
        leader = ["--master", f"127.0.0.1:{self.master().port}"] if kind == "agent" else []
        command = [MESETA, kind, "--work-dir", str(self.folder / "work"), "--port", str(free_port()), *leader, flag, *more]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as daemon:
            try:
                # A daemon prints a line when it has started, and closes its output when it exits.
                self.assertTrue(select.select([daemon.stdout], [], [], Patience.seconds)[0], "it neither starts nor exits")
                found = "it starts" if daemon.stdout.readline() else (daemon.wait(Patience.seconds), daemon.stderr.read().split(";")[0])
            finally:
                daemon.kill()
        self.assert_differs(difference, found, mesos="it starts", meseta=(2, f"meseta: {flag.partition('=')[0]}: {why}"))

    def assert_has(self, found: Json, **expected: Any) -> None:
        """None: the key is absent."""
        self.assertEqual({key: found.get(key) for key in expected}, expected, found)
