#!/usr/bin/env python3
"""Measure tasks per second through the v0 protocol and through libmesos in a JVM, beside v1 with protobuf.

The clients take turns, each with a new daemon. bench/README.md has the method.
"""

import argparse
import os
import statistics
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

import jvm  # noqa: E402

# The rows that a run of each client gives.
ROWS = {"v1": ["v1 with protobuf"], "classic": ["v0, classic messages"], "calls": ["v0, mesos.scheduler.Call"],
        "jvm": ["libmesos, new JVM", "libmesos, warm JVM"]}


def seconds(client: str, flags: argparse.Namespace, classpath: str) -> list[float]:
    command = [flags.load, "--protocols", "--tasks", str(flags.tasks), "--agents", str(flags.agents)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as daemon:
        assert daemon.stdout
        port = daemon.stdout.readline().strip()
        if client == "jvm":
            said = subprocess.check_output([jvm.JAVA, "-cp", classpath, "TaskLoad", port, str(flags.tasks)],
                                           env=jvm.environment(), text=True)
        else:
            said = daemon.communicate(client)[0]
    if daemon.returncode != 0:
        sys.exit(f"{client}: the load has failed")
    return [float(word) for word in said.split()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--tasks", type=int, default=100_000, help="tasks of each run")
    parser.add_argument("--agents", type=int, default=50, help="agents with 40 CPUs each")
    parser.add_argument("--rounds", type=int, default=5, help="runs of each client")
    parser.add_argument("--load", default=str(ROOT / "build/bench/daemon"), help="the program of bench/daemon")
    flags = parser.parse_args()
    if not all(1 <= number <= 10_000_000 for number in (flags.tasks, flags.agents, flags.rounds)):
        parser.error("expected numbers from 1 to 10000000")
    clients = [client for client in ROWS if client != "jvm" or not jvm.missing()]
    rates: dict[str, list[float]] = {}
    classpath = jvm.compile_java(ROOT / "bench/daemon/TaskLoad.java") if "jvm" in clients else ""
    for client in clients * flags.rounds:
        for row, took in zip(ROWS[client], seconds(client, flags, classpath), strict=True):
            rates.setdefault(row, []).append(flags.tasks / took)
    print(f"{flags.tasks} tasks on {flags.agents} agents, medians of {flags.rounds} rounds")
    for row, values in rates.items():
        ratio = statistics.median(value / v1 for value, v1 in zip(values, rates[ROWS["v1"][0]]))
        print(f"{row:26} {statistics.median(values):7.0f} tasks/s ({min(values):.0f} to {max(values):.0f})   {ratio:.2f} of v1")
    if jvm.missing():
        print(f"libmesos is not measured: it {jvm.missing()}")


if __name__ == "__main__":
    main()
