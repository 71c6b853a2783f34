#!/usr/bin/env python3
"""Tests offers on demand with a real cluster."""

import os
import sys
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, started, wait_until
from framework import Refused, scalar
from master_client import MasterClient

SMALL = [scalar("cpus", 0.5), scalar("mem", 64)]


class OnDemand(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = started(self, Daemon("local", "--resources", "cpus:4;mem:1024;ports:[31000-31009]",
                                            "--attributes", "rack:a"))
        self.api = MasterClient(self.cluster)
        self.api.agent_id()
        self.framework = self.cluster.framework(role="eng", failover_timeout=60)
        self.subscribe()
        self.addCleanup(self.framework.disconnect)

    def subscribe(self) -> None:
        call = self.framework.subscription()
        call["subscribe"]["suppressed_roles"] = ["eng"]
        self.framework.subscription = lambda: call
        self.framework.subscribe()
        del self.framework.subscription
        self.framework.next("SUBSCRIBED")

    def ask(self, *shapes: dict[str, Any], **more: Any) -> None:
        self.framework.call("REQUEST", request={"demand": {"shapes": list(shapes), **more}})

    def offer(self) -> tuple[dict[str, Any], dict[str, Any]]:
        """The only offer of the next event, and its amounts."""
        (offer,) = self.framework.next("OFFERS")["offers"]["offers"]
        return offer, {one["name"]: one["scalar"]["value"] if "scalar" in one else one["ranges"]["range"]
                       for one in offer["resources"]}

    def says(self, reason: str) -> None:
        wait_until(lambda: self.api.page("/why?role=eng")["reason"] == reason)

    def test_a_framework_is_offered_what_it_asks_for_until_it_has_launched_it(self) -> None:
        self.ask({"name": "web", "resources": SMALL, "count": 2, "ports": 1})
        self.framework.call("REVIVE")
        offer, amounts = self.offer()
        self.assertEqual((offer["shape"], amounts),
                         ("web", {"cpus": 1, "mem": 128, "ports": [{"begin": 31000, "end": 31001}]}))
        self.framework.launch(offer, "first", "sleep 60", cpus=0.5, mem=64)
        offer, amounts = self.offer()
        self.assertEqual((amounts["cpus"], amounts["mem"]), (0.5, 64))
        self.framework.launch(offer, "second", "sleep 60", cpus=0.5, mem=64)
        self.says("demand_met")
        self.assertEqual(self.api.page("/metrics/snapshot")["master/messages_resource_request"], 1)
        self.ask()
        offer, amounts = self.offer()
        self.assertEqual(("shape" in offer, amounts["cpus"]), (False, 3))

    def test_a_demand_that_fits_nowhere_is_explained(self) -> None:
        def in_rack(name: str) -> dict[str, Any]:
            holds = {"selector": {"attribute_name": "rack"}, "predicate": {"text_matches": {"regex": name}}}
            return {"resources": SMALL, "count": 1, "constraints": {"groups": [{"attribute_constraints": [holds]}]}}

        self.ask(in_rack("[b-z]"))
        self.framework.call("REVIVE")
        self.says("constraints")
        self.ask({"resources": [scalar("cpus", 5)], "count": 1})
        self.says("too_small")
        self.assertIn("each task that it asks for", self.api.page("/why?role=eng")["sentence"])
        self.ask(in_rack("[b-z]"), in_rack("[a-z]"), placement="SPREAD")
        first = self.offer()[0]["shape"]
        self.ask({"resources": SMALL, "count": 1, "ports": 1}, in_rack("[a-z]"))  # The open offer counts for the second.
        offer, amounts = self.offer()
        self.assertEqual((offer["shape"] == first, "ports" in amounts), (False, True))

    def test_a_new_subscription_has_no_demand(self) -> None:
        self.ask({"resources": SMALL, "count": 0})
        self.framework.disconnect()
        self.subscribe()
        self.framework.call("REQUEST", request={"requests": []})
        self.framework.call("REVIVE")
        self.assertEqual(self.offer()[1]["cpus"], 4)

    def test_a_bad_demand_is_refused_with_its_field(self) -> None:
        bad_regex = {"groups": [{"attribute_constraints": [
            {"selector": {"attribute_name": "rack"}, "predicate": {"text_matches": {"regex": "("}}}]}]}
        for demand, field in (({"role": "ads"}, "role: 'ads' is not a role"),
                              ({"shapes": [{"resources": SMALL}]}, r"shapes\[0\].count: missing"),
                              ({"shapes": [{"count": 1}]}, r"shapes\[0\].resources: empty"),
                              ({"shapes": [{"count": 1, "resources": SMALL, "constraints": bad_regex}]},
                               r"shapes\[0\].constraints.groups\[0\]"),
                              ({"offer_copies_max": 0}, "offer_copies_max: 0")):
            with self.subTest(field), self.assertRaisesRegex(Refused, "400.*request.demand." + field):
                self.framework.call("REQUEST", request={"demand": demand})


if __name__ == "__main__":
    unittest.main()
