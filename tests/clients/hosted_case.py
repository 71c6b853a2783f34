"""A test case with a namespace on masters that are stopped and replaced, and an agent that stays."""

import contextlib
import http.client
import json
import signal
from collections.abc import Callable
from typing import Any

from cluster import RESOURCES, Daemon, started
from service_case import QUICK_MASTER, Json, service
from services_api import ApiCase

SECRET = "hunter2-of-the-shop"


def database() -> Json:
    """It prints how often it has started with its data."""
    return service("db", "echo >> data/starts; wc -l < data/starts; exec sleep 600", data={"path": "data", "size": "10MB"})


class HostedCase(ApiCase):
    agent: Daemon

    def master(self, *flags: str, beside: Daemon | None = None) -> Daemon:
        log = self.enterContext((self.folder / "log").open("a"))
        return started(self, Daemon("master", *QUICK_MASTER, "--log-level", "info", *flags, beside=beside, log=log))

    def join(self, *masters: Daemon) -> None:
        addresses = ",".join(f"127.0.0.1:{master.port}" for master in masters)
        self.agent = started(self, Daemon("agent", *RESOURCES, "--master", addresses))
        self.addCleanup(self.end_tasks)
        self.follow(*masters)

    def end_tasks(self) -> None:
        self.agent.stop()
        self.meseta(*self.agent.command[1:], "--port", str(self.agent.port), "--recover", "cleanup")

    def follow(self, *masters: Daemon) -> None:
        """Requests go to the leader among them."""
        def serves(master: Daemon) -> bool:
            self.cluster, self.masters = master, f"127.0.0.1:{master.port}"
            with contextlib.suppress(OSError, http.client.HTTPException):
                return self.ask("")[0] == 200
            return False
        self.until(lambda: any(map(serves, masters)))

    def while_stopped(self, work: Callable[[], Any]) -> None:
        self.cluster.stop(signal.SIGKILL)
        work()
        self.cluster.start()
        self.follow(self.cluster)

    def running(self) -> list[str]:
        """As the agent sees it."""
        return sorted(task["id"] for framework in self.agent.page("/state")["frameworks"]
                      for executor in framework["executors"] for task in executor["tasks"] if task["state"] == "TASK_RUNNING")

    def shown(self, key: str, space: str = "shop") -> Any:
        status, text = self.ask(f"/{space}")
        return json.loads(text)[key] if status == 200 else []

    def with_secret(self, **more: Any) -> Json:
        web = service(command="echo $TOKEN; exec sleep 600", secrets={"TOKEN": "token"}, **more)
        return self.stack(web, files={"token": SECRET})

    def newest_output(self, name: str = "web") -> str:
        return str(self.agent.first_line(self.settled(f"/shop/{name}")["instances"][-1]["task"]))
