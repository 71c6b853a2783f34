#!/usr/bin/env python3
"""clang_tidy: runs clang-tidy on sources and headers, with the flags of a build.

    tools/lint/clang_tidy.py [--build DIR] [--jobs N] [--seconds N] [--passed LIST] [FILE...]

Only findings in new lines count (new_lines.py), so a FILE without new lines passes at once. Each other source is checked alone, which
also shows that it includes what it needs. If there are many, the sources of one unit are joined, so that their common headers, which
take most of the time, are read once. For a header its source is checked, or else a source that includes it.
Exit status 1 if there are findings.
"""

import argparse
import concurrent.futures
import dataclasses
import functools
import json
import os
import re
import shlex
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from new_lines import ROOT, new_lines  # noqa: E402  (found beside this file)

OWN = "/(engine|libs|backends|apps|bench|tests)/.*\\.[hc]pp$"
# Units include sources intentionally.
CHECKS = "-bugprone-suspicious-include"
# Tests are read more often than they run.
TEST_CHECKS = ",-performance-*"
# CMake's units that check whether a header compiles alone.
HEADER_ALONE = "_verify_interface_header_sets/"
GENERATED = re.compile(r"_proto_0[.]cpp$|[.]pb[.]cc$|/embedded/|/build_info[.]cpp$")
# These flags of g++ decide what a source means. Clang lacks some of the other flags, and cannot read the precompiled headers of g++.
KEPT_FLAG = re.compile(r"-([DUIO]|std=|isystem$|x$|pthread$|fPIC$|f(no-)?(exceptions|rtti)$)")
FINDING = re.compile(r"^(?=(?:\S.*:\d+:\d+: )?(?:warning|error): )", re.MULTILINE)
PLACE = re.compile(r"^(\S.*?):(\d+):\d+: (?!note: expanded from)", re.MULTILINE)
# If more files than these have to be checked, the sources of a unit are joined.
ALONE_MAX = 20


@dataclasses.dataclass(frozen=True)
class Unit:
    command: str
    sources: list[str]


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


@functools.cache
def gcc_folder(compiler: str) -> str:
    """Returns the folder from which clang finds the compiler's C++ library."""
    return os.path.dirname(subprocess.check_output([compiler, "-print-libgcc-file-name"], text=True))


def clang_flags(unit: Unit) -> list[str]:
    """Returns the flags for clang that correspond to the unit's command. Warnings are off, because the build reports them."""
    words = shlex.split(unit.command)
    flags = [word for before, word in zip(words, words[1:]) if KEPT_FLAG.match(word) or before in ("-isystem", "-x")]
    return [f"--gcc-install-dir={gcc_folder(words[0])}", "-w", *flags]


def units_of(build: str) -> dict[str, Unit]:
    """Returns the units of a build by their paths. Generated code is omitted."""
    units: dict[str, Unit] = {}
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        for entry in json.load(file):
            path = entry["file"]
            if not GENERATED.search(path):
                sources = includes(path) if path.startswith(build) else [os.path.relpath(path, ROOT)]
                units[path] = Unit(entry["command"], sources)
    # Only clang builds the fuzzers. They use the same libraries as the tests of the Linux backend.
    if model := next((unit for path, unit in units.items() if "/backends_linux_test" in path), None):
        units |= {str(path): Unit(model.command, [os.path.relpath(path, ROOT)]) for path in ROOT.glob("tests/fuzz/*.cpp")}
    return units


def join(unit: str, sources: list[str]) -> str:
    """Writes a file beside the unit that includes only these of its sources, and returns the path of that file."""
    path = f"{stem(unit)}_lint.cpp"
    with open(path, "w", encoding="utf-8") as file:
        file.writelines(f'#include "{os.path.join(ROOT, source)}"\n' for source in sources)
    return path


def chosen(units: dict[str, Unit], files: list[str]) -> dict[str, tuple[Unit, list[str]]]:
    """Returns the files on which clang-tidy must run, each with the unit whose flags it gets and the given files that it covers."""
    joined = {path: unit for path, unit in units.items() if HEADER_ALONE not in path}
    left = set(files)
    runs: dict[str, tuple[Unit, list[str]]] = {}

    def add(run: str, unit: Unit, covered: set[str]) -> None:
        if covered:
            runs.setdefault(run, (unit, []))[1].extend(sorted(covered))
            left.difference_update(covered)

    for path, unit in joined.items():
        wanted = {source: covered for source in unit.sources if (covered := left & {source, stem(source) + ".hpp"})}
        together = join(path, list(wanted)) if len(wanted) > 1 and len(files) > ALONE_MAX else None
        for source, covered in wanted.items():
            add(together or os.path.join(ROOT, source), unit, covered)
    # A header without a source is checked in a run that includes it. Tests come last, as they have fewer checks.
    candidates = [(run, unit) for run, (unit, _) in runs.items()]
    candidates += [(path, unit) for path, unit in units.items() if path not in joined and unit.sources[0] in left]
    candidates += [(os.path.join(ROOT, source), unit) for unit in joined.values() for source in unit.sources]
    for run, unit in sorted(candidates, key=lambda candidate: is_test(candidate[0])):
        if left:
            add(run, unit, {file for file in left & files_read_by(run) if file.endswith(".hpp")})
    if left:
        print(f"clang-tidy: the build does not compile {' '.join(sorted(left))}", file=sys.stderr)
    return runs


def is_test(run: str) -> bool:
    return re.match(r"(build[^/]*/)?tests/", os.path.relpath(run, ROOT)) is not None


def stem(path: str) -> str:
    return os.path.splitext(path)[0]


def counts(finding: str, new: dict[str, list[range]]) -> bool:
    """Returns true for an error of the compiler, and for a finding that is in a new line or has a note on a new line of its file."""
    places = [(os.path.relpath(path, ROOT), int(line)) for path, line in PLACE.findall(finding)]
    if not places or "[clang-diagnostic-error]" in finding or "[clang-tidy-config" in finding:
        return True
    return any(file == places[0][0] and line in lines for file, line in places for lines in new.get(file, []))


def findings(run: str, unit: Unit, end: float) -> str | None:
    """Returns the findings in the file `run` and its includes that count, or None if the time was over."""
    if time.monotonic() > end:
        return None
    checks = CHECKS + (TEST_CHECKS if is_test(run) else "")
    command = ["clang-tidy-22", "--quiet", "--experimental-custom-checks", f"--header-filter={OWN}", f"--checks={checks}",
               run, "--", *clang_flags(unit)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1) or done.returncode and not done.stdout:
        return done.stdout + (done.stderr or f"{run}: exit status {done.returncode}\n")
    return "".join(finding for finding in FINDING.split(done.stdout) if counts(finding, new_lines()))


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0], fromfile_prefix_chars="@")
    parser.add_argument("--build", default="build", help="a configured build (build)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="units at once (one per processor)")
    parser.add_argument("--seconds", type=float, default=float("inf"), help="time after which no unit is started (no limit)")
    parser.add_argument("--passed", default=os.devnull, metavar="LIST", help="append each FILE without findings to this file")
    parser.add_argument("files", nargs="*", metavar="FILE", help="a source or a header; @LIST stands for the lines of a file (all)")
    options = parser.parse_args()
    build = os.path.abspath(options.build)
    new = [file for file in options.files or new_lines() if os.path.relpath(ROOT / file, ROOT) in new_lines()]
    runs = chosen(units_of(build), new)
    end = time.monotonic() + options.seconds
    found = missed = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool, open(options.passed, "a", encoding="utf-8") as passed:
        print(*set(options.files).difference(new), sep="\n", file=passed, flush=True)
        for (_, files), text in zip(runs.values(), pool.map(lambda run: findings(run, runs[run][0], end), runs)):
            if text:
                print(text, end="", flush=True)
            elif text is not None:
                print(*files, sep="\n", file=passed, flush=True)
            found += bool(text)
            missed += text is None
    late = f", {missed} not checked because of --seconds" if missed else ""
    print(f"clang-tidy: {len(runs)} units, {found} with findings{late}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
