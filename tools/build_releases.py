#!/usr/bin/env python3
"""Builds released programs from their commits, for the tests of upgrades.

    tools/build_releases.py [COMMIT...]      by default all

Each becomes COMMIT.tar.xz and COMMIT.headers.txt in the folder RELEASED_PROGRAMS, by default build-releases. JOBS limits parallel work.
A release that is there is never replaced, as its programs may be the very ones that were published.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NoReturn

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests/clients"))

from releases import FOLDER, RELEASES, ROOT, Release

# The releases keep the compiler and the libraries for which they were written. Today's source needs neither of these packages.
PACKAGES = ("clang", "libexpected-dev")
# Nothing is optimised, and the warnings of a newer compiler are no errors. With MESETA_ALL_COLD, names in 0.2.0 would clash.
SETTINGS = ("CMAKE_CXX_FLAGS_RELEASE=-O0 -DNDEBUG", "BUILD_TESTING=OFF", "BUILD_BENCHMARKS=OFF", "DEVELOPER=OFF",
            "MESETA_WERROR=OFF", "MESETA_LIBMESOS=OFF")
# Each edit is made in the releases that have its text. The paths are those of the releases' own trees, which differ from this tree.
EDITS = (
    ("cmake/MesetaTargets.cmake", "PRIVATE -O1)", "PRIVATE -O0)"),
    ("cmake/MesetaTargets.cmake", ",-O0,-O1>", ",-O0,-O0>"),
    ("model/traces/swf.cpp", "+ quoted(links_", "+ meseta::quoted(links_"),  # With the libraries of Debian 13 it finds std::quoted.
)


def refuse(message: str) -> NoReturn:
    print(f"releases: {message}", file=sys.stderr)
    sys.exit(2)


def run(*command: str | Path, cwd: Path = ROOT) -> None:
    """Prints its output only if it fails."""
    ran = subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if ran.returncode != 0:
        refuse(f"'{' '.join(map(str, command))}' has failed:\n{ran.stdout}")


def configure(release: Release, source: Path) -> None:
    shutil.rmtree(source, ignore_errors=True)
    source.mkdir(parents=True)
    run("git", "archive", "--output", source / "source.tar", release.commit)
    run("tar", "--no-same-owner", "-xf", "source.tar", cwd=source)
    for name, old, new in EDITS:
        if (file := source / name).exists():
            file.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
    run("cmake", "--preset", "release", *(f"-D{setting}" for setting in SETTINGS), cwd=source)


def pack(build: Path, archive: Path, headers: Path) -> None:
    """The archive comes last and at once, as its presence means that the release is built."""
    with tempfile.TemporaryDirectory() as scratch:
        prefix, programs = Path(scratch, "prefix"), Path(scratch, "programs")
        for component in ("engine", "cli"):
            run("cmake", "--install", build, "--prefix", prefix, "--component", component)
        included = prefix / "include/meseta"
        headers.write_text("".join(sorted(f"{file.relative_to(included)}\n" for file in included.rglob("*") if file.is_file())))

        for name in ("meseta", "meseta-init", "meseta-fetch", "meseta-pull", "meseta-archive", "meseta-docker", "modules/lib*.so"):
            for file in build.glob(name):
                copy = programs / file.relative_to(build)
                copy.parent.mkdir(exist_ok=True)
                run("strip", "-o", copy, file)
        partial = archive.with_suffix(".partial")
        run("tar", "--use-compress-program=xz -0", "-cf", partial, "-C", programs, ".")
        partial.replace(archive)


def build_release(release: Release) -> None:
    source = ROOT / "build-releases" / f"{release.commit}.source"
    archive = FOLDER / f"{release.commit}.tar.xz"
    try:
        FOLDER.mkdir(parents=True, exist_ok=True)
        tempfile.TemporaryFile(dir=FOLDER).close()
    except OSError as error:
        refuse(f"cannot write to {FOLDER}: {error.strerror}; set RELEASED_PROGRAMS to another folder")
    print(f"releases: building the {release.name} in {source}, which takes some minutes", file=sys.stderr)
    configure(release, source)
    run("cmake", "--build", source / "build", "--parallel", os.environ.get("JOBS") or str(os.cpu_count() or 1))
    pack(source / "build", archive, FOLDER / f"{release.commit}.headers.txt")
    shutil.rmtree(source)
    print(archive)


def release_of(commit: str) -> Release:
    for release in RELEASES:
        if len(commit) >= 7 and (commit.startswith(release.commit) or release.commit.startswith(commit)):
            return release
    refuse(f"'{commit}': expected the commit of a release: " + ", ".join(f"{one.commit} ({one.name})" for one in RELEASES))


def main(commits: list[str]) -> None:
    wanted = [release for release in dict.fromkeys(map(release_of, commits)) or RELEASES if not release.find(".tar.xz")]
    for release in wanted:
        if problem := release.source_problem():
            refuse(problem)
    if wanted:
        run(ROOT / "tools/packages.sh", *PACKAGES)
    for release in wanted:
        build_release(release)


if __name__ == "__main__":
    main(sys.argv[1:])
