"""A test case for `meseta plan`, and the parts of its scenarios."""

import json
import pathlib
import tempfile
import unittest

from cluster import meseta

RACK_LOSS = "scenarios/rack-loss.yaml"
COLUMNS = ("name", "framework", "agent", "cpus", "mem", "cards", "card_milli", "models")


def agents(name, count, resources, **more):
    return {"name": name, "count": count, "resources": resources, **more}


def service(name, instances, resources, task=None, start="0s", **more):
    return {"name": name, "offers": "on_demand", **more,
            "service": {"instances": instances, "start": start, "task": {"resources": resources, **(task or {})}}}


def task(agent, cpus, mem=1, cards=0, card_milli=1000, models="", framework="f"):
    return {"framework": framework, "agent": agent, "cpus": cpus, "mem": mem, "cards": cards, "card_milli": card_milli, "models": models}


class PlanCase(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def scenario(self, cluster, frameworks, **more):
        path = self.folder / "scenario.yaml"
        fields = {"name": "test", "duration": "2m", "cluster": cluster, "frameworks": frameworks, **more}
        path.write_text(json.dumps({key: value for key, value in fields.items() if value is not None}))
        return str(path)

    def recorded(self, cluster, tasks, frameworks=None, **more):
        """The tasks are named t0, t1 and so on."""
        rows = [COLUMNS] + [[{"name": f"t{i}", **one}[column] for column in COLUMNS] for i, one in enumerate(tasks)]
        (self.folder / "tasks.csv").write_text("".join(",".join(map(str, row)) + "\n" for row in rows))
        owners = [{"name": name, "trace": {"select": {"framework": name}}, **(frameworks or {}).get(name, {})}
                  for name in sorted({one["framework"] for one in tasks})]
        return self.scenario(cluster, owners, traces=[{"format": "tasks", "jobs": "tasks.csv"}], **more)

    def meseta(self, *arguments, status=0):
        ran = meseta(*arguments)
        if status is not None:
            self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran

    def plan(self, *arguments, status=0):
        ran = self.meseta("plan", *arguments, "--json", status=status)
        self.assertIn(ran.returncode, (0, 1), ran.stderr)
        return json.loads(ran.stdout)

    def refused(self, arguments, message):
        ran = self.meseta("plan", *arguments, status=2)
        self.assertIn(message, ran.stderr)
        self.assertEqual(ran.stdout, "")
