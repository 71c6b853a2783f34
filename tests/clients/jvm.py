"""Finds what the tests of libmesos need: the library, a JDK, and Spark with its jar of Mesos.

LIBMESOS names another library than the one beside the program, and SPARK_HOME another Spark than that of tools/spark.sh.
The jar is that of Mesos 1.4.3, and has protobuf in the package org.apache.mesos.protobuf.
"""

import fcntl
import hashlib
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from cluster import MESETA
from java_flags import CACHE, QUICK

LIBRARY = Path(os.environ.get("LIBMESOS") or Path(MESETA).parent / "libmesos/lib/libmesos.so").resolve()
SPARK_HOME = Path(subprocess.check_output([Path(__file__).resolve().parents[2] / "tools/spark.sh", "--where"], text=True).strip())
JAR = SPARK_HOME / "jars/mesos-1.4.3-shaded-protobuf.jar"
JAVA = shutil.which("java") or "java"
JAVAC = shutil.which("javac") or "javac"


def missing() -> str:
    """Why the tests cannot run, or nothing."""
    needs = {"a JDK (package default-jdk-headless)": shutil.which(JAVAC), f"{LIBRARY} (./dev libmesos)": LIBRARY.is_file(),
             "Spark 3.5 with its jar of Mesos (tools/spark.sh, or SPARK_HOME)": JAR.is_file()}
    return next((f"needs {what}" for what, present in needs.items() if not present), "")


needs_jvm = unittest.skipIf(missing(), missing())


def compile_java(*sources: Path, classpath: Path | str = JAR) -> str:
    """Returns the class path with which they run. This is also the linter of Java: a warning is an error.

    All tests share the classes, for as long as the sources, the class path and the compiler are the same.
    """
    compiler = Path(JAVAC).resolve()
    command = [str(compiler), *(f"-J{flag}" for flag in QUICK), "-proc:none", "-Xlint:all", "-Werror", "-cp", str(classpath)]
    inputs = repr((command, compiler.stat().st_mtime_ns, sorted((source.name, source.read_bytes()) for source in sources)))
    classes = CACHE / hashlib.sha256(inputs.encode()).hexdigest()[:16]
    classes.mkdir(parents=True, exist_ok=True)
    with (classes / "lock").open("wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (classes / "done").exists():
            subprocess.run([*command, "-d", classes, *sources], check=True)
            (classes / "done").touch()
    return f"{classes}:{classpath}"


def environment(**more: str) -> dict[str, str]:
    """For a JVM that loads the library."""
    return {**os.environ, "MESOS_NATIVE_JAVA_LIBRARY": str(LIBRARY), **more}
