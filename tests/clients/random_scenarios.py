"""Draws small scenarios with all that `detail: placement` allows, and says whether the two details agree on one."""

import random
import statistics
from typing import Any

Fields = dict[str, Any]
# Each with the difference that never counts.
FIGURES = [("waiting_ms", name, 20) for name in ("mean", "p50", "p90", "p99")] + [("launch_latency_ms", "mean", 20)] + [
    ("utilization", name, 0) for name in ("cpus", "mem", "gpus")]


def disagreements(full: list[Fields], direct: list[Fields]) -> list[str]:
    """The figures of the summaries whose means differ by more than 1 %, 20 ms, and the spread of the seeds."""
    found = []
    for group, figure, slack in FIGURES:
        truth, values = ([run[group][figure] for run in runs] for runs in (full, direct))
        mean = statistics.mean(truth)
        if abs(statistics.mean(values) - mean) > max(mean / 100, slack, max(truth) - min(truth)):
            found.append(f"{group}.{figure}: {values}, in full detail {truth}")
    return found


def beyond_chance(full: list[Fields], direct: list[Fields]) -> list[str]:
    """The same for many seeds: by more than three standard errors, which shrink with their number while the spread grows."""
    found = []
    for group, figure, slack in FIGURES:
        truth, values = ([run[group][figure] for run in runs] for runs in (full, direct))
        mean, error = statistics.mean(truth), ((statistics.variance(truth) + statistics.variance(values)) / len(truth)) ** 0.5
        if abs(statistics.mean(values) - mean) > max(mean / 100, slack, 3 * error):
            found.append(f"{group}.{figure}: {statistics.mean(values)}, in full detail {mean}; standard error {error}")
    return found


def _framework(draw: random.Random, number: int, cpus: int, has_cards: bool) -> Fields:
    """It asks for a third of the cluster's CPUs, give or take a half."""
    size = draw.choice([0.5, 1, 2, 4])
    task: Fields = {"resources": f"cpus:{size};mem:{draw.choice([256, 1024, 4096])}"}
    if has_cards and draw.random() < 0.3:
        task |= {"cards": 1, "card_milli": draw.choice([250, 1000])}
    if draw.random() < 0.15:
        task["rules"] = "spread"
    at_once = max(1, int(cpus * draw.uniform(0.15, 0.5) / size))
    seconds = draw.choice([20, 60, 120])
    lasts = draw.choice([{"exponential": {"mean": f"{seconds}s"}}, {"min": "1s", "max": f"{2 * seconds}s"}])
    tasks = at_once * 400 // seconds
    framework: Fields = {"name": f"f{number}", "role": f"r{number}", "offers": draw.choice(["all", "on_demand"]),
                         "refuse_seconds": draw.choice(["0s", "5s"]), "placement": draw.choice(["first_fit", "best_fit"]),
                         "suppress_when_idle": draw.random() < 0.8, "priority": number, "grace": draw.choice(["0s", "5s"])}
    if draw.random() < 0.3:
        return framework | {"service": {"instances": at_once, "task": task, "lifetime": lasts, "restart_delay": "2s", "fail": "5%"}}
    arrivals = draw.choice([{"at_once": True}, {"within": "400s"}, {"poisson": f"{400_000 // tasks}ms"}])
    return framework | {"batch": {"tasks": tasks, "task": task, "arrivals": arrivals, "duration": lasts, "fail": "2%"}}


def random_scenario(seed: int) -> Fields:
    draw = random.Random(seed)
    sizes = [(draw.randint(2, 6), draw.choice([4, 8, 16])) for _ in range(draw.randint(2, 3))]
    has_cards = draw.random() < 0.25
    cluster = [{"name": f"rack{i}", "count": count, "domain": f"eu/rack{i}",
                "resources": f"cpus:{cpus};mem:{cpus * 4096}" + (";gpus:2" if has_cards and i == 0 else "")}
               for i, (count, cpus) in enumerate(sizes)]
    all_cpus = sum(count * cpus for count, cpus in sizes)
    quota = draw.choice([{}, {"limits": f"cpus:{all_cpus // 4}"}, {"guarantees": f"cpus:{all_cpus // 4}"}])
    policy = {"preemption": draw.random() < 0.2, "allocation_interval": draw.choice(["1s", "1s", "200ms", "5s"]),
              "offers_on_release": draw.random() < 0.8, "filter_gpu_resources": False, "masters": draw.choice([1, 3]),
              "quotas": [{"role": f"r{i}", "priority_max": 5} | (quota if i == 0 else {}) for i in range(4)]}
    lost = {"at": f"{draw.randint(20, 300)}s", "kind": "lose"} | draw.choice([{"domain": "eu/rack1"}, {"agents": "rack0-0001"}])
    return {"name": f"random-{seed}", "duration": "10m", "cluster": cluster, "policy": policy,
            "network": {"latency": draw.choice([{"min": "500us", "max": "1500us"}] * 3 + ["0s", {"min": "10ms", "max": "50ms"}]),
                        "clocks": draw.choice([{}, {}, {"offset_max": "1s", "drift_ppm_max": 100}])},
            "costs": {"profile": draw.choice(["default", "none"])},
            "rules": [{"name": "spread", "labels": {"app": "a"}, "spread": [{"tasks": ["app == a"], "per": "hostname"}]}],
            "frameworks": [_framework(draw, i, all_cpus, has_cards) for i in range(draw.randint(1, 4))],
            "faults": draw.choice([[], [lost], [lost | {"for": "20s"}], [lost | {"for": "3m"}]])}
