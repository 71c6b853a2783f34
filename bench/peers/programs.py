"""Builds the programs of the comparison. It installs nothing: it only writes into the build folder."""

import os
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent

SIMGRID = "libsimgrid3.32"
NS3 = "libns3-dev"
# The compiler and the flags of the release preset. The peers get Meseta's allocator, too, as they are faster with it.
COMPILER = ["g++", "-std=c++23", "-O3", "-DNDEBUG", "-Wall", "-Wextra", f"-I{ROOT}"]
LIBRARIES = {"simgrid": ["-l:libsimgrid.so.3.32", "-ljemalloc"], "ns3": ["-lns3-core", "-ljemalloc"]}


class Failure(Exception):
    """A step that did not work. The message is for the user."""


def call(command: list[str], folder: Path = ROOT) -> None:
    """Runs a command, and shows its output only if it fails."""
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        raise Failure(f"{shlex.join(command)}: exit status {done.returncode}\n{done.stdout.rstrip()}")


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def peer_versions() -> dict[str, str]:
    """The versions of the peers' Debian packages. Fails if one is not installed."""
    versions = {}
    for package in (SIMGRID, NS3):
        found = subprocess.run(["dpkg-query", "-W", "-f", "${db:Status-Status} ${Version}", package],
                               capture_output=True, text=True, check=False).stdout.split()
        if found[:1] == ["installed"]:
            versions[package] = found[1]
    missing = " ".join(package for package in (SIMGRID, NS3) if package not in versions)
    if missing:
        raise Failure(f"packages are missing; run: sudo apt-get install --no-remove --no-install-recommends {missing}")
    return versions


def simgrid_headers(folder: Path, version: str) -> Path:
    """Unpacks libsimgrid-dev. Installing it would replace Boost 1.81 with 1.74."""
    headers = folder / f"simgrid-{version}"
    if not headers.exists():
        say("downloading and unpacking libsimgrid-dev")
        with tempfile.TemporaryDirectory(dir=folder) as name:
            download = Path(name)
            call(["apt-get", "download", f"libsimgrid-dev={version}"], download)
            call(["dpkg-deb", "-x", str(next(download.glob("*.deb"))), "files"], download)
            (download / "files/usr/include").rename(headers)
    return headers


def build_peers(folder: Path, versions: dict[str, str]) -> None:
    """Builds folder/simgrid and folder/ns3, if their sources, flags or packages have changed."""
    folder.mkdir(parents=True, exist_ok=True)
    headers = simgrid_headers(folder, versions[SIMGRID])
    for name, libraries in LIBRARIES.items():
        source, program, stamp = HERE / f"{name}.cpp", folder / name, folder / f"{name}.inputs"
        command = [*COMPILER, "-isystem", str(headers), str(source), "-o", str(program), *libraries]
        inputs = repr([command, versions, [file.read_bytes() for file in (source, *sorted(HERE.glob("*.hpp")))]])
        if program.exists() and stamp.exists() and stamp.read_text(encoding="utf-8") == inputs:
            continue
        say(f"building {name}")
        call(command)
        stamp.write_text(inputs, encoding="utf-8")


def build_targets(build: Path, targets: list[str]) -> None:
    say(f"building {' '.join(targets)}")
    if not (build / "build.ninja").exists():
        call(["cmake", "--preset", "release"])
    call(["cmake", "--build", str(build), "--parallel", os.environ.get("JOBS", str(os.cpu_count() or 1)), "--target", *targets])
