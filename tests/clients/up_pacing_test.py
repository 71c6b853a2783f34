#!/usr/bin/env python3
"""The scheduler of services stays within the queue of a rate limit."""

import json
import unittest

from cluster import Daemon, started
from service_case import QUICK_MASTER, ServiceCase, service
from sizes import sized


class Pacing(ServiceCase):
    def drops(self, instances: int, qps: int, capacity: int) -> int:
        """How often the scheduler is disconnected while it starts and stops a service."""
        limits = json.dumps({"aggregate_default_qps": qps, "aggregate_default_capacity": capacity})
        cluster = started(self, Daemon("local", "--resources", "cpus:1000;mem:100000", "--rate-limits", limits, *QUICK_MASTER))
        self.masters = f"127.0.0.1:{cluster.port}"
        self.scheduler()
        self.assertIn(f"ready, version 1, {instances}/{instances}", self.up(service(instances=instances)))
        self.meseta("down")
        self.until(lambda: not cluster.page("/frameworks")["frameworks"])
        return (self.folder / "log").read_text().count("not subscribed to a master")

    def test_more_instances_than_calls_can_wait(self) -> None:
        self.assertEqual(self.drops(sized(160, 2000), 100, sized(101, 1000)), 0, self.log())

    def test_a_small_capacity_is_learned_from_the_first_error(self) -> None:
        self.assertLessEqual(self.drops(30, 100, 6), 1, self.log())

    def test_calls_are_spaced_if_none_can_wait(self) -> None:
        self.assertLess(self.drops(3, 100, 0), 10, self.log())


if __name__ == "__main__":
    unittest.main()
