"""Runs scenarios that are given as dictionaries."""

import json
import os
import tempfile
import unittest
from typing import Any

from cluster import meseta

# Messages, offers and the master take no time, as in a model on paper.
IDEAL = {"network": {"latency": "0s"}, "costs": {"profile": "none"},
         "policy": {"allocation_batch": "0s", "allocation_interval": "1s"}}


class SimulationCase(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def write(self, name: str, text: str) -> str:
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def output(self, *arguments: str) -> str:
        """Returns the output of a command that must succeed."""
        done = meseta(*arguments)
        self.assertEqual(done.returncode, 0, done.stdout[-3000:] + done.stderr)
        return done.stdout

    def meseta(self, command: str, scenario: dict[str, Any], *flags: str) -> str:
        return self.output(command, self.write("scenario.yaml", json.dumps({"name": "test", **scenario})), *flags)

    def summary(self, scenario: dict[str, Any], *flags: str) -> Any:
        return json.loads(self.meseta("run", scenario, "--json", *flags))
