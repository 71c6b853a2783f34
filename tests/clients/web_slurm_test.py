#!/usr/bin/env python3
"""Opens the report of a replay of Slurm."""

import os
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from browser import BrowserCase, main
from cluster import meseta


class Slurm(BrowserCase):
    single_host = False  # The report is a file.

    def test_it_says_nodes_and_tells_recorded_waits_from_simulated_ones(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        meseta("scenario", "from", *map(str, Path("scenarios/examples/slurm").resolve().iterdir()), cwd=folder)
        meseta("run", "cluster.yaml", "--out", "out", cwd=folder)
        self.driver.get(Path(folder, "out/report.html").as_uri())
        self.assertRegex(self.text("#answer"),
                         "(?s)In the simulation, 1,020 jobs.*error is 3.8 s.*recorded mean wait of 1m 8s.*24 nodes.*2027-01-01")
        for part, text in (("job-queue", "Waiting, recorded"), ("job-waits", "Median, recorded"), ("utilization", "CPUs, recorded"),
                           ("agents", "Nodes"), ("accounts", "physics"), ("limits", "cpus of account guests")):
            self.script("document.getElementById(arguments[0]).scrollIntoView()", part)
            self.shows(f"#{part}", text)
        self.assertNotIn("agent", self.text("#answer") + self.text("#summary"))


if __name__ == "__main__":
    main()
