"""new_lines: finds the lines of C++ that clang-format and clang-tidy judge.

Older lines passed version 14 of both tools. Version 22 objects to some of them, which is no reason to change working code.
"""

import functools
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The last commit that was checked with version 14. It is the release 0.4.0.
BASE = "05b9e090f38ceb2dcc6ed71befdfc1aa705a9d0b"
CPP = ("--", "*.cpp", "*.hpp")


def git(root: Path, *arguments: str) -> str:
    command = ["git", "-c", "core.quotePath=false", *arguments]
    return subprocess.run(command, cwd=root, stdout=subprocess.PIPE, errors="surrogateescape", check=True).stdout


def base_commit(root: Path) -> str:
    """Returns BASE. In a shallow clone or an imported tree, which lack BASE, it returns the oldest commit."""
    if not (root / ".git").exists():
        sys.exit(f"lint: Git is needed to tell new lines from old ones; in {root}, run git init and commit the unchanged files")
    if git(root, "rev-list", "--ignore-missing", "--max-count=1", BASE):
        return BASE
    oldest = git(root, "rev-list", "--ignore-missing", "--max-parents=0", "HEAD").split()
    if not oldest:
        sys.exit("lint: a commit is needed to tell new lines from old ones; commit the unchanged files")
    print(f"lint: this clone lacks commit {BASE[:8]}, so only lines that are newer than {oldest[-1][:8]} are checked", file=sys.stderr)
    return oldest[-1]


@functools.cache
def new_lines(root: Path = ROOT) -> dict[str, list[range]]:
    """Returns the numbers of the added and changed lines of each file that has any. A file that was only moved has none.

    Where lines were only deleted, the range is empty, and starts at the line before the gap.
    """
    found: dict[str, list[range]] = {}
    flags = ("--unified=0", "--inter-hunk-context=0", "--find-renames", "-l0", "--no-prefix", "--no-color", "--no-ext-diff")
    for part in git(root, "diff", *flags, "--diff-filter=d", base_commit(root), *CPP).split("\ndiff --git "):
        if name := re.search(r"^\+\+\+ ([^\t\n]*)", part, re.MULTILINE):
            hunks = re.findall(r"^@@ \S+ \+(\d+)(?:,(\d+))? @@", part, re.MULTILINE)
            found[name[1]] = [range(int(first), int(first) + int(count or 1)) for first, count in hunks]
    for file in git(root, "ls-files", "--others", "--exclude-standard", *CPP).splitlines():
        found[file] = [range(1, (root / file).read_bytes().count(b"\n") + 2)]
    return found
