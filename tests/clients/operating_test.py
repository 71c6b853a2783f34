#!/usr/bin/env python3
"""Runs the commands of the guides for operators, as manual_page.py does."""

import os
import re
import shutil
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import manual_page
from cluster import free_port

PORTS = ("5050", "5070", "5080", "5051", "5071", "9095")


class Guides(unittest.TestCase):
    check = manual_page.check_with_cluster

    def test_from_nothing_to_a_restored_cluster(self) -> None:
        for program in ("jq", "prometheus"):
            if not shutil.which(program):
                (self.fail if os.environ.get("REQUIRE_LINUX") else self.skipTest)(f"needs {program}")
        ports = dict(zip(PORTS, {str(free_port()) for _ in range(2 * len(PORTS))}))

        def adapted(text: str) -> str:
            return re.sub("|".join(PORTS), lambda port: ports[port[0]], text).replace("$SOURCE", os.getcwd())

        with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
            manual_page.check_page(self, "docs/operators/security.md", folder, 60, adapted, patience=240)

    def test_quotas_weights_and_reservations(self) -> None:
        self.check("docs/operators/quotas.md", commands=11)

    def test_maintenance(self) -> None:
        self.check("docs/operators/maintenance.md", "--hostname=node-1", commands=7)


if __name__ == "__main__":
    unittest.main()
