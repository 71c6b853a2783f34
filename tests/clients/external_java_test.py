"""`meseta check` with a framework in Java, through libmesos."""

import unittest
from pathlib import Path

import jvm
from planted_mistake import check_both


@jvm.needs_jvm
class Java(unittest.TestCase):
    def test_it_passes_unless_it_reconciles_only_at_its_start(self) -> None:
        classes = jvm.compile_java(Path("tests/jvm/workers/Workers.java"))
        command = ["env", f"MESOS_NATIVE_JAVA_LIBRARY={jvm.LIBRARY}", jvm.JAVA, *jvm.QUICK, "-Xmx32m", "-cp", classes,
                   "Workers", "{master}"]
        check_both(self, command, "--mistake", {"does-not-reconcile", "lost-task-runs"})


if __name__ == "__main__":
    unittest.main()
