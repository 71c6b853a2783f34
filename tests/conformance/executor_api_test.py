"""The requests of the executor API."""

import contextlib
import http.client
import unittest
import uuid

from api_common import JSON, PROTOBUF, ApiCase, kinds
from case import Agent, Master
from marks import Cause, Difference, differs, mesos
from messages import Json, encoded, value
from peers import EXECUTOR_API, Executor
from streams import send

STRANGER = {"framework_id": value("f"), "executor_id": value("e")}
SUBSCRIBE = {"type": "SUBSCRIBE", "subscribe": {}, **STRANGER}
MESSAGE = {"type": "MESSAGE", "message": {"data": encoded(b"hello")}, **STRANGER}
LATE_ACCEPT = Difference("an unknown executor subscribes with an unknown type in `Accept`", "406", "400", Cause.MISSING)


def head(port: int, path: str, body: object, **headers: str | None) -> http.client.HTTPResponse:
    """The answer without its body, which may be a stream."""
    connection, response = send(port, path, body, **headers)
    with contextlib.closing(connection), response:
        return response


class Refusals(ApiCase):
    worker: Agent

    @classmethod
    def setUpClass(cls) -> None:
        cls.worker = cls.shared(Agent(cls.shared(Master())))
        cls.worker.registered()

    def status(self, body: object, **headers: str | None) -> int:
        return head(self.worker.port, EXECUTOR_API, body, **headers).status

    @mesos("ExecutorHttpApiTest.NoContentType")
    def test_a_request_needs_a_content_type(self) -> None:
        self.assertEqual(self.status(MESSAGE, Content_Type=None), 400)

    @mesos("ExecutorHttpApiTest.ValidJsonButInvalidProtobuf", "ExecutorHttpApiTest.MalformedContent")
    def test_a_body_that_is_no_call_is_refused(self) -> None:
        for body, kind in (({"some": "json"}, JSON), ("NO_CALL_AT_ALL", JSON), ("NO_CALL_AT_ALL", PROTOBUF)):
            self.assertEqual(self.status(body, Content_Type=kind, Accept=kind), 400)

    @mesos("ExecutorHttpApiTest.UnsupportedContentMediaType")
    def test_an_unknown_content_type_is_refused(self) -> None:
        self.assertEqual(self.status(SUBSCRIBE, Content_Type="application/unknown"), 415)

    @mesos("ExecutorHttpApiTest.MessageFromUnknownFramework")
    def test_a_message_of_an_unknown_framework_is_refused(self) -> None:
        self.assertEqual(self.status(MESSAGE), 400)

    @mesos("ExecutorHttpApiTest.GetRequest")
    def test_get_is_not_allowed(self) -> None:
        self.assertEqual(self.status(None), 405)

    @mesos("ExecutorHttpApiTest.NotAcceptable")
    @differs(LATE_ACCEPT)
    def test_a_client_must_accept_a_known_type(self) -> None:
        self.assert_differs(LATE_ACCEPT, self.status(SUBSCRIBE, Accept="unknown"), mesos=406, meseta=400)


class Executors(ApiCase):
    def started(self) -> Executor:
        """It has a task, and has not subscribed."""
        executor = self.executor()
        self.cluster()[2].launch(executor=executor.info)
        executor.started()
        return executor

    @mesos("ExecutorHttpApiTest.Subscribe")
    def test_an_executor_learns_its_description_and_its_container(self) -> None:
        stream = self.started().open()
        self.assertEqual([stream.status, *map(stream.response.getheader, ("Transfer-Encoding", "Content-Type"))], [200, "chunked", JSON])
        self.assertEqual(kinds(stream, 2), ["SUBSCRIBED", "LAUNCH"])
        subscribed = stream.next("SUBSCRIBED")
        self.assertEqual(subscribed["executor_info"]["executor_id"], value("e"))
        self.assertTrue(subscribed["container_id"]["value"])

    @mesos("ExecutorHttpApiTest.DefaultAccept", "ExecutorHttpApiTest.NoAcceptHeader")
    def test_events_are_json_by_default(self) -> None:
        executor = self.started()
        for accepted in ("*/*", None):
            connection, response = send(*executor.envelope("SUBSCRIBE", subscribe={}), Accept=accepted)
            self.enterContext(contextlib.closing(connection))
            self.assertEqual((self.enterContext(response).status, response.getheader("Content-Type")), (200, JSON))

    @mesos("ExecutorHttpApiTest.ValidProtobufInvalidCall")
    def test_a_call_needs_the_content_of_its_type(self) -> None:
        executor = self.started()
        executor.subscribe()
        self.assertEqual([head(*executor.envelope(kind)).status for kind in ("UPDATE", "MESSAGE", "SUBSCRIBE")], [400] * 3)

    @mesos("ExecutorHttpApiTest.StatusUpdateCallFailedValidation")
    def test_an_invalid_update_is_refused(self) -> None:
        executor = self.started()
        executor.subscribe()
        valid = {"task_id": value("t"), "state": "TASK_STARTING", "source": "SOURCE_EXECUTOR", "uuid": encoded(uuid.uuid4().bytes)}
        mistakes: list[Json] = [{"executor_id": value("other")}, {"uuid": encoded(b"short")}, {"state": "TASK_STAGING"},
                                {"source": "SOURCE_MASTER"}, {}]
        self.assertEqual([executor.post("UPDATE", update={"status": valid | one}).status for one in mistakes], [400, 400, 400, 400, 202])


if __name__ == "__main__":
    unittest.main()
