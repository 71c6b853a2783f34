#!/usr/bin/env python3
"""Tests tasks and executors in Docker containers, as frameworks launch them, with a real engine."""

import base64
import contextlib
import os
import signal
import socket
import sys
import tempfile
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta, wait_until
from docker_case import Docker, start_engine
from docker_tasks import docker, grace, parameters
from framework import scalar
from sizes import sized


def setUpModule() -> None:
    start_engine().add_host()
    Docker.engine.add_talker()


def ports(begin, end):
    return {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": begin, "end": end}]}}


class Commands(Docker):
    def test_a_shell_replaces_the_entrypoint_and_has_the_variables_and_the_network_of_the_agent(self) -> None:
        variables = {"variables": [{"name": "A", "value": "b c"}, {"name": "MESOS_SANDBOX", "value": "/other"}]}
        line = 'echo $0 $A; echo $MESOS_SANDBOX "$MESOS_ALLOCATION_ROLE" $MESOS_CONTAINER_NAME; readlink /proc/self/ns/net'
        own, of_agent, network = self.run_task({"value": line, "environment": variables}, docker("talker")).splitlines()
        self.assertEqual(own, "/bin/sh b c")
        self.assertRegex(of_agent, r"^/mnt/mesos/sandbox \* mesos-\S+$")
        self.assertEqual(network, os.readlink("/proc/self/ns/net"))

    def test_arguments_go_to_the_entrypoint(self):
        self.assertEqual(self.run_task({"shell": False, "value": "a", "arguments": ["b c"]}, docker("talker")),
                         "said a b c\n")

    def test_a_shell_needs_a_line(self):
        self.refused("command.value: missing", {"shell": True})

    def test_privileged(self):
        mount = "mount -t tmpfs none /mnt"
        self.launch(mount, docker(privileged=True))
        # Docker 20.10 asks for all capabilities, even where root lacks some.
        self.assertRegex(self.end()[1], "exited with status 0|unable to apply caps")
        self.refused("exited with status 1", mount)

    def test_volumes_of_the_engine(self):
        def volume(driver):
            return {"container_path": "/" + driver, "mode": "RW",
                    "source": {"type": "DOCKER_VOLUME", "docker_volume": {"name": "kept", "driver": driver}}}

        self.run_task("echo x > /local/a", docker(volumes=[volume("local")]))
        self.name = "reader"
        by_name = {"container_path": "data", "host_path": "kept", "mode": "RO"}
        self.assertEqual(self.run_task("cat $MESOS_SANDBOX/data/a", docker(volume_driver="local", volumes=[by_name])), "x\n")
        self.refused("must use the same driver", container=docker(volumes=[volume("local"), volume("other")]))

    def test_the_sandbox_is_shared(self):
        self.assertEqual(self.run_task("echo $MESOS_SANDBOX; pwd > $MESOS_SANDBOX/made; hostname",
                                       docker(network="NONE", hostname="own")), "/mnt/mesos/sandbox\nown\n")
        self.assertEqual(self.cluster.output(self.name, "made"), "/\n")

    def test_volumes(self):
        self.name = "ct:1:job"  # So the path of the sandbox has colons.
        with tempfile.TemporaryDirectory() as folder:
            volumes = [{"container_path": "/rw", "host_path": folder, "mode": "RW"},
                       {"container_path": "/ro", "host_path": folder, "mode": "RO"},
                       {"container_path": "/own", "host_path": "a/b", "mode": "RW"}]
            self.assertEqual(self.run_task("echo x > /rw/a; cat /ro/a; echo y > /ro/b || echo no; echo z > /own/c",
                                           docker(volumes=volumes)), "x\nno\n")
        self.assertEqual(self.cluster.output(self.name, "a/b/c"), "z\n")

    def test_parameters(self):
        self.assertEqual(self.run_task("id -u; cat /proc/sys/kernel/shmmni", docker(
            parameters=[{"key": "user", "value": "7"}, {"key": "sysctl", "value": "kernel.shmmni=99"}])), "7\n99\n")
        self.refused("parameter 'nonesuch'", container=docker(parameters=parameters(("nonesuch", ""))))

    def test_the_log_of_the_engine_can_be_configured(self):
        self.started("sleep 1000", docker(parameters=parameters(("log-driver", "local"), ("log-opt", "max-size=1m"))))
        self.assertEqual(self.inspect()["HostConfig"]["LogConfig"], {"Type": "local", "Config": {"max-size": "1m"}})


class Limits(Docker):
    FLAGS = ("--cgroups-enable-cfs", "--max-stdout-size", "1MB", "--sandbox-directory", "/box")

    def test_limits_above_the_resources(self):
        self.started("sleep 1000", cpus=0.5, mem=64, limits={"cpus": {"value": 1.5}, "mem": {"value": 128}})
        self.assertEqual(self.limits(), (512, 150_000, 64, 128))

    def test_the_output_is_kept_short(self):
        # One line: the engine logs line by line, and does not wait long for the rest when a container has ended.
        output = self.run_task("seq 600000 | tr '\\n' ' '; ls /box/stdout", cpus=1).lstrip("\0")
        self.assertEqual(output[-20:], " 600000 /box/stdout\n")
        self.assertLessEqual(len(output), 1 << 20)

    def test_resources_are_limits(self):
        self.started("sleep 1000", cpus=0.5)
        self.assertEqual(self.limits(), (512, 50_000, 32, 32))
        page, = (each for each in self.cluster.page("/slave(1)/containers") if each["executor_id"] == self.name)
        self.assertEqual(page["statistics"]["mem_limit_bytes"], 32 << 20)
        self.assertGreater(page["statistics"]["mem_total_bytes"], 0)


class Networks(Docker):
    def test_ports_and_checks_lead_into_the_container(self) -> None:
        check = {"type": "HTTP", "http": {"port": 81, "path": "/well"}, "delay_seconds": 0, "interval_seconds": 0.1,
                 "grace_period_seconds": 30, "consecutive_failures": 10_000}  # They fail while the container ends.
        status = self.started("mkdir /www; touch /www/well; httpd -p 81 -h /www; echo there | nc -l -p 80",
                              docker(network="BRIDGE", port_mappings=[{"host_port": 31_005, "container_port": 80}]),
                              resources=[ports(31_005, 31_005), scalar("cpus", 0.1)], health_check=check)
        self.assertTrue(self.framework.is_healthy(self.name))
        address = status["container_status"]["network_infos"][0]["ip_addresses"][0]["ip_address"]
        self.assertTrue(address.startswith("172."), address)
        self.assertIn("net_rx_bytes", next(each["statistics"] for each in self.cluster.page("/slave(1)/containers")
                                           if each["executor_id"] == self.name))
        with contextlib.closing(self.connected(31_005)) as stream:
            self.assertEqual(stream.recv(100), b"there\n")
        self.assertEqual(self.end()[0], "TASK_FINISHED")

    def connected(self, port):
        for _ in range(100):
            stream = socket.create_connection(("127.0.0.1", port), timeout=30)
            if stream.recv(1, socket.MSG_PEEK):
                return stream
            stream.close()  # The server in the container does not listen yet.
            time.sleep(0.1)
        raise TimeoutError

    def test_a_network_of_the_user(self):
        self.engine.ask("POST", "/networks/create", {"Name": "own", "IPAM": {"Config": [{"Subnet": "10.77.0.0/24"}]}})
        own = {"name": "own", "port_mappings": [{"host_port": 31_006, "container_port": 80, "protocol": "TCP"}]}
        status = self.started("echo there | nc -l -p 80", docker(network="USER", network_infos=[own]),
                              resources=[ports(31_006, 31_006), scalar("cpus", 0.1)])
        self.assertEqual(status["container_status"]["network_infos"][0]["ip_addresses"][0]["ip_address"], "10.77.0.2")
        with contextlib.closing(self.connected(31_006)) as stream:
            self.assertEqual(stream.recv(100), b"there\n")
        for networks in ([], [{}], [{"name": "own"}, {"name": "bridge"}]):
            self.refused("one NetworkInfo with a name", container=docker(network="USER", network_infos=networks))
        self.refused("nonesuch not found", container=docker(network="USER", network_infos=[{"name": "nonesuch"}]))

    def test_the_first_parameter_overrides_the_network(self):
        container = docker(hostname="own", parameters=parameters(("net", "none"), ("network", "bridge")))
        self.assertEqual(self.run_task("hostname; ip route", container), "own\n")

    def test_others_ports_are_refused(self):
        self.launch(container=docker(network="BRIDGE", port_mappings=[{"host_port": 80, "container_port": 80}]))
        self.assertIn("the task does not own port 80", self.end()[1])


class Ends(Docker):
    def test_exit_code(self):
        self.launch("echo why >&2; exit 3")
        self.assertEqual(self.end()[:2], ("TASK_FAILED", "Command exited with status 3"))
        self.assertEqual(self.cluster.output(self.name, "stderr"), "why\n")

    def test_too_much_memory(self):
        self.launch("dd if=/dev/zero of=/dev/null bs=200M count=1")
        state, message, reason = self.end()
        self.assertEqual((state, reason), ("TASK_FAILED", "REASON_CONTAINER_LIMITATION_MEMORY"))
        self.assertIn("Memory limit exceeded", message)

    def test_the_stop_signal_comes_first_and_sigkill_after_the_grace(self):
        self.started("trap 'echo asked' USR1; echo ready; while :; do sleep 0.1; done",
                     docker(parameters=parameters(("stop-signal", "SIGUSR1"))), kill_policy=grace(4))
        self.cluster.first_line(self.name)
        begun = time.monotonic()
        self.framework.kill(self.name)
        self.assertEqual(self.end()[0], "TASK_KILLED")
        self.assertGreaterEqual(time.monotonic() - begun, 4)
        self.assertEqual(self.cluster.output(self.name), "ready\nasked\n")

    def test_a_signal_is_an_exit_code(self):
        self.started("sleep 1000")
        os.kill(self.inspect()["State"]["Pid"], signal.SIGKILL)
        self.assertEqual(self.end()[:2], ("TASK_FAILED", "Command exited with status 137"))

    def test_no_such_program(self):
        self.launch({"shell": False, "value": "nonesuch"})
        state, message, _ = self.end()
        self.assertEqual(state, "TASK_FAILED")
        self.assertIn("nonesuch", message)

    def test_a_container_that_somebody_removes(self):
        self.started("sleep 1000")
        for container in self.engine.containers():
            self.engine.ask("DELETE", f"/containers/{container}?force=1")
        self.assertEqual(self.end()[0], "TASK_FAILED")


class Many(Docker):
    def test_nothing_is_left_of_many(self):
        at_once = sized(9, 100)  # More than the agent has threads.
        for _ in range(2):
            offer = self.framework.next("OFFERS")["offers"]["offers"][0]
            self.framework.call("SUPPRESS")  # Until all of the agent is free again.
            tasks = [{"name": "t", "task_id": {"value": f"t{i}"}, "agent_id": offer["agent_id"],
                      "command": {"value": "true"}, "container": docker(),
                      "resources": [scalar("cpus", 0.01), scalar("mem", 8)]} for i in range(at_once)]
            self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [
                {"type": "LAUNCH", "launch": {"task_infos": tasks}}]})
            finished = set()
            while len(finished) < len(tasks):
                status = self.framework.next("UPDATE")["update"]["status"]
                self.framework.acknowledge(status)
                self.assertIn(status["state"], ("TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"), status)
                if status["state"] == "TASK_FINISHED":
                    finished.add(status["task_id"]["value"])
            self.framework.call("REVIVE")
        wait_until(lambda: not self.engine.containers())
        self.assertEqual(self.engine.mounts_left(), [])
        self.assertEqual(self.engine.cgroups_left(), [])
        wait_until(lambda: not os.listdir(self.cluster.folder.name + "/agents/0/meta/aside"))


class Executors(Docker):
    def test_an_image_is_an_executor_with_the_resources_of_its_tasks(self):
        clients = os.path.abspath(os.path.dirname(__file__))
        volumes = [{"container_path": path, "host_path": path, "mode": "RO"} for path in sorted({"/usr", sys.prefix, clients})]
        executor = {"executor_id": {"value": "e"}, "type": "CUSTOM",
                    "command": {"value": f"exec {sys.executable} {clients}/plain_executor.py"},
                    "container": docker("host", volumes=volumes)}
        stay = {"executor": executor, "data": base64.b64encode(b"stay").decode()}
        self.framework.start(self.name, cpus=0.5, mem=64, **stay)
        wait_until(lambda: self.limits() == (512, 0, 64, 64))
        self.framework.start("second", cpus=1, mem=128, **stay)
        wait_until(lambda: self.limits() == (1536, 0, 192, 192))
        self.framework.kill("second")
        self.assertEqual(self.framework.end("second")[0], "TASK_KILLED")
        wait_until(lambda: self.limits() == (512, 0, 64, 192))
        self.framework.start("third", cpus=0.5, mem=64, limits={"cpus": {"value": 1}, "mem": {"value": 256}}, **stay)
        wait_until(lambda: self.limits() == (1024, 150_000, 128, 320))
        self.framework.kill("third")
        wait_until(lambda: self.limits() == (512, -1, 64, 320))


class CommandLine(unittest.TestCase):
    def execute(self, *flags):
        return meseta("execute", "--docker-socket", Docker.engine.socket, "--docker-image", *flags)

    def test_runs_an_image(self):
        self.assertEqual(self.execute("talker").stdout, "said nothing\n")
        ran = self.execute("busybox", "--command", "ls /clients", "--volume",
                           os.path.dirname(os.path.abspath(__file__)) + ":/clients:ro")
        self.assertIn("docker_test.py\n", ran.stdout, ran.stderr)

    def test_ports_come_with_a_network(self):
        ran = self.execute("busybox", "--port", "8080:80", "--command", "hostname -i")
        self.assertTrue(ran.stdout.startswith("172."), ran)


if __name__ == "__main__":
    unittest.main()
