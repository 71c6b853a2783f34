"""Test cases that share one JVM."""

import unittest
from typing import Any

from cluster import RESOURCES, Daemon, started
from java import RUNNING, Driver, Jvm
from jvm import needs_jvm


@needs_jvm
class JavaCase(unittest.TestCase):
    jvm: Jvm

    @classmethod
    def setUpClass(cls) -> None:
        cls.jvm = Jvm()
        cls.addClassCleanup(cls.jvm.close)


class JavaClusterCase(JavaCase):
    def setUp(self) -> None:
        self.master = started(self, Daemon("master", "--allocation-interval", "20ms"))
        self.address = f"127.0.0.1:{self.master.port}"
        self.agent = started(self, Daemon("agent", "--master", self.address, *RESOURCES, "--registration-backoff-factor", "10ms",
                                          "--executor-reregistration-timeout", "15s"))

    def registered(self, **options: Any) -> Driver:
        driver = self.jvm.scheduler(self.address, **options)
        self.addCleanup(driver.stop, False)
        self.assertEqual(driver.start(), RUNNING)
        self.framework_id, self.master_info = driver.next("registered")
        return driver

    def frameworks(self) -> list[dict]:
        return list(self.master.page("/state")["frameworks"])
