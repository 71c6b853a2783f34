#!/usr/bin/env python3
"""Web pages of other sites cannot use a daemon, unless its flags allow them."""

import os
import socket
import tempfile
import unittest
from pathlib import Path

import browser
from busy_cluster import get
from cluster import Cluster, Daemon, meseta, started

LOAD = """const [address, referrerPolicy, done] = arguments;
    window.take = page => done(page.version);
    const script = Object.assign(document.createElement('script'), {referrerPolicy, src: address, onerror: () => done('refused')});
    document.head.append(script);"""


class Requests(unittest.TestCase):
    def test_a_daemon_on_loopback_answers_only_to_its_names(self) -> None:
        cluster = started(self, Cluster("--hostname", "node", "--allowed-hosts", "a.example, b.example"))
        for host in ("localhost", "LOCALHOST.", "x.localhost", "192.0.2.1", "[::1]", "node", socket.gethostname(), "B.example"):
            self.assertEqual(get(cluster, "/state", {"Host": f"{host}:80"}).status, 200, host)
        for host in ("other.example", "localhost.example", "127.0.0.1.example", "x.a.example"):
            answer = get(cluster, "/api/v1", {"Host": host}, {"type": "GET_STATE"}, "POST")
            self.assertEqual((answer.status, b"--allowed-hosts" in answer.body), (403, True), host)

    def test_names_are_checked_by_default_but_not_on_a_socket_file(self) -> None:
        path = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")) + "/socket"
        self.assertEqual(get(started(self, Cluster("--domain-socket-location", path)), "/state", {"Host": "other.example"}).status, 403)
        with socket.socket(socket.AF_UNIX) as client:
            client.connect(path)
            client.sendall(b"GET /state HTTP/1.1\r\nHost: other.example\r\n\r\n")
            self.assertEqual(client.recv(12), b"HTTP/1.1 200")
        self.assertEqual(get(started(self, Cluster("--allowed-hosts", "*")), "/state", {"Host": "other.example"}).status, 200)

    def test_only_known_pages_get_a_script_that_a_browser_hands_over(self) -> None:
        cluster = started(self, Cluster("--allowed-origins", "https://tools.example:443/", "--allowed-hosts", "alias.example"))
        for path in ("/state", "/slave(1)/state", "/files/debug", "/maintenance/schedule"):
            for page, expected in (("https://tools.example/a?b", (200, None)), (f"http://localhost:{cluster.port}/", (200, None)),
                                   (f"http://alias.example:{cluster.port}/", (200, None)), ("http://alias.example/", (403, None)),
                                   ("http://tools.example/", (403, None)), ("https://tools.example.other.example/", (403, None)),
                                   (f"http://other.example/://127.0.0.1:{cluster.port}", (403, None)), ("", (200, "same-origin"))):
                answer = get(cluster, f"{path}?jsonp=f", {"Referer": page})
                self.assertEqual((answer.status, answer.headers["Cross-Origin-Resource-Policy"]), expected, (path, page))

    def test_invalid_sites_are_refused(self) -> None:
        for flag, value, why in (("--allowed-hosts", "a:80", "without a port"), ("--allowed-hosts", "a,,b", "without a port"),
                                 ("--allowed-hosts", ",".join("a" * 101), "at most 100"), ("--allowed-origins", "a", "an origin"),
                                 ("--allowed-origins", "http://a/b", "an origin")):
            ran = meseta("master", flag, value)
            self.assertEqual(ran.returncode, 2, value)
            self.assertRegex(ran.stderr, f"{flag}: .*{why}")

    def test_local_warns_if_each_user_can_become_root(self) -> None:
        for flags in ((), ("--insecure",)):
            with tempfile.TemporaryFile("w+") as log:
                Daemon("local", "--log-level", "warning", *flags, log=log).close()
                log.seek(0)
                self.assertEqual("can run tasks as root" in log.read(), os.geteuid() == 0 and not flags)


class InChromium(unittest.TestCase):
    def test_an_agent_is_read_by_pages_of_its_master_and_of_allowed_sites(self) -> None:
        driver = browser.start_chromium()
        self.addCleanup(driver.quit)
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        Path(folder, "index.html").write_text("<!doctype html><title>site</title>", encoding="ascii")
        master, allowed, other = (f"127.0.0.1:{started(self, Daemon('master', '--webui-dir', folder)).port}" for _ in range(3))
        agent = started(self, Daemon("agent", "--master", master, "--allowed-origins", f"http://{allowed}", "--hostname", browser.ALIAS))
        # To a name other than localhost, a browser does not say that a request comes from another site.
        for host in ("127.0.0.1", browser.ALIAS):
            for site, policy, expected in ((master, "", "1.11.0"), (allowed, "", "1.11.0"), (other, "", "refused"),
                                           (other, "no-referrer", "refused")):
                driver.get(f"http://{site}/")
                address = f"http://{host}:{agent.port}/state?jsonp=take"
                self.assertEqual(driver.execute_async_script(LOAD, address, policy), expected, (host, site, policy))


if __name__ == "__main__":
    browser.main()
