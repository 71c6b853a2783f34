"""Runs the tests of tests/stores with each of the three stores."""

import os
import pathlib
import subprocess
import unittest

from cluster import MESETA, started
from store_servers import Etcd, ZooKeeper


class Contract(unittest.TestCase):
    def holds(self, tests: str, **variables: str) -> None:
        program = pathlib.Path(MESETA).parent / "tests" / "stores_test"
        ran = subprocess.run([program, "--gtest_brief=1", f"--gtest_filter={tests}"], env={**os.environ, **variables},
                             capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        self.assertRegex(ran.stdout, r"PASSED  \] [1-9]")

    def test_in_a_folder(self) -> None:
        self.holds("RegistryContract.*:EmptyStore.*:FolderStore.*")

    def test_in_zookeeper(self) -> None:
        self.holds("-FolderStore.*", STORE_URL=started(self, ZooKeeper()).new_url("user:password"))

    def test_in_etcd(self) -> None:
        self.holds("-FolderStore.*", STORE_URL=started(self, Etcd()).new_url())


if __name__ == "__main__":
    unittest.main()
