#!/usr/bin/env python3
"""Measure `meseta plan`: fit and drain on a large recorded cluster, and compact on the openb trace."""

import argparse
import hashlib
import os
import random
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RACK = 40
FRAMEWORKS = 20
MACHINES = [(64, 262144, 0), (48, 196608, 0), (96, 393216, 0), (64, 524288, 0), (96, 786432, 8)]


def write_cluster(folder: Path, agents: int, tasks: int) -> Path:
    """Racks of five kinds, with ports, quotas, reservations and cards. The tasks have thousands of shapes."""
    choose = random.Random(1)
    lines = ["name: large", "duration: 10m", "cluster:"]
    free: list[list[int]] = []
    for rack, first in enumerate(range(0, agents, RACK)):
        cpus, mem, cards = MACHINES[rack % len(MACHINES)]
        count = min(RACK, agents - first)
        more = f";gpus:{cards}" if cards else ";cpus(role-0):8;mem(role-0):16384" if rack % 10 == 0 else ""
        names = ", ".join(f"host-{first + i}.example.org" for i in range(count))
        lines.append(f'  - {{name: rack-{rack}, count: {count}, domain: eu/zone-{rack % 3}/rack-{rack}, names: [{names}],'
                     f' resources: "cpus:{cpus};mem:{mem};disk:900000;ports:[31000-32000]{more}"}}')
        free += [[cpus * 1000, mem, cards] for _ in range(count)]
    lines += ["policy:", "  quotas:", f'    - {{role: role-1, guarantees: "cpus:{agents * 3}"}}',
              f'    - {{role: role-2, limits: "cpus:{agents * 20}"}}', "traces: [{format: tasks, jobs: tasks.csv}]", "frameworks:"]
    lines += [f"  - {{name: f{i}, role: role-{i}, trace: {{select: {{framework: f{i}}}}}}}" for i in range(FRAMEWORKS)]
    rows = ["name,framework,agent,cpus,mem,disk,cards,card_milli"]
    while len(rows) <= tasks:
        agent = choose.randrange(agents)
        needs = [choose.choice((250, 500, 1000, 2000, 4000, 8000)), 256 * choose.randint(1, 64),
                 int(free[agent][2] > 0 and choose.random() < 0.25)]
        if all(need <= left for need, left in zip(needs, free[agent])):
            free[agent] = [left - need for need, left in zip(needs, free[agent])]
            rows.append(f"task-{len(rows)},f{choose.randrange(FRAMEWORKS)},host-{agent}.example.org,{needs[0] / 1000},{needs[1]},"
                        f"1000,{needs[2]},{choose.choice((500, 1000))}")
    (folder / "tasks.csv").write_text("\n".join(rows) + "\n")
    (folder / "large.yaml").write_text("\n".join(lines) + "\n")
    return folder / "large.yaml"


def measure(name: str, command: list[str]) -> None:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    began = time.monotonic()
    ran = subprocess.run(command, capture_output=True, text=True, check=False)
    wall = time.monotonic() - began
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if ran.returncode not in (0, 1):
        sys.exit(f"questions.py: '{' '.join(command)}' has failed: {ran.stderr}")
    cpu = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    digest = hashlib.sha256(ran.stdout.encode()).hexdigest()[:8]
    print(f"{name:<24} {wall:7.2f} {cpu:7.2f}  {digest}  {ran.stdout.splitlines()[0]}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default=str(ROOT / "build/meseta"), help="Default: build/meseta.")
    parser.add_argument("--traces", metavar="DIR", help="Folder of the openb trace. Default: the sample in scenarios/traces.")
    parser.add_argument("--tiny", action="store_true", help="Use 400 agents instead of 10,000.")
    parser.add_argument("--only", default="", metavar="TEXT", help="Measure only the rows whose names have this text.")
    options = parser.parse_args()
    agents = 400 if options.tiny else 10_000
    traces = ["--set", "detail=full"] + (["--set", f"traces.dir={options.traces}"] if options.traces else [])
    print(f"{agents:,} agents, {20 * agents:,} tasks; load {os.getloadavg()[0]:.1f}\n{'':<24} {'wall s':>7} {'CPU s':>7}  digest    answer")
    with tempfile.TemporaryDirectory() as folder:
        large = str(write_cluster(Path(folder), agents, 20 * agents))
        fit = ["fit", large, "--task", "cpus:4;mem:16384", "--failure-domain"]
        rows = {"fit, any rack": [*fit, "domain"], "fit, any zone": [*fit, "zone"], "fit, any agent": [*fit, "agent"],
                "drain a rack": ["drain", large, "--agents", "rack-1"], "drain a zone": ["drain", large, "--domain", "eu/zone-1"],
                "compact openb": ["compact", str(ROOT / "scenarios/openb.yaml"), *traces],
                "compact openb-packed": ["compact", str(ROOT / "scenarios/openb-packed.yaml"), *traces],
                "compact recorded": ["compact", large]}
        for name, arguments in rows.items():
            if options.only in name:
                measure(name, [options.program, "plan", *arguments])


if __name__ == "__main__":
    main()
