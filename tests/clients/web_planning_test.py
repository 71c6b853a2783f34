#!/usr/bin/env python3
"""Runs the commands of docs/planning/README.md, and opens their reports. MESETA_REWRITE=1 takes the page's pictures anew."""

import base64
import os
import re
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from browser import BrowserCase, main
from docs_test import check_page, steps

PAGE = Path("docs/planning/README.md")
# The first and the last section of a report that its picture shows. For the others it is the first chart.
SECTIONS = {"fit": ("headlines", "chart-1"), "swf": ("gantt", "gantt"), "quickstart": ("summary", "utilization"),
            "lending": ("chart-1", "chart-2")}


class Planning(BrowserCase):
    single_host = False  # They are files.

    def test_each_question_has_one_command_and_a_picture_of_its_report(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("scenarios", "modules"):
            (folder / name).symlink_to(Path(name).resolve())
        check_page(self, PAGE, folder, 11, lambda text: text, patience=200)
        questions = PAGE.read_text(encoding="utf-8").split("\n## ")[1:]
        self.assertEqual(len(questions), 10)
        for question in questions:
            (command, _), = steps(question)
            name, = re.findall(r"--out out/(\w+)", command)
            self.assertEqual(re.findall(r"!\[.+\]\((.+)\)", question), [f"pictures/{name}.png"])
            picture = self.picture(folder / "out" / name / "report.html", *SECTIONS.get(name, ("chart-1", "chart-1")))
            if os.environ.get("MESETA_REWRITE"):
                (PAGE.parent / f"pictures/{name}.png").write_bytes(picture)
            self.assertTrue((PAGE.parent / f"pictures/{name}.png").read_bytes().startswith(b"\x89PNG"))

    def picture(self, report: Path, first: str, last: str) -> bytes:
        self.emulate((1100, 1400), "light")
        self.driver.get(report.as_uri())
        self.until(lambda: bool(self.text("h1")), True)
        self.script("document.getElementById(arguments[0]).scrollIntoView({block: 'nearest'})", last)
        self.until(lambda: self.script("return Boolean(document.querySelector(arguments[0]))", f"#{last} [data-drawn]"), True)
        self.driver.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")
        clip = self.script("""const [top, bottom] = [...arguments].map(id => document.getElementById(id).getBoundingClientRect());
            const [left, right] = [Math.min(top.left, bottom.left), Math.max(top.right, bottom.right)];
            return {x: left - 8, y: scrollY + top.top - 8, width: right - left + 16, height: bottom.bottom - top.top + 16, scale: 1}""",
                           first, last)
        return base64.b64decode(self.driver.execute_cdp_cmd("Page.captureScreenshot", {"clip": clip})["data"])


if __name__ == "__main__":
    main()
