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
Files = dict[str, str]


@dataclass
class Wait:
    seed: str
    account: str
    recorded: float
    simulated: float
    interval: int  # Of backfilling.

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


def holds(waits: list[Wait]) -> bool:
    """Which of two jobs ends first within a second can change the rest of a schedule, so not each account can be close."""
    return sum(wait.close() for wait in waits) >= 0.8 * len(waits)


def verdict(waits: list[Wait]) -> str:
    rows = [f"{one.seed:>4}  {one.account:8}{one.recorded:8.1f}s{one.simulated:9.1f}s{one.error():+7.0%}"
            + ("" if one.close() else "  too far") for one in waits]
    return "\n".join(["seed  account  recorded simulated  error", *rows,
                      f"{sum(wait.close() for wait in waits)} of {len(waits)} accounts are within 15 % or one bf_interval. "
                      f"The median error is {statistics.median(abs(wait.error()) for wait in waits):.1%}."])
