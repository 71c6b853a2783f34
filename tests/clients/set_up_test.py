"""`meseta init`, `join` and `leave`: what they make, that they can be repeated, and that a failure leaves nothing."""

import itertools
import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import unittest
from pathlib import Path

from manual_page import NOBODY
from joined import Host, JoinedCase, Person, service
from rights import needs_other_users
from two_computers import need
from waiting import attempts, wait_until


def files_of(host: Host) -> dict[str, bytes]:
    """Those that no daemon writes."""
    return {str(file): file.read_bytes() for pattern in ("*.json", "*.pem", "*/*.pem", "*/*.key", "*/*.yaml")
            for file in host.folder.glob(pattern)}


def certificate_at(address: str) -> str:
    host, port = address.split(":")
    return ssl.get_server_certificate((host, int(port)), timeout=30)


class SetUp(JoinedCase):
    def test_a_user_without_root_runs_the_service_of_the_readme(self) -> None:
        first = self.host("first")
        if os.geteuid() == 0:
            os.chown(first.home, NOBODY, NOBODY)
            first.prefix = [shutil.which("setpriv") or "", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"]
        report = first.start("init", "--attributes", "rack:a", "--resources", "cpus:2")
        self.assertIn("the registry is in SQLite", report)
        self.assertIn("The agent is not running as root", report)
        readme = Path("README.md").read_text(encoding="utf-8").split("```yaml\n")[1].split("```")[0]
        self.assertIn("web: ready, version 1, 3/3 healthy", first.run("up", first.file(readme + "    update: {healthy_for: 10ms}\n")))
        self.assertRegex(first.run("ps"), r"shop +web +ready")
        self.assertIn("GET / HTTP/1.1", first.attempt("logs", "web").stderr)
        self.assertEqual(first.run("exec", "web", "--", "printenv", "SERVICE_NAME"), "web")
        stranger = Person(self.addCleanup)
        self.assertIn("meseta login", stranger.refusal("ps", "--master", first.master))
        stranger.file("services: {}", "docker-compose.yml")
        self.assertIn("docker-compose.yml: no service can be converted", stranger.refusal("up"))
        self.assertIn("only one master", first.refusal("machine", "token", "master"))

    def test_running_them_again_changes_nothing_and_starts_the_same_cluster(self) -> None:
        first, second = self.host("first"), self.host("second")
        token, = first.init()
        second.start("join", token)
        first.run("up", first.file({"services": [service(instances="all")]}))
        before = (files_of(first), files_of(second), first.run("account"), first.run("machine", "--json"),
                  first.run("ps", "web").partition("USE OF")[0])
        self.assertNotIn("meseta1_", first.run("init", *first.flags))
        self.assertIn("second runs an agent", second.run("join", token, *second.flags))
        self.assertIn("--attributes: the agent is already set up with different values",
                      second.refusal("join", "--attributes", "rack:b", *second.flags))
        self.assertIn("already belongs to a cluster", second.refusal("init", *second.flags))
        for host in (first, second):
            host.stop()
        second.begin("join")
        first.start("init")
        second.report()
        wait_until(lambda: first.run("ps", "web").partition("USE OF")[0] == before[-1])
        self.assertEqual((files_of(first), files_of(second), first.run("account"), first.run("machine", "--json")), before[:-1])

    def test_accounts_keep_their_rights_when_the_acls_are_replaced(self) -> None:
        first = self.host("first")
        first.init()
        first.stop()
        with (first.folder / "master/master.yaml").open("a", encoding="utf-8") as settings:
            settings.write("acl_admins: admin\n")
        first.start("init")
        first.run("up", "--wait", "0s", first.file({"namespace": "shop", "services": [service()]}))
        blog = first.person(self.addCleanup, "blog", "--deploy", "blog")
        shown = json.loads(first.run("acls", "--json"))
        for acls in ({}, shown):
            first.run("acls", "set", first.file(acls, "acls.json"))
            self.assertIn("web", first.run("ps", "-n", "shop"))
            self.assertIn("may not use", blog.refusal("ps", "-n", "shop"))
            self.assertEqual(json.loads(first.run("acls", "--json")), shown)
        first.run("acls", "set", first.file({"permissive": False}, "acls.json"))
        self.assertIn("may not use", first.refusal("ps", "-n", "shop"))

    def test_a_failure_names_its_cause_and_leaves_nothing(self) -> None:
        first, other, late = self.host("first"), self.host("other"), self.host("late")
        with socket.create_server(("127.0.0.1", first.port + 1)):
            self.assertIn(f"the agent needs port {first.port + 1}", first.refusal("init", *first.flags))
        self.assertIn("cpus:many", first.refusal("init", "--resources", "cpus:many", *first.flags))
        self.assertFalse(first.folder.exists())
        token, = first.init()
        other.init()
        expired = first.run("machine", "token", "--expires", "1s")
        for cause, arguments in {"incomplete or mistyped": [token[:-5]],
                                 "belongs to another cluster": [token, "--master", other.master],
                                 "127.0.0.1:1: ": [token, "--master", "127.0.0.1:1"], "cpus:many": [token, "--resources", "cpus:many"],
                                 "with `meseta login`": [first.run("account", "token", "admin")]}.items():
            with self.subTest(cause):
                said = late.refusal("join", *arguments, *late.flags)
                self.assertIn(cause, said)
                self.assertNotIn(token[20:40], said)
                self.assertFalse(late.folder.exists())
        wait_until(lambda: len(json.loads(first.run("account", "--json"))["tokens"]) == 2)
        self.assertIn("the token expired at", late.refusal("join", expired, *late.flags))
        twin = self.host("first")
        self.assertIn("has a machine named first", twin.refusal("join", token, *twin.flags))
        self.assertEqual([one["name"] for one in json.loads(first.run("machine", "--json"))["machines"]], ["first"])

    def test_a_first_run_that_fails_keeps_the_settings_that_it_found(self) -> None:
        first = self.host("first")
        first.agent_settings(resources="cpus:many")
        self.assertIn("cpus:many", first.refusal("init", *first.flags))
        self.assertEqual([path.name for path in first.folder.rglob("*")], ["agent", "agent.yaml"])

    def test_a_clock_that_is_wrong_is_named(self) -> None:
        first, late = self.host("first"), self.host("late")
        token, = first.init("--no-agent")
        page = json.loads(first.ask(first.master, "/authority")[1])
        body = json.dumps({**page, "time": page["time"] + 600})
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(first.folder / "master/master.pem", first.folder / "master/master.key")
        with tls.wrap_socket(socket.create_server(("127.0.0.1", 0)), server_side=True) as ahead:
            joining = self.enterContext(late.popen("join", token, "--master", f"127.0.0.1:{ahead.getsockname()[1]}", *late.flags))
            with ahead.accept()[0] as connection:
                connection.recv(4096)
                connection.sendall(f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
                self.assertRegex(joining.communicate(timeout=60)[1], "this machine's clock is .* behind the clock of the master")

    def kill_at_each_step(self, host: Host, *command: str) -> str:
        """Each run is killed as soon as the folder has one more of these. Returns the report of the last one."""
        for step in ("machine.json", "ca.pem", "agent/agent.yaml", "credential.json", "agent/agent.pem", "agent.log", "agent/notice.json"):
            host.begin(*command)
            assert host.process
            for _ in attempts(step, pause_max=0.001):
                if (host.folder / step).exists():
                    break
                self.assertIsNone(host.process.poll(), (host.home / "errors").read_text(encoding="utf-8"))
            host.stop(signal.SIGKILL)
        return host.start(*command)

    def test_after_a_kill_at_any_step_the_next_run_goes_on(self) -> None:
        first, second = self.host("first"), self.host("second")
        self.kill_at_each_step(first, "init")
        self.kill_at_each_step(second, "join", first.run("machine", "token", "--uses", "1"))
        self.assertEqual(first.active_agents(), ["first", "second"])
        self.assertEqual(len(json.loads(first.run("machine", "--json"))["machines"]), 2)

    def test_leave_ends_the_tasks_and_keeps_the_data_unless_asked(self) -> None:
        first, second = self.host("first"), self.host("second")
        token, = first.init("--no-agent")
        second.start("join", token)
        first.run("up", first.file({"services": [service(command='echo $$ > "$DATA_DIR/pid"; exec sleep 600',
                                                         data={"path": "d", "size": "1MB"})]}))
        kept = wait_until(lambda: next((file for file in second.agent_work.glob("**/volumes/**/pid") if file.read_text()), None))
        self.assertIn("other machines need it", first.refusal("leave", "--dir", first.folder))
        self.assertIn("Volumes and sandboxes stay", second.run("leave", "--dir", second.folder))
        assert second.process
        self.assertEqual(second.process.wait(60), 0)
        wait_until(lambda: not Path("/proc", kept.read_text().strip(), "cwd").exists())
        self.assertEqual(([file.name for file in second.folder.glob("*/*")], first.active_agents()), (["work"], []))
        second.start("join", token)
        self.assertEqual((first.active_agents(), kept.exists()), (["second"], True))
        second.run("leave", "--dir", second.folder, "--delete-data")
        self.assertFalse(second.folder.exists())
        self.assertIn("the cluster no longer exists", first.run("leave", "--dir", first.folder))
        self.assertEqual((len(list(first.folder.glob("master-until-*/secrets.key"))), first.login.exists()), (1, False))

    def test_certificates_that_have_expired_while_the_machines_were_off_are_renewed(self) -> None:
        need("openssl", root=False)
        first, second = self.host("first"), self.host("second")
        token, = first.init("--no-agent")
        second.start("join", token)
        for host, name in ((second, "agent/agent.pem"), (first, "master/master.pem")):
            host.stop()
            key = (host.folder / name).with_suffix(".key")
            request = subprocess.check_output(["openssl", "x509", "-x509toreq", "-in", host.folder / name, "-key", key, "-copy_extensions",
                                               "copy"])
            (host.folder / name).write_bytes(subprocess.check_output(
                ["openssl", "x509", "-req", "-days", "0", "-copy_extensions", "copy", "-CA", first.folder / "ca.pem", "-CAkey",
                 first.folder / "master/ca.key"],
                input=request, stderr=subprocess.DEVNULL))
        expired = (second.folder / "agent/agent.pem").read_text(encoding="utf-8")
        second.begin("join")
        first.start("init")
        second.report()
        self.assertNotEqual(certificate_at(second.agent), expired)
        first.run("up", first.file({"services": [service()]}))
        self.assertIn("hello from web", first.run("logs", "web"))

    def test_init_repairs_an_authority_that_was_made_with_a_wrong_clock(self) -> None:
        need("openssl", root=False)
        first = self.host("first")
        first.init()
        first.run("up", first.file({"services": [service()]}))
        first.stop()
        authority = first.folder / "ca.pem"
        expired = subprocess.check_output(["openssl", "x509", "-in", authority, "-key", first.folder / "master/ca.key", "-days", "-1"])
        for file in (authority, first.login / "ca.pem"):
            file.write_bytes(expired)
        first.start("init")
        self.assertIn("hello from web", first.run("logs", "web"))

    def test_a_restore_revives_no_secret_and_forgets_no_machine(self) -> None:
        first, second = self.host("first"), self.host("second")
        token, = first.init("--no-agent")
        gone = first.person(self.addCleanup, "gone", "--viewer")
        backup = wait_until(lambda: next(first.folder.glob("master/backups/*.backup"), None))
        first.run("registry", "backup", first.folder / "master/work", backup)
        first.run("account", "remove", "gone")
        second.start("join", token)
        first.stop()
        self.assertIn("gone", first.run("registry", "restore", backup, first.folder / "master/work", "--replace"))
        first.start("init")
        self.assertIn("accounts_newer_than_registry", first.log("master"))
        self.assertIn("revoked", gone.refusal("state"))
        wait_until(lambda: first.active_agents() == ["second"])

    def test_init_logs_in_an_admin_who_has_lost_the_login(self) -> None:
        first = self.host("first")
        first.init("--no-agent")
        first.run("account", "remove", "admin")
        self.assertIn("revoked", first.refusal("account"))
        self.assertIn("You are logged in as admin@", first.run("init", *first.flags))
        self.assertRegex(first.run("account"), r"admin +admin")

    @needs_other_users
    def test_no_other_user_can_read_a_secret(self) -> None:
        first = self.host("first")
        first.init()
        secrets = [first.credential()[1], json.loads((first.folder / "credential.json").read_text(encoding="utf-8"))["secret"],
                   "PRIVATE KEY"]
        found = subprocess.run(["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "grep", "-rls",
                                *itertools.chain(*(("-e", one) for one in [*secrets, "BEGIN CERTIFICATE"])), first.home],
                               capture_output=True, text=True, check=False)
        self.assertEqual(found.stdout.split(), [str(first.folder / "ca.pem")])
        shown = first.log("master") + first.log("agent") + first.ask(first.master, "/flags")[1] + first.ask(first.master,
                                                                                                            "/accounts/copy")[1]
        self.assertEqual([one for one in secrets if one in shown], [])

    def test_of_several_logins_one_is_in_use_and_a_secret_goes_only_to_its_cluster(self) -> None:
        first, other, laptop = self.host("first"), self.host("other"), Person(self.addCleanup)
        for host, name in ((first, "ann"), (other, "bob")):
            host.init()
            laptop.run("login", host.run("account", "add", name, "--viewer"))
        self.assertRegex(laptop.run("login"), r"ann@\S+ +- .*\nbob@\S+ +yes")
        self.assertIn("other", laptop.run("agents"))
        laptop.run("login", "ann")
        self.assertIn("first", laptop.run("agents"))
        self.assertIn("TLS", laptop.refusal("agents", "--master", other.master))
        (laptop.login / "masters").write_text(first.agent, encoding="utf-8")  # Its certificate is of the same authority.
        self.assertIn("hostname mismatch", laptop.refusal("agents"))
        laptop.run("logout", "bob")
        self.assertEqual(re.findall(r"login +(\w+)", other.run("account")), ["admin"])


if __name__ == "__main__":
    unittest.main()
