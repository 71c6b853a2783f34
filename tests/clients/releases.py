"""The released programs from which upgrades are tested, and what each of them can do.

The folder RELEASED_PROGRAMS, by default build-releases, has COMMIT.tar.xz and COMMIT.headers.txt of each release, also in subfolders.
`./dev releases` builds them.
"""

import dataclasses
import enum
import fcntl
import functools
import hashlib
import os
import re
import shutil
import subprocess
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
FOLDER = Path(os.environ.get("RELEASED_PROGRAMS") or ROOT / "build-releases").absolute()
# Not in the clone or a private temporary folder, where the other users that tests act as could not run the programs.
UNPACKED = Path("/var/cache" if os.geteuid() == 0 else os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "meseta-tests/releases"


class Has(enum.Flag):
    """The features in which releases differ."""

    NOTHING = 0
    HEADER_LIST = enum.auto()
    MODULES = enum.auto()
    NEWER_AGENTS = enum.auto()  # Its master accepts the agents of later releases.
    OPERATOR_API = enum.auto()
    SAVED_ACLS = enum.auto()
    SERVICES = enum.auto()
    TASK_GROUPS = enum.auto()
    TRACE_MODELS = enum.auto()

    BACKUPS = enum.auto()
    DETAILS = enum.auto()  # Simulations have the key `detail`.
    IMAGE_USERS = enum.auto()  # A service runs as the user of its image.
    JOB_INDEXES = enum.auto()
    NAMESPACES = enum.auto()
    PRESENT_REGISTRY = enum.auto()  # Its registry needs no conversion.
    PRIORITIES = enum.auto()
    SECRETS = enum.auto()
    SIDECARS = enum.auto()
    STORES = enum.auto()  # ZooKeeper and etcd.
    VOLUME_DATA = enum.auto()

    COMPOSE = enum.auto()  # `meseta up` runs a Compose file, with shared volumes and the private network.
    DATA_MOVES = enum.auto()  # It has `meseta data move`, `export` and `import`.
    MACHINES = enum.auto()  # It has `meseta init` and `join`, with accounts and logins.
    OUTPUT_TIMES = enum.auto()  # Its agent records when a task has written its output.
    SUSPECT_AGENTS = enum.auto()  # A service avoids the agents on which its instances have failed.


@dataclasses.dataclass(frozen=True)
class Release:
    name: str
    commit: str
    version: str  # `meseta version` begins with it.
    features: Has

    def has(self, features: Has) -> bool:
        return features in self.features

    def find(self, suffix: str) -> Path | None:
        return min(FOLDER.rglob(self.commit + suffix), default=None)

    def source_problem(self) -> str:
        """Why Git cannot give its files, or nothing."""
        if subprocess.run(["git", "-C", ROOT, "cat-file", "-e", self.commit], capture_output=True, check=False).returncode == 0:
            return ""
        return f"needs the commit {self.commit} of the {self.name}: use a clone with all history (git fetch --unshallow)"

    @functools.cached_property
    def problem(self) -> str:
        """Why its programs cannot be used, or nothing."""
        archive = self.find(".tar.xz")
        if not archive:
            return f"needs the {self.name} in {FOLDER}: run ./dev releases, or set RELEASED_PROGRAMS"
        ran = subprocess.run([unpack(archive) / "meseta", "version"], capture_output=True, text=True, check=False)
        if not ran.stdout.startswith(self.version):
            return f"needs the {self.name}, but {archive} says '{(ran.stdout or ran.stderr).strip()}': move it away, and run ./dev releases"
        return ""

    @property
    def folder(self) -> Path:
        """It has the programs, and modules/. Other tests use it at the same time."""
        require(self.problem)
        archive = self.find(".tar.xz")
        assert archive
        return unpack(archive)

    @property
    def program(self) -> str:
        return str(self.folder / "meseta")


SINCE_LATE_0_1 = (Has.HEADER_LIST | Has.MODULES | Has.NEWER_AGENTS | Has.OPERATOR_API | Has.SAVED_ACLS | Has.SERVICES | Has.TASK_GROUPS |
                  Has.TRACE_MODELS)
SINCE_0_2 = (Has.BACKUPS | Has.DETAILS | Has.IMAGE_USERS | Has.JOB_INDEXES | Has.NAMESPACES | Has.PRESENT_REGISTRY | Has.PRIORITIES |
             Has.SECRETS | Has.SIDECARS | Has.STORES | Has.VOLUME_DATA)
SINCE_0_3 = Has.COMPOSE | Has.DATA_MOVES | Has.MACHINES | Has.OUTPUT_TIMES | Has.SUSPECT_AGENTS
RELEASES = (
    Release("early 0.1.0", "c181436", "meseta 0.1.0, histories of version 7", Has.NOTHING),
    Release("late 0.1.0", "aa9b17a6", "meseta 0.1.0, history format 10", SINCE_LATE_0_1),
    Release("release 0.2.0", "b4710ca9", "meseta 0.2.0, history format 12", SINCE_LATE_0_1 | SINCE_0_2),
    Release("release 0.3.0", "08fc370e", "meseta 0.3.0, history format 12", SINCE_LATE_0_1 | SINCE_0_2 | SINCE_0_3),
)
# The last release with module API version 1. It has the same version number as this program, so only the tests of modules use it.
RELEASE_0_4 = Release("release 0.4.0", "05b9e090", "meseta 0.4.0, history format 12", SINCE_LATE_0_1 | SINCE_0_2 | SINCE_0_3)


def require(problem: str) -> None:
    """Skips the test if there is a problem. With REQUIRE_LINUX the test fails instead."""
    if problem:
        raise (AssertionError if os.environ.get("REQUIRE_LINUX") else unittest.SkipTest)(problem)


@functools.cache
def unpack(archive: Path) -> Path:
    """The first test that needs an archive unpacks it for all others, and for later runs."""
    folder = UNPACKED / f"{archive.name.partition('.')[0]}-{hashlib.sha256(archive.read_bytes()).hexdigest()[:16]}"
    if not folder.is_dir():
        subprocess.run(["mkdir", "-p", UNPACKED], check=True, umask=0o022)
        with (UNPACKED / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not folder.is_dir():
                partial = UNPACKED / "partial"
                shutil.rmtree(partial, ignore_errors=True)
                partial.mkdir()
                subprocess.run(["tar", "--no-same-owner", "-xf", archive, "-C", partial], check=True)
                subprocess.run(["chmod", "-R", "u+w,go=rX", partial], check=True)
                partial.rename(folder)
    return folder


class CasesOfReleases:
    """Stands in a class for a test that takes a release, and replaces itself with one case for each."""

    def __init__(self, test: Callable[[Any, Release], None], releases: list[Release]) -> None:
        self.test, self.releases = test, releases

    def __set_name__(self, owner: type, name: str) -> None:
        delattr(owner, name)
        for release in self.releases:
            setattr(owner, name + "_" + re.sub(r"\W", "_", release.name), self.case(release))

    def case(self, release: Release) -> Callable[[Any], None]:
        def run(test_case: Any) -> None:
            require(release.problem)
            self.test(test_case, release)
        return run


def for_each_release(having: Has = Has.NOTHING, lacking: Has = Has.NOTHING) -> Callable[[Callable[[Any, Release], None]], CasesOfReleases]:
    """Decorates a test. It runs for each release that has all features of `having`, and none of `lacking`."""
    releases = [release for release in RELEASES if release.has(having) and not release.features & lacking]
    assert releases, f"no release has {having} and lacks {lacking}"
    return lambda test: CasesOfReleases(test, releases)
