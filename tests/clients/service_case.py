"""A test case with a folder for services files, and schedulers of services that end with the test."""

import contextlib
import http.client
import json
import math
import os
import pathlib
import re
import subprocess
import tempfile
import time
import unittest
from collections.abc import Callable
from typing import Any

from cluster import MESETA
from waiting import attempts

Json = dict[str, Any]
QUICK = {"healthy_for": "100ms", "drain": "0s"}
QUICK_MASTER = ("--allocation-interval", "50ms")
COMMAND_PAUSE = 0.3  # Seconds. A command costs as much as a hundred looks at a file.


def service(name: str = "web", command: str = "exec sleep 600", **more: Any) -> Json:
    return {"name": name, "command": command, "resources": "cpus:0.1;mem:32", "backoff": "100ms",
            **more, "update": {**QUICK, **more.get("update", {})}}


class ServiceCase(unittest.TestCase):
    masters = ""  # Their addresses.
    commands_run = 0

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.variables = {"MESETA_STATE_DIR": str(self.folder / "state")}
        self.statuses: dict[object, str] = {}

    def environment(self) -> dict[str, str]:
        return {**os.environ, "MESETA_MASTER": self.masters, **self.variables}

    def meseta(self, *arguments: str, status: int | None = 0, stderr: int = subprocess.STDOUT) -> str:
        """Returns what the command prints, by default with its standard error."""
        self.commands_run += 1
        ran = subprocess.run([MESETA, *arguments], stdout=subprocess.PIPE, stderr=stderr, text=True, timeout=240,
                             check=False, env=self.environment())
        self.assertIn(status, (None, ran.returncode), ran.stdout + (ran.stderr or "") + self.log())
        return ran.stdout

    def start(self, *arguments: str) -> "subprocess.Popen[bytes]":
        """A command that runs until the test ends."""
        with open(self.folder / "log", "ab") as log:
            process = subprocess.Popen([MESETA, *arguments], stdout=log, stderr=log, env=self.environment())
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def scheduler(self, *flags: str) -> "subprocess.Popen[bytes]":
        """It leads or waits. When the test ends, the services are removed first."""
        before = self.log().count(" scheduler_")
        process = self.start("up", "--standby", *flags)
        self.addCleanup(lambda: process.poll() is None and self.meseta("down", "--wait", "30s", status=None))
        self.until(lambda: self.log().count(" scheduler_") > before)
        return process

    def log(self) -> str:
        log = self.folder / "log"
        return log.read_text()[-100_000:] if log.exists() else ""

    def until(self, condition: Callable[[], Any], patience: float = 90) -> None:
        deadline = time.monotonic() + patience
        for _ in attempts("a condition", math.inf, pause_max=0.5):
            before = self.commands_run
            if condition():
                return
            if time.monotonic() >= deadline:
                self.fail(f"waited {patience} s in vain\n{self.log()}")
            if self.commands_run > before:
                time.sleep(COMMAND_PAUSE)

    def file(self, *services: Json, **more: Any) -> str:
        (self.folder / "services.yaml").write_text(json.dumps({"services": services, **more}))  # JSON is YAML.
        return str(self.folder / "services.yaml")

    def up(self, *services: Json, status: int = 0, wait: str = "200s", **more: Any) -> str:
        """Tags are resolved only in a test that names a registry of its own."""
        has_images = any("image" in one for one in (*services, *more.get("jobs", ())))
        flags = ("--pull", "missing") if has_images and "MESETA_DOCKER_REGISTRY" not in self.variables else ()
        return self.meseta("up", self.file(*services, **more), "--wait", wait, *flags, status=status)

    def ps(self, name: str = "web") -> Json:
        """The service as `meseta ps --json` shows it. Waits call this often, so it runs the command only if it must."""
        space = self.variables.get("MESETA_NAMESPACE")
        text = self.leaders_page(f"/services/{space}/{name}") if space else self.status_in_folder(name)
        return json.loads(text or self.meseta("ps", name, "--json"))["services"][0]

    def leaders_page(self, path: str) -> str:
        """Empty if no master serves it now to a client without a credential."""
        for address in self.environment()["MESETA_MASTER"].split(","):
            if not re.fullmatch(r"127\.0\.0\.1:\d+", address):
                return ""
            with (contextlib.suppress(OSError, http.client.HTTPException),
                  contextlib.closing(http.client.HTTPConnection(address, timeout=5)) as master):
                master.request("GET", path)
                if (answer := master.getresponse()).status == 200:
                    return answer.read().decode()
        return ""

    def status_in_folder(self, name: str) -> str:
        """The command runs once for each status that a scheduler writes. Empty unless the test's own folder has the services."""
        state = self.folder / "state"
        files = [file for file in (state / "report", state / "status") if file.exists()]
        if self.variables.get("MESETA_STATE_DIR") != str(state) or not files or (state / "namespace").exists():
            return ""
        key = name, *((file.stat().st_mtime_ns, file.read_bytes()) for file in files)
        if key not in self.statuses:
            self.statuses[key] = self.meseta("ps", name, "--json")
        return self.statuses[key]

    def tasks(self, name: str = "web") -> list[str]:
        return [instance["task"] for instance in self.ps(name)["instances"]]

    def output(self, name: str = "web", lines: int = 1) -> list[str]:
        """Without the ids of the tasks, as soon as there are so many lines."""
        printed = ""

        def has_lines() -> bool:
            nonlocal printed
            printed = self.meseta("logs", name, stderr=subprocess.PIPE)
            return printed.count(" | ") >= lines

        self.until(has_lines)
        return [line.split(" | ", 1)[1] for line in printed.splitlines()]
