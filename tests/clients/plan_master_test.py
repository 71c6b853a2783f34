#!/usr/bin/env python3
"""`meseta plan fit` counts as many tasks as the master starts by preemption, on random scenarios."""

import json
import random
import unittest
from collections import Counter
from typing import Any

from plan_case import PlanCase, agents, service
from sizes import sized

Json = dict[str, Any]


def resources(cpus: int) -> str:
    return f"cpus:{cpus};mem:{256 * cpus}"


class Preemption(PlanCase):
    def plan_and_run(self, cluster: list[Json], others: list[Json], quotas: list[Json], cpus: int, priority: int) -> tuple[Json, int]:
        urgent = service("urgent", 60, resources(cpus), start="5m", role="urgent", priority=priority)
        scenario = self.scenario(cluster, [*others, urgent], duration="30m", policy={"preemption": True, "quotas": quotas})
        plan = self.plan("fit", scenario, "--framework", "urgent", "--task", resources(cpus), "--at", "4m", "--seeds", "1")
        self.meseta("run", scenario, "--out", str(self.folder / "run"))
        summary = json.loads((self.folder / "run/summary.json").read_text())
        return plan, next(one["tasks"]["running"] for one in summary["frameworks_detail"] if one["name"] == "urgent")

    def test_away_max_holds_until_a_victim_runs_again(self) -> None:
        db = service("db", 8, resources(2), role="db", away_max=2)
        for small, fitting in ((0, 1), (2, 2)):
            cluster = [agents("large", 4, resources(4)), agents("small", small, resources(2))]
            plan, started = self.plan_and_run(cluster, [db], [{"role": "urgent", "priority_max": 9}], 4, 9)
            self.assertEqual((plan["fit_now"]["mean"], started, plan["limited_by"]), (fitting, fitting, "protected"))

    def test_random_scenarios(self) -> None:
        limits: Counter[str] = Counter()
        for seed in range(sized(40, 1000)):
            draw = random.Random(seed)
            count, cpus = draw.randint(2, 5), draw.choice((1, 2))
            others, quotas = [], [{"role": "urgent", "priority_max": 9}]
            if draw.random() < 0.3:
                quotas[0].update(guarantees=f"cpus:{draw.randint(2, 6)}", lend=True)
            if draw.random() < 0.2:
                quotas[0].update(limits=f"cpus:{draw.randint(6, 12)}")
            for name in "abc":
                more = {"away_max": draw.randint(1, 4)} if draw.random() < 0.4 else {}
                others.append(service(name, draw.randint(2, 8 * count // cpus // 3), resources(cpus), role=name,
                                      priority=draw.choice((0, 0, 3, 6)), **more))
                quotas.append({"role": name, "priority_max": 9, **({"guarantees": "cpus:2"} if draw.random() < 0.3 else {})})
            with self.subTest(seed=seed):
                plan, started = self.plan_and_run([agents("agent", count, resources(8))], others, quotas, cpus, draw.choice((0, 5, 9)))
                self.assertEqual(plan["fit_now"]["mean"], started)
                limits[plan["limited_by"]] += 1
        self.assertLessEqual({"cpus", "protected", "quota-limit"}, set(limits))


if __name__ == "__main__":
    unittest.main()
