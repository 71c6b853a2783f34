#!/usr/bin/env python3
"""Runs the guides to authorization and rate limits, as a user other than root."""

import itertools
import re
import tempfile
import unittest
from pathlib import Path

from cluster import free_port
from manual_page import check_page, without_root


class Guides(unittest.TestCase):
    def follow(self, page: str, commands: int) -> Path:
        """Runs the page with a master on a free port, and returns the folder in which it ran."""
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        port = free_port()

        def adapted(text: str) -> str:
            return text.replace(":5050", f":{port}").replace("$ meseta local ", f"$ meseta local --port {port} ")

        check_page(self, page, folder, commands, adapted, patience=180, prefix=without_root(folder))
        return Path(folder)

    def test_acls_refuse_the_role_of_another_team_and_tasks_of_root(self) -> None:
        self.follow("docs/operators/authorization.md", 15)

    def test_a_rate_limit_delays_and_then_drops_the_calls_of_one_framework(self) -> None:
        events = (self.follow("docs/operators/rate_limits.md", 18) / "batch.events").read_text(encoding="utf-8")
        # The page cannot show the times of the answers, because a busy master answers later. It never answers sooner.
        answered = [float(time) for time in re.findall(r'"timestamp":([\d.]+)', events)]
        self.assertGreaterEqual(len(answered), 5)
        for earlier, later in itertools.pairwise(answered):
            self.assertGreaterEqual(round(later - earlier, 3), 0.5, answered)


if __name__ == "__main__":
    unittest.main()
