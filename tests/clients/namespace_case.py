"""A test case whose commands use a namespace. It has the methods of ServiceCase, and needs no scheduler."""

import json

from cluster import RESOURCES, Daemon, leads, started
from service_case import QUICK_MASTER, Json, ServiceCase


def credential(principal: str) -> Json:
    return {"principal": principal, "secret": f"secret of {principal}"}


def credentials(*principals: str) -> tuple[str, ...]:
    """The flags of a master that lets only these run frameworks."""
    return "--authenticate-http-frameworks", "--credentials", json.dumps({"credentials": [credential(one) for one in principals]})


class NamespaceCase(ServiceCase):
    space = "shop"

    def setUp(self) -> None:
        super().setUp()
        self.variables = {"XDG_STATE_HOME": str(self.folder / "home"), "MESETA_NAMESPACE": self.space}
        self.candidates: list[Daemon] = []

    def local(self, *flags: str) -> Daemon:
        """A master and its agent in one process."""
        self.cluster = self.with_tasks("local", *QUICK_MASTER, *flags)
        self.masters = f"127.0.0.1:{self.cluster.port}"
        return self.cluster

    def start_masters(self, count: int = 1, *flags: str) -> list[Daemon]:
        """They share a folder."""
        for _ in range(count):
            first = self.candidates[0] if self.candidates else None
            standby = ("--standby",) if count > 1 else ()
            self.candidates.append(started(self, Daemon("master", *QUICK_MASTER, *standby, *flags, beside=first)))
        self.masters = ",".join(f"127.0.0.1:{master.port}" for master in self.candidates)
        return self.candidates

    def leader(self) -> Daemon:
        found: list[Daemon] = []

        def elected() -> bool:
            found.extend(one for one in self.candidates if one.process.poll() is None and leads(one))
            return bool(found)

        self.until(elected)
        return found[0]

    def agent(self, *flags: str) -> Daemon:
        return self.with_tasks("agent", "--master", self.masters, *flags)

    def with_tasks(self, kind: str, *flags: str) -> Daemon:
        """Instances would outlive the daemon, so they are removed before it ends."""
        daemon = started(self, Daemon(kind, *(() if "--resources" in flags else RESOURCES), *flags))
        self.addCleanup(self.take_down, self.space)
        return daemon

    def take_down(self, space: str) -> None:
        self.meseta("down", "--yes", "--namespace", space, "--wait", "20s", "--request-timeout", "5s", status=None)

    def act_as(self, principal: str) -> None:
        self.variables["MESETA_CREDENTIAL"] = json.dumps(credential(principal))
