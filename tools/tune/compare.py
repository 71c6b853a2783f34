#!/usr/bin/env python3
"""Fail unless two programs give the same results, among them the digests, in each simulation of runs.py."""

import argparse
import difflib
import re
import sys
import tempfile
from pathlib import Path

from runs import SIMULATIONS, simulate

# `run` has a digest of all its events. `check` has none, but counts its events, faults and probes.
RESULT = re.compile(r'"(?:digest|events|kinds_fired|probes_hit)": [^,\n]+')


def results(program: Path, simulation: str) -> list[str]:
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
        found = RESULT.findall(simulate(program, simulation, Path(folder)))
    if not found:
        sys.exit(f"tune: '{program} {simulation}' has printed no result")
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("untuned", type=Path)
    parser.add_argument("tuned", type=Path)
    flags = parser.parse_args()
    for simulation in SIMULATIONS:
        untuned, tuned = (results(program.resolve(), simulation) for program in (flags.untuned, flags.tuned))
        if untuned != tuned:
            lines = difflib.unified_diff(untuned, tuned, str(flags.untuned), str(flags.tuned), lineterm="")
            sys.exit("\n".join([f"tune: the results of '{simulation}' differ", *lines]))
    print(f"tune: the same results in {len(SIMULATIONS)} simulations")


if __name__ == "__main__":
    main()
