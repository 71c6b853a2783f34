#!/usr/bin/env python3
"""Follows the guides for frameworks of Mesos as an ordinary user, who has the files of the Debian packages and nothing of the build.

    tests/install/guides_test.py BUILD [TEST...]      from the root of the repository
"""

import os
import re
import shlex
import sys
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

import jvm
from cluster import free_port
from commands import make_packages, run
from manual_page import NOBODY, check_page
from mesos_go import QUICKLY, go_cache, go_flags, go_program
from quick_spark import JAVA_VARIABLES, class_settings
from store_servers import ZooKeeper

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
            text = re.sub(r"\b5050\b", str(free_port()), adapted(text))
            for folder in ("/usr/lib/meseta", "/usr/share/meseta", "/usr/share/doc/meseta"):
                text = text.replace(folder, f"{root}{folder}")
            return text

        check_page(self, root / "usr/share/doc/meseta" / page, home, commands, moved, patience=500, prefix=prefix)

    @jvm.needs_jvm
    def test_spark(self) -> None:
        settings = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        # Each executor is a JVM. tests/clients/spark_test.py has them on two agents.
        lines = ["cores.max=1", "ui.enabled=false", *class_settings(), f"executorEnv.JAVA_TOOL_OPTIONS={' '.join(jvm.QUICK)}"]
        (settings / "spark-defaults.conf").write_text("".join(f"spark.{line}\n" for line in lines), encoding="utf-8")
        run("chmod", "-R", "go=rX", settings)
        self.follow("docs/mesos/spark.md", ["meseta", "meseta-libmesos"], 7, SPARK_HOME=str(jvm.SPARK_HOME), SPARK_CONF_DIR=str(settings),
                    **JAVA_VARIABLES)

    def test_v0(self) -> None:
        go_program("docs/examples/v0/job.go")  # The user gets a copy of the cache, which other tests share.
        cache = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        run("cp", "-rT", go_cache(), cache)
        if os.geteuid() == 0:
            run("chown", "-R", str(NOBODY), cache)
        zookeeper = ZooKeeper()
        self.addCleanup(zookeeper.close)
        own = {"2181": zookeeper.port, "5051": free_port(), "5070": free_port(), "go build": f"go build {shlex.join(QUICKLY)}"}
        more = Path("tests/clients/sessions/v0_logins_and_failover.md").read_text(encoding="utf-8")
        self.follow("docs/mesos/v0.md", ["meseta"], 24, lambda text: re.sub("|".join(own), lambda old: str(own[old[0]]), text + more),
                    GOCACHE=cache, GOFLAGS=go_flags())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
