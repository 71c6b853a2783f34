#!/usr/bin/env python3
"""Follows docs/start/tutorial.md."""

import os
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import free_port
from manual_page import check_page

TUTORIAL = "docs/start/tutorial.md"


def services_file(page: str) -> str:
    return re.findall(r"```yaml\n(.*?)```", Path(page).read_text(encoding="utf-8"), re.DOTALL)[0]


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
            check_page(self, TUTORIAL, folder, 18, adapted, patience=120)


if __name__ == "__main__":
    unittest.main()
