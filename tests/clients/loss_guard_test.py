#!/usr/bin/env python3
"""Each command that can end data lists them and asks, and data on a removed machine come back in the way that Meseta prints.

tests/cli/linux/cluster/loss_test.cpp has the rules of the guard.
"""

import re
import unittest
from pathlib import Path

from cluster import meseta, program_for_all
from joined import Host, JoinedCase, service
from namespace_case import NamespaceCase
from service_case import service as plain_service
from terminal_run import at_a_terminal
from waiting import wait_until

COUNTER = 'echo >> "$DATA_DIR/starts"; exec sleep 600'
DATA = {"path": "rows", "size": "5MB"}


def guarded_commands() -> set[str]:
    """tests/cli/linux/command_effects_test.cpp checks that exactly the commands that can end data have --yes."""
    names = re.findall(r"(?m)^## meseta (.*)", Path("docs/reference/commands.md").read_text(encoding="utf-8"))
    return {name for name in names if "\n  -y, --yes" in meseta("help", *name.split(), "--all").stdout}


class WithAccounts(JoinedCase):
    def deploy_database(self, host: Host) -> None:
        host.run("up", host.file({"namespace": "shop", "services": [service("db", command=COUNTER, data=DATA)]}))

    def starts(self, host: Host) -> list[int]:
        return [len(file.read_text()) for file in host.agent_work.glob("volumes/**/starts")]

    def test_each_guarded_command_lists_its_loss_and_takes_no_for_an_answer(self) -> None:
        host = self.host("first")
        host.init()
        self.deploy_database(host)
        host.run("volumes", "create", "spare", "--role", "lab", "--size", "1MB")
        backup, other = host.home / "backup", host.home / "other"
        host.run("registry", "backup", host.folder / "master/work", backup)
        for folder in (other, host.home / "source"):
            host.run("registry", "restore", backup, folder)
        renamed = host.home / host.file({"namespace": "shop", "services": [service("store", command=COUNTER, data=DATA)]}, "renamed.yaml")
        host.run("account", "add", "ann", "--deploy", "blog", "--private-network")
        volume = "shop/db: volume 0 on first (5MB)"
        tried = {"data delete": ("db -n shop", volume), "data forget": ("db -n shop", volume),
                 "volumes destroy": ("spare", "the volume spare on first"), "down": ("-n shop", "db, whose data is kept"),
                 "teardown": ("shop", "shop/db, whose data is kept"), "drain": ("first --mark-gone", volume),
                 "machine remove": ("first", volume), "leave": (f"--dir {host.folder} --force --delete-data", volume),
                 "registry restore": (f"{backup} {other} --replace", "(1 agent, 1 framework)"),
                 "registry copy": (f"{host.home}/source {other} --replace", "(1 agent, 1 framework)"), "up": (str(renamed), "db"),
                 "account add": ("ann --deploy blog", "--private-network")}
        self.assertEqual(set(tried), guarded_commands())
        for command, (arguments, listed) in tried.items():
            with self.subTest(command):
                status, shown = at_a_terminal(b"n\n", [program_for_all(), *command.split(), *arguments.split()], host.variables)
                self.assertRegex(shown, rf"(?s){re.escape(listed)}.*\[y/N\] .*nothing was changed")
                self.assertEqual(status, 2)
        self.assertRegex(host.refusal("leave", "--dir", host.folder, "--delete-data"),
                         r"(?s)shop/db.*the cluster's registry.*add --force or --yes")
        for line in ("down db", "scale db=0", "data delete db --yes", "data forget db --yes"):
            self.assertIn("add --namespace shop", host.refusal(*line.split()), line)
        self.assertRegex(host.run("ps"), r"DETAIL\nshop +db +ready +1 +1/1\s*\n\n")
        self.assertEqual(self.starts(host), [1])

    def test_data_on_a_removed_machine_come_back_when_it_joins_again(self) -> None:
        first, second = self.host("first"), self.host("second")
        second.start("join", first.init("--no-agent")[0])
        self.deploy_database(first)
        removal = first.attempt("machine", "remove", "second")
        self.assertEqual(removal.returncode, 0)
        self.assertRegex(removal.stderr, r"(?s)shop/db: volume 0 on second.*`meseta leave --force`.*`meseta join`")
        for command in ("ps", "data list", "doctor"):
            ran = first.attempt(*command.split())
            self.assertRegex(ran.stdout + ran.stderr, r"volume 0 of db is on second, whose agent was removed.*`meseta leave --force`"
                                                      r".*`meseta join`.*`meseta data forget db --index 0 -n shop`", command)
        second.run("leave", "--force", "--dir", second.folder)
        second.stop()
        second.start("join", first.run("machine", "token"))
        self.assertNotIn("removed", first.attempt("ps").stderr)
        wait_until(lambda: self.starts(second) == [2])


class WithoutAccounts(NamespaceCase):
    def test_data_on_an_agent_that_is_gone_come_back_after_a_cleanup(self) -> None:
        self.start_masters()
        agent = self.agent("--hostname", "one")
        self.up(plain_service("db", COUNTER, data=DATA))
        said = self.meseta("drain", "one", "--mark-gone")
        self.assertRegex(said, r"(?s)shop/db: volume 0 on one.*`meseta agent --recover cleanup`")
        self.assertNotIn("move", said)
        self.assertRegex(self.meseta("down", "db"), "`meseta data delete db -n shop`")
        self.assertRegex(self.meseta("ps"), r"(?s)whose agent was removed.*--recover cleanup.*db +down .*`meseta data delete db -n shop`")
        agent.stop()
        self.assertEqual(meseta("agent", "--recover", "cleanup", "--work-dir", agent.folder.name).returncode, 0)
        agent.start()
        self.until(lambda: "removed" not in self.meseta("ps"))
        self.up(plain_service("db", COUNTER, data=DATA))
        self.assertEqual([file.read_text() for file in Path(agent.folder.name).glob("volumes/**/starts")], ["\n\n"])


if __name__ == "__main__":
    unittest.main()
