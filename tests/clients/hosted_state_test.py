#!/usr/bin/env python3
"""What a namespace does when its registry or its key is old, damaged or lost."""

import contextlib
import json
import pathlib
import shutil
import sqlite3
import unittest
import unittest.mock
from typing import Any

from hosted_case import SECRET, HostedCase, database
from releases import Has, Release, for_each_release
from service_case import service

TWO = {"services": [{"name": "web", "instances": 2}]}


class OneMaster(HostedCase):
    def setUp(self) -> None:
        super().setUp()
        self.join(self.master())
        self.work = pathlib.Path(self.cluster.folder.name)
        self.backup = self.folder / "backup"

    def sql(self, statement: str, *values: Any) -> list[Any]:
        rows: list[Any] = []

        def run() -> None:
            with contextlib.closing(sqlite3.connect(self.work / "registry.db")) as registry, registry:
                rows.extend(registry.execute(statement, values))
        self.while_stopped(run)
        return rows

    def unknown(self) -> list[str]:
        return [one["task"] for one in self.shown("unknown_instances")] + [one["id"] for one in self.shown("unknown_volumes")]

    def assert_locked(self, words: str) -> None:
        self.assertIn(words, self.shown("problems")[0])
        self.refused(400, "is locked", "/shop/up", self.stack(service()))
        publishing = json.dumps({"private_network": True, "services": [service(publish=["80"])]})
        self.refused(400, "as it may already publish that port", "/blog/up", self.stack(file=publishing))

    def test_secrets_are_nowhere_to_read(self) -> None:
        self.call("/shop/up", self.with_secret())
        self.assertEqual(self.newest_output(), SECRET)
        self.assertEqual((self.work / "secrets.key").stat().st_mode & 0o777, 0o600)
        self.meseta("registry", "backup", str(self.work), str(self.backup))
        self.assertIn(b"services/shop/web", self.backup.read_bytes())
        checkpoints = list(pathlib.Path(self.agent.folder.name).glob("agents/0/checkpoint.db*"))
        self.assertIn(b"TOKEN", b"".join(file.read_bytes() for file in checkpoints))
        for file in (self.backup, self.folder / "log", *self.work.glob("registry*"), *checkpoints):
            self.assertFalse(SECRET.encode() in file.read_bytes(), file)
        for page in ("/services", "/state", "/tasks", "/flags"):
            self.assertNotIn(SECRET, json.dumps(self.cluster.page(page)))

    def test_a_missing_or_wrong_key_destroys_nothing_and_a_key_can_be_replaced(self) -> None:
        self.call("/shop/up", self.with_secret())
        self.call("/plain/up", self.stack(service(instances=0)))
        self.settled()
        key = self.work / "secrets.key"
        old, new = key.read_text(), "n" * 32 + "\n"
        self.while_stopped(key.unlink)
        self.assert_locked("secrets.key: No such file")
        self.while_stopped(lambda: key.write_text(new))
        self.assert_locked("secrets.key contains a different key")
        self.call("/plain/restart", {"services": ["web"]})
        self.while_stopped(lambda: key.write_text(new + old))
        self.while_stopped(lambda: key.write_text(new))
        self.call("/shop/scale", TWO)
        self.assertEqual(self.newest_output(), SECRET)
        self.assertEqual(self.running(), ["web.1", "web.2"])

    def test_a_master_does_not_start_with_a_bad_key(self) -> None:
        key = self.folder / "key"
        command = ("master", "--standby", "--port", "0", "--work-dir", str(self.folder / "work"), "--secrets-key", f"file://{key}")
        self.assertIn(f"--secrets-key: {key}: No such file", self.meseta(*command, status=2))
        key.write_text("short\n")
        key.chmod(0o644)
        self.assertRegex(self.meseta(*command, status=2), "(?s)other users can read the key.*at least 32 random characters")

    def test_a_damaged_entry_locks_its_namespace_and_stays(self) -> None:
        self.call("/shop/up", self.stack(service()))
        self.settled()
        is_journal = "CAST(name AS TEXT) LIKE 'services.journal/%'"
        self.sql(f"UPDATE entry SET value = x'00' WHERE {is_journal}")  # A damaged journal only loses the events.
        entries = self.sql(f"SELECT name, value FROM entry WHERE NOT {is_journal}")
        self.assertEqual(len(entries), 4)
        for name, value in entries:
            for damaged, words in ((value[:-1], "is damaged"), (value.replace(b" 1 ", b" 2 ", 1), "written by a later version")):
                self.sql("UPDATE entry SET value = ? WHERE name = ?", damaged, name)
                self.assert_locked(words)
            self.sql("DELETE FROM entry WHERE name = ?", name)
            self.assert_locked("meseta registry restore")
            self.sql("INSERT INTO entry VALUES(?, ?)", name, value)
        self.call("/shop/scale", TWO)
        self.settled()
        self.assertEqual(self.running(), ["web.1", "web.2"])

        self.sql("UPDATE entry SET value = x'00'")
        self.call("/shop/down", {"all": True})
        self.until(lambda: not self.running())
        self.assertEqual(self.sql("SELECT name FROM entry"), [])

    def test_nothing_but_the_answer_is_left_of_a_namespace(self) -> None:
        self.call("/shop/up", self.stack(service(), service("other")))
        self.call("/shop/up", self.stack(service(command="exec sleep 500")))
        self.settled()
        down = {"all": True, "request_id": "last"}
        answer = self.call("/shop/down", down)
        self.until(lambda: not self.cluster.page("/state")["frameworks"])
        self.assertEqual(self.sql("SELECT CAST(name AS TEXT) FROM entry"), [("services.answer/shop/last",)])
        self.assertEqual(self.call("/shop/down", down), {"lines": answer["lines"]})

    def test_what_a_backup_lacks_is_reported_and_stays(self) -> None:
        self.call("/shop/up", self.stack(service()))
        self.settled()
        self.meseta("registry", "backup", str(self.work), str(self.backup))
        self.call("/shop/up", self.stack(database()))
        self.assertEqual(self.newest_output("db"), "1")
        self.agent.stop()
        self.while_stopped(lambda: self.meseta("registry", "restore", str(self.backup), str(self.work), "--replace", "--resume"))
        self.call("/shop/scale", TWO)
        self.agent.start()
        self.until(lambda: self.unknown() == ["db.2", "shop.db.0"])
        kept, added = (one["task"] for one in self.settled()["instances"])
        self.assertEqual(self.running(), ["db.2", kept, added])
        self.assertGreater(int(added.split(".")[1]), 1_000_000)
        self.assertIn("`meseta down db.2 -n shop`", self.meseta("down", "--yes", "--namespace", "shop"))
        self.until(lambda: not self.shown("services"))
        self.restart_master()
        self.until(lambda: self.unknown() == ["db.2", "shop.db.0"])
        self.assertEqual(self.running(), ["db.2"])

    def test_a_lost_registry_ends_nothing_and_the_data_are_used_again(self) -> None:
        self.call("/shop/up", self.stack(database()))
        self.assertEqual(self.newest_output("db"), "1")
        self.cluster.command += ["--cluster-id", self.shown("framework_id")[:8]]
        self.while_stopped(lambda: shutil.rmtree(self.work))
        self.until(lambda: self.unknown() == ["db.1", "shop.db.0"])
        self.assertIn("has lost its services", self.shown("problems")[0])
        self.assertEqual(self.running(), ["db.1"])
        self.call("/shop/down", {"services": ["db.1"]})
        self.until(lambda: "only its volumes are left" in str(self.shown("problems")))
        self.call("/shop/up", self.stack(database()))
        self.assertEqual(self.newest_output("db"), "2")
        self.assertEqual(self.unknown(), [])

    def timeouts(self) -> list[int]:
        """Returns the failover timeouts of the frameworks, in days."""
        return [one["failover_timeout"] // 86400 for one in self.cluster.page("/frameworks")["frameworks"]]

    def restore(self) -> None:
        self.meseta("registry", "restore", str(self.backup), str(self.work), "--replace")

    def test_the_instances_of_a_forgotten_handover_are_reported_and_stay(self) -> None:
        self.scheduler()
        self.up({**database(), "role": "rows"})
        self.assertEqual(self.output("db"), ["1"])
        self.meseta("registry", "backup", str(self.work), str(self.backup))
        self.meseta("handover", "--namespace", "shop", "--wait", "200s")
        self.assertNotIn("(folder)", self.meseta("ps", "--master", self.masters))
        framework = self.shown("framework_id")
        self.cluster.command += ["--cluster-id", framework[:8]]
        for forget in (self.restore, lambda: shutil.rmtree(self.work), lambda: None):
            self.while_stopped(forget)
            self.until(lambda: "db.1, but no scheduler; they keep running" in self.meseta("ps", "--master", self.masters))
            self.assertIn(f"`meseta teardown {framework}`", self.meseta("ps"))
            self.assertEqual((self.timeouts(), self.running()), ([3650], ["db.1"]))
        self.meseta("teardown", framework)
        self.until(lambda: self.shown("unknown_volumes", "services") and not self.running())
        self.call("/services/up", self.stack({**database(), "role": "rows"}))
        self.until(lambda: self.settled("/services/db") and self.meseta("logs", "db", "-n", "services").endswith(" | 2\n"))

    def test_a_folder_keeps_its_timeout(self) -> None:
        scheduler = self.scheduler()
        self.up(service())
        scheduler.kill()
        scheduler.wait()
        self.restart_master()
        self.until(lambda: "killed after 7 days" in self.meseta("ps", "-n", "shop"))
        self.meseta("registry", "backup", str(self.work), str(self.backup))
        self.while_stopped(self.restore)
        self.until(lambda: self.timeouts() == [3650] and self.cluster.page("/tasks")["tasks"])
        self.scheduler()
        self.until(lambda: self.timeouts() == [7])
        self.assertEqual(self.running(), ["web.1"])

    def test_nothing_is_answered_or_launched_before_it_is_stored(self) -> None:
        self.call("/shop/up", self.stack(service()))
        self.settled()
        self.sql("CREATE TRIGGER broken BEFORE INSERT ON entry WHEN instr(new.name, CAST('once' AS BLOB)) AND NOT EXISTS "
                 "(SELECT 1 FROM record WHERE instr(bytes, CAST('repair' AS BLOB))) BEGIN SELECT RAISE(ABORT, 'broken disk'); END")
        restart = {"services": ["web"], "request_id": "once"}
        self.refused(503, "the registry cannot be written", "/shop/restart", restart)
        self.assertIn("broken disk", self.shown("problems")[0])
        self.assertEqual((self.shown("services")[0]["version"], self.running()), (1, ["web.1"]))
        repair = self.cluster.framework(name="repair")
        repair.subscribe()
        repair.next("SUBSCRIBED")
        repair.disconnect()
        self.until(lambda: not self.shown("problems"))
        self.assertEqual(self.call("/shop/restart", restart)["lines"], ["web: restarts as version 2"])
        self.assertEqual((self.settled()["version"], self.running()), (2, ["web.2"]))


class Upgrade(HostedCase):
    @for_each_release(having=Has.NEWER_AGENTS, lacking=Has.NAMESPACES)
    def test_a_released_master_leads_in_between(self, release: Release) -> None:
        with unittest.mock.patch("cluster.MESETA", release.program):
            older = self.master("--standby")
        self.until(lambda: "master_elected" in self.log())
        newer = self.master("--standby", beside=older)
        older.stop()
        self.join(older, newer)
        self.call("/shop/up", self.stack(service()))
        self.settled()
        newer.stop()
        older.start()
        self.until(lambda: older.page("/metrics/snapshot").get("master/tasks_running") == 1)
        older.stop()
        newer.start()
        self.follow(newer)
        self.call("/shop/scale", TWO)
        self.settled()
        self.assertEqual(self.running(), ["web.1", "web.2"])


if __name__ == "__main__":
    unittest.main()
