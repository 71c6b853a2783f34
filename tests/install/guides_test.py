#!/usr/bin/env python3
"""Follows the guides for frameworks of Mesos as an ordinary user, who has the files of the Debian packages and nothing of the build.

    tests/install/guides_test.py BUILD [TEST...]      from the root of the repository
"""

import os
import sys
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

import jvm
from cluster import free_port
from commands import make_packages, run
from docs_test import NOBODY, check_page

BUILD = Path(sys.argv[1]).resolve()


class Guides(unittest.TestCase):
    packages: dict[str, Path]

    @classmethod
    def setUpClass(cls) -> None:
        cls.packages = make_packages(BUILD, Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))))

    def follow(self, page: str, packages: list[str], commands: int, adapted: Callable[[str], str] = str, **variables: str) -> None:
        """Runs at least so many commands in an empty home. The paths of the packages and the port 5050 are replaced."""
        root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        for package in packages:
            run("dpkg-deb", "--extract", self.packages[package], root)
        root.chmod(0o755)
        home = root / "home"
        home.mkdir()
        prefix = ["env", "-i", f"HOME={home}", f"PATH={root}/usr/bin:/usr/bin:/bin", *map("=".join, variables.items())]
        if os.geteuid() == 0:
            os.chown(home, NOBODY, NOBODY)
            prefix = ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", *prefix]

        def moved(text: str) -> str:
            text = adapted(text).replace("5050", str(free_port()))
            for folder in ("/usr/lib/meseta", "/usr/share/meseta", "/usr/share/doc/meseta"):
                text = text.replace(folder, f"{root}{folder}")
            return text

        check_page(self, root / "usr/share/doc/meseta" / page, home, commands, moved, patience=500, prefix=prefix)

    @jvm.needs_jvm
    def test_spark(self) -> None:
        self.follow("docs/mesos/spark.md", ["meseta", "meseta-libmesos"], 7, SPARK_HOME=str(jvm.SPARK_HOME),
                    JAVA_HOME=str(Path(jvm.JAVA).resolve().parents[1]), JAVA_TOOL_OPTIONS=" ".join(jvm.QUICK))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
