#!/usr/bin/env python3
"""Runs the commands of the pages on quotas, monitoring and the operator API."""

import os
import re
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, free_port, started
from manual_page import check_page, check_with_cluster
from two_computers import need


class Guides(unittest.TestCase):
    def test_concepts(self) -> None:
        check_with_cluster(self, "docs/start/concepts.md", commands=1)

    def test_quotas_and_weights(self) -> None:
        check_with_cluster(self, "docs/operators/quotas.md", commands=12)

    def test_reservations(self) -> None:
        check_with_cluster(self, "docs/reference/allocation.md", "--hostname=node-1", commands=3)

    def test_the_operator_api(self) -> None:
        check_with_cluster(self, "docs/reference/operator_api.md", commands=4)

    def test_prometheus_finds_the_leader(self) -> None:
        need("prometheus", root=False)
        cluster = started(self, Cluster())
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        installed = Path(shutil.copytree("tools/packaging/monitoring", f"{folder}/share/monitoring"))
        changes = {":5050": f":{cluster.port}", ":5051": f":{free_port()}", ":9095": f":{free_port()}", ": 15s": ": 1s",
                   "/usr/share/meseta": "share"}

        def adapted(text: str) -> str:
            return re.sub("|".join(changes), lambda found: changes[found[0]], text)

        configuration = installed / "prometheus.yml"
        configuration.write_text(adapted(configuration.read_text(encoding="utf-8")), encoding="utf-8")
        check_page(self, "docs/operators/monitoring.md", folder, 6, adapted)


if __name__ == "__main__":
    unittest.main()
