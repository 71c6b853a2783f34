"""Writes what the releases bring for this project: a list of their headers in FOLDER/headers.txt, and their examples as FOLDER/*.cpp.

    tests/install/released/write_sources.py FOLDER

It says what it has to leave out. With REQUIRE_LINUX a missing list is a failure.
"""

import os
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "clients"))

from releases import FOLDER, RELEASES, ROOT, Has, Release


def write_examples(release: Release, folder: Path) -> None:
    """An example that has not changed since is left out, as install.tutorial builds and runs it."""
    git = ("git", "-C", str(ROOT))
    for name in subprocess.check_output([*git, "ls-tree", "-r", "--name-only", release.commit, "docs/examples"], text=True).split():
        if name.endswith("/main.cpp"):
            text, present = subprocess.check_output([*git, "show", f"{release.commit}:{name}"]), ROOT / name
            if not present.exists() or present.read_bytes() != text:
                (folder / f"{present.parent.name}_{release.commit}.cpp").write_bytes(text)


def main(folder: Path) -> int:
    folder.mkdir(exist_ok=True)
    headers, problems = "", []
    for release in RELEASES:
        if listed := release.find(".headers.txt"):
            headers += listed.read_text(encoding="utf-8")
        elif release.has(Has.HEADER_LIST):
            problems.append(f"needs {release.commit}.headers.txt in {FOLDER}: run ./dev releases, or set RELEASED_PROGRAMS")
        if problem := release.source_problem():
            print(f"examples are skipped: {problem}", file=sys.stderr)
        else:
            write_examples(release, folder)
    (folder / "headers.txt").write_text(headers, encoding="utf-8")
    for problem in problems:
        print(f"headers are skipped: {problem}", file=sys.stderr)
    return 1 if problems and os.environ.get("REQUIRE_LINUX") else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
