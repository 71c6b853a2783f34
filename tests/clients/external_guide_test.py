#!/usr/bin/env python3
"""Runs docs/frameworks/testing.md."""

import os
import re
import sys
import unittest

from cluster import free_port
from manual_page import check_page
from python_frameworks import QUICK, QUICKER, FrameworkCase

# The page shows one real run. Which seed is shrunk, and so its story, depends on timing.
VARYING = {
    r"worker-[0-9a-f]{8}": "worker-...",
    r"launched \d+ tasks": "launched ... tasks",
    r"(?s)(?<=does-not-reconcile: )\d+ of 50 .*?(?=  rule: )": "...\n    ...\n    ",
    r"has arrived\.": "has arrived...\n    ...",  # A short --settle adds a hint.
    r"(?s)(?<=shrunk to ).*? \d+(?= of 50 seeds failed)": "...\n    ...\n      repeat with: meseta check failures/...\n    ...\n    ...",
    r"\{kind: new_leader.*": "{kind: lose_call, after: ACCEPT...}",
}
# A failover can miss its moment, but a lost launch fails each time. external_mistakes_test.py and external_correct_test.py
# have both frameworks with all faults and all seeds.
SMALLER = {"1..50 --out": "1..8 --faults lose_call --out", "1..50": "1..8", "50 seeds": "8 seeds"}


class Guide(FrameworkCase):
    def test_it_leads_to_the_bug_and_to_the_repair(self) -> None:
        def adapted(text: str) -> str:
            for pattern, replacement in VARYING.items():
                text = re.sub(pattern, replacement, text)
            for old, new in SMALLER.items():
                text = text.replace(old, new)
            text = text.replace("~/", f"{self.folder()}/")
            text = re.sub(r"(?m)^(.*) -- ", lambda line: " ".join([line[1], *(QUICKER if "--faults" in line[1] else QUICK), "-- "]), text)
            return text.replace("python3 ", f"{sys.executable} -S ")

        check_page(self, "docs/frameworks/testing.md", os.getcwd(), 7, adapted, patience=480)

    def test_faults_at_quiet_moments_do_not_show_the_bug(self) -> None:
        folder, port = self.folder(), str(free_port())
        for name in ("docs", "scenarios"):
            (folder / name).symlink_to(os.path.abspath(name))
        check_page(self, "tests/clients/sessions/frameworks/faults_by_hand.txt", folder, 11,
                   lambda text: text.replace("5050", port).replace("python3 ", f"{sys.executable} -B -S "), patience=240)


if __name__ == "__main__":
    unittest.main()
