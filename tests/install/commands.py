"""Runs the programs that the tests of the installation need."""

import os
import shutil
import subprocess
import unittest
from pathlib import Path


def run(*command: str | Path, cwd: Path | None = None, umask: int = 0o022, **variables: str) -> str:
    """What it prints. It must succeed."""
    done = subprocess.run(command, cwd=cwd, env={**os.environ, **variables}, umask=umask, text=True, check=False,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == 0, f"{command}\n{done.stdout}"
    return done.stdout


def succeeds(*command: str | Path) -> bool:
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode == 0


def require(present: object, what: str) -> None:
    """Skips the test if something is missing. With REQUIRE_LINUX the test fails instead."""
    if not present:
        raise (AssertionError if os.environ.get("REQUIRE_LINUX") else unittest.SkipTest)(f"needs {what}")


def require_program(program: str, package: str) -> None:
    require(shutil.which(program), f"{program} (package {package})")


def require_namespaces() -> None:
    """Root in an unprivileged container lacks the right."""
    require(os.geteuid() == 0, "root")
    require_program("unshare", "util-linux")
    require(succeeds("unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "true"), "the right to make namespaces")


def make_packages(build: Path, folder: Path) -> dict[str, Path]:
    """The files of the Debian packages, by name. Under ctest, make_packages.py has made them already."""
    require_program("dpkg-shlibdeps", "dpkg-dev")
    require_program("file", "file")
    if "MESETA_PACKAGES" in os.environ:
        folder = Path(os.environ["MESETA_PACKAGES"])
    else:
        # The umask of the packager must not matter. They are not compressed, as the tests unpack them dozens of times.
        run("cpack", "--config", build / "CPackConfig.cmake", "-D", "CPACK_DEBIAN_COMPRESSION_TYPE=none", "-B", folder, umask=0o077)
    return {run("dpkg-deb", "--field", file, "Package").strip(): file for file in folder.glob("*.deb")}
