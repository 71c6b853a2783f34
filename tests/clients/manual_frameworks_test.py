#!/usr/bin/env python3
"""Runs the guides to the scheduler API and the executor API, and longer sessions with curl."""

import re
import unittest
from pathlib import Path

from manual_page import check_with_cluster

SESSIONS = "tests/clients/sessions/frameworks"


class Frameworks(unittest.TestCase):
    def test_a_framework_with_curl(self) -> None:
        check_with_cluster(self, "docs/frameworks/scheduler_api.md", commands=17)

    def test_an_executor_with_curl(self) -> None:
        check_with_cluster(self, "docs/frameworks/executor_api.md", commands=3)

    def test_the_sessions(self) -> None:
        for name, commands in {"scheduler_api": 22, "executor_api": 15, "offers": 16, "on_demand": 13, "operations": 26,
                               "task_groups": 14, "health_checks": 14, "reconciliation": 10, "errors": 11}.items():
            with self.subTest(name):
                check_with_cluster(self, f"{SESSIONS}/{name}.txt", commands=commands, after=f"{SESSIONS}/functions.txt")

    def test_each_rule_that_a_report_links_to_has_a_heading(self) -> None:
        source = "".join(file.read_text(encoding="utf-8") for file in Path("apps/harness/judge").glob("finding_text.*"))
        rules = re.findall(r'(?:finding_for_example\(|finding_for_rule\(| k\w+ = )"([a-z-]+)"', source)
        headings = re.findall(r"(?m)^### ([a-z-]+)$", Path("docs/reference/check.md").read_text(encoding="utf-8"))
        self.assertTrue(rules)
        self.assertCountEqual(headings, rules)


if __name__ == "__main__":
    unittest.main()
