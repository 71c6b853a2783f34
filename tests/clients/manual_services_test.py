"""Follows the guides to services. docker_compose_test.py follows the guide to Compose."""

import re
import tempfile
import unittest
from pathlib import Path

from cluster import Cluster, closed_port, meseta, started
from images import Image, shell
from manual_page import check_page
from own_network import enter_own_network
from rights import needs_containers
from sizes import sized
from two_computers import need
from waiting import wait_until

FIRST = "docs/services/README.md"
SAVED_FILE = re.compile(r"as `(\S+)`:\n\n```yaml\n(.*?)```", re.DOTALL)


class Guides(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def save_files_of(self, page: str) -> None:
        for name, text in SAVED_FILE.findall(Path(page).read_text(encoding="utf-8")):
            (self.folder / name).write_text(text, encoding="utf-8")

    def follow(self, page: str, *flags: str, commands: int, up: str = "meseta up") -> None:
        self.save_files_of(page)
        cluster = started(self, Cluster("--allocation-interval", "50ms", *flags))
        wait_until(lambda: cluster.page("/metrics/snapshot")["master/slaves_active"])
        check_page(self, page, self.folder, commands, lambda text: text.replace("meseta up", up), patience=240,
                   prefix=["env", f"MESETA_MASTER=127.0.0.1:{cluster.port}"])

    def test_a_first_service(self) -> None:
        self.follow(FIRST, commands=5)

    def test_updates(self) -> None:
        self.save_files_of(FIRST)
        self.follow("docs/services/updates.md", commands=8)

    def test_data(self) -> None:
        self.follow("docs/services/data.md", "--agents", "2", commands=9)

    def test_jobs(self) -> None:
        self.follow("docs/services/jobs.md", commands=4)

    def test_restarts(self) -> None:
        self.follow("docs/services/watching.md", commands=3)

    @needs_containers
    def test_the_private_network(self) -> None:
        need("nft", "curl")
        enter_own_network()
        self.follow("docs/services/addresses.md", commands=4)

    @needs_containers
    def test_an_image_with_a_sidecar(self) -> None:
        need("busybox", "curl")
        Image(shell(), Env=["PATH=/bin"]).save(str(self.folder / "busybox.tar"))
        self.follow("docs/services/containers.md", "--images-dir", str(self.folder), "--docker-registry", f"127.0.0.1:{closed_port(self)}",
                    commands=4, up="meseta up --pull missing")

    def test_the_larger_example_survives_faults_in_the_simulator(self) -> None:
        ran = meseta("check", "docs/examples/shop/shop.yaml", "--set", "services.db.constraints=[]", "--seeds", f"1..{sized(4, 20)}")
        self.assertIn("no seed failed", ran.stdout, ran.stderr)


if __name__ == "__main__":
    unittest.main()
