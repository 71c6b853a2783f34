"""Tasks and executors in containers of a Docker engine, which this file starts for itself."""

import base64
import json
import os
import pathlib
import pwd
import socket
import unittest
import uuid
from typing import Any

from agent_case import EARLY_STARTING
from case import until
from docker_case import Docker, start_engine
from docker_engine import NO_SECCOMP, Engine
from docker_tasks import docker
from marks import Cause, Difference, also_v0, differs, mesos
from messages import SLEEP, Json, encoded, launch, resources, span, task, value
from peers import Executor
from streams import Patience
from task_case import FLAPPING, KILLING, ROLE
from task_case import TaskCase, certificate, creation, health, port_health, volume

ENGINE_TIMEOUT = Difference("the Docker engine hangs during a launch", "the task fails after `--executor_registration_timeout`",
                            "it fails after `--docker-timeout`", Cause.BETTER, "a long pull is not taken for a hang")
STRANGERS_STAY = Difference("a Docker container `mesos-UUID` that the agent does not know", "is removed when the agent starts",
                            "is removed only if it has the label of this agent", Cause.BETTER,
                            "containers of other agents on the same engine stay")

BUSYBOX = docker()
DUAL = {"network": "USER", "network_infos": [{"name": "dual"}]}
NO_GRACE = {"grace_period": span(0)}  # The first process of a container ignores a signal for which it has no handler.
MEGABYTE = 1 << 20


def setUpModule() -> None:
    engine = start_engine("--iptables=false", "--ip6tables=false", *NO_SECCOMP)
    engine.add_talker()
    engine.add_host()
    status, answer = engine.ask("POST", "/networks/create", {"Name": "dual", "EnableIPv6": True,
                                                             "IPAM": {"Config": [{"Subnet": "fd77::/64"}]}})
    assert status == 201, answer


def suite(*tests: str) -> tuple[str, ...]:
    return tuple(f"DockerContainerizerTest.ROOT_DOCKER_{test}" for test in tests)


def container_of(status: Json) -> str:
    return "mesos-" + status["container_status"]["container_id"]["value"]


def addresses(status: Json) -> dict[str, str]:
    """By their protocol."""
    [network] = status["container_status"]["network_infos"]
    found = {one.get("protocol", "IPv4"): one["ip_address"] for one in network["ip_addresses"]}
    assert len(found) == len(network["ip_addresses"]), network
    return found


class DockerCase(TaskCase):
    engine: Engine

    def setUp(self) -> None:
        super().setUp()
        self.engine = Docker.engine
        self.addCleanup(self.engine.reset)

    def begin(self, *agent_flags: str, **info: Any) -> None:
        super().begin("--containerizers", "docker,mesos", "--docker-socket", self.engine.socket, *agent_flags, **info)

    def is_running(self, container: str) -> bool:
        return self.engine.inspect(container).get("State", {}).get("Running", False)

    def assert_ends_with_its_framework(self, running: Json) -> None:
        self.assertTrue(self.is_running(container_of(running)))
        self.framework.call("TEARDOWN")
        until(lambda: not self.is_running(container_of(running)))

    def lines(self, name: str, file: str) -> list[str]:
        return (self.sandbox(name) / file).read_text().splitlines()

    def launch_with_volume(self, command: str) -> None:
        offer = self.framework.offer()
        info = task(offer, "t", command, container=BUSYBOX, resources=[*resources(), volume()], kill_policy=NO_GRACE)
        self.framework.accept(offer, *creation(volume()), launch(info))

    def assert_volume_is_not_mounted(self) -> None:
        until(lambda: self.worker.folder.name not in pathlib.Path("/proc/mounts").read_text())

    def start_executor(self) -> Executor:
        executor = self.executor(container=docker(volumes=[self.own_folder()]))
        self.framework.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        return executor

    def own_folder(self) -> Json:
        return {"container_path": str(self.folder), "host_path": str(self.folder), "mode": "RW"}


class Launches(DockerCase):
    @mesos(*suite("Launch"))
    @also_v0
    def test_a_running_task_tells_of_its_container(self) -> None:
        self.begin()
        running = self.start(container=BUSYBOX, kill_policy=NO_GRACE)
        self.assertEqual(len(addresses(running)), 1)
        shown = self.shown_tasks()
        self.assert_ends_with_its_framework(running)
        self.assertEqual([one["container"]["docker"].get("privileged") for one in shown], [False, False])
        self.assertIsInstance(json.loads(base64.b64decode(running["data"])), list)

    @mesos(*suite("Launch_Executor"))
    def test_an_executor_runs_in_a_container(self) -> None:
        self.begin()
        executor = self.start_executor()
        executor.update("t", "TASK_RUNNING")
        executor.update("t", "TASK_FINISHED")
        container = container_of(self.goes("t", "RUNNING"))
        self.goes("t", "FINISHED")
        self.assertTrue(self.is_running(container))
        self.framework.call("TEARDOWN")
        executor.next("SHUTDOWN")
        executor.exit()
        until(lambda: not self.is_running(container))

    @mesos(*suite("Logs", "AllocationRoleEnvironmentVariable"))
    @also_v0
    def test_a_task_knows_its_role_and_its_output_is_in_the_sandbox(self) -> None:
        self.begin(role="eng")
        self.finishes("echo role $MESOS_ALLOCATION_ROLE; echo complaint >&2", container=BUSYBOX)
        for file, expected in (("stdout", {"role eng"}), ("stderr", {"complaint"})):
            self.assertEqual({"role eng", "complaint"} & set(self.lines("t", file)), expected)

    @mesos(*suite("Default_CMD", "Default_CMD_Override", "Default_CMD_Args"))
    def test_without_a_shell_the_entrypoint_gets_the_command_or_that_of_the_image(self) -> None:
        self.begin()
        commands = {"nothing": {}, "value": {"value": "value"}, "argument": {"arguments": ["argument"]}}
        offer = self.framework.offer()
        self.framework.accept(offer, launch(*(task(offer, name, command_info={"shell": False, **command}, container=docker("talker"))
                                              for name, command in commands.items())))
        for name in commands:
            self.goes(name, "STARTING", "RUNNING", "FINISHED")
            self.assertEqual([[line for line in self.lines(name, file) if line.startswith("said")] for file in ("stdout", "stderr")],
                             [[f"said {name}"], []])

    @mesos(*suite("LaunchSandboxWithColon", "Kill"))
    @also_v0
    def test_a_task_whose_id_has_a_colon_runs_until_it_is_killed(self) -> None:
        self.begin()
        container = container_of(self.start(name="with:colon", container=BUSYBOX, kill_policy=NO_GRACE))
        self.assertTrue(self.is_running(container))
        self.framework.kill("with:colon")
        self.goes("with:colon", "KILLED")
        self.assertFalse(self.is_running(container))

    @mesos(*suite("UNPRIVILEGED_USER_NonRootSandbox"))
    def test_the_output_belongs_to_the_user_of_the_framework(self) -> None:
        self.begin(user="nobody")
        running = self.start(f"echo written; {SLEEP}", container=BUSYBOX, kill_policy=NO_GRACE)
        output = self.sandbox(running["executor_id"]["value"]) / "stdout"
        until(lambda: "written" in output.read_text())
        self.assert_ends_with_its_framework(running)
        self.assertEqual(output.stat().st_uid, pwd.getpwnam("nobody").pw_uid)

    @mesos(*suite("LaunchWithPersistentVolumes"))
    def test_a_persistent_volume_is_in_the_sandbox_while_the_task_runs(self) -> None:
        self.begin(**ROLE)
        self.launch_with_volume("echo kept > /mnt/mesos/sandbox/data/note")
        running = self.runs()
        self.goes("t", "FINISHED")
        self.assertFalse(self.is_running(container_of(running)))
        self.assertEqual(self.volume_file("note").read_text(), "kept\n")
        self.assert_volume_is_not_mounted()


class Failures(DockerCase):
    @mesos(*suite("FetchFailure", "DockerPullFailure"))
    @differs(EARLY_STARTING)
    def test_a_task_fails_if_its_file_or_its_image_is_absent(self) -> None:
        self.begin()
        offer = self.framework.offer()
        self.framework.accept(offer, launch(
            task(offer, "file", container=BUSYBOX, command_info={"value": "true", "uris": [value(str(self.folder / "absent"))]}),
            task(offer, "image", container=docker(f"127.0.0.1:{self.serve()}/absent"))))
        for name in ("file", "image"):
            self.assert_has(self.goes(name, "STARTING", "FAILED"), reason="REASON_CONTAINER_LAUNCH_FAILED")

    @mesos(*suite("DockerInspectDiscard"))
    def test_an_executor_whose_container_cannot_start_is_lost(self) -> None:
        self.begin()
        self.framework.launch(executor={"executor_id": value("e"), "command": {"shell": False, "value": "/absent"},
                                        "container": BUSYBOX, "resources": resources()})
        self.goes("t", "FAILED")
        self.assert_has(self.framework.next("FAILURE"), executor_id=value("e"))

    @mesos("HungDockerTest.ROOT_DOCKER_InspectHungDuringPull")
    @differs(EARLY_STARTING, ENGINE_TIMEOUT)
    def test_a_launch_fails_if_the_engine_does_not_answer(self) -> None:
        silent = self.enterContext(socket.socket(socket.AF_UNIX))
        silent.bind(str(self.folder / "socket"))
        silent.listen()
        TaskCase.begin(self, "--containerizers", "docker,mesos", "--docker-socket", str(self.folder / "socket"),
                       "--executor-registration-timeout", "100ms", "--docker-timeout", "1s")
        self.framework.launch(container=BUSYBOX)
        self.assert_has(self.goes("t", "STARTING", "FAILED"), reason="REASON_CONTAINER_LAUNCH_FAILED")


class Kills(DockerCase):
    @mesos(*suite("MaxCompletionTime"))
    def test_a_task_fails_at_its_time_limit(self) -> None:
        self.begin()
        self.start(container=BUSYBOX, max_completion_time=span(0.05))
        self.assert_has(self.goes("t", "FAILED"), reason="REASON_MAX_COMPLETION_TIME_REACHED")

    def test_the_data_of_a_short_task_have_no_values_of_variables(self) -> None:
        self.begin()
        self.framework.acknowledges = False
        variables = {"variables": [{"name": "WORD", "value": "hush"}]}
        self.framework.launch(container=BUSYBOX, command_info={"value": "true", "environment": variables})
        starting = self.goes("t", "STARTING")
        until(lambda: "TASK_FINISHED" in json.dumps(self.worker.page("/state")))
        self.framework.acknowledge(starting)
        data = base64.b64decode(self.goes("t", "RUNNING")["data"])
        self.assertIn("WORD=", json.loads(data)[0]["Config"]["Env"])
        self.assertNotIn(b"hush", data)

    @mesos(*suite("OverrideKillPolicy"))
    def test_a_kill_ends_the_container_after_its_own_grace_period(self) -> None:
        self.begin()
        container = container_of(self.start(container=BUSYBOX, kill_policy={"grace_period": span(3600)}))
        self.assertTrue(self.is_running(container))
        self.framework.kill(kill_policy={"grace_period": {"nanoseconds": 100}})
        self.goes("t", "KILLED")
        self.assertFalse(self.is_running(container))

    @mesos(*suite("TaskKillingCapability", "NoTransitionFromKillingToFinished"))
    def test_a_killed_task_is_killing_and_then_killed_even_if_it_exits_with_0(self) -> None:
        self.begin(**KILLING)
        running = self.start("trap 'exit 0' TERM; : > $MESOS_SANDBOX/ready; sleep 600 & wait", container=BUSYBOX)
        until((self.sandbox("t") / "ready").exists)
        self.assertTrue(self.is_running(container_of(running)))
        self.framework.kill()
        self.goes("t", "KILLING", "KILLED")
        self.assertFalse(self.is_running(container_of(running)))

    @mesos(*suite("NoTransitionFromKillingToRunning"))
    def test_health_is_not_reported_once_a_kill_has_begun(self) -> None:
        self.begin(**KILLING)
        with socket.create_server(("127.0.0.1", 0), backlog=1000) as server:
            self.start(container=BUSYBOX, health_check=port_health("TCP", server.getsockname()[1]), kill_policy={"grace_period": span(0.3)})
            self.reports_health(True)
            self.framework.kill()
            killing = self.goes("t", "KILLING")
        self.assert_has(self.goes("t", "KILLED"), healthy=None)
        self.assert_has(killing, healthy=None)


class Limits(DockerCase):
    def limits(self, running: Json) -> Json:
        return self.engine.inspect(container_of(running))["HostConfig"]

    @mesos(*suite("Usage"))
    def test_the_statistics_have_requests_limits_and_use(self) -> None:
        self.begin()
        self.start("exec dd if=/dev/zero of=/dev/null", container=BUSYBOX, resources=resources(1, 64), kill_policy=NO_GRACE,
                   limits={"cpus": {"value": 2}, "mem": {"value": 128}})
        used = until(lambda: next((one["statistics"] for one in self.worker.page("/monitor/statistics") if all(
            one["statistics"].get(key) for key in ("cpus_user_time_secs", "cpus_system_time_secs", "mem_rss_bytes"))), None))
        self.framework.kill()
        self.goes("t", "KILLED")
        until(lambda: not self.worker.page("/monitor/statistics"))
        self.assert_has(used, cpus_soft_limit=1, cpus_limit=2, mem_soft_limit_bytes=64 * MEGABYTE, mem_limit_bytes=128 * MEGABYTE)

    @mesos(*suite("CGROUPS_CFS_CgroupsEnableCFS"))
    def test_with_cfs_the_processors_of_a_task_are_its_quota(self) -> None:
        self.begin("--cgroups-enable-cfs")
        running = self.start(container=BUSYBOX, resources=resources(1), kill_policy=NO_GRACE)
        self.assert_has(self.limits(running), CpuQuota=100_000)
        self.assertIn("data", running)

    @mesos(*suite("CGROUPS_CFS_CommandTaskLimits"))
    def test_requests_are_soft_and_limits_are_hard(self) -> None:
        memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // MEGABYTE
        self.begin("--resources", f"cpus:2;mem:{memory}")
        running = self.start(container=BUSYBOX, resources=resources(1, memory // 2), kill_policy=NO_GRACE,
                             limits={"cpus": {"value": 2}, "mem": {"value": memory}})
        self.assert_has(self.limits(running), CpuShares=1024, CpuQuota=200_000, MemoryReservation=memory // 2 * MEGABYTE,
                        Memory=memory * MEGABYTE)
        self.assertAlmostEqual(self.limits(running)["OomScoreAdj"], 500, delta=1)
        self.assertIn("data", running)

    @mesos(*suite("CGROUPS_CFS_CommandTaskInfiniteLimits"))
    def test_infinite_limits_are_none(self) -> None:
        self.begin()
        running = self.start(container=BUSYBOX, kill_policy=NO_GRACE, limits={"cpus": {"value": "Infinity"}, "mem": {"value": "Infinity"}})
        self.assertLessEqual(max(self.limits(running)[key] for key in ("CpuQuota", "Memory")), 0)
        self.assertIn("data", running)


class Restarts(DockerCase):
    @mesos(*suite("SlaveRecoveryTaskContainer", "RecoverPersistentVolumes"))
    def test_a_container_its_volume_and_its_updates_outlive_the_agent(self) -> None:
        self.begin(**ROLE, checkpoint=True)
        self.framework.acknowledges = False
        self.launch_with_volume(f": > $MESOS_SANDBOX/data/began; {SLEEP}")
        self.goes("t", "STARTING")
        until(self.volume_file("began").exists)
        self.worker.stop()
        self.framework.acknowledges = True
        self.worker.restart()
        self.goes("t", "STARTING")
        self.assert_ends_with_its_framework(self.framework.until("t", "TASK_RUNNING"))
        self.assert_volume_is_not_mounted()

    @mesos("DockerContainerizerTest.DISABLED_ROOT_DOCKER_SlaveRecoveryExecutorContainer")
    def test_an_executor_in_a_container_outlives_the_agent(self) -> None:
        self.begin(checkpoint=True)
        executor = self.start_executor()
        self.worker.stop()
        self.worker.restart()
        starting = {"task_id": value("t"), "state": "TASK_STARTING", "source": "SOURCE_EXECUTOR", "uuid": encoded(uuid.uuid4().bytes)}
        executor.subscribe(unacknowledged_updates=[{"status": starting}])
        self.assertTrue(self.is_running(container_of(self.goes("t", "STARTING"))))

    @mesos(*suite("SkipRecoverMalformedUUID"))
    def test_a_container_whose_name_has_no_id_is_no_orphan(self) -> None:
        self.assertTrue(self.outlives_a_restart("mesos-stranger"))

    @mesos(*suite("Recover", "KillOrphanContainers"))
    @differs(STRANGERS_STAY)
    def test_a_container_that_the_agent_has_not_made_is_no_orphan(self) -> None:
        self.assertTrue(self.outlives_a_restart(f"mesos-{uuid.uuid4()}"))

    def outlives_a_restart(self, stranger: str) -> bool:
        """The container of a task beside it must do so."""
        self.engine.ask("POST", f"/containers/create?name={stranger}",
                        {"Image": "busybox", "Cmd": ["sleep", "600"], "HostConfig": {"NetworkMode": "host"}})
        self.engine.ask("POST", f"/containers/{stranger}/start")
        self.begin(checkpoint=True)
        running = self.start(container=BUSYBOX, kill_policy=NO_GRACE)
        self.worker.restart()
        until(lambda: self.worker.metric("slave/registered"))
        self.assert_ends_with_its_framework(running)
        return self.is_running(stranger)


class Networks(DockerCase):
    @mesos(*suite("NC_PortMapping"))
    def test_a_port_of_the_machine_leads_to_the_container(self) -> None:
        self.begin()
        ports = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31000, "end": 31000}]}}
        running = self.start("nc -l -p 80 -e sh -c 'cat > heard' && cat heard", resources=[*resources(), ports],
                             container=docker(network="BRIDGE", port_mappings=[{"host_port": 31000, "container_port": 80}]))
        pid = self.engine.inspect(container_of(running))["State"]["Pid"]
        until(lambda: any(":0050 " in pathlib.Path(f"/proc/{pid}/net/{table}").read_text() for table in ("tcp", "tcp6")))
        with socket.create_connection(("127.0.0.1", 31000), Patience.seconds) as connection:
            connection.sendall(b"greeting\n")
        self.goes("t", "FINISHED")
        self.assertIn("greeting", self.lines("t", "stdout"))

    @mesos(*suite("DefaultDNS"))
    def test_the_agent_gives_name_servers_to_containers_that_name_none(self) -> None:
        dns = {"nameservers": ["127.0.0.2", "127.0.0.3"], "search": ["one.test", "two.test"], "options": ["timeout:1", "ndots:2"]}
        modes = [{"network_mode": "BRIDGE", "dns": dns}, {"network_mode": "USER", "dns": {"search": ["any.test"]}},
                 {"network_mode": "USER", "network_name": "dual", "dns": {"search": ["dual.test"]}}]
        self.begin("--default_container_dns", json.dumps({"docker": modes}))
        own = {"network": "BRIDGE", "parameters": [{"key": "dns-search", "value": "own.test"}]}
        for name, fields, expected in (("bridge", {"network": "BRIDGE"}, list(dns.values())), ("user", DUAL, [[], ["dual.test"], []]),
                                       ("own", own, [[], ["own.test"], []]), ("host", {}, [[], [], []])):
            running = self.start(name=name, container=docker(**fields), kill_policy=NO_GRACE)
            settings = self.engine.inspect(container_of(running))["HostConfig"]
            self.assertEqual([settings[key] or [] for key in ("Dns", "DnsSearch", "DnsOptions")], expected, name)

    @mesos("DockerContainerizerIPv6Test.ROOT_DOCKER_LaunchIPv6HostNetwork")
    def test_a_task_in_the_network_of_the_machine_has_both_addresses_of_the_agent(self) -> None:
        self.begin("--ip6", "::1")
        running = self.start(container=BUSYBOX, kill_policy=NO_GRACE)
        shown = self.shown_tasks()
        self.assert_ends_with_its_framework(running)
        self.assertEqual(addresses(running), {"IPv4": "127.0.0.1", "IPv6": "::1"})
        self.assertEqual([one["container"]["docker"].get("privileged") for one in shown], [False, False])
        self.assertIsInstance(json.loads(base64.b64decode(running["data"])), list)

    @mesos("DockerContainerizerIPv6UserNetworkTest.ROOT_DOCKER_USERNETWORK_LaunchIPv6Container")
    def test_a_task_has_both_addresses_of_its_network(self) -> None:
        self.begin()
        running = self.start(container=docker(**DUAL), kill_policy=NO_GRACE)
        statuses = self.shown_tasks()[1]["statuses"]
        self.assert_ends_with_its_framework(running)
        self.assertEqual(list(addresses(running)), ["IPv4", "IPv6"])
        self.assertTrue(addresses(running)["IPv6"].startswith("fd77::"))
        self.assertEqual(addresses(statuses[1]), addresses(running))
        self.assertIn("data", running)


class Health(DockerCase):
    def assert_healthy_by_both_protocols(self, command: str, container: Json, kind: str, **fields: Any) -> None:
        self.begin()
        offer, protocols = self.framework.offer(), ("IPv4", "IPv6")
        self.framework.accept(offer, launch(*(
            task(offer, protocol, command, container=container, kill_policy=NO_GRACE,
                 health_check=port_health(kind, 80, protocol=protocol, **fields)) for protocol in protocols)))
        for protocol in protocols:
            self.runs(protocol)
            self.reports_health(True, name=protocol)

    @mesos("DockerContainerizerHealthCheckTest.ROOT_DOCKER_USERNETWORK_NETNAMESPACE_HealthyTaskViaHTTP")
    def test_a_page_is_checked_in_the_network_of_the_container(self) -> None:
        self.assert_healthy_by_both_protocols("mkdir site; : > site/index.html; exec httpd -f -h site", docker(**DUAL), "HTTP")

    @mesos("DockerContainerizerHealthCheckTest.ROOT_DOCKER_USERNETWORK_NETNAMESPACE_HealthyTaskViaHTTPS")
    def test_a_page_with_tls_is_checked_in_the_network_of_the_container(self) -> None:
        programs = {"container_path": "/usr", "host_path": "/usr", "mode": "RO"}
        self.assert_healthy_by_both_protocols(f"exec openssl s_server -www -port 80 -cert {certificate(self.folder)}",
                                              docker("host", volumes=[programs, self.own_folder()], **DUAL), "HTTP", scheme="https")

    @mesos("DockerContainerizerHealthCheckTest.ROOT_DOCKER_USERNETWORK_NETNAMESPACE_HealthyTaskViaTCP")
    def test_a_port_is_checked_in_the_network_of_the_container(self) -> None:
        self.assert_healthy_by_both_protocols("exec httpd -f", docker(**DUAL), "TCP")

    @mesos("DockerContainerizerHealthCheckTest.ROOT_DOCKER_DockerHealthyTask",
           "DockerContainerizerHealthCheckTest.ROOT_DOCKER_DockerHealthyTaskWithQuotedCommand")
    def test_a_command_with_quotes_makes_a_task_healthy(self) -> None:
        self.begin()
        self.start(container=BUSYBOX, kill_policy=NO_GRACE, health_check=health("""test '"' = \\\""""))
        self.reports_health(True)

    @mesos("DockerContainerizerHealthCheckTest.ROOT_DOCKER_DockerHealthStatusChange")
    def test_a_command_runs_in_the_container_and_each_change_is_reported(self) -> None:
        self.begin()
        outside = self.folder / "mark"
        outside.write_text("of the machine")
        self.start(container=BUSYBOX, kill_policy=NO_GRACE,
                   health_check=health(FLAPPING.replace("cd $MESOS_SANDBOX", f"mkdir -p {self.folder}; cd {self.folder}")))
        self.reports_health(False, True, False)
        self.assertEqual(outside.read_text(), "of the machine")


if __name__ == "__main__":
    unittest.main()
