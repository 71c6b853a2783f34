"""Builds programs with mesos-go, as Debian packages it, and controls the framework in mesos_go_v0.go."""

import atexit
import fcntl
import functools
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA, Daemon
from store_servers import need_package
from waiting import attempts

GOPATH = "/usr/share/gocode"
# Without optimisation and debug information its generated code compiles in a fraction of the time.
QUICKLY = ("-gcflags=github.com/...=-N -l -dwarf=false", "-ldflags=-s -w")

# When a v0 driver stops a transport, as after each authentication, its reader can get an error that it does not expect, and panics.
# A race in the driver decides that. This file joins its package, and gives the reader the error that it expects. No message changes.
STOPS_QUIETLY = "package messenger\n\nfunc init() { errTerminal = discardOnStopError }\n"


@functools.cache
def scratch() -> str:
    folder = tempfile.mkdtemp(prefix="meseta-go-")
    atexit.register(shutil.rmtree, folder)
    return folder


def go_cache() -> str:
    build = os.path.dirname(os.path.abspath(MESETA))
    return os.environ.get("GOCACHE") or (build if os.access(build, os.W_OK) else scratch()) + "/go-cache"


@functools.cache
def go_flags() -> str:
    """The value of GOFLAGS, for any user."""
    added, overlay = Path(scratch(), "stops_quietly.go"), Path(scratch(), "overlay.json")
    added.write_text(STOPS_QUIETLY)
    overlay.write_text(json.dumps({"Replace": {f"{GOPATH}/src/github.com/mesos/mesos-go/api/v0/messenger/{added.name}": str(added)}}))
    for path in (added, overlay, overlay.parent):
        path.chmod(0o755)
    return f"-overlay={overlay}"


@functools.cache
def go_program(source: str) -> str:
    need_package(shutil.which("go"), "golang-go")
    need_package(os.path.isdir(GOPATH + "/src/github.com/mesos/mesos-go"), "golang-github-mesos-mesos-go-dev")
    program = f"{scratch()}/{Path(source).stem}"
    os.makedirs(go_cache(), exist_ok=True)
    with open(go_cache() + "/lock", "wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # Tests that start together would each compile all of mesos-go.
        subprocess.run(["go", "build", *QUICKLY, "-o", program, source], check=True,
                       env={"GOGC": "400", **os.environ, "GOCACHE": go_cache(), "GOPATH": GOPATH, "GO111MODULE": "off",
                            "GOFLAGS": go_flags()})
    return program


class GoScheduler:
    def __init__(self, test: unittest.TestCase, master: str, *flags: str) -> None:
        command = [go_program("tests/clients/mesos_go_v0.go"), "-logtostderr", "-master", master, *flags]
        self.output = test.enterContext(tempfile.NamedTemporaryFile("a"))
        self.process = test.enterContext(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=self.output, stderr=self.output,
                                                          text=True))
        test.addCleanup(self.process.kill)
        self.agent = ""  # The id of that of the latest task.

    def tell(self, command: str) -> None:
        print(command, file=self.process.stdin, flush=True)

    def printed(self) -> str:
        """With the log of the driver."""
        return Path(self.output.name).read_text()

    def expect(self, pattern: str, repeating: str = "") -> str:
        """Waits for a line that begins so, and returns the pattern's group. `repeating`: a command that can be lost."""
        try:
            for _ in attempts(pattern):
                if found := re.findall("^" + pattern, self.printed(), re.MULTILINE):
                    break
                if repeating:
                    self.tell(repeating)
        except AssertionError as error:
            error.add_note(self.printed()[-4000:])
            raise
        return str(found[-1])

    def registered(self, master: Daemon) -> str:
        """The id of the framework."""
        return self.expect(rf"registered master@127.0.0.1:{master.port} (\S+)\n")

    def launch(self, task: str) -> None:
        """On the executor `echo`."""
        self.tell(f"launch {task}")
        self.agent = self.expect(rf"update {task} TASK_RUNNING SOURCE_EXECUTOR (\S+) ")

    def echo(self, text: str) -> None:
        self.expect(f"message {text}\n", repeating=f"send {self.agent} {text}")


def finish(agent: Daemon, task: str) -> None:
    next(Path(agent.folder.name).glob("**/executors/echo/runs/*/stdout")).with_name(task).touch()
