#!/usr/bin/env python3
"""Run each command that users wait for at its usual size and at ten times that size, and report how its cost grows."""

import argparse
import contextlib
import hashlib
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from unoptimised import share_of_profile
from works import ROOT, WORKS, Place, Work


@dataclass
class Cost:
    seconds: float  # The processor time of the command and of its children.
    mebibytes: float
    answer: str  # The digest of a run, or a hash of another command's output.


class CommandFailed(Exception):
    def __init__(self, command: list[str], errors: str) -> None:
        super().__init__(f"'{' '.join(command)}' has failed: {errors.strip()}")
        self.program = command[0]


def run(command: list[str], folder: Path) -> Cost:
    # A child inherits the peak memory of its parent, so a small program measures it.
    ran = subprocess.run(["time", "--quiet", "--format", "%U %S %M", "--output", "cost", *command], cwd=folder, capture_output=True,
                         text=True, check=False)
    if ran.returncode not in (0, 1):
        raise CommandFailed(command, ran.stderr)
    user, system, kibibytes = map(float, (folder / "cost").read_text().split())
    answer = json.loads(ran.stdout)["digest"] if "--json" in command else hashlib.sha256(ran.stdout.encode()).hexdigest()
    return Cost(max(user + system, 0.01), kibibytes / 1024, answer[:8])


def median_cost(costs: list[Cost]) -> Cost:
    return Cost(statistics.median(one.seconds for one in costs), statistics.median(one.mebibytes for one in costs), costs[0].answer)


def unoptimised_share(command: list[str], folder: Path, work: Work, flags: argparse.Namespace) -> str:
    profile = (flags.profiles or folder).resolve() / f"{work.name}.perf"
    profile.parent.mkdir(parents=True, exist_ok=True)
    run(["perf", "record", "--quiet", "--event", "cpu-clock:u", "--freq", "500", "--output", str(profile), *command], folder)
    return f"{share_of_profile(profile, Path(command[0]).parent):.0%}"


def measure(work: Work, size: int, flags: argparse.Namespace, profiles: bool) -> tuple[list[Cost], str]:
    """Returns the cost for each program, and the share of the first one's time in unoptimised units. The programs take turns."""
    with contextlib.ExitStack() as stack:
        commands = []
        for program in [os.path.abspath(path) for path in (flags.program, flags.before) if path]:
            place = Place(program, Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="meseta-growth-"))), stack, flags.load)
            commands.append(([program, *work.prepare(place, size)], place.folder))
        rounds = [[run(command, folder) for command, folder in commands] for _ in range(flags.rounds)]
        costs = [median_cost(list(of_program)) for of_program in zip(*rounds, strict=True)]
        share = unoptimised_share(*commands[0], work, flags) if profiles else "-"
    return costs, share


def report(work: Work, flags: argparse.Namespace) -> None:
    size = max(work.usual // 5, 1) if flags.tiny else work.usual
    larger = size if flags.tiny else flags.size or 10 * size
    usual_costs, _ = measure(work, size, flags, False)
    larger_costs, share = measure(work, larger, flags, not flags.tiny and shutil.which("perf") is not None)
    for name, usual, large in zip((work.name, "  before"), usual_costs, larger_costs, strict=False):
        is_first = name == work.name
        last = share if is_first else f"{large.seconds / larger_costs[0].seconds:.1f} times as slow"
        print(f"{name:13}{f'{larger:,} {work.unit}' if is_first else '':>18}{usual.seconds:9.2f}{large.seconds:9.2f}"
              f"{large.seconds / usual.seconds:8.1f}{usual.mebibytes:7.0f}{large.mebibytes:7.0f}  {large.answer}  {last}", flush=True)


def report_with_or_without_before(work: Work, flags: argparse.Namespace) -> None:
    """An earlier program may lack a feature that the work needs. The work is then measured without that program."""
    try:
        report(work, flags)
    except CommandFailed as failure:
        if failure.program != os.path.abspath(flags.before or "") or failure.program == os.path.abspath(flags.program):
            raise
        report(work, argparse.Namespace(**{**vars(flags), "before": None}))
        print(f"  before: not measured, because {failure}", flush=True)


def main() -> None:
    names = [work.name for work in WORKS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="WORK", help=f"Default: {' '.join(names)}.")
    parser.add_argument("--program", default=os.environ.get("MESETA", str(ROOT / "build/meseta")), help="Default: build/meseta.")
    parser.add_argument("--before", metavar="PROGRAM", help="Another meseta, which takes turns with the first.")
    parser.add_argument("--load", type=Path, default=ROOT / "build/bench/daemon", help="The program of bench/daemon.")
    parser.add_argument("--size", type=int, help="The larger size. Default: ten times the usual size.")
    parser.add_argument("--rounds", type=int, choices=range(1, 10), default=1, metavar="N", help="Runs for a median, 1 to 9. Default: 1.")
    parser.add_argument("--profiles", type=Path, metavar="DIR", help="Folder that keeps the profiles of perf. Default: none.")
    parser.add_argument("--tiny", action="store_true", help="Run a fifth of the usual size twice, as a test.")
    flags = parser.parse_args()
    if flags.size is not None and (flags.size < 1 or len(flags.only) > 1):
        parser.error("--size: expected a positive number, and one work in --only")
    if shutil.which("time") is None:
        print("skipped: needs GNU time")
        return
    print(f"Processor time and peak memory at the usual size and at the larger size; load {os.getloadavg()[0]:.1f}")
    print(f"{'work':13}{'larger size':>18}{'seconds':>18}{'growth':>8}{'MiB':>14}  answer    unoptimised")
    for work in WORKS:
        if work.name in flags.only:
            report_with_or_without_before(work, flags)


if __name__ == "__main__":
    try:
        main()
    except CommandFailed as error:
        sys.exit(f"growth: {error}")
