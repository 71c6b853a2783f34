"""The runs with which the tuned program is trained. A simulation's results must also be those of the untuned program.

Code that no run reaches is optimised for size.
"""

import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Cluster:
    """A master on loopback, with a framework whose tasks end at once, and a reader of its pages."""
    framework: str  # {port} is the master's, and {load} is the program of bench/daemon.
    agent: bool  # Whether a real agent runs the tasks.


SMALL_C2M = "run scenarios/c2m.yaml --set cluster.agent.count=610 --set frameworks.batch.count=100 --set goals=[]"
SMALL_FAILOVER = ("run scenarios/failover-40k.yaml --set cluster.agent.count=800 --set frameworks.service.count=2 "
                  "--set frameworks.history.count=2 --set frameworks.launching.count=1 --set goals=[]")

# Each is a line of arguments for meseta, which runs in the repository's root.
SIMULATIONS = [
    SMALL_C2M,
    SMALL_C2M + " --set detail=placement",
    SMALL_FAILOVER,
    "run bench/simulator/arrivals.yaml",
    "run bench/simulator/arrivals.yaml --set detail=placement",
    "run scenarios/quickstart.yaml",
    "run scenarios/openb.yaml",
    "run scenarios/openb-tight.yaml --set detail=full",
    "run scenarios/gpu-fragmentation.yaml",
    "run scenarios/policy-shootout.yaml",
    "run scenarios/noisy-neighbour.yaml",
    "run scenarios/lending.yaml",
    "run scenarios/rules.yaml",
    "run scenarios/swf.yaml --set detail=full",
    "run scenarios/swf.yaml",
    "check scenarios/swarm.yaml --seeds 1..100",
    "check scenarios/swarm-tiny.yaml --seeds 1..400",
    "check scenarios/preemption-swarm.yaml --seeds 1..30",
    "check scenarios/services.yaml --seeds 1..50",
]

CLUSTERS = [
    Cluster("{load} --port {port} --agents 50 --tasks 30000", agent=False),
    Cluster("{load} --port {port} --agents 0 --tasks 1000", agent=True),
    Cluster("python3 docs/examples/python/batch.py --master 127.0.0.1:{port} 600 true", agent=True),  # JSON
]

PAGES = ["state", "state-summary", "tasks", "slaves", "frameworks", "roles", "metrics/snapshot", "metrics"]

SECONDS_MAX = 900  # The time limit of one run.


def environment() -> dict[str, str]:
    """Without the variables that set flags, or that lead to another cluster."""
    return {name: value for name, value in os.environ.items() if not name.startswith(("MESETA_", "MESOS_"))}


def simulate(program: Path, simulation: str, folder: Path) -> str:
    """Its results, as JSON."""
    command = [str(program), *simulation.split(), "--json"]
    if command[1] == "check":
        command += ["--jobs", "1", "--out", str(folder)]
    done = subprocess.run(command, cwd=ROOT, env=environment(), capture_output=True, text=True, timeout=SECONDS_MAX, check=False)
    if done.returncode not in (0, 1):  # 1 is a missed goal, which may be one of wall time.
        sys.exit(f"tune: '{' '.join(command)}' has ended with status {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout
