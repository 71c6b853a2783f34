#!/usr/bin/env python3
"""What a master serves for browsers, without a browser: the files of the page, and the files of agents."""

import concurrent.futures
import contextlib
import http.client
import http.server
import json
import ssl
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from cluster import RESOURCES, Cluster, Daemon, launched, meseta, started, wait_until
from framework import basic
from master_client import MasterClient, credentials
from mock_agents import NO_PINGS, MockAgents


def sandbox(framework: str, task: str) -> str:
    return f"/frameworks/{framework}/executors/{task}/runs/latest"


def files_of(client: MasterClient) -> str:
    return f"/agents/{client.agent_id()['value']}/files"


class PageFiles(unittest.TestCase):
    def test_each_file_of_the_page_is_in_the_program(self) -> None:
        client = MasterClient(started(self, Daemon("master")))
        for file in filter(Path.is_file, set(Path("apps/web").rglob("*")) - set(Path("apps/web/report").rglob("*"))):
            answer = client.send("GET", "/" + str(file.relative_to("apps/web")).removesuffix("index.html"))
            self.assertEqual(answer[:2], (200, file.read_bytes()), file)
            self.assertIn("default-src 'none'", answer.headers["Content-Security-Policy"])
        script = client.send("GET", "/assets/dygraphs/dygraph.min.js")
        self.assertEqual(script.headers.get_content_type(), "text/javascript")
        self.assertEqual(client.send("GET", "/assets/dygraphs/dygraph.min.js", If_None_Match=script.headers["ETag"])[:2], (304, b""))
        self.assertEqual([client.send("GET", "/app/none.js").status, client.send("POST", "/").status], [404, 405])

    def test_a_folder_replaces_them_and_only_its_page_can_be_read(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        refused = meseta("master", "--port", "0", "--work-dir", f"{folder}/work", "--webui-dir", str(folder))
        self.assertEqual(refused.returncode, 2)
        self.assertIn("expected a folder with an index.html", refused.stderr)
        for name in ("index.html", "app/a b.js", "app/.hidden", "assets/long.js", "other", "master/static/js/app.js"):
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(bytes(2**24 + 1) if "long" in name else name.encode())
        client = MasterClient(started(self, Daemon("master", f"--webui_dir={folder}")))
        for path, name in (("/", "index.html"), ("/app/a%20b.js", "app/a b.js"), ("/static/js/app.js", "master/static/js/app.js")):
            self.assertEqual(client.send("GET", path)[:2], (200, name.encode()))
        for path in ("/other", "/app/../other", "/app/%2e%2e%2fother", "/app/.hidden", "/app/", "/app/a%20b.js%00", "/app/main.js",
                     "/assets/long.js"):
            self.assertEqual(client.send("GET", path).status, 404, path)

    def test_pages_of_other_sites_change_nothing(self) -> None:
        cluster = started(self, Cluster())
        client = MasterClient(cluster)
        kill = f"/tasks/kill?framework_id={launched(self, cluster, 'web', 'sleep 600')}&task_id=web"
        self.assertEqual(client.send("POST", kill, Origin="https://other.example").status, 403)
        self.assertEqual(client.send("GET", "/logging/toggle?level=1&duration=1secs", Sec_Fetch_Site="cross-site").status, 403)
        # A browser sends JSON to another site only if the answer to OPTIONS allows it.
        drain = {"type": "DRAIN_AGENT", "drain_agent": {"agent_id": client.agent_id()}}
        self.assertEqual(client.send("POST", "/api/v1", drain, Content_Type="text/plain").status, 415)
        self.assertNotIn("Access-Control-Allow-Origin", client.send("OPTIONS", "/api/v1", Origin="https://other.example").headers)
        self.assertEqual(cluster.page("/tasks")["tasks"][0]["state"], "TASK_RUNNING")


class RealAgents(unittest.TestCase):
    def test_the_agent_decides_who_reads_its_files(self) -> None:
        master = started(self, Daemon("master", *credentials("ops", "guest", "stranger")))
        acls = {"access_sandboxes": [{"principals": {"values": ["guest"]}, "users": {"type": "NONE"}}]}
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, "--authenticate-http-readonly",
                                     "--http-credentials", credentials("ops", "guest")[1], "--acls", json.dumps(acls)))
        path = sandbox(launched(self, master, "web", "head -c 3000000 /dev/zero > page.html; echo hello; sleep 600"), "web")
        agent.first_line("web")
        ops = MasterClient(master, "ops")
        files = files_of(ops)
        self.assertEqual(ops.page(f"{files}/read?path={path}/stdout&offset=1&length=3"), {"data": "ell", "offset": 1})
        self.assertEqual(ops.page(f"{files}/browse?path={path}"), MasterClient(agent, "ops").page(f"/files/browse?path={path}"))
        download = ops.send("GET", f"{files}/download?path={path}/page.html")
        self.assertEqual((download.body, download.headers["Content-Type"]), (bytes(3_000_000), "application/octet-stream"))
        self.assertEqual([MasterClient(master, one).send("GET", f"{files}/browse?path={path}").status for one in ("", "guest", "stranger")],
                         [401, 403, 403])

    def test_the_agents_of_meseta_local(self) -> None:
        cluster = started(self, Cluster())
        path = sandbox(launched(self, cluster, "web", "echo hello; sleep 600"), "web")
        cluster.first_line("web")
        self.assertEqual(cluster.page(f"{files_of(MasterClient(cluster))}/read?path={path}/stdout")["data"], "hello\n")

    def test_the_master_shows_its_certificate_only_for_readers_with_one(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        key, certificate = f"{folder}/key", f"{folder}/certificate"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                        "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                       check=True, capture_output=True)
        tls = ("--ssl-enabled", "--ssl-key-file", key, "--ssl-cert-file", certificate, "--ssl-ca-file", certificate)
        context = ssl.create_default_context(cafile=certificate)
        context.load_cert_chain(certificate, key)
        strict = ("--ssl-require-client-cert",)
        for of_master, of_agent, status in (((), (), 404), (strict, strict, 404), ((), strict, 502)):
            master = started(self, Daemon("master", *tls, *of_master))
            started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *tls, *of_agent))
            client = MasterClient(master)
            client.connect = lambda: http.client.HTTPSConnection("127.0.0.1", master.port, context=context, timeout=60)
            answer = client.send("GET", f"{files_of(client)}/browse?path=/none")
            self.assertEqual((answer.status, b"Unknown folder" in answer.body), (status, status == 404), answer.body)


class MockAgent(unittest.TestCase):
    """The agent's pages are a server of the test."""

    def setUp(self) -> None:
        self.asked: list[tuple[str, dict[str, str]]] = []
        self.answer = (200, b"<script></script>")
        self.release = threading.Event()
        self.release.set()
        test = self

        class Pages(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                test.asked.append((self.path, dict(self.headers)))
                test.release.wait(60)
                self.send_response_only(test.answer[0])
                for name, value in (("Content-Type", "text/html"), ("Set-Cookie", "a=b"), ("Location", f"//127.0.0.1:{test.port}/other")):
                    self.send_header(name, value)
                with contextlib.suppress(OSError):
                    self.end_headers()
                    self.wfile.write(test.answer[1])

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 128

        server = self.enterContext(Server(("127.0.0.1", 0), Pages))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        self.port = server.server_port
        self.master = started(self, Daemon("master", *NO_PINGS, *credentials("ops"), "--authenticate-http-readonly"))
        self.session = MockAgents(self).add(self.master, self.port)
        self.client = MasterClient(self.master, "ops")
        self.files = files_of(self.client)

    def test_it_gets_only_the_page_its_parameters_and_the_credential(self) -> None:
        self.client.send("GET", f"{self.files}/read?jsonp=f&offset=1&since=7&path=a%0d%0aX:%20y", Cookie="a=b")
        headers = {"Host": f"127.0.0.1:{self.port}", "Authorization": basic("ops", "secret"), "Connection": "close"}
        self.assertEqual(self.asked.pop(), ("/files/read?path=a%0D%0AX:%20y&offset=1&since=7", headers))
        for path in (f"{self.files}/debug", f"{self.files}/read/../../flags", self.files, "/agents/", "/agents/none/files/read",
                     f"/agents/127.0.0.1:{self.port}/files/read"):
            self.assertEqual(self.client.send("GET", path).status, 404, path)
        self.assertEqual(self.client.send("POST", f"{self.files}/read").status, 405)
        self.assertEqual([MasterClient(self.master).send("GET", path).status for path in ("/", f"{self.files}/read")], [401, 401])
        self.session.close()
        wait_until(lambda: not self.client.agent()["active"])
        self.assertEqual(self.client.send("GET", f"{self.files}/read").status, 503)
        self.assertEqual(self.asked, [])

    def test_its_answer_is_never_a_document_nor_a_redirect_nor_endless(self) -> None:
        for self.answer, page, expected in (((200, b"<p>"), "read", (200, "application/json")),
                                            ((200, b"<p>"), "download", (200, "application/octet-stream")),
                                            ((404, b"<p>"), "read", (404, "text/plain")), ((307, b""), "read", (502, "text/plain")),
                                            ((200, bytes(2**22 + 1)), "browse", (502, "text/plain"))):
            answer = self.client.send("GET", f"{self.files}/{page}")
            self.assertEqual((answer.status, answer.headers["Content-Type"]), expected)
            self.assertEqual((answer.headers["Set-Cookie"], answer.headers["Location"]), (None, None))
            self.assertTrue(answer.status == 502 or answer.headers["X-Content-Type-Options"] == "nosniff")
        self.assertEqual(len(self.asked), 5)

    def test_a_slow_agent_delays_nothing_else_and_requests_are_limited(self) -> None:
        for page, limit in (("download", 4), ("read", 64)):
            self.release.clear()
            self.asked.clear()
            with concurrent.futures.ThreadPoolExecutor(limit) as pool:
                waiting = [pool.submit(self.client.send, "GET", f"{self.files}/{page}") for _ in range(limit)]
                wait_until(lambda: len(self.asked) == limit)
                self.assertEqual(self.client.send("GET", f"{self.files}/{page}").status, 503)
                self.assertEqual(self.client.send("GET", "/").status, 200)
                self.release.set()
            self.assertEqual({one.result().status for one in waiting}, {200})
            self.assertEqual(self.client.send("GET", f"{self.files}/{page}").status, 200)

    def test_readers_can_leave_and_the_master_can_stop_while_it_waits(self) -> None:
        self.answer = (200, bytes(2**24))
        for _ in range(8):
            wait_until(lambda: self.client.send("HEAD", f"{self.files}/download").status == 200)
            with contextlib.closing(self.client.connect()) as connection:
                connection.request("GET", f"{self.files}/download", headers=self.client.headers)
                connection.getresponse().close()
        self.release.clear()
        self.addCleanup(self.release.set)
        self.asked.clear()
        connection = self.enterContext(contextlib.closing(self.client.connect()))
        connection.request("GET", f"{self.files}/read", headers=self.client.headers)
        wait_until(lambda: self.asked)
        self.assertEqual(self.master.stop(), 0)


if __name__ == "__main__":
    unittest.main()
