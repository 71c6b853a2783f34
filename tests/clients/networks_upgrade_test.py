"""The key `networks` while an agent is of an earlier release, and after that agent has been upgraded."""

import json
import unittest
from typing import Any

from cluster import MESETA
from cluster_upgrade_test import Node
from joined import service
from releases import Has, Release, for_each_release
from routed_machines import Machine, become_router
from two_computers import need
from waiting import wait_until


def setUpModule() -> None:
    need("wg", "wireguard-go", "busybox")
    become_router()


def server(name: str, hostname: str, *networks: object) -> dict[str, object]:
    return service(name, command=f"echo {name} > index.html; exec busybox httpd -f -p 0.0.0.0:80", networks=networks,
                   constraints=[f"hostname == {hostname}"])


class OlderAgent(unittest.TestCase):
    @for_each_release(having=Has.MACHINES)
    def test_it_is_reported_until_its_upgrade_separates_the_running_instances(self, release: Release) -> None:
        new, old = (Node(self.addCleanup, name, network=Machine()) for name in ("new", "old"))
        new.install(MESETA)
        old.install(release.program)
        old.start("join", new.init()[0])
        services = [server("web", "old", "front"), server("db", "old", {"name": "back", "aliases": ["rows"]}), server("api", "new", "back")]
        new.run("up", new.file({"namespace": "shop", "private_network": True, "services": services}))

        def statuses() -> Any:
            return json.loads(new.run("ps", "-n", "shop", "--json"))["services"]

        def warned() -> list[str]:
            return [one["name"] for one in statuses() if "old does not isolate networks" in json.dumps(one.get("conditions"))]

        def ask(name: str, address: str) -> str:
            request = f"busybox timeout 5 busybox wget -q -O- http://{address}/"
            return new.attempt("exec", "-n", "shop", name, "--", "sh", "-c", request).stdout.strip()

        tasks = [one["instances"][0]["task"] for one in statuses()]
        database = new.run("exec", "-n", "shop", "db", "--", "busybox", "hostname", "-i")
        self.assertEqual(warned(), ["db", "web"])
        self.assertEqual([ask("web", "rows"), ask("api", "rows"), ask("db", "api"), ask("web", "api")], ["db", "db", "api", ""])

        old.stop()
        old.install(MESETA)
        old.start("join")
        wait_until(lambda: not warned() and ask("db", "api") == "api" and not ask("web", database))
        wait_until(lambda: "rows" not in new.run("exec", "-n", "shop", "web", "--", "grep", "-v", "^#", "/etc/hosts"))
        self.assertEqual(ask("api", database), "db")
        self.assertEqual([one["instances"][0]["task"] for one in statuses()], tasks)


if __name__ == "__main__":
    unittest.main()
