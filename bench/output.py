#!/usr/bin/env python3
"""Measure what the times of lines add to the cost of a task's output.

bench/README.md has the method.
"""

import argparse
import os
import statistics
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
INIT = os.environ.get("MESETA", str(ROOT / "build/meseta")) + "-init"
LINES = "import os, time\nfor _ in range({count}):\n    os.write(1, b'x' * 99 + b'\\n')\n    {pause}"


def programs(scale: float) -> dict[str, list[str]]:
    def lines(count: int, pause: str) -> list[str]:
        return [sys.executable, "-ISc", LINES.format(count=int(count * scale), pause=pause)]

    return {"blocks without a pause": ["/bin/sh", "-c", f"yes | head -c {int(400e6 * scale)}"],
            "lines without a pause": lines(500_000, "pass"),
            "a line every 3 ms, each with a mark": lines(1000, "time.sleep(0.003)")}


def processor_ms(program: list[str], times: bool) -> float:
    """Returns the processor time of meseta-init and the program, which are started as init_protocol.hpp says."""
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
        names = {1: "stdout", 2: "stderr", 3: "report", 4: "lock", 5: "stdout_times", 6: "stderr_times"}
        files = [(os.POSIX_SPAWN_OPEN, number, f"{folder}/{name}", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
                 for number, name in names.items()]
        sizes = f"{1 << 30},{1 << 30}" + (",times" if times else "")
        init = os.posix_spawn(INIT, [INIT, folder, "-", f"3600@{folder}/lock", sizes, *program], os.environ, file_actions=files)
        usage = os.wait4(init, 0)[2]
        assert Path(folder, "status").read_text(encoding="utf-8") == "exited 0"
        assert (Path(folder, "stdout_times").stat().st_size > 0) == times
        return 1000 * (usage.ru_utime + usage.ru_stime)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=9)
    parser.add_argument("--scale", type=float, default=1, help="part of the full amount of output")
    flags = parser.parse_args()
    print(f"{'processor time in ms, medians':40}{'without':>9}{'with':>9}{'added':>9}")
    for what, program in programs(flags.scale).items():
        pairs = [(processor_ms(program, False), processor_ms(program, True)) for _ in range(flags.rounds)]
        plain, timed = (statistics.median(costs) for costs in zip(*pairs))
        print(f"{what:40}{plain:9.1f}{timed:9.1f}{statistics.median(b / a - 1 for a, b in pairs):9.0%}", flush=True)


if __name__ == "__main__":
    main()
