"""The events of the master's operator API."""

import getpass
import signal
import unittest

from api_common import ANN, DOMAIN, MULTI_ROLE, ApiCase, counts, denied, kinds
from case import until
from marks import Cause, Difference, differs, mesos
from messages import value
from streams import END, Stream

FROM_REGISTRY = Difference("frameworks after a change of the leader", "known once they subscribe, or their agents reregister",
                           "known from the registry, with their `failover_timeout`", Cause.BETTER,
                           "one that does not come back is ended in time")
NEWEST_REFUSED = Difference("more subscribers than `--max_operator_event_stream_subscribers`", "the oldest loses its stream",
                            "the newest gets 503", Cause.BETTER, "clients that subscribe again would end each other's streams for ever")


def changes(events: Stream) -> list[str]:
    return [event["type"] for event in list(events.inbox) if event["type"] not in ("SUBSCRIBED", "HEARTBEAT")]


class Events(ApiCase):
    @mesos("MasterAPITest.SubscribeAgentEvents")
    def test_an_agent_is_added_and_removed(self) -> None:
        master = self.master("--domain", "north/n1")
        events = self.events(master)
        self.assertEqual(counts(events.next("SUBSCRIBED")["get_state"]), {})
        agent = self.agent(master, "--hostname", "host", "--domain", "north/n1")
        agent_id = agent.registered()
        for shown in (events.next("AGENT_ADDED")["agent"], *master.call("GET_AGENTS")["agents"]):
            self.assert_has(shown["agent_info"], hostname="host", id=agent_id, domain=DOMAIN)
            self.assert_has(shown, pid=agent.page("/state")["pid"], version=agent.page("/version")["version"])
            self.assertEqual(len(shown["total_resources"]), 4)
        agent.stop(signal.SIGUSR1)
        self.assertEqual(events.next("AGENT_REMOVED"), {"agent_id": agent_id})

    @mesos("MasterAPITest.Subscribe")
    def test_a_task_is_added_and_updated_and_a_repeated_update_is_no_event(self) -> None:
        master, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.acknowledges = False
        events = self.events(master)
        self.assertEqual(counts(events.next("SUBSCRIBED")["get_state"]), {"frameworks": 1, "agents": 1})
        executor = self.running(scheduler, health_check={"type": "COMMAND", "command": value("exit 0")})
        until(lambda: events.waiting("TASK_UPDATED"))
        self.assertEqual(changes(events), ["TASK_ADDED", "TASK_UPDATED"])
        added, updated = events.next("TASK_ADDED")["task"], events.next("TASK_UPDATED")
        self.assertEqual((added["task_id"], updated["state"]), (value("t"), "TASK_RUNNING"))
        self.assert_has(updated["status"], task_id=value("t"), state="TASK_RUNNING")
        agent.restart()  # It sends the update again at once.
        executor.subscribe()
        scheduler.until("t", "TASK_RUNNING")
        self.scheduler(master)
        events.next("FRAMEWORK_ADDED")
        self.assertEqual(events.waiting("TASK_UPDATED"), [])
        self.assertEqual((added["health_check"]["type"], added["health_check"]["command"]["value"]), ("COMMAND", "exit 0"))

    @mesos("MasterAPITest.SubscribersReceiveHealthUpdates")
    def test_a_failed_health_check_is_an_event(self) -> None:
        master, _, scheduler = self.cluster()
        events = self.events(master)
        events.next("SUBSCRIBED")
        check = {"type": "COMMAND", "command": value("exit 1"), "delay_seconds": 0, "interval_seconds": 1000, "grace_period_seconds": 0}
        scheduler.launch(health_check=check)
        status = events.next("TASK_UPDATED", lambda event: "healthy" in event["status"])["status"]
        self.assert_has(status, task_id=value("t"), state="TASK_RUNNING", reason="REASON_TASK_HEALTH_CHECK_STATUS_UPDATED", healthy=False)
        scheduler.kill()
        scheduler.until("t", "TASK_KILLED")

    @mesos("MasterAPITest.MasterFailover")
    @differs(FROM_REGISTRY)
    def test_the_next_master_adds_an_agent_and_its_task_when_the_agent_returns(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True, failover_timeout=600)
        agent_id = scheduler.run()["agent_id"]
        master.crash()
        agent.cut_off()
        master.start()
        events = self.events(master)
        state = events.next("SUBSCRIBED")["get_state"]
        self.assertEqual(counts(state), {"frameworks": 1, "recovered_agents": 1})
        [framework] = state["get_frameworks"]["frameworks"]
        self.assertEqual(framework["framework_info"]["id"], scheduler.id)
        self.assert_has(framework, active=False, connected=False, recovered=True)
        agent.reconnect()
        until(lambda: events.waiting("TASK_ADDED"))
        self.assertEqual(changes(events)[:2], ["AGENT_ADDED", "TASK_ADDED"])
        self.assertEqual(events.next("AGENT_ADDED")["agent"]["agent_info"]["id"], agent_id)
        self.assertEqual(events.next("TASK_ADDED")["task"]["task_id"], value("t"))

    @mesos("MasterAPITest.EventAuthorizationFiltering")
    def test_a_subscriber_hears_only_of_tasks_that_it_may_view(self) -> None:
        user = getpass.getuser()
        master = self.guarded(view_tasks=[{"principals": {"values": ["ann"]}, "users": {"values": [user]}}, *denied("ann", "users")])
        self.agent(master)
        scheduler = self.scheduler(master, ANN, user=user)
        events = self.events(master)
        self.assertEqual(kinds(events, 2), ["SUBSCRIBED", "HEARTBEAT"])
        self.assertEqual(counts(events.next("SUBSCRIBED")["get_state"]), {"frameworks": 1, "agents": 1})
        scheduler.launch("hidden", command_info={"value": "true", "user": "stranger"})
        scheduler.update("hidden")
        self.running(scheduler)
        until(lambda: events.waiting("TASK_UPDATED"))
        self.assertEqual(changes(events), ["TASK_ADDED", "TASK_UPDATED"])
        self.assertEqual(events.next("TASK_ADDED")["task"]["task_id"], value("t"))
        updated = events.next("TASK_UPDATED")
        self.assertEqual(updated["state"], "TASK_RUNNING")
        self.assert_has(updated["status"], task_id=value("t"), state="TASK_RUNNING")

    @mesos("MasterAPITest.FrameworksEvent")
    def test_a_framework_is_added_updated_and_removed(self) -> None:
        master = self.master()
        events = self.events(master)
        self.assertEqual(kinds(events, 2), ["SUBSCRIBED", "HEARTBEAT"])
        self.assertEqual(counts(events.next("SUBSCRIBED")["get_state"]), {})
        scheduler = self.scheduler(master, user="ann", failover_timeout=600, checkpoint=False, roles=["*"], capabilities=MULTI_ROLE)
        added = events.next("FRAMEWORK_ADDED")["framework"]
        self.assert_has(added, active=True, connected=True)
        scheduler.subscribe()
        updated = events.next("FRAMEWORK_UPDATED")["framework"]
        self.assertEqual(master.request("/teardown", f"frameworkId={scheduler.id['value']}", Content_Type=None).status, 200)
        scheduler.next(END)
        self.assertEqual(events.next("FRAMEWORK_REMOVED")["framework_info"]["id"], scheduler.id)
        self.assertEqual(updated["registered_time"], added["registered_time"])
        self.assertLess(added["registered_time"]["nanoseconds"], updated["reregistered_time"]["nanoseconds"])
        self.assertEqual([added["framework_info"], updated["framework_info"]], [scheduler.info] * 2)

    @mesos("MasterAPITest.Heartbeat")
    def test_heartbeats_begin_at_once_and_go_on(self) -> None:
        events = self.events(self.master())
        self.assertEqual(events.response.getheader("Transfer-Encoding"), "chunked")
        self.assertEqual(kinds(events, 2), ["SUBSCRIBED", "HEARTBEAT"])
        subscribed = events.next("SUBSCRIBED")
        self.assertEqual((subscribed["heartbeat_interval_seconds"], counts(subscribed["get_state"])), (15, {}))
        self.assertEqual(kinds(self.events(self.master("--heartbeat-interval", "100ms")), 3), ["SUBSCRIBED", "HEARTBEAT", "HEARTBEAT"])

    @mesos("MasterAPITest.MaxEventStreamSubscribers")
    @differs(NEWEST_REFUSED)
    def test_a_flag_limits_the_subscribers(self) -> None:
        master = self.master("--max-operator-event-stream-subscribers", "2")

        def subscriber() -> Stream:
            stream = self.events(master)
            self.assertEqual(kinds(stream, 2), ["SUBSCRIBED", "HEARTBEAT"])
            return stream

        first, second = subscriber(), subscriber()
        self.assertEqual(master.metric("master/operator_event_stream_subscribers"), 2)
        self.assertEqual(master.post("SUBSCRIBE").status, 503)
        first.close()
        until(lambda: master.metric("master/operator_event_stream_subscribers") == 1)
        subscriber()
        self.scheduler(master)
        second.next("FRAMEWORK_ADDED")


if __name__ == "__main__":
    unittest.main()
