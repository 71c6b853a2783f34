#!/usr/bin/env python3
"""Other programs can read the statistics of the traffic of containers."""

import tempfile
import unittest

import manual_page
from busy_cluster import get
from mapped_agent import MappedAgent
from prometheus_test import promtool
from two_computers import make_computers, need


class Metrics(MappedAgent):
    def test_prometheus_accepts_them(self) -> None:
        self.start("a")
        page = get(self.agent, "/metrics").body
        self.assertIn(b"meseta_container_network_bytes_total{", page)
        promtool("check", "metrics", page=page)


class Page(unittest.TestCase):
    def test_it_leads_from_the_flags_to_a_graph(self) -> None:
        need("busybox", "curl", "jq", "gnuplot")
        make_computers()
        with tempfile.TemporaryDirectory() as folder:
            manual_page.check_page(self, "docs/containers/networking.md", folder, 12, lambda text: text.replace("dev eth0", "dev public"))
            with open(folder + "/traffic.svg", encoding="utf-8") as graph:
                self.assertIn("<path", graph.read())
            with open(folder + "/sent.txt", encoding="utf-8") as samples:
                self.assertGreater(len({line.split()[1] for line in samples}), 2)


if __name__ == "__main__":
    unittest.main()
