#!/usr/bin/env python3
"""Tests the refusals and warnings of docs/reference/fields.md."""

import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import AgentApi, call_of, new_id
from cluster import meseta, wait_until
from executor_test import executor
from field_case import FieldCase, image, labels
from framework import scalar
from module_case import loading

HOSTNAME = "container.hostname is ignored: needs --containerizers=mesos"


class WarningCase(FieldCase):
    def assert_warned(self, name: str, warning: str) -> None:
        self.output_of(name)
        for status in (self.framework.updates[name][0], self.framework.running(name)):
            self.assertEqual((status.get("message"), status.get("labels")), ("Warning: " + warning, labels(**{"meseta.warning": warning})))
        container = status["container_status"]["container_id"]["value"]
        wait_until(lambda: any("warning field_ignored" in line and f'{container} why="{warning}"' in line
                               for line in (self.folder / "log").read_text().splitlines()))

    def assert_quiet(self, name: str) -> None:
        self.output_of(name)
        self.assertNotIn("ignored", json.dumps(self.framework.updates[name]))


class Processes(WarningCase):
    @classmethod
    def flags(cls) -> tuple[str, ...]:
        return "--containerizers", "process"

    def test_the_first_status_and_the_log_have_a_warning(self) -> None:
        for checkpoint in (False, True):
            self.subscribe(checkpoint)
            self.assert_warned(self.start("true", {"hostname": "db"}), HOSTNAME)

    def test_tasks_get_the_warnings_about_their_executor(self) -> None:
        container = {"type": "MESOS", "hostname": "db"}
        self.assert_warned(self.start_group({"container": container}), "executor." + HOSTNAME)
        self.assert_warned(self.start(None, executor=executor(container=container)), "executor." + HOSTNAME)

    def test_execute_prints_it(self) -> None:
        self.doCleanups()
        task = {"command": {"value": "echo ran"}, "container": {"type": "MESOS", "hostname": "db"}}
        ran = meseta("execute", "--master", f"127.0.0.1:{self.cluster.port}", "--task", json.dumps(task))
        self.assertEqual((ran.returncode, ran.stdout, ran.stderr.count(HOSTNAME)), (0, "ran\n", 1), ran.stderr)

    def test_a_refusal_names_the_field_and_the_flag(self) -> None:
        for field, container in (("volumes.host_path", {"volumes": [{"container_path": "a", "host_path": str(self.folder), "mode": "RW"}]}),
                                 ("linux_info.effective_capabilities", {"linux_info": {"effective_capabilities": {}}}),
                                 ("linux_info.share_pid_namespace=false", {"linux_info": {"share_pid_namespace": False}})):
            why = f"container.{field}: needs --containerizers=mesos"
            for name, above in ((self.start("true", container), ""),
                                (self.start(None, executor=executor(field, container={"type": "MESOS", **container})), "executor.")):
                state, message, reason = self.framework.end(name)
                self.assertEqual((state, reason), ("TASK_FAILED", "REASON_CONTAINER_LAUNCH_FAILED"))
                self.assertIn("process: " + above + why, message)
        self.assertIn("--containerizers=mesos", self.framework.end(self.start("true", {"network_infos": [{"name": "blue"}]}))[1])

    def test_defaults_and_empty_messages_ask_for_nothing(self) -> None:
        container = {"hostname": "", "mesos": {}, "volumes": [], "rlimit_info": {}, "tty_info": None,
                     "docker": {"image": "", "network": "HOST", "privileged": False, "force_pull_image": False},
                     "network_infos": [{"name": "", "ip_addresses": [{}, {"protocol": "IPv4"}], "labels": {}}],
                     "linux_info": {"share_cgroups": False, "shm_size": 0, "seccomp": {"unconfined": False}}}
        self.assert_quiet(self.start("true", container, labels={}, limits={}))
        self.assert_quiet(self.start_group({"container": {"type": "MESOS", **container}}))

    def test_a_nested_container_is_refused_by_the_field(self) -> None:
        parent = self.framework.running(self.start("exec sleep 600"))["container_status"]["container_id"]
        status, text = AgentApi(self, self.cluster.port).post(call_of(
            "LAUNCH_NESTED_CONTAINER", container_id=new_id(parent), command={"value": "true"},
            container={"type": "MESOS", "linux_info": {"shm_size": 1}}))
        self.assertEqual((status, text.split(b":")[0]), (501, b"container.linux_info.shm_size"))


class Mesos(WarningCase):
    @classmethod
    def resources(cls) -> str:
        return super().resources() + ";gpus:1"

    def setUp(self) -> None:
        self.subscribe(capabilities=[{"type": "GPU_RESOURCES"}])

    def test_gpus_without_their_isolator_are_a_warning(self) -> None:
        self.assert_warned(self.start(resources=[scalar("gpus", 1)]),
                           "resources: gpus are counted but not isolated: giving the task its own cards requires --isolation=gpu/cdi")

    def test_what_frameworks_always_send_does_not_stop_a_task(self) -> None:
        self.assert_quiet(self.start(labels={}))  # Spark.
        pod = {"type": "MESOS", "linux_info": {"share_cgroups": False}, "network_infos": [{"ip_addresses": [{}], "labels": {}}]}
        self.assert_quiet(self.start_group({"container": pod}, container=pod))  # Marathon.
        self.words("true", {"network_infos": [{"name": "default"}], "hostname": "a", "linux_info": {}})  # mesos-compose.
        self.assert_warned(self.start("true", {"docker": {"image": "", "network": "HOST", "privileged": "true"}}),  # Airflow.
                           "container.docker.privileged is ignored: needs --containerizers=docker and a container of type DOCKER")

    def test_what_it_cannot_provide_is_refused(self) -> None:
        volume = {"container_path": "a", "mode": "RW"}
        both_ways = {"type": "HOST_PATH", "host_path": {"path": str(self.folder), "mount_propagation": {"mode": "BIDIRECTIONAL"}}}
        for why, container in (("docker.network=NONE: needs --containerizers=docker", {"docker": {"image": "", "network": "NONE"}}),
                               ("volumes.image:", {"volumes": [{**volume, **image("a")["mesos"]}]}),
                               ("volumes.source.host_path.mount_propagation.mode=BIDIRECTIONAL:",
                                {"volumes": [{**volume, "source": both_ways}]})):
            self.assertIn("container." + why, self.framework.end(self.start("true", container))[1])
            member = self.start_group({"container": {"type": "MESOS", **container}})
            self.assertIn("executor.container." + why, self.framework.end(member)[1])


class SeveralContainerizers(WarningCase):
    @classmethod
    def flags(cls) -> tuple[str, ...]:
        return (*loading(wrapper={"folder": str(cls.folder)}), "--containerizers", "process,wrapper,mesos",
                "--isolation-on-request", "posix/rlimits")

    def test_warnings_are_of_the_one_that_runs_the_task(self) -> None:
        shared = {"linux_info": {"share_pid_namespace": True}}
        self.assert_quiet(self.start("true", shared))
        self.assert_warned(self.start("true", {**image("a"), **shared}),
                           "container.linux_info.share_pid_namespace is ignored: needs --containerizers=mesos")
        limited = {"rlimit_info": {"rlimits": [{"type": "RLMT_CORE", "soft": 0, "hard": 0}]}}
        self.assert_warned(self.start("true", limited, limits={"mem": {"value": 64}}),
                           "limits.mem is ignored: needs --isolation=cgroups/mem on this agent")


if __name__ == "__main__":
    unittest.main()
