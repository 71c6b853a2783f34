"""Starts the processes of a real cluster for tests, with their own folders and ports."""

import atexit
import contextlib
import functools
import json
import os
import random
import select
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import urllib.request

from framework import Framework
from waiting import PATIENCE, wait_until

MESETA = os.environ.get("MESETA", "build/meseta")
PORTS = range(10_000, 31_000)  # Tasks get the next ones, and a client could get a higher one while a daemon is down.
PORT_LOCKS: list[socket.socket] = []
RESOURCES = ("--resources", "cpus:4;mem:1024;disk:1024;ports:[31000-31009]")


def free_port():
    """No other test in this network gets it while this process lives, also while nothing listens there."""
    for _ in range(1000):
        port = random.choice(PORTS)
        with socket.socket() as probe, socket.socket(socket.AF_UNIX) as lock, contextlib.suppress(OSError):
            lock.bind(f"\0meseta-test-port-{port}")
            probe.bind(("0.0.0.0", port))
            PORT_LOCKS.append(lock.dup())
            return port
    raise AssertionError("no port is free")


def closed_port(test):
    """A port that refuses connections. It is reserved until the test ends."""
    held = socket.socket()
    held.bind(("127.0.0.1", 0))
    test.addCleanup(held.close)
    return held.getsockname()[1]


@functools.cache
def program_for_all() -> str:
    """A copy of the program and its helpers that any user can run, since the build may be in a private folder."""
    folder = tempfile.mkdtemp(prefix="meseta-programs-")
    atexit.register(shutil.rmtree, folder)
    os.chmod(folder, 0o755)
    for part in ("", "-init", "-fetch", "-pull", "-docker", "-archive"):
        if os.path.exists(MESETA + part):
            os.chmod(shutil.copy(MESETA + part, f"{folder}/meseta{part}"), 0o755)
    return f"{folder}/meseta"


class Daemon:
    """`meseta master`, `agent` or `local`, which can be stopped and started again.

    It has its own folder or that of `beside`.
    """

    def __init__(self, kind, *flags, beside=None, disk=None, log=None):
        self.beside = beside
        self.folder = (beside.folder if beside else
                       tempfile.TemporaryDirectory(prefix="meseta-", dir=disk))
        self.log = log  # A file, or None for the test's own log.
        self.command = [MESETA, kind, "--work-dir", self.folder.name, *flags]
        self.process = None
        self.port = free_port()
        self.start()

    def start(self):
        self.process = subprocess.Popen([*self.command, "--port", str(self.port)],
                                        stdout=subprocess.PIPE, stderr=self.log, text=True,
                                        env={"MESETA_LOG_LEVEL": "error", **os.environ})
        self.await_start()

    def await_start(self) -> None:
        output = select.poll()
        output.register(self.process.stdout, select.POLLIN)
        if not output.poll(PATIENCE * 1000):
            self.process.kill()
        assert self.process.stdout.readline(), "it does not start"

    def stop(self, signal_number=signal.SIGTERM):
        self.process.send_signal(signal_number)
        if "TSAN_OPTIONS" in os.environ:  # The thread sanitizer sometimes loses a signal.
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.process.wait(timeout=5)
            self.process.send_signal(signal_number)
        status = self.process.wait(timeout=30)
        self.process.stdout.close()
        return status

    def close(self):
        if self.process.poll() is None:
            self.stop()
        if not self.beside:
            # The init of a checkpointed task may still be writing its exit status.
            for _ in range(100):
                with contextlib.suppress(OSError):
                    shutil.rmtree(self.folder.name)
                    break
                time.sleep(0.05)
            self.folder.cleanup()

    def page(self, path):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}{path}", timeout=30) as answer:
            return json.load(answer)

    def framework(self, **info):
        return Framework("127.0.0.1", self.port, **info)

    def output(self, task, name="stdout"):
        """The task's output, or None if it did not run on this agent."""
        for folder, folders, _ in os.walk(self.folder.name):
            folders.sort(key=lambda one: one != "tasks")  # Before `containers`, which also has the sidecars of the task.
            if folder.endswith("/tasks") and task in folders:  # The task's own folder in that of its group.
                path = os.path.join(folder, task, name)
            elif f"/executors/{task}/runs/" in folder:
                path = os.path.join(folder, name)
            else:
                continue
            if os.path.isfile(path):
                with open(path, encoding="utf-8") as file:
                    return file.read()
        return None

    def first_line(self, task):
        """Waits for the task's output."""
        wait_until(lambda: "\n" in (self.output(task) or ""))
        return self.output(task).splitlines()[0]


class Cluster(Daemon):
    def __init__(self, *flags):
        super().__init__("local", *RESOURCES, *flags)


def leads(master):
    return master.page("/metrics/snapshot")["master/elected"] == 1


def started(test, daemon):
    """The daemon is stopped when the test ends."""
    test.addCleanup(daemon.close)
    return daemon


def launched(test, cluster, name, command, resources=None, **info):
    """Runs a task until the test ends. Returns the id of its framework."""
    framework = cluster.framework(failover_timeout=60, **info)
    framework.subscribe()
    test.addCleanup(framework.disconnect)
    framework.next("SUBSCRIBED")
    # The rest is for other frameworks, which may subscribe much later.
    framework.launch(framework.next("OFFERS")["offers"]["offers"][0], name, command,
                     refuse_seconds=3600, **({"resources": resources} if resources else {}))
    framework.state_of(name, "TASK_RUNNING")
    return framework.info["id"]["value"]


def meseta(*arguments: object, cwd: "str | os.PathLike[str] | None" = None, stdin: str | None = None,
           **variables: str) -> "subprocess.CompletedProcess[str]":
    """Runs the program with these environment variables."""
    return subprocess.run([os.path.abspath(MESETA), *map(str, arguments)], capture_output=True, text=True,
                          timeout=450, check=False, cwd=cwd, input=stdin, env={**os.environ, **variables})


def run_task(cluster, name, command="true"):
    """Runs a task to its end with a framework of its own."""
    return meseta("execute", "--master", f"127.0.0.1:{cluster.port}", "--name", name,
                  "--command", command)
