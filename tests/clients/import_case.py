"""What the tests of `meseta scenario from` share."""

import csv
import json
import os
import re
import subprocess
import tempfile
import unittest
from typing import Any

from cluster import meseta

EXAMPLES = os.path.abspath("scenarios/examples")
Json = dict[str, Any]


def agent(name: str, cpus: float = 4, mem: float = 4096, **more: Any) -> Json:
    return {"id": f"id-{name}", "hostname": name, "active": True, "resources": {"cpus": cpus, "mem": mem}, **more}


def task(name: str, host: str, cpus: float = 1, mem: float = 128, **more: Any) -> Json:
    return {"id": name, "slave_id": f"id-{host}", "state": "TASK_RUNNING", "resources": {"cpus": cpus, "mem": mem}, **more}


def framework(name: str, *tasks: Json, **more: Any) -> Json:
    return {"id": f"id-{name}", "name": name, "role": "*", "tasks": list(tasks), **more}


def state(agents: list[Json], *frameworks: Json, **more: Any) -> Json:
    return {"slaves": agents, "frameworks": list(frameworks), "roles": [], **more}


class ImportTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-import-"))

    def meseta(self, *arguments: str, stdin: str = "") -> "subprocess.CompletedProcess[str]":
        return meseta(*arguments, cwd=self.folder, stdin=stdin)

    def write(self, name: str, content: Any) -> str:
        if not isinstance(content, (str, bytes)):
            content = json.dumps(content)
        with open(os.path.join(self.folder, name), "wb") as file:
            file.write(content.encode() if isinstance(content, str) else content)
        return name

    def read(self, name: str = "cluster.yaml") -> str:
        with open(os.path.join(self.folder, name), encoding="utf-8") as file:
            return file.read()

    def attempt(self, sources: tuple[Any, ...], flags: tuple[str, ...]) -> "subprocess.CompletedProcess[str]":
        files = [self.write(f"source-{number}", source) for number, source in enumerate(sources)]
        return self.meseta("scenario", "from", *files, "--force", *flags)

    def imported(self, *sources: Any, flags: tuple[str, ...] = ()) -> str:
        """Imports files with these contents. Returns the warnings."""
        ran = self.attempt(sources, flags)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return "".join(line for line in ran.stderr.splitlines(True) if not line.startswith("meseta: hint: "))

    def refused(self, error: str, *sources: Any, flags: tuple[str, ...] = ()) -> None:
        ran = self.attempt(sources, flags)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""), ran.stderr)
        self.assertRegex(ran.stderr, error)
        self.assertEqual([name for name in os.listdir(self.folder) if name.startswith("cluster")], [])

    def example(self, name: str) -> str:
        return self.read(os.path.join(EXAMPLES, name))

    def tasks(self, *columns: str) -> dict[str, tuple[str, ...]]:
        rows = csv.DictReader(self.read("cluster-tasks.csv").splitlines())
        return {row["name"]: tuple(row[column] for column in columns) for row in rows}

    def agents(self, field: str) -> dict[str, str]:
        """This field of the class of each agent."""
        found = {}
        for text in re.split(r"^  - ", self.read().split("\ncluster:\n")[1].split("\n\n")[0], flags=re.MULTILINE)[1:]:
            fields, names = text.split("names: [")
            value = re.search(rf'\b{field}: "?(.*?)"?$', fields, re.MULTILINE)
            found.update({name: value[1] if value else "" for name in re.findall(r'[^\s,"\]]+', names)})
        return found

    def losses(self) -> str:
        return "".join(re.findall(r"^  - \{what: .*\n", self.read(), re.MULTILINE))

    def fits(self, resources: str, *flags: str) -> int:
        ran = self.meseta("plan", "fit", "cluster.yaml", "--task", resources, "--json", *flags)
        self.assertIn(ran.returncode, (0, 1), ran.stderr)
        return int(json.loads(ran.stdout)["fit_now"]["min"])

    def drains(self, agents: str) -> bool:
        ran = self.meseta("plan", "drain", "cluster.yaml", "--agents", agents)
        self.assertIn(ran.returncode, (0, 1), ran.stderr)
        return ran.returncode == 0

    def summary(self, *flags: str) -> Json:
        ran = self.meseta("run", "cluster.yaml", "--json", *flags)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        summary: Json = json.loads(ran.stdout)
        return summary
