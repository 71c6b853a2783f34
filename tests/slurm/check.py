#!/usr/bin/env python3
"""Runs random workloads on a real Slurm, and compares the waits of its accounts with their replays. Needs root."""

import argparse
import json
import lzma
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from comparison import MESETA, RECORDS, Files, compare, holds, verdict
from lab import Accounting, Cluster
from workload import Workload

SEEDS_MAX = 24


def commands_in(page: str, first: str) -> str:
    """The lines of the manual from the one that begins with these words to the end of its block."""
    return str(re.findall(rf"^    {first}.*\n(?:    .*\n)*", Path(page).read_text(encoding="utf-8"), re.MULTILINE)[0])


def check_sweep(cluster: Cluster) -> None:
    """The manual's command, with as many CPUs as the cluster has, must give the rows of a single process."""
    cluster.run(MESETA, "scenario", "from", *(file.name for file in cluster.path.glob("*.txt")), "--out", "big.yaml")
    command = commands_in("docs/planning/sweeps.md", "srun").replace("task 8", "task 1").replace("/shared/", "").split()
    first = command.index("meseta")
    command[first] = MESETA
    printed = cluster.run(*command)
    alone = cluster.run(*command[first:-1], "alone")
    if printed.count("goals met") != 1 or printed != alone or cluster.run("cat", "sweep/runs.csv") != cluster.run("cat", "alone/runs.csv"):
        sys.exit(f"the sweep under srun differs from a single process:\n{printed}\n{alone}")
    print("The sweep under srun has the results of a single process.")


def record(seeds: range) -> list[Files]:
    commands = commands_in("docs/planning/slurm.md", "sacct ")
    with tempfile.TemporaryDirectory(prefix="meseta-slurm-", ignore_cleanup_errors=True) as folder:
        os.chmod(folder, 0o755)  # Jobs run as other users.
        accounting = Accounting(Path(folder) / "accounting")
        clusters = [Cluster(accounting, number, Workload(seed)) for number, seed in enumerate(seeds)]
        with ThreadPoolExecutor(len(clusters)) as threads:
            records = list(threads.map(Cluster.record, clusters, [commands] * len(clusters)))
        check_sweep(clusters[0])
    return [{name: text.replace(folder, "/lab") for name, text in files.items()} for files in records]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", help=f"number of workloads, or seeds such as 7..9; at most {SEEDS_MAX}")
    parser.add_argument("--record", action="store_true", help=f"replace {RECORDS}")
    flags = parser.parse_args()
    given = re.fullmatch(r"(?:(\d+)\.\.)?(\d+)", flags.seeds)
    seeds = range(int(given[1] or 1), int(given[2]) + 1) if given else range(0)
    if not 0 < len(seeds) <= SEEDS_MAX:
        parser.error(f"seeds is '{flags.seeds}'; expected 1 to {SEEDS_MAX} of them")
    if "MESETA_SLURM_LAB" not in os.environ:
        return subprocess.call(["unshare", "--net", "--uts", "--pid", "--kill-child", "--mount-proc", sys.executable, *sys.argv],
                               env=os.environ | {"MESETA_SLURM_LAB": "1"})
    records = dict(zip(seeds, record(seeds)))
    Path(RECORDS if flags.record else "build/slurm-records.json.xz").write_bytes(lzma.compress(json.dumps(records, indent=1).encode()))
    waits = [wait for seed, files in records.items() for wait in compare(str(seed), files)]
    print(verdict(waits))
    return 0 if holds(waits) else 1


if __name__ == "__main__":
    sys.exit(main())
