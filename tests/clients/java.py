"""Drives a JVM with the jar of Mesos and libmesos, under -Xcheck:jni. The other side is tests/jvm/Puppet.java.

    driver = started(test, Jvm()).scheduler("127.0.0.1:5050", name="example")
    driver.start()                                   # Any method of the Java object.
    framework_id, master_info = driver.next("registered")

Protobufs are dicts with the names of v0, enums are names, and bytes are texts with one character for each.
"""

import contextlib
import functools
import itertools
import json
import re
import shlex
import socket
import subprocess
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

import jvm
from framework import scalar
from waiting import PATIENCE

SOURCES = Path(__file__).resolve().parents[1] / "jvm"
MESOS = "org.apache.mesos."
NOT_STARTED, RUNNING, ABORTED, STOPPED = "DRIVER_NOT_STARTED", "DRIVER_RUNNING", "DRIVER_ABORTED", "DRIVER_STOPPED"
AT_ONCE = {"refuse_seconds": 0}
JNI_COMPLAINT = re.compile(r"in native method|WARNING: JNI|Warning: .* handler|fatal error", re.IGNORECASE)


@functools.cache
def compiled(folder: Path) -> str:
    """The class path, which begins with the folder's classes."""
    rest = f"{jvm.JAR}:{next(jvm.JAR.parent.glob('gson-*.jar'))}" if folder == SOURCES else compiled(SOURCES)
    return jvm.compile_java(*folder.glob("*.java"), classpath=rest)


def task_info(offer: dict, name: str, **more: Any) -> dict:
    return {"name": name, "task_id": {"value": name}, "slave_id": offer["slave_id"],
            "resources": [scalar("cpus", 0.1), scalar("mem", 32)], **more}


class Thrown(Exception):
    """An exception of Java, as `CLASS: MESSAGE`."""


class Remote:
    """An object in the JVM, or a class. The method `new` is the constructor."""

    def __init__(self, home: "Puppet", target: Any) -> None:
        self.home = home
        self.target = target

    def __getattr__(self, method: str) -> Callable[..., Any]:
        return lambda *arguments: self.home.ask(self.request(method, *arguments))

    def request(self, method: str, *arguments: object) -> dict:
        return {"target": self.target, "method": method, "arguments": arguments}


class Driver(Remote):
    """`kind` is Scheduler or Executor."""

    def __init__(self, home: "Puppet", kind: str, *arguments: object) -> None:
        self.listener = home["Listener"].new()
        super().__init__(home, home[f"{MESOS}Mesos{kind}Driver"].new(self.listener.implement(MESOS + kind), *arguments).target)
        self.offers: list[dict] = []

    @property
    def heard(self) -> list[str]:
        """The names of all callbacks so far."""
        return [message["callback"] for message in self.home.callbacks if message["driver"] == self.target["$"]]

    def next(self, callback: str, fits: Callable[..., bool] = lambda *_: True) -> list:
        """The arguments of the oldest such callback that was not taken yet."""
        def wanted(message: dict) -> bool:
            return (message.get("driver"), message.get("callback")) == (self.target["$"], callback) and fits(*message["arguments"])
        return list(self.home.take(callback, wanted)["arguments"])

    def offer(self) -> dict:
        self.offers = self.offers or self.next("resourceOffers")[0]
        return self.offers.pop(0)

    def launch(self, offer: dict, name: str, command: str, **more: Any) -> None:
        assert self.launchTasks([offer["id"]], [task_info(offer, name, command={"value": command}, **more)], AT_ONCE) == RUNNING

    def state_of(self, name: str, *states: str) -> dict:
        return dict(self.next("statusUpdate", lambda status, *_: status["task_id"]["value"] == name and status["state"] in states)[0])


class Puppet:
    """A JVM that something else starts with `command`, as an agent does an executor."""

    def __init__(self, sources: Path = SOURCES) -> None:
        self.log = tempfile.NamedTemporaryFile(prefix="meseta-jvm-")
        self.server = socket.create_server(("127.0.0.1", 0))
        self.server.settimeout(PATIENCE)
        words = [jvm.JAVA, *jvm.QUICK, "-Xmx128m", "-Xcheck:jni", "-cp", compiled(SOURCES).partition(":")[0], "Launcher",
                 compiled(sources), str(self.server.getsockname()[1])]
        self.command = f"exec {shlex.join(words)} >>{shlex.quote(self.log.name)} 2>&1"
        self.connection: socket.socket | None = None
        self.arrived = threading.Condition()
        self.unread: list[dict] = []
        self.callbacks: list[dict] = []
        self.ended = False
        self.ids = itertools.count()

    def __getitem__(self, class_name: str) -> Remote:
        return Remote(self, class_name)

    def accept(self) -> None:
        self.connection = self.server.accept()[0]
        threading.Thread(target=self.read, args=(self.connection,), daemon=True).start()

    def read(self, connection: socket.socket) -> None:
        with contextlib.suppress(OSError, ValueError), connection.makefile("rb") as lines:
            for line in lines:
                message = json.loads(line, object_hook=lambda one: Remote(self, one) if "$" in one else one)
                with self.arrived:
                    self.unread.append(message)
                    self.callbacks += [message] if "callback" in message else []
                    self.arrived.notify_all()
        with self.arrived:
            self.ended = True
            self.arrived.notify_all()

    def take(self, what: str, wanted: Callable[[dict], bool]) -> dict:
        with self.arrived:
            self.arrived.wait_for(lambda: self.ended or any(map(wanted, self.unread)), PATIENCE)
            found = next(filter(wanted, self.unread), None)
            assert found, f"waited in vain for {what}; unread: {self.unread[-5:]}\n{self.output()}"
            self.unread.remove(found)
            return found

    def ask(self, request: dict) -> Any:
        assert self.connection
        number = next(self.ids)
        self.connection.sendall(json.dumps({"id": number, **request}, default=lambda remote: remote.target).encode() + b"\n")
        answer = self.take(request["method"], lambda message: message.get("id") == number)
        if "exception" in answer:
            raise Thrown(answer["exception"])
        return answer["result"]

    def output(self) -> str:
        return Path(self.log.name).read_text(errors="replace")

    def hang_up(self) -> None:
        """Lets main() return."""
        if self.connection:
            with contextlib.suppress(OSError):
                self.connection.shutdown(socket.SHUT_WR)

    def await_exit(self) -> None:
        pass

    def close(self) -> None:
        with self.log, self.server, self.connection or contextlib.nullcontext():
            self.hang_up()
            self.await_exit()
            assert not JNI_COMPLAINT.search(self.output()), self.output()


class Jvm(Puppet):
    def __init__(self, sources: Path = SOURCES, /, **variables: str) -> None:
        super().__init__(sources)
        self.process = subprocess.Popen(self.command, shell=True, env=jvm.environment(**variables))
        self.accept()

    def scheduler(self, master: str, login: tuple[str, str] | None = None, implicit: bool = True, **info: Any) -> Driver:
        credential = [{"principal": login[0], "secret": login[1]}] if login else []
        return Driver(self, "Scheduler", {"user": "", "name": "java", **info}, master, implicit, *credential)

    def await_exit(self) -> None:
        try:
            assert self.process.wait(PATIENCE) == 0, self.output()
        finally:
            self.process.kill()
