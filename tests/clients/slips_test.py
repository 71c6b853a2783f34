#!/usr/bin/env python3
"""A slip destroys nothing: an empty name, a wildcard, a name that matches several, or a forgotten one."""

import unittest

from cluster import MESETA, Cluster, Daemon, launched, started
from service_case import QUICK_MASTER, ServiceCase, service
from terminal_run import at_a_terminal

DESTRUCTIVE = ("down", "restart", "rollback", "scale", "kill", "teardown", "drain", "deactivate", "maintenance down", "maintenance cancel",
               "quota remove", "unreserve --role web", "acls set", "rate-limits set", "weights set")


class Slips(ServiceCase):
    def setUp(self) -> None:
        super().setUp()
        self.cluster = started(self, Cluster(*QUICK_MASTER))
        self.masters = f"127.0.0.1:{self.cluster.port}"
        self.scheduler()
        self.up(service())

    def running(self) -> list[str]:
        return [task["id"] for task in self.cluster.page("/tasks")["tasks"] if task["state"] == "TASK_RUNNING"]

    def test_an_empty_name_and_a_wildcard_are_errors(self) -> None:
        for command in DESTRUCTIVE:
            self.assertIn("is empty", self.meseta(*command.split(), "", status=2), command)
            for name in ("*", "web*", ",", " "):
                self.meseta(*command.split(), name, status=2)
        for line in (("down", "--state-dir"), ("down", "--framework"), ("kill", "web.1", "--framework")):
            self.assertIn(f"{line[-1]} is empty", self.meseta(*line, "", status=2))
        self.assertEqual(self.running(), ["web.1"])

    def test_other_empty_values_and_wildcards(self) -> None:
        for line in (("scale", "web="), ("scale", "=0"), ("scale", "web=2,web=0"), ("down", "web,"), ("whitelist", "set", "node*"),
                     ("kill", "web.1", "--master", ""), ("kill", "web.1", "--config", ""), ("kill", "web.1", "--framework", "*"),
                     ("acls", "set", "/dev/null"), ("rate-limits", "set", "/dev/null")):
            with self.subTest(line):
                self.meseta(*line, status=2)
        self.assertEqual(self.running(), ["web.1"])

    def use_default_folder(self) -> None:
        (self.folder / "meseta").mkdir()
        (self.folder / "meseta/services").symlink_to(self.folder / "state")
        self.addCleanup(setattr, self, "variables", self.variables)
        self.variables = {"XDG_STATE_HOME": str(self.folder)}

    def test_an_empty_variable_does_not_mean_the_default(self) -> None:
        self.use_default_folder()
        self.variables["MESETA_STATE_DIR"] = ""
        for line in ("down", "down web", "scale web=0", "restart web", "rollback web"):
            self.assertIn("MESETA_STATE_DIR is empty", self.meseta(*line.split(), status=2))
        self.assertIn("warning: MESETA_STATE_DIR is empty", self.up(service()))
        self.assertEqual(self.tasks(), ["web.1"])
        self.meseta("scale", "web=1", "--state-dir", str(self.folder / "state"))
        self.variables["MESETA_MASTER"] = ""
        for command in DESTRUCTIVE[4:]:  # Without its credential, no command gets as far as the default master.
            told = self.meseta(*command.split(), "web.1", "--credential", str(self.folder / "missing"), status=2)
            self.assertIn("MESETA_MASTER is empty", told, command)
        self.meseta("kill", "web.1", "--master", self.masters)

    def test_another_address_of_the_master_is_only_worth_a_warning(self) -> None:
        self.use_default_folder()
        alias = self.masters.replace("127.0.0.1", "localhost")
        self.variables["MESETA_MASTER"] = f"{alias},{self.masters}"
        self.assertNotIn("warning", self.meseta("scale", "web=1"))
        self.variables["MESETA_MASTER"] = alias
        self.assertIn(f"use the master {self.masters}, but MESETA_MASTER is {alias}", self.meseta("scale", "web=2"))
        self.assertEqual(self.tasks(), ["web.1", "web.2"])

    def test_mark_gone_does_not_choose_among_agents(self) -> None:
        twins = [started(self, Daemon("agent", "--master", self.masters, "--hostname", "twin")) for _ in range(2)]
        self.until(lambda: self.meseta("agents").count("twin") == 2)
        twins[0].process.kill()
        self.until(lambda: "disconnected" in self.meseta("agents"))
        self.assertIn("2 agents have the hostname", self.meseta("drain", "twin", "--mark-gone", status=2))

    def test_an_argument_of_a_program_can_be_empty(self) -> None:
        self.assertEqual(self.meseta("exec", "web.1", "--", "echo", "", "a"), " a\n")

    def test_kill_does_not_choose_among_frameworks(self) -> None:
        other = launched(self, self.cluster, "web.1", "trap 'sleep 1; exit' TERM; sleep 600 & wait")
        self.assertIn("--framework", self.meseta("kill", "web.1", status=2))
        self.assertEqual(self.running(), ["web.1"] * 2)
        self.meseta("kill", "web.1", "--framework", other)
        # Until its end the task can be killed again, so it still counts.
        self.until(lambda: [task["state"] for task in self.cluster.page("/tasks")["tasks"] if task["framework_id"] == other]
                   == ["TASK_KILLED"])
        self.assertEqual(self.running(), ["web.1"])
        self.meseta("kill", "web.1")
        self.until(lambda: self.running() == ["web.2"])

    def test_down_without_a_name_asks_at_a_terminal(self) -> None:
        for typed in (b"\n", b"no\n", b"\x04"):
            status, shown = at_a_terminal(typed, [MESETA, "down"], self.environment())
            self.assertIn(f"Remove all services and jobs (1) of the cluster at {self.masters}? [y/N]", shown)
            self.assertEqual((status, self.running()), (2, ["web.1"]))
        for typed, arguments in ((b"Y\n", ()), (b"", ("--yes",)), (b"", ("web",))):
            self.up(service())
            self.assertEqual((at_a_terminal(typed, [MESETA, "down", *arguments], self.environment())[0], self.running()), (0, []))


if __name__ == "__main__":
    unittest.main()
