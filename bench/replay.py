#!/usr/bin/env python3
"""Record a real master and its agents while tasks queue, replay the record, and compare waits and use.

Two frameworks ask for `sleep` tasks of three sizes at random times. bench/README.md has the results.
"""

import argparse
import collections
import contextlib
import json
import os
import random
import statistics
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from cluster import Daemon, meseta  # noqa: E402
from framework import scalar  # noqa: E402
from usage_case import on_demand  # noqa: E402
from waiting import wait_until  # noqa: E402

AGENT_CPUS = 8
SIZES = (1, 1, 2, 4)  # CPUs.


class Team:
    """A framework that asks first for the size whose task has waited longest."""

    def __init__(self, master: Daemon, role: str) -> None:
        self.framework = on_demand(master, role)
        self.lock = threading.Lock()
        self.queues: dict[int, collections.deque[tuple[float, float]]] = {cpus: collections.deque() for cpus in SIZES}
        self.waits: list[float] = []
        self.ask()
        self.framework.call("REVIVE")

    def ask(self) -> None:
        order = sorted(self.queues, key=lambda cpus: self.queues[cpus][0][0] if self.queues[cpus] else 0)
        shapes = [{"name": str(cpus), "count": len(self.queues[cpus]), "resources": [scalar("cpus", cpus), scalar("mem", 64)]}
                  for cpus in order]
        self.framework.call("REQUEST", request={"demand": {"shapes": shapes, "offer_copies_max": 1}})

    def submit(self, cpus: int, seconds: float) -> None:
        with self.lock:
            self.queues[cpus].append((time.monotonic(), seconds))
            self.ask()

    def launch(self, offer: dict[str, Any]) -> None:
        with self.lock:
            cpus = int(offer["shape"])
            since, seconds = self.queues[cpus].popleft()
            self.waits.append(time.monotonic() - since)
            self.framework.launch(offer, f"task-{len(self.waits)}", f"exec sleep {seconds:.3f}", cpus=cpus, mem=64)
            self.ask()

    def serve(self, tasks: int) -> None:
        finished = set()
        for event in self.framework.events(patience=3600):
            for offer in event.get("offers", {}).get("offers", []):
                self.launch(offer)
            if status := event.get("update", {}).get("status"):
                self.framework.acknowledge(status)
                assert status["state"] in ("TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"), status
                if status["state"] == "TASK_FINISHED":
                    finished.add(status["task_id"]["value"])
            if len(finished) == tasks:
                break
        self.framework.disconnect()


def record(folder: str, seed: int, options: argparse.Namespace) -> list[float]:
    """Returns the waits as the frameworks have measured them."""
    draw = random.Random(seed)
    rate = options.load * options.agents * AGENT_CPUS / statistics.mean(SIZES) / options.seconds
    with ThreadPoolExecutor() as threads, contextlib.ExitStack() as stack:
        master = stack.enter_context(contextlib.closing(Daemon("master", "--usage-dir", folder)))
        for number in range(options.agents):
            stack.callback(Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--hostname", f"node{number}",
                                  "--resources", f"cpus:{AGENT_CPUS};mem:1024;disk:100").close)
        wait_until(lambda: bool(master.page("/metrics/snapshot").get("master/slaves_active") == options.agents))
        teams = [Team(master, role) for role in ("physics", "biology")]
        serving = [threads.submit(team.serve, options.tasks // 2) for team in teams]
        due = time.monotonic()
        for team in draw.sample(teams * (options.tasks // 2), options.tasks // 2 * 2):
            due += draw.expovariate(rate)
            time.sleep(max(0, due - time.monotonic()))
            team.submit(draw.choice(SIZES), options.seconds * draw.uniform(0.25, 1.75))
        for one in serving:
            one.result()
    return [wait for team in teams for wait in team.waits]


def output(*arguments: str) -> str:
    ran = meseta(*arguments)
    assert ran.returncode == 0, ran.stderr
    return str(ran.stdout)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--seeds", type=int, nargs="+", default=[1, 2, 3], help="one run for each")
    parser.add_argument("--agents", type=int, default=4, help=f"each has {AGENT_CPUS} CPUs")
    parser.add_argument("--tasks", type=int, default=300, help="of both frameworks")
    parser.add_argument("--seconds", type=float, default=8, help="mean running time")
    parser.add_argument("--load", type=float, default=1.1, help="CPUs that tasks ask for, as a part of all")
    options = parser.parse_args()
    print("seed  tasks  wait: frameworks  recorded  simulated    error  use: recorded  simulated    error")
    for seed in options.seeds:
        with tempfile.TemporaryDirectory(prefix="meseta-replay-") as folder:
            waits = record(f"{folder}/usage", seed, options)
            output("scenario", "from", f"{folder}/usage", "--out", f"{folder}/past.yaml")
            both = json.loads(output("run", f"{folder}/past.yaml", "--json"))["recorded"]
        assert both["jobs"] == len(waits), both
        wait = [both[key]["mean"] / 1000 for key in ("waiting_ms", "simulated_waiting_ms")]
        use = [both[key]["cpus"] for key in ("utilization", "simulated_utilization")]
        print(f"{seed:4} {len(waits):6} {statistics.mean(waits):15.2f} s {wait[0]:7.2f} s {wait[1]:8.2f} s {wait[1] / wait[0] - 1:+8.1%}"
              f" {use[0]:14.1%} {use[1]:10.1%} {use[1] / use[0] - 1:+8.1%}", flush=True)


if __name__ == "__main__":
    main()
