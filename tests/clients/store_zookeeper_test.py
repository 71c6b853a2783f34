"""The nodes of masters as other clients of ZooKeeper see them, logins, and servers that do not answer."""

import importlib
import importlib.util
import json
import secrets
import socket
import sys
import tempfile
import unittest

import v0_wire
from cluster import Daemon, closed_port, leads, meseta, started
from master_client import MasterClient
from store_case import StoreCase, leader_of
from store_servers import ZooKeeper, need_package
from stores_test import refusal, text_of
from waiting import PATIENCE, wait_until
from zookeeper_relay import ZooKeeperRelay

sys.path.append("/usr/lib/python3/dist-packages")  # Debian's Python may not be the first in the PATH.

READ, ALL = 1, 31
UNKNOWN = "x" * 64 + ".invalid:2181"  # Too long for a question to a name server.


def obstacle_of(master: Daemon) -> str:
    answer = MasterClient(master).send("GET", "/state")
    return answer.body.decode() if answer.status == 503 else ""


class Nodes(StoreCase):
    kind = ZooKeeper

    def setUp(self) -> None:
        need_package(importlib.util.find_spec("kazoo"), "python3-kazoo")
        super().setUp()
        self.address = f"127.0.0.1:{self.server.port}"
        self.path = self.url.partition(self.address)[2]
        self.zk = importlib.import_module("kazoo.client").KazooClient(self.address, timeout=PATIENCE)
        self.zk.start(PATIENCE)
        self.addCleanup(self.zk.close)
        self.addCleanup(self.zk.stop)
        self.zk.ensure_path("/test")  # Otherwise it would belong to the first login.

    def nodes(self) -> list[str]:
        """pymesos takes the first of all names, whatever its label."""
        return sorted(f"{self.path}/{name}" for name in self.zk.get_children(self.path))

    def master_of_mesos(self) -> str:
        self.zk.ensure_path(self.path + "/log_replicas")
        info = {"id": "mesos", "ip": 16777343, "port": closed_port(self), "hostname": "127.0.0.1"}
        return str(self.zk.create(self.path + "/json.info_", json.dumps(info).encode(), ephemeral=True, sequence=True))

    def test_the_first_node_has_the_master_info_of_the_leader(self) -> None:
        port = closed_port(self)
        leader = leader_of(self.master("--advertise-ip", "127.0.0.9", "--advertise-port", str(port)))
        standby = self.master()
        self.assertEqual(wait_until(lambda: MasterClient(standby).send("GET", "/state").headers["Location"]), f"//127.0.0.9:{port}/state")
        self.assertRegex(" ".join(self.nodes()), r"^(\S+/json\.info_\d{10} ){2}\S+/meseta$")
        info = json.loads(self.zk.get(self.nodes()[0])[0])
        self.assertEqual(info, MasterClient(leader).get("GET_MASTER")["master_info"])
        self.assertEqual((info["pid"], info["ip"]), (f"master@127.0.0.9:{port}", 0x0900007f))

    def test_old_drivers_have_a_folder_with_protobuf_nodes_in_the_same_order(self) -> None:
        self.url = self.url.replace("//", "//ops:sesame@")
        masters = [leader_of(self.master("--v0-api")), self.master("--v0-api")]
        wait_until(lambda: len(self.nodes()) == 4)
        self.assertRegex(" ".join(self.nodes()), r"^(\S+/json\.info_\d{10} ){2}\S+/meseta \S+/v0$")
        names = sorted(self.zk.get_children(self.path + "/v0"))
        for name, master in zip(names, masters, strict=True):
            self.assertRegex(name, r"^info_\d{10}$")
            info = v0_wire.decode("MasterInfo", self.zk.get(f"{self.path}/v0/{name}")[0], "0.20")
            self.assertEqual((info["pid"], info["ip"], info["port"]), (master.page("/state")["leader"], 0x0100007f, master.port))
            self.zk.add_auth("digest", "ops:sesame")
            self.zk.delete(self.nodes()[0])
            wait_until(lambda: not self.zk.exists(f"{self.path}/v0/{name}"))
            leader_of(*(other for other in masters if other is not master))

    def test_a_leader_whose_node_is_deleted_stands_by(self) -> None:
        first, second = leader_of(self.master()), self.master()
        wait_until(lambda: not obstacle_of(second))
        self.zk.delete(self.nodes()[0])
        leader_of(second)
        wait_until(lambda: MasterClient(first).send("GET", "/state").status == 307)
        second.stop()
        leader_of(first)

    def test_a_path_is_refused_until_the_masters_of_mesos_have_left(self) -> None:
        node = self.master_of_mesos()
        before = self.nodes()
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.assertIn("Mesos masters use this path", refusal(folder, "--zk", self.url, "--session-timeout", "2mins"))
        self.assertEqual(self.nodes(), before)
        self.zk.delete(node)
        leader_of(self.master())

    def test_a_master_of_mesos_that_comes_later_is_reported_and_never_leads_beside_one(self) -> None:
        log = self.enterContext(tempfile.TemporaryFile("a+"))
        master = leader_of(self.master(log=log))
        node = self.master_of_mesos()
        wait_until(lambda: "Mesos masters" in text_of(log))
        self.assertTrue(leads(master))
        self.zk.delete(self.nodes()[0])
        wait_until(lambda: "Mesos masters" in obstacle_of(master))
        self.zk.delete(node)
        leader_of(master)

    def test_with_a_login_others_can_only_find_the_leader(self) -> None:
        self.url = self.url.replace("//", "//ops:ses:@me@")
        master = leader_of(self.master())
        self.assertEqual(MasterClient(master).send("PUT", "/weights", [{"role": "eng", "weight": 2}]).status, 200)
        self.assertEqual(json.loads(self.zk.get(self.nodes()[0])[0])["port"], master.port)
        self.zk.add_auth("digest", "ops:ses:@me")
        nodes = [self.path]
        for node in nodes:
            rights = {acl.id.id.partition(":")[0]: acl.perms for acl in self.zk.get_acls(node)[0]}
            self.assertEqual(rights, {"ops": ALL} if "/meseta/" in node else {"ops": ALL, "anyone": READ}, node)
            nodes.extend(f"{node}/{name}" for name in self.zk.get_children(node))
        self.assertIn("/parts/", " ".join(nodes))

    def test_a_wrong_login_is_explained_and_no_password_is_shown(self) -> None:
        log = self.enterContext(tempfile.TemporaryFile("a+"))

        def master_with(login: str) -> Daemon:
            self.url = f"zk://{login}{self.address}{self.path}"
            return self.master("--logging-level", "debug", log=log)

        leader, *others = leader_of(master_with("ops:sesame@")), master_with("ops:sesame2@"), master_with("")
        wait_until(lambda: all("access is denied" in obstacle_of(master) for master in others))
        for master in (leader, *others):
            for path in ("/flags", "/state", "/readyz", "/metrics"):
                self.assertNotIn(b"sesame", MasterClient(master).send("GET", path).body)
        wait_until(lambda: "access is denied" in text_of(log))
        self.assertNotIn("sesame", text_of(log))

    def test_a_folder_that_cannot_be_created_is_named(self) -> None:
        plain, self.url = self.url, self.url.replace("//", "//ops:sesame@") + "/own"
        leader_of(self.master())
        self.url = plain + "/other"
        master = self.master()
        wait_until(lambda: f"{self.path}/other: {self.path}/other: access is denied" in obstacle_of(master))

    def test_an_address_of_ipv6_is_used(self) -> None:
        self.url = self.url.replace("127.0.0.1", "[::ffff:127.0.0.1]")
        leader_of(self.master())

    def test_a_master_leads_with_a_registry_that_loads_more_slowly_than_its_session_lasts(self) -> None:
        master = leader_of(self.master())
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            json.dump({"services": [{"name": f"s{number}", "instances": 0, "command": "x", "environment": {"C": secrets.token_hex(15_000)}}
                                    for number in range(30)]}, file)
            file.flush()
            for space in "abc":
                meseta("up", file.name, "-n", space, "--master", f"127.0.0.1:{master.port}").check_returncode()
        master.stop()
        relay = started(self, ZooKeeperRelay(self.server.port))
        relay.bytes_per_second = 500_000
        self.url = self.url.replace(self.address, relay.address)
        leader_of(self.master(timeout="4s"))

    def test_one_good_server_is_found_at_the_first_attempt(self) -> None:
        silent = [f"127.0.0.1:{self.enterContext(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}" for _ in range(2)]
        self.url = self.url.replace(self.address, ",".join([UNKNOWN, *silent, self.address]))
        log = self.enterContext(tempfile.TemporaryFile("a+"))
        for _ in range(3):
            leader_of(self.master(timeout="60s", log=log)).stop()
        log.seek(0)
        self.assertNotIn("store_unavailable", log.read())

    def test_a_session_moves_to_the_other_of_two_servers(self) -> None:
        other = f"127.0.0.1:{closed_port(self)}"
        masters = []
        for number, servers in enumerate([f"{self.address},{other}", f"{other},{UNKNOWN},{self.address}"] * 2):
            self.url = f"zk://{servers}{self.path}/c{number}"
            masters.append(leader_of(self.master(timeout="60s")))
        elected = [master.page("/state")["elected_time"] for master in masters]
        self.zk.stop()
        self.server.stop()
        self.server.start()
        for master in masters:
            self.assertEqual(MasterClient(master).send("PUT", "/weights", [{"role": "eng", "weight": 2}]).status, 200)
        self.assertEqual([master.page("/state")["elected_time"] for master in masters], elected)


if __name__ == "__main__":
    unittest.main()
