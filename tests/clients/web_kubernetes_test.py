#!/usr/bin/env python3
"""Runs the commands of docs/planning/kubernetes.md, and opens their report. MESETA_REWRITE=1 takes the page's picture again."""

import os
import re
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from browser import BrowserCase, main
from manual_page import check_page
from report_picture import picture

PAGE = Path("docs/planning/kubernetes.md")


def without_cluster(text: str) -> str:
    """kubectl must not run here, as it would ask the cluster of whoever runs the tests."""
    recorded, = re.findall(r"`(zcat .*?)`", text)
    return re.sub(r"\$ kubectl .*", f"$ {recorded}", text)


class Kubernetes(BrowserCase):
    single_host = False  # The report is a file.

    def test_a_dump_leads_to_the_nodes_that_can_go_and_their_price(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "scenarios").symlink_to(Path("scenarios").resolve())
        check_page(self, PAGE, folder, 5, without_cluster)
        shown, = re.findall(r"!\[.+\]\((.+)\)", PAGE.read_text(encoding="utf-8"))
        picture(self, folder / "shrink/report.html", "answer", "agent-picture", PAGE.parent / shown)
        self.assertIn(f"saves {4 * 0.38 * 730:,.0f} EUR a month", self.text("#answer"))


if __name__ == "__main__":
    main()
