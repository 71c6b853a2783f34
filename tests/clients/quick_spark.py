"""What lets Spark start with less processor time."""

import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import jvm
from java_flags import archived_classes

JAVA_VARIABLES = {"JAVA_HOME": str(Path(jvm.JAVA).resolve().parents[1]), "JAVA_TOOL_OPTIONS": " ".join(jvm.QUICK)}
# A JVM looks for each class in one jar after the other, and Spark has 250. Most classes are in these.
FIRST_JARS = [str(jar) for name in ("spark-core_", "scala-library-", "log4j-core-", "netty-transport-4", "netty-common-")
              for jar in jvm.SPARK_HOME.glob(f"jars/{name}*.jar")]
# An archive of classes needs all its jars before the folder of the configuration.
CLASSPATH = ":".join([*FIRST_JARS, f"{jvm.SPARK_HOME}/jars/*"])


def write_python(script: Path, python: str = sys.executable) -> None:
    """For PYSPARK_PYTHON. Python keeps no compiled code of a zip file, so each of Spark's processes would compile PySpark again."""
    for archive in jvm.SPARK_HOME.glob("python/lib/*.zip"):
        shutil.unpack_archive(archive, script.parent)
    script.write_text(f'#!/bin/sh\nPYTHONPATH={shlex.quote(str(script.parent))}:$PYTHONPATH exec {shlex.quote(python)} "$@"\n')
    script.chmod(0o755)


def write_archive(flag: str) -> None:
    """In local mode one JVM loads the classes of a driver and of an executor."""
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
        Path(folder, "job.py").write_text("import pyspark\nwith pyspark.SparkContext() as spark:\n    spark.range(2).distinct().count()\n")
        write_python(Path(folder, "python"))
        done = subprocess.run([jvm.SPARK_HOME / "bin/spark-submit", "--master=local", "--conf=spark.ui.enabled=false",
                               f"--driver-class-path={CLASSPATH}", f"--driver-java-options={flag}", "job.py"],
                              env={**os.environ, **JAVA_VARIABLES, "SPARK_HOME": str(jvm.SPARK_HOME), "SPARK_LOCAL_IP": "127.0.0.1",
                                   "SPARK_CONF_DIR": f"{folder}/none", "PYSPARK_PYTHON": f"{folder}/python"},
                              cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300, check=False)
        assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-5000:]


def class_settings() -> list[str]:
    """As NAME=VALUE, without the prefix `spark.`."""
    settings = [f"extraClassPath={CLASSPATH}", *(f"extraJavaOptions={flag}" for flag in archived_classes(CLASSPATH, write_archive))]
    return [f"{process}.{setting}" for process in ("driver", "executor") for setting in settings]
