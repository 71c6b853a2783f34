#!/usr/bin/env python3
"""Tests that plans know the placement rules and limits of services, in an imported cluster and in a scenario."""

import collections
import http.server
import json
import os
import random
import sys
import threading
import unittest
import urllib.parse
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import free_port
from import_case import ImportTest, Json, agent, framework, state, task
from namespace_case import NamespaceCase
from service_case import service

UNKNOWN_RULES = "does not know the rules"


class RealCluster(NamespaceCase):
    """a1 and a2 are in the rack a, and b1 is in the rack b. Only a1 has an SSD, and only b1 offers the fixed port."""

    def setUp(self) -> None:
        super().setUp()
        self.master, = self.start_masters()
        self.port = free_port()
        for name, attributes, port in (("a1", "rack:a;disk:ssd", free_port()), ("a2", "rack:a", free_port()), ("b1", "rack:b", self.port)):
            self.agent("--hostname", name, "--attributes", attributes, "--resources", f"cpus:2;mem:1024;disk:1024;ports:[{port}-{port}]")
        self.until(lambda: len(self.master.page("/slaves")["slaves"]) == 3)
        self.scenario = str(self.folder / "cluster.yaml")

    def imported(self, *flags: str) -> str:
        return self.meseta("scenario", "from", "--master", self.masters, "--out", self.scenario, "--force", *flags)

    def drains(self, agents: str) -> bool:
        answer = json.loads(self.meseta("plan", "drain", self.scenario, "--agents", agents, "--json", status=None))
        return bool(answer["unplaced"]["max"] == 0)

    def test_a_drain_must_keep_each_rule_of_a_service(self) -> None:
        (self.folder / "files").mkdir()
        folder = {"volumes": [f"{self.folder}/files:files"], "update": {"order": "stop_first"}}
        in_rack_a = {"constraints": ["rack == a"]}
        # Each case has the keys of the service, the agents that can go, and the agents that cannot.
        cases: tuple[tuple[Json, str, str], ...] = (
            ({"constraints": ["disk == ssd"]}, "a2,b1", "a1"),
            ({"spread": "disk"}, "a2,b1", "a1"),
            ({"instances": 2, "spread": {"by": "rack", "max": 1}}, "a1", "b1"),
            ({"instances": "all", "at_least": 2}, "a1", "a1,a2"),
            ({"ports": [f"{self.port}:{self.port}"]}, "a1,a2", "b1"),
            ({**in_rack_a, "data": {"size": "16MB", "path": "data"}, "role": "db"}, "b1", "HOST"),
            ({**in_rack_a, **folder}, "b1", "HOST"),
            ({**in_rack_a, "at_least": 1}, "HOST", "a1,a2"))
        for number, (keys, free, needed) in enumerate(cases):
            with self.subTest(keys):
                name = f"s{number}"
                self.up(service(name, **keys))
                host = self.ps(name)["instances"][0]["hostname"]
                self.assertNotIn(UNKNOWN_RULES, self.imported())
                self.assertEqual([self.drains(one.replace("HOST", host)) for one in (free, needed)], [True, False])
            self.meseta("down", name, "--wait", "30s")

    def test_an_instance_is_one_task_with_its_sidecar_and_has_no_secret(self) -> None:
        (self.folder / "key").write_text("hidden-secret")
        self.up(service(command="exec sleep 600 # hidden-command", environment={"A": "hidden-value"},
                        secrets={"B": str(self.folder / "key")}, constraints=["disk == ssd"], at_least=1,
                        sidecars=[{"name": "log", "command": "exec sleep 600", "resources": "cpus:0.2;mem:32"}]))
        self.assertNotIn("hidden", json.dumps(self.master.page("/services?placement=true")))
        self.assertNotIn("placement", self.master.page("/services/shop"))
        for flags, names in (((), ("hidden",)), (("--anonymous",), ("hidden", "shop", "web", "ssd"))):
            printed = self.imported(*flags)
            self.assertRegex(printed, r"Wrote .* 1 running task, ")
            for name in names:
                self.assertNotIn(name, "".join(file.read_text() for file in self.folder.glob("cluster*")))
            self.assertFalse(self.drains("agent-1" if flags else "a1"))


def terms(**keys: Any) -> Json:
    """Returns what a master shows of the placement of a service."""
    return {"constraints": [], "spread": "", "spread_max": 0, "everywhere": False, "stops_first": False, "bound": False,
            "fixed_ports": [], "needs": [], "needs_without_docker": [], "unchecked": [], **keys}


class PlayedMaster(ImportTest):
    """The master is a server that answers with the pages that a test gives it."""

    def setUp(self) -> None:
        super().setUp()
        pages: dict[str, Json] = {}

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                page = pages.get(urllib.parse.urlsplit(self.path).path)
                body = json.dumps(page).encode()
                self.send_response(404 if page is None else 200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: Any) -> None:
                pass

        self.pages = pages
        self.server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.addCleanup(self.server.shutdown)

    def play(self, agents: list[Json], hosts: list[str], placement: Json, *others: Json, **status: Any) -> None:
        """The service `web` has an instance on each of the hosts."""
        instances = [task(f"web.{number + 1}", host) for number, host in enumerate(hosts)]
        web = {"name": "web", "wanted": len(hosts), "healthy": len(hosts), **status}
        self.pages.update({
            "/state": state(agents, framework("shop", *instances), *others), "/roles": {"roles": []}, "/abilities": {"groups": []},
            "/services": {"namespaces": [{"namespace": "shop", "framework_id": "id-shop", "services": [web],
                                          "placement": {"web": placement}}]}})

    def from_master(self, *flags: str) -> str:
        return self.imported(flags=("--master", f"127.0.0.1:{self.server.server_port}", *flags))

    def test_a_drain_is_safe_exactly_if_counting_says_so(self) -> None:
        verdicts = collections.Counter[bool]()
        for seed in range(150):
            with self.subTest(seed=seed):
                case = DrawnService(random.Random(seed))
                self.play(case.agents(), case.hosts, case.placement, at_least=case.at_least)
                self.pages["/abilities"]["groups"] = [{"agents": [f"id-{name}" for name in case.unable], "lacks": {"mounts": {}}}]
                anonymous = seed % 3 == 0
                self.assertNotIn(UNKNOWN_RULES, self.from_master(*(("--anonymous",) if anonymous else ())))
                names = [name.replace("n", "agent-") if anonymous else name for name in case.drained]
                self.assertEqual(self.drains(",".join(names)), case.is_safe(), vars(case))
                verdicts[case.is_safe()] += 1
        self.assertGreater(min(verdicts[True], verdicts[False]), 30)

    def test_shrink_and_buy_keep_the_agents_that_at_least_needs(self) -> None:
        names = [f"n{number}" for number in range(1, 6)]
        for at_least in range(1, 6):
            self.play([agent(name) for name in names], names, terms(everywhere=True, stops_first=True), at_least=at_least)
            self.from_master()
            answer = json.loads(self.meseta("plan", "shrink", "cluster.yaml", "--json").stdout)
            self.assertEqual(len(answer["steps"]), 5 - at_least, answer)
            answer = json.loads(self.meseta("plan", "buy", "cluster.yaml", "--set", "cluster.*.price=1/month", "--json").stdout)
            self.assertEqual(answer["price"], at_least, answer)

    def test_a_preemption_leaves_the_instances_of_at_least(self) -> None:
        for at_least in range(5):
            self.play([agent("n1")], ["n1"] * 4, terms(), at_least=at_least)
            self.pages["/state"]["flags"] = {"preemption": "true"}
            self.pages["/roles"] = {"roles": [{"name": "urgent", "quota": {"priority_max": 100, "consumed": {}}}]}
            self.from_master()
            self.assertEqual(self.fits("cpus:1", "--role", "urgent", "--priority", "100"), 4 - at_least)

    def test_a_fixed_port_that_another_task_holds_is_not_free(self) -> None:
        agents = [agent(name, resources={"cpus": 4, "mem": 4096, "ports": "[31000-32000]"}) for name in ("n1", "n2")]
        for held, is_safe in ((31080, False), (31081, True)):
            other = framework("other", task("t", "n2", resources={"cpus": 1, "ports": f"[{held}-{held}]"}))
            self.play(agents, ["n1"], terms(fixed_ports=[31080]), other)
            self.from_master()
            self.assertEqual(self.drains("n1"), is_safe)

    def test_a_constraint_on_the_domain_means_the_real_one(self) -> None:
        domain = {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "a"}}}
        agents = [agent(name, domain=domain, attributes={"rack": name}) for name in ("n1", "n2")]
        self.play(agents, ["n1"], terms(constraints=["domain == eu/a"]))
        self.from_master("--domain-from", "rack")
        self.assertTrue(self.drains("n1"))

    def test_what_does_not_reach_the_plan_is_a_loss(self) -> None:
        for placement, status, loss in (
                (terms(unchecked=["devices"]), {}, "what `devices` in services requires"),
                (terms(mixed_versions=True), {}, "services that are being updated"),
                (terms(needs=["of_a_later_release"]), {}, UNKNOWN_RULES),
                (terms(), {"waiting": 2}, "instances of services that wait"),
                (terms(), {"at_least": 1, "healthy": 0}, "prevents unhealthy instances"),
                (terms(spread="rack", spread_max=1), {"at_least": 1}, "instances with a spread limit")):
            self.play([agent("n1")], ["n1"], placement, **status)
            self.from_master()
            self.assertIn(loss, self.losses())
        for page, loss in (("/abilities", "the abilities that services require"), ("/services", UNKNOWN_RULES)):
            self.play([agent("n1")], ["n1"], terms(needs=["docker"]))
            self.from_master()
            self.assertEqual(self.losses(), "")
            del self.pages[page]
            self.from_master()
            self.assertIn(loss, self.losses())


class DrawnService:
    """A service with random rules on a few large agents, some of which are drained."""

    def __init__(self, draw: random.Random) -> None:
        names = [f"n{number + 1}" for number in range(draw.randint(3, 6))]

        def some() -> list[str]:
            return [name for name in names[1:] if draw.random() < 0.3]

        self.racks = {name: draw.choice("abc") for name in names}
        self.without_rack, self.slow, self.unable, self.without_port = some(), some(), some(), some()
        everywhere = draw.random() < 0.2
        spread = "" if everywhere else draw.choice(("", "rack", "rack", "hostname"))
        needs = draw.choice(([], ["mounts"]))
        self.placement = terms(constraints=draw.choice(([], ["disk != hdd"])), spread=spread,
                               spread_max=draw.randint(0, 2) if spread else 0,
                               everywhere=everywhere, stops_first=everywhere or draw.random() < 0.3, bound=draw.random() < 0.1,
                               fixed_ports=draw.choice(([], [], [443])), needs=needs, needs_without_docker=needs)
        self.hosts: list[str] = []
        for name in names if everywhere else ["n1", *draw.choices(names, k=4)]:
            if self.admits(name, self.hosts):
                self.hosts.append(name)
        self.at_least = draw.choice((0, len(self.hosts) - 1, len(self.hosts)))
        self.drained = draw.sample(names, draw.randint(1, 2))

    def agents(self) -> list[Json]:
        return [agent(name, resources={"cpus": 64, "mem": 65536, "ports": "[80-80]" if name in self.without_port else "[443-443]"},
                      attributes={"disk": "hdd" if name in self.slow else "ssd", **({} if name in self.without_rack else {"rack": rack})})
                for name, rack in self.racks.items()]

    def admits(self, name: str, hosts: list[str]) -> bool:
        rules = self.placement
        places = self.racks if rules["spread"] == "rack" else {one: one for one in self.racks}
        return not ((rules["constraints"] and name in self.slow) or (rules["needs"] and name in self.unable) or
                    (rules["fixed_ports"] and (name in self.without_port or name in hosts)) or
                    (rules["spread"] == "rack" and name in self.without_rack) or
                    0 < rules["spread_max"] <= sum(places[host] == places[name] for host in hosts))

    def is_safe(self) -> bool:
        rules = self.placement
        hosts = [host for host in self.hosts if host not in self.drained]
        if hosts == self.hosts or rules["everywhere"]:
            return len(hosts) >= self.at_least
        stops_first = rules["stops_first"] or (rules["spread"] == "rack" and rules["spread_max"] > 0)
        if rules["bound"] or (stops_first and self.at_least == len(self.hosts)):
            return False
        for name in list(self.racks) * len(self.hosts):
            if name not in self.drained and self.admits(name, hosts):
                hosts.append(name)
        return len(hosts) >= len(self.hosts)


class ScenarioWithServices(ImportTest):
    def test_a_drain_must_keep_constraints_spread_and_at_least(self) -> None:
        cluster = [{"name": name, "count": 1, "names": [name], "resources": "cpus:4;mem:1024", "attributes": attributes}
                   for name, attributes in (("a1", "rack:a;disk:ssd"), ("a2", "rack:a"), ("b1", "rack:b"))]
        on_each = {"instances": 3, "spread": "hostname"}
        # Each case has the keys of the service, the agents that can go, and the agents that cannot.
        cases: tuple[tuple[Json, str, str], ...] = (
            ({"constraints": ["disk == ssd"]}, "a2,b1", "a1"),
            ({"spread": "disk"}, "a2,b1", "a1"),
            ({"instances": 2, "spread": {"by": "rack", "max": 1}}, "a1", "b1"),
            ({"instances": "all", "at_least": 2}, "a1", "a1,a2"),
            ({"instances": "all", "at_least": 3}, "", "a1"),
            ({"constraints": ["rack == a"], "instances": 2, "spread": "hostname", "volumes": ["/srv/web:/data"]}, "a1", ""),
            ({"constraints": ["rack == a"], "instances": 2, "spread": "hostname", "volumes": ["/srv/web:/data"],
              "update": {"order": "stop_first"}}, "b1", "a1"),
            ({**on_each, "at_least": 3}, "a1,a2", ""),
            ({**on_each, "at_least": 2, "update": {"order": "stop_first"}}, "a1,a2", ""),
            # The fourth instance has no room, so the three others must stay.
            ({"instances": 4, "resources": "cpus:3;mem:32", "at_least": 3, "update": {"order": "stop_first"}}, "", "a1"))
        for keys, free, needed in cases:
            with self.subTest(keys):
                web = {"name": "web", "command": "sleep 1000", "resources": "cpus:1;mem:32", **keys}
                self.write("cluster.yaml", {"name": "test", "duration": "2m", "namespace": "shop", "cluster": cluster, "services": [web]})
                self.assertTrue(not free or self.drains(free))
                if needed:
                    ran = self.meseta("plan", "drain", "cluster.yaml", "--agents", needed)
                    self.assertEqual((ran.returncode, "at_least setting of web" in ran.stdout), (1, "at_least" in keys),
                                     ran.stdout + ran.stderr)


if __name__ == "__main__":
    unittest.main()
