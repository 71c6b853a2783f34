#!/usr/bin/env python3
"""Measure `meseta plan buy` for the scenario of docs/planning/buying.md, with more and more machines."""

import argparse
import json
import os
import re
import subprocess
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GUIDE_MACHINES = 40


def multiplied_scenario(factor: float) -> str:
    """Returns the scenario of the guide with so many times the machines, the free places and the load."""
    text = (ROOT / "docs/planning/buying.md").read_text(encoding="utf-8").split("```yaml\n")[1].split("```")[0]
    text = re.sub(r"\b(count|instances|tasks|rack-\w): (\d+)", lambda found: f"{found[1]}: {round(int(found[2]) * factor)}", text)
    return re.sub(r"poisson: (\d+)s", lambda found: f"poisson: {round(int(found[1]) * 1000 / factor)}ms", text)


def timed(command: list[str]) -> tuple[float, str]:
    """Returns the seconds that the command took, and its output. Its progress goes to the terminal."""
    began = time.monotonic()
    output = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
    return time.monotonic() - began, output


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default=str(ROOT / "build/meseta"), help="Default: build/meseta.")
    parser.add_argument("--machines", type=int, nargs="+", default=[40, 400, 4000], help="Sizes of the cluster. Default: 40 400 4000.")
    parser.add_argument("--seeds", default="1..20", help="Default: 1..20.")
    options = parser.parse_args()
    print(f"two processes; load {os.getloadavg()[0]:.1f}\nmachines  seconds  in full detail  mixes  above the assumed bound  answer")
    with tempfile.TemporaryDirectory() as folder:
        for machines in options.machines:
            path = Path(folder) / "next-year.yaml"
            path.write_text(multiplied_scenario(machines / GUIDE_MACHINES), encoding="utf-8")
            command = [options.program, "plan", "buy", str(path), "--growth", "50%", "--seeds", options.seeds, "--jobs", "2", "--json"]
            seconds, output = timed(command)
            answer = json.loads(output)
            full = f"{timed([*command, '--set', 'detail=full'])[0]:.1f}" if machines <= GUIDE_MACHINES else "-"
            gap = 1 - answer["assumed_bound"] / answer["cost"] if answer["cost"] else 0
            print(f"{machines:8,} {seconds:8.1f} {full:>15} {len(answer['tried']):6} {gap:24.1%}  {answer['answer']}", flush=True)


if __name__ == "__main__":
    main()
