"""Tasks, executors and groups that a master refuses."""

import functools
import itertools
import tempfile
import unittest
from typing import Any

from case import QUICK_LOSS, Case, Master
from marks import Cause, Difference, also_v0, differs, mesos
from messages import Json, amounts, capabilities, default_executor, encoded, launch, launch_group, resources, scalar, span, task, value
from module_case import BUILD, loading
from peers import Executor, Scheduler
from verdicts import EMPTY_VARIABLE, PLENTY, SHARED_CGROUPS, SharedCase, allocated, fresh, large_offer

FRAMEWORK_OF_EXECUTOR = Difference("`framework_id` of an executor is that of another framework, or is missing in a group", "`TASK_ERROR`",
                                   "the executor runs for the framework that launches it", Cause.RELEASED)
MIXED_ALLOCATION = Difference("a task or an executor with a resource whose `allocation_info` names another role", "`TASK_ERROR`",
                              "it runs with the role of the offer", Cause.RELEASED)
DEFAULT_EXECUTOR = Difference("a default executor with a command or an image", "`TASK_ERROR`",
                              "the group is launched; the command is ignored with a warning", Cause.RELEASED)
DOCKER_IN_GROUP = Difference("a task with a Docker container in the group of a custom executor", "`TASK_ERROR`",
                             "the executor gets the group", Cause.RELEASED)
CHECK_IN_NETWORK = Difference("a task of a group with `network_infos` and a health check by HTTP or TCP", "`TASK_ERROR`", "it runs",
                              Cause.RELEASED)
LIMIT_IN_GROUP = Difference("`limits` of a group's task that shares cgroups, or whose agent lacks the isolator",
                            "`TASK_ERROR`, or `TASK_LOST`", "it runs; without the isolator with a warning", Cause.RELEASED)
MIXED_REVOCABLE = Difference("revocable and other cpus in the tasks and the executor of one launch", "`TASK_ERROR`",
                             "refused only within one task", Cause.RELEASED)
UNREACHABLE_ID = Difference("a task with the id of an unreachable one", "`TASK_ERROR`", "it runs, and takes the place of that one",
                            Cause.RELEASED)

NO_VALUE = {"value": "exec sleep 600", "environment": {"variables": [{"name": "KEY"}]}}
DOCKER = {"type": "DOCKER", "docker": {"image": "image"}}
SECRET = {"type": "VALUE", "value": {"data": encoded(b"hidden")}}
REFERENCE = {"type": "REFERENCE", "reference": {"name": "name"}}


def custom(name: str = "e", **fields: Any) -> Json:
    return {"executor_id": value(name), "command": value("exec sleep 600"), "resources": resources(), **fields}


def cgroups(shared: bool) -> Json:
    return {"type": "MESOS", "linux_info": {"share_cgroups": shared}}


def limits(**amounts: float) -> Json:
    return {name: {"value": amount} for name, amount in amounts.items()}


def ports(first: int, last: int) -> Json:
    return {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": first, "end": last}]}}


def zones(letters: str) -> Json:
    return {"name": "zones", "type": "SET", "set": {"item": list(letters)}}


def with_variable(**variable: Any) -> Json:
    return {"value": "exec sleep 600", "environment": {"variables": [{"name": "KEY", **variable}]}}


class Launches(SharedCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.share(Master("--v0-api"), "--resources", PLENTY + ";zones:{a,b,c,d,e,f,g,h}", "--executor-shutdown-grace-period", "0s")

    @functools.cached_property
    def framework(self) -> Scheduler:
        return self.scheduler(self.leader)

    def offer(self) -> Json:
        return large_offer(self.framework)

    def send(self, **fields: Any) -> str:
        """Launches a task, and returns its name."""
        offer, name = self.offer(), fresh()
        self.framework.accept(offer, launch(task(offer, name, **fields)))
        return name

    def send_group(self, executor: Json, *tasks: Json) -> list[str]:
        offer, names = self.offer(), [fresh() for _ in tasks]
        members = (task(offer, name, **fields) for name, fields in zip(names, tasks, strict=True))
        self.framework.accept(offer, launch_group(executor, *members))
        return names

    def default(self, **fields: Any) -> Json:
        return default_executor(self.framework.id, fresh(), **fields)

    def assert_refused(self, names: list[str], reason: str) -> None:
        """The master has answered when it has served the call, and does not keep the tasks."""
        told = {one["status"]["task_id"]["value"]: one["status"] for one in self.framework.settled("UPDATE")}
        for name in names:
            self.assert_has(told.get(name, {}), state="TASK_ERROR", source="SOURCE_MASTER", reason=reason)
            self.assertTrue(self.framework.update(name)["message"])
        self.framework.reconcile()
        self.assertFalse({one["status"]["task_id"]["value"] for one in self.framework.settled("UPDATE")} & set(names))

    def assert_taken(self, *names: str) -> None:
        for name in names:
            self.framework.reconcile(name)
            self.assertIn(self.framework.update(name)["state"], ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING"))

    def assert_runs(self, *names: str) -> None:
        for name in names:
            self.framework.until(name, "TASK_RUNNING")

    def assert_starts(self, executor: Executor, kind: str = "LAUNCH") -> None:
        executor.subscribe()
        self.assertTrue(executor.next(kind))

    def refuses(self, **fields: Any) -> None:
        self.assert_refused([self.send(**fields)], "REASON_TASK_INVALID")

    def refuses_group(self, executor: Json, *tasks: Json) -> None:
        self.assert_refused(self.send_group(executor, *(tasks or ({}, {}))), "REASON_TASK_GROUP_INVALID")


class Tasks(Launches):
    @mesos("TaskValidationTest.ExecutorUsesInvalidFrameworkID")
    @differs(FRAMEWORK_OF_EXECUTOR)
    @also_v0
    def test_an_executor_that_names_another_framework_runs_for_its_own(self) -> None:
        executor = self.executor(framework_id=value("another"))
        self.send(executor=executor.info)
        self.assert_starts(executor)
        self.assertEqual(executor.environment["MESOS_FRAMEWORK_ID"], self.framework.id["value"])

    @mesos("TaskValidationTest.ExecutorEnvironmentInvalid")
    @differs(EMPTY_VARIABLE)
    def test_an_executor_with_a_variable_without_a_value_runs(self) -> None:
        executor = self.executor()
        self.send(executor={**executor.info, "command": {**NO_VALUE, **executor.info["command"]}})
        self.assert_starts(executor)

    @mesos("TaskValidationTest.ExecutorMissingFrameworkID")
    def test_an_executor_need_not_name_its_framework(self) -> None:
        executor = self.executor()
        name = self.send(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update(name, "TASK_RUNNING")
        self.assert_has(self.framework.update(name), state="TASK_RUNNING")

    @mesos("TaskValidationTest.TaskUsesCommandInfoAndExecutorInfo")
    @also_v0
    def test_a_task_with_both_a_command_and_an_executor_is_refused(self) -> None:
        self.refuses(executor=custom(), command_info=value("true"))

    @mesos("TaskValidationTest.TaskUsesExecutorInfoWithoutCommandInfo")
    def test_an_executor_without_a_command_is_refused(self) -> None:
        self.refuses(executor={"executor_id": value("e")})

    @mesos("TaskValidationTest.TaskUsesDefaultExecutor")
    def test_the_default_executor_is_refused_outside_of_a_group(self) -> None:
        self.refuses(executor={"executor_id": value("e"), "type": "DEFAULT"})

    @mesos("TaskValidationTest.TaskUsesNoResources")
    @also_v0
    def test_a_task_without_resources_is_refused(self) -> None:
        self.refuses(executor=custom(), resources=[])

    @mesos("TaskValidationTest.TaskUsesMoreResourcesThanOffered")
    @also_v0
    def test_a_task_with_more_than_is_offered_is_refused(self) -> None:
        self.refuses(executor=custom(resources=[]), resources=[scalar("cpus", 100.01)])

    @mesos("TaskValidationTest.DuplicatedTaskID")
    def test_the_second_task_with_one_id_is_refused(self) -> None:
        offer, executor = large_offer(self.framework), self.executor()
        self.framework.accept(offer, launch(*[task(offer, executor=executor.info)] * 2))
        self.assert_has(self.framework.update("t"), state="TASK_ERROR", reason="REASON_TASK_INVALID")
        executor.subscribe()
        self.assertEqual(executor.next("LAUNCH")["task"]["task_id"], value("t"))

    @mesos("TaskValidationTest.ExecutorInfoDiffersOnSameSlave")
    @also_v0
    def test_an_executor_has_one_description_on_an_agent(self) -> None:
        offer, executor = large_offer(self.framework), self.executor()
        other = {**executor.info, "command": value("true")}
        self.framework.accept(offer, launch(task(offer, "first", executor=executor.info), task(offer, "second", executor=other)))
        self.assert_refused(["second"], "REASON_TASK_INVALID")
        executor.subscribe()
        self.assertEqual(executor.next("LAUNCH")["task"]["task_id"], value("first"))

    @mesos("TaskValidationTest.TaskInfoAllocatedResources")
    @differs(MIXED_ALLOCATION)
    def test_a_task_runs_whatever_role_its_resources_name(self) -> None:
        self.assert_runs(self.send(resources=[allocated(one, "*") for one in resources()]))
        self.assert_runs(self.send(resources=[allocated(scalar("cpus", 1), "*"), allocated(scalar("mem", 32), "other")]))

    @mesos("ExecutorValidationTest.ExecutorInfoAllocatedResources")
    @differs(MIXED_ALLOCATION)
    def test_an_executor_is_taken_whatever_role_its_resources_name(self) -> None:
        mixed = [allocated(scalar("cpus", 1), "*"), allocated(scalar("mem", 32), "other")]
        for wanted in ([], [allocated(one, "*") for one in resources()], mixed):
            self.assert_taken(self.send(executor=custom(fresh(), resources=wanted)))

    @mesos("TaskValidationTest.ExecutorShutdownGracePeriodIsNonNegative")
    def test_a_negative_grace_period_of_an_executor_is_refused(self) -> None:
        self.refuses(executor=custom(shutdown_grace_period=span(-1)))

    @mesos("TaskValidationTest.KillPolicyGracePeriodIsNonNegative")
    def test_a_negative_grace_period_of_a_task_is_refused(self) -> None:
        self.refuses(executor=custom(), kill_policy={"grace_period": span(-1)})

    @mesos("TaskValidationTest.TaskEnvironmentInvalid")
    @differs(EMPTY_VARIABLE)
    def test_a_task_with_a_variable_without_a_value_runs(self) -> None:
        self.assert_runs(self.send(command_info=NO_VALUE))

    @mesos("AgentValidationTest.Environment")
    @differs(EMPTY_VARIABLE)
    def test_a_variable_has_either_a_value_or_a_secret_as_its_type_says(self) -> None:
        running: list[Json] = [{"value": "text"}, {"type": "SECRET", "secret": SECRET}, {}, {"type": "UNKNOWN", "value": "text"}]
        for variable in running:
            self.assert_runs(self.send(command_info=with_variable(**variable)))
        with_zero = {"type": "VALUE", "value": {"data": encoded(b"a\0b")}}
        wrong: list[Json] = [{"type": "SECRET"}, {"type": "SECRET", "secret": SECRET, "value": "text"},
                             {"type": "SECRET", "secret": with_zero}, {"secret": SECRET, "value": "text"}]
        for variable in wrong:
            self.refuses(command_info=with_variable(**variable))

    @mesos("AgentValidationTest.Secret")
    def test_a_secret_has_either_a_value_or_a_reference_as_its_type_says(self) -> None:
        for secret in (SECRET, REFERENCE):
            status = self.framework.update(self.send(command_info=with_variable(type="SECRET", secret=secret)))
            self.assertNotEqual(status["source"], "SOURCE_MASTER", status)
        for secret in ({"type": "VALUE"}, {**REFERENCE, **SECRET}, {"type": "REFERENCE"}, {**SECRET, **REFERENCE}):
            self.refuses(command_info=with_variable(type="SECRET", secret=secret))

    @mesos("TaskValidationTest.TaskMissingDockerInfo")
    def test_a_docker_container_without_its_description_is_refused(self) -> None:
        self.refuses(container={"type": "DOCKER"})

    @mesos("TaskValidationTest.TaskSettingDockerParameterName")
    def test_a_docker_container_cannot_choose_its_name(self) -> None:
        self.refuses(container={"type": "DOCKER", "docker": {"image": "image", "parameters": [{"key": "name", "value": "mine"}]}})

    @mesos("TaskValidationTest.ResourceLimitLessThanRequest")
    def test_a_limit_below_the_request_is_refused(self) -> None:
        self.refuses(limits=limits(cpus=0.01))

    @mesos("TaskValidationTest.LimitOtherThanCpuOrMem")
    def test_a_limit_of_disk_is_refused(self) -> None:
        self.refuses(limits=limits(disk=128))

    @mesos("TaskValidationTest.NestedCgroupInLaunchOperation")
    @differs(SHARED_CGROUPS)
    def test_a_task_outside_of_a_group_can_ask_for_its_own_cgroups(self) -> None:
        self.assert_runs(self.send(container=cgroups(False)))

    @mesos("TaskValidationTest.SharedCgroupOnExecutor")
    @differs(SHARED_CGROUPS)
    def test_an_executor_that_asks_to_share_cgroups_runs(self) -> None:
        executor = self.executor(container=cgroups(True))
        self.send(executor=executor.info)
        self.assert_starts(executor)

    @mesos("ExecutorValidationTest.ExecutorID")
    def test_the_id_of_an_executor_can_be_the_name_of_a_folder(self) -> None:
        for name in ("plain", "with space", "with.dot"):
            self.assert_taken(self.send(executor=custom(name)))
        for name in ("", "with/slash", ".", ".."):
            self.refuses(executor=custom(name))


class Groups(Launches):
    @mesos("ExecutorValidationTest.ExecutorType")
    @differs(DEFAULT_EXECUTOR)
    def test_a_custom_executor_needs_a_command_and_the_default_one_is_not_in_docker(self) -> None:
        self.assert_taken(*self.send_group(self.default(type="CUSTOM", command=value("exec sleep 600")), {}))
        self.assert_runs(*self.send_group(self.default(), {}), *self.send_group(self.default(command=value("true")), {}))
        image = {"type": "MESOS", "mesos": {"image": {"type": "APPC", "appc": {"name": "image"}}}}
        self.assertNotEqual(self.framework.update(*self.send_group(self.default(container=image), {}))["source"], "SOURCE_MASTER")
        self.refuses_group(self.default(type="CUSTOM"))
        self.refuses_group(self.default(container={"type": "DOCKER"}))

    @mesos("ResourceValidationTest.OverlappingSetsAndRanges")
    def test_the_tasks_of_a_group_have_no_port_or_item_in_common(self) -> None:
        def group(*parts: Json) -> list[Json]:
            return [{"resources": [*resources(), part]} for part in parts]
        for parts in ([ports(31000, 31001)] * 2, [ports(31000, 31002), ports(31001, 31003)],
                      [ports(31000, 31002), ports(31003, 31004), ports(31004, 31005)],
                      [zones("ab")] * 2, [zones("abc"), zones("cde")], [zones("abc"), zones("def"), zones("gha")]):
            self.refuses_group(self.default(), *group(*parts))
        self.assert_taken(*self.send_group(self.default(), *group(ports(31000, 31001), ports(31002, 31003), zones("ab"), zones("cd"))))

    @mesos("TaskGroupValidationTest.ExecutorUsesDockerContainerInfo")
    def test_a_default_executor_in_docker_is_refused(self) -> None:
        self.refuses_group(self.default(container={"type": "DOCKER"}))

    @mesos("TaskGroupValidationTest.ExecutorWithoutFrameworkId")
    @differs(FRAMEWORK_OF_EXECUTOR)
    def test_the_executor_of_a_group_need_not_name_its_framework(self) -> None:
        self.assert_runs(*self.send_group({key: part for key, part in self.default().items() if key != "framework_id"}, {}, {}))

    @mesos("TaskGroupValidationTest.TaskUsesDockerContainerInfo")
    @differs(DOCKER_IN_GROUP)
    def test_a_custom_executor_gets_a_group_with_a_task_in_docker(self) -> None:
        executor = self.executor()
        self.send_group(self.default(type="CUSTOM") | executor.info, {"container": DOCKER}, {})
        self.assert_starts(executor, "LAUNCH_GROUP")

    @mesos("TaskGroupValidationTest.TaskWithNetworkInfosDoesNotHaveHTTPHealthChecks",
           "TaskGroupValidationTest.TaskWithNetworkInfosDoesNotHaveTCPHealthChecks")
    @differs(CHECK_IN_NETWORK)
    def test_a_task_with_network_infos_can_have_a_health_check_of_a_port(self) -> None:
        for kind in ("HTTP", "TCP"):
            check = {"type": kind, kind.lower(): {"port": 31000}, "delay_seconds": 600}
            fields = {"container": {"type": "MESOS", "network_infos": [{}]}, "health_check": check}
            self.assert_runs(*self.send_group(self.default(), fields))

    @mesos("TaskGroupValidationTest.TaskUsesDifferentExecutor")
    def test_a_task_cannot_name_another_executor_than_that_of_its_group(self) -> None:
        executor = self.default(type="CUSTOM", command=value("exec sleep 600"))
        self.refuses_group(executor, {"executor": {**executor, "type": "DEFAULT"}}, {})

    @mesos("TaskGroupValidationTest.ExecutorEnvironmentInvalid")
    @differs(EMPTY_VARIABLE)
    def test_a_group_whose_executor_has_a_variable_without_a_value_is_launched(self) -> None:
        executor = self.executor()
        self.send_group(self.default(type="CUSTOM") | executor.info | {"command": {**NO_VALUE, **executor.info["command"]}}, {}, {})
        self.assert_starts(executor, "LAUNCH_GROUP")

    @mesos("TaskGroupValidationTest.TaskEnvironmentInvalid")
    @differs(EMPTY_VARIABLE)
    def test_a_group_with_a_variable_without_a_value_runs(self) -> None:
        self.assert_runs(*self.send_group(self.default(), {"command_info": NO_VALUE}, {}))

    @mesos("TaskGroupValidationTest.ResourceLimits")
    @differs(LIMIT_IN_GROUP)
    def test_limits_in_a_group_need_only_cover_the_request(self) -> None:
        good = {"container": cgroups(False), "limits": limits(cpus=1, mem=64)}
        self.refuses_group(self.default(), good, {**good, "limits": limits(cpus=1, mem=16)})
        self.assert_runs(*self.send_group(self.default(), good, {**good, "container": cgroups(True)}))
        self.assert_runs(*self.send_group(self.default(), *[{**good, "limits": limits(cpus=1)}] * 2))

    @mesos("TaskGroupValidationTest.ShareCgroup")
    @differs(SHARED_CGROUPS)
    def test_the_tasks_of_an_executor_need_not_agree_on_sharing_cgroups(self) -> None:
        own, shared = {"container": cgroups(False)}, {"container": cgroups(True)}
        executor = self.default(**own)
        for name in self.send_group(executor, own, own):
            self.assertEqual([self.framework.update(name)["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        self.assert_runs(*self.send_group(self.default(), {}, own), *self.send_group(self.default(), shared, own))
        self.assert_taken(*self.send_group(self.default(type="CUSTOM", command=value("exec sleep 600"), **shared), own, own))
        self.assert_runs(*self.send_group(executor, shared, shared))


@unittest.skipUnless((BUILD / "tests/sample_modules/libkind_samples.so").exists(), "needs the sample modules")
class Revocable(Launches):
    firm, lent = {"resources": [scalar("cpus", 1)]}, {"resources": [scalar("cpus", 1, revocable={})]}

    @classmethod
    def setUpClass(cls) -> None:
        estimate = cls.enterClassContext(tempfile.NamedTemporaryFile("w"))
        estimate.write("cpus:100")
        estimate.flush()
        cls.share(Master(), "--resources", PLENTY, "--executor-shutdown-grace-period", "0s", *loading(lender={"file": estimate.name}),
                  "--resource-estimator", "lender", "--oversubscribed-resources-interval", "10ms")

    @functools.cached_property
    def framework(self) -> Scheduler:
        return self.scheduler(self.leader, capabilities=capabilities("REVOCABLE_RESOURCES"))

    def offer(self) -> Json:
        while amounts((offer := large_offer(self.framework))["resources"])["cpus"] < 150:
            self.framework.decline(offer)
        return offer

    def executor_with(self, cpus: Json) -> Json:
        return self.default(resources=[*cpus["resources"], *resources(cpus=0, disk=10)])

    @mesos("TaskValidationTest.TaskUsesRevocableResources")
    def test_the_cpus_of_a_task_are_all_revocable_or_none(self) -> None:
        self.assert_taken(self.send(**self.firm), self.send(**self.lent))
        self.refuses(resources=self.firm["resources"] + self.lent["resources"])

    @mesos("TaskValidationTest.TaskAndExecutorUseRevocableResources")
    @differs(MIXED_REVOCABLE)
    def test_a_task_and_its_executor_need_not_agree_on_revocable_cpus(self) -> None:
        for of_executor, of_task in itertools.product((self.firm, self.lent), repeat=2):
            self.assert_taken(self.send(executor=custom(fresh(), **of_executor), **of_task))

    @mesos("TaskGroupValidationTest.TaskGroupUsesRevocableResources")
    @differs(MIXED_REVOCABLE)
    def test_the_tasks_of_a_group_need_not_agree_on_revocable_cpus(self) -> None:
        for first, second in ((self.firm, self.firm), (self.lent, self.lent), (self.firm, self.lent)):
            self.assert_runs(*self.send_group(self.executor_with(first), first, second))

    @mesos("TaskGroupValidationTest.TaskGroupAndExecutorUsesRevocableResources")
    @differs(MIXED_REVOCABLE)
    def test_a_group_and_its_executor_need_not_agree_on_revocable_cpus(self) -> None:
        for of_executor, of_task in itertools.product((self.firm, self.lent), repeat=2):
            self.assert_runs(*self.send_group(self.executor_with(of_executor), of_task))


class TwoAgents(Case):
    @mesos("TaskValidationTest.ExecutorInfoDiffersOnDifferentSlaves")
    @also_v0
    def test_an_executor_can_have_another_description_on_another_agent(self) -> None:
        master, _, scheduler = self.cluster()
        for name in ("first", "second"):
            offer, executor = scheduler.offer(), self.executor(name, executor_id=value("e"))
            scheduler.accept(offer, launch(task(offer, name, executor=executor.info)), refuse=600)
            executor.subscribe()
            executor.next("LAUNCH")
            executor.update(name, "TASK_RUNNING")
            self.assert_has(scheduler.update(name), state="TASK_RUNNING", agent_id=offer["agent_id"])
            if name == "first":
                self.agent(master)

    @mesos("TaskValidationTest.TaskReusesUnreachableTaskID")
    @differs(UNREACHABLE_ID)
    def test_the_id_of_an_unreachable_task_can_be_used_again(self) -> None:
        master, agent, scheduler = self.cluster(*QUICK_LOSS, relayed=True, capabilities=capabilities("PARTITION_AWARE"))
        offer = scheduler.offer()
        scheduler.accept(offer, launch(task(offer)), refuse=600)
        self.assertEqual([scheduler.update("t")["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        agent.cut_off()
        self.assert_has(scheduler.until("t", "TASK_UNREACHABLE"), reason="REASON_AGENT_REMOVED", agent_id=offer["agent_id"])
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": offer["agent_id"]})
        self.agent(master)
        scheduler.launch()
        self.assertNotEqual(scheduler.until("t", "TASK_RUNNING")["agent_id"], offer["agent_id"])


if __name__ == "__main__":
    unittest.main()
