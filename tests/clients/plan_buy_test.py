#!/usr/bin/env python3
"""Tests `meseta plan buy` with growth, goals and losses. CASES=N compares more random clusters with trying all purchases."""

import dataclasses
import itertools
import json
import math
import os
import random
import sys
import unittest
from collections import Counter
from collections.abc import Iterator

sys.path.insert(0, os.path.dirname(__file__))

from plan_case import PlanCase, agents, service
from sizes import sized
from small_clusters import Json

CASES = int(os.environ.get("CASES", sized(8, 25)))
FIRST_CASE = int(os.environ.get("FIRST_CASE", 0))
OUTAGE = "outage.longest < 5m"
FEW_SEEDS = ("--seeds", "1..3")
Purchase = Counter[tuple[str, str]]  # The new agents, by offer and domain.


def resources(cpus: int, gpus: int = 0) -> str:
    return f"cpus:{cpus};mem:65536" + (f";gpus:{gpus}" if gpus else "")


def racks(*counts: int, **more: object) -> list[Json]:
    return [agents(f"own-{name}", count, resources(8), domain=f"dc/{name}", **more) for name, count in zip("abcd", counts)]


def offer(name: str, cpus: int, price: int, gpus: int = 0, **more: object) -> Json:
    return dict(agents(name, 0, resources(cpus, gpus), purchase_price=price, **more))


def bought(answer: Json) -> Purchase:
    return Counter({(one["class"], one["domain"]): one["count"] for one in answer["buy"]})


def fact(answer: Json, label: str) -> str:
    return "".join(note for note in answer["notes"] if note.startswith(label + ": "))


@dataclasses.dataclass
class Shop:
    """A small cluster with two offers and a few free places."""

    own: list[Json]
    offers: list[Json]
    places: dict[str, int]
    services: list[tuple[str, int, str, int]]  # The name, the instances, their resources and their cards.
    growth: int

    @staticmethod
    def drawn(seed: int) -> "Shop":
        choose = random.Random(seed)
        gpus = choose.choice((0, 0, 2))
        own = racks(*(choose.randint(1, 2) for _ in range(choose.randint(2, 3))))
        limit = {"count_max": 1} if choose.random() < 0.3 else {}
        offers = [offer("large", 16, choose.randint(14, 26), gpus, **limit), offer("small", 8, 10)]
        places = {f"dc/{name}": choose.randint(1, 2) for name in choose.sample("abcd", 3)}
        services = [("web", choose.randint(3, 9), choose.choice(("cpus:2;mem:64", "cpus:4;mem:64")), 0)]
        services += [("model", 1, "cpus:4;mem:64", 1)] * (gpus > 0 and not limit)
        return Shop(own, offers, places, services, choose.choice((0, 30, 50)))

    def frameworks(self, growth: int) -> list[Json]:
        return [service(name, math.ceil(count * (100 + growth) / 100), needs, {"cards": cards} if cards else {})
                for name, count, needs, cards in self.services]

    def price(self, purchase: Purchase) -> int:
        return sum(one["purchase_price"] * purchase[one["name"], domain] for one in self.offers for domain in self.places)

    def purchases(self) -> Iterator[Purchase]:
        choices = [[Counter({("large", domain): large, ("small", domain): small})
                    for large in range(free + 1) for small in range(free + 1 - large)] for domain, free in self.places.items()]
        for parts in itertools.product(*choices):
            purchase: Purchase = sum(parts, Counter())
            if sum(purchase["large", domain] for domain in self.places) <= self.offers[0].get("count_max", math.inf):
                yield purchase

    def cluster(self, purchase: Purchase) -> list[Json]:
        return self.own + [agents(f"{one['name']}-{domain[-1]}", purchase[one["name"], domain], one["resources"], domain=domain)
                           for one in self.offers for domain in self.places if purchase[one["name"], domain]]


class AllPurchases(PlanCase):
    def survives(self, shop: Shop, purchase: Purchase) -> bool:
        """Runs the grown load with `meseta run`, once for the loss of each domain."""
        cluster = shop.cluster(purchase)
        for domain in sorted({one["domain"] for one in cluster}):
            path = self.scenario(cluster, shop.frameworks(shop.growth), duration="20m", goals=[OUTAGE],
                                 faults=[{"at": "5m", "kind": "lose", "domain": domain}])
            status = self.meseta("run", path, status=None).returncode
            self.assertIn(status, (0, 1))
            if status == 1:
                return False
        return True

    def test_the_choice_survives_each_loss_and_no_cheaper_one_does(self) -> None:
        outcomes: Counter[bool] = Counter()
        for seed in range(FIRST_CASE, FIRST_CASE + CASES):
            with self.subTest(seed=seed):
                shop = Shop.drawn(seed)
                path = self.scenario(shop.own + shop.offers, shop.frameworks(0), duration="20m", goals=[OUTAGE], free_places=shop.places)
                answer = self.plan("buy", path, "--growth", f"{shop.growth}%", "--seeds", 1, "--mixes-max", 300, status=None)
                packed = self.plan("buy", path, "--growth", f"{shop.growth}%", "--skip-goals", status=None)
                possible = sorted(shop.purchases(), key=shop.price)
                best = next((shop.price(one) for one in possible if self.survives(shop, one)), None)
                self.assertEqual((answer.get("purchase_price"), answer["bound"], answer["proven"]), (best, best, True))
                for one in (answer, packed):
                    self.assertTrue(not one["found"] or bought(one) in possible, one["answer"])
                self.assertTrue(best is None or self.survives(shop, bought(answer)))
                outcomes[bool(best)] += 1
        self.assertGreater(outcomes[True], CASES / 3)


class Buy(PlanCase):
    def shop(self, instances: int = 16, **more: object) -> str:
        fields: Json = {"duration": "20m", "currency": "EUR", "goals": [OUTAGE], **more}
        cluster = fields.pop("cluster", racks(2, 2, 2) + [offer("new", 8, 500)])
        return str(self.scenario(cluster, fields.pop("frameworks", [service("web", instances, "cpus:2;mem:64")]), **fields))

    def test_the_first_screen_has_the_decision_and_its_reasons(self) -> None:
        text = self.meseta("plan", "buy", self.shop(), "--growth", "50%", *FEW_SEEDS).stdout
        self.assertEqual(text.splitlines()[0], "Buy 3 new for 1,500 EUR: one each in a, b and c.")
        first_screen = " ".join(" ".join(text.splitlines()[:24]).split())
        for words in (r"24 instances of web \(today 16\)", "each domain is assumed to have space", r"The worst loss is \w, with 3 of 9",
                      r"Next cheaper: It is not enough to buy 2 new for 1,000 EUR \(one each .* after the loss of \w",
                      "3 of 3 seeds meet the goals",
                      "Every cheaper purchase was simulated", "goal today, no loss after the purchase and without"):
            self.assertRegex(first_screen, words)

    def test_buys_nothing_that_is_not_needed(self) -> None:
        for price in ({"purchase_price": 0}, {"price": "0/h"}):
            cluster = racks(2, 2, 2) + [agents("free", 0, resources(8), **price)]
            for method in (FEW_SEEDS, ("--skip-goals",)):
                self.assertRegex(self.plan("buy", self.shop(cluster=cluster), *method)["answer"], "^Buy nothing: the present cluster")
                self.assertEqual(self.plan("buy", self.shop(cluster=cluster), "--growth", "50%", *method)["classes"]["free"], 3)

    def test_compares_purchase_and_rent_over_the_months(self) -> None:
        cluster = racks(2, 2, 2, purchase_price=9000) + [offer("owned", 8, 1000), agents("rented", 0, resources(8), price="50/month")]
        for months, answer in ((12, "Buy 3 rented for 150 EUR a month"), (36, "Buy 3 owned for 3,000 EUR")):
            for method in (FEW_SEEDS, ("--skip-goals",)):
                got = self.plan("buy", self.shop(cluster=cluster), "--growth", "50%", "--months", months, *method)
                self.assertEqual((got["answer"].split(":")[0], got["cost"]), (answer, min(3000, 150 * months)))

    def test_keeps_rented_agents_if_asked(self) -> None:
        path = self.shop(4, cluster=racks(2, 2, 2, price="10/month"))
        self.assertRegex(self.plan("buy", path, *FEW_SEEDS)["answer"], "^Buy nothing and give up .*, which saves 40 EUR a month")
        self.assertEqual(self.plan("buy", path, "--keep", "*", *FEW_SEEDS)["price"], 60)

    def test_uses_only_the_free_places(self) -> None:
        for method in (FEW_SEEDS, ("--skip-goals",)):
            answer = self.plan("buy", self.shop(free_places={"a": 0, "dc/e": 2}), "--growth", "50%", *method)
            self.assertEqual(bought(answer), Counter({("new", "dc/e"): 2}))
            self.assertIn("No agent is in dc/e today", fact(answer, "New agents"))
            self.assertFalse(self.plan("buy", self.shop(free_places={"a": 50}), "--growth", "50%", *method, status=1)["found"])
        self.refused(("buy", self.shop(free_places={"dc": 1, "a": 1})), "dc and dc/a overlap")
        self.refused(("buy", self.shop(free_places={"rack a": 1})), "expected a domain")
        for name in ("e", "dc/A"):
            self.refused(("buy", self.shop(free_places={name: 1})), f"no agent is in '{name}'")
        self.refused(("buy", self.shop(free_places={"a": 1}), "--failure-domain", "attribute:rack"), "no agent has this attribute")

    def test_refuses_a_price_that_can_be_misread(self) -> None:
        for price in ("4.200", "4,200", "4200 EUR", "4200/month", "-1"):
            self.refused(("buy", self.shop(), "--set", f"cluster.new.purchase_price={price}"), "purchase_price is")

    def test_places_agents_by_the_attribute_that_fails(self) -> None:
        cluster = [agents(name, 2, resources(8), attributes=f"rack:{name}") for name in "abc"] + [offer("new", 8, 500)]
        answer = self.plan("buy", self.shop(cluster=cluster), "--growth", "50%", "--failure-domain", "attribute:rack", *FEW_SEEDS)
        self.assertEqual(bought(answer), Counter({("new", name): 1 for name in "abc"}))

    def test_says_what_it_assumes_without_domains(self) -> None:
        path = self.shop(cluster=[agents("own", 4, resources(8)), offer("new", 8, 500)])
        for flags, count, loss in (((), 2, "No loss was simulated"),
                                   (("--failure-domain", "agent"), 3, "loss of each agent was simulated in turn")):
            answer = self.plan("buy", path, "--growth", "50%", *flags, *FEW_SEEDS)
            self.assertEqual(answer["classes"]["new"], count)
            self.assertIn(loss, fact(answer, "Loss"))
            self.assertEqual("No failure was simulated" in answer["answer"], not flags)
            self.assertIn("fail one by one", fact(answer, "New agents"))

    def test_buys_where_the_rules_need_the_agents(self) -> None:
        cluster = [dict(one, attributes=f"rack:{one['name'][-1]}") for one in racks(3, 3, 1)] + [offer("new", 8, 500)]
        path = self.shop(cluster=cluster, frameworks=[service("web", 20, "cpus:2;mem:64", rules="near")],
                         rules=[{"name": "near", "constraints": ["rack != c"]}])
        self.assertEqual(bought(self.plan("buy", path, *FEW_SEEDS)), Counter({("new", "dc/a"): 2, ("new", "dc/b"): 2}))

    def test_new_agents_run_the_tasks_of_every_agent(self) -> None:
        frameworks = [service("logs", 1000, "cpus:4;mem:64", rules="all"), service("web", 8, "cpus:2;mem:64", start="10s")]
        path = self.shop(frameworks=frameworks, rules=[{"name": "all", "every_agent": True}], goals=[OUTAGE + " for web"])
        self.assertEqual(self.plan("buy", path, "--growth", "50%", *FEW_SEEDS)["classes"]["new"], 3)

    def test_each_kind_of_load_grows(self) -> None:
        """Each load needs exactly two agents today, so half as much again needs a third."""
        (self.folder / "log.swf").write_text("".join(f"{i + 1} 0 -1 600 4 -1 -1 4 600 -1 1 1 1 -1 -1 -1 -1 -1\n" for i in range(4)))
        task = {"resources": "cpus:4;mem:64"}
        loads: list[Json] = [
            {"frameworks": [service("f", 4, task["resources"])]},
            {"frameworks": [{"name": "f", "batch": {"tasks": 40, "task": task, "arrivals": {"every": "30s"}, "duration": "110s"}}]},
            {"frameworks": [{"name": "f", "stages": [{"name": "map", "tasks": 4, "task": task, "duration": "10m"}]}]},
            {"frameworks": [{"name": "f", "trace": {}}], "traces": [{"format": "swf", "jobs": "log.swf"}]},
            {"frameworks": None, "services": [{"name": "f", "command": "serve", "instances": 4, "resources": "cpus:3"}],
             "goals": [OUTAGE], "faults": []}]
        for load in loads:
            path = self.shop(cluster=[agents("own", 2, resources(8)), offer("new", 8, 500)], **{"goals": ["waiting.max < 15s"], **load})
            for growth, count in (("0%", 0), ("50%", 1)):
                self.assertEqual(self.plan("buy", path, "--growth", growth, *FEW_SEEDS)["classes"]["new"], count, load)

    def test_a_short_run_cannot_hide_a_loss(self) -> None:
        for goal in (OUTAGE, "tasks.pending == 0", "waiting.max < 10m", "launch_latency.max < 1h"):
            answer = self.plan("buy", self.shop(24, duration="30s", goals=[goal]), *FEW_SEEDS)
            self.assertEqual(answer["classes"]["new"], 3)
            self.assertIn("too short", " ".join(answer["notes"]))

    def test_a_short_peak_cannot_hide_from_a_loss(self) -> None:
        for start in ("1m", "4h", "9h59m"):
            peak = {"name": "etl", "batch": {"tasks": 12, "start": start, "task": {"resources": "cpus:2;mem:64"}, "duration": "10m"}}
            path = self.shop(duration="10h", frameworks=[service("web", 12, "cpus:2;mem:64"), peak], goals=["waiting.max < 2m"])
            self.assertEqual(self.plan("buy", path, *FEW_SEEDS)["classes"]["new"], 3, start)
            self.assertEqual(self.plan("drain", path, "--domain", "dc/a", "--seeds", 1, status=1)["goals_after"]["good"], 0, start)

    def test_a_fault_of_an_offer_hits_it_in_every_domain(self) -> None:
        path = self.shop(28, faults=[{"at": "5m", "kind": "lose", "agents": "new"}], free_places={"a": 2, "b": 2})
        self.assertFalse(self.plan("buy", path, "--failure-domain", "none", *FEW_SEEDS, status=1)["found"])

    def test_a_mild_fault_of_the_scenario_does_not_soften_the_loss(self) -> None:
        for fault in ({"at": "1m", "for": "3m"}, {"at": "1199s"}):
            answer = self.plan("buy", self.shop(24, faults=[{"kind": "lose", "domain": "dc/a", **fault}]), *FEW_SEEDS)
            self.assertEqual(bought(answer), Counter({("new", f"dc/{name}"): 1 for name in "abc"}))

    def test_loses_the_only_domain_if_other_agents_have_none(self) -> None:
        cluster = racks(2) + [agents("loose", 2, resources(8)), offer("new", 8, 500)]
        answer = self.plan("buy", self.shop(8, cluster=cluster), *FEW_SEEDS)
        self.assertEqual(answer["worst_domain"], "dc/a")
        self.assertIn("Only single failures were simulated for 2 agents", answer["answer"])

    def test_the_default_fault_of_services_is_no_second_loss(self) -> None:
        web = {"name": "web", "command": "serve", "instances": 8, "resources": "cpus:3"}
        answer = self.plan("buy", self.shop(frameworks=None, services=[web]), *FEW_SEEDS)
        self.assertEqual(answer["buy"], [])
        self.assertIn("in place of the scenario's loss", fact(answer, "Loss"))

    def test_warns_of_instances_that_no_goal_asks_for(self) -> None:
        answer = self.plan("buy", self.shop(goals=["tasks.running >= 16"]), "--growth", "50%", *FEW_SEEDS)
        self.assertIn("8 instances of web had no place at the end", fact(answer, "Warning"))
        self.assertIn("Some work is left undone", answer["answer"])

    def test_names_the_goal_that_no_purchase_meets(self) -> None:
        answer = self.plan("buy", self.shop(goals=["outage.longest < 10s"], free_places={"a": 1, "b": 1}), *FEW_SEEDS, status=1)
        self.assertEqual(answer["answer"], "No purchase meets the goals.")
        self.assertRegex(fact(answer, "Largest tried"), r"buy 2 new .* after the loss of \w .* 'outage.longest < 10s' with 1m")
        self.assertIn("up to 1m 30s to notice", fact(answer, "Cause"))
        path = self.shop(frameworks=[service("model", 1, "cpus:1;mem:64", {"cards": 1})], free_places={"a": 1})
        self.assertIn("1 instance of model had no place at the end (too-large)", fact(self.plan("buy", path, status=1), "Cause"))

    def test_the_chance_comes_from_seeds_that_the_search_has_not_seen(self) -> None:
        batch = {"tasks": 40, "task": {"resources": "cpus:8;mem:64"}, "arrivals": {"poisson": "1m"}, "duration": "5m"}
        path = self.shop(frameworks=[{"name": "etl", "batch": batch}], duration="1h", goals=["waiting.max < 10s"])
        caveats = set()
        for first in range(1, 13, 2):
            answer = self.plan("buy", path, "--seeds", f"{first}..{first + 1}", "--failure-domain", "none")
            size = f"--set=cluster.new.count={answer['classes']['new']}"
            missed = [seed for seed in (first + 2, first + 3) if self.meseta("run", path, size, "--seed", seed, status=None).returncode]
            self.assertEqual((answer["other_seeds"]["missed_seeds"], "A second test" in answer["answer"]), (missed, bool(missed)))
            caveats.add(bool(missed))
        self.assertEqual(caveats, {False, True})

    def test_lessens_the_detail_only_if_it_may(self) -> None:
        for flags, lessened in (((), True), (("--set", "detail=full"), False), (("--goal", "launch_latency.p50 < 9s"), False)):
            answer = self.plan("buy", self.shop(), *flags, "--seeds", 1)
            self.assertEqual("detail: placement" in " ".join(answer["notes"]), lessened)


class Drain(PlanCase):
    def test_goals_are_judged_like_a_run_with_the_drain(self) -> None:
        outcomes = set()
        for seed in range(CASES):
            choose = random.Random(seed)
            batch = {"tasks": choose.randint(0, 8), "start": "1m", "task": {"resources": "cpus:2;mem:64"}, "duration": "3h"}
            frameworks = [service("db", 1, "cpus:8;mem:64"), {"name": "etl", "batch": batch}]
            detail, kind = choose.choice((("full", "take_down"), ("placement", "lose")))
            path = self.scenario(racks(1, 2), frameworks, duration="3h", detail=detail, goals=[OUTAGE + " for db"])
            for name in ("own-a", "own-b-0000"):
                fault = json.dumps([{"at": "61s", "kind": kind, "agents": name}])
                met = self.meseta("run", path, "--set", f"faults={fault}", status=None).returncode == 0
                answer = self.plan("drain", path, "--agents", name, "--seeds", 1, status=None)
                self.assertEqual(answer["goals_after"]["good"], int(met), (seed, name))
                outcomes.add(met)
        self.assertEqual(outcomes, {False, True})

    def test_services_are_drained_and_not_lost(self) -> None:
        path = self.scenario(racks(1, 1), [service("web", 4, "cpus:2;mem:64")], goals=["outage.longest < 20s", "tasks.lost == 0"])
        self.assertEqual(self.plan("drain", path, "--agents", "own-a")["goals_after"]["good"], 10)

    def test_a_run_without_a_duration_is_drained_before_it_ends(self) -> None:
        batch = {"tasks": 8, "task": {"resources": "cpus:2;mem:64"}, "duration": "1h"}
        path = self.scenario(racks(1, 1), [{"name": "etl", "batch": batch}], duration=None, goals=["tasks.finished == 8"])
        text = self.meseta("plan", "drain", path, "--agents", "own-a", "--goal", "waiting.max < 1m", status=1).stdout
        self.assertIn("0 of 10 seeds meet the goals (before: 10)", text)


if __name__ == "__main__":
    unittest.main()
