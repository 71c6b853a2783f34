"""Finds the share of a profile that was spent in the units which the build does not optimise (tools/cmake/MesetaJoin.cmake)."""

import functools
import subprocess
from pathlib import Path

SUFFIX = ".unoptimised"  # tools/cmake/cold_unit.sh gives it to the inline functions of these units.


@functools.cache
def functions_of_cold_units(build: Path) -> frozenset[str]:
    objects = [path for path in build.rglob("*_cold_[0-9]*.cpp.o") if not {"tests", "against"} & set(path.relative_to(build).parts)]
    listed = subprocess.run(["nm", "--defined-only", *objects], capture_output=True, text=True, check=True).stdout if objects else ""
    return frozenset(words[2] for words in map(str.split, listed.splitlines()) if len(words) == 3 and words[1] in "Tt")


def share_of_profile(profile: Path, build: Path) -> float:
    report = subprocess.run(["perf", "report", "--input", profile, "--stdio", "--no-demangle", "--fields", "sample,sym"],
                            capture_output=True, text=True, check=True).stdout
    rows = [(int(words[0]), words[2]) for words in map(str.split, report.splitlines()) if len(words) >= 3 and words[0].isdecimal()]
    cold = sum(samples for samples, name in rows if name.endswith(SUFFIX) or name in functions_of_cold_units(build))
    return cold / max(sum(samples for samples, _ in rows), 1)
