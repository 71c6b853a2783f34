#!/usr/bin/env python3
"""Tests the modules that act on tasks: hooks, isolators, containerizers, estimators and QoS controllers."""

import json
import os
import signal
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, meseta, wait_until
from framework import Framework, scalar
from master_client import Json, MasterClient, offer_to, subscribed
from module_case import ModuleCase, loading
from rights import needs_containers
from waiting import attempts

IMAGE = {"container": {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": "alpine"}}}}}
ENDS = ("TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_GONE", "TASK_LOST", "TASK_ERROR", "TASK_DROPPED")
FAST = ("--allocation-interval", "10ms")


def labels(**values: str) -> Json:
    return {"labels": {"labels": [{"key": key, "value": value} for key, value in values.items()]}}


def fits(offer: Json, needed: list[Json]) -> bool:
    offered = {(one["name"], "revocable" in one): one["scalar"]["value"] for one in offer["resources"] if "scalar" in one}
    return all(offered.get((one["name"], "revocable" in one), 0) >= one["scalar"]["value"] for one in needed)


def launch(framework: Framework, name: str, command: Json, until: tuple[str, ...] = ENDS, **more: Json) -> Json:
    """Launches a task on the first offer that is large enough. Returns its status."""
    needed = more.get("resources", [scalar("cpus", more.get("cpus", 0.1)), scalar("mem", more.get("mem", 32))])
    for _ in attempts(f"an offer of {needed}"):
        if fits(offer := offer_to(framework), needed):
            break
        framework.call("DECLINE", decline={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0}})
    framework.launch(offer, name, command, **more)
    return framework.state_of(name, *until)


def start(framework: Framework, name: str, command: str = "sleep 1000", **more: Json) -> None:
    status = launch(framework, name, command, ("TASK_RUNNING", *ENDS), **more)
    assert status["state"] == "TASK_RUNNING", status


def restart(cluster: Daemon, framework: Framework) -> None:
    cluster.stop(signal.SIGKILL)
    cluster.start()
    framework.disconnect()
    framework.subscribe()
    framework.next("SUBSCRIBED")


class Hooks(ModuleCase):
    def test_they_change_tasks_and_agents_in_order_and_one_that_fails_is_skipped(self) -> None:
        cluster = self.logging(*loading(marker={"mark": "a"}, second_marker={"mark": "b", "does": "throw"}, third_marker={"mark": "c"}),
                               "--hooks", "third_marker,second_marker,marker")
        start(subscribed(self, cluster), "job", "echo $MARKS; sleep 1000", **labels(marks="-"))
        self.assertEqual(cluster.first_line("job"), "-ca")
        task = cluster.page("/tasks")["tasks"][0]
        self.assertEqual((task["labels"], task["resources"]["mem"]), ([{"key": "marks", "value": "-ca"}], 34))
        agent = cluster.page("/slaves")["slaves"][0]
        self.assertEqual((agent["attributes"], agent["resources"]["marks"]), ({"a": "yes", "c": "yes"}, 2))
        self.assertRegex(self.log(), r'module_failed module=second_marker why="agent_resources\(\) threw')

    def test_a_task_must_fit_its_offer_afterwards(self) -> None:
        framework = subscribed(self, self.logging(*loading(marker={"mark": "a"}), "--hooks", "marker"))
        self.assertEqual(launch(framework, "job", "true", mem=1024)["state"], "TASK_ERROR")

    def test_their_names_are_checked(self) -> None:
        self.refused_start("--hooks: marker is given twice", *loading(marker={}), "--hooks", "marker,marker")
        self.refused_start("--hooks: module 'lender': its kind is estimator", *loading(lender={}), "--hooks", "lender")
        self.refused_start("cannot write /no/log", *loading("meseta_log_hook", meseta_log_hook={"file": "/no/log"}),
                           "--hooks", "meseta_log_hook")

    def test_the_log_hook_writes_launches_and_lost_agents(self) -> None:
        file = self.folder / "events"
        flags = (*loading("meseta_log_hook", meseta_log_hook={"file": str(file)}), "--hooks", "meseta_log_hook")
        master = self.logging(*flags, "--agent-reregister-timeout", "100ms", kind="master")
        agent = self.logging(*flags, "--master", f"127.0.0.1:{master.port}", "--hostname", "rack-1", kind="agent")
        command = {"value": "true", "environment": {"variables": [{"name": "KEY", "value": "hidden"}]}}
        launch(subscribed(self, master, name="nightly", role="eng"), "job", command, **labels(team='a "b"\n'))
        identity = MasterClient(master).agent_id()
        agent.stop(signal.SIGKILL)
        wait_until(lambda: "agent_lost" in file.read_text(encoding="utf-8"))
        MasterClient(master).change("MARK_AGENT_GONE", agent_id=identity)
        self.assertNotIn("hidden", file.read_text(encoding="utf-8"))
        lines = [json.loads(line) for line in file.read_text(encoding="utf-8").splitlines()]
        self.assertEqual([line["event"] for line in lines],
                         ["agent_starting", "task_requested", "task_starting", "agent_lost", "agent_lost"])
        for line in lines[1:3]:
            self.assertEqual([line[key] for key in ("task", "framework_name", "role", "agent", "labels")],
                             ["job", "nightly", "eng", identity["value"], {"team": 'a "b"\n'}])
        self.assertEqual(lines[1]["resources"], "cpus:0.1;mem:32")
        self.assertEqual([(line["agent"], line["hostname"]) for line in lines[3:]], [(identity["value"], "rack-1")] * 2)


class Containers(ModuleCase):
    """What isolators and containerizers have in common is tested with both."""

    def setUp(self) -> None:
        super().setUp()
        self.kept = self.folder / "kept"
        self.kept.mkdir()
        self.modules = loading(keeper={"folder": str(self.kept)}, wrapper={"folder": str(self.kept)})
        self.kinds = {"keeper": (("--isolation", "keeper"), {}), "wrapper": (("--containerizers", "wrapper,mesos"), IMAGE)}

    def test_a_module_sets_up_refuses_and_ends_containers(self) -> None:
        for name, (flags, more) in self.kinds.items():
            cluster = self.logging(*FAST, *self.modules, *flags)
            framework = subscribed(self, cluster)
            status = launch(framework, "a", f"echo $MEM $(ulimit -n) $(ls {self.kept} | wc -l); exit 3", mem=2, **more)
            self.assertEqual((status["message"], cluster.first_line("a")), ("Command exited with status 3", "2097152 77 1"))
            self.assertEqual(os.listdir(self.kept), [])
            status = launch(framework, "b", "true", **labels(refuse="yes"), **more)
            self.assertEqual(status["reason"], "REASON_CONTAINER_LAUNCH_FAILED")
            self.assertTrue(status["message"].endswith(f"{name}: the label says so"), status)
            status = launch(framework, "c", "touch end; sleep 1000", **more)
            self.assertEqual((status["reason"], status["message"]), ("REASON_CONTAINER_LIMITATION", f"{name}: the sandbox says so"))

    def test_a_task_fails_if_create_does(self) -> None:
        self.kept.rmdir()
        framework = subscribed(self, self.logging(*self.modules, "--isolation", "keeper"))
        self.assertEqual(launch(framework, "a", "true")["message"], "keeper: no folder")

    def test_the_next_agent_inspects_and_cleans_up(self) -> None:
        for flags, more in self.kinds.values():
            cluster = self.logging(*FAST, *self.modules, *flags)
            start(subscribed(self, cluster), "ends", **more)
            cluster.stop(signal.SIGKILL)
            cluster.start()
            self.assertEqual(os.listdir(self.kept), [])
            framework = subscribed(self, cluster, checkpoint=True)
            start(framework, "stays", "echo $PWD; sleep 1000", **more)
            sandbox = Path(cluster.first_line("stays"))
            restart(cluster, framework)
            self.assertEqual(os.listdir(self.kept), [sandbox.name])
            (sandbox / "end").touch()
            self.assertEqual(framework.state_of("stays", *ENDS)["reason"], "REASON_CONTAINER_LIMITATION")
            wait_until(lambda: not os.listdir(self.kept))

    def test_recover_cleanup_calls_the_modules(self) -> None:
        for flags, more in self.kinds.values():
            cluster = self.logging(*self.modules, *flags)
            start(subscribed(self, cluster, checkpoint=True), "stays", **more)
            cluster.stop()
            self.assertEqual(len(os.listdir(self.kept)), 1)
            ran = meseta("agent", "--recover", "cleanup", "--work-dir", cluster.folder.name, *self.modules, *flags)
            self.assertEqual((ran.stdout, os.listdir(self.kept)), ("1 task ended\n", []))

    def test_a_container_is_recovered_without_its_module(self) -> None:
        cluster = self.logging(*self.modules, "--containerizers", "wrapper")
        framework = subscribed(self, cluster, checkpoint=True)
        start(framework, "stays", **IMAGE)
        cluster.command[-4:] = ["--logging-level", "warning"]
        restart(cluster, framework)
        MasterClient(cluster).agent()
        framework.call("KILL", kill={"task_id": {"value": "stays"}})
        self.assertEqual(framework.state_of("stays", *ENDS)["state"], "TASK_KILLED")
        wait_until(lambda: "wrapper: the agent no longer uses this isolator, so it cannot clean up what the isolator created" in self.log())

    def test_a_containerizer_passes_on_what_it_cannot_run(self) -> None:
        cluster = self.logging(*FAST, *self.modules, "--containerizers", "wrapper,mesos", "--isolation-on-request=none")
        framework = subscribed(self, cluster)
        for name, more in {"alpine": IMAGE, "none": {}}.items():
            launch(framework, name, "echo ${IMAGE:-none}", **more)
            self.assertEqual(cluster.first_line(name), name)
        status = launch(framework, "checked", "true", health_check={"type": "COMMAND", "command": {"value": "true"}}, **IMAGE)
        self.assertIn("wrapper: health_check.command.value: needs --containerizers=mesos; mesos: container.mesos.image: needs",
                      status["message"])

    def test_a_containerizer_after_mesos_gets_the_images(self) -> None:
        cluster = self.logging(*FAST, *self.modules, "--containerizers", "mesos,wrapper", "--docker-registry", "127.0.0.1:1")
        launch(subscribed(self, cluster), "t", "echo $IMAGE", **IMAGE)
        self.assertEqual(cluster.first_line("t"), "alpine")

    def test_only_the_containerizer_passes_on_the_variables_of_a_task(self) -> None:
        cluster = self.logging(*self.modules, "--containerizers", "wrapper")
        command = {"value": "echo ${KEY:-unset} $GIVEN_KEY", "environment": {"variables": [{"name": "KEY", "value": "a=b"}]}}
        launch(subscribed(self, cluster), "a", command, **IMAGE)
        self.assertEqual(cluster.first_line("a"), "unset a=b")

    @needs_containers
    def test_a_setup_has_mounts_cgroups_and_a_hostname(self) -> None:
        target = self.folder / "target"
        target.mkdir()
        cluster = self.logging(*self.modules, "--isolation", "keeper,namespaces/pid", "--cgroups-root", "meseta-modules")
        launch(subscribed(self, cluster), "a", f"""echo $(hostname) $(ls {target} | wc -l) $(touch {target}/x || echo read-only) \
            $(grep NoNewPrivs /proc/self/status) $(find /sys/fs/cgroup -path "*/${{PWD##*/}}/pids.max" | xargs cat)""",
               **labels(mount=str(target)))
        self.assertEqual(cluster.first_line("a"), "kept 1 read-only NoNewPrivs: 1 33")

    def test_execute_loads_them_for_a_cluster_of_its_own(self) -> None:
        self.assertEqual(meseta("execute", *self.modules, "--isolation", "keeper", "--command", "ulimit -n").stdout, "77\n")
        self.refused("--master and --modules cannot be combined", "execute", *self.modules, "--master", "127.0.0.1:1", "--command", "true")
        self.refused_start("--isolation: module 'wrapper': its kind is containerizer", *self.modules, "--isolation", "wrapper")
        self.refused_start("or a module loaded with --modules", "--isolation", "keeper")


class Oversubscription(ModuleCase):
    BORROWED = [{**scalar("cpus", 2), "revocable": {}}, scalar("mem", 32)]

    def setUp(self) -> None:
        super().setUp()
        self.flags = (*FAST, *loading(lender={"file": self.write("lent", "cpus:3")}, evictor={"file": self.write("evicted", "")}),
                      "--resource-estimator", "lender", "--oversubscribed-resources-interval", "10ms",
                      "--qos-controller", "evictor", "--qos-correction-interval-min", "10ms")

    def borrower(self, cluster: Daemon, *capabilities: str, **info: Json) -> Framework:
        return subscribed(self, cluster, capabilities=[{"type": one} for one in ("REVOCABLE_RESOURCES", *capabilities)], **info)

    def await_lent(self, cluster: Daemon, cpus: int) -> None:
        wait_until(lambda: cluster.page("/metrics/snapshot")["master/cpus_revocable_total"] == cpus)

    def test_what_is_in_use_stays_lent_until_the_controller_evicts_it(self) -> None:
        master = self.logging(*FAST, kind="master")
        agent = self.logging("--master", f"127.0.0.1:{master.port}", *self.flags[2:], kind="agent")
        self.await_lent(master, 3)
        framework = self.borrower(master, "PARTITION_AWARE")
        start(framework, "owner", cpus=4)
        start(framework, "borrower", resources=self.BORROWED)
        self.write("lent", "cpus:1")
        self.await_lent(master, 2)
        self.write("evicted", "owner borrower")
        status = framework.state_of("borrower", *ENDS)
        self.assertEqual([status[key] for key in ("state", "reason", "source", "message")],
                         ["TASK_GONE", "REASON_CONTAINER_PREEMPTED", "SOURCE_AGENT", "Evicted: it is listed"])
        self.assertEqual(agent.page("/metrics/snapshot")["slave/executors_preempted"], 1)
        self.await_lent(master, 1)
        self.assertEqual([task["id"] for task in master.page("/tasks")["tasks"] if task["state"] == "TASK_RUNNING"], ["owner"])
        self.assertIn("is not a container with revocable resources", self.log())

    def test_only_a_framework_with_the_capability_is_offered_what_is_lent(self) -> None:
        cluster = self.logging(*self.flags)
        self.await_lent(cluster, 3)
        for join, lent in ((lambda: subscribed(self, cluster), []), (lambda: self.borrower(cluster), [3])):
            resources = join().next("OFFERS")["offers"]["offers"][0]["resources"]
            self.assertEqual([one["scalar"]["value"] for one in resources if "revocable" in one], lent)

    def test_a_borrower_outlives_a_restart_and_an_estimator_that_fails(self) -> None:
        cluster = self.logging(*self.flags)
        self.await_lent(cluster, 3)
        framework = self.borrower(cluster, checkpoint=True)
        start(framework, "borrower", resources=self.BORROWED)
        self.write("lent", "cpus:many")
        restart(cluster, framework)
        self.await_lent(cluster, 2)
        wait_until(lambda: "module_failed module=lender" in self.log())
        self.assertEqual(launch(framework, "owner", "true", cpus=4)["state"], "TASK_FINISHED")
        self.write("evicted", "borrower")
        self.assertEqual(framework.state_of("borrower", *ENDS)["state"], "TASK_LOST")
        self.await_lent(cluster, 0)

    @needs_containers
    def test_revocable_cpus_have_a_low_weight(self) -> None:
        cluster = self.logging(*self.flags, "--isolation", "cgroups/cpu", "--cgroups-root", "meseta-modules")
        self.await_lent(cluster, 3)
        launch(self.borrower(cluster), "borrower", 'find /sys/fs/cgroup -regex ".*/${PWD##*/}/cpu.\\(shares\\|weight\\)" | xargs cat',
               resources=self.BORROWED)
        self.assertIn(cluster.first_line("borrower"), ("20", "1"))  # With cgroups of version 1, and of version 2.

    def test_the_flags_are_checked(self) -> None:
        self.refused_start("--resource-estimator: unknown module 'lender'", "--resource-estimator", "lender")
        self.refused_start("module 'evictor' crashed in create()", *loading(evictor={"does": "crash"}), "--qos-controller", "evictor")
        for flag in ("--oversubscribed-resources-interval", "--qos-correction-interval-min"):
            for value in ("0ns", "1d"):
                self.logging(flag, value)
            self.refused_start(flag, flag, "25h")


if __name__ == "__main__":
    unittest.main()
