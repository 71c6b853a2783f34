#!/usr/bin/env python3
"""Tests the isolator network/cni with the standard plugins, and with scripts for plugins that go wrong."""

import contextlib
import glob
import http.client
import itertools
import json
import os
import shutil
import signal
import socket
import sys
import threading
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

import manual_page
from cluster import meseta, wait_until
from executor_test import encoded, executor
from framework import Framework, scalar
from own_network import ENDED, AgentTest, Json, enter_own_network, shell, with_port
from ports_test import listen

PLUGINS = "/usr/lib/cni"
PORTMAP = {"type": "portmap", "capabilities": {"portMappings": True}}
MAPPED = {"port_mappings": [{"host_port": 31000, "container_port": 80}]}
# Answers with the result of the plugin before it.
PASS_ON = f"""{sys.executable} -Sc 'import json; print(json.dumps(json.load(open(0))["prevResult"]))'"""


def setUpModule() -> None:
    enter_own_network(f"{PLUGINS}/bridge", "iptables", "/bin/busybox")


def bridge(number: int, **fields: object) -> Json:
    return {"type": "bridge", "bridge": f"cni{number}", "isGateway": True,
            "ipam": {"type": "host-local", "subnet": f"10.88.{number}.0/24", "dataDir": "/run/addresses"}, **fields}


def joining(*names: str, **fields: object) -> Json:
    return {"type": "MESOS", "network_infos": [{"name": name, **fields} for name in names]}


def addresses(status: Json) -> list[tuple[str, str]]:
    return [(network.get("name"), address["ip_address"])
            for network in status["network_infos"] for address in network["ip_addresses"]]


def leftovers() -> list[str]:
    return (glob.glob("/run/addresses/*/10.*") + glob.glob("/run/meseta/networks/*/")
            or shell("ip -o link show type veth; iptables -t nat -S | sed -n /31000/p").splitlines())


class CniTest(AgentTest):
    def setUp(self) -> None:
        super().setUp()
        enter_own_network()
        self.flags = ["--isolation=network/cni", f"--network_cni_config_dir={self.folder}",
                      f"--network_cni_plugins_dir={self.folder}:{PLUGINS}"]
        self.network("blue", bridge(0), PORTMAP)

    def network(self, name: str, *plugins: Json, **fields: object) -> None:
        config = {"cniVersion": "1.0.0", "name": name, "plugins": plugins, **fields}
        (self.folder / f"{name}.conflist").write_text(json.dumps(config))

    def plugin(self, name: str, **scripts: str) -> Json:
        """A plugin that notes its calls, and runs a script for commands such as ADD."""
        cases = "".join(f"{command}) {script};; " for command, script in scripts.items())
        (self.folder / name).write_text(
            f"#!/bin/sh\ncd {self.folder}; cat > {name}.$CNI_COMMAND; echo $CNI_COMMAND {name} >> calls\n"
            f"case $CNI_COMMAND in {cases}esac\n"
            f"if [ $CNI_COMMAND = ADD ] && grep -q prevResult {name}.ADD; then {PASS_ON} < {name}.ADD; else echo {{}}; fi\n")
        (self.folder / name).chmod(0o755)
        return {"type": name}

    def calls(self) -> list[str]:
        (self.folder / "calls").touch()
        return (self.folder / "calls").read_text().splitlines()

    def output(self, name: str, command: str, container: Json) -> str:
        self.launch(name, command, container=container)
        self.update(name, "TASK_FINISHED")
        return str(self.agent.output(name))

    def failure(self, container: Json, group: Json | None = None, **fields: object) -> str:
        name = f"task{len(self.updates)}"
        self.launch(name, "true", group, container=container, **fields)
        return str(self.update(name, "TASK_FAILED", reason="REASON_CONTAINER_LAUNCH_FAILED")["message"])

    def assert_nothing_left(self) -> None:
        wait_until(lambda: not leftovers())


class Networks(CniTest):
    def test_the_commands_of_the_page(self) -> None:
        manual_page.check_page(self, "docs/reference/networks.md", self.folder, 3, lambda text: text)

    def test_several_networks_are_joined_and_reported(self) -> None:
        (self.folder / "old.conf").write_text(json.dumps({"cniVersion": "0.2.0", "name": "old", **bridge(1)}))
        self.start(*self.flags)
        self.launch("web", listen(80), container=joining("blue", "old"))
        expected = [("blue", "10.88.0.2"), ("old", "10.88.1.2")]
        self.assertEqual(addresses(self.update("web", "TASK_RUNNING")["container_status"]), expected)
        self.assertEqual(addresses(self.agent.page("/containers")[0]["status"]), expected)
        self.agent.first_line("web")
        self.output("client", "bash -c ': < /dev/tcp/10.88.1.2/80'", joining("old"))
        self.kill("web")
        self.assertEqual(addresses(self.update("web", "TASK_KILLED")["container_status"]), expected)
        self.assert_nothing_left()

    def test_a_port_of_the_task_is_mapped(self) -> None:
        self.start(*self.flags)
        self.launch("web", listen(80), container=joining("blue", **MAPPED), resources=with_port(31000))
        self.update("web", "TASK_RUNNING")
        self.agent.first_line("web")
        socket.create_connection(("10.88.0.1", 31000), timeout=30).close()
        self.kill("web")
        self.assert_nothing_left()

    def test_names_are_readable_for_any_user(self) -> None:
        self.network("blue", bridge(0, dns={"nameservers": ["10.88.0.1"], "search": ["a.test", "b.test"]}))
        self.start(*self.flags)
        os.chmod(self.agent.folder.name, 0o755)
        self.launch("names", container={**joining("blue"), "hostname": "db"}, command={
            "user": "nobody", "value": "uname -n; tail -1 /etc/hosts; cat /etc/resolv.conf; grep NoNew /proc/self/status"})
        self.update("names", "TASK_FINISHED")
        self.assertEqual(self.agent.output("names"),
                         "db\n10.88.0.2 db\nnameserver 10.88.0.1\nsearch a.test b.test\nNoNewPrivs:\t1\n")

    def test_the_default_name_servers_are_for_networks_that_report_none(self) -> None:
        self.network("red", bridge(1, dns={"nameservers": ["10.88.1.1"]}))
        dns = {"nameservers": ["10.0.0.53"], "domain": "a.test", "options": ["ndots:2"]}
        self.start(*self.flags, "--default-container-dns", json.dumps({"mesos": [{"network_mode": "CNI", "dns": dns}]}))
        self.assertEqual(self.output("blue", "cat /etc/resolv.conf", joining("blue")),
                         "nameserver 10.0.0.53\ndomain a.test\noptions ndots:2\n")
        self.assertEqual(self.output("red", "cat /etc/resolv.conf", joining("red")), "nameserver 10.88.1.1\n")

    def test_name_servers_on_the_loopback_link_of_the_host_are_left_out(self) -> None:
        own, upstream = self.folder / "resolver", Path("/run/NetworkManager/no-stub-resolv.conf")
        local = "nameserver 127.0.0.1\nnameserver\t127.0.1.1 # cache\nnameserver ::1\nsearch a.test\n"
        own.write_text(local)
        shell(f"mount --bind {own} /etc/resolv.conf")
        self.addCleanup(shell, "umount /etc/resolv.conf")
        self.start(*self.flags)
        self.assertEqual(self.output("none", "cat /etc/resolv.conf", joining("blue")), "search a.test\n")
        wait_until(lambda: "warning name_servers_removed removed=127.0.0.1,127.0.1.1,::1 used=none" in self.log.read_text())
        upstream.parent.mkdir(exist_ok=True)
        upstream.write_text("nameserver 127.0.0.2\nnameserver 10.88.0.7\n")
        self.assertEqual(self.output("behind", "cat /etc/resolv.conf", joining("blue")), "search a.test\nnameserver 10.88.0.7\n")
        own.write_text(local + "nameserver fd00::1")
        self.assertEqual(self.output("other", "cat /etc/resolv.conf", joining("blue")), "search a.test\nnameserver fd00::1\n")

    def test_an_image_gets_the_names_unless_a_volume_replaces_them(self) -> None:
        shell(f"cd {self.folder}; mkdir -p tiny/bin; cp /bin/busybox tiny/bin/sh; echo mine > mine")
        self.start("--isolation=network/cni,filesystem/linux", *self.flags[1:], f"--images-dir={self.folder}")
        container = {**joining("blue"), "hostname": "h" * 64,
                     "mesos": {"image": {"type": "DOCKER", "docker": {"name": "tiny"}}},
                     "volumes": [{"container_path": "/etc/resolv.conf", "host_path": f"{self.folder}/mine", "mode": "RO"}]}
        self.assertEqual(self.output("names", "tail -1 /etc/hosts; cat /etc/hostname /etc/resolv.conf", container).split(),
                         ["10.88.0.2", "h" * 64, "h" * 64, "mine"])

    def test_checks_run_in_the_network_and_its_ports_are_not_watched(self) -> None:
        self.network("blue", bridge(0, isGateway=False))  # The host has no route to it.
        self.start("--isolation=network/cni,network/ports", *self.flags[1:], "--enforce-container-ports",
                   "--container-ports-watch-interval=20ms")
        checks = {"tcp": {"port": 80}, "http": {"port": 80}, "command": {"value": "bash -c ': < /dev/tcp/127.0.0.1/80'"}}
        for kind, check in checks.items():
            self.launch(kind, "touch index.html; busybox httpd -f -p 127.0.0.1:80", container=joining("blue"),
                        health_check={"type": kind.upper(), kind: check, "delay_seconds": 0, "interval_seconds": 0.1,
                                      "grace_period_seconds": 60})
            self.update(kind, "TASK_RUNNING", healthy=True)
            self.kill(kind)

    def test_only_a_task_without_a_named_network_has_that_of_the_host(self) -> None:
        self.start(*self.flags, "--containerizers=process,mesos")
        command = "readlink /proc/self/ns/net"
        self.assertNotEqual(self.output("named", command, joining("blue")), shell(command))
        self.start(*self.flags)
        self.assertEqual(self.output("unnamed", command, {"type": "MESOS", "network_infos": [{}]}), shell(command))
        self.start()
        self.assertEqual(self.output("ignored", command, joining("default")), shell(command))

    def test_the_folder_of_networks_is_enough(self) -> None:
        self.start(*self.flags[1:])
        self.assertIn("10.88.0.2/24", self.output("named", "ip address", joining("blue")))

    def start_with_port_mapping(self, others: str) -> None:
        shell("ip link add public type veth peer name outside && ip address add 10.77.0.1/24 dev public && "
              "ip link set public up && ip link set outside up && ip route add default via 10.77.0.2")
        # Below the ports of the daemons, as a container gets all traffic to its ports.
        self.start("--isolation=network/port_mapping" + others, *self.flags[1:], more=";ephemeral_ports:[4096-8191]")

    def test_only_the_operator_lets_a_task_leave_port_mapping(self) -> None:
        self.start_with_port_mapping("")
        self.assertIn("needs --isolation=network/cni", self.failure(joining("blue")))

    def test_other_tasks_get_port_mapping(self) -> None:
        self.start_with_port_mapping(",network/cni")
        self.assertIn("10.88.0.2/24", self.output("named", "ip address", joining("blue")))
        mapped = self.output("unnamed", "ip address", joining())
        self.assertIn("10.77.0.1/24", mapped)
        self.assertNotIn("cni0", mapped)

    def test_a_custom_executor_reaches_its_agent_and_has_statistics(self) -> None:
        shell("ip address add 10.77.0.1/32 dev lo")
        self.network("blue", bridge(0, isDefaultGateway=True), self.plugin("noted"))
        self.start(*self.flags, "--ip=10.77.0.1", "--insecure")
        self.launch("task", executor=executor(container=joining("blue")), data=encoded("stay"))
        self.assertEqual(addresses(self.update("task", "TASK_RUNNING")["container_status"]), [("blue", "10.88.0.2")])
        table = meseta("containers", f"--agent=10.77.0.1:{self.agent.port}", "--interval=100ms").stdout
        self.assertRegex(table, r"\nworker( +[^-\s]+){11}\n$")
        self.assertEqual(self.calls(), ["ADD noted"])  # An update of its resources runs no plugin.

    def test_wrong_requests_are_refused(self) -> None:
        self.network("plain", bridge(1))
        self.start(*self.flags)
        self.assertIn("unknown network 'red'; expected one of blue, plain", self.failure(joining("red")))
        self.assertIn("'blue' is given twice", self.failure(joining("blue", "blue")))
        self.assertIn("does not own port 31000", self.failure(joining("blue", **MAPPED)))
        self.assertIn("portMappings capability", self.failure(joining("plain", **MAPPED), resources=with_port(31000)))
        for port, wrong, why in ((31001, {"container_port": 65536}, "1 to 65535"), (31002, {"protocol": "ip"}, "tcp, udp")):
            mapping = {"host_port": port, "container_port": 65535, **wrong}
            self.assertIn(why, self.failure(joining("blue", port_mappings=[mapping]), resources=with_port(port)))
        for hostname in ("a\nb", "h" * 65):
            self.assertIn("hostname: expected", self.failure({**joining("blue"), "hostname": hostname}))
        labels = {"labels": [{"key": "k" * 600_000}]}  # Each plugin gets a copy.
        self.assertIn("once the task's NetworkInfo is added", self.failure(joining("blue", labels=labels)))
        pod = {"executor_id": {"value": "pod"}, "type": "DEFAULT", "container": joining("blue", **MAPPED),
               "resources": [scalar("cpus", 0.1), scalar("mem", 32), scalar("disk", 1)]}
        self.assertIn("the executor does not own port 31000", self.failure({"type": "MESOS"}, pod))
        self.assertEqual(leftovers(), [])


class Files(CniTest):
    def test_files_of_any_editor_count_without_a_restart(self) -> None:
        self.start(*self.flags)
        (self.folder / "broken.conf").write_text("{")
        for encoding in ("utf-8-sig", "utf-16"):
            text = json.dumps({"cniVersion": "0.4.0", "name": encoding, **bridge(0)}, indent=2)
            (self.folder / "new.conf").write_text(text, encoding=encoding, newline="\r\n")
            self.output(encoding, "ip link show eth0", joining(encoding))
        self.assertIn("broken.conf:1: ", self.failure(joining("broken")))

    def test_an_agent_with_a_wrong_configuration_does_not_start(self) -> None:
        for text, why in {'{\n"name": "a"\n"type": "b"}': "x.conf:3: ", '{"type": "bridge"}': "x.conf: name: expected",
                          '{"name": "a", "type": "../bridge"}': "type: expected",
                          '{"name": "a", "plugins": []}': "at least one plugin",
                          '{"name": "a", "cniVersion": "2.0.0"}': "cniVersion: '2.0.0'",
                          '{"name": "a", "type": "none"}': "no executable plugin 'none'",
                          '{"name": "blue", "type": "bridge"}': "another file already defines the network 'blue'"}.items():
            (self.folder / "x.conf").write_text(text)
            self.assertIn(why, meseta("execute", *self.flags, "--command=true").stderr)
        self.assertIn("missing --network-cni-config-dir", meseta("execute", self.flags[0], "--command=true").stderr)


class Plugins(CniTest):
    def test_they_are_chained_and_removed_in_reverse_order(self) -> None:
        self.network("chain", self.plugin("a", ADD="""echo '{"ips": [{"address": "fd00::2/64"}]}'; exit"""),
                     {**self.plugin("b"), "args": {"own": [1.5, None, True]}})
        self.start(*self.flags)
        container = joining("chain", groups=["web"], ip_addresses=[{"protocol": "IPv4", "ip_address": "10.0.0.9"}],
                            labels={"labels": [{"key": "app", "value": 'a"b'}]})
        self.output("task", "true", container)
        self.assertEqual(self.calls(), ["ADD a", "ADD b", "DEL b", "DEL a"])
        info = container["network_infos"][0]
        for command in ("ADD", "DEL"):
            self.assertEqual(json.loads((self.folder / f"b.{command}").read_text()), {
                "cniVersion": "1.0.0", "name": "chain", "type": "b", "prevResult": {"ips": [{"address": "fd00::2/64"}]},
                "args": {"own": [1.5, None, True], "org.apache.mesos": {"network_info": info}}})
        self.assertEqual(self.update("task", "TASK_RUNNING")["container_status"]["network_infos"],
                         [{**info, "ip_addresses": [{"protocol": "IPv6", "ip_address": "fd00::2"}]}])

    def test_a_failed_add_is_explained_and_undone(self) -> None:
        self.start(*self.flags)
        for script, why in {"""echo '{"msg": "full", "details": "ask later"}'; exit 1""": "ADD of bad: full: ask later",
                            "echo oops >&2; exit 3": "exit status 3: oops", "kill $$": "signal 15",
                            "echo hello; exit": "invalid result from bad", "yes >&2": "more than 1048576 bytes",
                            "printf %1048577s {}; exit": "more than 1048576 bytes"}.items():
            self.network("red", bridge(1), self.plugin("bad", ADD=script, DEL="exit 1"))
            self.assertIn(why, self.failure(joining("blue", "red")))
            self.assert_nothing_left()
        self.plugin("bad", ADD="printf %1048576s {}; exit")
        self.output("largest", "true", joining("red"))

    def test_one_that_hangs_is_killed(self) -> None:
        self.network("slow", self.plugin("hangs", ADD="sleep 120"))
        self.start(*self.flags, "--network-cni-plugin-timeout=200ms")
        self.assertIn("ADD of hangs: no answer within 200ms", self.failure(joining("slow")))
        self.assert_nothing_left()

    def test_a_failed_del_is_repeated_while_other_networks_stay(self) -> None:
        self.network("red", bridge(1), self.plugin("busy", DEL="[ -e go ] || exit 1"))
        self.start(*self.flags)
        self.launch("web", "sleep 600", container=joining("blue"))
        kept = self.update("web", "TASK_RUNNING")["container_status"]["container_id"]["value"]
        self.output("task", "true", joining("red"))
        wait_until(lambda: "DEL of busy: exit status 1" in self.log.read_text())
        (self.folder / "go").touch()
        wait_until(lambda: glob.glob("/run/meseta/networks/*/") == [f"/run/meseta/networks/{kept}/"])
        self.kill("web")
        self.assert_nothing_left()

    def test_a_failed_del_is_repeated_by_the_next_agent(self) -> None:
        self.network("blue", bridge(0), self.plugin("busy", DEL="[ -e go ] || exit 1; touch deleted"))
        self.start(*self.flags)
        self.output("task", "true", joining("blue"))
        wait_until(lambda: "DEL of busy: exit status 1" in self.log.read_text())
        self.agent.stop()
        (self.folder / "go").touch()
        self.agent.start()
        self.assert_nothing_left()
        self.assertTrue((self.folder / "deleted").exists())


class Recovery(CniTest):
    def run_and_crash(self, container: Json) -> Json:
        self.start(*self.flags, checkpoint=True)
        self.launch("web", "sleep 120", container=container, resources=with_port(31000))
        status: Json = self.update("web", "TASK_RUNNING")["container_status"]
        self.agent.stop(signal.SIGKILL)
        return status

    def test_networks_are_checked(self) -> None:
        self.network("off", self.plugin("off"), disableCheck=True)
        self.network("old", self.plugin("old"), cniVersion="0.3.1")
        self.network("red", self.plugin("lost", CHECK="exit 1"))
        self.run_and_crash(joining("blue", "off", "old", "red"))
        self.agent.start()
        wait_until(lambda: "CHECK of" in self.log.read_text())
        self.assertIn("CHECK of lost", self.log.read_text())
        self.assertEqual([call for call in self.calls() if "CHECK" in call], ["CHECK lost"])
        self.kill("web")

    def test_an_agent_without_the_isolator_and_its_files_reports_and_removes_them(self) -> None:
        status = self.run_and_crash(joining("blue", **MAPPED))
        (self.folder / "blue.conflist").unlink()
        self.agent.command = [word for word in self.agent.command if word not in self.flags]
        # Without this file the agent reregisters before it has found the container's init.
        pid = next(Path(self.agent.folder.name).glob("**/meta/*/web/pid"))
        hidden = pid.rename(pid.with_name("hidden"))
        self.agent.start()
        wait_until(lambda: "reregistered_time" in self.master.page("/slaves")["slaves"][0])
        hidden.rename(pid)
        wait_until(lambda: self.agent.page("/containers"))
        self.assertEqual(addresses(self.agent.page("/containers")[0]["status"]), addresses(status))
        self.framework.call("RECONCILE", reconcile={"tasks": []})
        known = self.update("web", "TASK_RUNNING", reason="REASON_RECONCILIATION")
        self.assertEqual(addresses(known["container_status"]), addresses(status))
        self.kill("web")
        self.assert_nothing_left()

    def test_addresses_are_freed_after_a_restart_of_the_computer(self) -> None:
        os.kill(self.run_and_crash(joining("blue"))["executor_pid"], signal.SIGKILL)
        shell("umount /run/meseta/networks/*/namespace")
        shutil.rmtree("/run/meseta/networks")
        self.agent.start()
        self.assert_nothing_left()

    def crash_in(self, command: str, place: int, checkpoint: bool) -> None:
        plugins = [bridge(0), PORTMAP]
        # The agents of earlier steps still run, and may repeat a DEL. So each step has its own plugin.
        name = f"crash-{command}-{place}-{checkpoint}"
        plugins.insert(place, self.plugin(name, **{command: f"rm {name}.armed && kill -9 $PPID"}))
        self.network("blue", *plugins)
        (self.folder / f"{name}.armed").touch()
        self.start(*self.flags, checkpoint=checkpoint)
        self.launch("task", "true", container=joining("blue", **MAPPED), resources=with_port(31000))
        self.acknowledge_in_background()
        self.assertEqual(self.agent.process.wait(60), -signal.SIGKILL)
        self.agent.stop()
        self.agent.start()
        self.assert_nothing_left()

    def acknowledge_in_background(self) -> None:
        """What a checkpointed task has left is removed when its last update is acknowledged."""
        def acknowledge(framework: Framework) -> None:
            with contextlib.suppress(OSError, http.client.HTTPException):
                framework.state_of("task", *ENDED)

        thread = threading.Thread(target=acknowledge, args=(self.framework,))
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(self.master.stop)

    def test_an_agent_that_is_killed_at_any_step_leaves_nothing(self) -> None:
        for step in itertools.product(("ADD", "DEL"), range(3), (False, True)):
            with self.subTest(step):
                self.crash_in(*step)

    def outlive_agent(self, script: str, *flags: str) -> None:
        self.network("slow", self.plugin("slow", ADD=f"echo $$ > pid; kill -9 $PPID; {script}"))
        self.start(*self.flags, *flags)
        self.launch("task", "true", container=joining("slow"))
        self.agent.process.wait(60)
        self.agent.stop()
        self.agent.start()
        self.assert_nothing_left()

    def test_del_waits_for_the_plugin_of_a_killed_agent(self) -> None:
        self.outlive_agent("sleep 1; echo added >> calls")
        self.assertEqual(self.calls()[:3], ["ADD slow", "added", "DEL slow"])

    def test_the_plugin_of_a_killed_agent_has_the_time_limit_too(self) -> None:
        self.outlive_agent("sleep 120", "--network-cni-plugin-timeout=2s")
        self.assertIn("DEL slow", self.calls())
        self.assertFalse(Path("/proc", (self.folder / "pid").read_text().strip(), "cwd").exists())


if __name__ == "__main__":
    unittest.main()
