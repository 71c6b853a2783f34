#!/usr/bin/env python3
"""clang_tidy: runs clang-tidy on the compiled units of a build.

    tools/lint/clang_tidy.py [--build DIR] [--jobs N] [--seconds N] [--passed LIST] [FILE...]

A unit joins many sources, so their common headers, which take most of the time, are checked once. With FILEs, each is checked
alone, which also shows that it includes what it needs; if they are many or all of one unit, that unit is checked instead. For a header
its source is checked, or else a source that includes it. Exit status 1 if there are findings.
"""

import argparse
import concurrent.futures
import functools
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


@functools.cache
def includes(path: str) -> list[str]:
    """The files of the project that a file includes. Headers that are generated, or only installed, are left out."""
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        names = re.findall(r'^#include ["<](.*?)[">]', file.read(), re.MULTILINE)
    paths = [os.path.join(ROOT, root + name) for name in names for root in ("", "libs/", "apps/")]
    return [os.path.relpath(path, ROOT) for path in paths if os.path.isfile(path)]


def files_read_by(unit: str) -> set[str]:
    """Returns the unit and all files of the project that it includes, also through other headers."""
    seen = {os.path.relpath(unit, ROOT)}
    unread = list(seen)
    while unread:
        new = set(includes(unread.pop())) - seen
        seen |= new
        unread += new
    return seen


def units_of(build: str) -> dict[str, list[str]]:
    """The sources of each unit, by the unit's path. Generated code is omitted."""
    units: dict[str, list[str]] = {}
    commands: dict[str, dict[str, str]] = {}
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        for entry in json.load(file):
            path = entry["file"]
            if path.endswith((".pb.cc", "/build_info.cpp")) or "/embedded/" in path:
                continue
            units[path] = includes(path) if path.startswith(build) else [os.path.relpath(path, ROOT)]
            command = PRECOMPILED.sub("", entry["command"])
            for file_name in dict.fromkeys([path, *(os.path.join(ROOT, source) for source in units[path])]):
                commands.setdefault(file_name, {**entry, "file": file_name, "command": command.replace(path, file_name)})
    os.makedirs(os.path.join(build, "lint"), exist_ok=True)
    with open(os.path.join(build, "lint", "compile_commands.json"), "w", encoding="utf-8") as file:
        json.dump(list(commands.values()), file)
    return units


def chosen(units: dict[str, list[str]], files: list[str]) -> dict[str, list[str]]:
    """Returns the units and single sources to check, each with the given files that it covers. Without files it returns all units."""
    joined = {unit: sources for unit, sources in units.items() if HEADER_ALONE not in unit}
    if not files:
        return {unit: [] for unit in joined}
    left = set(files)
    runs: dict[str, list[str]] = {}

    def add(run: str, covered: set[str]) -> None:
        if covered:
            runs.setdefault(run, []).extend(sorted(covered))
            left.difference_update(covered)

    for unit, sources in joined.items():
        wanted = {source: left & {source, stem(source) + ".hpp"} for source in sources}
        is_whole = sum(map(bool, wanted.values())) > ALONE_MAX or all(wanted.values())
        for source, covered in wanted.items():
            add(unit if is_whole else os.path.join(ROOT, source), covered)
    # A header without a source is checked in a run that includes it. Tests come last, as they have fewer checks.
    alone = [unit for unit in units if unit not in joined and units[unit][0] in left]
    sources = [os.path.join(ROOT, source) for sources in joined.values() for source in sources]
    for run in sorted([*runs, *alone, *sources], key=is_test):
        if left:
            add(run, {file for file in left & files_read_by(run) if file.endswith(".hpp")})
    if left:
        print(f"clang-tidy: the build does not compile {' '.join(sorted(left))}", file=sys.stderr)
    return runs


def is_test(run: str) -> bool:
    return re.match(r"(build[^/]*/)?tests/", os.path.relpath(run, ROOT)) is not None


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
    checks = CHECKS + (TEST_CHECKS if is_test(unit) else "")
    command = ["clang-tidy", "--quiet", *flags, "-p", os.path.join(build, "lint"), f"--header-filter={OWN}", f"--checks={checks}", unit]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if done.stdout or done.returncode == 0:
        return done.stdout
    return done.stderr or f"{unit}: exit status {done.returncode}\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0], fromfile_prefix_chars="@")
    parser.add_argument("--build", default="build", help="a configured build (build)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="units at once (one per processor)")
    parser.add_argument("--seconds", type=float, default=float("inf"), help="time after which no unit is started (no limit)")
    parser.add_argument("--passed", default=os.devnull, metavar="LIST", help="append each FILE without findings to this file")
    parser.add_argument("files", nargs="*", metavar="FILE", help="a source or a header; @LIST stands for the lines of a file")
    options = parser.parse_args()
    build = os.path.abspath(options.build)
    units = chosen(units_of(build), options.files)
    end = time.monotonic() + options.seconds
    flags = plugin_flags(build)
    found = missed = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool, open(options.passed, "a", encoding="utf-8") as passed:
        for files, text in zip(units.values(), pool.map(lambda unit: findings(unit, build, flags, end), units)):
            if text:
                print(text, end="", flush=True)
            elif text is not None:
                print(*files, sep="\n", file=passed, flush=True)
            found += bool(text)
            missed += text is None
    late = f", {missed} not checked because of --seconds" if missed else ""
    print(f"clang-tidy: {len(units)} units, {found} with findings{late}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
