#!/usr/bin/env python3
"""Tests details of HTTP that clients of Mesos in any language rely on."""

import contextlib
import gzip
import http.client
import json
import os
import re
import socket
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import wire
from framework import JSON, PROTOBUF, Refused
from framework_test import DONE, ClusterTest
from waiting import attempts, wait_until

SUBSCRIBE = {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "", "name": "n"}}}


def head_of(stream):
    return "".join(iter(lambda: stream.readline().decode(), "\r\n"))


def body_of(stream, head):
    """Long pages are sent in chunks."""
    length = re.search(r"Content-Length: (\d+)", head)
    if length:
        return stream.read(int(length.group(1)))
    body = b""
    while size := int(stream.readline(), 16):
        body += stream.read(size)
        stream.readline()
    stream.readline()
    return body


class Encodings(ClusterTest):
    def story(self, **encodings):
        framework = self.subscribed(failover_timeout=60, **encodings)
        self.launched(framework, "long", "exec sleep 1000")
        self.launched(framework, "longer", "exec sleep 1000")
        framework.call("KILL", kill={"task_id": {"value": "long"}})
        self.assertEqual(framework.state_of("long", *DONE)["state"], "TASK_KILLED")
        framework.disconnect()
        again = self.subscribed(**encodings, **framework.info)
        status = again.reconciled("longer")
        self.assertEqual((status["task_id"]["value"], status["state"], status["reason"]),
                         ("longer", "TASK_RUNNING", "REASON_RECONCILIATION"))
        again.call("TEARDOWN")
        for _ in again.events():
            pass  # The stream ends.

    def test_json(self):
        self.story(says=JSON, hears=JSON)

    def test_protobuf(self):
        self.story(says=PROTOBUF, hears=PROTOBUF)

    def test_one_for_calls_and_the_other_for_events(self):
        self.story(says=PROTOBUF, hears=JSON)
        self.story(says=JSON, hears=PROTOBUF)


class Streams(ClusterTest):
    def subscription(self, accept):
        """The response's head and the following data as received."""
        connection = socket.create_connection(("127.0.0.1", self.cluster.port), timeout=30)
        self.addCleanup(connection.close)
        body = json.dumps(SUBSCRIBE)
        connection.sendall(f"POST /api/v1/scheduler HTTP/1.1\r\nHost: localhost\r\nAccept: {accept}\r\n"
                           f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n"
                           f"Connection: close\r\n\r\n{body}".encode())
        stream = connection.makefile("rb")
        self.addCleanup(stream.close)
        return head_of(stream), stream

    def record(self, stream):
        """The next chunk, which must contain exactly one record."""
        chunk = stream.read(int(stream.readline(), 16))
        self.assertEqual(stream.readline(), b"\r\n")
        size, record = chunk.split(b"\n", 1)
        self.assertEqual(int(size), len(record))
        return record

    def test_each_record_is_a_chunk_and_a_line(self):
        head, stream = self.subscription(f"{PROTOBUF}, {JSON}")
        self.assertRegex(head, "^HTTP/1.1 200 ")
        self.assertIn("Transfer-Encoding: chunked\r\n", head)
        self.assertIn("Content-Type: application/json\r\n", head)
        self.assertNotIn("Content-Length", head)
        for kind in ("SUBSCRIBED", "HEARTBEAT", "OFFERS"):
            record = self.record(stream)
            self.assertNotIn(b"\n", record)
            self.assertEqual(json.loads(record)["type"], kind)

    def test_the_first_says_how_often_a_heartbeat_comes(self):
        _, stream = self.subscription(JSON)
        self.assertEqual(json.loads(self.record(stream))["subscribed"]["heartbeat_interval_seconds"], 15)

    def test_so_it_is_in_protobuf(self):
        head, stream = self.subscription(PROTOBUF)
        self.assertIn("Content-Type: application/x-protobuf\r\n", head)
        for kind in ("SUBSCRIBED", "HEARTBEAT", "OFFERS"):
            self.assertEqual(wire.decode("Event", self.record(stream))["type"], kind)

    def test_who_has_lost_his_is_forbidden_to_speak(self):
        framework = self.subscribed(failover_timeout=60)
        framework.disconnect()
        with self.assertRaises(Refused) as refused:
            for _ in attempts("the master to detect it"):
                framework.call("REVIVE")
        self.assertEqual(refused.exception.status, 403)


class Updates(ClusterTest):
    flags = ("--acls", """{"register_frameworks": [
        {"principals": {"type": "ANY"}, "roles": {"values": ["eng", "ads"]}},
        {"principals": {"type": "ANY"}, "roles": {"type": "NONE"}}]}""")

    def setUp(self):
        super().setUp()
        self.framework = self.subscribed(roles=["eng"], capabilities=[{"type": "MULTI_ROLE"}])

    def status(self, **changes):
        """The fields of an update."""
        with contextlib.closing(self.framework.connect()) as connection:
            call = {"type": "UPDATE_FRAMEWORK", "framework_id": self.framework.info["id"],
                    "update_framework": {"framework_info": {**self.framework.info, **changes}}}
            connection.request("POST", "/api/v1/scheduler", json.dumps(call), {
                "Content-Type": JSON, "Mesos-Stream-Id": self.framework.stream_id})
            return connection.getresponse().status

    def test_a_framework_gets_another_role_and_offers_for_it(self):
        self.assertEqual(self.status(roles=["ads"]), 200)
        self.assertEqual(self.cluster.page("/frameworks")["frameworks"][0]["roles"], ["ads"])
        for event in self.framework.events():
            self.assertNotEqual(event["type"], "SUBSCRIBED")
            if event["type"] == "OFFERS":
                offer = event["offers"]["offers"][0]
                if offer["allocation_info"]["role"] == "ads":
                    break
        self.framework.launch(offer, "t", "true")
        self.assertEqual(self.framework.state_of("t", *DONE)["state"], "TASK_FINISHED")

    def test_what_cannot_be_is_refused_and_changes_nothing(self):
        for changes, status in (({"roles": ["secret"]}, 403), ({"roles": ["/"]}, 400),
                                ({"user": "other"}, 400), ({"checkpoint": True}, 400),
                                ({"principal": "other"}, 400), ({"id": {"value": "other"}}, 400)):
            self.assertEqual(self.status(**changes), status, changes)
        self.framework.call("REVIVE")
        self.assertEqual(self.cluster.page("/frameworks")["frameworks"][0]["roles"], ["eng"])


class Answers(ClusterTest):
    flags = ("--agents", "20")

    def get(self, path, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        connection.request("GET", path, headers={key.replace("_", "-"): value
                                                 for key, value in headers.items()})
        response = connection.getresponse()
        return response.getheader("Content-Encoding"), response.read()

    def test_long_ones_are_compressed_for_those_who_can_read_that(self):
        wait_until(lambda: len(self.cluster.page("/slaves")["slaves"]) == 20)
        _, plain = self.get("/slaves")
        self.assertGreater(len(plain), 1024)
        for accepted in ("gzip", "deflate, gzip;q=0.5", "*"):
            encoding, body = self.get("/slaves", Accept_Encoding=accepted)
            self.assertEqual(encoding, "gzip")
            self.assertLess(len(body), len(plain))
            self.assertEqual(gzip.decompress(body), plain)
        for accepted in ("deflate", "gzip;q=0", "gzip;q=0.0, deflate"):
            self.assertIsNone(self.get("/slaves", Accept_Encoding=accepted)[0], accepted)
        self.assertIsNone(self.get("/version", Accept_Encoding="gzip")[0])

    def test_they_come_in_the_order_of_the_requests(self):
        paths = ["/version", "/nothing", "/health", "/state", "/version"] * 20
        with socket.create_connection(("127.0.0.1", self.cluster.port), timeout=30) as connection:
            connection.sendall("".join(f"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                       for path in paths).encode())
            with connection.makefile("rb") as stream:
                for path in paths:
                    head = head_of(stream)
                    self.assertIn("404" if path == "/nothing" else "200", head.splitlines()[0])
                    body = body_of(stream, head)
                    self.assertEqual(path == "/state", b"slaves" in body)
                    self.assertEqual(path == "/version", body.startswith(b'{"version":'))


class Leniency(ClusterTest):
    def test_a_body_may_come_in_chunks(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        text = json.dumps(SUBSCRIBE).encode()
        connection.request("POST", "/api/v1/scheduler", iter([text[:9], text[9:]]),
                           {"Content-Type": JSON})
        response = connection.getresponse()
        self.addCleanup(response.close)
        self.assertEqual(response.status, 200)

    def test_to_launch_nothing_is_to_decline(self):
        framework = self.subscribed()
        for _ in range(2):
            offer = framework.next("OFFERS")["offers"]["offers"][0]
            framework.call("ACCEPT", accept={
                "offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0},
                "operations": [{"type": "LAUNCH", "launch": {"task_infos": []}}]})

    def test_no_offers_may_be_declined(self):
        self.subscribed().call("DECLINE", decline={"offer_ids": []})

    def test_what_is_null_is_not_set(self):
        info = {"user": "", "name": "n", "id": None, "role": None, "capabilities": []}
        framework = self.subscribed(**info)
        framework.call("REVIVE", revive=None, accept=None)

    def test_a_version_is_three_numbers(self):
        self.assertTrue(re.fullmatch(r"\d+\.\d+\.\d+", self.cluster.page("/version")["version"]))


if __name__ == "__main__":
    unittest.main()
