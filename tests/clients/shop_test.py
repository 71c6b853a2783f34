"""Runs docs/examples/shop on three agents and three masters, under load, through all that happens to an application."""

import collections
import concurrent.futures
import contextlib
import glob
import http.client
import os
import secrets
import shutil
import signal
import threading
import unittest
from collections.abc import Iterator

from cluster import free_port
from namespace_case import NamespaceCase
from sizes import sized
from two_computers import need

VISIT_PAUSE, ORDER_PAUSE = sized(0.08, 0.04), sized(0.4, 0.2)  # Seconds.


def setUpModule() -> None:
    need("/usr/sbin/haproxy", "pg_ctlcluster", "psql", root=False)


def ask(port: int, method: str, path: str) -> str:
    """The status and the text, or the error."""
    try:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=90)) as connection:
            connection.request(method, path)
            answer = connection.getresponse()
            return f"{answer.status} {answer.read().decode()}"
    except (OSError, http.client.HTTPException) as error:
        return repr(error)


class Customers:
    """Two visit the front page, and one places orders. None repeats a request."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.done = threading.Event()
        self.greetings: list[str] = []
        self.confirmed: list[str] = []

    def visit(self) -> None:
        while not self.done.wait(VISIT_PAUSE):
            self.greetings.append(ask(self.port, "GET", "/").partition(" from ")[0])

    def order(self) -> None:
        while not self.done.wait(ORDER_PAUSE):
            item = secrets.token_hex(8)
            if ask(self.port, "POST", f"/orders/{item}") == f"200 ordered {item}\n":
                self.confirmed.append(item)

    @contextlib.contextmanager
    def at_work(self) -> Iterator[None]:
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            clients = [pool.submit(work) for work in (self.visit, self.visit, self.order)]
            try:
                yield
            finally:
                self.done.set()
        for client in clients:
            client.result()


class Shop(NamespaceCase):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree("docs/examples/shop", self.folder, dirs_exist_ok=True)
        for name in ("password.txt", "secrets.key"):
            (self.folder / name).touch(0o600)
            (self.folder / name).write_text(secrets.token_hex(32))
        # A proxy that tries another instance would hide one that is stopped too early.
        template = self.folder / "proxy.cfg"
        template.write_text(template.read_text().replace("option redispatch 1", "retries 0").replace("connect 5s", "connect 1m"))
        self.assertIn("retries 0", template.read_text())
        self.start_masters(3, "--secrets-key", str(self.folder / "secrets.key"), "--leader-timeout", "2m")
        for number in (1, 2, 3):
            ports = sorted(free_port() for _ in range(12))
            ranges = ",".join(f"{port}-{port}" for port in ports)
            agent = self.agent("--hostname", f"node-{number}", "--resources", f"cpus:2;mem:2048;disk:2048;ports:[{ranges}]")
            os.chmod(agent.folder.name, 0o755)
            if number == 1:
                self.port = ports[-1]
        self.until(lambda: self.meseta("agents").count(" active") == 3)
        self.customers = Customers(self.port)

    def deploy(self, greeting: str, *flags: str) -> str:
        """With times that a crowded computer keeps."""
        settings = [f"web.environment.GREETING={greeting}", f"proxy.ports=[{{host: {self.port}}}]", "web.update.drain=5s",
                    "web.health.timeout=1m", "db.health.timeout=1m", "db.health.grace=5m", "db.health.failures=100"]
        # Debian's psql and pg_isready in /usr/bin are a script in Perl, which costs several times as much as the program that it starts.
        path = ":".join([*glob.glob("/usr/lib/postgresql/*/bin"), "/usr/bin", "/bin"])
        settings += [f"web.environment.PATH={path}", f"db.environment={{PATH: '{path}'}}"]
        if os.geteuid() == 0:
            settings.append("db.user=nobody")
        return self.meseta("up", str(self.folder / "shop.yaml"), *(f"--set=services.{one}" for one in settings), *flags)

    def instances(self, name: str, key: str) -> list[object]:
        return [one[key] for one in self.ps(name)["instances"]]

    def assert_serves(self, *greetings: str) -> None:
        """From now on customers see these greetings, and place orders. Until now no visit has failed, and no order is lost."""
        customers = self.customers
        visits, orders = len(customers.greetings), len(customers.confirmed)
        self.until(lambda: {f"200 {one}" for one in greetings} <= set(customers.greetings[visits:]))
        self.until(lambda: len(customers.confirmed) > orders + 1)
        self.assertEqual(collections.Counter(one for one in customers.greetings if not one.startswith("200 ")), {})
        confirmed = set(customers.confirmed)
        status, *stored = ask(self.port, "GET", "/orders").split()
        self.assertEqual((status, confirmed - set(stored)), ("200", set()))

    def kill_leader(self) -> None:
        self.leader().stop(signal.SIGKILL)

    def update(self) -> None:
        self.deploy("welcome")
        self.assertEqual(self.instances("web", "version"), [2, 2, 2])
        self.assert_serves("welcome")

    def promote_a_canary_while_leaders_die(self) -> None:
        self.assertIn("web: canary", self.deploy("howdy", "--set=services.web.update.canary=1"))
        self.kill_leader()
        self.assert_serves("welcome", "howdy")
        self.until(lambda: self.ps()["state"] == "canary")
        self.assertEqual(self.instances("web", "version"), [2, 2, 2, 3])
        self.meseta("promote", "web", "--wait", "0s")
        self.kill_leader()
        self.until(lambda: self.ps()["state"] == "ready", 200)
        self.assertEqual(self.instances("web", "version"), [3, 3, 3])
        self.assert_serves("howdy")

    def drain_an_agent_of_the_app(self) -> None:
        while "node-3" not in self.instances("web", "hostname"):  # `spread` does not wait for a late offer.
            self.meseta("scale", f"web={len(self.tasks()) + 1}")
        self.meseta("drain", "node-3")
        self.until(lambda: "node-3" not in self.instances("web", "hostname"))
        self.meseta("reactivate", "node-3")
        self.assert_serves("hello")

    def restart_the_database(self) -> None:
        database, users = self.tasks("db"), self.tasks("web")
        self.meseta("restart", "db")
        self.assertNotEqual(self.tasks("db"), database)
        self.assert_serves("howdy")
        self.assertEqual(self.tasks("web"), users)

    def drain_the_agent_of_the_database(self) -> None:
        self.meseta("drain", "node-2")
        self.until(lambda: not self.tasks("db") and "node-2" in self.ps("db")["detail"])
        self.assertRegex(self.meseta("ps"), r"(?m)^db .* 0/1 .*waits.*node-2")
        self.assertEqual(ask(self.port, "GET", "/orders"), "503 the database is away\n")
        self.meseta("reactivate", "node-2")
        self.until(lambda: self.ps("db")["state"] == self.ps("web")["state"] == "ready")
        self.assertEqual(self.instances("db", "hostname"), ["node-2"])
        self.assert_serves("howdy")

    def test_no_order_is_lost_and_no_visit_fails(self) -> None:
        self.deploy("hello")
        # During its first reload the proxy also has a process that knows no instance.
        self.until(lambda: all(ask(self.port, "GET", "/").startswith("200 ") for _ in range(50)))
        lasting = self.tasks("db") + self.tasks("proxy")
        with self.customers.at_work():
            self.assert_serves("hello")
            self.drain_an_agent_of_the_app()
            self.update()
            self.promote_a_canary_while_leaders_die()
            self.assertEqual(self.tasks("db") + self.tasks("proxy"), lasting)
            self.restart_the_database()
            self.drain_the_agent_of_the_database()


if __name__ == "__main__":
    unittest.main()
