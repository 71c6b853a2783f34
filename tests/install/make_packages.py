#!/usr/bin/env python3
"""Makes the Debian packages once for all tests that need them. They find the folder in MESETA_PACKAGES.

    tests/install/make_packages.py BUILD FOLDER
"""

import shutil
import sys
import unittest
from pathlib import Path

from commands import make_packages

BUILD, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])


class Packing(unittest.TestCase):
    def test_cpack_makes_packages(self) -> None:
        shutil.rmtree(FOLDER, ignore_errors=True)
        self.assertIn("meseta", make_packages(BUILD, FOLDER))
        shutil.rmtree(FOLDER / "_CPack_Packages")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
