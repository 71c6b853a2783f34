"""Meseta's answers about a dump of Kubernetes."""

import json
import os
import re
import subprocess
from pathlib import Path

import objects
from objects import Json

MESETA = os.path.abspath(os.environ.get("MESETA", Path(__file__).resolve().parents[2] / "build/meseta"))


class Disagreement(AssertionError):
    pass


class Planner:
    def __init__(self, folder: Path, dump: list[Json], wanted: list[Json] | None = None) -> None:
        self.folder = folder
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "dump.json").write_text(json.dumps(objects.listed(dump)))
        if wanted:
            (folder / "wanted.json").write_text(json.dumps(objects.listed(wanted)))
        self.run("scenario", "from", "dump.json", "--force")
        # The dump is complete, but cannot show it. With these losses, no answer would claim to be exact.
        scenario = folder / "cluster.yaml"
        text = re.sub(r"  - \{what: .*(lists any|one namespace|no pod at all|can attach).*\n", "", scenario.read_text())
        scenario.write_text(text.replace("losses:\n\n", ""))

    def run(self, *arguments: str) -> str:
        ran = subprocess.run([MESETA, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=300, check=False)
        if ran.returncode not in (0, 1) or not ran.stdout:
            raise Disagreement(f"meseta {' '.join(arguments)}: status {ran.returncode}: {ran.stderr}")
        return ran.stdout

    def plan(self, question: str, *flags: str) -> Json:
        answer: Json = json.loads(self.run("plan", question, "cluster.yaml", "--json", *flags))
        return answer

    def fit(self, template: Json, replicas: int = 3) -> Json:
        file = f"{template['metadata']['name']}.json"
        (self.folder / file).write_text(json.dumps(objects.deployment("probe", template, replicas)))
        return self.plan("fit", "--file", file)

    def drain(self, nodes: list[str]) -> Json:
        return self.plan("drain", "--agents", ",".join(nodes))

    def shrink(self) -> Json:
        return self.plan("shrink", "--failure-domain", "none")
