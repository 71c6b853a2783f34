"""The operator API of the master: calls that read and change a cluster."""

import time
import unittest

from api_common import ANN, BOB, MULTI_ROLE, ApiCase, counts, denied, refined, reserve, reserved, stopped
from case import QUICK_LOSS, Master, until
from holdings import AGENT_STAYS, LOWER_CASE, ROLE_RESOURCES, assert_agent_stays
from marks import Cause, Difference, differs, mesos
from messages import Json, amounts, capabilities, launch, resources, scalar, span, task, value
from streams import END

AWARE = capabilities("PARTITION_AWARE")
IN_ROLE = {"roles": ["eng"], "capabilities": MULTI_ROLE}
STATIC = {"reservations": [{"type": "STATIC", "role": "eng"}]}
MACHINES = [{"hostname": "Machine1"}, {"ip": "0.0.0.2"}]
LOWERED = [{"hostname": "machine1"}, {"ip": "0.0.0.2"}]
OLD_FIELDS = Difference("`agent_info.resources` in `GET_AGENTS`", "have only `reservations`", "also have `role`", Cause.RELEASED,
                        "clients may read that key")


def volume(size: float) -> Json:
    disk = {"persistence": {"id": "v", "principal": "ann"}, "volume": {"container_path": "data", "mode": "RW"}}
    return scalar("disk", size, disk=disk, **STATIC)


def schedule(*windows: list[Json]) -> Json:
    return {"windows": [{"machine_ids": machines, "unavailability": {"start": span(time.time())}} for machines in windows]}


def planned(master: Master) -> list[list[Json]]:
    return [window["machine_ids"] for window in master.call("GET_MAINTENANCE_SCHEDULE")["schedule"]["windows"]]


def with_reservation(entries: list[Json]) -> dict[str, float]:
    return amounts([entry for entry in entries if entry.get("reservations")])


class State(ApiCase):
    @mesos("MasterAPITest.GetFrameworks")
    def test_a_subscribed_framework_is_active_and_connected(self) -> None:
        master = self.master()
        self.scheduler(master, roles=["*"], capabilities=MULTI_ROLE)
        [framework] = master.call("GET_FRAMEWORKS")["frameworks"]
        self.assert_has(framework["framework_info"], name="case", roles=["*"])
        self.assertFalse(framework["framework_info"].get("checkpoint"))
        self.assert_has(framework, active=True, connected=True, recovered=False)

    @mesos("MasterAPITest.GetExecutors", "MasterAPITest.GetTasks")
    def test_an_executor_is_listed_and_its_task_until_and_after_its_end(self) -> None:
        master, agent, scheduler = self.cluster()
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.update("t", "TASK_RUNNING")
        self.assert_has(scheduler.update(), state="TASK_RUNNING", executor_id=value("e"))
        [shown] = master.call("GET_EXECUTORS")["executors"]
        self.assertEqual((shown["agent_id"], shown["executor_info"]["executor_id"]), (agent.registered(), value("e")))
        [shown] = master.call("GET_TASKS")["tasks"]
        self.assert_has(shown, state="TASK_RUNNING", name="t", task_id=value("t"))
        executor.update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        until(lambda: counts(master.call("GET_TASKS")) == {"completed_tasks": 1})
        self.assert_has(master.call("GET_TASKS")["completed_tasks"][0], state="TASK_FINISHED", name="t", task_id=value("t"))

    @mesos("MasterAPITest.GetState")
    def test_the_state_follows_a_task_and_shows_its_health_check(self) -> None:
        master, _, scheduler = self.cluster()
        self.assertEqual(counts(master.call("GET_STATE")), {"frameworks": 1, "agents": 1})
        check = {"type": "COMMAND", "delay_seconds": 1, "interval_seconds": 2, "timeout_seconds": 3, "consecutive_failures": 4,
                 "grace_period_seconds": 5}
        executor = self.running(scheduler, health_check={**check, "command": value("exit 0")})
        running = master.call("GET_STATE")["get_tasks"]
        executor.update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        until(lambda: counts(master.call("GET_STATE")["get_tasks"]) == {"completed_tasks": 1})
        self.assertEqual(counts(running), {"tasks": 1})
        self.assert_has(running["tasks"][0]["health_check"], **check)
        self.assertEqual(running["tasks"][0]["health_check"]["command"]["value"], "exit 0")

    @mesos("MasterAPITest.GetRoles")
    @differs(ROLE_RESOURCES)
    def test_a_role_is_listed_with_its_weight(self) -> None:
        master = self.master("--weights", "eng=2.5")
        self.agent(master, "--resources", "cpus(eng):0.5;mem(eng):512;disk(eng):1024;ports(eng):[31000-31001]")
        self.scheduler(master, **IN_ROLE).offer()
        roles = {role["name"]: role for role in master.call("GET_ROLES")["roles"]}
        self.assertEqual(roles["eng"]["weight"], 2.5)
        self.assertEqual(amounts(roles["eng"].get("resources", [])), {})
        self.assertEqual([role["name"] for role in self.master("--roles", "eng").call("GET_ROLES")["roles"]], ["*", "eng"])

    @mesos("MasterAPITest.GetAgentsFiltering")
    @differs(OLD_FIELDS)
    def test_a_reader_sees_the_reservations_of_its_roles_only(self) -> None:
        rules = [rule for name, role in (("ann", "eng"), ("bob", "ops"))
                 for rule in ({"principals": {"values": [name]}, "roles": {"values": [role]}}, *denied(name, "roles"))]
        master = self.guarded(view_roles=rules)
        agent = self.agent(master, "--resources", "cpus(ops):1;cpus:2;mem(ops):64;mem:1024;disk:1024;ports:[31000-32000]")
        self.assertEqual(master.post("RESERVE_RESOURCES", agent_id=agent.registered(), resources=reserved("eng", cpus=1)).status, 202)
        until(lambda: with_reservation(master.call("GET_AGENTS")["agents"][0]["total_resources"]))
        declared: list[Json] = []
        for login, role, dynamic in ((ANN, "eng", True), (BOB, "ops", False)):
            [shown] = master.call("GET_AGENTS", login)["agents"]
            own = shown["agent_info"]["resources"]
            declared += own
            self.assertEqual({one["role"] for entry in own for one in entry.get("reservations", [])}, set() if dynamic else {role})
            self.assertEqual({entry.get("role") for entry in shown["total_resources"]}, {"*", role})
            for entry in shown["total_resources"]:
                self.assertEqual([one["role"] for one in entry.get("reservations", [])], [] if entry["role"] == "*" else [role])
                self.assert_has(entry, allocation_info=None, reservation={"principal": "ann"} if dynamic and entry["role"] != "*" else None)
        for entry in declared:
            self.assert_has(entry, role="ops" if "reservations" in entry else "*", allocation_info=None, reservation=None)

    @mesos("MasterAPITest.GetRecoveredAgents")
    def test_an_agent_is_listed_as_recovered_until_it_finds_the_next_master(self) -> None:
        master = self.master()
        agent = self.agent(master, "--resources", "cpus(ops):1;cpus:2;mem(ops):64;mem:1024")
        agent_id = agent.registered()
        self.assertEqual(master.post("RESERVE_RESOURCES", agent_id=agent_id, resources=reserved("eng", cpus=1)).status, 202)
        before = master.call("GET_AGENTS")
        self.assertEqual((counts(before), before["agents"][0]["agent_info"]["id"]), ({"agents": 1}, agent_id))
        master.crash()
        agent.crash()
        master.start()
        after = master.call("GET_AGENTS")
        self.assertEqual((counts(after), after["recovered_agents"][0]["id"]), ({"recovered_agents": 1}, agent_id))
        agent.start()
        until(lambda: counts(master.call("GET_AGENTS")) == {"agents": 1})

    @mesos("MasterAPITest.Teardown")
    def test_who_may_tears_a_framework_down(self) -> None:
        master = self.guarded(teardown_frameworks=denied("bob", "framework_principals"))
        scheduler = self.scheduler(master, ANN)
        self.assertEqual(master.post("TEARDOWN", BOB, framework_id=scheduler.id).status, 403)
        self.assertEqual(counts(master.call("GET_FRAMEWORKS")), {"frameworks": 1})
        self.assertEqual(master.post("TEARDOWN", framework_id=scheduler.id).status, 200)
        scheduler.next(END)
        self.assertEqual(counts(master.call("GET_FRAMEWORKS")), {"completed_frameworks": 1})


class Reservations(ApiCase):
    @mesos("MasterAPITest.ReserveResources", "MasterAPITest.UnreserveResources")
    def test_reserving_and_unreserving_take_the_offer_back(self) -> None:
        master, agent, scheduler = self.cluster(**IN_ROLE)
        offer = scheduler.offer()
        for kind, expected in (("RESERVE_RESOURCES", {"cpus": 1, "mem": 512}), ("UNRESERVE_RESOURCES", {})):
            self.assertEqual(master.post(kind, agent_id=agent.registered(), resources=reserved("eng", cpus=1, mem=512)).status, 202)
            self.assertEqual(scheduler.next("RESCIND")["offer_id"], offer["id"])
            scheduler.call("REVIVE")
            while amounts((offer := scheduler.offer())["resources"]).get("cpus") != 2:
                scheduler.decline(offer)
            self.assertEqual(with_reservation(offer["resources"]), expected)
            self.assertEqual({entry["allocation_info"]["role"] for entry in offer["resources"]}, {"eng"})

    @mesos("MasterAPITest.ReservationUpdate")
    def test_a_reservation_with_a_source_moves_to_another_role(self) -> None:
        master = self.master()
        agent = self.agent(master)

        def move(source: list[Json], target: list[Json]) -> int:
            return master.post("RESERVE_RESOURCES", agent_id=agent.registered(), source=source, resources=target).status

        first, second = (reserved("eng", role, cpus=1, mem=10) for role in ("eng/a", "eng/b"))
        for source, target, role in ((resources(1, 10), first, "eng/a"), (first, second, "eng/b")):
            self.assertEqual(move(second, first), 409)
            self.assertEqual(move(source, target), 202)
            until(lambda: role in agent.page("/state")["reserved_resources"])
            self.assertEqual(agent.page("/state")["reserved_resources"], {role: {"cpus": 1, "mem": 10, "disk": 0, "gpus": 0}})


class Volumes(ApiCase):
    def with_volume(self, size: float) -> tuple[Master, Json]:
        master = self.guarded()
        agent_id = self.agent(master, "--resources", "cpus:1;mem:256;disk(eng):1024").registered()
        self.assertEqual(master.post("CREATE_VOLUMES", agent_id=agent_id, volumes=[volume(size)]).status, 202)
        return master, agent_id

    def volumes(self, entries: list[Json]) -> list[tuple[float, Json]]:
        return [(entry["scalar"]["value"], entry["disk"]) for entry in entries if "disk" in entry]

    @mesos("MasterAPITest.CreateAndDestroyVolumes")
    def test_a_volume_is_created_offered_and_destroyed(self) -> None:
        master, agent_id = self.with_volume(64)
        scheduler = self.scheduler(master, ANN, **IN_ROLE)
        offer = scheduler.offer()
        self.assertEqual(self.volumes(offer["resources"]), self.volumes([volume(64)]))
        scheduler.accept(offer, launch(task(offer, "t", "true", resources=[*resources(), scalar("disk", 256, **STATIC)])))
        scheduler.until("t", "TASK_FINISHED")
        self.assertEqual(master.post("DESTROY_VOLUMES", agent_id=agent_id, volumes=[volume(64)]).status, 202)

    @mesos("MasterAPITest.GrowVolume")
    def test_a_volume_grows(self) -> None:
        master, agent_id = self.with_volume(64)
        addition = scalar("disk", 128, **STATIC)
        self.assertEqual(master.post("GROW_VOLUME", agent_id=agent_id, volume=volume(64), addition=addition).status, 202)
        self.assertEqual(self.volumes(master.call("GET_AGENTS")["agents"][0]["total_resources"]), self.volumes([volume(192)]))

    @mesos("MasterAPITest.ShrinkVolume")
    def test_a_volume_shrinks(self) -> None:
        master, agent_id = self.with_volume(192)
        self.assertEqual(master.post("SHRINK_VOLUME", agent_id=agent_id, volume=volume(192), subtract={"value": 64}).status, 202)
        self.assertEqual(self.volumes(master.call("GET_AGENTS")["agents"][0]["total_resources"]), self.volumes([volume(128)]))


class Maintenance(ApiCase):
    @mesos("MasterAPITest.UpdateAndGetMaintenanceSchedule")
    @differs(LOWER_CASE)
    def test_who_may_sets_and_reads_the_schedule(self) -> None:
        master = self.guarded(update_maintenance_schedules=denied("bob", "machines"), get_maintenance_schedules=denied("bob", "machines"))
        self.assertEqual(master.post("UPDATE_MAINTENANCE_SCHEDULE", BOB, schedule=schedule(MACHINES)).status, 403)
        self.assertEqual(master.post("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule(MACHINES)).status, 200)
        self.assertEqual(counts(master.call("GET_MAINTENANCE_SCHEDULE", BOB)), {})
        self.assert_differs(LOWER_CASE, planned(master), mesos=[MACHINES], meseta=[LOWERED])

    @mesos("MasterAPITest.GetMaintenanceStatus")
    def test_who_may_sees_the_machines_that_drain(self) -> None:
        master = self.guarded(get_maintenance_statuses=denied("bob", "machines"))
        self.assertEqual(master.post("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule(MACHINES)).status, 200)
        self.assertEqual(counts(master.call("GET_MAINTENANCE_STATUS", BOB)), {})
        self.assertEqual(counts(master.call("GET_MAINTENANCE_STATUS")), {"draining_machines": 2})

    @mesos("MasterAPITest.StartAndStopMaintenance")
    @differs(LOWER_CASE)
    def test_a_machine_leaves_the_schedule_after_its_maintenance(self) -> None:
        master = self.guarded(start_maintenances=denied("bob", "machines"), stop_maintenances=denied("bob", "machines"))
        third = [{"hostname": "Machine3", "ip": "0.0.0.3"}]
        self.assertEqual(master.post("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule(MACHINES, third)).status, 200)
        for kind in ("START_MAINTENANCE", "STOP_MAINTENANCE"):
            self.assertEqual([master.post(kind, login, machines=third).status for login in (BOB, ANN)], [403, 200])
        self.assert_differs(LOWER_CASE, planned(master), mesos=[MACHINES], meseta=[LOWERED])


class Shares(ApiCase):
    @mesos("MasterAPITest.SetQuota", "MasterAPITest.GetQuota", "MasterAPITest.RemoveQuota")
    def test_a_quota_is_set_read_and_removed(self) -> None:
        master = self.master()
        self.assertEqual(master.post("SET_QUOTA", quota_request={"force": True, "role": "eng", "guarantee": resources(1, 512)}).status, 200)
        [quota] = master.call("GET_QUOTA")["status"]["infos"]
        self.assertEqual(amounts(quota["guarantee"]), {"cpus": 1, "mem": 512})
        self.assertEqual(master.post("REMOVE_QUOTA", role="eng").status, 200)
        self.assertFalse(master.call("GET_QUOTA")["status"].get("infos"))

    @mesos("MasterAPITest.GetWeights", "MasterAPITest.UpdateWeights")
    def test_the_weight_of_the_flag_is_read_and_replaced(self) -> None:
        master = self.master("--weights", "eng=2.0")
        self.assertEqual(master.call("GET_WEIGHTS")["weight_infos"], [{"role": "eng", "weight": 2}])
        self.assertEqual(master.post("UPDATE_WEIGHTS", weight_infos=[{"role": "eng", "weight": 4}]).status, 200)
        self.assertEqual(master.call("GET_WEIGHTS")["weight_infos"], [{"role": "eng", "weight": 4}])


class GoneAgents(ApiCase):
    @mesos("MasterAPITest.MarkRegisteredAgentGone")
    @differs(AGENT_STAYS)
    def test_an_agent_that_is_marked_gone_is_shut_down_and_cannot_return(self) -> None:
        master, agent, scheduler = self.cluster()
        executor = self.running(scheduler)
        self.assertEqual(master.post("MARK_AGENT_GONE", agent_id=agent.registered()).status, 200)
        executor.next("SHUTDOWN")
        executor.exit()
        until(lambda: "executors" not in counts(agent.call("GET_EXECUTORS")))
        attempts = master.metric("master/messages_reregister_slave")
        agent.restart()
        until(lambda: master.metric("master/messages_reregister_slave") > attempts)
        self.assertEqual((master.agents(), agent.metric("slave/registered")), ([], 0))
        assert_agent_stays(self, agent)

    @mesos("MasterAPITest.MarkRegisteredAgentGoneUnauthorized")
    def test_marking_an_agent_gone_needs_the_permission(self) -> None:
        master = self.guarded(mark_agents_gone=denied("bob", "agents"))
        self.assertEqual(master.post("MARK_AGENT_GONE", BOB, agent_id=self.agent(master).registered()).status, 403)

    @mesos("MasterAPITest.TaskUpdatesUponAgentGone")
    def test_known_and_unknown_tasks_are_gone_with_their_agent(self) -> None:
        master, agent, scheduler = self.cluster(capabilities=AWARE)
        agent_id = agent.registered()
        self.running(scheduler)
        self.assertEqual(master.post("MARK_AGENT_GONE", agent_id=agent_id).status, 200)
        self.assert_has(scheduler.update("t"), state="TASK_GONE_BY_OPERATOR", reason="REASON_AGENT_REMOVED_BY_OPERATOR")
        scheduler.reconcile("other", agent_id=agent_id)
        self.assert_has(scheduler.update("other"), state="TASK_GONE_BY_OPERATOR")

    @mesos("MasterAPITest.UnreachableAgentMarkedGone")
    def test_an_unreachable_task_is_completed_when_its_agent_is_marked_gone(self) -> None:
        master, agent, scheduler = self.cluster(*QUICK_LOSS, relayed=True, capabilities=AWARE, checkpoint=True)
        scheduler.launch()
        self.assertEqual([scheduler.update("t")["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        agent.cut_off()
        agent_id = scheduler.until("t", "TASK_UNREACHABLE")["agent_id"]
        scheduler.next("FAILURE")
        self.assertEqual(master.post("MARK_AGENT_GONE", agent_id=agent_id).status, 200)
        tasks = master.call("GET_STATE")["get_tasks"]
        self.assertEqual((counts(tasks), tasks["completed_tasks"][0]["task_id"]), ({"completed_tasks": 1}, value("t")))
        self.assert_has(scheduler.update("t"), state="TASK_GONE_BY_OPERATOR")


class PendingOperations(ApiCase):
    @mesos("MasterAPITest.GetOperations")
    def test_a_pending_operation_is_listed_for_those_who_see_its_role(self) -> None:
        master = self.guarded(view_roles=denied("bob", "roles"))
        agent, scheduler = self.agent(master), self.scheduler(master, ANN, **IN_ROLE)
        self.assertEqual(counts(master.call("GET_OPERATIONS")), {})
        offer = scheduler.offer()
        with stopped(agent):
            operation = reserve(scheduler, offer)
            [shown] = until(lambda: master.call("GET_OPERATIONS").get("operations"))
            self.assertEqual(counts(master.call("GET_OPERATIONS", BOB)), {})
        self.assert_has(shown, framework_id=scheduler.id, agent_id=offer["agent_id"])
        self.assertTrue(shown["uuid"]["value"])
        self.assertEqual(refined(shown["info"]), operation)

    @mesos("MasterAPITest.OperationUpdatesUponAgentGone")
    def test_a_pending_operation_is_gone_with_its_agent(self) -> None:
        master, agent, scheduler = self.cluster(principal="ann", **IN_ROLE)
        offer = scheduler.offer()
        with stopped(agent):
            reserve(scheduler, offer)
            until(lambda: master.call("GET_OPERATIONS").get("operations"))
            self.assertEqual(master.post("MARK_AGENT_GONE", agent_id=offer["agent_id"]).status, 200)
            status = scheduler.next("UPDATE_OPERATION_STATUS")["status"]
        self.assert_has(status, operation_id=value("op"), state="OPERATION_GONE_BY_OPERATOR")
        self.assertEqual(master.metric("master/operations/gone_by_operator"), 1)

    @mesos("MasterAPITest.OperationUpdatesUponUnreachable")
    def test_a_pending_operation_is_unreachable_with_its_agent(self) -> None:
        master, agent, scheduler = self.cluster(*QUICK_LOSS, principal="ann", **IN_ROLE)
        offer = scheduler.offer()
        with stopped(agent):
            reserve(scheduler, offer)
            until(lambda: master.call("GET_OPERATIONS").get("operations"))
            agent.crash()
        self.assert_has(scheduler.next("UPDATE_OPERATION_STATUS")["status"], operation_id=value("op"), state="OPERATION_UNREACHABLE")
        self.assertEqual(master.metric("master/operations/unreachable"), 1)


if __name__ == "__main__":
    unittest.main()
