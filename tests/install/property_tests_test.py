#!/usr/bin/env python3
"""Follows the guide to property tests outside the checkout, with only the installed package.

    tests/install/property_tests_test.py BUILD [TEST...]      from the root of the repository
"""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

from commands import run
from manual_page import check_page

BUILD = Path(sys.argv[1]).resolve()
PAGE = Path("docs/frameworks/property_tests.md")
EXAMPLE = Path("docs/examples/keeper")


class PropertyTests(unittest.TestCase):
    prefix: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.prefix = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        for component in ("program", "engine", "cli", "testing"):
            run("cmake", "--install", BUILD, "--prefix", cls.prefix, "--component", component)

    def folder(self) -> Path:
        return Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def test_the_guide(self) -> None:
        check_page(self, PAGE, self.folder(), 8, lambda text: text.replace("/usr/share/doc/", f"{self.prefix}/share/doc/"),
                   patience=550, prefix=["env", f"CMAKE_PREFIX_PATH={self.prefix}"])

    def test_the_guide_shows_code_of_the_example(self) -> None:
        example = {line.strip() for file in EXAMPLE.iterdir() for line in file.read_text(encoding="utf-8").splitlines()}
        blocks = re.findall(r"(?ms)^```(?:cpp|cmake)\n(.*?)^```", PAGE.read_text(encoding="utf-8"))
        self.assertGreaterEqual(len(blocks), 3)
        self.assertEqual([line for block in blocks for line in block.splitlines() if line.strip() not in example], [])

    def test_a_complete_test_is_short(self) -> None:
        self.assertLessEqual(len((EXAMPLE / "keeper_test.cpp").read_text(encoding="utf-8").splitlines()), 25)

    def test_only_this_component_needs_rapidcheck_and_googletest(self) -> None:
        project = self.folder()

        def configure(components: str, missing: str) -> subprocess.CompletedProcess[str]:
            (project / "CMakeLists.txt").write_text("cmake_minimum_required(VERSION 4.4)\nproject(p LANGUAGES CXX)\n"
                                                    f"find_package(meseta REQUIRED {components})\n", encoding="utf-8")
            hidden = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}={name in missing}" for name in ("GTest", "rapidcheck")]
            return subprocess.run(["cmake", "-S", project, "-B", project / "build", f"-DCMAKE_PREFIX_PATH={self.prefix}", *hidden],
                                  check=False, text=True, capture_output=True)

        others = configure("COMPONENTS module cli OPTIONAL_COMPONENTS testing", "GTest rapidcheck")
        self.assertEqual(others.returncode, 0, others.stderr)
        for missing in ("GTest", "rapidcheck"):
            refused = configure("COMPONENTS testing", missing)
            self.assertNotEqual(refused.returncode, 0)
            self.assertIn("librapidcheck-dev", refused.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
