"""A capability of a framework changes what it is offered."""

import json
import unittest

from cluster import Daemon, started, wait_until
from framework import scalar
from master_client import Json, MasterClient, offer_to, subscribed
from volume_life import ROLE, space, volume_on


class Capabilities(unittest.TestCase):
    def setUp(self) -> None:
        self.master = started(self, Daemon("master", "--allocation-interval", "10ms", "--domain", "eu/a"))

    def add_agent(self, *resources: Json, domain: str = "eu/a") -> Json:
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", "--registration-backoff-factor", "10ms",
                                     "--domain", domain, "--resources", json.dumps([scalar("cpus", 1), *resources])))
        wait_until(lambda: agent.page("/state")["registered"])
        return {"value": agent.page("/state")["id"]}

    def offer_with(self, *capabilities: str) -> Json:
        """The framework keeps it."""
        return offer_to(subscribed(self, self.master, role=ROLE, capabilities=[{"type": one} for one in capabilities]))

    def assert_needs(self, agent: Json, capability: str) -> None:
        plain = self.add_agent()
        self.assertEqual(self.offer_with("OF_A_LATER_VERSION")["agent_id"], plain)
        self.assertEqual(self.offer_with(capability)["agent_id"], agent)

    def test_agents_with_gpus(self) -> None:
        self.assert_needs(self.add_agent(scalar("gpus", 1)), "GPU_RESOURCES")

    def test_agents_of_other_regions(self) -> None:
        self.assert_needs(self.add_agent(domain="us/a"), "REGION_AWARE")

    def test_shared_volumes(self) -> None:
        MasterClient(self.master).call("CREATE_VOLUMES", agent_id=self.add_agent(space(10)),
                                       volumes=[{**volume_on(space(10)), "shared": {}}])
        for capabilities in ([], [{"type": "SHARED_RESOURCES"}]):
            framework = subscribed(self, self.master, role=ROLE, capabilities=capabilities)
            self.assertEqual(any("shared" in one for one in offer_to(framework)["resources"]), bool(capabilities))
            framework.call("TEARDOWN")


if __name__ == "__main__":
    unittest.main()
