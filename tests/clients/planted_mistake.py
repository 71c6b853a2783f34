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

SEEDS = int(os.environ.get("EXTERNAL_SEEDS") or 4)
AIMED = sized(["--faults", "lose_call"], [])  # A lost launch shows each of the mistakes.


def verdict(*words: str) -> tuple[int, dict[str, Any]]:
    ran = subprocess.run([MESETA, "check", "scenarios/examples/external.yaml", "--json", "--repeat", "0", *words],
                         stdout=subprocess.PIPE)
    return ran.returncode, json.loads(ran.stdout)


def first_failures(command: list[str], rules: set[str]) -> list[dict[str, Any]]:
    """Those of up to 50 seeds, in growing steps until one breaks one of the rules."""
    failures: list[dict[str, Any]] = []
    for seeds in ("1..2", "3..12", "13..50"):
        failures += verdict("--seeds", seeds, *AIMED, "--", *command)[1]["failures"]
        if any(failure["rule"] in rules for failure in failures):
            break
    return failures


def check_both(test: unittest.TestCase, command: list[str], mistake: str, rules: set[str]) -> None:
    """`mistake` is the flag that plants it, and `rules` are those that it breaks. Both mostly wait, so they run side by side."""
    with ThreadPoolExecutor() as pool:
        mistaken = pool.submit(first_failures, [*command, mistake], rules)
        status, correct = verdict("--seeds", f"1..{SEEDS}", "--", *command)
    test.assertEqual((status, correct["seeds"], correct["warnings"]), (0, SEEDS, []), json.dumps(correct, indent=1))
    test.assertGreaterEqual(correct["tasks"], 4 * SEEDS)
    test.assertTrue(correct["faults_struck"])
    # If a launch is lost in the driver, the cluster sees only that a task is missing.
    named = [failure for failure in mistaken.result() if failure["rule"] != "misses-goal"]
    test.assertTrue(named, mistaken.result())
    for failure in named:
        test.assertIn(failure["rule"], rules, failure)
        test.assertRegex(failure["task"], r"^worker-\d+$")
