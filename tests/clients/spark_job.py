"""The job of spark_test.py: the sums of the squares below 1000, by their last digit.

    spark-submit spark_job.py FOLDER

Each of its two halves makes the link FOLDER/started/PID_OF_ITS_EXECUTOR to its sandbox, and waits for the file FOLDER/go.
"""

import contextlib
import json
import operator
import os
import sys
import time
from collections.abc import Iterable
from pathlib import Path

from pyspark import SparkContext

FOLDER = Path(sys.argv[1])


def squares(numbers: Iterable[int]) -> list[tuple[int, int]]:
    executor = Path(f"/proc/{os.getppid()}/stat").read_text().rpartition(")")[2].split()[1]  # The parent forks the workers.
    with contextlib.suppress(FileExistsError):  # One executor can get both halves.
        (FOLDER / "started" / executor).symlink_to(Path.cwd())
    while FOLDER.exists() and not (FOLDER / "go").exists():
        time.sleep(0.1)
    return [(number * number % 10, number * number) for number in numbers]


with SparkContext(appName="squares") as spark:
    sums = spark.parallelize(range(1000), 2).mapPartitions(squares).reduceByKey(operator.add).collect()
(FOLDER / "result").write_text(json.dumps(sorted(sums)))
