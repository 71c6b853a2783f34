"""A test case with an agent whose volume plugins are in the test's folder, and a plugin that fails on demand."""

import contextlib
import http.server
import json
import os
import socketserver
import ssl
import threading
import unittest
from collections.abc import Callable
from pathlib import Path

from cluster import closed_port, wait_until
from own_network import AgentTest, Json

Answer = tuple[int, object]


def named(name: str, target: str = "data", driver: str = "", mode: str = "RW", **options: str) -> Json:
    source: Json = {"name": name, **({"driver": driver} if driver else {})}
    if options:
        source["driver_options"] = {"parameter": [{"key": key, "value": value} for key, value in options.items()]}
    return {"container_path": target, "mode": mode, "source": {"type": "DOCKER_VOLUME", "docker_volume": source}}


def having(*volumes: Json, image: str = "") -> Json:
    return {"type": "MESOS", "volumes": volumes,
            **({"mesos": {"image": {"type": "DOCKER", "docker": {"name": image}}}} if image else {})}


class Plugin:
    """`instead` has functions that replace the next call of a method. Each gets the usual one."""

    def __init__(self, test: unittest.TestCase, folder: Path, socket: Path | None, tls: ssl.SSLContext | None = None) -> None:
        self.folder = folder
        self.calls: list[tuple[str, Json]] = []
        self.mounts: set[str] = set()
        self.instead: dict[str, Callable[[Callable[[], Answer]], Answer]] = {}
        self.resume = threading.Event()
        plugin = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                method = self.path.split(".")[1]
                request = json.loads(self.rfile.read(int(self.headers["Content-Length"])) or "{}")
                call = plugin.instead.pop(method, lambda usual: usual())
                plugin.calls.append((method, request))
                status, answer = call(lambda: plugin.answer(method, request))
                body = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
                with contextlib.suppress(OSError):
                    self.wfile.write(b"HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))

        server = (socketserver.ThreadingUnixStreamServer(str(socket), Handler) if socket else
                  socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler))
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        self.port = server.socket.getsockname()[1]
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        for step in (server.server_close, server.shutdown, self.resume.set):
            test.addCleanup(step)

    def answer(self, method: str, request: Json) -> Answer:
        if method == "Activate":
            return 200, {"Implements": ["VolumeDriver"]}
        path = self.folder / request["Name"]
        if path.exists() == (method == "Create"):
            return 500, {"Err": "it exists" if path.exists() else "no such volume"}
        if method == "Create":
            path.mkdir(parents=True)
        elif method == "Mount":
            self.mounts.add(request["ID"])
        elif method == "Unmount":
            self.mounts.discard(request["ID"])
        return 200, {"Volume": {"Name": request["Name"]}, "Mountpoint": str(path), "Err": None}

    def methods(self) -> list[str]:
        return [method for method, _ in self.calls if method != "Activate"]

    def fail(self, method: str, status: int, answer: object) -> None:
        self.instead[method] = lambda _: (status, answer)

    def stall(self, method: str) -> None:
        """The next call has its effect, and is answered after `resume`."""
        self.instead[method] = lambda usual: (usual(), self.resume.wait())[0]


class VolumeTest(AgentTest):
    def start(self, *flags: str, checkpoint: bool = False, more: str = "") -> None:
        super().start(f"--docker-volume-plugins-dir={self.folder}/none:{self.folder}", f"--images-dir={self.folder}",
                      f"--docker-registry=127.0.0.1:{closed_port(self)}", *flags, checkpoint=checkpoint, more=more)
        os.chmod(self.agent.folder.name, 0o755)
        self.volumes = Path(self.agent.folder.name, "agents/0/named_volumes")

    def begin(self, command: str, *volumes: Json, image: str = "", user: str = "root") -> str:
        name = os.urandom(4).hex()
        self.launch(name, command={"value": command, "user": user}, container=having(*volumes, image=image))
        return name

    def output(self, command: str, *volumes: Json, image: str = "", user: str = "root") -> list[str]:
        name = self.begin(command, *volumes, image=image, user=user)
        self.update(name, "TASK_FINISHED")
        return str(self.agent.output(name)).split()

    def running(self, *volumes: Json) -> str:
        name = self.begin("sleep 600", *volumes)
        self.update(name, "TASK_RUNNING")
        return name

    def refused(self, why: str, *volumes: Json, user: str = "root") -> None:
        name = self.begin("true", *volumes, user=user)
        self.assertIn(why, self.update(name, "TASK_FAILED", reason="REASON_CONTAINER_LAUNCH_FAILED")["message"])

    def restart(self, signal_number: int, meanwhile: Callable[[], object] = lambda: None) -> None:
        """Afterwards all offers are of the agent's new process."""
        self.agent.stop(signal_number)
        wait_until(lambda: self.master.page("/metrics/snapshot")["master/slaves_active"] == 0)
        mark = os.urandom(4).hex()
        # The answer to this launch follows the last offer of the old process.
        self.framework.launch({"id": {"value": "none"}, "agent_id": {"value": "none"}}, mark, "true")
        self.update(mark, "TASK_LOST")
        meanwhile()
        self.agent.start()
