"""The pages and metrics of a master, and who can read them."""

import contextlib
import json
import time
import unittest
import urllib.parse

from case import Master, until
from marks import Cause, Difference, differs, mesos
from master_case import ALICE, BOB, CREDENTIALS, STAGING_STATUS, MasterCase, in_roles, metrics
from messages import Json, capabilities, labels, launch, resources, task, value

UNREACHABLE_LISTED = Difference("`/slaves`", "has no list of unreachable agents", "also has `unreachable_slaves`", Cause.BETTER,
                                "an operator sees which agents are missing")
AGENT_CAPABILITIES = Difference("`capabilities` of an agent", "include `RESOURCE_PROVIDER`", "do not, as there are no resource providers",
                                Cause.MISSING)
SEMICOLON = Difference("`;` in the query of a URL", "separates parameters, as `&` does", "is part of the value", Cause.RELEASED,
                       "clients ask for files and tasks with a `;` in their names")
LOGIN_FOR_QUOTAS = Difference("the flag that guards `GET /quota`", "`--authenticate_http_readwrite`", "`--authenticate-http-readonly`",
                              Cause.RELEASED)

LABELS = [{"key": "a", "value": "1"}, {"key": "b", "value": "2"}, {"key": "a", "value": "3"}]
METRICS = {
    "master/": "uptime_secs elected outstanding_offers operator_event_stream_subscribers dropped_messages http_cache_hits "
               "recovery_slave_removals",
    "master/slaves_": "connected disconnected active inactive unreachable",
    "master/frameworks_": "connected disconnected active inactive",
    "master/tasks_": "staging starting running unreachable killing finished failed killed lost error dropped gone gone_by_operator",
    "master/messages_": "register_framework reregister_framework unregister_framework deactivate_framework kill_task "
                        "status_update_acknowledgement resource_request launch_tasks decline_offers revive_offers suppress_offers "
                        "reconcile_operations reconcile_tasks framework_to_executor executor_to_framework register_slave "
                        "reregister_slave unregister_slave status_update exited_executor update_slave authenticate",
    **dict.fromkeys(("master/valid_", "master/invalid_"),
                    "framework_to_executor_messages executor_to_framework_messages status_updates status_update_acknowledgements"),
    "master/event_queue_": "messages dispatches http_requests",
    "master/slave_unreachable_": "scheduled completed canceled",
    **{f"master/{name}_{kind}": "total used percent" for name in ("cpus", "gpus", "mem", "disk") for kind in ("", "revocable_")},
    "registrar/": "queued_operations registry_size_bytes state_fetch_ms state_store_ms",
    "allocator/": "event_queue_dispatches mesos/event_queue_dispatches",
}


def ids(entries: list[Json]) -> list[str]:
    return [entry["id"] for entry in entries]


def first_task(master: Master) -> Json:
    return master.page("/state")["frameworks"][0]["tasks"][0]


class EmptyCluster(MasterCase):
    empty: Master
    began: float

    @classmethod
    def setUpClass(cls) -> None:
        cls.began = time.time()
        cls.empty = cls.enterClassContext(contextlib.closing(Master("--hostname", "localhost", "--cluster", "ours")))

    @mesos("MasterTest.MetricsInMetricsEndpoint")
    def test_all_metrics_are_there_from_the_start(self) -> None:
        snapshot = self.empty.page("/metrics/snapshot")
        self.assertEqual(snapshot["master/elected"], 1)
        self.assertEqual({prefix + name for prefix, names in METRICS.items() for name in names.split()} - set(snapshot), set())

    @mesos("MasterTest.SlavesEndpointWithoutSlaves")
    @differs(UNREACHABLE_LISTED)
    def test_the_lists_of_agents_are_empty(self) -> None:
        self.assertEqual(self.empty.page("/slaves"), {"slaves": [], "recovered_slaves": [], "unreachable_slaves": []})

    @mesos("MasterTest.FrameworksEndpointWithoutFrameworks")
    def test_pages_are_json_and_the_lists_of_frameworks_are_empty(self) -> None:
        for path in ("/slaves", "/frameworks", "/state", "/state-summary", "/tasks"):
            self.assertEqual(self.empty.request(path).headers["Content-Type"], "application/json")
        self.assert_has(self.empty.page("/frameworks"), frameworks=[], completed_frameworks=[], unregistered_frameworks=[])

    @mesos("MasterTest.StateEndpoint")
    def test_the_state_describes_the_master(self) -> None:
        state, version = self.empty.page("/state"), self.empty.page("/version")
        self.assert_has(state, **{key: version[key] for key in ("version", "build_date", "build_time", "build_user")})
        self.assert_has(state, pid=f"master@127.0.0.1:{self.empty.port}", hostname="localhost", cluster="ours", activated_slaves=0,
                        deactivated_slaves=0, slaves=[], orphan_tasks=[], frameworks=[], completed_frameworks=[],
                        unregistered_frameworks=[])
        self.assert_has(state["leader_info"], hostname="localhost", port=self.empty.port)
        self.assertTrue(state["id"] and state["flags"])
        self.assertTrue(self.began - 1 <= state["start_time"] <= time.time() + 1)
        self.assertEqual(state["capabilities"], ["AGENT_UPDATE", "AGENT_DRAINING", "QUOTA_V2"])


class Agents(MasterCase):
    @mesos("MasterTest.DomainEndpoints")
    def test_pages_show_the_domains_of_master_and_agent(self) -> None:
        master = self.master("--domain", "north/a")
        agent = self.agent(master, "--domain", "south/b")
        state = master.page("/state")
        entries = [state, state["leader_info"], state["slaves"][0], master.page("/state-summary")["slaves"][0], master.agents()[0],
                   agent.page("/state")]
        domains = [entry["domain"]["fault_domain"] for entry in entries]
        self.assertEqual([(one["region"]["name"], one["zone"]["name"]) for one in domains], [("north", "a")] * 2 + [("south", "b")] * 4)

    @mesos("MasterTest.SlavesEndpointTwoSlaves", "MasterTest.SlavesEndpointQuerySlave")
    def test_one_agent_can_be_asked_for_also_while_it_is_only_recovered(self) -> None:
        master = self.master()
        agents = [self.agent(master) for _ in range(2)]
        first, second = (agent.registered()["value"] for agent in agents)
        self.assertCountEqual(ids(master.agents()), [first, second])
        self.assertEqual(ids(master.page(f"/slaves?slave_id={first}")["slaves"]), [first])
        for daemon in (master, *agents):
            daemon.crash()
        master.restart()
        self.assertEqual(ids(master.page(f"/slaves?slave_id={second}")["recovered_slaves"]), [second])

    @mesos("MasterTest.SlavesEndpointFiltering")
    def test_reservations_are_shown_only_to_those_who_may_see_the_role(self) -> None:
        acls = {"view_roles": [{"principals": {"values": [BOB[0]]}, "roles": {"type": "NONE"}}]}
        master = self.master("--credentials", self.file(CREDENTIALS), "--acls", self.file(acls), "--authenticate-http-readonly",
                             "--authenticate-http-readwrite")
        master.login = ALICE
        held = [{**entry, "reservations": [{"type": "DYNAMIC", "role": "r", "principal": ALICE[0]}]} for entry in resources(1, 12)]
        form = urllib.parse.urlencode({"slaveId": self.agent(master).registered()["value"], "resources": json.dumps(held)})
        self.assertEqual(master.request("/reserve", form, Content_Type="application/x-www-form-urlencoded").status, 202)
        for login, roles in ((BOB, []), (ALICE, ["r"])):
            self.assertEqual(list(master.request("/slaves", login=login).json["slaves"][0]["reserved_resources"]), roles)

    @mesos("MasterTest.StateEndpointAgentCapabilities")
    @differs(AGENT_CAPABILITIES)
    def test_the_state_has_the_capabilities_of_an_agent(self) -> None:
        master = self.master()
        self.agent(master)
        common = ["MULTI_ROLE", "HIERARCHICAL_ROLE", "RESERVATION_REFINEMENT", "RESIZE_VOLUME", "AGENT_OPERATION_FEEDBACK",
                  "AGENT_DRAINING", "TASK_RESOURCE_LIMITS"]
        self.assert_differs(AGENT_CAPABILITIES, sorted(master.page("/state")["slaves"][0]["capabilities"]),
                            mesos=sorted([*common, "RESOURCE_PROVIDER"]), meseta=sorted(common))

    @mesos("MasterTest.SlaveActiveEndpoint")
    def test_an_agent_without_a_connection_is_not_active(self) -> None:
        master = self.master()
        agent = self.agent(master, relayed=True)
        self.assertIs(master.page("/state")["slaves"][0]["active"], True)
        agent.cut_off()
        until(lambda: master.page("/state")["slaves"][0]["active"] is False)


class Frameworks(MasterCase):
    @mesos("MasterTest.StateEndpointFrameworkInfo", "MasterTest.FrameworkInfoLabels")
    def test_the_state_has_the_address_capabilities_labels_and_offers_of_a_framework(self) -> None:
        names = ["REVOCABLE_RESOURCES", "TASK_KILLING_STATE", "GPU_RESOURCES", "PARTITION_AWARE", "MULTI_ROLE", "RESERVATION_REFINEMENT"]
        master, _, scheduler = self.cluster(roles=["*"], capabilities=capabilities(*names), webui_url="http://localhost:1/",
                                            labels={"labels": LABELS})
        scheduler.offer()
        (shown,) = master.page("/state")["frameworks"]
        self.assert_has(shown, webui_url="http://localhost:1/", labels=LABELS, capabilities=names)
        self.assertEqual([offer["allocation_info"] for offer in shown["offers"]], [{"role": "*"}])

    @mesos("MasterTest.FrameworksEndpointMultipleFrameworks")
    def test_one_framework_can_be_asked_for_also_after_its_end(self) -> None:
        master = self.master()
        first, second = self.scheduler(master), self.scheduler(master)

        def listed(key: str, query: str = "") -> list[tuple[Json, str]]:
            return [(value(one["id"]), one["name"]) for one in master.page(f"/frameworks{query}")[key]]

        query = f"?framework_id={first.id['value']}"
        self.assertCountEqual(listed("frameworks"), [(first.id, "case"), (second.id, "case")])
        self.assertEqual(listed("frameworks", query), [(first.id, "case")])
        first.call("TEARDOWN")
        self.assertEqual(until(lambda: listed("completed_frameworks", query)), [(first.id, "case")])

    @mesos("MasterTest.UnregisteredFrameworksAfterTearDown")
    def test_a_framework_with_an_id_of_its_own_is_not_unregistered_after_its_end(self) -> None:
        master, _, scheduler = self.cluster(id=value("chosen"))
        scheduler.offer()
        scheduler.call("TEARDOWN")
        until(lambda: master.page("/state")["completed_frameworks"])
        self.assertEqual(master.page("/state")["unregistered_frameworks"], [])

    @mesos("MasterTest.MaxCompletedFrameworksFlag")
    def test_only_the_latest_frameworks_are_remembered_with_their_metrics(self) -> None:
        for limit in range(3):
            master = self.master("--max-completed-frameworks", str(limit))
            schedulers = [self.scheduler(master, **in_roles("r")) for _ in range(2)]
            for scheduler in schedulers:
                scheduler.call("TEARDOWN")
            until(lambda: not master.page("/state")["frameworks"])
            self.assertEqual(len(master.page("/state")["completed_frameworks"]), limit)
            for scheduler in schedulers[:2 - limit]:
                self.assertEqual(metrics(master, scheduler), {})
            for scheduler in schedulers[2 - limit:]:
                self.assert_has(metrics(master, scheduler), subscribed=0, **{"roles/r/suppressed": 0})


class Tasks(MasterCase):
    @mesos("MasterTest.MaxCompletedTasksPerFrameworkFlag")
    def test_only_the_latest_tasks_are_remembered(self) -> None:
        for limit in range(3):
            master, _, scheduler = self.cluster("--max-completed-tasks-per-framework", str(limit))
            executor = self.executor(f"e{limit}", resources=[])
            for name in "ab":
                self.start(scheduler, scheduler.offer(), name, executor=executor).update(name, "TASK_FINISHED")
                scheduler.until(name, "TASK_FINISHED")
            scheduler.call("TEARDOWN")
            until(lambda: master.page("/state")["completed_frameworks"])
            (ended,) = master.page("/state")["completed_frameworks"]
            self.assertEqual(len(ended["completed_tasks"]), limit)

    @mesos("MasterTest.TasksEndpoint")
    @differs(SEMICOLON)
    def test_tasks_are_listed_with_their_limits_and_one_can_be_asked_for(self) -> None:
        master, _, scheduler = self.cluster()
        executor = self.start(scheduler, scheduler.offer(), "a", resources=resources(0.1, 12),
                              limits={"cpus": {"value": 0.5}, "mem": {"value": 64}})
        self.start(scheduler, scheduler.offer(), "b", executor=executor, resources=resources(0.1, 12))
        shared = {"executor_id": "a", "framework_id": scheduler.id["value"], "state": "TASK_RUNNING"}
        first, second = sorted(master.page("/tasks")["tasks"], key=lambda one: one["id"])
        self.assert_has(first, id="a", name="a", limits={"cpus": 0.5, "mem": 64}, **shared)
        self.assert_has(second, id="b", name="b", **shared)
        for separator, expected in (("&", [first]), (";", [])):
            self.assertEqual(master.page(f"/tasks?task_id=a{separator}framework_id={scheduler.id['value']}")["tasks"], expected)

    @mesos("MasterTest.StateSummaryEndpoint")
    def test_the_summary_counts_tasks_by_agent_and_by_framework(self) -> None:
        master, _, scheduler = self.cluster("--hostname", "localhost", "--cluster", "ours")
        self.kill(scheduler, self.start(scheduler, scheduler.offer(), "t"))
        self.assert_has(summary := master.page("/state-summary"), hostname="localhost", cluster="ours")
        for (entry,) in (summary["slaves"], summary["frameworks"]):
            self.assert_has(entry, TASK_RUNNING=0, TASK_KILLED=1)

    @mesos("MasterTest.StateEndpointAllocationRole", "MasterTest.ExecutorLabels", "MasterTest.TaskLabels")
    def test_the_state_has_the_role_and_the_labels_of_tasks_and_executors(self) -> None:
        master, _, scheduler = self.cluster(**in_roles("r"))
        self.start(scheduler, scheduler.offer(), "t", executor=self.executor(labels={"labels": LABELS}), resources=resources(),
                   labels={"labels": LABELS[::-1]})
        (shown,) = master.page("/state")["frameworks"]
        self.assert_has(shown["tasks"][0], role="r", labels=LABELS[::-1])
        self.assert_has(shown["executors"][0], role="r", labels=LABELS)

    @mesos("MasterTest.TaskDiscoveryInfo")
    def test_the_state_has_all_by_which_a_task_is_discovered(self) -> None:
        master, _, scheduler = self.cluster()
        ports = [{"number": 80, "name": "web", "protocol": "tcp"},
                 {"number": 53, "name": "dns", "protocol": "udp", "visibility": "CLUSTER"}]
        discovery = {"visibility": "EXTERNAL", "name": "shop", "environment": "trial", "location": "hall", "version": "1.2",
                     "ports": {"ports": ports}, "labels": labels(b="1", a="2")}
        self.start(scheduler, scheduler.offer(), "t", discovery=discovery)
        self.assert_has(first_task(master), name="t", discovery=discovery)

    @mesos("MasterTest.TaskStatusLabels")
    @differs(STAGING_STATUS)
    def test_the_state_has_the_labels_of_an_update(self) -> None:
        master, _, scheduler = self.cluster()
        offer, executor = scheduler.offer(), self.executor()
        scheduler.accept(offer, launch(task(offer, executor=executor.info)))
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_RUNNING", labels={"labels": LABELS})
        scheduler.until("t", "TASK_RUNNING")
        statuses = first_task(master)["statuses"]
        self.assert_has(statuses[-1], labels=LABELS)
        self.assertEqual([one["state"] for one in statuses], ["TASK_STAGING", "TASK_RUNNING"])

    @mesos("MasterTest.TaskStatusContainerStatus")
    @differs(STAGING_STATUS)
    def test_the_address_of_a_task_is_in_its_update_in_reconciliations_and_in_the_state(self) -> None:
        master, _, scheduler = self.cluster()
        scheduler.launch(executor=(executor := self.executor()).info)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_RUNNING")
        updates = [scheduler.update("t")]
        for names in (("t",), ()):
            scheduler.reconcile(*names)
            updates.append(scheduler.update("t"))
        statuses = first_task(master)["statuses"]
        for status in (*updates, statuses[-1]):
            (network,) = status["container_status"]["network_infos"]
            self.assertEqual((status["state"], [one["ip_address"] for one in network["ip_addresses"]]), ("TASK_RUNNING", ["127.0.0.1"]))
        self.assertEqual([one["state"] for one in statuses], ["TASK_STAGING", "TASK_RUNNING"])


class Access(MasterCase):
    @mesos("MasterTest.EndpointsBadAuthentication", "MetricsTest.MasterAuthenticationEnabled")
    def test_pages_need_a_good_login(self) -> None:
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-readonly")
        for path in ("/frameworks", "/flags", "/slaves", "/state", "/state-summary", "/tasks", "/metrics/snapshot"):
            self.assertEqual([master.request(path, login=login).status for login in (None, ("nobody", "wrong"), ALICE)], [401, 401, 200])

    @mesos("MasterTest.ReadwriteEndpointsNoAuthentication")
    @differs(LOGIN_FOR_QUOTAS)
    def test_authentication_for_reading_guards_the_state_and_the_quotas(self) -> None:
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-readonly")
        self.assertEqual(master.request("/state").status, 401)
        self.assert_differs(LOGIN_FOR_QUOTAS, master.request("/quota").status, mesos=200, meseta=401)

    @mesos("MasterTest.ReadonlyEndpointsNoAuthentication")
    @differs(LOGIN_FOR_QUOTAS)
    def test_authentication_for_changing_guards_neither_the_state_nor_the_quotas(self) -> None:
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-readwrite")
        self.assertEqual(master.request("/state").status, 200)
        self.assert_differs(LOGIN_FOR_QUOTAS, master.request("/quota").status, mesos=401, meseta=200)

    @mesos("MetricsTest.AgentAuthenticationEnabled", "MetricsTest.MasterAuthorizationEnabled", "MetricsTest.AgentAuthorizationEnabled")
    def test_metrics_need_a_login_and_the_permission(self) -> None:
        acls = {"get_endpoints": [{"principals": {"values": [BOB[0]]}, "paths": {"type": "NONE"}}]}
        flags = ("--acls", self.file(acls), "--authenticate-http-readonly")
        master = self.master("--credentials", self.file(CREDENTIALS), *flags)
        for daemon in (master, self.agent(master, "--http-credentials", self.file(CREDENTIALS), *flags, registers=False)):
            self.assertEqual([daemon.request("/metrics/snapshot", login=login).status for login in (None, BOB, ALICE)], [401, 403, 200])


if __name__ == "__main__":
    unittest.main()
