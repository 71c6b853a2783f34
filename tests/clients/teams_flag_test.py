"""A cluster that was set up by hand: --teams keeps its teams apart, and it moves to accounts while its tasks run."""

import json
import pathlib
import re
import unittest

from cluster import Daemon, meseta, started
from framework import Framework
from joined import JoinedCase, Person, service
from rights import needs_containers
from waiting import wait_until

TEAMS = pathlib.Path("docs/reference/accounts.md").read_text(encoding="utf-8").split("```json\n")[1].split("```")[0]
PRINCIPALS = ("ann", "bob", "ops")
CREDENTIALS = json.dumps({"credentials": [{"principal": name, "secret": f"of {name}"} for name in PRINCIPALS]})
HTTP = ("--authenticate-http-readonly", "--authenticate-http-readwrite")


@needs_containers
class ByHand(JoinedCase):
    def setUp(self) -> None:
        self.ann, self.bob, self.ops = people = [Person(self.addCleanup) for _ in PRINCIPALS]
        self.master = started(self, Daemon("master", "--credentials", CREDENTIALS, "--teams", TEAMS, *HTTP, "--authenticate-frameworks",
                                           "--authenticate-agents", "--hostname", "127.0.0.1"))
        for name, person in zip(PRINCIPALS, people):
            credential = person.home / person.file({"principal": name, "secret": f"of {name}"}, "credential")
            credential.chmod(0o600)
            person.variables |= {"MESETA_MASTER": f"127.0.0.1:{self.master.port}", "MESETA_CREDENTIAL": str(credential)}
        self.agent = self.agent_of(self.ops, "node-1")
        self.addCleanup(meseta, "agent", "--recover", "cleanup", "--work-dir", self.agent.folder.name)
        self.addCleanup(self.agent.process.kill)
        self.ann.file("sesame", "password")
        self.web = service(user="nobody", role="shop", secrets={"PASSWORD": "password"}, data={"path": "d", "size": "1MB"},
                           command="grep NoNewPrivs /proc/self/status; echo $PASSWORD; exec sleep 600")
        self.ann.run("up", self.ann.file({"services": [self.web]}), "-n", "shop")

    def agent_of(self, person: Person, name: str, **more: object) -> Daemon:
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", "--hostname", name, "--teams", TEAMS, *HTTP,
                                     "--credential", person.variables["MESETA_CREDENTIAL"], "--http-credentials", CREDENTIALS,
                                     "--authenticate-http-executors", "--registration-backoff-factor", "10ms", "--log-level", "warning",
                                     **more))
        pathlib.Path(agent.folder.name).chmod(0o755)
        return agent

    def test_a_team_has_its_own_tasks_and_nothing_else(self) -> None:
        self.assertIn("NoNewPrivs:\t1", self.ann.run("logs", "web", "-n", "shop"))
        self.assertEqual(self.ann.run("exec", "web", "-n", "shop", "--", "id", "-un"), "nobody")
        self.assertIn("another team", self.bob.refusal("logs", "web.1", "--framework", "shop"))
        self.assertIn("another team", self.bob.refusal("exec", "web.1", "--framework", "shop", "--", "true"))
        for why, space, more in (("host_paths in --teams", "blog", {"image": "box", "volumes": ["/:/x"]}),
                                 ("only as www-data", "blog", {"user": "nobody"}),
                                 ("the role 'shop'", "blog", {"role": "shop"}), ("payroll", "payroll", {}), ("shop", "shop", {})):
            file = self.bob.file({"services": [service(**{"user": "www-data", **more})]})
            self.assertIn(why, self.bob.refusal("up", file, "-n", space, "--pull", "missing"))
        self.assertIn("only as www-data", self.bob.refusal("execute", "--role", "blog", "--command", "true"))
        self.assertIn("NoNewPrivs:\t0", self.ops.run("execute", "--command", "grep NoNewPrivs /proc/self/status"))
        for command in ("drain node-1", "quota set blog --limit cpus:9"):
            self.assertIn("not authorized", self.bob.refusal(*command.split()).lower())
        with (self.bob.home / "log").open("w") as log:
            self.agent_of(self.bob, "node-2", log=log)
        wait_until(lambda: "authorized" in (self.bob.home / "log").read_text(encoding="utf-8").lower())
        self.assertNotIn("node-2", self.ops.run("agents"))

    def test_it_moves_to_accounts_and_no_task_ends(self) -> None:
        self.ops.run("up", self.ops.file({"services": [service("tool")]}), "-n", "tools")
        night = {"name": "night", "command": "echo the cause; exit 1", "user": "nobody", "role": "shop", "retries": 0}
        self.ann.attempt("up", self.ann.file({"services": [self.web], "jobs": [night]}), "-n", "shop")
        first, node = self.host("first"), self.host("node-1")
        self.master.stop()
        first.run("registry", "backup", self.master.folder.name, "old.backup")
        token, = first.init("--no-agent", "--from", "old.backup", "--secrets-key", f"{self.master.folder.name}/secrets.key")
        ann = first.person(self.addCleanup, "ann", "--deploy", "shop", "--users", "nobody")
        first.run("account", "add", "ops", "--admin")
        self.agent.stop()
        node.agent_settings(work_dir=self.agent.folder.name)
        node.flags[-1] = str(self.agent.port - 1)
        node.start("join", token)
        wait_until(lambda: len(re.findall(r"ready +1 +1/1\s*$", first.run("ps", "-n", "shop") + "\n" + first.run("ps", "-n", "tools"),
                                          re.MULTILINE)) == 2)
        self.assertEqual([(one["id"], one["state"])
                          for one in sorted(json.loads(first.run("tasks", "--json"))["tasks"], key=lambda one: one["id"])],
                         [("tool.1", "TASK_RUNNING"), ("web.1", "TASK_RUNNING")])
        ann.run("restart", "web")
        self.assertRegex(ann.run("logs", "web"), r"web\.\d\d+ \| sesame")
        self.assertRegex(ann.run("logs", "night", "--since", "1h", "-t"), r"night\.\d+ \| 20\S+Z the cause")


@needs_containers
class WithoutCredentials(JoinedCase):
    def test_a_namespace_without_an_owner_moves_to_accounts(self) -> None:
        master, first = started(self, Daemon("master")), self.host("first")
        first.run("up", first.file({"services": [service(instances=0)]}), "-n", "shop", "--master", f"127.0.0.1:{master.port}")
        first.run("registry", "backup", master.folder.name, "old.backup")
        first.init("--from", "old.backup")
        ann = first.person(self.addCleanup, "ann", "--deploy", "shop", "--users", "nobody")
        wait_until(lambda: "held" not in first.run("ps", "-n", "shop"))
        self.assertIn("1/1 healthy", first.run("scale", "web=1", "-n", "shop"))
        self.assertIn("only as nobody", ann.refusal("scale", "web=2"))


class Flag(unittest.TestCase):
    def test_the_streams_and_agents_of_a_removed_principal_end_but_not_those_of_one_with_a_new_secret(self) -> None:
        admin = Person(self.addCleanup)
        file = admin.home / admin.file(CREDENTIALS, "credentials")
        file.chmod(0o600)
        master = started(self, Daemon("master", "--credentials", str(file), "--teams", "{}", "--authenticate-agents"))
        for name in ("ann", "bob"):
            credential = json.dumps({"principal": name, "secret": f"of {name}"})
            started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--hostname", name, "--credential", credential,
                                 "--registration-backoff-factor", "10ms"))
            framework = Framework("127.0.0.1", master.port, (name, f"of {name}"), name=name, failover_timeout=600)
            framework.subscribe()
            self.addCleanup(framework.disconnect)

        def connected() -> list[str]:
            state = master.page("/state")
            return sorted(one.get("name", one["hostname"]) for one in state["frameworks"] + state["slaves"] if one["active"])

        wait_until(lambda: connected() == ["ann", "ann", "bob", "bob"])
        admin.file({"credentials": [{"principal": "ann", "secret": "new"}]}, "credentials")
        wait_until(lambda: connected() == ["ann", "ann"])

    def test_what_would_keep_nobody_apart_is_refused(self) -> None:
        for teams, why in ((TEAMS, "add --authenticate-http-readonly"), ("[]", "expected JSON"),
                           ('{"a": {"user": []}}', "'user': expected namespaces"),
                           ('{"a": {"users": "x"}}', "users: expected a list"), ('{"a": {"host_paths": ["x"]}}', "host_paths: 'x'"),
                           ('{"a": {}, "a": {}}', "twice")):
            self.assertIn(why, meseta("master", "--teams", teams, "--work-dir", "/dev/null/x").stderr)

    def test_a_master_with_credentials_warns_unless_it_has_the_flag(self) -> None:
        home = Person(self.addCleanup).home
        for flags, warns in (((), False), (("--credentials", CREDENTIALS), True), (("--credentials", CREDENTIALS, "--teams", "{}"), False)):
            with (home / "log").open("w") as log:
                Daemon("master", "--log-level", "warning", *flags, log=log).close()
            self.assertEqual("teams_not_apart" in (home / "log").read_text(encoding="utf-8"), warns, flags)


if __name__ == "__main__":
    unittest.main()
