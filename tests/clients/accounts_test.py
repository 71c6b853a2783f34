"""Each role against each route and each command, and what ends when a secret is revoked."""

import json
import re
import shlex
import shutil
import unittest
from pathlib import Path

from framework import Framework, Refused, basic
from joined import Host, Person, ask, service
from rights import needs_containers
from route_table import routes_in
from waiting import wait_until

SOURCES = [*Path("backends/linux/daemon").rglob("*.[ch]pp"), Path("backends/linux/services/master/services_endpoint.hpp")]
# Texts in those sources that look like routes, but are files, or parts of paths.
NO_ROUTES = {"/candidates", "/checkpoint.db", "/cluster", "/daemon-", "/daemon.lock", "/executors/", "/files/", "/frameworks.db",
             "/frameworks/", "/i", "/leader", "/master/", "/master/log", "/master/static/", "/proc/self/cgroup", "/proc/self/exe",
             "/proc/self/fd/", "/refill",
             "/runs/latest", "/secrets.key", "/slave/log", "/slaves/", "/t", "/uptime_secs", "/v0_pid", "/var/..."}
GATE = "may not use this endpoint"

# The arguments of each command, and the roles besides the admin's with which it works. `team` deploys shop, and `other` another namespace.
READERS = "viewer team other"
COMMANDS = {
    **dict.fromkeys(("state", "masters", "agents", "frameworks", "tasks", "roles", "reservations", "quota", "weights", "maintenance",
                     "top --once", "why --role shop", "scenario from", "doctor", "volumes"), READERS),
    **dict.fromkeys(("ps -n shop", "history web -n shop", "data -n shop"), "viewer team"),
    **dict.fromkeys(("machine", "containers --once --agent {agent}"), "viewer"),
    **dict.fromkeys(("account", "account add x --admin", "account token admin", "account revoke 00000000", "account remove admin",
                     "account limit team --resources cpus:9",
                     "machine token", "machine remove first", "quota set shop --limit cpus:1", "quota remove quoted", "weights set shop=2",
                     "reserve first --role ops --resources cpus:0.1", "unreserve first --role kept --resources disk:1", "drain first",
                     "deactivate first",
                     "reactivate first", "volumes create new --role kept --size 1MB --agent first", "volumes resize old --size 2MB",
                     "volumes destroy old --yes", "maintenance schedule first --start 2040-01-01T00:00:00Z", "maintenance cancel spare",
                     "maintenance down spare", "maintenance up spare", "acls", "acls set {{}}", "rate-limits", "rate-limits set {{}}",
                     "whitelist", "whitelist set first", "execute --role ops --command true"), ""),
    **dict.fromkeys(("logs web -n shop", "exec web -n shop -- true", "up {file} -n shop", "scale web=2 -n shop",
                     "kill web.1 --framework shop",
                     "restart web -n shop", "up {file} -n shop --set services.web.environment.A=b", "rollback web -n shop",
                     "data export db -n shop --file {file}.tar", "data import db -n shop --file {file}.tar",
                     "down db -n shop", "data delete db -n shop --yes", "teardown shop"), "team"),
}
# They are for simulated clusters or daemons, or use only routes of which another command above shows the rule.
UNTRIED = {"fault", "fault heal", "events", "listings", "handover", "promote", "resume", "data forget", "data move"}


@needs_containers
class Roles(unittest.TestCase):
    admin: Host
    people: dict[str, Person]

    @classmethod
    def setUpClass(cls) -> None:
        cls.admin = Host(cls.addClassCleanup, "first")
        cls.admin.init()
        rights = {"viewer": ["--viewer"], "metrics": ["--metrics"], "other": ["--deploy", "blog"],
                  "team": ["--deploy", "shop", "--users", "nobody"]}
        cls.people = {name: cls.admin.person(cls.addClassCleanup, name, *flags) for name, flags in rights.items()}

    def test_each_route_in_the_sources_has_a_row(self) -> None:
        found = {path for file in SOURCES for path in re.findall(r'"(/[a-z][\w/.-]*)"', file.read_text(encoding="utf-8"))}
        rows = {path.removesuffix("*") for heading in ("Masters", "Agents") for path in routes_in(heading)}
        self.assertEqual({path for path in found - NO_ROUTES - rows if not path.startswith("/accounts/")}, set())

    def test_each_role_passes_only_where_the_reference_says(self) -> None:
        machine = json.loads((self.admin.folder / "credential.json").read_text(encoding="utf-8"))
        secrets = {"anyone": "", "master": basic(machine["principal"], machine["secret"]),
                   **{role: basic(*self.people[role].credential()) for role in ("viewer", "metrics", "team")}}
        tickets = {role: json.loads(self.people[role].ask(self.admin.master, "/accounts/ticket",
                                                          {"agent": self.admin.agent})[1])["authorization"]
                   for role in ("viewer", "team")}
        for heading, address, headers in (("Masters", self.admin.master, secrets), ("Agents", self.admin.agent, secrets | tickets)):
            connections = {role: self.enterContext(self.admin.connect(address)) for role in headers}
            for path, (_, allowed) in routes_in(heading).items():
                answers = {role: ask(connections[role], path.replace("*", "x"), header) for role, header in headers.items()}
                passed = {role for role, (status, text) in answers.items()
                          if (status != 401 or (heading, path) == ("Agents", "/api/v1/executor")) and GATE not in text}
                self.assertEqual(passed, set(headers) if allowed == {"anyone"} else allowed & set(headers), f"{heading} {path}")

    def test_an_agent_takes_no_secret_of_a_person_and_a_master_no_ticket_of_an_agent(self) -> None:
        self.assertEqual(self.admin.ask(self.admin.agent, "/state")[0], 401)
        ticket = json.loads(self.admin.ask(self.admin.master, "/accounts/ticket", {"agent": self.admin.agent})[1])["authorization"]
        self.assertEqual([self.admin.ask(to, "/state", authorization=ticket)[0] for to in (self.admin.agent, self.admin.master)],
                         [200, 401])
        self.assertEqual(self.admin.ask(self.admin.master, "/accounts/ticket", {"agent": "masters"})[0], 400)

    def test_each_command_has_a_row(self) -> None:
        sections = Path("docs/reference/commands.md").read_text(encoding="utf-8").split("\n## meseta ")[1:]
        names = {section.split("\n")[0] for section in sections if "(#connection-flags)" in section}
        tried = {max((name for name in names if f"{line} ".startswith(f"{name} ")), key=len) for line in COMMANDS}
        self.assertEqual(names - tried, UNTRIED)

    def test_each_command_works_only_for_its_roles(self) -> None:
        team = self.people["team"]
        file = team.home / team.file({"services": [service(), service("db", data={"path": "d", "size": "1MB"})]})
        team.run("up", file)
        self.assertIn('namespace="shop"', self.people["metrics"].ask(self.admin.master, "/metrics")[1])
        for line in ("quota set quoted --limit cpus:1", "reserve first --role kept --resources disk:9",
                     "volumes create old --role kept --size 1MB --agent first", "maintenance schedule spare --start 2040-01-01T00:00:00Z"):
            self.admin.run(*line.split())
        for line, roles in COMMANDS.items():
            for role, person in self.people.items():
                with self.subTest(line, role=role):
                    ran = person.attempt(*shlex.split(line.format(file=file, agent=self.admin.agent)))
                    if role in roles.split():
                        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
                    else:
                        self.assertNotEqual(ran.returncode, 0, ran.stdout)
                        self.assertRegex(ran.stderr, "(?i)not authorized|may not|unknown namespace|another team|another principal")


@needs_containers
class Revocation(unittest.TestCase):
    def setUp(self) -> None:
        self.admin = Host(self.addCleanup, "first")
        self.token, = self.admin.init()

    def test_it_ends_the_streams_and_sessions_of_that_login_alone(self) -> None:
        ann = self.admin.person(self.addCleanup, "ann", "--deploy", "shop", "--roles", "batch", "--users", "nobody")
        at_home = Person(self.addCleanup)
        at_home.run("login", self.admin.run("account", "token", "ann"))
        ann.run("up", ann.file({"services": [service()]}))
        framework = Framework("127.0.0.1", self.admin.port, ann.credential(), ann.tls(), role="batch", user="nobody")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        session = self.enterContext(ann.popen("exec", "web", "--", "sh", "-c", "echo in; exec sleep 600"))
        self.addCleanup(session.kill)
        assert session.stdout
        self.assertEqual(session.stdout.readline(), "in\n")
        readers = [self.enterContext(ann.popen(*words)) for words in (["events"], ["logs", "web", "-f"])]
        for reader in readers:
            self.addCleanup(reader.kill)
            self.assertTrue(reader.stdout and reader.stdout.readline())
        self.admin.run("account", "revoke", json.loads(self.admin.run("account", "--json"))["accounts"][1]["logins"][0]["id"])
        self.assertEqual([one.wait(30) != 0 for one in (session, *readers)], [True] * 3)
        wait_until(lambda: [one["connected"] for one in json.loads(self.admin.run("frameworks", "--json"))["frameworks"]] == [True])
        framework.disconnect()
        with self.assertRaisesRegex(Refused, "401"):
            framework.subscribe()
        self.assertIn("hello from web", at_home.run("logs", "web"))
        self.assertRegex(self.admin.log("master"), r"accounts_changed call=/accounts/revoke .* principal=admin")
        self.admin.run("account", "remove", "ann")
        self.admin.run("restart", "web")  # A namespace outlasts its accounts.

    def test_a_team_moves_its_data_between_machines(self) -> None:
        ann = self.admin.person(self.addCleanup, "ann", "--deploy", "shop", "--users", "nobody")
        command = "echo >> d/log; echo start $(wc -l < d/log); exec sleep 600"
        ann.run("up", ann.file({"services": [service("db", command=command, data={"path": "d", "size": "1MB"})]}))
        Host(self.addCleanup, "second").start("join", self.token)
        ann.run("data", "move", "db", "--to", "second")
        self.assertRegex(ann.run("data", "list"), r"used +1MB +second")
        self.assertIn("start 2", ann.run("logs", "db"))

    def test_an_agent_cannot_take_the_id_of_another_and_ends_with_its_secret(self) -> None:
        second, thief = Host(self.addCleanup, "second"), Host(self.addCleanup, "thief")
        for host in (second, thief):
            host.start("join", self.token)
            host.stop()
        shutil.rmtree(thief.folder / "agent/work")
        shutil.copytree(second.folder / "agent/work", thief.folder / "agent/work", symlinks=True)
        thief.begin("join")
        wait_until(lambda: re.search("machine_refused .*belongs to the machine second", self.admin.log("master")))
        second.start("join")
        wait_until(lambda: self.admin.active_agents() == ["first", "second"])
        self.admin.run("machine", "remove", "second")
        wait_until(lambda: self.admin.active_agents() == ["first"])
        wait_until(lambda: "agent_shut_down" in second.log("agent"))
        second.stop()
        second.begin("join")
        wait_until(lambda: "This machine was removed" in second.log("agent"))


if __name__ == "__main__":
    unittest.main()
