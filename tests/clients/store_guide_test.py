"""Follows docs/operators/masters.md with each store, as another user than root."""

import os
import pathlib
import re
import shutil
import tempfile
import unittest

from cluster import free_port
from manual_page import check_page, without_root
from store_servers import ZOOKEEPER_JARS, need_package

PORTS = ("5050", "5070", "5080", "5051", "2181", "12379", "12380")


class Guide(unittest.TestCase):
    def follow(self, first_step: str | None) -> None:
        ports = {port: str(free_port()) for port in PORTS}

        def adapted(text: str) -> str:
            whole = first_step + text[text.index("## 2."):] if first_step else text
            whole = whole.replace("MASTER ", "MASTER ...")  # The ports of tests are longer.
            return re.sub("|".join(PORTS), lambda port: ports[port[0]], whole)

        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        check_page(self, "docs/operators/masters.md", folder, 17, adapted, patience=180, prefix=without_root(folder))

    def test_on_zookeeper(self) -> None:
        need_package(os.path.exists(ZOOKEEPER_JARS[0]), "zookeeper")
        self.follow(None)

    def test_on_etcd(self) -> None:
        need_package(shutil.which("etcd") and shutil.which("etcdctl"), "etcd-server and etcd-client")
        self.follow(pathlib.Path("docs/reference/masters.md").read_text())


if __name__ == "__main__":
    unittest.main()
