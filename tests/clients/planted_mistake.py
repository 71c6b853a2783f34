"""Runs `meseta check` with its default times on a correct framework, and on the same with a planted mistake.

EXTERNAL_SEEDS is the number of seeds that the correct one must pass.
"""

import json
import os
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from cluster import MESETA
from sizes import sized

SEEDS = int(os.environ.get("EXTERNAL_SEEDS") or sized(12, 500))


def verdict(*words: str) -> tuple[int, dict[str, Any]]:
    ran = subprocess.run([MESETA, "check", "scenarios/examples/external.yaml", "--json", *words], stdout=subprocess.PIPE)
    return ran.returncode, json.loads(ran.stdout)


def check_both(test: unittest.TestCase, command: list[str], mistake: str, rules: set[str]) -> None:
    """`mistake` is the flag that plants it, and `rules` are those that it breaks. Both mostly wait, so they run side by side."""
    with ThreadPoolExecutor() as pool:
        mistaken = pool.submit(verdict, "--seeds", "1..50", "--jobs", "12", "--fail-fast", "--", *command, mistake)
        status, correct = verdict("--seeds", f"1..{SEEDS}", "--repeat", "0", "--", *command)
    test.assertEqual((status, correct["seeds"], correct["warnings"]), (0, SEEDS, []), json.dumps(correct, indent=1))
    test.assertGreaterEqual(correct["tasks"], 4 * SEEDS)
    test.assertTrue(correct["faults_struck"])
    status, found = mistaken.result()
    test.assertEqual(status, 3, found)
    test.assertIn(found["failures"][0]["rule"], rules, found)
    test.assertRegex(found["failures"][0]["task"], r"^worker-\d+$")
