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
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from comparison import MESETA, PARTITION_RECORDS, RECORDS, Files, judge
from lab import Accounting, Cluster
from workload import TwoPartitions, Workload

SEEDS_MAX = 24
PARTITIONS = "partitions"  # The name of the workload with two partitions.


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


def save(records: dict[str, Files], file: str) -> None:
    Path(file).write_bytes(lzma.compress(json.dumps(records, indent=1).encode()))


def record(workloads: dict[str, Workload]) -> dict[str, Files]:
    commands = commands_in("docs/planning/slurm.md", "sacct ")
    with tempfile.TemporaryDirectory(prefix="meseta-slurm-", ignore_cleanup_errors=True) as folder:
        os.chmod(folder, 0o755)  # Jobs run as other users.
        accounting = Accounting(Path(folder) / "accounting")
        clusters, runs = [], []
        with ThreadPoolExecutor(len(workloads)) as threads:
            for number, workload in enumerate(workloads.values()):
                clusters.append(Cluster(accounting, number, workload))
                runs.append(threads.submit(clusters[-1].record, commands))
                time.sleep(12)  # Waves of all clusters at once would overload a small machine.
        records = {seed: {name: text.replace(folder, "/lab") for name, text in run.result().items()} for seed, run in zip(workloads, runs)}
        save(records, "build/slurm-records.json.xz")  # First, so that a failure does not lose them.
        if len(clusters) > 1:  # The cluster with two partitions comes last, and is too small for the sweep.
            check_sweep(clusters[0])
    return records


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", help=f"number of random workloads, or seeds such as 7..9; at most {SEEDS_MAX}. "
                                      "The workload with two partitions always runs")
    parser.add_argument("--record", action="store_true", help=f"replace {PARTITION_RECORDS} and, with seeds, {RECORDS}")
    flags = parser.parse_args()
    given = re.fullmatch(r"(?:(\d+)\.\.)?(\d+)", flags.seeds)
    seeds = range(int(given[1] or 1), int(given[2]) + 1) if given else range(0)
    if flags.seeds != "0" and not 0 < len(seeds) <= SEEDS_MAX:
        parser.error(f"seeds is '{flags.seeds}'; expected 0 to {SEEDS_MAX} of them")
    if "MESETA_SLURM_LAB" not in os.environ:
        reaper = ["bash", "-c", '"$@"; exit', "-"]  # Each job leaves an orphan to the first process.
        return subprocess.call(["unshare", "--net", "--uts", "--pid", "--kill-child", "--mount-proc", *reaper, sys.executable, *sys.argv],
                               env=os.environ | {"MESETA_SLURM_LAB": "1"})
    records = record({str(seed): Workload(seed) for seed in seeds} | {PARTITIONS: TwoPartitions()})
    if flags.record:
        save({PARTITIONS: records[PARTITIONS]}, PARTITION_RECORDS)
    if flags.record and seeds:
        save({str(seed): records[str(seed)] for seed in seeds}, RECORDS)
    holds, report = judge(records)
    print(report)
    return 0 if holds else 1


if __name__ == "__main__":
    sys.exit(main())
