#!/usr/bin/env python3
"""Follows docs/modules.md with nothing but the installed package.

    tests/install/modules_test.py BUILD SCRATCH
"""

import json
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

BUILD, SCRATCH = (Path(argument).resolve() for argument in sys.argv[1:3])
PREFIX = SCRATCH / "prefix"
PAGE = Path("docs/modules.md").read_text(encoding="utf-8")


def shell(commands: str) -> str:
    variables = {**os.environ, "PATH": f"{PREFIX}/bin:{os.environ['PATH']}", "CMAKE_PREFIX_PATH": str(PREFIX)}
    done = subprocess.run(["bash", "-ec", commands], cwd=SCRATCH, env=variables, text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == 0, f"{commands}\n{done.stdout}"
    return done.stdout


def setUpModule() -> None:
    shutil.rmtree(SCRATCH, ignore_errors=True)
    subprocess.run(["cmake", "--install", BUILD, "--prefix", PREFIX], check=True, stdout=subprocess.DEVNULL)
    for name, text in re.findall(r"Save this as `(.*?)`:\n\n```\w+\n(.*?)```", PAGE, re.DOTALL):
        (SCRATCH / name).write_text(text, encoding="utf-8")


class Installed(unittest.TestCase):
    def test_the_commands_of_the_page_work(self) -> None:
        # Each on a line of its own, as the shell would go on after a failure before `&&`.
        printed = shell("\n".join(re.findall(r"^    \$ (.*)$", PAGE, re.MULTILINE)).replace(" && ", "\n"))
        self.assertRegex(printed, r"drf +ssd\.lua\n")
        self.assertIn("100% tests passed, 0 tests failed out of 2", printed)
        self.assertRegex(printed, r"urgent_first +allocator")
        without = shell("meseta run urgent_first/test.yaml --set policy.allocator=drf --json || true")
        self.assertFalse(json.loads(without)["goals"][1]["met"], "the test of a new module must be able to fail")

    def test_the_script_of_the_page_keeps_agents_for_db(self) -> None:
        runs = json.loads(shell("meseta run ssd.yaml --json"))["runs"]
        with_drf, with_script = (run["summary"]["frameworks_detail"][1]["waiting_ms"]["max"] for run in runs)
        self.assertGreater(with_drf, 200_000)
        self.assertLess(with_script, 2_000)

    def test_the_json_of_the_page_loads_the_installed_lua(self) -> None:
        (SCRATCH / "lua.json").write_text(PAGE.split("```json\n")[1].split("```")[0], encoding="utf-8")
        self.assertRegex(shell("meseta module --modules lua.json"), r"meseta_lua +allocator")

    def test_the_examples_are_installed(self) -> None:
        self.assertEqual(sorted(os.listdir(PREFIX / "share/meseta/policies")),
                         sorted(re.findall(r"^\| `(\w+\.lua)` \|", PAGE, re.MULTILINE)))

    def test_a_new_anonymous_module_passes_its_test(self) -> None:
        shell("meseta module new anonymous companion; cd companion; cmake -B build; cmake --build build\n"
              "ctest --test-dir build --output-on-failure --no-tests=error")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
