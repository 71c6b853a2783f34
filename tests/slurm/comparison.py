"""The mean wait of each account in a real Slurm, beside that of its replay."""

import json
import os
import re
import statistics
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

MESETA = os.path.abspath(os.environ.get("MESETA", "build/meseta"))
RECORDS = "tests/slurm/records.json.xz"
PARTITION_RECORDS = "tests/slurm/partition_records.json.xz"
Files = dict[str, str]


@dataclass
class Wait:
    seed: str
    account: str
    recorded: float
    simulated: float
    interval: int  # The interval of backfilling.

    def error(self) -> float:
        return self.simulated / max(self.recorded, 1) - 1

    def close(self) -> bool:
        return abs(self.simulated - self.recorded) <= max(0.15 * self.recorded, self.interval)


def compare(seed: str, files: Files) -> list[Wait]:
    interval = int(re.findall(r"bf_interval=(\d+)", files["nodes.txt"])[0])
    with tempfile.TemporaryDirectory(prefix="meseta-replay-") as folder:
        for name, text in files.items():
            Path(folder, name).write_text(text, encoding="utf-8")
        for command in (["scenario", "from", *files], ["run", "cluster.yaml", "--json"]):
            done = subprocess.run([MESETA, *command], cwd=folder, capture_output=True, text=True, check=False)
            if done.returncode != 0:
                raise RuntimeError(f"seed {seed}: {done.stderr}")
    return [Wait(seed, one["name"], one["recorded_mean_ms"] / 1000, one["simulated_mean_ms"] / 1000, interval)
            for one in json.loads(done.stdout)["accounts"]]


def tally(waits: list[Wait]) -> str:
    return (f"{sum(wait.close() for wait in waits)} of {len(waits)} accounts are within 15 % or one bf_interval, "
            f"and {sum(abs(wait.error()) <= 0.15 for wait in waits)} within 15 %. "
            f"The median error is {statistics.median(abs(wait.error()) for wait in waits):.1%}.")


def judge(records: dict[str, Files]) -> tuple[bool, str]:
    """Whether each account is close, and a report. A replay without the policy shows how much the workloads ask."""
    waits = [wait for seed, files in records.items() for wait in compare(seed, files)]
    plain = [wait for seed, files in records.items() for wait in compare(seed, {name: files[name] for name in ("jobs.txt", "nodes.txt")})]
    rows = [f"{one.seed:>4}  {one.account:8}{one.recorded:8.1f}s{one.simulated:9.1f}s{one.error():+7.0%}"
            + ("" if one.close() else "  too far") for one in waits]
    report = ["seed  account  recorded simulated  error", *rows, tally(waits), f"Without the policy, {tally(plain)}"]
    return all(wait.close() for wait in waits), "\n".join(report)
