#!/usr/bin/env python3
"""Measure how the cost of backfilling grows: a year of a parallel computer, beside one with a tenth of its nodes and jobs.

Each round runs everything once, one after another, so that a slow minute of the computer hits all rows alike.
"""

import argparse
import json
import random
import statistics
import tempfile
from pathlib import Path

from compare import ROOT, Row

CPUS_PER_NODE = 32
JOBS_PER_NODE_AND_YEAR = 480
LOAD = 0.85
DAY = 86_400


def width_of_job(draw: random.Random) -> int:
    """Its processors: a third of the jobs have one, a quarter take several nodes, and one in fifty up to 256 nodes."""
    kind = draw.random()
    if kind < 0.35:
        return 1
    if kind < 0.75:
        return 1 << draw.randint(1, 5)
    return CPUS_PER_NODE << (draw.randint(1, 4) if kind < 0.98 else draw.randint(5, 8))


def write_scenario(folder: Path, nodes: int, days: float) -> Path:
    """Jobs arrive at random, run for log-normal times that give the LOAD, and are estimated up to four times too long."""
    draw = random.Random(1)
    cpus = nodes * CPUS_PER_NODE
    jobs = []
    for _ in range(round(nodes * JOBS_PER_NODE_AND_YEAR * days / 365)):
        width = min(width_of_job(draw), cpus // 2)
        jobs.append((draw.random() * days * DAY, width, min(draw.lognormvariate(7.5, 1.6), 2 * DAY)))
    stretch = LOAD * cpus * days * DAY / sum(width * runs for _, width, runs in jobs)
    with open(folder / f"{nodes}.swf", "w", encoding="utf-8") as log:
        for number, (submit, width, unstretched) in enumerate(sorted(jobs), 1):
            runs = max(1, int(unstretched * stretch))
            estimate = int(runs * draw.uniform(1, 4)) + 60
            log.write(f"{number} {int(submit)} -1 {runs} {width} -1 -1 {width} {estimate} -1 1 1 1 -1 -1 -1 -1 -1\n")
    path = folder / f"{nodes}.yaml"
    path.write_text(json.dumps({
        "name": "year", "detail": "placement",
        "cluster": [{"name": "node", "count": nodes, "resources": f"cpus:{CPUS_PER_NODE};mem:131072"}],
        "traces": [{"format": "swf", "jobs": f"{nodes}.swf"}],
        "frameworks": [{"name": "hpc", "trace": {"start": "easy"}}]}), encoding="utf-8")
    return path


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--meseta", type=Path, default=ROOT / "build/meseta")
    parser.add_argument("--before", type=Path, help="an earlier program")
    parser.add_argument("--nodes", type=int, default=1000, help="of the larger computer")
    parser.add_argument("--days", type=float, default=365)
    parser.add_argument("--rounds", type=int, default=3)
    flags = parser.parse_args()
    programs = {"": flags.meseta} | ({", before": flags.before} if flags.before else {})
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
        scenarios = {nodes: write_scenario(Path(folder), nodes, flags.days) for nodes in (flags.nodes // 10, flags.nodes)}
        pairs = [[Row(f"{nodes:,} nodes{kind}", [str(program.resolve()), "run", str(path)]) for nodes, path in scenarios.items()]
                 for kind, program in programs.items()]
        for _ in range(flags.rounds):
            for pair in pairs:
                for row in pair:
                    row.run()
    print(f"{'processor time, medians':28}{'s':>8}{'MiB':>8}{'times':>8}")
    for pair in pairs:
        for row in pair:
            times = statistics.median(own / small for own, small in zip(row.seconds, pair[0].seconds))
            print(f"{row.name:28}{statistics.median(row.seconds):8.2f}{row.mebibytes:8.0f}{times:8.1f}")


if __name__ == "__main__":
    main()
