"""Scenarios for the tests of reports, and a run of one with --out."""

import csv
import json
import re
from pathlib import Path
from typing import Any

from cluster import meseta

# Tasks wait for CPUs and for cards, and an agent is lost for a while.
BUSY = """name: busy
duration: 30m
cluster:
  - {name: cpu, count: 4, resources: "cpus:8;mem:16384"}
  - {name: gpu, count: 2, resources: "cpus:8;mem:32768;gpus:2"}
frameworks:
  - name: small
    role: lab
    batch: {tasks: 400, task: {resources: "cpus:0.5;mem:2048", cards: 1, card_milli: 300}, arrivals: {poisson: 5s},
            duration: {exponential: {mean: 50s}}}
  - name: large
    role: lab
    batch: {tasks: 150, task: {resources: "cpus:3;mem:1024"}, arrivals: {poisson: 10s}, duration: {exponential: {mean: 100s}}}
  - name: web
    role: shop
    service: {instances: 6, task: {resources: "cpus:1;mem:512"}}
  - name: giant
    role: idle
    batch: {tasks: 2, task: {resources: "cpus:12;mem:1024"}, duration: 1s}
faults:
  - {at: 10m, kind: lose, agents: cpu-0001, for: 5m}
goals:
  - violations == 0
  - waiting.p99 < 1ms
"""

# One agent runs one task after the other, each for 10 s. The run has no fixed duration.
SERIAL = """name: serial
cluster:
  - {name: only, count: 1, resources: "cpus:4;mem:1000"}
frameworks:
  - name: batch
    offers: on_demand
    batch: {tasks: 3, task: {resources: "cpus:3;mem:500"}, duration: 10s}
"""


def two_jobs(folder: Path) -> str:
    """A scenario in which a job of all 8 CPUs waits for one of a single CPU. Each runs for 100 s, and asks for 300 s."""
    (folder / "two.swf").write_text("".join(f"{job} 0 -1 100 {cpus} -1 -1 {cpus} 300 -1 1{' -1' * 7}\n" for job, cpus in ((1, 1), (2, 8))))
    return f"""name: two
cluster: [{{name: node, count: 4, resources: "cpus:2;mem:4096"}}]
traces: [{{format: swf, dir: "{folder}", jobs: two.swf}}]
frameworks: [{{name: hpc, trace: {{}}}}]
"""


def page_of(out: Path) -> Any:
    """The texts and figures of the report in this folder."""
    data, = re.findall(r'id="data">(.*?)</script>', (out / "report.html").read_text(encoding="utf-8"))
    return json.loads(data)["page"]


class Run:
    def __init__(self, folder: Path, scenario: str, *flags: str | Path) -> None:
        folder.mkdir(exist_ok=True)
        self.scenario, self.out = folder / "scenario.yaml", folder / "out"
        self.scenario.write_text(scenario, encoding="utf-8")
        ran = meseta("run", self.scenario, "--out", self.out, *flags)
        assert ran.returncode in (0, 1), ran.stderr
        self.summary: dict[str, Any] = json.loads((self.out / "summary.json").read_text(encoding="utf-8"))
        self.page = self.out / "report.html"

    def jobs(self, name: str = "jobs.csv") -> list[dict[str, str]]:
        """With the entries of `metadata` as columns."""
        with open(self.out / name, encoding="utf-8", newline="") as file:
            return [{**row, **dict(entry.split("=", 1) for entry in row["metadata"].split(";"))} for row in csv.DictReader(file)]
