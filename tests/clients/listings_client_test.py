"""`meseta listings`, and how a master waits for its clients."""

import json
import signal
import time
import unittest

from service_case import service
from services_api import ApiCase
from side_by_side import side_by_side

LEASE = 10  # Seconds.


class Listings(ApiCase):
    def setUp(self) -> None:
        super().setUp()
        self.begin()
        self.variables["MESETA_NAMESPACE"] = "shop"
        (self.folder / "list.in").write_text("{{#web}}{{task}} {{/web}}")

    def client_file(self, name: str) -> str:
        listing = {"file": name, "template": "list.in", "reload": f"test ! -e {name}.broken && cp {name} {name}.loaded"}
        (self.folder / f"{name}.loaded").touch()
        (self.folder / f"{name}.yaml").write_text(json.dumps({"listings": [listing]}))
        return str(self.folder / f"{name}.yaml")

    def loaded(self, name: str) -> list[str]:
        return (self.folder / f"{name}.loaded").read_text().split()

    def states(self) -> dict[str, str]:
        return {one["task"]: one["state"] for one in self.ps()["instances"]}

    def test_an_instance_stays_until_all_live_clients_have_dropped_it(self) -> None:
        self.start("listings", self.client_file("a"))  # Before its namespace exists.
        second = self.start("listings", self.client_file("b"))
        self.up(service())
        self.until(lambda: self.loaded("a") == self.loaded("b") == ["web.1"])
        (self.folder / "b.broken").touch()
        self.meseta("restart", "web", "--wait", "0s")
        self.until(lambda: self.loaded("a") == ["web.2"] and "reload command exited with status 1" in self.meseta("ps"))
        self.until(lambda: self.states().get("web.1") != "healthy")
        # The scheduler runs a whole job meanwhile, so it has had its turn to kill the old instance.
        self.up(jobs=[{"name": "later", "command": "true"}], wait="0s")
        self.until(lambda: self.ps("later")["state"] == "finished")
        self.assertEqual(self.states(), {"web.1": "draining", "web.2": "healthy"}, self.log())

        second.send_signal(signal.SIGSTOP)  # The next leader has to wait without having heard of it.
        self.cluster.stop(signal.SIGKILL)
        self.assertEqual((self.folder / "a").read_text(), "web.2 ")
        began = time.monotonic()
        self.cluster.start()
        self.until(lambda: self.tasks() == ["web.2"])
        self.assertGreaterEqual(time.monotonic() - began, LEASE)

        (self.folder / "b.broken").unlink()
        second.send_signal(signal.SIGCONT)
        self.until(lambda: self.loaded("b") == ["web.2"])
        self.meseta("scale", "web=2")
        self.until(lambda: len(self.loaded("a")) == len(self.loaded("b")) == 2)
        self.meseta("down", "web")
        self.assertEqual((self.loaded("a"), self.loaded("b")), ([], []), self.log())

    def test_a_client_that_has_ended_holds_nothing_up_for_ever(self) -> None:
        self.up(service())
        self.call("/shop/listings", {"client": "gone"})
        self.meseta("restart", "web")
        self.assertEqual(self.tasks(), ["web.2"])

    def test_a_master_leaves_listings_to_the_client(self) -> None:
        listing = {"file": "list", "template": "list.in", "reload": f"touch {self.folder}/ran"}
        self.assertIn("meseta listings", self.up(service(), listings=[listing]))
        self.assertFalse((self.folder / "list").exists() or (self.folder / "ran").exists())
        self.start("listings", self.file(service(secrets={"A": "not-here"}), listings=[listing]))
        self.until((self.folder / "ran").exists)
        self.assertIn("no listings", self.meseta("listings", self.file(service()), status=2))


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
