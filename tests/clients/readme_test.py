#!/usr/bin/env python3
"""Types the examples of README.md and scenarios/README.md into one shell, in their order, and adds nothing to them.

The lines below a command must be in its output, in their order, with the notation of manual_page.py. As a reader does, the test
waits for them before it goes on. tests/cli/readme_test.cpp has the output of `./dev run`, and the two largest runs in a smaller size.
"""

import dataclasses
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA
from manual_page import Shell, matches, shown_status
from waiting import attempts

PAGE = "".join(Path(page).read_text(encoding="utf-8") for page in ("README.md", "scenarios/README.md"))
PORT = 5050
PATIENCE = 480
TOO_LARGE = ("meseta run scenarios/c2m.yaml", "meseta sweep ")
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
    return matches("\n".join(["...", *(f"{line}\n..." for line in shown)]), printed)


class Terminal:
    """A shell at the top of a built clone. It has one output for stdout and stderr."""

    def __init__(self, test: unittest.TestCase) -> None:
        folder = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.clone = folder / "clone"
        shutil.copytree("docs/examples", self.clone / "docs/examples")  # Python writes its cache there.
        for name in ("modules", "scenarios"):
            (self.clone / name).symlink_to(Path(name).resolve())
        (self.clone / "build").symlink_to(Path(MESETA).resolve().parent)
        self.shell = Shell(self.clone, PATIENCE, ["env", "-i", f"HOME={folder}", f"PATH={Path(sys.executable).parent}:{os.defpath}"])
        test.addCleanup(self.close)
        self.shell.run("exec 2>&1")

    def run(self, example: Example) -> tuple[str, list[int]]:
        """Returns the output and the exit statuses. For a job in the background, it waits for the lines that the page shows."""
        printed, _, statuses = self.shell.run(example.command)
        if example.command.endswith("&"):
            for _ in attempts(f"{example.output} from {example.command}"):
                printed += self.shell.run("").output
                if has_lines(printed, example.output):
                    break
        return printed, statuses

    def close(self) -> None:
        """After a failure the service may still run, and its instances would outlive the cluster."""
        if (self.clone / "meseta-local").exists():
            subprocess.run([MESETA, "down", "--yes", "--namespace=shop", f"--master=127.0.0.1:{PORT}", "--wait=20s"],
                           capture_output=True, check=False)
        self.shell.close(kill=True)


class Readme(unittest.TestCase):
    def test_its_examples_work_in_one_shell(self) -> None:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", PORT))
            except OSError:
                self.skipTest(f"needs the port {PORT}, or a network of its own")
        terminal = Terminal(self)
        outputs = {}
        for example in examples():
            if example.command.startswith(TOO_LARGE):
                continue
            printed, statuses = terminal.run(example)
            status = shown_status(f"{example.command} # {example.comment}")
            self.assertEqual(statuses, [status], f"{example.command}\n{printed}")
            self.assertTrue(has_lines(printed, example.output), f"{example.command} does not print {example.output}\n{printed}")
            outputs[example.command] = printed
            if example.comment and not status:
                self.assertRegex(printed, CLAIMS[example.comment], example.command)
        self.assertGreaterEqual(len(outputs), 18)
        self.assertTrue((terminal.clone / "out/report.html").exists())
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
