#!/usr/bin/env python3
"""Types the examples of README.md and scenarios/README.md into one shell, in their order, and adds nothing to them.

The lines below a command must be in its output, in their order, and `...` stands for anything. As a reader does, the test waits for them
before it goes on. tests/cli/readme_test.cpp has the output of `./dev run`, and the two largest runs in a smaller size.
"""

import contextlib
import dataclasses
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable
from pathlib import Path

from cluster import MESETA
from manual_page import pattern

PAGE = "".join(Path(page).read_text(encoding="utf-8") for page in ("README.md", "scenarios/README.md"))
PORT = 5050
PATIENCE = 200
TOO_LARGE = ("meseta run scenarios/c2m.yaml", "meseta sweep ")
# The commands whose exit status is not 0.
STATUS = {"workers.py": 3}
# What the output of a command must be, if its comment is true. tests/cli/readme_test.cpp has the figures that only a scenario tells.
CLAIMS = {
    "stops the service and the cluster": r"web: stops",
    "100 agents, three frameworks, one rack that fails": r"\n100 agents, 3 frameworks, ",
    "ten agents are cut off and return with all their tasks": r"\Apartition, ",
    "a sample of a GPU cluster's trace": r"\Aopenb, ",
    "one workload with six allocation policies, four of them in Lua": r"\n\n( +\w+){2}( +\w+\.lua){4}\n",
    "100 seeds, each with its own faults": r"\Aswarm: 100 seeds",
    "forty real tasks, with the same frameworks": r"submitted 40 ",
    "open out/report.html": r"\Aquickstart, seed 7, ",
    "the result as one JSON object": r"(?s)\A\{.*\}\n\Z",
    "the first 100 events": r"\A(?:(?:(?!.* <- ).*\n)*.* <- .*\n){100}(?:(?!.* <- ).*\n)*\Z",
}


@dataclasses.dataclass
class Example:
    command: str
    comment: str = ""
    output: list[str] = dataclasses.field(default_factory=list)


def examples() -> list[Example]:
    """Commands after `$` or without a prompt, the `export` in the text, and for the file a command that saves it."""
    found: list[Example] = []
    kinds = (r"`(?P<export>export [^`]+)`", r"`(?P<name>[\w.]+)`:\n\n```yaml\n(?P<text>[^`]*)```", r"(?:^    .*\n)+")
    for part in re.finditer("|".join(kinds), PAGE, re.MULTILINE):
        if part["export"]:
            found.append(Example(part["export"]))
        elif part["name"]:
            found.append(Example(f"cat > {part['name']} <<'END'\n{part['text']}END"))
        elif part[0].startswith(("    $ ", "    meseta ")):
            for line in (line[4:] for line in part[0].splitlines()):
                if line.startswith(("$ ", "meseta ")):
                    found.append(Example(*map(str.strip, line.removeprefix("$ ").split(" # "))))
                else:
                    found[-1].output.append(line)
    return found


def has_lines(printed: str, shown: list[str]) -> bool:
    rest = iter(printed.splitlines())
    return all(any(re.fullmatch(pattern(line), found) for found in rest) for line in shown)


class Shell:
    """A bash at the top of a built clone. As on a terminal, it has one output for stdout and stderr."""

    def __init__(self, test: unittest.TestCase) -> None:
        self.test = test
        folder = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.clone, self.screen, self.status = folder / "clone", folder / "screen", folder / "status"
        shutil.copytree("docs/examples", self.clone / "docs/examples")  # Python writes its cache there.
        for name in ("modules", "scenarios"):
            (self.clone / name).symlink_to(Path(name).resolve())
        (self.clone / "build").symlink_to(Path(MESETA).resolve().parent)
        with self.screen.open("a") as screen:
            self.process = subprocess.Popen(["bash"], cwd=self.clone, stdin=subprocess.PIPE, stdout=screen, stderr=screen, text=True,
                                            env={"HOME": str(folder), "PATH": f"{Path(sys.executable).parent}:{os.defpath}"},
                                            start_new_session=True)
        test.addCleanup(self.close)

    def type(self, text: str) -> None:
        print(text, file=self.process.stdin, flush=True)

    def printed(self) -> str:
        return self.screen.read_text(encoding="utf-8")

    def wait(self, condition: Callable[[], bool], what: str, patience: float = PATIENCE) -> None:
        deadline = time.monotonic() + patience
        while not condition():
            self.test.assertLess(time.monotonic(), deadline, f"{what}\n{self.printed()}")
            time.sleep(0.02)

    def run(self, example: Example) -> int:
        """Returns the exit status."""
        self.screen.write_text("")
        self.status.write_text("")
        self.type(f"{{ {example.command}\n}}; echo $? > {self.status}")  # One command, so that no program reads the rest.
        shown = example.output
        if example.command.endswith("&"):
            self.wait(lambda: has_lines(self.printed(), shown), f"{example.command} does not print {shown}", 60)
        self.wait(lambda: self.status.read_text().endswith("\n"), f"{example.command} does not end")
        self.test.assertTrue(has_lines(self.printed(), shown), f"{example.command} does not print {shown}\n{self.printed()}")
        return int(self.status.read_text())

    def close(self) -> None:
        """After a failure the service may still run, and its instances would outlive the cluster."""
        if (self.clone / "meseta-local").exists():
            subprocess.run([MESETA, "down", "--yes", "--namespace=shop", f"--master=127.0.0.1:{PORT}", "--wait=20s"],
                           capture_output=True, check=False)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.communicate()


class Readme(unittest.TestCase):
    def test_its_examples_work_in_one_shell(self) -> None:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", PORT))
            except OSError:
                self.skipTest(f"needs the port {PORT}, or a network of its own")
        shell = Shell(self)
        outputs = {}
        for example in examples():
            if example.command.startswith(TOO_LARGE):
                continue
            status = next((status for part, status in STATUS.items() if part in example.command), 0)
            self.assertEqual(shell.run(example), status, f"{example.command}\n{shell.printed()}")
            outputs[example.command] = shell.printed()
            if example.comment:
                self.assertRegex(shell.printed(), CLAIMS[example.comment], example.command)
        self.assertGreaterEqual(len(outputs), 18)
        self.assertTrue((shell.clone / "out/report.html").exists())
        # The same scenario and seed give the same events, and another seed gives others.
        quickstart = "meseta run scenarios/quickstart.yaml"
        digest, = re.findall(r"digest +(\w+)", outputs[quickstart])
        for command, printed in outputs.items():
            if command.startswith(quickstart):
                self.assertEqual(digest in printed, "--seed" not in command, command)

    def test_its_services_file_is_that_of_the_tutorial(self) -> None:
        shown, = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)
        self.assertIn(f"```yaml\n{shown}```", Path("docs/start/tutorial.md").read_text(encoding="utf-8"))
        self.assertLessEqual(shown.count("\n"), 10)


if __name__ == "__main__":
    unittest.main()
