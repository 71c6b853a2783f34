#!/usr/bin/env python3
"""Compare the highest rate of tasks of a real master with that of a simulated one.

One framework fills every offer with tasks that end at once. `meseta calibrate` measures no such load: here all
types of messages are mixed, the agents are real ones without processes, and each waits for its acknowledgements.

The master shares this computer with its load. If it is not busy all the time, the rate at which it would be is the
number of tasks divided by the processor time of its deciding thread.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]

# As in bench/daemon/far_agents.cpp and framework.cpp.
SCENARIO = """name: saturation
cluster: [{{name: agent, count: {agents}, resources: "cpus:40;mem:1024"}}]
network: {{latency: 50us}}
frameworks:
  - name: bench
    offers: all
    refuse_seconds: 0s
    batch: {{tasks: {tasks}, task: {{resources: "cpus:1"}}, duration: 1us}}
"""


def spent(pid: int) -> float:
    return int(Path(f"/proc/{pid}/task/{pid}/schedstat").read_text(encoding="utf-8").split()[0]) / 1e9


def run_real(flags: argparse.Namespace, agents: int, folder: Path) -> tuple[float, float]:
    """The wall time of the tasks, and the processor time of the master's deciding thread."""
    command = [flags.meseta, "master", "--ip=127.0.0.1", "--port=0", f"--work-dir={folder}/master-{agents}"]
    plain: dict[str, str] = {}  # Variables could set its flags.
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, env=plain) as master:
        try:
            assert master.stdout is not None
            port = re.search(r"127\.0\.0\.1:(\d+)", master.stdout.readline())
            if port is None:
                sys.exit("saturation.py: the master did not start")
            command = [flags.load, "--port", port[1], "--agents", str(agents), "--tasks", str(flags.tasks)]
            with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as load:
                assert load.stdout is not None
                load.stdout.readline()  # The agents have registered.
                wall, processor = time.monotonic(), spent(master.pid)
                if not load.stdout.readline():
                    sys.exit("saturation.py: the load has failed")
                return time.monotonic() - wall, spent(master.pid) - processor
        finally:
            master.terminate()


def simulate(flags: argparse.Namespace, agents: int, folder: Path, profile: str) -> float:
    path = folder / "saturation.yaml"
    path.write_text(SCENARIO.format(agents=agents, tasks=flags.tasks), encoding="utf-8")
    printed = subprocess.check_output([flags.meseta, "run", path, "--json", f"--set=costs.profile={profile}"],
                                      stderr=subprocess.DEVNULL)
    return float(json.loads(printed)["sim_seconds"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--meseta", type=Path, default=ROOT / "build/meseta", help="default: build/meseta")
    parser.add_argument("--load", type=Path, default=ROOT / "build/bench/daemon", help="default: build/bench/daemon")
    parser.add_argument("--profile", help="default, or a file; default: a new one of `meseta calibrate`")
    parser.add_argument("--agents", type=int, nargs="+", default=[50, 500, 2000], help="default: 50 500 2000")
    parser.add_argument("--tasks", type=int, default=200_000, help="default: 200000")
    flags = parser.parse_args()
    for program in (flags.meseta, flags.load):
        if not program.exists():
            sys.exit(f"saturation.py: there is no {program}; build the targets meseta and bench_daemon")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        profile = flags.profile or str(folder / "costs.yaml")
        if not flags.profile:
            subprocess.run([flags.meseta, "calibrate", "--out", profile], check=True, stdout=subprocess.DEVNULL)
        print(f"{flags.tasks:,} tasks; rates in tasks a second")
        print("agents      real  master busy  real if busy   simulated  to real if busy  without a profile")
        for agents in flags.agents:
            wall, processor = run_real(flags, agents, folder)
            simulated, free = (simulate(flags, agents, folder, one) for one in (profile, "none"))
            print(f"{agents:6,} {flags.tasks / wall:9,.0f} {processor / wall:12.0%} {flags.tasks / processor:13,.0f} "
                  f"{flags.tasks / simulated:11,.0f} {processor / simulated:16.2f} {flags.tasks / free:18,.0f}", flush=True)


if __name__ == "__main__":
    main()
