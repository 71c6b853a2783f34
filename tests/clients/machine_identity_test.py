"""An identity belongs to one machine: copies, new addresses, and a removal while the machine is away."""

import json
import signal
import subprocess
import unittest

from joined import Host, JoinedCase, service
from own_network import shell
from routed_machines import Machine, become_router, drop_no_packets, drop_packets
from two_computers import need
from waiting import wait_until


def setUpModule() -> None:
    need("wg", "wireguard-go", "busybox")
    become_router()


class Identities(JoinedCase):
    def setUp(self) -> None:
        self.machines = [Machine(), Machine()]
        self.first, self.second = self.host("first", network=self.machines[0]), self.host("second", network=self.machines[1])
        self.token = self.first.init()[0]
        self.second.start("join", self.token)
        self.mark = self.second.home.name
        command = f"echo hello; echo up > index.html; exec busybox httpd -f -p 0.0.0.0:80 -r {self.mark}"
        web = service(command=command, publish=["8080:80"], constraints=["hostname == second"])
        self.first.run("up", self.first.file({"namespace": "shop", "private_network": True, "services": [web]}))

    def processes(self) -> list[str]:
        return shell(f"pgrep -f '^busybox httpd.*{self.mark}' || true").split()

    def is_served(self) -> bool:
        return shell(f"busybox timeout 2 busybox wget -qO- {self.first.ip}:8080 2>/dev/null || true") == "up\n"

    def addresses(self) -> dict[str, str]:
        return {one["name"]: one["ip"] for one in json.loads(self.first.run("machine", "--json"))["machines"]}

    def copy_of_second(self) -> Host:
        copy = self.host("second", network=Machine())
        subprocess.run(["cp", "-a", self.second.folder, copy.folder], check=True)
        settings = copy.folder / "agent/agent.yaml"
        settings.write_text(settings.read_text(encoding="utf-8").replace(str(self.second.folder), str(copy.folder)), encoding="utf-8")
        return copy

    def test_no_command_on_a_copy_harms_the_original(self) -> None:
        before = self.processes(), self.addresses()
        unstarted, copy = self.copy_of_second(), self.copy_of_second()
        self.assertIn("as a copy of second", unstarted.refusal("join", "--ip", unstarted.ip, *unstarted.flags))
        self.assertIn("the cluster keeps second", unstarted.run("leave", "--dir", unstarted.folder, "--yes"))
        copy.begin("join")
        wait_until(lambda: "as a copy of second" in (copy.home / "errors").read_text(encoding="utf-8"))
        self.assertIn("meseta leave --delete-data", copy.log("agent"))
        self.assertIn(f"a second machine at {copy.ip}", self.first.refusal("doctor"))
        self.second.stop()
        self.second.start("join")
        self.assertIn("This copy of second has left", copy.run("leave", "--dir", copy.folder, "--delete-data", "--yes"))
        self.assertEqual((self.processes(), self.addresses()), before)
        self.assertTrue(self.is_served())
        copy.stop()
        copy.flags[copy.flags.index("second")] = "third"
        copy.start("join", self.token)
        self.assertIn("second has left the cluster", self.second.run("leave", "--dir", self.second.folder, "--yes"))
        self.assertEqual(sorted(self.addresses()), ["first", "third"])

    def test_the_original_returns_after_a_copy_has_taken_its_place(self) -> None:
        self.second.stop()
        copy = self.copy_of_second()
        copy.start("join")
        self.assertEqual(self.addresses()["second"], copy.ip)
        copy.stop()
        self.second.start("join")
        self.assertEqual(self.addresses()["second"], self.second.ip)

    def test_an_original_that_was_cut_off_returns_without_a_restart(self) -> None:
        self.addCleanup(drop_no_packets)
        drop_packets(self.machines[1:], self.machines[:1])
        copy = self.copy_of_second()
        copy.start("join")
        self.assertEqual(self.addresses()["second"], copy.ip)
        copy.stop()
        drop_no_packets()
        wait_until(lambda: self.second.log("agent").count("agent_registered") == 2, 90)
        self.assertEqual(self.addresses()["second"], self.second.ip)

    def test_an_agent_follows_a_new_address_while_it_runs_and_while_it_is_down(self) -> None:
        before, address = self.processes(), self.second.ip
        network = address.rsplit(".", 1)[0]
        for is_down, new in ((False, f"{network}.77"), (True, f"{network}.78")):
            if is_down:
                self.second.stop()
            self.machines[1].run(f"ip address delete {address}/24 dev wire; ip address add {new}/24 dev wire; "
                                 f"ip route add default via {network}.1")
            address = new
            if is_down:
                self.second.start("join")
            wait_until(lambda: self.addresses()["second"] == address and self.is_served())  # noqa: B023
            wait_until(lambda: "hello" in self.first.attempt("logs", "web", "-n", "shop", "--request-timeout", "2s").stdout)
        self.assertEqual(self.processes(), before)

    def test_a_machine_that_was_removed_while_away_leaves_the_tunnels_and_ends_its_tasks(self) -> None:
        self.addCleanup(drop_no_packets)
        drop_packets(self.machines[1:], self.machines[:1])
        self.second.stop(signal.SIGKILL)
        self.first.run("machine", "remove", "second", "--yes")
        wait_until(lambda: shell("for one in /run/meseta/routers/*; do nsenter --net=$one/namespace ip link; done").count(": mw") == 1, 10)
        self.assertEqual(len(self.processes()), 1)
        drop_no_packets()
        self.second.begin("join")
        wait_until(lambda: not self.processes() and "meseta" not in self.machines[1].run("ip link; nft list ruleset"))
        wait_until(lambda: "this machine was removed" in (self.second.home / "errors").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
