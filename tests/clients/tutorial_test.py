#!/usr/bin/env python3
"""Follows docs/start/tutorial.md, and runs the commands that the README gives as reasons to choose Meseta."""

import os
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import free_port
from docs_test import check_page, steps

TUTORIAL = "docs/start/tutorial.md"


def text_of(page: str) -> str:
    return Path(page).read_text(encoding="utf-8")


def services_file(page: str) -> str:
    return re.findall(r"```yaml\n(.*?)```", text_of(page), re.DOTALL)[0]


class Tutorial(unittest.TestCase):
    def test_each_command_prints_what_the_page_says(self) -> None:
        master = free_port()
        agents = " ".join(str(free_port()) for _ in range(3))

        def adapted(text: str) -> str:
            for shown, run in {"$ meseta master ": f"$ export MESETA_MASTER=127.0.0.1:{master}; meseta master --port {master} ",
                               ":5050": f":{master}", "505$n": f"$(echo {agents} | cut -d' ' -f$n)"}.items():
                text = text.replace(shown, run)
            return text

        with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
            Path(folder, "web.yaml").write_text(services_file(TUTORIAL), encoding="utf-8")
            check_page(self, TUTORIAL, folder, 22, adapted, patience=120)


class Readme(unittest.TestCase):
    def test_its_services_file_is_that_of_the_tutorial(self) -> None:
        self.assertEqual(services_file("README.md"), services_file(TUTORIAL))
        self.assertLessEqual(services_file("README.md").count("\n"), 10)

    def test_each_command_with_its_output_is_part_of_a_page_that_is_run(self) -> None:
        pages = (TUTORIAL, "docs/mesos/migrating.md", "docs/planning/README.md", "docs/frameworks/testing.md")
        run = [step for page in pages for step in steps(text_of(page))]
        shown = steps(text_of("README.md"))
        self.assertGreaterEqual(len(shown), 5)
        for command, output in shown:
            with self.subTest(command):
                self.assertTrue(any(whole.startswith(command) and output in printed for whole, printed in run))


if __name__ == "__main__":
    unittest.main()
