"""Flags with which a short-lived JVM needs about half of the processor time."""

import fcntl
import hashlib
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

CACHE = Path("/var/cache" if os.geteuid() == 0 else os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "meseta-tests/jvm"
# Only the cheap compiler, and no second check of classes that javac has made.
QUICK = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
         "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote")


def archived_classes(classpath: str, write_archive: Callable[[str], None]) -> list[str]:
    """With these flags a JVM maps its classes from an archive, and does not parse them again. All tests share the archive.

    `write_archive` runs a JVM to its end, with the class path and the given flag. A JVM ignores an archive that does not fit.
    """
    sources = [Path(shutil.which("java") or "java").resolve(), *(Path(jar).parent for jar in classpath.split(":"))]
    inputs = repr((QUICK, classpath, [source.stat().st_mtime_ns for source in sources]))
    folder = CACHE / hashlib.sha256(inputs.encode()).hexdigest()[:16]
    try:
        folder.mkdir(parents=True, exist_ok=True)
        lock = (folder / "lock").open("wb")
    except OSError:  # The user has no home, or the disk is read-only.
        return []
    archive = folder / "classes.jsa"
    with lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / "done").exists():
            try:
                write_archive(f"-XX:ArchiveClassesAtExit={archive}")
                assert archive.exists(), "the JVM has written nothing"
            except (AssertionError, subprocess.TimeoutExpired) as error:  # It only saves time.
                print(f"{archive} was not made: {error}", file=sys.stderr)
                return []
            (folder / "done").touch()
    return [f"-XX:SharedArchiveFile={archive}"]
