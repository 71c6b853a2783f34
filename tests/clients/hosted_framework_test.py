#!/usr/bin/env python3
"""A namespace is a framework as any other, except that only the master runs it."""

import http.client
import json
import time
import unittest
from typing import Any

from hosted_case import HostedCase, database
from master_client import MasterClient
from service_case import service


class AsFramework(HostedCase):
    def subscribe(self, **info: Any) -> int:
        call = {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"name": "shop", "user": "nobody", **info}}}
        if "id" in info:
            call["framework_id"] = info["id"]
        connection = http.client.HTTPConnection(self.masters, timeout=120)
        self.addCleanup(connection.close)
        connection.request("POST", "/api/v1/scheduler", json.dumps(call), {"Content-Type": "application/json"})
        return connection.getresponse().status

    def operate(self, principal: str, kind: str, call: Any) -> int:
        return MasterClient(self.cluster, principal, principal).send("POST", "/api/v1", {"type": kind, kind.lower(): call}).status

    def test_clients_and_namespaces_keep_their_frameworks(self) -> None:
        self.follow(self.master())
        self.call("/shop/up", self.stack(service()))
        self.until(lambda: self.shown("framework_id"))
        self.assertEqual(self.subscribe(id={"value": self.shown("framework_id")}), 403)
        self.assertEqual(self.subscribe(failover_timeout=self.cluster.page("/state")["frameworks"][0]["failover_timeout"]), 400)
        self.assertEqual(self.subscribe(name="taken", failover_timeout=600), 200)
        self.until(lambda: len(self.cluster.page("/state")["frameworks"]) == 2)
        self.refused(409, "another scheduler runs 'taken'", "/taken/up", self.stack(service()))

    def test_a_teardown_stops_the_services_and_keeps_their_data(self) -> None:
        self.join(self.master())
        self.call("/shop/up", self.stack(service(), database()))
        self.assertEqual(self.newest_output("db"), "1")
        self.meseta("teardown", self.shown("framework_id"))
        self.until(lambda: [(one["name"], one["state"]) for one in self.shown("services")] == [("db", "down")])
        self.until(lambda: not self.running())
        self.call("/shop/up", self.stack(database()))
        self.assertEqual(self.newest_output("db"), "2")
        self.call("/shop/down", {"all": True})
        self.settled("/shop/db")
        self.call("/shop/delete-data", {"services": ["db"]})
        self.until(lambda: not self.cluster.page("/state")["frameworks"])
        self.until(lambda: not self.cluster.page("/state")["slaves"][0]["reserved_resources"])
        self.assertEqual(self.call("")["namespaces"], [])

    def test_rate_limits_and_acls_of_its_principal_hold(self) -> None:
        limits = {"limits": [{"principal": "alice", "qps": 50, "capacity": 4}]}
        self.join(self.master(*self.credentials("alice"), "--rate-limits", json.dumps(limits)))
        self.principal = "alice"
        self.call("/shop/up", self.stack(service(instances=10)))
        self.settled()
        self.assertGreater(self.cluster.page("/metrics/snapshot")["frameworks/alice/messages_processed"], 10)
        before = self.running()
        acls = {"register_frameworks": [{"principals": {"values": ["alice"]}, "roles": {"type": "NONE"}}]}
        self.cluster.command += ["--acls", json.dumps(acls)]
        self.restart_master()
        self.until(lambda: "the master refused its framework" in str(self.shown("problems")))
        self.assertEqual(self.running(), before)

    def test_the_quota_of_its_role_holds(self) -> None:
        self.join(self.master())
        quota = {"quota_configs": [{"role": "shop", "limits": {"mem": {"value": 64}}}]}
        self.assertEqual(self.operate("", "UPDATE_QUOTA", quota), 200)
        self.call("/shop/up", self.stack(service(instances=3, role="shop")))
        self.until(lambda: self.shown("services")[0]["healthy"] >= 2)
        self.call("/shop/up", self.stack(service("later")))
        self.settled("/shop/later")
        self.assertEqual(self.running(), ["later.3", "web.1", "web.2"])

    def test_only_its_owner_and_named_principals_end_its_tasks(self) -> None:
        acls = {"teardown_frameworks": [{"principals": {"values": ["ops"]}, "framework_principals": {"type": "ANY"}}]}
        self.join(self.master(*self.credentials("alice", "bob", "ops"), "--acls", json.dumps(acls)))
        alice, bob, ops = (("--credential", str(self.folder / name)) for name in ("alice", "bob", "ops"))
        self.principal = "alice"
        self.call("/shop/up", self.stack(service()))
        self.settled()
        framework = self.shown("framework_id")
        for command in (("kill", "web.1"), ("teardown", framework)):
            self.assertIn("--credential", self.meseta(*command, status=2))
            self.assertIn("teardown_frameworks", self.meseta(*command, *bob, status=2))
        self.assertEqual(self.operate("bob", "TEARDOWN", {"framework_id": {"value": framework}}), 403)
        self.assertEqual(self.running(), ["web.1"])
        self.meseta("kill", "web.1", *alice)
        self.until(lambda: self.running() == ["web.2"])
        self.meseta("teardown", framework, *ops)
        self.until(lambda: not self.running())

    def test_it_knows_which_agents_are_offered(self) -> None:
        self.join(self.master("--services-drain-timeout", "1s"))
        self.call("/shop/up", self.stack(database(), service(instances="all"), service("nowhere-to-go")))
        self.settled("/shop/nowhere-to-go")
        self.settled("/shop/db")
        self.until(lambda: self.settled()["healthy"] == 1)
        self.meseta("drain", self.agent.page("/state")["id"])
        self.until(lambda: "is drained or deactivated" in self.shown("services")[0]["detail"])
        self.assertEqual(self.settled()["wanted"], 0)

    def test_the_next_leader_waits_only_for_listings_that_had_clients(self) -> None:
        self.follow(self.master())
        for space in ("shop", "other"):
            self.call(f"/{space}/up", self.stack(service()))
        began = time.monotonic()
        self.until(lambda: self.call("/shop/listings", {"client": "proxy"}) and not self.shown("listed"))
        self.restart_master()
        self.assertTrue(self.shown("listed", "other"))
        self.until(lambda: self.shown("listed"))
        self.assertGreaterEqual(time.monotonic() - began, 10)

    def test_sizes_and_the_number_of_namespaces_are_bounded(self) -> None:
        self.follow(self.master())
        large = [service(f"s{number}", instances=0, files=["a", "b"]) for number in range(600)]
        self.refused(400, "would take more than 32 MB", "/shop/up", self.stack(*large, files=dict.fromkeys("ab", "x" * 30_000)))
        for first in range(0, 1000, 20):
            for connection in [self.send(f"/n{first + i}/up", self.stack(service(instances=0))) for i in range(20)]:
                self.assertEqual(connection.getresponse().status, 200)
                connection.close()
        self.refused(400, "has 1000 namespaces", "/shop/up", self.stack(service()))


if __name__ == "__main__":
    unittest.main()
