"""A test case that calls the routes below /services."""

import base64
import http.client
import json
import signal
from typing import Any

from cluster import Cluster, Daemon, started
from service_case import QUICK_MASTER, Json, ServiceCase


class ApiCase(ServiceCase):
    cluster: Daemon
    principal = ""  # The principal of the next requests. Its secret is its name.

    def begin(self, *flags: str) -> None:
        self.cluster = started(self, Cluster(*QUICK_MASTER, *flags))
        self.masters = f"127.0.0.1:{self.cluster.port}"
        self.addCleanup(self.remove_namespaces)

    def remove_namespaces(self) -> None:
        """Their tasks would outlive the agent."""
        self.masters = f"127.0.0.1:{self.cluster.port}"
        for framework in self.cluster.page("/frameworks")["frameworks"]:
            self.principal = framework.get("principal", "")
            self.ask(f"/{framework['name']}/down", {"all": True})
        self.until(lambda: not any(one["tasks"] for one in self.cluster.page("/frameworks")["frameworks"]))

    def credentials(self, *names: str) -> tuple[str, ...]:
        """The flags of a master. The folder gets a file for --credential with each name."""
        files = {"credentials": {"credentials": [{"principal": name, "secret": name} for name in names]},
                 **{name: {"principal": name, "secret": name} for name in names}}
        for name, content in files.items():
            (self.folder / name).write_text(json.dumps(content))
            (self.folder / name).chmod(0o600)
        return ("--credentials", str(self.folder / "credentials"), "--authenticate-frameworks")

    def send(self, path: str, body: Any = None, headers: Json | None = None) -> http.client.HTTPConnection:
        sent = {"Content-Type": "application/json", **(headers or {})}
        if self.principal:
            sent["Authorization"] = "Basic " + base64.b64encode(f"{self.principal}:{self.principal}".encode()).decode()
        connection = http.client.HTTPConnection(self.masters, timeout=120)
        connection.request("GET" if body is None else "POST", "/services" + path,
                           body if body is None or isinstance(body, str) else json.dumps(body), sent)
        return connection

    def ask(self, path: str, body: Any = None, headers: Json | None = None) -> tuple[int, str]:
        connection = self.send(path, body, headers)
        answer = connection.getresponse()
        text = answer.read().decode()
        connection.close()
        return answer.status, text

    def call(self, path: str, body: Any = None) -> Any:
        status, text = self.ask(path, body)
        self.assertEqual(status, 200, text)
        return json.loads(text)

    def refused(self, status: int, words: str, path: str, body: Any = None, headers: Json | None = None) -> None:
        answer = self.ask(path, body, headers)
        self.assertEqual(answer[0], status, answer[1])
        self.assertIn(words, answer[1])

    def stack(self, *services: Json, **more: Any) -> Json:
        return {"user": self.folder.owner(), "file": json.dumps({"services": services}), **more}

    def settled(self, path: str = "/shop/web") -> Json:
        self.until(lambda: self.call(path)["services"][0]["settled"])
        return self.call(path)["services"][0]

    def restart_master(self) -> None:
        self.cluster.stop(signal.SIGKILL)
        self.cluster.start()
        self.until(lambda: self.ask("")[0] == 200)
