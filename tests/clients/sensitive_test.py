"""Values from env files reach their tasks and checks, and no disk of a master or an agent."""

import json
import secrets
import unittest

from cluster import Daemon
from compose_case import ComposeCase
from rights import needs_containers
from stored_files import stored_files


@needs_containers
class ValuesOfEnvFiles(ComposeCase):
    def setUp(self) -> None:
        super().setUp()
        self.prepare_images()
        self.words = {name: secrets.token_hex(8) for name in ("VARIABLE", "COMMAND", "CHECK")}
        self.space = "shop"
        self.file = self.compose("shop", {"db": {
            "environment": {"PASSWORD": "$VARIABLE"}, "command": ["sh", "-c", "echo $COMMAND > /word; exec sleep 600"],
            "healthcheck": {"test": ["CMD", "sh", "-c", "echo $CHECK $$PASSWORD | tee -a /checks; [ ! -e /ill ]"],
                            "interval": "100ms", "retries": 2}}})
        (self.folder / "shop/.env").write_text("".join(f"{name}={word}\n" for name, word in self.words.items()))

    def with_words(self, *daemons: Daemon) -> set[str]:
        """Returns the files of the daemons that have one of the words, apart from those that the task has written."""
        files = stored_files(*(daemon.folder.name for daemon in daemons))
        return {str(path) for path, content in files.items() if path.name not in ("word", "checks")
                and any(word.encode() in content for word in self.words.values())}

    def test_they_outlast_a_restart_of_the_agent_without_being_stored(self) -> None:
        master, = self.start_masters()
        agent = self.add_machine("first")
        self.assertIn("restoring a backup requires the masters' key", self.deploy(self.file))
        self.assertNotIn("backup", self.deploy(self.file))
        self.assertIn("backup_key", [note["kind"] for note in json.loads(self.meseta("doctor", "--json", status=None))["notes"]])
        self.assertEqual(self.with_words(master, agent), set())
        self.assertNotIn(self.words["CHECK"], self.leaders_page("/state"))
        first = self.instances("db")
        agent.stop()
        agent.start()
        self.until(lambda: "again" in self.meseta("exec", "db", "-n", "shop", "--", "sh", "-c", "rm /checks; echo again", status=None))
        self.until(lambda: self.inside("db", "tail -n 1 /checks || true") == f"{self.words['CHECK']} {self.words['VARIABLE']}")
        self.assertEqual(self.inside("db", "echo $PASSWORD $(cat /word)$MESETA_SENSITIVE_COMMAND"),
                         f"{self.words['VARIABLE']} {self.words['COMMAND']}")
        self.assertEqual(self.instances("db"), first)
        self.inside("db", ": > /ill")
        self.until(lambda: "(sensitive command)` exited with status 1: *** ***" in self.meseta("ps", "-n", "shop", "--json", status=None))
        self.assertEqual(self.with_words(master, agent), set())

    def test_a_command_that_cannot_start_is_not_quoted(self) -> None:
        master, = self.start_masters()
        agent = self.add_machine("first")
        said = self.deploy(self.compose("shop", {"db": {"command": "PASSWORD=$COMMAND psql"}}), status=1)
        self.assertIn("***: No such file", said)
        self.assertEqual(self.with_words(master, agent), set())

    def test_they_are_encrypted_in_all_versions_once_all_masters_have_the_key(self) -> None:
        for name in ("key", "other"):
            (self.folder / name).write_text(secrets.token_hex(32))
            (self.folder / name).chmod(0o600)
        leader, = self.start_masters(1, "--standby", "--secrets-key", str(self.folder / "key"))
        self.leader()
        _, standby = self.start_masters(1, "--standby", "--secrets-key", str(self.folder / "other"))
        self.until(lambda: len(self.leader().page("/masters")["masters"]) == 2)
        self.add_machine("first")
        self.assertIn("has a different key for secrets", self.deploy(self.file))
        self.deploy(self.file, "--set", "services.db.environment.A=b")
        self.assertIn(self.words["VARIABLE"].encode(), self.backup(leader, "before"))
        second = self.instances("db")
        standby.stop()
        self.until(lambda: "restoring a backup requires" in self.deploy(self.file, "--set", "services.db.environment.A=b"))
        self.assertNotIn(self.words["VARIABLE"].encode(), self.backup(leader, "after"))
        self.assertEqual(self.instances("db"), second)

    def backup(self, master: Daemon, name: str) -> bytes:
        self.meseta("registry", "backup", master.folder.name, str(self.folder / name))
        return (self.folder / name).read_bytes()


if __name__ == "__main__":
    unittest.main()
