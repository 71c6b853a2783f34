#!/usr/bin/env python3
"""Tests the authentication and authorization of clients, and what others can read."""

import json
import os
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, RESOURCES, Daemon, closed_port, launched, meseta
from framework import basic
from framework_test import DONE

CREDENTIALS = json.dumps({"credentials": [{"principal": "alice", "secret": "wonderland"},
                                          {"principal": "rack", "secret": "19 inches"}]})
RACK = json.dumps({"principal": "rack", "secret": "19 inches"})


def refusal(*command):
    """The error at the start."""
    ran = subprocess.run([MESETA, *command], capture_output=True, text=True, timeout=60, check=False)
    assert ran.returncode == 2, ran
    return ran.stderr


class SecurityTest(unittest.TestCase):
    tls = None

    def daemon(self, kind, *flags):
        daemon = Daemon(kind, *flags)
        self.addCleanup(daemon.close)
        return daemon

    def complaint(self, *flags):
        """The message of an agent that is refused."""
        with tempfile.TemporaryDirectory() as folder:
            agent = subprocess.Popen([MESETA, "agent", "--port", "0", "--work-dir", folder, *flags],
                                     stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
            try:
                return next(line for line in agent.stderr if " master_unreachable " in line)
            finally:
                agent.terminate()
                agent.wait(timeout=30)
                agent.stderr.close()

    def text(self, daemon, path, login=None):
        scheme = "https" if self.tls else "http"
        request = urllib.request.Request(f"{scheme}://127.0.0.1:{daemon.port}{path}")
        if login:
            request.add_header("Authorization", basic(*login))
        with urllib.request.urlopen(request, timeout=30, context=self.tls) as answer:
            return answer.read().decode()

    def page(self, daemon, path, login=None):
        return json.loads(self.text(daemon, path, login) or "null")

    def wait_for_an_agent(self, master):
        deadline = time.monotonic() + 30
        while not self.page(master, "/slaves")["slaves"]:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)


class Agents(SecurityTest):
    def test_only_those_that_prove_who_they_are_are_let_in(self):
        master = self.daemon("master", "--authenticate-agents", "--credentials", CREDENTIALS,
                             "--acls", """{"permissive": false, "register_agents": [
                                 {"principals": {"values": ["rack"]}, "agents": {"type": "ANY"}}]}""")
        address = f"127.0.0.1:{master.port}"
        for flags in ((), ("--credential", '{"principal": "rack", "secret": "20 inches"}')):
            self.assertIn("expected a principal and its secret",
                          self.complaint("--master", address, *flags))
        self.daemon("agent", "--master", address, "--credential", RACK)
        self.wait_for_an_agent(master)  # So the ACLs know its principal.


class Readers(SecurityTest):
    def test_each_sees_what_he_may_see(self):
        cluster = self.daemon(
            "local", *RESOURCES, "--authenticate-http-readonly", "--credentials", CREDENTIALS,
            "--acls", """{"view_frameworks": [
                {"principals": {"values": ["rack"]}, "users": {"type": "NONE"}}]}""")
        framework = cluster.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        for login, count in ((("alice", "wonderland"), 1), (("rack", "19 inches"), 0)):
            self.assertEqual(len(self.page(cluster, "/frameworks", login)["frameworks"]), count)

    def test_an_agent_shows_each_what_he_may_see(self):
        not_to_rack = [{"principals": {"values": ["rack"]}, "users": {"type": "NONE"}}]
        to_nobody = [{"principals": {"type": "NONE"}, "paths": {"values": ["/monitor/statistics"]}}]
        cluster = self.daemon(
            "local", *RESOURCES, "--authenticate-http-readonly", "--credentials", CREDENTIALS, "--acls",
            json.dumps({"view_executors": not_to_rack, "view_containers": not_to_rack,
                        "get_endpoints": to_nobody}))
        launched(self, cluster, "t", "sleep 1000")
        for login, count in ((("alice", "wonderland"), 1), (("rack", "19 inches"), 0)):
            self.assertEqual(len(self.page(cluster, "/slave(1)/state", login)["frameworks"]), count)
            self.assertEqual(len(self.page(cluster, "/slave(1)/containers", login)), count)
            for path in ("/slave(1)/monitor/statistics", "/slave(1)/monitor/statistics.json"):
                with self.assertRaises(urllib.error.HTTPError) as refused:
                    self.page(cluster, path, login)
                self.assertEqual(refused.exception.code, 403)
                refused.exception.close()

    def test_each_looks_into_the_sandboxes_that_he_may(self):
        acls = """{"access_sandboxes": [{"principals": {"values": ["rack"]}, "users": {"type": "NONE"}}]}"""
        master = self.daemon("master")
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, "--acls", acls,
                            "--authenticate-http-readonly", "--http-credentials", CREDENTIALS)
        cluster = self.daemon("local", *RESOURCES, "--acls", acls, "--credentials", CREDENTIALS)
        for door, files in ((master, agent), (cluster, cluster)):
            framework = door.framework()
            framework.subscribe()
            self.addCleanup(framework.disconnect)
            framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "t", "echo hello")
            framework.state_of("t", *DONE)
            path = f"path=/frameworks/{framework.info['id']['value']}/executors/t/runs/latest"
            self.assertEqual(self.page(files, f"/files/read?{path}/stdout", ("alice", "wonderland")),
                             {"data": "hello\n", "offset": 0})
            for page in (f"read?{path}/stdout", f"browse?{path}", f"download?{path}/stdout"):
                with self.assertRaises(urllib.error.HTTPError) as refused:
                    self.page(files, f"/files/{page}", ("rack", "19 inches"))
                self.assertEqual(refused.exception.code, 403)
                refused.exception.close()

    def test_strangers_see_that_it_is_there(self):
        cluster = self.daemon("local", "--authenticate-http-readonly", "--credentials", CREDENTIALS)
        for path in ("/state", "/metrics/snapshot", "/files/read"):
            with self.assertRaises(urllib.error.HTTPError) as refused:
                self.page(cluster, path)
            self.assertEqual(refused.exception.code, 401)
            self.assertEqual(refused.exception.headers["WWW-Authenticate"],
                             'Basic realm="mesos-master-readonly"')
            refused.exception.close()
        self.page(cluster, "/health")
        self.page(cluster, "/version")


class Writers(SecurityTest):
    def test_strangers_can_read_the_log_level_but_not_change_it(self):
        master = self.daemon("master", "--authenticate-http-readwrite", "--credentials", CREDENTIALS)
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES,
                            "--authenticate-http-readwrite", "--http-credentials", CREDENTIALS)
        for daemon, kind in ((master, "master"), (agent, "agent")):
            change = "/logging/toggle?level=warning&duration=1hrs"
            for path in (change, f"/{'slave(1)' if kind == 'agent' else 'master'}{change}"):
                with self.assertRaises(urllib.error.HTTPError) as refused:
                    self.text(daemon, path)
                self.assertEqual(refused.exception.code, 401)
                self.assertEqual(refused.exception.headers["WWW-Authenticate"],
                                 f'Basic realm="mesos-{kind}-readwrite"')
                refused.exception.close()
            self.assertEqual(self.text(daemon, "/logging/toggle"), "error\n")
            self.text(daemon, change, ("alice", "wonderland"))
            self.assertEqual(self.text(daemon, "/logging/toggle"), "warning\n")


class Exposure(unittest.TestCase):
    def test_a_daemon_that_others_can_reach_knows_who_comes(self):
        knows = ("--credentials", CREDENTIALS, "--authenticate-frameworks")
        self.assertIn("add --authenticate-frameworks, --authenticate-agents, "
                      "--authenticate-http-readwrite, or allow that with --insecure",
                      refusal("master", "--ip", "0.0.0.0"))
        self.assertIn("add --authenticate-agents, --authenticate-http", refusal("master", "--ip", "0.0.0.0", *knows))
        self.assertIn("add --authenticate-http-readonly, or",
                      refusal("agent", "--master", f"127.0.0.1:{closed_port(self)}", "--ip", "0.0.0.0"))
        for flags in ((*knows, "--authenticate-agents", "--authenticate-http-readwrite"), ("--insecure",)):
            Daemon("master", "--ip", "0.0.0.0", *flags).close()

    def test_who_must_prove_himself_needs_to_be_known(self):
        for whom in ("frameworks", "agents", "http-readonly", "http-readwrite"):
            self.assertIn("add --credentials", refusal("master", f"--authenticate-{whom}"))


class Certificates(SecurityTest):
    """A trusted certificate, and another one."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.files = {}
        for name, address in (("good", "127.0.0.1"), ("elsewhere", "127.0.0.2")):
            key, cert = (os.path.join(folder.name, f"{name}.{kind}") for kind in ("key", "pem"))
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                            "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", f"/CN={name}",
                            "-addext", f"subjectAltName=IP:{address}", "-keyout", key, "-out", cert],
                           check=True, capture_output=True)
            self.files[name] = (key, cert)
        self.tls = ssl.create_default_context(cafile=self.files["good"][1])

    def flags(self, name="good", believed="good"):
        key, cert = self.files[name]
        return ("--ssl-enabled", "--ssl-key-file", key, "--ssl-cert-file", cert,
                "--ssl-ca-file", self.files[believed][1])

    def test_all_connections_are_by_tls(self):
        master = self.daemon("master", *self.flags())
        address = f"127.0.0.1:{master.port}"
        self.daemon("agent", "--master", address, *RESOURCES, *self.flags())
        self.wait_for_an_agent(master)
        framework = master.framework(tls=self.tls)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, "t", "true")
        self.assertEqual(framework.state_of("t", *DONE)["state"], "TASK_FINISHED")

    def test_who_is_answered_knows_that_it_was_all(self):
        master = self.daemon("master", *self.flags())
        with socket.create_connection(("127.0.0.1", master.port), timeout=30) as connection:
            stream = self.tls.wrap_socket(connection, server_hostname="127.0.0.1",
                                          suppress_ragged_eofs=False)
            stream.sendall(b"GET /version HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            while stream.recv(4096):
                pass  # A closed connection is an error, too.
            stream.close()

    def test_a_command_runs_by_tls(self):
        cluster = self.daemon("local", *RESOURCES, *self.flags())
        ran = subprocess.run([MESETA, "execute", "--master", f"127.0.0.1:{cluster.port}",
                              "--command", "seq 100000", "--ssl-enabled", "--ssl-ca-file",
                              self.files["good"][1]],
                             capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((len(ran.stdout.splitlines()), ran.stderr, ran.returncode), (100000, "", 0))

    def test_a_command_takes_its_connection_from_variables_and_a_file(self):
        cluster = self.daemon("local", *RESOURCES, "--authenticate-http-readonly", "--credentials", CREDENTIALS,
                              *self.flags())
        _, cert = self.files["good"]
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            print(f"ssl_ca_file: {cert}\nwork_dir: unused\n"
                  "credential: {principal: alice, secret: wonderland}", file=file, flush=True)
            agents = ("agents", "--master", f"127.0.0.1:{cluster.port}")
            for enabled in ("MESETA_SSL_ENABLED", "LIBPROCESS_SSL_ENABLED"):
                ran = meseta(*agents, MESETA_CONFIG=file.name, **{enabled: "true"})
                self.assertEqual((ran.returncode, ran.stderr), (0, ""))
            ran = meseta(*agents, "--ssl-enabled=false", MESETA_CONFIG=file.name, MESETA_SSL_ENABLED="true")
            self.assertIn("This port uses TLS", ran.stderr)
            ran = meseta(*agents, MESETA_CONFIG=file.name)
            self.assertIn(f"{file.name}:1:14: --ssl-ca-file needs --ssl-enabled", ran.stderr)

    def test_an_agent_believes_no_other_master(self):
        for name, believed, why in (("good", "elsewhere", "self-signed certificate"),
                                    ("elsewhere", "elsewhere", "IP address mismatch")):
            master = self.daemon("master", *self.flags(name))
            said = self.complaint("--master", f"127.0.0.1:{master.port}", *self.flags("good", believed))
            self.assertIn(why, said)

    def test_who_comes_may_have_to_show_a_certificate(self):
        master = self.daemon("master", "--ssl-require-client-cert", "--ip", "0.0.0.0", *self.flags())
        with self.assertRaises(OSError):
            self.page(master, "/health")
        key, cert = self.files["good"]
        self.tls.load_cert_chain(cert, key)
        self.page(master, "/health")

    def test_client_certificates_need_the_authority_that_issues_them(self):
        key, cert = self.files["good"]
        self.assertIn("add --ssl-ca-file", refusal("master", "--ssl-enabled", "--ssl-key-file", key, "--ssl-cert-file",
                                                   cert, "--ssl-require-client-cert"))

    def test_who_expects_no_tls_or_too_much_of_it_is_told(self):
        secure = self.daemon("master", *self.flags())
        with socket.create_connection(("127.0.0.1", secure.port), timeout=30) as connection:
            connection.sendall(b"POST /api/v1/scheduler HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\nx")
            with connection.makefile("rb") as stream:
                self.assertEqual(stream.readline(), b"HTTP/1.1 400 Bad Request\r\n")
                self.assertIn(b"This port uses TLS", stream.read())
        address = f"127.0.0.1:{secure.port}"
        self.assertIn("This port uses TLS", refusal("tasks", "--master", address))
        self.assertIn("This port uses TLS", self.complaint("--master", address))
        plain = self.daemon("master")
        _, cert = self.files["good"]
        self.assertIn("does not use TLS", refusal("tasks", "--master", f"127.0.0.1:{plain.port}",
                                                  "--ssl-enabled", "--ssl-ca-file", cert))

    def test_bad_files_are_told(self):
        key, cert = self.files["good"]
        os.chmod(key, 0o644)
        self.assertIn(f"chmod o= {key}", refusal("master", *self.flags()))
        os.chmod(key, 0o600)
        other, _ = self.files["elsewhere"]
        for flags, why in ((("--ssl-key-file", key), "needs --ssl-enabled"),
                           (("--ssl-enabled",), "needs --ssl-cert-file and --ssl-key-file"),
                           (("--ssl-enabled", "--ssl-cert-file", cert, "--ssl-key-file", other),
                            "the key does not match the certificate"),
                           (("--ssl-enabled", "--ssl-cert-file", cert, "--ssl-key-file", "no.key"),
                            "no.key: cannot read the key: No such file or directory")):
            self.assertIn(why, refusal("master", *flags))


if __name__ == "__main__":
    unittest.main()
