#!/usr/bin/env python3
"""Tests that `meseta plan buy` can choose from a price list."""

import os
import re
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from import_case import Json
from kubernetes_case import ZONE, KubernetesTest, node, pod

ARCH = "kubernetes.io/arch"
SPOT = {"karpenter.sh/capacity-type": "spot"}


def worker(name: str, kind: str = "plain", **labels: str) -> Json:
    return node(name, {"node.kubernetes.io/instance-type": kind, ARCH: "amd64", **labels}, {"cpu": "3900m", "memory": "6Gi"})


class Offers(KubernetesTest):
    def priced(self, nodes: list[Json], table: str, *flags: str) -> str:
        return self.imported([*nodes, pod("p", "a"), pod("q", "a")], flags=("--prices", self.write("prices.csv", table), *flags))

    def offers(self) -> dict[str, str]:
        return dict(re.findall(r"name: (\S+)\n    count: 0\n((?:    .*\n)*)", self.read()))

    def bought(self, *flags: str) -> set[str]:
        return {name for name, count in self.plan("buy", *flags)["classes"].items() if count}

    def test_a_type_is_modelled_on_the_workers_of_each_zone(self) -> None:
        nodes = [worker(name, pool="work", **{ZONE: zone}) for name, zone in zip("ab", "xy")]
        table = "type,vCPUs,Memory,max pods,GPUs,USD/h\nplain,4,8 GiB,,,0.2\nbig,8,3.2768E+04 MiB,29,0,0.1\npoor,8,16,29,,0.3\n"
        warnings = self.priced(nodes, table + "card,64,64,,1 x T4,0.01\nodd,many,8,,,0.01\n")
        self.assertEqual(set(self.offers()), {"x-big", "y-big"})
        self.assertRegex(self.offers()["y-big"], r'(?s)"cpus:7.8;mem:24576".*price: 0.1/h.*pool: work.*tasks_max: 29')
        for reason in ("than another: 1, 'poor'", "with GPUs: 1, 'card'", "price and size: 1, 'odd'"):
            self.assertIn(reason, warnings)
        self.assertEqual(self.bought(), {"x-big", "y-big"})
        self.priced(nodes, table, "--anonymous")
        self.assertEqual((len(self.offers()), "big" in self.read()), (2, False))

    def test_a_long_list_is_cut_to_the_best_types(self) -> None:
        rows = "".join(f"t{size},{size},{4 * size},{10 + size}\n" for size in range(1, 21))
        self.assertIn("their size: 8", self.priced([worker("a")], "type,CPUs,RAM,monthly\nplain,4,8,99\n" + rows))
        self.assertEqual(set(self.offers()), {f"t{size}" for size in range(9, 21)})

    def test_spot_prices_are_for_spot_nodes(self) -> None:
        for table in ("type,capacity type,USD/h\nplain,spot,0.06\nplain,on-demand,0.2\n", "type,spot USD/h,USD/h\nplain,0.06,0.2\n"):
            self.priced([worker("a"), worker("b", **SPOT)], table)
            self.assertEqual(self.agents("price"), {"a": "0.2/h", "b": "0.06/h"})
        table = "type,CPUs,RAM,USD/h,spot USD/h\nplain,4,8,0.2,0.06\nbig,8,16,0.3,0.1\n"
        for nodes, offers in (([worker("a")], {"big"}), ([worker("a"), worker("b", **SPOT)], {"big", "big-spot"})):
            self.priced(nodes, table)
            self.assertEqual(set(self.offers()), offers)

    def test_the_architecture_is_kept(self) -> None:
        for more in ([], [worker("c", "m7g.large", **{ARCH: "arm64"})]):
            self.priced([worker("a"), worker("b"), *more], "type,CPUs,RAM,USD/h\nplain,4,8,0.2\nm7g.large,4,8,0.1\n")
            self.assertEqual((self.bought(), self.bought("--any-architecture")), ({"plain"}, {"m7g-large"}))

    def test_a_guess_of_the_architecture_is_said(self) -> None:
        warnings = self.priced([worker("a")], "type,CPUs,RAM,USD/h\nplain,4,8,0.2\nVM.Standard.A1.Flex,4,8,0.1\nodd,8,16,0.5\n")
        self.assertRegex(warnings, r"assumed to be amd64: 1, 'odd'\n.*assumed to be arm64: 1, 'VM.Standard.A1.Flex'")


if __name__ == "__main__":
    unittest.main()
