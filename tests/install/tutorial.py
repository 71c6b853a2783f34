#!/usr/bin/env python3
"""tutorial: is what docs/frameworks/policies.md says true?

    tests/install/tutorial.py BUILD SCRATCH

Runs its commands in their order, in the folder SCRATCH where it finds `build`, `docs` and `scenarios`, and expects of each the exit status
that is said behind it, or 0. Code that the page shows must be in the example. What follows a line that ends in "such as" is not looked at.
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

from manual_page import shown_status

PAGE = "docs/frameworks/policies.md"
EXAMPLE = ["docs/examples/workers/main.cpp", "scenarios/examples/workers.yaml",
           "docs/examples/shortest/main.cpp", "scenarios/examples/shortest.yaml"]
COMMAND = re.compile(r"(?:cmake|out/\S+) ")


def blocks(page):
    """(the line of text before it, the lines) of each indented block."""
    before, block = "", []
    for line in page.split("\n") + ["end"]:
        if line.startswith("    "):
            block.append(line.strip())
        elif line or not block:
            if block:
                yield before, block
            before, block = line or before, []


def run(command, folder):
    status = subprocess.run(command, shell=True, cwd=folder, check=False).returncode
    return status == shown_status(command)


def main(build, scratch):
    shutil.rmtree(scratch, ignore_errors=True)
    os.makedirs(scratch)
    for name, target in {"build": build, "docs": "docs", "scenarios": "scenarios"}.items():
        os.symlink(os.path.abspath(target), os.path.join(scratch, name))
    example = set()
    for path in EXAMPLE:
        with open(path, encoding="utf-8") as file:
            example.update(line.strip() for line in file)

    with open(PAGE, encoding="utf-8") as file:
        for before, block in blocks(file.read()):
            if before.endswith("such as"):
                continue
            for line in filter(None, block):
                print("==", line, flush=True)
                if not (run(line, scratch) if COMMAND.match(line) else line in example):
                    return f"{PAGE}: this is not true: {line}"
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
