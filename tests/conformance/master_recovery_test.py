"""A master restarts or loses agents, and agents and frameworks come back to it."""

import time
import unittest
from collections.abc import Iterator

from case import QUICK_LOSS, Agent, Master, until
from marks import Cause, Difference, also_v0, differs, mesos
from master_case import AWARE, STAGING_STATUS, MasterCase, in_roles, metrics, size
from messages import Json, encoded, launch, resources, span, task, value
from peers import Scheduler


LASTING: Json = {"failover_timeout": 3600}
ONE_REMOVAL = {"slave_removals": 1, "slave_removals/reason_unhealthy": 1, "slave_removals/reason_unregistered": 0,
               "slave_unreachable_scheduled": 1, "slave_unreachable_completed": 1}
GONE_AGENTS_MAX = Difference("`--registry_max_agent_count`", "also limits the agents that are marked gone", "limits only unreachable ones",
                             Cause.RELEASED)


def timeouts() -> Iterator[float]:
    """A case that must act before a timeout takes a longer one if it was too late."""
    yield from (0.15, 1.5, 15, 60)
    raise AssertionError("always too late")


def settled(scheduler: Scheduler, kind: str) -> list[Json]:
    """As that of the scheduler, but also while agents are awaited."""
    scheduler.reconcile("mark", agent_id=value("nowhere"))
    scheduler.update("mark")
    return scheduler.stream.waiting(kind)


def restart_without(master: Master, agents: list[Agent], *flags: str) -> None:
    master.crash()
    for agent in agents:
        agent.cut_off()
    master.restart(*flags)


class Frameworks(MasterCase):
    def assert_shown(self, master: Master, scheduler: Scheduler, subscribed: bool) -> Json:
        """Returns the entry of the only framework."""
        for page in (master.page("/frameworks"), master.page("/state")):
            (shown,) = page["frameworks"]
            self.assert_has(page, unregistered_frameworks=[], completed_frameworks=[])
            self.assert_has(shown, id=scheduler.id["value"], active=subscribed, connected=subscribed, recovered=not subscribed)
        self.assertEqual(page["orphan_tasks"], [])
        return shown

    @mesos("MasterTest.RecoveredFramework")
    @differs(STAGING_STATUS)
    def test_a_framework_is_recovered_with_its_task_until_it_subscribes(self) -> None:
        master, agent, scheduler = self.cluster(**LASTING)
        self.start(scheduler, scheduler.offer(), "t")
        self.await_acknowledgements(master, 1)
        (before,) = self.assert_shown(master, scheduler, True)["tasks"]
        self.assertEqual(before["statuses"].pop(0)["state"], "TASK_STAGING")  # A new leader knows only the updates.
        master.restart()
        agent.registered()
        recovered = self.assert_shown(master, scheduler, False)["tasks"]
        scheduler.subscribe()
        self.assertEqual([recovered, self.assert_shown(master, scheduler, True)["tasks"]], [[before]] * 2)

    def test_a_new_leader_shows_each_update_of_a_task_that_runs(self) -> None:
        master, agent, scheduler = self.cluster(**LASTING)
        scheduler.run()
        self.await_acknowledgements(master, 2)
        before = master.page("/tasks")["tasks"][0]["statuses"][1:]
        master.restart()
        agent.registered()
        after = master.page("/tasks")["tasks"][0]["statuses"]
        self.assertEqual(*([(one["state"], one["timestamp"]) for one in statuses] for statuses in (before, after)))
        self.assertEqual([one["state"] for one in master.call("GET_TASKS")["tasks"][0]["statuses"]], ["TASK_STARTING", "TASK_RUNNING"])
        self.assertEqual(after[0]["container_status"], before[1]["container_status"])

    @mesos("MasterTest.FailoverAgentReregisterFirst")
    def test_a_recovered_framework_has_its_time_of_registration_when_it_subscribes(self) -> None:
        master, agent, scheduler = self.cluster(**LASTING)
        scheduler.launch()
        self.assert_starts(scheduler)
        master.restart()
        agent.registered()
        recovered = self.assert_shown(master, scheduler, False)
        began = time.time()
        scheduler.subscribe()
        shown = self.assert_shown(master, scheduler, True)
        self.assert_has(recovered, registered_time=0, unregistered_time=0, reregistered_time=None)
        self.assert_has(shown, unregistered_time=0, reregistered_time=None)
        self.assertTrue(began - 1 <= shown["registered_time"] <= time.time() + 1)

    @mesos("MasterTest.OrphanTasksMultipleAgents")
    def test_a_framework_with_tasks_on_two_agents_is_recovered_once(self) -> None:
        master, first, scheduler = self.cluster(**LASTING)
        self.start(scheduler, scheduler.offer(), "a")
        second = self.agent(master)
        self.start(scheduler, scheduler.offer(), "b")
        master.restart()
        first.registered()
        second.registered()
        self.assertEqual(len(self.assert_shown(master, scheduler, False)["tasks"]), 2)

    @mesos("MasterTest.ExecutorMessageToRecoveredHttpFramework")
    def test_a_message_for_a_recovered_framework_does_no_harm(self) -> None:
        master, agent, scheduler = self.cluster(**LASTING)
        executor = self.start(scheduler, scheduler.offer(), "t")
        master.restart()
        agent.registered()
        until(lambda: agent.metric("slave/registered"))
        self.assertEqual(executor.post("MESSAGE", message={"data": encoded(b"anybody")}).status, 202)
        until(lambda: master.metric("master/messages_executor_to_framework"))
        self.assert_shown(master, scheduler, False)

    @mesos("MasterTest.DISABLED_RecoverResourcesOrphanedTask")
    def test_a_task_of_a_recovered_framework_frees_its_resources_at_its_end_and_stays_listed(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, **LASTING)
        scheduler.acknowledges = False
        executor = self.start(scheduler, scheduler.offer(), "t")
        restart_without(master, [agent])
        sent = executor.update("t", "TASK_FINISHED")
        executor.next("ACKNOWLEDGED", lambda acknowledged: acknowledged["uuid"] == sent["uuid"])
        agent.reconnect()
        agent.registered()
        until(lambda: master.metric("master/cpus_used") == 0)
        tasks = master.call("GET_TASKS")
        self.assertEqual([one["state"] for one in tasks["tasks"]], ["TASK_FINISHED"])
        self.assertFalse(tasks.get("orphan_tasks") or tasks.get("completed_tasks"))

    @mesos("MasterTest.MasterFailoverLongLivedExecutor")
    def test_an_executor_gets_further_tasks_from_the_next_master(self) -> None:
        master, _, scheduler = self.cluster(**LASTING)
        executor = self.start(scheduler, scheduler.offer(), "a", resources=resources(1, 512))
        self.assertEqual(metrics(master, scheduler)["tasks/active/task_running"], 1)
        master.restart()
        scheduler.subscribe()
        offer = scheduler.offer()
        self.assertEqual(metrics(master, scheduler)["tasks/active/task_running"], 1)
        self.start(scheduler, offer, "b", executor=executor)
        self.assertEqual(metrics(master, scheduler)["tasks/active/task_running"], 2)

    @mesos("MasterAllocatorTest.FrameworkReregistersFirst", "MasterAllocatorTest.SlaveReregistersFirst")
    @also_v0
    def test_the_next_master_offers_what_a_task_leaves_whoever_comes_back_first(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, **LASTING)
        self.start(scheduler, scheduler.offer(), "t", resources=resources(1, 500))
        for scheduler_is_first in (True, False):
            restart_without(master, [agent])
            if scheduler_is_first:
                scheduler.subscribe()
            agent.reconnect()
            agent.registered()
            if not scheduler_is_first:
                scheduler.subscribe()
            self.assertEqual(size(scheduler.offer()), (1, 524))

    @mesos("MasterTest.KillUnknownTaskSlaveInTransition")
    @also_v0
    def test_the_kill_of_an_unknown_task_has_no_answer_while_an_agent_is_awaited(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, **LASTING)
        self.start(scheduler, scheduler.offer(), "t")
        restart_without(master, [agent])
        scheduler.subscribe()
        scheduler.kill("unknown")
        self.assertEqual(settled(scheduler, "UPDATE"), [])


class RecoveredAgents(MasterCase):
    @mesos("MasterTest.RecoveredSlaves", "MasterTest.DuplicatedSlaveIdWhenSlaveReregister")
    def test_an_agent_is_recovered_until_it_comes_back_and_no_new_one_gets_its_id(self) -> None:
        master = self.master()
        old = self.agent(master, relayed=True)
        known = old.registered()

        def counts() -> set[tuple[int, int]]:
            return {(len(page["slaves"]), len(page["recovered_slaves"])) for page in map(master.page, ("/state", "/slaves"))}

        restart_without(master, [old])
        self.assertEqual(counts(), {(0, 1)})
        self.assertNotEqual(self.agent(master).registered(), known)
        old.reconnect()
        self.assertEqual((old.registered(), counts()), (known, {(2, 0)}))

    @mesos("MasterTest.RegistryUpdateAfterReconfiguration", "MasterTest.RegistryUpdateAfterMasterFailover")
    def test_an_agent_that_comes_back_with_more_resources_keeps_its_id(self) -> None:
        master = self.master()
        agent = self.agent(master, "--resources", "cpus:100;mem:1024;disk:1024")
        known = agent.registered()
        for cpus, restarts in ((200, False), (300, True)):
            agent.crash()
            if restarts:
                master.restart()
            agent.restart("--resources", f"cpus:{cpus};mem:1024;disk:1024")
            until(lambda: [one["resources"]["cpus"] for one in master.page(f"/slaves?slave_id={known['value']}")["slaves"]] == [cpus])
            [stored] = master.page("/registrar(1)/registry")["slaves"]["slaves"]
            self.assertEqual(stored["info"]["id"], known)
            self.assertEqual([one["scalar"]["value"] for one in stored["info"]["resources"] if one["name"] == "cpus"], [cpus])

    def test_the_page_of_the_registry_has_gone_agents_maintenance_weights_and_quotas(self) -> None:
        master = self.master("--weights", "a=2")
        gone = self.agent(master).registered()
        master.call("MARK_AGENT_GONE", agent_id=gone)
        master.call("UPDATE_QUOTA", quota_configs=[{"role": "a", "limits": {"cpus": {"value": 3}}}])
        schedule = {"windows": [{"machine_ids": [{"hostname": "m"}], "unavailability": {"start": {"nanoseconds": 5}}}]}
        master.call("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule)
        self.assert_has(master.page("/registrar%281%29/registry"), slaves={"slaves": []}, unreachable={"slaves": []},
                        gone={"slaves": [{"id": gone}]}, schedules=[master.page("/maintenance/schedule")],
                        machines={"machines": [{"info": {"id": {"hostname": "m"}, "mode": "DRAINING"}}]},
                        weights=[{"info": {"role": "a", "weight": 2}}],
                        quota_configs=[{"role": "a", "guarantees": {}, "limits": {"cpus": {"value": 3}}}])

    def restart_and_subscribe(self, master: Master, agents: list[Agent], scheduler: Scheduler, timeout: float, *flags: str) -> bool:
        """Whether the scheduler was there before the master gave up any agent."""
        restart_without(master, agents, "--agent-reregister-timeout", f"{int(timeout * 1000)}ms", *flags)
        scheduler.subscribe()
        return not master.metric("master/slave_unreachable_scheduled")

    @mesos("MasterTest.RecoveredSlaveCanReregister")
    def test_an_agent_that_misses_the_election_is_lost_and_can_come_back(self) -> None:
        for timeout in timeouts():
            master, agent, scheduler = self.cluster(relayed=True, **LASTING)
            known = agent.registered()
            if self.restart_and_subscribe(master, [agent], scheduler, timeout):
                break
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": known})
        self.assert_has(metrics(master), recovery_slave_removals=1, **ONE_REMOVAL)
        agent.reconnect()
        self.assertEqual(scheduler.offer()["agent_id"], known)

    @mesos("MasterTest.RecoveredSlaveReregisters")
    @also_v0
    def test_an_agent_that_comes_back_in_time_is_not_lost(self) -> None:
        for timeout in timeouts():
            master, away, scheduler = self.cluster(relayed=True, **LASTING)
            lost, back = away.registered(), self.agent(master)
            self.restart_and_subscribe(master, [away], scheduler, 2 * timeout)
            back.registered()
            if not master.metric("master/slave_unreachable_scheduled"):
                break
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": lost})
        self.assertEqual(scheduler.settled("FAILURE"), [])

    @mesos("MasterTest.UnreachableTaskAfterFailover")
    def test_the_task_of_an_agent_that_misses_the_election_is_lost_and_runs_again(self) -> None:
        for timeout in timeouts():
            master, agent, scheduler = self.cluster(relayed=True, **LASTING)
            known, began = scheduler.run()["agent_id"], time.time()
            if self.restart_and_subscribe(master, [agent], scheduler, timeout):
                break
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": known})
        scheduler.reconcile("t", agent_id=known)
        self.assert_has(lost := scheduler.update("t"), state="TASK_LOST", reason="REASON_RECONCILIATION")
        agent.reconnect()
        agent.registered()
        self.assert_has(metrics(master), tasks_lost=0, tasks_unreachable=0, tasks_running=1, recovery_slave_removals=1, **ONE_REMOVAL)
        self.assertTrue(began - 1 <= lost["unreachable_time"]["nanoseconds"] / 1e9 <= time.time() + 1)
        self.assert_has(scheduler.next("UPDATE", lambda update: "uuid" not in update["status"])["status"],
                        state="TASK_RUNNING", reason="REASON_AGENT_REREGISTERED", task_id=value("t"))

    @mesos("MasterTest.RateLimitRecoveredSlaveRemoval")
    def test_agents_that_miss_the_election_are_lost_at_the_permitted_rate(self) -> None:
        for timeout in timeouts():
            master, first, scheduler = self.cluster(relayed=True, **LASTING)
            agents = [first, self.agent(master, relayed=True)]
            known, began = [agent.registered() for agent in agents], time.monotonic()
            if self.restart_and_subscribe(master, agents, scheduler, timeout, "--agent-removal-rate-limit", "1/200ms"):
                break
        self.assertCountEqual([scheduler.next("FAILURE")["agent_id"] for _ in agents], known)
        self.assertGreaterEqual(time.monotonic() - began, timeout + 0.2)

    @mesos("MasterTest.CancelRecoveredSlaveRemoval")
    def test_an_agent_that_comes_back_before_its_turn_is_not_lost(self) -> None:
        for timeout in timeouts():
            master, first, scheduler = self.cluster(relayed=True, **LASTING)
            agents = {agent.registered()["value"]: agent for agent in (first, self.agent(master, relayed=True))}
            rate = f"1/{int(timeout * 4000)}ms"
            if not self.restart_and_subscribe(master, list(agents.values()), scheduler, timeout, "--agent-removal-rate-limit", rate):
                continue
            lost = scheduler.next("FAILURE")
            for agent in agents.values():
                agent.reconnect()
            for agent in agents.values():
                agent.registered()
            if master.metric("master/slave_unreachable_completed") == 1:
                break
        agents[lost["agent_id"]["value"]].cut_off()  # It gets the next turn, which was that of the other.
        self.assertEqual(scheduler.next("FAILURE"), lost)
        self.assertEqual((scheduler.settled("FAILURE"), master.metric("master/slave_unreachable_canceled")), ([], 1))


class LostAgents(MasterCase):
    @mesos("MasterTest.AgentRestartNoReregister")
    def test_an_agent_that_restarts_and_does_not_register_is_unreachable_until_it_does(self) -> None:
        master, agent, scheduler = self.cluster(*QUICK_LOSS, relayed=True, checkpoint=True, **AWARE)
        known, began = scheduler.run()["agent_id"], time.time()
        agent.cut_off()
        agent.restart()
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": known})
        self.assert_has(away := scheduler.update("t"), state="TASK_UNREACHABLE", reason="REASON_AGENT_REMOVED", agent_id=known)
        agent.reconnect()
        back = scheduler.next("UPDATE", lambda update: "uuid" not in update["status"])["status"]
        self.assert_has(back, reason="REASON_AGENT_REREGISTERED", task_id=value("t"))
        if back["state"] != "TASK_RUNNING":  # The agent was killed before its latest records were on disk.
            self.assertEqual(back["state"], "TASK_STARTING")
            scheduler.until("t", "TASK_RUNNING")
        self.assert_has(metrics(master), recovery_slave_removals=0, **ONE_REMOVAL)
        self.assertTrue(began - 1 <= away["unreachable_time"]["nanoseconds"] / 1e9 <= time.time() + 1)

    @mesos("MasterTest.AgentRestartNoReregisterRateLimit")
    def test_agents_that_restart_and_do_not_register_are_lost_at_the_permitted_rate(self) -> None:
        master, first, scheduler = self.cluster("--agent-reregister-timeout", "100ms", "--agent-removal-rate-limit", "1/200ms",
                                                relayed=True)
        agents = [first, self.agent(master, relayed=True)]
        offers, began = [scheduler.offer() for _ in agents], time.monotonic()
        for agent in agents:
            agent.cut_off()
            agent.restart()
        self.assertCountEqual([scheduler.next("RESCIND")["offer_id"] for _ in agents], [offer["id"] for offer in offers])
        self.assertCountEqual([scheduler.next("FAILURE")["agent_id"] for _ in agents], [offer["agent_id"] for offer in offers])
        self.assertGreaterEqual(time.monotonic() - began, 0.3)

    @mesos("MasterTest.NonCheckpointingFrameworkAgentDisconnectionExecutorOnly")
    def test_a_framework_with_only_an_executor_on_a_disconnected_agent_ends_and_the_agent_is_marked_gone(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True)
        self.start(scheduler, offer := scheduler.offer(), "t").update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        self.await_acknowledgements(master, 2)
        agent.cut_off()
        until(lambda: [one["active"] for one in master.call("GET_AGENTS")["agents"]] == [False])
        scheduler.close()
        self.assertEqual(len(until(lambda: master.call("GET_FRAMEWORKS").get("completed_frameworks"))), 1)
        self.assertFalse(master.call("GET_FRAMEWORKS").get("frameworks"))
        self.assertEqual(master.post("MARK_AGENT_GONE", agent_id=offer["agent_id"]).status, 200)

    @mesos("MasterTest.MultiRoleSchedulerUnsubscribeFromRole")
    def test_a_role_that_a_framework_has_left_goes_and_comes_with_its_task(self) -> None:
        master, agent, first = self.cluster(*QUICK_LOSS, relayed=True, checkpoint=True, **in_roles("r", also=("PARTITION_AWARE",)))
        offer = first.offer()
        self.assertEqual(metrics(master, first)["roles/r/suppressed"], 0)
        first.accept(offer, launch(task(offer, resources=resources(1, 512))))
        self.assert_starts(first)
        self.await_acknowledgements(master, 2)
        second = self.scheduler(master, **(first.info | {"roles": []}))
        self.assertTrue(first.next("ERROR")["message"])
        self.assertNotIn("roles/r/suppressed", metrics(master, second))
        agent.cut_off()
        self.assertEqual(second.next("FAILURE"), {"agent_id": offer["agent_id"]})
        self.assert_has(second.update("t"), state="TASK_UNREACHABLE", reason="REASON_AGENT_REMOVED", agent_id=offer["agent_id"])
        self.assertEqual(master.page("/roles"), {"roles": []})
        agent.reconnect()
        self.assert_has(second.next("UPDATE", lambda update: "uuid" not in update["status"])["status"],
                        state="TASK_RUNNING", reason="REASON_AGENT_REREGISTERED", task_id=value("t"))
        self.assertEqual(second.settled("OFFERS"), [])
        self.assertEqual([(one["name"], one["frameworks"]) for one in master.page("/roles")["roles"]], [("r", [second.id["value"]])])

    @mesos("MasterTest.RegistryGcByCount")
    @differs(GONE_AGENTS_MAX)
    def test_gone_agents_are_remembered_beyond_the_limit_of_the_registry(self) -> None:
        master = self.master("--registry-max-agent-count", "1")
        old, new = (self.agent(master).registered() for _ in range(2))
        for agent_id in (old, new):
            self.assertEqual(master.post("MARK_AGENT_GONE", agent_id=agent_id).status, 200)
        scheduler = self.scheduler(master, **AWARE)
        scheduler.reconcile("t", agent_id=new)
        self.assert_has(scheduler.update("t"), state="TASK_GONE_BY_OPERATOR")
        scheduler.reconcile("t", agent_id=old)
        self.assert_differs(GONE_AGENTS_MAX, scheduler.update("t")["state"], mesos="TASK_UNKNOWN", meseta="TASK_GONE_BY_OPERATOR")

    @mesos("MasterTest.LostTaskCleanup")
    def test_a_task_that_outlives_the_maintenance_of_its_machine_runs_again_and_is_listed_once(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, checkpoint=True)
        self.start(scheduler, offer := scheduler.offer(), "t")
        self.await_acknowledgements(master, 1)
        machines = [{"hostname": offer["hostname"], "ip": "127.0.0.1"}]
        window = {"machine_ids": machines, "unavailability": {"start": span(time.time()), "duration": span(3600)}}
        self.assertEqual(master.request("/maintenance/schedule", {"windows": [window]}).status, 200)
        agent.cut_off()
        until(lambda: master.metric("master/slaves_disconnected"))
        self.assertEqual(master.request("/machine/down", machines).status, 200)
        self.assert_has(scheduler.update("t"), state="TASK_LOST", source="SOURCE_MASTER")
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": offer["agent_id"]})
        self.assertEqual(master.request("/machine/up", machines).status, 200)
        agent.reconnect()
        self.assertEqual(agent.registered(), offer["agent_id"])
        tasks = master.call("GET_TASKS")
        self.assertEqual(([one["state"] for one in tasks["tasks"]], tasks.get("completed_tasks", [])), (["TASK_RUNNING"], []))
        self.assert_has(scheduler.next("UPDATE", lambda update: "uuid" not in update["status"])["status"],
                        state="TASK_RUNNING", source="SOURCE_MASTER")


if __name__ == "__main__":
    unittest.main()
