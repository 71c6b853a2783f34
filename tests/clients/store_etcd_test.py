"""What only etcd has: passwords, TLS, a quota, and a gateway on each server."""

import contextlib
import http.server
import signal
import socket
import ssl
import subprocess
import tempfile
import threading
import unittest
import urllib.error
from concurrent.futures import ThreadPoolExecutor

from cluster import RESOURCES, Daemon, free_port, leads, meseta, started
from etcd_admin import ManagedEtcd
from master_client import MasterClient
from store_case import leader_of
from waiting import attempts, wait_until

WATCHES = "etcd_debugging_mvcc_watcher_total"


def set_weight(master: Daemon, role: str = "eng") -> int:
    return MasterClient(master).send("PUT", "/weights", [{"role": role, "weight": 2}]).status


class EtcdCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.log = self.enterContext(tempfile.TemporaryFile("a+"))

    def tearDown(self) -> None:
        self.log.seek(0)
        self.assertNotIn("sesame", self.log.read())

    def master(self, url: str, *flags: str) -> Daemon:
        return started(self, Daemon("master", "--store", url, "--session-timeout", "10mins", *flags, log=self.log))

    def says(self, master: Daemon, text: str) -> None:
        bodies: set[str] = set()
        for _ in attempts((text, bodies)):
            bodies.add(body := MasterClient(master).send("GET", "/state").body.decode())
            self.assertNotIn("sesame", body)
            if text in body:
                return

    def still_writes(self, master: Daemon, elected: float) -> None:
        self.assertEqual(set_weight(master, f"role{len(master.page('/weights'))}"), 200)
        self.assertEqual(master.page("/state")["elected_time"], elected)

    def certificate(self, name: str, subject: str, *more: str) -> tuple[str, str]:
        """The one that is named `ca` signs the others."""
        cert, key = f"{self.folder}/{name}.pem", f"{self.folder}/{name}.key"
        signer = () if name == "ca" else ("-CA", f"{self.folder}/ca.pem", "-CAkey", f"{self.folder}/ca.key")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2",
                        *signer, "-subj", subject, "-addext", "subjectAltName=IP:127.0.0.1", *more, "-keyout", key, "-out", cert],
                       check=True, capture_output=True)
        return cert, key


class Passwords(EtcdCase):
    def test_the_leader_stays_while_passwords_come_and_go_and_tokens_end(self) -> None:
        etcd = started(self, ManagedEtcd())
        master = leader_of(self.master(etcd.url("master:sesame")))
        elected = master.page("/state")["elected_time"]
        etcd.require_passwords()
        self.still_writes(master, elected)
        etcd.call("auth/user/changepw", name="master", password="sesame")  # This ends its tokens.
        self.still_writes(master, elected)
        etcd.stop()
        etcd.start()
        self.still_writes(master, elected)
        wait_until(lambda: etcd.metric(WATCHES) == 1)
        etcd.call("auth/disable")
        self.still_writes(master, elected)

    def test_a_signed_token_is_replaced_when_any_user_changes(self) -> None:
        cert, key = self.certificate("ca", "/O=tokens")
        subprocess.run(["openssl", "ec", "-in", key, "-out", f"{key}.ec"], check=True, capture_output=True)
        etcd = started(self, ManagedEtcd("--auth-token", f"jwt,pub-key={cert},priv-key={key}.ec,sign-method=ES256"))
        etcd.require_passwords()
        master = leader_of(self.master(etcd.url("master:sesame")))
        elected = master.page("/state")["elected_time"]
        etcd.call("auth/user/add", name="other", password="other")
        self.still_writes(master, elected)

    def test_a_token_from_before_a_wipe_is_given_up(self) -> None:
        """etcd holds such a call until its new log is as long as the old one was."""
        etcd = started(self, ManagedEtcd())
        for _ in range(100):
            etcd.call("kv/put", key="AAAA")
        etcd.require_passwords()
        master = leader_of(started(self, Daemon("master", "--store", etcd.url("master:sesame"), "--session-timeout", "4s", log=self.log)))
        master.process.send_signal(signal.SIGSTOP)
        self.addCleanup(master.process.send_signal, signal.SIGCONT)
        etcd.wipe()
        etcd.has_passwords = False
        etcd.require_passwords()
        master.process.send_signal(signal.SIGCONT)
        wait_until(lambda: etcd.metric("etcd_debugging_lease_granted_total"))

    def test_masters_say_what_is_wrong_with_their_login(self) -> None:
        etcd = started(self, ManagedEtcd())
        etcd.require_passwords()
        self.says(self.master(etcd.url()), "add USER:PASSWORD@")
        self.says(self.master(etcd.url("agent:sesame")), "read and write access to the prefix /meseta/")
        master = self.master(etcd.url("master:sesame2"))
        self.says(master, "wrong user or password")
        etcd.call("auth/user/changepw", name="master", password="sesame2")
        leader_of(master)


class Tls(EtcdCase):
    def setUp(self) -> None:
        super().setUp()
        self.authority, _ = self.certificate("ca", "/CN=ca")
        context = ssl.create_default_context(cafile=self.authority)
        context.load_cert_chain(*self.certificate("admin", "/O=admin"))
        cert, key = self.certificate("server", "/CN=etcd")
        self.etcd = started(self, ManagedEtcd("--cert-file", cert, "--key-file", key, "--trusted-ca-file", self.authority,
                                              "--client-cert-auth", tls=context))
        self.etcd.require_passwords()
        self.url = self.etcd.url("master:sesame")

    def flags(self, name: str, subject: str = "/O=meseta") -> tuple[str, ...]:
        cert, key = self.certificate(name, subject)
        return "--store-ca-file", self.authority, "--store-cert-file", cert, "--store-key-file", key

    def test_agents_and_commands_follow_the_leader_with_the_right_to_read_the_masters(self) -> None:
        flags = self.flags("client")
        first = leader_of(self.master(self.url, *flags))
        second = self.master(self.url, *flags)
        client = ("--master", self.etcd.url("agent:sesame"), *flags)
        started(self, Daemon("agent", *RESOURCES, *client, log=self.log))
        MasterClient(first).agent()
        wait_until(lambda: self.etcd.metric(WATCHES) == 3)
        self.assertEqual(first.stop(), 0)
        leader_of(second)
        ran = meseta("execute", *client, "--name", "one", "--command", "true")
        self.assertEqual(ran.returncode, 0, ran)

    def test_the_registry_is_backed_up(self) -> None:
        flags = self.flags("client")
        self.assertEqual(set_weight(leader_of(self.master(self.url, *flags)), "saved"), 200)
        ran = meseta("registry", "backup", self.url, f"{self.folder}/backup", *flags)
        self.assertIn("Saved the registry", ran.stdout, ran)

    def test_masters_say_what_is_wrong_with_their_certificates(self) -> None:
        self.says(self.master(self.url), "add --store-ca-file or --store-tls")
        self.says(self.master(self.url, "--store-tls"), "TLS: unable to get local issuer certificate")
        self.says(self.master(self.url, "--store-ca-file", self.authority), "needs a --store-cert-file")
        self.says(self.master(self.url, *self.flags("named", "/CN=master")), "has a CommonName")
        self.says(self.master(self.etcd.url(), *self.flags("client")), "add USER:PASSWORD@")

    def test_a_certificate_of_etcd_that_is_only_for_a_server_is_named(self) -> None:
        self.etcd.stop()
        self.certificate("server", "/CN=etcd", "-addext", "extendedKeyUsage=serverAuth")
        self.etcd.start()
        self.says(self.master(self.url, *self.flags("client")), "needs the clientAuth key usage")

    def test_flags_that_cannot_work_are_refused(self) -> None:
        for flags, text in ((("--store-tls",), "--store-tls needs a URL"),
                            (("--store", self.url.replace("etcd", "zk"), "--store-tls"), "only for etcd"),
                            (("--store", self.url, "--store-ca-file", f"{self.folder}/none"), f"--store-ca-file: {self.folder}/none"),
                            (("--store", self.url, *self.flags("client")[:4]), "--store-cert-file: ")):
            ended = meseta("master", "--work-dir", self.folder, "--port", str(free_port()), *flags)
            self.assertEqual(ended.returncode, 2, ended)
            self.assertIn(text, ended.stderr)


class Servers(EtcdCase):
    def test_a_full_store_is_named_and_serves_again_after_its_repair(self) -> None:
        etcd = started(self, ManagedEtcd("--quota-backend-bytes", "2000000"))
        master = leader_of(self.master(etcd.url()))
        self.assertEqual(set_weight(master, "before"), 200)
        with self.assertRaisesRegex(urllib.error.HTTPError, "429"):
            for _ in attempts("a full store"):
                etcd.call("kv/put", key="AAAA", value="A" * 400_000)
        with contextlib.suppress(ConnectionError):
            self.assertNotEqual(set_weight(master, "meanwhile"), 200)
        self.says(master, "etcd is full")
        self.assertFalse(leads(master))
        etcd.call("kv/compaction", revision=etcd.call("maintenance/status")["header"]["revision"], physical=True)
        etcd.call("maintenance/defragment")

        def disarmed() -> bool:
            for alarm in etcd.call("maintenance/alarm").get("alarms", []):
                etcd.call("maintenance/alarm", action="DEACTIVATE", **alarm)
            return bool(leads(master))

        wait_until(disarmed)
        self.assertEqual(set_weight(master, "after"), 200)
        self.assertEqual({weight["role"] for weight in master.page("/weights")}, {"before", "after"})

    def test_a_missing_gateway_is_named(self) -> None:
        self.says(self.master(started(self, ManagedEtcd("--enable-grpc-gateway=false")).url()), "enable-grpc-gateway")

    def test_no_redirect_is_followed_and_connections_stay_open(self) -> None:
        calls: list[tuple[str, int]] = []
        port = free_port()

        class Redirect(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                self.rfile.read(int(self.headers["Content-Length"]))
                calls.append((self.path, self.client_address[1]))
                self.wfile.write(f"HTTP/1.1 307 Moved\r\nLocation: //127.0.0.1:{port}/elsewhere\r\nContent-Length: 0\r\n\r\n".encode())

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", port), Redirect))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.says(self.master(f"etcd://master:sesame@127.0.0.1:{port}/meseta"), "redirects are not followed")
        wait_until(lambda: len(set(calls)) < len(calls))
        self.assertEqual({path for path, _ in calls}, {"/v3/auth/authenticate"})

    def test_silent_servers_are_not_waited_for(self) -> None:
        """To wait for each of them would take longer than the test does."""
        silent = "".join(f"127.0.0.1:{self.enterContext(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}," for _ in range(7))
        master = leader_of(self.master(started(self, ManagedEtcd()).url().replace("//", "//" + silent)))
        self.assertEqual(set_weight(master), 200)

    def three_members(self, *settings: str) -> list[ManagedEtcd]:
        peers = {name: f"http://127.0.0.1:{free_port()}" for name in "abc"}

        def member(name: str) -> ManagedEtcd:
            return started(self, ManagedEtcd("--name", name, "--listen-peer-urls", peers[name],
                                             "--initial-advertise-peer-urls", peers[name],
                                             "--initial-cluster", ",".join(map("=".join, peers.items())), *settings))

        with ThreadPoolExecutor(3) as pool:
            return list(pool.map(member, peers))

    def test_the_leader_and_its_watch_leave_a_member_that_hangs(self) -> None:
        members = self.three_members("--election-timeout", "1000")
        master = leader_of(self.master(f"etcd://{','.join(f'127.0.0.1:{member.port}' for member in members)}/meseta"))
        elected = master.page("/state")["elected_time"]
        used = wait_until(lambda: next((member for member in members if member.metric(WATCHES)), None))
        used.process.send_signal(signal.SIGSTOP)
        wait_until(lambda: any(member.metric(WATCHES) for member in members if member is not used))
        self.still_writes(master, elected)


if __name__ == "__main__":
    unittest.main()
