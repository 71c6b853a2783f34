#!/usr/bin/env python3
"""clang_format: formats the new lines of all C++ files (new_lines.py), or checks their format. Exit status 1 if the check fails."""

import argparse
import concurrent.futures
import subprocess
import sys

sys.dont_write_bytecode = True
from new_lines import ROOT, new_lines  # noqa: E402  (found beside this file)


def run_formatter(file: str, lines: list[range], flags: list[str]) -> bool:
    """Returns true if clang-format succeeds. Beside a deletion it formats the line before the gap."""
    ranges = [f"--lines={max(part.start, 1)}:{max(part.start, part.stop - 1, 1)}" for part in lines]
    return subprocess.run(["clang-format-22", *flags, *ranges, file], cwd=ROOT, check=False).returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="change no file, and print each wrongly formatted line")
    parser.add_argument("--jobs", type=int, default=1, help="files at once (1)")
    options = parser.parse_args()
    flags = ["--dry-run", "-Werror"] if options.check else ["-i"]
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        passed = list(pool.map(lambda item: run_formatter(item[0], item[1], flags), new_lines().items()))
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
