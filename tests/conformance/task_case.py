"""What the cases of commands, groups and their checks share."""

import http.server
import pathlib
import ssl
import subprocess
import threading
from typing import Any

from case import Agent, Case, Master
from marks import Cause, Difference
from messages import SLEEP, Json, capabilities, default_executor, launch, launch_group, resources, scalar, task, value
from peers import Scheduler

EMPTY_VARIABLE = Difference("a variable without a value in the command of a check", "`TASK_ERROR`", "the task runs", Cause.RELEASED,
                            "such tasks run today")

KILLING = {"capabilities": capabilities("TASK_KILLING_STATE")}
ROLE = {"roles": ["eng"], "capabilities": capabilities("MULTI_ROLE", "RESERVATION_REFINEMENT", "SHARED_RESOURCES")}
RESERVED = {"reservations": [{"type": "DYNAMIC", "role": "eng"}]}
AT_ONCE = {"delay_seconds": 0, "interval_seconds": 0, "timeout_seconds": 600}
FLAPPING = "cd $MESOS_SANDBOX; if [ -e mark ]; then rm mark; else : > mark; false; fi"  # It fails first.


def health(command: str | Json, **fields: Any) -> Json:
    info = value(command) if isinstance(command, str) else command
    return {"type": "COMMAND", "command": info, **AT_ONCE, "grace_period_seconds": 0, **fields}


def port_health(kind: str, port: int, **fields: Any) -> Json:
    """Failures do not count until it has succeeded."""
    return {"type": kind, kind.lower(): {"port": port, **fields}, **AT_ONCE, "grace_period_seconds": 600}


def with_variables(command: str, **variables: str) -> Json:
    return {"value": command, "environment": {"variables": [{"name": name, "value": text} for name, text in variables.items()]}}


def after(path: object, command: str) -> str:
    """A command that begins when the file exists."""
    return f"until [ -e {path} ]; do sleep 0.01; done; {command}"


def volume(**more: Any) -> Json:
    """It is at `data` in the sandbox."""
    return scalar("disk", 8, **RESERVED, disk={"persistence": {"id": "notes"}, "volume": {"container_path": "data", "mode": "RW"}}, **more)


def creation(made: Json) -> list[Json]:
    """The operations that make this volume of unreserved disk."""
    return [{"type": "RESERVE", "reserve": {"resources": [scalar("disk", 8, **RESERVED)]}},
            {"type": "CREATE", "create": {"volumes": [made]}}]


def certificate(folder: pathlib.Path) -> pathlib.Path:
    """A file with a key and its self-signed certificate."""
    path = folder / "server.pem"
    path.write_bytes(subprocess.run("openssl req -x509 -newkey ed25519 -nodes -subj /CN=task -keyout -".split(),
                                    capture_output=True, check=True).stdout)
    return path


class Page(http.server.BaseHTTPRequestHandler):
    """Only `/ready` exists."""

    def do_GET(self) -> None:
        self.send_response(200 if self.path == "/ready" else 404)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *arguments: Any) -> None:
        pass


class TaskCase(Case):
    """One master, one agent and one framework."""

    leader: Master
    worker: Agent
    framework: Scheduler

    def begin(self, *agent_flags: str, **info: Any) -> None:
        self.leader = self.master()
        self.worker = self.agent(self.leader, *agent_flags)
        self.framework = self.scheduler(self.leader, **info)

    def serve(self, tls: bool = False) -> int:
        """The port of a web server."""
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page))
        if tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate(self.folder))
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.shutdown)
        return server.server_port

    def group(self, *tasks: Json, held: list[Json] | None = None) -> Json:
        """The operation for these tasks and the default executor, which has the resources `held`."""
        return launch_group(default_executor(self.framework.id, resources=held or resources(disk=10)), *tasks)

    def start(self, command: str | None = SLEEP, grouped: bool = False, name: str = "t", **fields: Any) -> Json:
        """Launches a task, alone or as a group. Returns its TASK_RUNNING."""
        offer = self.framework.offer()
        info = task(offer, name, command, **fields)
        self.framework.accept(offer, self.group(info) if grouped else launch(info))
        return self.runs(name)

    def goes(self, name: str, *states: str) -> Json:
        """The next updates of the task have these states. Returns the last."""
        for state in states:
            status = self.framework.update(name)
            self.assert_has(status, state=f"TASK_{state}")
            self.assertIn("timestamp", status)
        return status

    def runs(self, name: str = "t") -> Json:
        return self.goes(name, "STARTING", "RUNNING")

    def finishes(self, command: str | None, grouped: bool = False, name: str = "t", **fields: Any) -> None:
        self.start(command, grouped, name, **fields)
        self.goes(name, "FINISHED")

    def reports_health(self, *results: bool, name: str = "t") -> Json:
        """Returns the last of these updates."""
        for healthy in results:
            status = self.framework.update(name)
            self.assert_has(status, state="TASK_RUNNING", reason="REASON_TASK_HEALTH_CHECK_STATUS_UPDATED", healthy=healthy)
        return status

    def reconciles_with(self, **fields: Any) -> None:
        """Both if the framework names the task, and if it names none."""
        for names in (["t"], []):
            self.framework.reconcile(*names)
            self.assert_has(self.framework.update("t"), state="TASK_RUNNING", reason="REASON_RECONCILIATION", **fields)

    def shown_tasks(self) -> tuple[Json, Json]:
        """The only task in the master's /state, and in the agent's."""
        return (self.leader.page("/state")["frameworks"][0]["tasks"][0],
                self.worker.page("/state")["frameworks"][0]["executors"][0]["tasks"][0])

    def sandbox(self, executor: str = "default") -> pathlib.Path:
        state = self.worker.page("/state")
        return next(pathlib.Path(one["directory"]) for framework in state["frameworks"] + state["completed_frameworks"]
                    for one in framework["executors"] + framework["completed_executors"] if one["id"] == executor)

    def volume_file(self, name: str) -> pathlib.Path:
        return pathlib.Path(self.worker.folder.name, "volumes/roles/eng/notes", name)

    def refuses(self, field: str, *values: Json) -> None:
        """A task with any of these values in the field is invalid."""
        offer = self.framework.offer()
        self.framework.accept(offer, launch(*(task(offer, f"bad{number}", **{field: one}) for number, one in enumerate(values))))
        ends = [(one, self.framework.update(f"bad{number}")) for number, one in enumerate(values)]
        self.assertEqual([(one, status["state"], status.get("reason")) for one, status in ends],
                         [(one, "TASK_ERROR", "REASON_TASK_INVALID") for one in values])
