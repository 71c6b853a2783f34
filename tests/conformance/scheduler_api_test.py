"""The scheduler API: its requests, its streams, and each of its calls."""

import contextlib
import unittest
import uuid

from api_common import ANN, CREDENTIALS, JSON, MULTI_ROLE, PROTOBUF, ApiCase, kinds
from case import Master
from libprocess import Peer
from marks import mesos
from messages import Json, default_executor, encoded, launch, launch_group, task, value
from peers import SCHEDULER_API, Executor, Scheduler
from streams import END, Patience, request, send

SUBSCRIBE = {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "ann", "name": "case", "principal": "ann"}}}
IN_ROLE = {"roles": ["eng"], "capabilities": MULTI_ROLE}


class Requests(ApiCase):
    leader: Master

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.shared(Master("--credentials", cls.shared_file(CREDENTIALS), "--authenticate-frameworks"))

    def head(self, body: object, method: str = "POST", **headers: str | None) -> tuple[int, str | None]:
        """The status and the type of the answer, which may be a stream."""
        connection, response = send(self.leader.port, SCHEDULER_API, body, ANN, method, **headers)
        with contextlib.closing(connection), response:
            return response.status, response.getheader("Content-Type")

    @mesos("SchedulerHttpApiTest.AuthenticationRequired")
    def test_a_request_without_a_credential_is_refused_first(self) -> None:
        self.assertEqual(request(self.leader.port, SCHEDULER_API, method="POST").status, 401)

    @mesos("SchedulerHttpApiTest.NoContentType")
    def test_a_request_needs_a_content_type(self) -> None:
        self.assertEqual(self.head(None)[0], 400)

    @mesos("SchedulerHttpApiTest.ValidJsonButInvalidProtobuf", "SchedulerHttpApiTest.MalformedContent")
    def test_a_body_that_is_no_call_is_refused(self) -> None:
        for body, kind in (({"some": "json"}, JSON), ("NO_CALL_AT_ALL", JSON), ("NO_CALL_AT_ALL", PROTOBUF)):
            self.assertEqual(self.head(body, Content_Type=kind, Accept=kind)[0], 400)

    @mesos("SchedulerHttpApiTest.UnsupportedContentMediaType")
    def test_an_unknown_content_type_is_refused(self) -> None:
        self.assertEqual(self.head(SUBSCRIBE, Content_Type="application/unknown")[0], 415)

    @mesos("SchedulerHttpApiTest.NotAcceptable")
    def test_a_client_must_accept_a_known_type(self) -> None:
        self.assertEqual(self.head(SUBSCRIBE, Accept="unknown")[0], 406)

    @mesos("SchedulerHttpApiTest.NoAcceptHeader", "SchedulerHttpApiTest.DefaultAccept")
    def test_events_are_json_by_default(self) -> None:
        self.assertEqual([self.head(SUBSCRIBE, Accept=accepted) for accepted in (None, "*/*")], [(200, JSON)] * 2)

    @mesos("SchedulerHttpApiTest.GetRequest")
    def test_get_is_not_allowed(self) -> None:
        self.assertEqual(self.head(None, "GET")[0], 405)

    @mesos("SchedulerHttpApiTest.SubscribeWithStreamId")
    def test_a_subscription_must_not_name_a_stream(self) -> None:
        self.assertEqual(self.head(SUBSCRIBE, Mesos_Stream_Id=str(uuid.uuid4()))[0], 400)

    @mesos("SchedulerHttpApiTest.RejectFrameworkWithInvalidRole")
    def test_an_invalid_role_is_an_error_in_the_stream(self) -> None:
        stream = self.scheduler(self.leader, ANN, subscribes=False, roles=["/eng/a"], capabilities=MULTI_ROLE).open()
        self.assertEqual((stream.status, stream.response.getheader("Transfer-Encoding")), (200, "chunked"))
        self.assertEqual(kinds(stream, 1), ["ERROR"])

    @mesos("SchedulerHttpApiTest.SubscribedOnRetry")
    def test_a_second_subscription_keeps_the_id(self) -> None:
        scheduler = self.scheduler(self.leader, ANN)
        first = scheduler.id
        self.assertEqual(kinds(scheduler.open(), 2), ["SUBSCRIBED", "HEARTBEAT"])
        self.assertEqual(scheduler.next("SUBSCRIBED")["framework_id"], first)

    @mesos("SchedulerHttpApiTest.TeardownWithoutStreamId", "SchedulerHttpApiTest.TeardownWrongStreamId")
    def test_a_call_needs_the_id_of_the_latest_stream(self) -> None:
        scheduler = self.scheduler(self.leader, ANN)
        earlier = scheduler.stream.response.getheader("Mesos-Stream-Id")
        scheduler.subscribe()
        self.assertNotIn(scheduler.stream.response.getheader("Mesos-Stream-Id"), (earlier, None))
        for stream_id in (None, earlier):
            self.assertEqual(self.head({"type": "TEARDOWN", "framework_id": scheduler.id}, Mesos_Stream_Id=stream_id)[0], 400)

    @mesos("SchedulerHttpApiTest.MalformedUUID")
    def test_an_acknowledgement_needs_a_valid_uuid(self) -> None:
        content = {"task_id": value("t"), "agent_id": value("a"), "uuid": encoded(b"short")}
        self.assertEqual(self.scheduler(self.leader, ANN).post("ACKNOWLEDGE", acknowledge=content).status, 400)

    @mesos("SchedulerTest.Subscribe")
    def test_a_subscriber_learns_the_master_and_the_interval_of_heartbeats(self) -> None:
        subscribed = self.scheduler(self.leader, ANN, subscribes=False).subscribe()
        self.assert_has(subscribed, heartbeat_interval_seconds=15, master_info=self.leader.call("GET_MASTER")["master_info"])

    @mesos("SchedulerTest.SchedulerFailover")
    def test_a_scheduler_that_is_replaced_gets_an_error_and_loses_its_stream(self) -> None:
        first = self.scheduler(self.leader, ANN)
        self.assertEqual(self.scheduler(self.leader, ANN, id=first.id).id, first.id)
        first.next("ERROR")
        first.next(END)

    @mesos("SchedulerTest.Request")
    def test_an_empty_request_for_resources_is_accepted(self) -> None:
        self.assertEqual(self.scheduler(self.leader, ANN).post("REQUEST", request={"requests": [{}]}).status, 202)


class Subscriptions(ApiCase):
    @mesos("SchedulerHttpApiTest.Subscribe")
    def test_a_stream_has_an_id_and_heartbeats(self) -> None:
        scheduler = self.scheduler(self.master("--heartbeat-interval", "100ms"), subscribes=False)
        stream = scheduler.open()
        self.assertEqual((stream.status, stream.response.getheader("Transfer-Encoding")), (200, "chunked"))
        self.assertEqual(kinds(stream, 3), ["SUBSCRIBED", "HEARTBEAT", "HEARTBEAT"])
        self.assertTrue(stream.response.getheader("Mesos-Stream-Id") and scheduler.id["value"])

    @mesos("SchedulerTest.MasterFailover")
    def test_a_scheduler_keeps_its_id_at_the_next_master(self) -> None:
        master = self.master()
        scheduler = self.scheduler(master)
        first = scheduler.id
        master.restart()
        scheduler.next(END)
        self.assertEqual(scheduler.subscribe()["framework_id"], first)

    def driver(self, master: Master, framework_id: Json | None = None) -> tuple[Peer, Json]:
        """A scheduler of the v0 protocol that has subscribed, and its id."""
        peer, pid = self.enterContext(contextlib.closing(Peer())), f"master@127.0.0.1:{master.port}"
        peer.link(pid)
        known = {"id": framework_id["value"]} if framework_id else {}
        framework = {"user": "ann", "name": "case", "failover_timeout": 600, **known}
        peer.send(pid, "Call", type="SUBSCRIBE", subscribe={"framework_info": framework, "force": True},
                  **({"framework_id": known["id"]} if known else {}))
        registered = peer.receive("FrameworkRegistered", "FrameworkReregistered", patience=Patience.seconds)
        return peer, value(registered.content["framework_id"])

    @mesos("SchedulerHttpApiTest.UpdatePidToHttpScheduler", "SchedulerHttpApiTest.UpdateHttpToPidSchedulerAndBack")
    def test_a_framework_goes_from_a_driver_to_http_and_back(self) -> None:
        master = self.master("--v0-api")
        first, framework_id = self.driver(master)
        scheduler = self.scheduler(master, subscribes=False, id=framework_id, user="ann", failover_timeout=600)
        self.assertEqual(kinds(scheduler.open(), 2), ["SUBSCRIBED", "HEARTBEAT"])
        self.assertEqual(scheduler.id, framework_id)
        first.receive("FrameworkError", patience=Patience.seconds)
        second, same = self.driver(master, framework_id)
        self.assertEqual(same, framework_id)
        second.send(f"master@127.0.0.1:{master.port}", "Call", type="RECONCILE", framework_id=same["value"],
                    reconcile={"tasks": [{"task_id": "t"}]})
        self.assertEqual(second.receive("StatusUpdate", patience=Patience.seconds).content["update"]["status"]["task_id"], "t")

    @mesos("SchedulerHttpApiTest.UpdateHttpToPidScheduler")
    def test_a_driver_takes_over_from_http(self) -> None:
        master = self.master("--v0-api")
        scheduler = self.scheduler(master, user="ann")
        scheduler.next("HEARTBEAT")
        self.assertEqual(self.driver(master, scheduler.id)[1], scheduler.id)


class Tasks(ApiCase):
    def reported(self, state: str) -> tuple[Scheduler, Executor, Json]:
        """An executor has reported this state of its task. Returns the status that the scheduler got, too."""
        _, _, scheduler = self.cluster()
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        sent = executor.update("t", state)
        self.assert_has(executor.next("ACKNOWLEDGED"), uuid=sent["uuid"])
        status = scheduler.update()
        self.assert_has(status, state=state, executor_id=value("e"))
        return scheduler, executor, status

    @mesos("SchedulerTest.TaskRunning", "SchedulerTest.ReconcileTask")
    def test_a_running_task_is_reported_and_reconciled(self) -> None:
        scheduler, _, _ = self.reported("TASK_RUNNING")
        scheduler.reconcile("t")
        self.assert_has(scheduler.update(), state="TASK_RUNNING", reason="REASON_RECONCILIATION", uuid=None)

    @mesos("SchedulerTest.KillTask")
    def test_a_kill_reaches_the_executor(self) -> None:
        scheduler, executor, status = self.reported("TASK_RUNNING")
        scheduler.kill(agent_id=status["agent_id"])
        self.assert_has(executor.next("KILL"), task_id=value("t"))
        executor.update("t", "TASK_KILLED")
        self.assert_has(scheduler.update(), state="TASK_KILLED")

    @mesos("SchedulerTest.ShutdownExecutor")
    def test_an_executor_is_shut_down_and_its_end_is_reported(self) -> None:
        scheduler, executor, status = self.reported("TASK_FINISHED")
        scheduler.call("SHUTDOWN", executor_id=value("e"), agent_id=status["agent_id"])
        executor.next("SHUTDOWN")
        executor.exit()
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))

    @mesos("SchedulerTest.Message")
    def test_a_message_reaches_the_executor(self) -> None:
        scheduler, executor, status = self.reported("TASK_RUNNING")
        scheduler.call("MESSAGE", executor_id=value("e"), agent_id=status["agent_id"], data=encoded(b"hello"))
        self.assertEqual(executor.next("MESSAGE"), {"data": encoded(b"hello")})

    @mesos("SchedulerSSLTest.RunTaskAndTeardown")
    def test_a_teardown_ends_the_executor_and_the_stream(self) -> None:
        scheduler, executor, _ = self.reported("TASK_RUNNING")
        scheduler.call("TEARDOWN")
        executor.next("SHUTDOWN")
        scheduler.next(END)

    @mesos("SchedulerTest.TaskGroupRunning")
    def test_the_tasks_of_a_group_start_run_and_finish(self) -> None:
        _, _, scheduler = self.cluster()
        scheduler.acknowledges = False
        offer = scheduler.offer()
        scheduler.accept(offer, launch_group(default_executor(scheduler.id), task(offer, "a", "true"), task(offer, "b", "true")))
        for state in ("TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"):
            for status in [scheduler.update(name) for name in "ab"]:
                self.assert_has(status, state=state)
                scheduler.acknowledge(status)

    @mesos("SchedulerTest.OperationFeedbackValidationWithResourceProviderCapability")
    def test_a_launch_must_not_have_an_operation_id(self) -> None:
        _, _, scheduler = self.cluster()
        offer = scheduler.offer()
        scheduler.accept(offer, {**launch(task(offer, "a")), "id": value("1")},
                         {**launch_group(default_executor(scheduler.id), task(offer, "b")), "id": value("2")})
        self.assertEqual([scheduler.update(name)["state"] for name in "ab"], ["TASK_ERROR"] * 2)


class Offers(ApiCase):
    @mesos("SchedulerTest.Decline")
    def test_what_is_declined_without_a_filter_is_offered_again(self) -> None:
        _, _, scheduler = self.cluster()
        [offer] = scheduler.next("OFFERS")["offers"]
        scheduler.decline(offer)
        self.assertEqual([again["resources"] for again in scheduler.next("OFFERS")["offers"]], [offer["resources"]])

    @mesos("SchedulerTest.Revive")
    def test_reviving_ends_a_filter(self) -> None:
        _, _, scheduler = self.cluster()
        offer = scheduler.offer()
        scheduler.decline(offer, 3600)
        self.assertEqual(scheduler.settled("OFFERS"), [])
        scheduler.call("REVIVE")
        self.assertEqual(scheduler.offer()["resources"], offer["resources"])

    @mesos("SchedulerTest.Suppress")
    def test_suppressing_shows_in_the_metrics_and_outlasts_filters(self) -> None:
        master, _, scheduler = self.cluster(**IN_ROLE)
        prefix = f"master/frameworks/case/{scheduler.id['value']}/"
        offer = scheduler.offer()
        scheduler.decline(offer, 3600)
        scheduler.settled("UPDATE")
        self.assertEqual([master.metric(prefix + key) for key in ("subscribed", "offers/declined", "roles/eng/suppressed")], [1, 1, 0])
        scheduler.call("REVIVE")
        offer = scheduler.offer()
        scheduler.call("SUPPRESS")
        scheduler.decline(offer, 0.01)
        self.assertEqual(scheduler.settled("OFFERS"), [])
        self.assertEqual(master.metric(prefix + "roles/eng/suppressed"), 1)
        scheduler.call("REVIVE")
        self.assertEqual(scheduler.offer()["resources"], offer["resources"])

    @mesos("SchedulerTest.NoOffersWithAllRolesSuppressed")
    def test_a_role_that_is_suppressed_from_the_start_has_no_offers(self) -> None:
        _, _, scheduler = self.cluster(subscribes=False, **IN_ROLE)
        scheduler.subscribe(suppressed_roles=["eng"])
        self.assertEqual(scheduler.settled("OFFERS"), [])
        scheduler.call("REVIVE", roles=["eng"])
        self.assertTrue(scheduler.offer()["resources"])

    @mesos("SchedulerTest.NoOffersOnReregistrationWithAllRolesSuppressed")
    def test_a_new_subscription_can_suppress_a_role(self) -> None:
        _, _, scheduler = self.cluster(failover_timeout=600, **IN_ROLE)
        scheduler.offer()
        scheduler.close()
        scheduler.subscribe(suppressed_roles=["eng"])
        self.assertEqual(scheduler.settled("OFFERS"), [])
        scheduler.call("REVIVE")
        self.assertTrue(scheduler.offer()["resources"])


if __name__ == "__main__":
    unittest.main()
