#!/usr/bin/env python3
"""Runs the commands of docs/planning/README.md, and opens their reports. MESETA_REWRITE=1 takes the page's pictures anew."""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from browser import BrowserCase, main
from cluster import MESETA
from manual_page import check_page, steps
from report_picture import picture

PAGE = Path("docs/planning/README.md")
# The first and the last section of a report that its picture shows. For the others it is the first chart.
SECTIONS = {"fit": ("answer", "chart-1")}


class Planning(BrowserCase):
    single_host = False  # They are files.

    def test_each_question_has_one_command_and_a_picture_of_its_report(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("scenarios", "modules"):
            (folder / name).symlink_to(Path(name).resolve())
        check_page(self, PAGE, folder, 4, lambda text: text, patience=400)
        questions = PAGE.read_text(encoding="utf-8").split("\n## ")[1:]
        self.assertEqual(len(questions), 3)
        for question in questions:
            (command, _), = steps(question)
            name, = re.findall(r"--out out/(\w+)", command)
            self.assertEqual(re.findall(r"!\[.+\]\((.+)\)", question), [f"pictures/{name}.png"])
            picture(self, folder / "out" / name / "report.html", *SECTIONS.get(name, ("chart-1", "chart-1")),
                    PAGE.parent / f"pictures/{name}.png")

    def test_the_decision_to_buy_fits_on_the_first_screen(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        guide = (PAGE.parent / "buying.md").read_text(encoding="utf-8")
        (folder / "next-year.yaml").write_text(guide.split("```yaml\n")[1].split("```")[0], encoding="utf-8")
        subprocess.run([MESETA, "plan", "buy", "next-year.yaml", "--growth", "50%", "--seeds", "1..2", "--out", "out"],
                       cwd=folder, check=True, stdout=subprocess.DEVNULL)
        self.emulate((1366, 768), "light")
        self.driver.get((folder / "out/report.html").as_uri())
        self.until(lambda: self.text("#sentence").startswith("Buy "), True)
        self.assertRegex(self.text("#facts"), r"(?s)Load.*New agents.*Loss.*Next cheaper.*Trust")
        self.assertIn("waiting.p99 < 2m for etl", self.text("#summary"))
        self.assertLess(self.script("return document.getElementById('answer').getBoundingClientRect().bottom"), 768)


if __name__ == "__main__":
    main()
