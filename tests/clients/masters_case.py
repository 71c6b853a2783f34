"""Test cases with several masters, for each of the three stores."""

import contextlib
import http.client
import pathlib
import secrets
import tempfile
import unittest

from cluster import Daemon, started
from renewal_case import unverified
from store_servers import StoreServer
from waiting import wait_until


def body_of(master: Daemon, path: str) -> str:
    """It is empty after an error. Any certificate is accepted."""
    with contextlib.suppress(OSError, http.client.HTTPException), unverified(master) as connection:
        connection.request("GET", path)
        answer = connection.getresponse()
        return answer.read().decode() if answer.status == 200 else ""
    return ""


def is_leader(master: Daemon) -> bool:
    return body_of(master, "/leaderz") == "ok\n"


def is_ready(master: Daemon) -> bool:
    return body_of(master, "/readyz") == "ok\n"


class MastersCase(unittest.TestCase):
    kind: type[StoreServer] | None = None  # None: a shared folder.
    server: StoreServer

    @classmethod
    def setUpClass(cls) -> None:
        if cls.kind:
            cls.server = cls.kind()
            cls.addClassCleanup(cls.server.close)

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.url = self.server.new_url() if self.kind else ""
        self.masters: list[Daemon] = []

    def master(self, *flags: str, timeout: str = "6s", level: str = "info") -> Daemon:
        """It leads or knows the leader."""
        store = ("--store", self.url, "--session-timeout") if self.kind else ("--standby", "--leader-timeout")
        log = self.enterContext((self.folder / f"{secrets.token_hex(4)}.log").open("a"))
        beside = self.masters[0] if self.masters and not self.kind else None
        self.masters.append(started(self, Daemon("master", *store, timeout, "--log-level", level, *flags, beside=beside, log=log)))
        wait_until(lambda: is_ready(self.masters[-1]))
        return self.masters[-1]
