#!/usr/bin/env python3
"""compile: runs the compiler on all units of a build.

    tools/lint/compile.py [--build DIR] [--jobs N]

No code is generated, because the compiler finds what a library lacks before that step. The build must have been configured with g++, and
must have its generated sources and the precompiled headers of cold units. Exit status 1 if a unit has errors.
"""

import argparse
import concurrent.futures
import json
import os
import re
import subprocess
import sys

# Generated code, and CMake's units that check whether a header compiles alone. Of each benchmark the tiny copy is enough.
LEFT_OUT = re.compile(r"_proto_0[.]cpp$|[.]pb[.]cc$|/embedded/|/build_info[.]cpp$|_verify_interface_header_sets/"
                      r"|CMakeFiles/bench_(?!allocator_workloads)")
OUTPUT = re.compile(r" -o \S+ -c ")


def errors(entry: dict[str, str]) -> str:
    command = OUTPUT.sub(" -fsyntax-only ", entry["command"])
    done = subprocess.run(command, shell=True, cwd=entry["directory"], capture_output=True, text=True, check=False)
    return (done.stderr or f"{entry['file']}: exit status {done.returncode}\n") if done.returncode else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0])
    parser.add_argument("--build", default="build", help="a configured build (build)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="units at once (one per processor)")
    options = parser.parse_args()
    with open(os.path.join(options.build, "compile_commands.json"), encoding="utf-8") as file:
        entries: list[dict[str, str]] = json.load(file)
    units = [entry for entry in entries if not LEFT_OUT.search(entry["command"])]
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for text in pool.map(errors, units):
            print(text, end="", flush=True)
            failed += bool(text)
    print(f"compile: {len(units)} units, {failed} with errors", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
