#!/usr/bin/env python3
"""`meseta check` finds each bug of the catalogue in docs/reference/check.md, with its default settings."""

import re
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from python_frameworks import PLANTED, QUICK, FrameworkCase, verdict
from side_by_side import side_by_side

# Each row has the switch of a bug, the rule that it breaks, and the number of seeds that it needs.
CATALOGUE = re.findall(r"^\| `(\w+)` \| .* \| ([a-z-]+) \| (\d+) \|$", Path("docs/reference/check.md").read_text(encoding="utf-8"), re.M)

SEND = 'client.request("POST", "/api/v1/scheduler", json.dumps(body), self.headers)'
# The framework sends 100 copies of each REVIVE and waits for no answer between them. A loop that waited for each answer would be too slow
# on a busy machine to count as a burst.
SEND_MANY_TIMES = f"""copies = [http.client.HTTPConnection(self.master) for _ in range(100 if kind == "REVIVE" else 0)]
        for client in [*copies, client]: {SEND}"""


def findings_of(bug: str, seeds_needed: int) -> list[dict[str, Any]]:
    """Tries the seed that the catalogue names. On a busy machine a fault can miss its moment, and then all default seeds run."""
    report = verdict([*PLANTED, bug], "--seeds", str(max(1, seeds_needed)))
    findings: list[dict[str, Any]] = report["failures"] or report["warnings"]
    return findings or verdict([*PLANTED, bug], "--fail-fast")["failures"]


class Catalogue(unittest.TestCase):
    def test_it_lists_each_switch_of_the_framework(self) -> None:
        switches = set(re.findall(r'has\("(\w+)"\)', Path("tests/clients/planted_bugs.py").read_text(encoding="utf-8")))
        self.assertCountEqual([bug for bug, _, _ in CATALOGUE], switches)
        self.assertGreaterEqual(len(switches), 30)

    def test_each_bug_breaks_its_rule(self) -> None:
        with ThreadPoolExecutor(len(CATALOGUE)) as pool:  # The checks mostly wait.
            runs = {bug: pool.submit(findings_of, bug, int(seeds)) for bug, _, seeds in CATALOGUE}
        found = {bug: next((failure["rule"] for failure in run.result()), "not found") for bug, run in runs.items()}
        self.maxDiff = None
        self.assertEqual(found, {bug: rule for bug, rule, _ in CATALOGUE})


class Warnings(FrameworkCase):
    def test_bad_manners_are_named_and_do_not_fail(self) -> None:
        command = self.workers({
            'master.call("DECLINE", offer_ids=[offer["id"]], filters={"refuse_seconds": 600})': "pass",
            SEND: SEND_MANY_TIMES,
            'f"worker-{uuid.uuid4().hex[:8]}"': 'min({f"worker-{n}" for n in range(self.count)} - set(self.tasks))'})
        scenario = self.scenario("{faults: [{kind: lose_call, after: ACCEPT}, {kind: break_stream, after: UPDATE, for: 3m}]}")
        report = self.check(command, "--seeds", "1..1", "--faults", "none", *QUICK, status=0, scenario=scenario)
        self.assertCountEqual([one["rule"] for one in report["warnings"]], ["holds-offers", "no-backoff", "reuses-task-ids"])


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
