"""Runs the guides on accounts, security and backups, and longer sessions with clusters that are secured by hand."""

import os
import re
import shutil
import tempfile
import unittest

from cluster import free_port
from joined import JoinedCase
from manual_page import check_page
from rights import needs_containers
from side_by_side import side_by_side
from store_servers import need_package

PORTS = ("5050", "5070", "5080", "5051", "5071", "9095")

load_tests = side_by_side


class Guides(JoinedCase):
    def follow(self, page: str, commands: int) -> None:
        ports = {port: str(free_port()) for port in PORTS}

        def adapted(text: str) -> str:
            return re.sub("|".join(PORTS), lambda port: ports[port[0]], text).replace("$SOURCE", os.getcwd())

        check_page(self, page, self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")), commands, adapted, patience=240)

    @needs_containers
    def test_a_team_gets_an_account(self) -> None:
        host = self.host("node-1")
        host.init()
        check_page(self, "docs/operators/accounts.md", host.home, 11, lambda text: text.replace("@10.0.0.1", "@..."), patience=180,
                   prefix=["env", "-u", "XDG_CONFIG_HOME", f"HOME={host.home}"])

    def test_a_cluster_is_secured_by_hand(self) -> None:
        need_package(shutil.which("jq"), "jq")
        self.follow("docs/operators/security.md", 18)

    def test_a_backup_is_restored(self) -> None:
        self.follow("docs/operators/backup.md", 11)

    def test_from_nothing_to_a_restored_cluster(self) -> None:
        need_package(shutil.which("jq") and shutil.which("prometheus"), "jq and prometheus")
        self.follow("tests/clients/sessions/secure_cluster.txt", 60)

    def test_meseta_local_takes_credentials_tls_and_a_socket_file(self) -> None:
        self.follow("tests/clients/sessions/secure_local.txt", 19)


if __name__ == "__main__":
    unittest.main()
