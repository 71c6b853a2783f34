"""Compares the answers of `meseta up --dry-run` with what a real cluster then does."""

import contextlib
import http.client
import http.server
import json
import re
import signal
import threading
import unittest
from typing import Any

from cluster import Daemon
from master_client import MasterClient
from namespace_case import NamespaceCase
from service_case import Json, service
from side_by_side import side_by_side

AGENT = ("--resources", "cpus:2;mem:1024;disk:100;ports:[31000-31009]")
DB = service("db", role="shop", data={"path": "data", "size": "80MB"}, ports=[{"name": "sql"}])


def sized(cpus: float, name: str = "web", **more: Any) -> Json:
    return service(name, resources=f"cpus:{cpus};mem:32", **more)


def hiding(action: str, entity: str) -> tuple[str, str]:
    return "--acls", json.dumps({action: [{"principals": {"type": "ANY"}, entity: {"type": "NONE"}}]})


class DryRunCase(NamespaceCase):
    def zones(self, names: str, *flags: str) -> list[Daemon]:
        """A master, and an agent in each of these zones."""
        self.cluster = self.start_masters(1, "--domain", "eu/a", *flags)[0]
        agents = [self.agent(*AGENT, "--hostname", f"host{i}", "--domain", f"eu/{zone}", "--attributes", f"rack:{i}")
                  for i, zone in enumerate(names)]
        self.until(lambda: len(self.cluster.page("/slaves")["slaves"]) == len(names))
        return agents

    def dry(self, *services: Json, flags: str = "", status: int = 0, **more: Any) -> str:
        return self.meseta("up", self.file(*services, **more), "--dry-run", *flags.split(), status=status)

    def used(self) -> float:
        return sum(agent["used_resources"]["cpus"] for agent in self.cluster.page("/slaves")["slaves"])

    def other(self, name: str, cpus: float, *flags: str) -> None:
        before = self.used()
        self.start("execute", "--name", name, "--command", "exec sleep 600", "--cpus", str(cpus), *flags)
        self.until(lambda: self.used() > before)

    def running(self) -> set[str]:
        return {one["id"] for one in self.cluster.page("/tasks")["tasks"] if one["state"] == "TASK_RUNNING"}

    def really_waits(self, one: Json, healthy: int) -> None:
        self.up(one, wait="1s", status=1)
        self.until(lambda: (seen := self.ps(one["name"]))["healthy"] == healthy and "no room" in seen["detail"])

    def limit(self, role: str, cpus: float) -> None:
        MasterClient(self.cluster).change("UPDATE_QUOTA", quota_configs=[{"role": role, "limits": {"cpus": {"value": cpus}}}])


class Fit(DryRunCase):
    def update_without_room(self) -> None:
        self.other("batch", 1)
        self.assertIn("Fits: yes\nPreempts: nothing\n", self.dry(sized(0.5, instances=2)))
        self.up(sized(0.5, instances=2))
        new = sized(0.5, instances=2, environment={"A": "b"})
        self.assertIn("Fits: no\n  web: lacks cpus:0.5;mem:32 for 1 extra instance", self.dry(new, status=1))
        self.really_waits(new, healthy=2)
        new["update"]["unavailable"] = 1
        self.dry(new)
        self.up(new)

    def test_an_update_needs_room_for_its_extra_instance(self) -> None:
        self.zones("a")
        self.update_without_room()

    def test_the_state_is_asked_for_again_after_a_503(self) -> None:
        self.zones("a")
        master, refusals = self.masters, [503]

        class Front(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                if self.path == "/state?part=first" and refusals:
                    status, text = refusals.pop(), b"no leader"
                else:
                    with contextlib.closing(http.client.HTTPConnection(master)) as connection:
                        connection.request(self.command, self.path, body, dict(self.headers))
                        answer = connection.getresponse()
                        status, text = answer.status, answer.read()
                self.send_response_only(status)
                self.send_header("Content-Length", str(len(text)))
                self.end_headers()
                self.wfile.write(text)

            do_GET = do_PUT = do_POST

        front = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Front))
        threading.Thread(target=front.serve_forever, args=(0.01,)).start()
        self.addCleanup(front.shutdown)
        self.assertIn("Fits: yes", self.dry(service(), flags=f"--master 127.0.0.1:{front.server_port}"))
        self.assertEqual(refusals, [])

    def test_also_in_a_folder(self) -> None:
        self.zones("a")
        del self.variables["MESETA_NAMESPACE"]
        self.dry(service())
        self.scheduler()
        self.update_without_room()

    def test_volumes_and_ports_are_where_they_are(self) -> None:
        self.zones("a")
        web = service(uses=["db"], ports=["31009:31009"])
        self.dry(DB, web)
        self.up(DB, web)
        self.dry({**DB, "environment": {"A": "b"}})
        self.up({**DB, "environment": {"A": "b"}})
        for second, lack in (({**DB, "name": "second"}, "disk"), ({**web, "name": "third"}, "31009")):
            self.assertRegex(self.dry(second, status=1), rf"Fits: no\n  {second['name']}: .*{lack}")
            self.really_waits(second, healthy=0)
        self.assertIn("Fits: yes\nAlready incomplete, and not in the file:\n  second: ", self.dry(web))

    def test_drained_agents_attributes_and_quotas_count(self) -> None:
        self.zones("ab")
        choosy = service(constraints=["rack == 1"])
        self.dry(choosy)
        self.meseta("drain", "host1")
        self.dry(choosy, status=1)
        self.really_waits(choosy, healthy=0)
        self.limit("shop", 1.5)
        limited = sized(1, "api", role="shop", instances=2)
        self.assertIn("for 1 instance; the role shop is limited to cpus:1.5", self.dry(limited, status=1))
        self.really_waits(limited, healthy=1)

    def test_it_looks_beyond_canaries_jobs_and_schedules(self) -> None:
        self.zones("a")
        self.up(sized(0.2, instances=3))
        update = {"canary": 1, "healthy_for": "5m"}
        job = {"name": "migrate", "command": "true", "resources": "cpus:1;mem:32"}
        self.dry(sized(0.5, instances=3, update=update, depends_on=["migrate"]), jobs=[job])
        self.dry(sized(0.7, instances=3, update=update), status=1)
        self.assertIn("migrate: lacks cpus:3", self.dry(jobs=[{**job, "resources": "cpus:3", "schedule": "0 0 1 1 *"}], status=1))


class Victims(DryRunCase):
    def test_the_named_tasks_are_preempted(self) -> None:
        self.zones("ab", "--preemption")
        for name, host, priority in (("equal", 0, 0), ("lowest", 0, -3), ("low", 1, -1), ("lower", 1, -2)):
            self.other(name, 1, "--agent", f"host{host}", "--priority", str(priority))
        self.dry(sized(1, instances=4), status=1)
        self.assertIn("Preempts: nothing", self.dry(sized(1, priority=-5), status=1))
        web = sized(1, instances=2)
        self.dry(web, flags="--require no-preemption", status=1)
        self.assertCountEqual(re.findall(r"(?m)^  (\w+) of .* on (\w+),", self.dry(web)), [("lowest", "host0"), ("lower", "host1")])
        self.up(web)
        self.until(lambda: self.running() == {"equal", "low", "web.1", "web.2"})

    def test_a_loan_returns(self) -> None:
        self.zones("a", "--preemption")
        quota = {"role": "shop", "guarantees": {"cpus": {"value": 2}}, "lend": True}
        MasterClient(self.cluster).change("UPDATE_QUOTA", quota_configs=[quota])
        self.other("borrower", 2)
        self.assertRegex(self.dry(service(role="shop")), r"Preempts: 1 task\n  borrower .* to return a loan")
        self.up(service(role="shop"))
        self.assertEqual(self.running(), {"web.1"})


class Losses(DryRunCase):
    def test_the_loss_of_a_zone_does_what_was_said(self) -> None:
        first = self.zones("a", "--agent-reregister-timeout", "2s")[0]
        self.up(DB, service("single"))
        self.agent(*AGENT, "--hostname", "host1", "--domain", "eu/b")
        self.until(lambda: len(self.cluster.page("/slaves")["slaves"]) == 2)
        more = sized(1.1, "big", instances=2), service("each", instances="all"), service(instances=2, spread="zone")
        told = self.dry(*more, flags="--require survival", status=1)
        self.assertEqual(re.findall(r"without eu/a: ([\w ]+)", told),
                         ["big does not recover", "db goes down and does not recover", "single goes down until it has restarted elsewhere"])
        self.assertEqual(re.findall(r"without eu/b: (\w+)", told), ["big"])
        self.assertIn("it has data on host0", told)
        self.up(*more)
        first.stop(signal.SIGKILL)
        self.addCleanup(first.start)  # It ends the tasks that it has left.

        def hosts(name: str) -> list[str]:
            return [one["hostname"] for one in self.ps(name)["instances"] if one["state"] == "healthy"]

        left = {"single": 1, "web": 2, "each": 1, "big": 1, "db": 0}
        self.until(lambda: all(hosts(name) == ["host1"] * count for name, count in left.items()))
        self.until(lambda: "no room" in self.ps("big")["detail"])

    def test_agents_are_the_domains_of_a_single_zone(self) -> None:
        self.zones("aa")
        web = service(instances=2, spread="hostname")
        self.assertIn("any one agent: yes", self.dry(web, flags="--require survival,no-preemption,full-view"))
        self.assertIn("without a: web goes down and does not recover", self.dry(web, flags="--failure-domain zone"))
        self.assertIn("no agent has 'hall'", self.dry(web, flags="--failure-domain hall", status=4))


class Doubts(DryRunCase):
    def test_hidden_tasks_keep_their_room_and_their_quota(self) -> None:
        self.zones("a", *hiding("view_tasks", "users"))
        self.limit("shop", 1.5)
        self.other("secret", 1, "--role", "shop")
        self.assertIn("Left out: tasks that you are not allowed to see; they hold cpus:1;", self.dry(sized(1)))
        self.dry(sized(1), flags="--require full-view", status=4)
        self.dry(sized(1.5), status=1)
        self.assertIn("is limited to", self.dry(sized(1, role="shop"), status=1))

    def test_hidden_tasks_may_be_victims(self) -> None:
        self.zones("a", "--preemption", *hiding("view_tasks", "users"))
        self.other("secret", 2, "--priority", "-1")
        self.assertIn("Fits: unknown", self.dry(service(), status=4))

    def test_a_hidden_role_is_noticed(self) -> None:
        self.zones("a", *hiding("view_roles", "roles"))
        self.other("batch", 1, "--role", "shop")
        self.assertIn("Left out: roles or quotas", self.dry(service()))

    def test_hidden_flags_and_a_lack_of_time_are_named(self) -> None:
        self.zones("a", *hiding("view_flags", "flags"))
        self.assertIn("Left out: the master's flags", self.dry(service()))
        self.assertIn("Fits: unknown; the simulation timed out", self.dry(service(), flags="--simulation-timeout 0s", status=4))
        self.assertIn("--require", self.dry(service(), flags="--require luck", status=2))
        self.assertIn("needs --dry-run", self.meseta("up", self.file(service()), "--require", "fit", status=2))


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
