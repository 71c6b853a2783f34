#!/usr/bin/env python3
"""Measure what the large scenarios cost, beside the floor, the tuned program and an earlier program.

Each round runs everything once, one after another, so that a slow minute of the computer hits all rows alike.
"""

import argparse
import json
import os
import random
import re
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCENARIOS = {"c2m": "scenarios/c2m.yaml", "openb": "scenarios/openb.yaml", "arrivals": "bench/simulator/arrivals.yaml",
             "failover-40k": "scenarios/failover-40k.yaml", "wide": "bench/simulator/wide.yaml"}
NEED_FULL_DETAIL = {"failover-40k"}
TIERS = "free", "batch", "mid", "production", "monitoring"
PLACEMENT = "--set", "detail=placement"
TWO_FRAMEWORKS = "--set", "frameworks=[{name: a, trace: {}}, {name: b, trace: {}}]"
URGENT = ("--set", "policy={preemption: true, quotas: [{role: urgent, priority_max: 1}]}", "--set",
          "frameworks=[{name: a, trace: {}}, {name: urgent, role: urgent, priority: 1, offers: on_demand, "
          "batch: {tasks: 50, task: {resources: 'cpus:1'}, duration: 1m, arrivals: {within: 50h}}}]")
ON_DEMAND = re.compile(r"offers: on_demand, |^ *offers: on_demand.*\n", re.MULTILINE)


@dataclass
class Row:
    name: str
    command: list[str]
    seconds: list[float] = field(default_factory=list)
    mebibytes: float = 0
    offers: str = ""

    def run(self) -> None:
        with subprocess.Popen(self.command, stdout=subprocess.PIPE, text=True, cwd=ROOT) as process:
            assert process.stdout is not None
            printed = process.stdout.read()
            _, status, used = os.wait4(process.pid, 0)
        # Status 1 is a missed goal, which may be one of wall time.
        if os.waitstatus_to_exitcode(status) not in (0, 1):
            sys.exit(f"compare.py: '{' '.join(self.command)}' has failed")
        self.seconds.append(used.ru_utime + used.ru_stime)
        self.mebibytes = used.ru_maxrss / 1024
        if "--json" in self.command:
            self.offers = f"{json.loads(printed)['offers']['made']:,}"


def log_of_jobs(folder: Path, jobs: int, width: int) -> list[str]:
    """Writes jobs of 900 s, one every 1,000 s. Returns the flags with which wide.yaml replays them."""
    name = f"{jobs}x{width}.swf"
    rows = (f"{job + 1} {job * 1000} -1 900 {width} -1 -1 {width} -1 -1 1 1 1 -1 -1 -1 -1 -1\n" for job in range(jobs))
    (folder / name).write_text("".join(rows), encoding="utf-8")
    return ["--set", f"traces.dir={folder}", "--set", f"traces.jobs={name}"]


def day_of_a_cell(folder: Path) -> dict[str, object]:
    """12,000 machines and 4.5 million tasks. Most jobs have one task, a few have a thousand, and their lengths are log-normal."""
    draw = random.Random(1)
    with open(folder / "day.csv", "w", encoding="utf-8") as file:
        file.write("name,cpus,mem,framework,submit,duration,tasks\n")
        jobs = tasks = 0
        while tasks < 4_500_000:
            width = 1 if draw.random() < 0.7 else min(int(draw.paretovariate(0.9) * 5), 1000)
            jobs, tasks = jobs + 1, tasks + width
            file.write(f"j{jobs},{2 ** draw.randint(-2, 3)},{512 << draw.randint(0, 5)},{draw.choice(TIERS)},{draw.random() * 86400:.3f},"
                       f"{min(draw.lognormvariate(7, 1.5), 86400):.1f},{width}\n")
    return {"duration": "24h", "cluster": [{"name": "machine", "count": 12_000, "resources": "cpus:64;mem:262144"}],
            "traces": [{"format": "tasks", "jobs": "day.csv"}],
            "frameworks": [{"name": tier, "offers": "on_demand", "trace": {"select": {"framework": tier}}} for tier in TIERS]}


def idle_year(_: Path) -> dict[str, object]:
    return {"duration": "365d", "cluster": [{"name": "agent", "count": 1000, "resources": "cpus:16;mem:65536"}],
            "frameworks": [{"name": "web", "count": 10, "service": {"instances": 1000, "task": {"resources": "cpus:1;mem:1024"}}}]}


GENERATED = {"day": day_of_a_cell, "idle": idle_year}


def generated_rows(name: str, flags: argparse.Namespace, folder: Path) -> list[Row]:
    """With less detail, beside the full detail. That of the idle year would take minutes, so it has 30 days."""
    path = folder / f"{name}.yaml"
    path.write_text(json.dumps({"name": name, **GENERATED[name](folder)}), encoding="utf-8")
    label, shorter = (", 30 days", ["--set", "duration=30d"]) if name == "idle" else ("", [])
    own, other = ([str(program.resolve()), "run", str(path), "--json"] for program in (flags.meseta, flags.before or flags.meseta))
    rows = [Row(f"{name}, placement", [*own, *PLACEMENT]),
            Row(f"{name}{label}, full detail{', before' if flags.before else ''}", [*other, *shorter])]
    return rows + ([Row(f"{name}{label}, placement, before", [*other, *shorter, *PLACEMENT])] if flags.before else [])


def rows_of(name: str, flags: argparse.Namespace, folder: Path) -> list[Row]:
    """The scenario as it is, with all offers, and with less detail. An earlier program knows only the second."""
    if name in GENERATED:
        return generated_rows(name, flags, folder)
    path = ROOT / SCENARIOS[name]
    more = ["--json"] + (["--set", f"traces.dir={flags.traces.resolve()}"] if name == "openb" else [])
    if name == "wide":
        more += log_of_jobs(folder, 100, 1024)
    if name == "openb":
        whole = re.sub(r"(?m)^detail: .*\n", "", path.read_text(encoding="utf-8"))
        path = folder / "openb-full.yaml"
        path.write_text(whole, encoding="utf-8")
    plain = folder / f"plain-{path.name}"
    text, asks = ON_DEMAND.subn("", path.read_text(encoding="utf-8"))
    # The replacement has the same meaning, and an earlier program understands it.
    plain.write_text(text.replace("costs: {profile: none}", "costs: {receive: 0s}"), encoding="utf-8")
    programs = {"": flags.meseta} | ({", tuned": flags.tuned} if flags.tuned else {})
    files = ({"on demand": path} if asks else {}) | {"all offers": plain}
    rows = [Row(f"{name}, {offers}{kind}", [str(program.resolve()), "run", str(file), *more])
            for offers, file in files.items() for kind, program in programs.items()]
    if name not in NEED_FULL_DETAIL:
        rows += [Row(f"{name}, placement{kind}", [str(program.resolve()), "run", str(path), *more, *PLACEMENT])
                 for kind, program in programs.items()]
    if name == "wide":
        rows += [Row(f"50,000 jobs on {width:,}, placement", [str(flags.meseta.resolve()), "run", str(path), "--json", *PLACEMENT,
                                                             *log_of_jobs(folder, 50_000, width)]) for width in (1, 1000)]
        rows += [Row(f"2 frameworks, 1,000 jobs on {width:,}, {detail}",
                     [str(flags.meseta.resolve()), "run", str(path), "--json", "--set", f"detail={detail}", *TWO_FRAMEWORKS,
                      *log_of_jobs(folder, 500, width)]) for width, detail in ((1, "placement"), (500, "placement"), (500, "full"))]
        rows += [Row(f"200 jobs beside preemption, {detail}",
                     [str(flags.meseta.resolve()), "run", str(path), "--json", "--set", f"detail={detail}", *URGENT,
                      *log_of_jobs(folder, 200, 1024)]) for detail in ("placement", "full")]
    if flags.before:
        rows.append(Row(f"{name}, all offers, before", [str(flags.before.resolve()), "run", str(plain), *more]))
    return rows


def existing(text: str) -> Path:
    if not Path(text).exists():
        raise argparse.ArgumentTypeError(f"'{text}' does not exist")
    return Path(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", action="append", choices=[*SCENARIOS, *GENERATED],
                        help="Scenario to run; repeat it for more. Default: all.")
    parser.add_argument("--rounds", type=int, choices=range(1, 26), default=3, metavar="1..25", help="Default: 3.")
    parser.add_argument("--traces", type=existing, default=ROOT / "scenarios/traces", metavar="DIR",
                        help="Folder with the openb trace. Default: the small sample.")
    parser.add_argument("--meseta", type=existing, default=str(ROOT / "build/meseta"), metavar="FILE", help="Default: build/meseta.")
    parser.add_argument("--floor", type=existing, default=str(ROOT / "build/bench/floor"), metavar="FILE",
                        help="Default: build/bench/floor.")
    parser.add_argument("--tuned", type=existing, metavar="FILE",
                        help="The program of the packages, such as build/meseta-tuned after ./dev tune. Default: none.")
    parser.add_argument("--before", type=existing, metavar="FILE", help="Another build of meseta to compare with. Default: none.")
    flags = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        floor = Row("floor", [str(flags.floor.resolve())])
        rows = [floor] + [row for name in flags.only or [*SCENARIOS, *GENERATED] for row in rows_of(name, flags, Path(folder))]
        for _ in range(flags.rounds):
            for row in rows:
                row.run()
    print(f"{'':44}{'CPU s':>8}{'least':>8}{'most':>8}{'floors':>8}{'MiB':>8}{'offers':>14}")
    for row in rows:
        median = statistics.median(row.seconds)
        print(f"{row.name:44}{median:8.2f}{min(row.seconds):8.2f}{max(row.seconds):8.2f}"
              f"{median / statistics.median(floor.seconds):8.1f}{row.mebibytes:8.0f}{row.offers:>14}")


if __name__ == "__main__":
    main()
