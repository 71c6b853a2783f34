#!/usr/bin/env python3
"""Tests what runs, comparisons and sweeps say about money."""

import json
import os
import sys
import tempfile
import unittest
from decimal import Decimal
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta
from report_runs import BUSY, SERIAL, Run, page_of

# Only `large` has room for `cache`.
PRICED = """name: priced
duration: 1h
currency: EUR
cluster:
  - {name: large, count: 1, resources: "cpus:4;mem:1000", price: 10/h}
  - {name: small, count: 2, resources: "cpus:0.1;mem:64", price: 1/h}
frameworks:
  - {name: web, role: shop, offers: on_demand, service: {instances: 1, task: {resources: "cpus:3;mem:100"}}}
  - {name: cache, role: data, offers: on_demand, batch: {tasks: 1, task: {resources: "cpus:0.4;mem:500"}, duration: 30m}}
"""


class Money(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.scenario = self.folder / "priced.yaml"
        self.scenario.write_text(PRICED)

    def money(self, scenario: str, *flags: str) -> Any:
        money = json.loads((Run(self.folder, scenario, *flags).out / "summary.json").read_text(), parse_float=Decimal)["money"]
        self.assertEqual(sum(money["roles"].values()) + money["idle"], money["total"])
        self.assertGreaterEqual(money["idle"], 0)
        return money

    def test_roles_pay_their_dominant_parts_of_the_agents_on_which_they_run(self) -> None:
        money = self.money(PRICED)
        self.assertEqual((money["total"], money["monthly"], money["currency"]), (12, 12 * 730, "EUR"))
        self.assertAlmostEqual(float(money["roles"]["shop"]), 5 * 75 / 125 + 5 * 0.75, delta=0.01)
        self.assertAlmostEqual(float(money["roles"]["data"]), 5 * 50 / 125, delta=0.01)
        self.assertRegex((self.folder / "out/summary.txt").read_text(), r"(?s)12 EUR for the run, 8,760 EUR a month.*shop +56.\d % +6.75 ")
        page = page_of(self.folder / "out")
        self.assertTrue(page["answer"].endswith("at a cost of 8,760 EUR a month."))
        rows, = (table["rows"] for table in page["tables"] if table["title"] == "Cost by role")
        self.assertEqual([row[0] for row in rows], ["Role", "shop", "data", "(idle)"])

    def test_prices_change_no_event_and_agents_without_one_are_named(self) -> None:
        plain = Run(self.folder, BUSY).summary
        self.assertNotIn("money", plain)
        money = self.money(BUSY, "--set=cluster.cpu.price=0.384/h")
        self.assertEqual((money["total"], money["unpriced_agents"], money["unpriced_classes"]), (Decimal("0.768"), 2, ["gpu"]))
        self.assertEqual((money["roles"]["lab"] > 0, money["roles"]["idle"]), (True, 0))
        text = (self.folder / "out/summary.txt").read_text()
        self.assertIn(plain["digest"], text)
        self.assertIn("leave out 2 agents without a price, of the class gpu.", text)

    def test_real_tasks_pay_too(self) -> None:
        money = self.money(SERIAL, "--backend=linux", "--set=frameworks.batch.batch.duration=100ms", "--set=cluster.only.price=3600/h")
        self.assertTrue(0.2 < money["roles"]["*"] < float(money["total"]) * 0.751, money)

    def test_goals_can_be_about_money(self) -> None:
        goals = Run(self.folder, PRICED + "goals: [money.monthly <= 8760, money.roles.data < 1.9, money.idle < 3.3]").summary["goals"]
        self.assertEqual([goal["met"] for goal in goals], [True, False, True])
        for scenario, goal, error in ((PRICED, "money.roles.web < 1", "there is no role 'web'"),
                                      (PRICED, "money.total < 1 for web", "tracked per role"),
                                      (PRICED, "money.total < 1 from 1m", "only over the whole run"),
                                      (SERIAL, "money.total < 1", "no agent has a price")):
            self.scenario.write_text(scenario + f"goals: [{goal}]")
            ran = meseta("run", self.scenario)
            self.assertEqual(ran.returncode, 2)
            self.assertIn(error, ran.stderr)

    def test_a_comparison_has_the_money_of_each_policy(self) -> None:
        self.assertRegex(meseta("run", self.scenario, "--set=policy.compare_with=[random]").stdout, r"role shop +6.75 EUR +6.75 EUR")

    def test_a_sweep_recommends_the_cheapest_cell_that_meets_the_goals(self) -> None:
        flags = "--vary=cluster.large.count=2,1,0", "--set=goals=[tasks.pending == 0]", "--seeds=1..2"
        out = meseta("sweep", self.scenario, *flags).stdout
        self.assertIn("cluster.large.count=1 has the lowest monthly cost, 8,760 EUR.", out)
        self.assertRegex(out, r"\n  1 +8,760 +12 +3.25 +2 +6.75\n")
        self.scenario.write_text(PRICED.replace(", price: 1/h", ""))
        out = meseta("sweep", self.scenario, *flags, "--vary=cluster.small.count=1,5").stdout
        self.assertNotIn("lowest monthly cost", out)
        self.assertIn("5 agents without a price", out)


if __name__ == "__main__":
    unittest.main()
