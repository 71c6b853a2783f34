#!/usr/bin/env python3
"""Tests commands of services that name no namespace. tests/cli/linux/services has the rules by which they take one."""

import http.server
import json
import socket
import subprocess
import threading
import time
import unittest

from cluster import MESETA, closed_port
from namespace_case import NamespaceCase, credential, credentials
from service_case import service


class FoundNamespace(NamespaceCase):
    def setUp(self) -> None:
        super().setUp()
        del self.variables["MESETA_NAMESPACE"]
        self.default_folder = self.folder / "home/meseta/services"

    def apart(self, *arguments: str) -> tuple[str, str]:
        """The stdout and the stderr of a command that succeeds."""
        ran = subprocess.run([MESETA, *arguments], capture_output=True, text=True, timeout=240, check=False, env=self.environment())
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout, ran.stderr

    def test_commands_take_the_only_namespace_unless_they_remove_or_a_folder_is_meant(self) -> None:
        self.local()
        self.up(service(command="echo hello; exec sleep 600", resources="cpus:0.1"), namespace="shop")
        note = f"meseta: using the namespace shop at {self.masters}\n"
        for line in ("ps", "ps web --json", "history web", "data list", "why web", "exec web -- echo hi", "logs web"):
            self.assertEqual(self.apart(*line.split())[1], note, line)
        self.assertEqual(self.apart("ps")[0], self.meseta("ps", "-n", "shop"))
        for line in ("scale web=2", "restart web"):
            self.assertEqual(self.apart(*line.split(), "--wait", "0s")[1], note, line)
        for line in ("down --yes", "down web", f"down {self.file(service())}", "data delete web --yes", "data forget web --yes",
                     "scale web=0"):
            for masters in ((), ("--master", self.masters)):
                self.assertRegex(self.meseta(*line.split(), *masters, status=2), "; add --namespace shop\n$", line)
        for flags in (("--state-dir", str(self.default_folder)), ("--framework", "services")):
            self.assertNotIn("master", self.meseta("ps", *flags, status=2))
        self.variables["MESETA_STATE_DIR"] = str(self.default_folder)
        self.assertNotIn("master", self.meseta("ps", status=2))
        del self.variables["MESETA_STATE_DIR"]
        self.default_folder.mkdir(parents=True, mode=0o700)  # As after `meseta down`.
        self.assertEqual(self.apart("ps")[1], note)
        for line in ("logs wbe", "exec wbe -- true", "logs wbe -n shop"):
            self.assertIn("did you mean 'web'?", self.meseta(*line.split(), status=2), line)
        homeless = {name: value for name, value in self.environment().items() if name not in ("HOME", "XDG_STATE_HOME")}
        self.assertEqual(subprocess.run([MESETA, "ps"], capture_output=True, text=True, check=True, env=homeless).stderr, note)
        self.scheduler()
        self.variables["MESETA_REQUEST_TIMEOUT"] = "60s"  # A hint is left out if the master is slow.
        table, hint = self.apart("ps")
        self.assertNotIn("web", table)
        self.assertRegex(hint, "using the state folder .* add --namespace shop\n$")
        elsewhere = {**self.environment(), "MESETA_MASTER": self.masters.replace("127.0.0.1", "localhost")}  # Not the folder's address.
        refused = subprocess.run([MESETA, "scale", "web=1"], capture_output=True, text=True, check=False, env=elsewhere)
        self.assertEqual((refused.returncode, "namespace" in refused.stderr), (2, False), refused.stderr)
        self.assertEqual(self.apart("scale", "web=1", "--wait", "0s")[1], note)
        self.assertIn("stays until `meseta down web --namespace shop`", self.up(service("api", instances=0), namespace="shop"))
        self.assertIn("add --namespace shop", self.meseta("down", "api", "--master", self.masters, status=2))

    def test_exec_refuses_an_instance_that_two_namespaces_have_and_logs_says_that_it_chooses(self) -> None:
        self.local()
        for space in ("shop", "blog"):
            self.up(service(command=f"echo {space} | tee space; exec sleep 600"), namespace=space)
        advice = "several namespaces have 'web.1'; add --namespace blog or shop\n"
        self.assertEqual(self.meseta("exec", "web.1", "--", "true", status=2), "meseta: " + advice)
        self.until(lambda: self.meseta("exec", "web.1", "-n", "shop", "--", "cat", "space", status=None) == "shop\n")
        self.until(lambda: self.apart("logs", "web.1") == ("blog\n", "meseta: using the newest task, because " + advice))
        self.assertIn("unknown service '../web.yaml'", self.meseta("ps", "../web.yaml", "-n", "shop", status=2))
        self.meseta("down", "--yes", "-n", "blog")
        self.assertEqual(self.apart("exec", "web.1", "--", "cat", "space"), ("shop\n", ""))

    def test_only_namespaces_that_the_caller_may_see_count(self) -> None:
        self.local(*credentials("ann", "bob"), "--authenticate-http-readonly", "--authenticate-http-readwrite")
        for principal, space in (("bob", "blog"), ("ann", "shop")):
            self.act_as(principal)
            self.up(service(instances=0), namespace=space)
        del self.variables["MESETA_CREDENTIAL"]
        self.assertRegex(self.meseta("ps", status=2), "there are no services in .*; check --credential")
        for principal, space in (("bob", "blog"), ("ann", "shop")):
            self.assertIn(f"using the namespace {space} ", self.meseta("ps", "web", "--credential", json.dumps(credential(principal))))

    def test_without_a_master_of_namespaces_both_places_are_named_soon(self) -> None:
        class Mesos(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.send_response_only(200 if self.path == "/health" else 404)
                self.send_header("Content-Length", "0")
                self.end_headers()

        mesos = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Mesos))
        threading.Thread(target=mesos.serve_forever).start()
        self.addCleanup(mesos.shutdown)
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        for port, why in ((silent.getsockname()[1], ""), (mesos.server_port, "does not support namespaces"),
                          (closed_port(self), "refused")):
            self.masters, began = f"127.0.0.1:{port}", time.monotonic()
            self.assertRegex(self.meseta("ps", status=2), f"no services in {self.default_folder}, .* master {self.masters} .*{why}")
            self.assertLess(time.monotonic() - began, 20)  # A request waits for 30 s.
        self.default_folder.mkdir(parents=True, mode=0o700)
        table, error = self.apart("ps")
        self.assertRegex(table, r"\ANAME .*\n\Z")
        self.assertIn("refused", error)
        self.variables["MESETA_MASTER"] = ""
        self.assertIn("MESETA_MASTER is empty", self.meseta("scale", "web=2", status=2))

    def test_up_without_a_namespace_says_first_that_it_is_the_scheduler(self) -> None:
        self.masters = f"127.0.0.1:{closed_port(self)}"
        self.start("up", self.file(service()))
        self.until(lambda: "\n" in self.log())
        self.assertRegex(self.log(), rf"\Ameseta: .* becomes the scheduler, with its state in {self.default_folder}\. .*`namespace: NAME`")


if __name__ == "__main__":
    unittest.main()
