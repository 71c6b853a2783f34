#!/usr/bin/env python3
"""clang_tidy: runs clang-tidy on the compiled units of a build.

    tools/lint/clang_tidy.py [--build DIR] [--jobs N] [--seconds N] [FILE...]

A unit joins many sources, so their common headers, which take most of the time, are checked once. With FILEs, each is checked
alone, which also shows that it includes what it needs; if many are in one unit, that unit is checked instead. For a header
its source is checked, or else the header alone. Exit status 1 if there are findings.
"""

import argparse
import concurrent.futures
import json
import os
import re
import shutil
import subprocess
import sys
import time

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
OWN = "/(engine|libs|backends|apps|bench|tests)/.*\\.[hc]pp$"
# Units include sources intentionally.
CHECKS = "-bugprone-suspicious-include"
# Tests are read more often than they run.
TEST_CHECKS = ",-performance-*"
# CMake's units that check whether a header compiles alone.
HEADER_ALONE = "_verify_interface_header_sets/"
# Removed from the commands, as a precompiled header would have to be built first.
PRECOMPILED = re.compile(r" -include-pch \S+")
# So many sources alone take about as long as their unit.
ALONE_MAX = 5


def units_of(build: str) -> dict[str, list[str]]:
    """The sources of each unit, by the unit's path. Generated code is omitted."""
    units: dict[str, list[str]] = {}
    commands: dict[str, dict[str, str]] = {}
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        for entry in json.load(file):
            path = entry["file"]
            if path.endswith(".pb.cc"):
                continue
            sources = [path]
            if path.startswith(build):
                with open(path, encoding="utf-8") as unit:
                    sources = re.findall(r'^#include ["<](.*?)[">]', unit.read(), re.MULTILINE)
            units[path] = [os.path.relpath(os.path.join(ROOT, source), ROOT) for source in sources]
            command = PRECOMPILED.sub("", entry["command"])
            for file_name in dict.fromkeys([path, *(os.path.join(ROOT, source) for source in units[path])]):
                commands.setdefault(file_name, {**entry, "file": file_name, "command": command.replace(path, file_name)})
    os.makedirs(os.path.join(build, "lint"), exist_ok=True)
    with open(os.path.join(build, "lint", "compile_commands.json"), "w", encoding="utf-8") as file:
        json.dump(list(commands.values()), file)
    return units


def chosen(units: dict[str, list[str]], files: list[str]) -> list[str]:
    """The sources of the files or their units, or all units that are compiled for the program and its tests."""
    joined = {unit: {stem(source) for source in sources} for unit, sources in units.items() if HEADER_ALONE not in unit}
    if not files:
        return list(joined)
    stems = {stem(file) for file in files}
    found: list[str] = []
    for unit in joined:
        sources = [os.path.join(ROOT, source) for source in units[unit] if stem(source) in stems]
        found += [unit] if len(sources) > ALONE_MAX else [source for source in sources if source not in found]
    left = stems.difference(*joined.values())
    return found + [unit for unit, sources in units.items() if unit not in joined and stem(sources[0]) in left]


def stem(path: str) -> str:
    return os.path.splitext(path)[0]


def plugin_flags(build: str) -> list[str]:
    """Builds own_code.cpp with the compiler and the headers that lie beside clang-tidy. Without them it only takes longer."""
    prefix = os.path.dirname(os.path.dirname(os.path.realpath(shutil.which("clang-tidy") or "")))
    source, plugin = os.path.join(ROOT, "tools/lint/own_code.cpp"), os.path.join(build, "lint", f"own_code-{os.path.basename(prefix)}.so")
    if not os.path.isdir(f"{prefix}/include/clang"):
        return []
    if not os.path.exists(plugin) or os.path.getmtime(plugin) < os.path.getmtime(source):
        flags = ["-std=c++17", "-shared", "-fPIC", "-fno-rtti", "-isystem", f"{prefix}/include"]
        subprocess.run([f"{prefix}/bin/clang++", *flags, "-o", plugin, source], check=True)
    return [f"--load={plugin}"]


def findings(unit: str, build: str, flags: list[str], end: float) -> str | None:
    """The output of clang-tidy for a unit, or None if the time was over."""
    if time.monotonic() > end:
        return None
    checks = CHECKS + (TEST_CHECKS if unit.startswith((f"{build}/tests/", f"{ROOT}/tests/")) else "")
    command = ["clang-tidy", "--quiet", *flags, "-p", os.path.join(build, "lint"), f"--header-filter={OWN}", f"--checks={checks}", unit]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return done.stdout + (done.stderr if done.returncode != 0 and not done.stdout else "")


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0])
    parser.add_argument("--build", default="build", help="a configured build (build)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="units at once (one per processor)")
    parser.add_argument("--seconds", type=float, default=float("inf"), help="time after which no unit is started (no limit)")
    parser.add_argument("files", nargs="*", metavar="FILE")
    options = parser.parse_args()
    build = os.path.abspath(options.build)
    units = chosen(units_of(build), options.files)
    end = time.monotonic() + options.seconds
    flags = plugin_flags(build)
    found = missed = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for text in pool.map(lambda unit: findings(unit, build, flags, end), units):
            if text:
                print(text, end="", flush=True)
            found += bool(text)
            missed += text is None
    late = f", {missed} not checked because of --seconds" if missed else ""
    print(f"clang-tidy: {len(units)} units, {found} with findings{late}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
