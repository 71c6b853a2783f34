"""Meseta's forecasts beside what a cluster with controllers has done. An observation has a dump, a question and the real outcome."""

import statistics
from collections import defaultdict
from pathlib import Path

from objects import Json
from planner import Disagreement, Planner

TIE_SEEDS = 100


class Score:
    def __init__(self) -> None:
        self.certain = 0
        self.choices = 0
        self.inside: dict[str, list[bool]] = defaultdict(list)  # By figure.
        self.widths: list[float] = []  # As multiples of a tenth of the count, or of 1.
        self.misses: list[str] = []

    def judge(self, seen: Json, folder: Path) -> None:
        """It raises a Disagreement if something that is certain is wrong."""
        getattr(self, seen["question"])(Planner(folder, seen["dump"], seen.get("wanted")), seen)

    def count(self, figure: str, ours: Json, real: int, planner: Planner) -> None:
        self.inside[figure].append(ours["min"] <= real <= ours["max"])
        self.widths.append((ours["max"] - ours["min"]) / max(real / 10, 1))
        if not self.inside[figure][-1]:
            self.misses.append(f"{planner.folder}: {figure}: {real}, not {ours['min']} to {ours['max']}")

    def claim(self, holds: bool, what: str) -> None:
        self.certain += 1
        if not holds:
            raise Disagreement(what)

    def choice(self, planner: Planner, seen: Json) -> None:
        self.choices += 1
        answers = (planner.plan("fit", "--file", "wanted.json", "--seeds", f"{seed}..{seed}") for seed in range(1, TIE_SEEDS + 1))
        if not any((answer["tasks"][0]["to"] or "") == seen["node"] for answer in answers):
            raise Disagreement(f"no seed puts the pod on '{seen['node']}'")

    def fit(self, planner: Planner, seen: Json) -> None:
        answer = planner.plan("fit", "--file", "wanted.json")
        if answer["certain"]:
            self.claim(seen["placed"] == answer["placed"], f"certain, but only {seen['placed']} pods run")
        else:
            self.count("new pods with a place", answer["placed_by_seeds"], seen["placed"], planner)

    def drain(self, planner: Planner, seen: Json) -> None:
        answer = planner.drain(seen["nodes"])
        evicted = [task for task in answer["tasks"] if not task.get("preempted")]
        if refused := sum(not task.get("replaced", True) for task in evicted):
            self.claim(seen["not_made"] > 0, f"all pods are made again, though {refused} should not be")
        elif answer["certain"]:
            self.claim(seen["left"] + seen["not_made"] == 0, f"certain, but {seen['left']} pods are left, and {seen['not_made']} not made")
        else:
            self.count("pods that a drain leaves", answer["unplaced"], seen["left"] + seen["not_made"], planner)

    def loss(self, planner: Planner, seen: Json) -> None:
        answer = planner.plan("fit", "--task", seen["task"], "--failure-domain", "zone")
        zone, = (one for one in answer["domains"] if one["name"].endswith(seen["zone"]))
        self.count("pods that the loss of a zone leaves", zone["unplaced"], seen["left"], planner)
        self.count("room after the loss of a zone", zone["room"], seen["room"], planner)

    def share_inside(self) -> float:
        return statistics.mean(one for each in self.inside.values() for one in each)

    def is_good(self) -> bool:
        return self.share_inside() >= 0.95 and statistics.median(self.widths) <= 1

    def lines(self) -> list[str]:
        return [f"{self.choices:7}  choices of a node", f"{self.certain:7}  certain answers",
                *(f"{sum(each):7}  of {len(each)} in the range: {figure}" for figure, each in sorted(self.inside.items())),
                f"{100 * self.share_inside():7.1f}  % in the range, of at least 95",
                f"{statistics.median(self.widths):7.2f}  times a tenth of the count, or 1, is the median range",
                f"{statistics.mean(self.widths):7.2f}  is the mean", *self.misses]
