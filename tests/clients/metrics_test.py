#!/usr/bin/env python3
"""The metrics count what happens, and /healthz and /readyz say how a daemon is."""

import contextlib
import http.client
import json
import os
import sys
import unittest
import urllib.parse

sys.path.insert(0, os.path.dirname(__file__))

from busy_cluster import ODD, BusyCluster, get, metric
from cluster import RESOURCES, Cluster, Daemon, launched, started, wait_until
from fetching import Server
from framework import basic
from master_client import offer_to, subscribed
from tools import expanded, sandbox_of

# The names that tools of Mesos read, and that do not depend on frameworks.
COMPUTER = "system/{cpus_total,load_1min,load_5min,load_15min,mem_total_bytes,mem_free_bytes}"
OF_MASTERS = expanded(COMPUTER + """
    master/{uptime_secs,elected,outstanding_offers,dropped_messages,recovery_slave_removals,operator_event_stream_subscribers}
    master/{cpus,gpus,mem,disk}_{,revocable_}{total,used,percent} master/{slaves,frameworks}_{active,inactive,connected,disconnected}
    master/tasks_{staging,starting,running,killing,finished,failed,killed,lost,error,unreachable,dropped,gone,gone_by_operator}
    master/event_queue_{messages,dispatches,http_requests} master/{valid,invalid}_status_update{s,_acknowledgements}
    master/slave_{registrations,reregistrations,removals} master/slave_removals/reason_{unhealthy,unregistered,registered}
    master/operations/{total,pending,recovering,unreachable,finished,failed,error,dropped,gone_by_operator}
    master/slaves_unreachable master/slave_unreachable_{scheduled,completed,canceled}
    master/messages_{,re,un}register_{framework,slave} master/messages_{decline,revive,suppress}_offers
    allocator/mesos/{allocation_runs,event_queue_dispatches} allocator/mesos/resources/{cpus,mem,disk}/{total,offered_or_allocated}
    {allocator/mesos/allocation_run,allocator/mesos/allocation_run_latency,registrar/state_store}_ms{,/count,/min,/max,/p25,/p9999}
    registrar/{state_fetch_ms,queued_operations,registry_size_bytes,log/recovered,log/ensemble_size}""")
OF_AGENTS = expanded(COMPUTER + """
    slave/{registered,container_launch_errors,recovery_errors} slave/{cpus,gpus,mem,disk}_{,revocable_}{total,used,percent}
    slave/tasks_{staging,starting,running,killing,finished,failed,killed,lost,gone}
    slave/executors_{registering,running,terminating,terminated,preempted}""")


class Counts(unittest.TestCase):
    maxDiff = None

    def expect(self, daemon: Daemon, prefix: str, expected: dict[str, float | None]) -> None:
        """Waits for these values. None: there is no such key."""
        def found() -> dict[str, float | None]:
            page = daemon.page("/metrics/snapshot")
            return {key: page.get(prefix + key) for key in expected}

        with contextlib.suppress(AssertionError):
            wait_until(lambda: found() == expected, 30)
        self.assertEqual(found(), expected)

    def test_leader_standby_and_agent(self) -> None:
        cluster = BusyCluster(self)
        for daemon, names in ((cluster.master, OF_MASTERS), (cluster.standby, OF_MASTERS), (cluster.agent, OF_AGENTS)):
            self.assertEqual(names - {*daemon.page("/metrics/snapshot")}, set())
        self.expect(cluster.standby, "master/", {"elected": 0, "cpus_total": 0, "slaves_active": 0})
        tasks = {"tasks_running": 1, "tasks_staging": 1, "tasks_finished": 2, "tasks_failed": 1, "cpus_used": 1, "cpus_percent": 0.25}
        self.expect(cluster.master, "master/", {
            **tasks, "elected": 1, "tasks_error": 1, "task_error/source_master/reason_task_invalid": 1,
            "task_failed/source_slave/reason_container_launch_failed": 1, "messages_register_framework": 2,
            "messages_unregister_framework": 1, "messages_launch_tasks": 2, "slave_registrations": 1})
        self.expect(cluster.agent, "slave/", {
            **tasks, "executors_running": 1, "executors_registering": 1, "executors_terminated": 3, "container_launch_errors": 1,
            "frameworks_active": 1, "recovery_errors": 0})
        self.expect(cluster.master, "allocator/mesos/quota/roles/eng/resources/cpus/",
                    {"guarantee": 1, "limit": 8, "offered_or_allocated": 4})
        page = cluster.master.page("/metrics/snapshot")
        self.assertEqual(page["allocator/mesos/allocation_run_ms/count"], page["allocator/mesos/allocation_runs"])
        for key in expanded("""allocator/mesos/allocation_run_{,latency_}ms/max master/valid_status_updates
                               registrar/{state_fetch_ms,state_store_ms/min,registry_size_bytes}"""):
            self.assertTrue(0 < page[key] < 100_000, (key, page[key]))

    def test_a_framework_and_its_role(self) -> None:
        cluster = BusyCluster(self)
        master, framework = cluster.master, cluster.framework
        own = f"master/frameworks/{urllib.parse.quote(ODD, safe='')}/{cluster.framework_id}/"
        offers = [{"value": offer["id"]} for offer in master.page("/frameworks")["frameworks"][0]["offers"]]
        framework.call("SUPPRESS")
        framework.call("DECLINE", decline={"offer_ids": offers, "filters": {"refuse_seconds": 3600}})
        framework.call("MESSAGE", message={"agent_id": cluster.agent_id, "executor_id": {"value": "own"}, "data": ""})
        self.expect(master, own, {
            "subscribed": 1, "calls/subscribe": 1, "calls/accept": 1, "calls/decline": 1, "events/subscribed": 1, "operations": 1,
            "operations/launch": 1, "offers/sent": 1 + len(offers), "offers/accepted": 1, "offers/declined": len(offers),
            "tasks/active/task_running": 1, "tasks/terminal/task_finished": 1, "roles/eng/suppressed": 1})
        self.expect(master, "allocator/mesos/", {"roles/eng/shares/dominant": 0.25, "offer_filters/roles/eng/active": len(offers)})
        self.expect(cluster.agent, "slave/", {"invalid_framework_messages": 1})  # The executor has not registered.
        self.expect(master, "master/", {"slave_reregistrations": 0})
        framework.call("REVIVE")
        self.expect(master, "", {"master/outstanding_offers": 1, "allocator/mesos/offer_filters/roles/eng/active": 0})
        cluster.agent.stop()
        self.expect(master, own, {"offers/rescinded": 1, "roles/eng/suppressed": 0})
        framework.acknowledge({"agent_id": cluster.agent_id, "task_id": {"value": "web"}, "uuid": "B" * 21 + "A=="})
        framework.call("TEARDOWN")
        self.expect(master, "master/", {"valid_framework_to_executor_messages": 1, "invalid_status_update_acknowledgements": 1,
                                        "task_killed/source_master/reason_framework_removed": 2})
        self.expect(master, own, {"calls/teardown": 1, "subscribed": 0, "tasks/active/task_running": 0, "tasks/terminal/task_killed": 2})
        self.assertNotIn(b"meseta_framework_subscribed", get(master, "/metrics").body)

    def test_agents_that_are_lost(self) -> None:
        master = started(self, Daemon("master", "--agent-reregister-timeout=1ms", "--agent-removal-rate-limit=1/1hrs"))
        agents = [started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES)) for _ in range(2)]
        wait_until(lambda: all(metric(agent, "slave/registered") for agent in agents))
        for lost, agent in enumerate(agents, 1):
            agent.stop()
            self.expect(master, "master/slave_unreachable_", {"scheduled": lost, "completed": 1, "canceled": 0})
        agents[1].start()
        self.expect(master, "master/slave_", {"unreachable_canceled": 1, "removals": 1, "removals/reason_unhealthy": 1})
        master.stop()
        agents[1].stop()
        master.start()
        self.expect(master, "master/", {"recovery_slave_removals": 1, "slaves_unreachable": 2})

    def test_fetches_and_old_sandboxes(self) -> None:
        master = started(self, Daemon("master"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, "--disk-watch-interval=1s",
                                     "--gc-delay=1m", "--gc-disk-headroom=0", "--fetcher-cache-size=1MB"))
        server = Server()
        self.addCleanup(server.close)
        server.pages["/found"] = (200, {}, b"x" * 1000)
        for name in ("found", "missing"):
            framework = subscribed(self, master)
            uri = {"value": f"http://127.0.0.1:{server.server_port}/{name}", "cache": True}
            framework.launch(offer_to(framework), name, {"value": "true", "uris": [uri]})
            framework.state_of(name, "TASK_FINISHED", "TASK_FAILED")
            framework.call("TEARDOWN")
        self.expect(agent, "containerizer/fetcher/", {"task_fetches_succeeded": 1, "task_fetches_failed": 1,
                                                      "cache_size_total_bytes": 1 << 20, "cache_size_used_bytes": 1000})
        self.expect(agent, "", {"gc/path_removals_pending": 2, "slave/executor_directory_max_allowed_age_secs": 60})
        os.utime(sandbox_of(agent.page("/state"), "found"), (0, 0))
        self.expect(agent, "gc/path_removals_", {"pending": 1, "succeeded": 1, "failed": 0})
        self.expect(agent, "containerizer/mesos/", {"container_destroy_errors": 0, "provisioner/remove_container_errors": 0})
        self.assertTrue(0 < metric(agent, "slave/recovery_time_secs") < 60)

    def test_subscribers_of_the_operator_api(self) -> None:
        master = started(self, Daemon("master"))
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", master.port)) as connection:
            connection.request("POST", "/api/v1", '{"type": "SUBSCRIBE"}', {"Content-Type": "application/json"})
            self.expect(master, "master/", {"operator_event_stream_subscribers": 1})
        self.expect(master, "master/", {"operator_event_stream_subscribers": 0})


class Access(unittest.TestCase):
    def test_both_formats_have_the_same_rules(self) -> None:
        logins = {"credentials": [{"principal": name, "secret": "s"} for name in ("all", "some", "none")]}
        acls = {"get_endpoints": [{"principals": {"values": ["none"]}, "paths": {"type": "NONE"}}],
                "view_frameworks": [{"principals": {"values": ["some"]}, "users": {"type": "NONE"}}],
                "view_roles": [{"principals": {"values": ["some"]}, "roles": {"type": "NONE"}}]}
        cluster = started(self, Cluster("--authenticate-http-readonly", "--credentials", json.dumps(logins), "--acls", json.dumps(acls)))
        launched(self, cluster, "t", "sleep 1000", role="hidden")
        for path in ("/metrics", "/metrics/snapshot"):
            answers = [get(cluster, path, {"Authorization": basic(name, "s")}) for name in ("all", "some", "none")]
            self.assertEqual([(answer.status, b"hidden" in answer.body) for answer in (*answers, get(cluster, path))],
                             [(200, True), (200, False), (403, False), (401, False)])
        for path in ("/healthz", "/readyz", "/slave(1)/readyz"):
            self.assertEqual(get(cluster, path).body, b"ok\n")

    def test_an_agent_is_ready_while_it_is_registered(self) -> None:
        master = started(self, Daemon("master"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES))
        wait_until(lambda: get(agent, "/readyz").status == 200)
        master.stop()
        wait_until(lambda: get(agent, "/readyz").status == 503)
        self.assertEqual(get(agent, "/healthz").status, 200)


if __name__ == "__main__":
    unittest.main()
