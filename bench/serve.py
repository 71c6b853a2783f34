#!/usr/bin/env python3
"""Measure `meseta serve`: its start, its memory and its tasks per second beside a real master. Then time `meseta check` of the example.

The load is that of bench/daemon: tasks of one CPU that end at once. The real master has remote agents that start no processes.
"""

import argparse
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from cluster import MESETA, Daemon  # noqa: E402
from served import Served  # noqa: E402

FEW_AGENTS = 50
READERS = 4


def serve(agents: int, cpus: int) -> contextlib.closing[Served]:
    return contextlib.closing(Served(f"""
name: bench
cluster: [{{name: rack, count: {agents}, resources: "cpus:{cpus};mem:16384"}}]
external: {{tasks: [{{start: 0s, duration: 0s}}]}}
"""))


def peak_megabytes(server: Served) -> float:
    assert server.process
    status = Path(f"/proc/{server.process.pid}/status").read_text(encoding="utf-8")
    return int(status.split("VmHWM:")[1].split()[0]) * 1024 / 1e6


def state(port: int) -> bytes:
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/state", timeout=120) as answer:
        return bytes(answer.read())


def rate(port: int, flags: argparse.Namespace, remote_agents: int = 0) -> float:
    command = [flags.load, "--port", str(port), "--tasks", str(flags.tasks), "--agents", str(remote_agents)]
    return float(subprocess.check_output(command, text=True).split()[-2])


def load_with_readers(port: int, flags: argparse.Namespace) -> None:
    with ThreadPoolExecutor(READERS + 1) as threads:
        load = threads.submit(rate, port, flags)
        while not load.done():
            list(threads.map(state, [port] * READERS))
            time.sleep(1)
        load.result()


def one_round(flags: argparse.Namespace) -> dict[str, float]:
    rows = {}
    begun = time.monotonic()
    with serve(flags.agents, cpus=4) as large:
        first = state(large.port)
        rows["ms from the start to a whole /state (target 3000)"] = (time.monotonic() - begun) * 1000
        if len(json.loads(first)["slaves"]) != flags.agents:
            sys.exit("the first answer does not have all agents")
        rows["peak MB until then"] = peak_megabytes(large)
        large_rate = rate(large.port, flags)
        load_with_readers(large.port, flags)
        rows[f"peak MB with tasks and {READERS} readers of /state (target 500)"] = peak_megabytes(large)
    rows[f"tasks/s, served, {flags.agents} agents of 4 CPUs"] = large_rate
    with serve(FEW_AGENTS, cpus=40) as small:
        rows[f"tasks/s, served, {FEW_AGENTS} agents of 40 CPUs"] = rate(small.port, flags)
    # The second has the CPUs of the large cluster, and so as many tasks at once.
    for agents in (FEW_AGENTS, max(1, flags.agents // 10)):
        with contextlib.closing(Daemon("master")) as real:
            rows[f"tasks/s, real master, {agents} agents of 40 CPUs"] = rate(real.port, flags, agents)
    return rows


def time_check(example: str, seeds: int, statuses: tuple[int, ...]) -> None:
    command = [os.path.abspath(MESETA), "check", str(ROOT / "scenarios/examples/external.yaml"), "--seeds", f"1..{seeds}",
               "--", sys.executable, str(ROOT / "docs/examples/python" / example), "{master}"]
    begun = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:  # A failure is written to the current folder.
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode not in statuses:
        sys.exit(done.stdout + done.stderr)
    print(f"check of {example}, {seeds} seeds: status {done.returncode} after {time.monotonic() - begun:.0f} s (target 120 for 50 seeds)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--agents", type=int, default=10_000, help="agents of the large cluster")
    parser.add_argument("--tasks", type=int, default=100_000, help="tasks of each run")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each cluster")
    parser.add_argument("--seeds", type=int, default=50, help="seeds of `meseta check`; 0 leaves it out")
    parser.add_argument("--load", default=str(ROOT / "build/bench/daemon"), help="the program of bench/daemon")
    flags = parser.parse_args()
    if not all(1 <= number <= 10_000_000 for number in (flags.agents, flags.tasks, flags.rounds, flags.seeds or 1)):
        parser.error("expected numbers from 1 to 10000000")
    rounds = [one_round(flags) for _ in range(flags.rounds)]
    print(f"{flags.agents} agents, {flags.tasks} tasks, medians of {flags.rounds} rounds")
    for row in rounds[0]:
        values = [rows[row] for rows in rounds]
        print(f"{row:58} {statistics.median(values):7.0f} ({min(values):.0f} to {max(values):.0f})", flush=True)
    if flags.seeds:
        time_check("workers_repaired.py", flags.seeds, (0,))
        time_check("workers.py", flags.seeds, (0, 1, 3))


if __name__ == "__main__":
    main()
