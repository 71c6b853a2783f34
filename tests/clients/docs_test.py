#!/usr/bin/env python3
"""Runs the commands in the docs of the APIs in one shell and compares their output with the pages.

`    $ command`, `    >   its next line`, `    output`; `...` stands for anything.
"""

import os
import re
import shutil
import signal
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Cluster
from rights import needs_containers
from waiting import wait_until

CURL = "docs/frameworks/curl.md"
NOBODY = 65534
MARK = "-- next --"


def steps(text):
    """Pairs of a command and its output. Blocks without a command at the start are omitted."""
    found = []
    for block in re.findall(r"^    \$ .*\n(?:    .*\n)*", text, re.MULTILINE):
        for line in re.findall(r"^    (.*)$", block, re.MULTILINE):
            if line.startswith("$ "):
                found.append([line[2:], ""])
            elif line.startswith("> "):
                found[-1][0] += "\n" + line[2:]
            else:
                found[-1][1] += line + "\n"
    return found


def pattern(expected):
    return re.escape(expected).replace(re.escape("..."), ".*")


def without_root(folder: str) -> list[str]:
    """A `prefix` for check_page(). If root runs the test, the folder is given to another user."""
    if os.geteuid() != 0:
        return []
    for program in (MESETA, MESETA + "-init"):  # The build can be in a folder that only root enters.
        shutil.copy(program, folder)
    os.chown(folder, NOBODY, NOBODY)
    return ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "env", "-i", f"HOME={folder}",
            f"PATH={folder}:/usr/bin:/bin"]


def check_page(test, page, folder, commands, adapted, patience=60, prefix=()):
    """Runs at least so many commands of the page in a folder, after its text was adapted to the test. `prefix` runs the shell."""
    with open(page, encoding="utf-8") as file:
        told = steps(adapted(file.read()))
    test.assertGreaterEqual(len(told), commands)
    script = "".join(f"{command}\necho; echo '{MARK}'\n" for command, _ in told)
    path = f"{os.path.dirname(os.path.abspath(MESETA))}:{os.environ['PATH']}"
    with subprocess.Popen([*prefix, "bash", "-c", script], cwd=folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          env={**os.environ, "PATH": path}, start_new_session=True) as shell:
        try:
            out, errors = shell.communicate(timeout=patience)
        except subprocess.TimeoutExpired:
            os.killpg(shell.pid, signal.SIGKILL)  # With the daemons that the page has started.
            out, errors = shell.communicate()
    printed = out.replace("\r", "").split(f"\n{MARK}\n")
    for (command, expected), output in zip(told, printed):
        test.assertRegex(output.strip(), re.compile(f"^{pattern(expected.strip())}$", re.DOTALL),
                         f"{errors}\n$ {command}\n{output[-1000:]}")  # Last, as some logs keep only their end.
    test.assertEqual((told[len(printed) - 1:][:1], shell.returncode), ([], 0), f"does not end\n{errors}")


class Docs(unittest.TestCase):
    def test_a_framework_with_curl(self):
        self.check("docs/frameworks/scheduler_api.md")

    def test_an_executor_with_curl(self):
        self.check("docs/frameworks/executor_api.md", commands=15, after=CURL)

    def test_the_other_pages_for_framework_authors(self):
        for page, commands in {"offers": 16, "on_demand": 13, "operations": 26, "task_groups": 14, "health_checks": 14,
                               "reconciliation": 10, "errors": 11}.items():
            with self.subTest(page):
                self.check(f"docs/frameworks/{page}.md", commands=commands, after=CURL)

    def test_commands_in_containers(self):
        self.check("docs/operators/agent_api.md", commands=10)

    def test_persistent_volumes(self) -> None:
        self.check("docs/containers/volumes.md", commands=7)

    def test_a_daemon_at_a_socket_file(self):
        self.check("docs/operators/security.md", commands=19)

    @needs_containers
    def test_containers(self):
        self.check("docs/containers/isolation.md", "--isolation=cgroups/mem", commands=12)

    def check(self, page, *flags, commands=16, after=None):
        """`after`: a page whose commands run first."""
        first = Path(after).read_text(encoding="utf-8") if after else ""
        cluster = Cluster(*flags)
        self.addCleanup(cluster.close)
        wait_until(lambda: cluster.page("/metrics/snapshot")["master/slaves_active"])
        check_page(self, page, cluster.folder.name, commands, lambda text: (first + text).replace(":5050", f":{cluster.port}"))


if __name__ == "__main__":
    unittest.main()
