#!/usr/bin/env python3
"""Tests checks and time limits of tasks with a real cluster."""

import http.server
import os
import sys
import threading
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from framework_test import DONE, ClusterTest

OFTEN = {"delay_seconds": 0, "interval_seconds": 0.1}


class Server(http.server.ThreadingHTTPServer):
    """Answers all requests with its status."""

    status = 200

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(self.server.status)
            self.end_headers()

        def log_message(self, *_):
            pass

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Server.Handler)
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Supervised(ClusterTest):
    def launch(self, name, command, **terms):
        framework = self.subscribed()
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, name, command, **terms)
        return framework

    def statuses(self, framework, name):
        """All updates of the task until it is terminal."""
        state = "TASK_RUNNING"
        while state == "TASK_RUNNING":
            status = framework.state_of(name, "TASK_RUNNING", *DONE)
            state = status["state"]
            yield status

    def test_a_task_that_takes_too_long_has_failed(self):
        framework = self.launch("slow", "trap '' TERM; sleep 1000",
                                max_completion_time={"nanoseconds": 200_000_000})
        status = framework.state_of("slow", *DONE)
        self.assertEqual((status["state"], status["reason"], status["source"]),
                         ("TASK_FAILED", "REASON_MAX_COMPLETION_TIME_REACHED", "SOURCE_EXECUTOR"))

    def test_a_task_that_is_not_healthy_any_more_is_killed(self):
        check = {"type": "COMMAND", "command": {"value": "[ -e well ]"}, **OFTEN,
                 "grace_period_seconds": 30, "consecutive_failures": 2}
        framework = self.launch("fades", "touch well; pwd; exec sleep 1000", health_check=check)
        statuses = self.statuses(framework, "fades")
        told = [next(statuses), next(statuses)]
        os.remove(self.cluster.first_line("fades") + "/well")
        told += statuses
        self.assertEqual([status.get("healthy") for status in told],
                         [None, True, False, False, False])
        self.assertEqual(told[1]["reason"], "REASON_TASK_HEALTH_CHECK_STATUS_UPDATED")
        self.assertEqual(told[-1]["state"], "TASK_KILLED")
        page = self.cluster.page("/tasks")
        self.assertEqual([status.get("healthy") for status in page["tasks"][0]["statuses"]],
                         # Staging, starting, running, being killed, killed.
                         [None, None, False, None, False])

    def test_a_framework_hears_what_comes_of_a_check(self):
        server = Server()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        check = {"type": "HTTP", "http": {"port": server.server_port, "path": "/"}, **OFTEN}
        framework = self.launch("asked", "exec sleep 1000", check=check)
        told = self.statuses(framework, "asked")
        self.assertEqual(next(told)["check_status"], {"type": "HTTP", "http": {}})
        self.assertEqual(next(told)["check_status"]["http"], {"status_code": 200})
        server.status = 503
        status = next(told)
        self.assertEqual(status["check_status"]["http"], {"status_code": 503})
        self.assertEqual(status["reason"], "REASON_TASK_CHECK_STATUS_UPDATED")


if __name__ == "__main__":
    unittest.main()
