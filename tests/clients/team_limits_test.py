"""What keeps one team of a real cluster from taking more than its share, or the names and sandboxes of others."""

import json
import re
import shlex
import unittest

from framework import Framework
from joined import JoinedCase, Person, service
from releases import Has, Release, for_each_release
from rights import needs_containers
from waiting import wait_until


@needs_containers
class Teams(JoinedCase):
    def setUp(self) -> None:
        self.admin = self.host("first")
        self.admin.init()
        self.ann = self.admin.person(self.addCleanup, "ann", "--deploy", "shop", "--users", "nobody")

    def bob(self) -> Person:
        return self.admin.person(self.addCleanup, "bob", "--deploy", "blog", "--users", "daemon")

    def instances(self) -> int:
        return len(json.loads(self.ann.attempt("ps", "--json").stdout)["services"][0]["instances"])

    def test_a_limit_holds_without_a_role_and_each_answer_names_it(self) -> None:
        self.admin.run("account", "limit", "ann", "--resources", "cpus:0.25")
        self.admin.run("account", "limit", "ann", "--resources", "mem:500")
        self.admin.run("account", "add", "ann", "--deploy", "shop", "--users", "nobody", "--ports", "81")
        file = self.ann.file({"services": [service(instances=4)]})
        self.assertRegex(self.ann.refusal("up", file, "--dry-run"), r"Fits: no\n.*the team ann is limited to cpus:0.25\n")
        self.assertNotIn("lacks cpus", self.ann.refusal("up", file, "--wait", "3s"))
        for command in ("ps", "why web"):
            wait_until(lambda: re.search("limit.*ann|ann.*limit", self.ann.attempt(*command.split()).stdout))  # noqa: B023
        self.assertEqual(self.instances(), 2)
        with self.ann.popen("execute", "--user", "nobody", "--command", "true") as waiting:
            assert waiting.stderr
            said = next(line for line in waiting.stderr if "waiting" in line)
            waiting.terminate()
        self.assertRegex(said, "waiting .* team 'ann' uses 0.2 of its limit cpus:0.25")
        self.admin.run("account", "limit", "ann", "--resources", "cpus:0.1")
        self.admin.stop()
        self.admin.start("init")
        self.assertIn("cpus:0.1;mem:500", self.admin.run("account"))
        self.assertEqual(self.instances(), 2)
        self.admin.run("account", "limit", "ann", "--resources", "none")
        wait_until(lambda: self.instances() == 4)

    def test_a_volume_does_not_grow_above_the_limit(self) -> None:
        self.admin.run("account", "limit", "ann", "--resources", "disk:50")
        file = self.ann.file({"services": [service("db", data={"path": "d", "size": "40MB"})]})
        self.ann.run("up", file)
        for flags in (["--dry-run"], []):
            self.assertIn("the team ann leaves only 10 MB", self.ann.refusal("up", file, "--set", "services.db.data.size=60MB", *flags))
        self.assertNotIn("not grown", self.ann.run("up", file, "--set", "services.db.data.size=50MB"))
        archive = self.ann.home / "db.tar"
        self.ann.run("data", "export", "db", "--file", archive)
        self.assertRegex(self.ann.refusal("data", "import", "db", "--file", archive),
                         "no capacity for a copy: the team ann is limited to disk")

    def test_the_advised_command_adds_a_grant_and_keeps_the_others(self) -> None:
        self.admin.run("account", "add", "ann", "--deploy", "shop", "--ports", "81", "--networks", "back")
        file = self.ann.file({"services": [service(user="nobody")]})
        advised, = re.findall(r"`meseta (account add .*?)`", self.ann.refusal("up", file))
        self.assertNotIn("no longer has", self.admin.attempt(*shlex.split(advised)).stderr)
        self.ann.run("up", file)
        with_less = self.admin.attempt("account", "add", "ann", "--deploy", "shop", "--users", "nobody")
        self.assertRegex(with_less.stderr, "no longer has .*back.*81")

    def test_a_team_in_the_private_network_has_no_other_way_to_the_machine(self) -> None:
        self.admin.run("account", "add", "ann", "--deploy", "shop", "--users", "nobody", "--private-network")
        self.assertIn("private network", self.ann.refusal("up", self.ann.file({"services": [service()]})))
        self.assertIn("private network", self.ann.refusal("execute", "--role", "shop", "--command", "true"))

    def test_a_task_cannot_open_another_sandbox_of_its_user(self) -> None:
        self.admin.run("up", self.admin.file({"services": [service("db", user="nobody")]}), "-n", "tools")
        self.ann.run("up", self.ann.file({"services": [service()]}))
        other = self.admin.run("exec", "db", "-n", "tools", "--", "pwd")
        self.assertIn("hello from web", self.ann.run("exec", "web", "--", "cat", "stdout"))
        self.assertIn("No such file", self.ann.refusal("exec", "web", "--", "cat", f"{other}/stdout"))

    def test_a_framework_of_another_team_takes_no_name(self) -> None:
        bob = self.bob()
        framework = Framework("127.0.0.1", self.admin.port, self.ann.credential(), self.ann.tls(), name="blog", role="shop", user="nobody")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "web.1", "echo of ann; exec sleep 600", refuse_seconds=600)
        framework.state_of("web.1", "TASK_RUNNING")
        framework.call("SUPPRESS")
        bob.run("up", bob.file({"services": [service()]}))
        self.assertEqual(bob.run("logs", "web.1", "--framework", "blog"), "hello from web")
        self.assertEqual(self.ann.run("logs", "web.1", "--framework", "blog"), "of ann")
        for person, role in ((self.ann, "shop"), (bob, "*")):
            tasks = json.loads(person.ask(self.admin.master, "/tasks?task_id=web.1")[1])["tasks"]
            self.assertEqual([one["role"] for one in tasks], [role])

    @for_each_release(Has.MACHINES)
    def test_the_commands_work_with_a_teams_login(self, release: Release) -> None:
        bob = self.bob()
        more = {"health": {"command": "true"}, "data": {"path": "d", "size": "1MB"}}
        for person in (self.ann, bob):
            person.run("up", person.file({"services": [service(**more)]}))
        self.ann.program = release.program
        for line in ("state", "agents", "frameworks", "tasks", "tasks --all", "roles", "reservations", "volumes", "quota", "top --once",
                     "ps", "why --role blog", "scenario from", "logs web.1", "exec web.1 -- true", "up app.yaml --dry-run", "kill web.1"):
            self.ann.run(*line.split())


if __name__ == "__main__":
    unittest.main()
