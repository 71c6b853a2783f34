#!/usr/bin/env python3
"""Measure `meseta scenario from` on the state of a large cluster, and the commands that read its result."""

import argparse
import hashlib
import os
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(what: str, folder: Path, command: list[str]) -> str:
    before, began = cpu_seconds(), time.monotonic()
    out = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=True).stdout
    print(f"{what:<20} {time.monotonic() - began:6.2f} s, {cpu_seconds() - before:6.2f} s of CPU")
    return out


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--racks", type=int, default=1000, help="racks of 10 agents; default: 1000")
    parser.add_argument("--teams", type=int, default=40, help="teams with 5 frameworks each; default: 40")
    parser.add_argument("--run", action="store_true", help="also simulate the cluster")
    arguments = parser.parse_args()
    meseta = os.path.abspath(os.environ.get("MESETA", ROOT / "build/meseta"))
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        with open(folder / "state.json", "wb") as state:
            subprocess.run([sys.executable, ROOT / "tools/example_cluster.py", f"--racks={arguments.racks}",
                            f"--teams={arguments.teams}", "--split=2"], stdout=state, check=True)
        print(measure("scenario from", folder, [meseta, "scenario", "from", "state.json"]), end="")
        measure("plan fit", folder, [meseta, "plan", "fit", "cluster.yaml", "--task", "cpus:2;mem:8192"])
        if arguments.run:
            measure("run", folder, [meseta, "run", "cluster.yaml"])
        written = (folder / "cluster.yaml").read_bytes() + (folder / "cluster-tasks.csv").read_bytes()
        print(f"digest {hashlib.sha256(written).hexdigest()[:16]}, load {os.getloadavg()[0]:.1f}")


if __name__ == "__main__":
    main()
