#!/usr/bin/env python3
"""Compares simulations with results that are known from theory or are computed by hand."""

import math
import os
import statistics
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from simulated import IDEAL, SimulationCase


def erlang_c(servers, load):
    """The probability that a customer waits. `load` is the mean number of busy servers."""
    last = load ** servers / math.factorial(servers) * servers / (servers - load)
    return last / (last + sum(load ** k / math.factorial(k) for k in range(servers)))


class Queues(SimulationCase):
    """M/M/c. The mean of 8 seeds must be within 4 standard errors of the theory, and within 10 %.

    tests/cli/run/models_test.cpp has one server and ten, with all offers.
    """

    def expect(self, values, theory):
        error = statistics.stdev(values) / math.sqrt(len(values))
        self.assertAlmostEqual(statistics.mean(values), theory, delta=min(4 * error, theory / 10), msg=values)

    def compare(self, agents, cpus, between, offers):
        service = 120
        servers, load = agents * cpus, service / between
        scenario = {
            "cluster": [{"name": "a", "count": agents, "resources": f"cpus:{cpus};mem:4096"}],
            "frameworks": [{"name": "f", "offers": offers, "batch": {
                "tasks": 20000, "task": {"resources": "cpus:1;mem:64"}, "arrivals": {"poisson": f"{between}s"},
                "duration": {"exponential": {"mean": f"{service}s"}}}}]}
        runs = [self.summary(scenario, "--seed", str(seed)) for seed in range(1, 9)]
        # Those that wait do so for an exponential time with this mean.
        scale = service / (servers - load)
        waits = erlang_c(servers, load)
        self.expect([run["waiting_ms"]["mean"] / 1000 for run in runs], waits * scale)
        self.expect([run["waiting_ms"]["p90"] / 1000 for run in runs], math.log(waits / 0.1) * scale)
        self.expect([run["utilization"]["cpus"] for run in runs], load / servers)

    def test_the_formula_gives_the_values_of_small_cases(self):
        self.assertAlmostEqual(erlang_c(1, 0.7), 0.7)
        self.assertAlmostEqual(erlang_c(2, 1), 1 / 3)

    def test_four_servers_on_two_agents(self):
        self.compare(agents=2, cpus=2, between=40, offers="on_demand")


class Work(SimulationCase):
    def test_a_batch_takes_its_work_divided_by_the_capacity(self):
        # An agent has room for 8 small tasks, but for only 4 tasks with more memory.
        for resources, slots, cpus in ("cpus:1;mem:1024", 80, 1), ("cpus:1;mem:4096", 40, 0.5):
            for offers in "all", "on_demand":
                with self.subTest(resources=resources, offers=offers):
                    run = self.summary({
                        "cluster": [{"name": "a", "count": 10, "resources": "cpus:8;mem:16384"}],
                        "frameworks": [{"name": "f", "offers": offers, "batch": {
                            "tasks": 2000, "task": {"resources": resources}, "duration": "10m"}}]})
                    ideal = 2000 * 600 / slots
                    self.assertTrue(ideal <= run["sim_seconds"] <= ideal * 1.001, (run["sim_seconds"], ideal))
                    self.assertAlmostEqual(run["utilization"]["cpus"], cpus, delta=0.001)
                    self.assertAlmostEqual(run["waiting_ms"]["mean"] / 1000, (ideal - 600) / 2, delta=ideal / 1000)


class Fairness(SimulationCase):
    """The example of Ghodsi et al., Dominant Resource Fairness (NSDI 2011): the tasks of A need 1 CPU and 4 GB,
    those of B 3 CPUs and 1 GB. Both want more than there is, and each offer is for one task."""

    def running(self, cpus, gb, weight_of_a=1):
        frameworks = [{"name": name, "role": name, "offers": "on_demand", "tasks_per_accept_max": 1,
                       "service": {"instances": 200, "start": "10s", "task": {"resources": resources}}}
                      for name, resources in (("a", "cpus:1;mem:4096"), ("b", "cpus:3;mem:1024"))]
        # The agent is down until both have asked.
        run = self.summary({
            **IDEAL, "duration": "20m", "frameworks": frameworks,
            "cluster": [{"name": "one", "count": 1, "resources": f"cpus:{cpus};mem:{gb * 1024}"}],
            "faults": [{"at": "1s", "kind": "crash", "agents": "one", "for": "30s"}],
            "policy": {"weights": [{"role": "a", "weight": weight_of_a}]}})
        return [framework["tasks"]["running"] for framework in run["frameworks_detail"]]

    def test_both_get_two_thirds_of_their_dominant_resource(self):
        # 4a / 18 = 3b / 9, and the CPUs are used up: a + 3b = 9.
        self.assertEqual(self.running(cpus=9, gb=18), [3, 2])
        self.assertEqual(self.running(cpus=90, gb=180), [30, 20])

    def test_twice_the_weight_gives_twice_the_dominant_share(self):
        # 4a / 234 = 2 * 3b / 117, and the memory is used up: 4a + b = 234.
        self.assertEqual(self.running(cpus=117, gb=234, weight_of_a=2), [54, 18])


if __name__ == "__main__":
    unittest.main()
