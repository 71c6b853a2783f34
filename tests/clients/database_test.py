#!/usr/bin/env python3
"""Kills each part of a cluster that runs PostgreSQL, as another user than root."""

import glob
import os
import re
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import free_port
from manual_page import check_page, without_root

SESSION = "tests/clients/sessions/database.md"
PORTS = ("5050", "5051", "5433")


class Database(unittest.TestCase):
    def test_the_rows_survive_each_kill(self) -> None:
        if not glob.glob("/usr/lib/postgresql/*/bin/postgres"):
            self.skipTest("needs the package postgresql")
        ports = dict(zip(PORTS, {str(free_port()) for _ in range(2 * len(PORTS))}))
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        # The psql in /usr/bin is a slow Perl script.
        os.symlink(max(glob.glob("/usr/lib/postgresql/*/bin/psql")), f"{folder}/psql")
        check_page(self, SESSION, folder, 28, lambda text: re.sub("|".join(PORTS), lambda port: ports[port[0]], text),
                   patience=150, prefix=without_root(folder))


if __name__ == "__main__":
    unittest.main()
