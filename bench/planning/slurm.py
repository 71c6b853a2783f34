#!/usr/bin/env python3
"""Measures the replay of a made-up log of Slurm: with fair share, without it, and with plain EASY backfilling."""

import argparse
import json
import os
import random
import resource
import subprocess
import tempfile
from pathlib import Path

MESETA = os.path.abspath(os.environ.get("MESETA", "build/meseta"))
CPUS = 32
LOAD = 0.9
CONFIG = "PriorityType = priority/multifactor\nPriorityWeightAge = 1000\nPriorityWeightFairShare = 10000\nName|Priority\nnormal|0\n"


def log(nodes: int, days: int) -> str:
    """Jobs of 400 users in 40 accounts, of one CPU to 64 nodes, and of up to a day."""
    draw = random.Random(1)
    rows = ["JobID|User|Account|Partition|Submit|Start|ElapsedRaw|TimelimitRaw|AllocTRES"]
    sizes = [min(cpus, nodes * CPUS) for cpus in [1, 4, 8, 16, 32, 32, 64, 128, 256] * 4 + [1024, 2048]]
    lengths = [600, 3600, 4 * 3600, 12 * 3600, 24 * 3600]
    gap = sum(sizes) / len(sizes) * 0.65 * sum(lengths) / len(lengths) / (LOAD * nodes * CPUS)
    at = 0.0
    while (at := at + draw.expovariate(1 / gap)) < days * 86400:
        user, cpus, limit, time = int(400 * draw.random() ** 3), draw.choice(sizes), draw.choice(lengths), 1_900_000_000 + int(at)
        rows.append(f"{len(rows)}|u{user}|a{user % 40}|batch|{time}|{time}|{int(limit * draw.uniform(0.3, 1))}|{limit // 60}|"
                    f"cpu={cpus},mem={cpus}G,node={-(-cpus // CPUS)}")
    return "\n".join(rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=1000)
    parser.add_argument("--days", type=int, default=365)
    flags = parser.parse_args()
    print("scheduler           jobs  mean wait  CPU time  digest")
    with tempfile.TemporaryDirectory(prefix="meseta-slurm-") as folder:
        os.chdir(folder)
        Path("jobs.txt").write_text(log(flags.nodes, flags.days), encoding="utf-8")
        nodes = f"NodeName=n[1-{flags.nodes}] CPUTot={CPUS} RealMemory=128000 State=IDLE Partitions=batch\n"
        for name, config in (("fair share", CONFIG), ("no fair share", CONFIG.replace("10000", "0")), ("EASY", "")):
            Path("nodes.txt").write_text(nodes + config, encoding="utf-8")
            subprocess.run([MESETA, "scenario", "from", "nodes.txt", "jobs.txt", "--force"], capture_output=True, check=True)
            with open("cluster.yaml", "a", encoding="utf-8") as scenario:
                scenario.write("" if config else "detail: placement\n")
            before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
            run = json.loads(subprocess.run([MESETA, "run", "cluster.yaml", "--json"], capture_output=True, check=True).stdout)
            seconds = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
            print(f"{name:15}{run['jobs']['started']:9,}{run['job_waiting_ms']['mean'] / 1000:10.0f}s{seconds:9.1f}s  {run['digest']}",
                  flush=True)


if __name__ == "__main__":
    main()
