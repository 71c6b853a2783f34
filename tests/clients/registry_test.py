"""The registry in a work folder: backups, compaction, and masters of earlier releases."""

import os
import signal
import unittest
from pathlib import Path

from cluster import MESETA, leads, meseta
from identity_test import Program
from master_client import MasterClient
from registry_case import ADMIN, RegistryCase
from releases import Has, Release, for_each_release
from waiting import wait_until


def files_of(master: Program) -> dict[Path, tuple[bytes, int]]:
    return {path: (path.read_bytes(), path.stat().st_mtime_ns) for path in Path(master.folder.name).iterdir() if path.is_file()}


class Backups(RegistryCase):
    def backed_up(self, *flags: str) -> Program:
        master = Program(self, "master", *ADMIN, *flags)
        self.deny(master, "first")
        self.registry("backup", master.folder.name, self.file)
        return master

    def test_a_copy_takes_the_key_of_the_secrets_along_and_overwrites_no_other(self) -> None:
        master = Program(self, "master")
        (self.folder / "word").write_text("sesame")
        (self.folder / "web.yaml").write_text("{namespace: shop, services: [{name: web, instances: 0, secrets: {WORD: word}, command: x}]}")
        ran = meseta("up", self.folder / "web.yaml", "--wait", "0s", "--master", f"127.0.0.1:{master.port}")
        self.assertEqual(ran.returncode, 0, ran.stderr)
        master.stop()
        old, new, third = (Path(folder) / "secrets.key" for folder in (master.folder.name, self.folder / "new", self.folder / "third"))
        self.assertIn(f"Copied the secrets key to {new}", self.registry("copy", old.parent, new.parent))
        self.assertEqual((new.read_bytes(), new.stat().st_mode & 0o777), (old.read_bytes(), 0o600))
        third.parent.mkdir()
        third.write_text("x" * 32)
        self.assertIn(f"need a copy of {new} as --secrets-key", self.registry("copy", new.parent, third.parent))
        self.assertEqual(third.read_text(), "x" * 32)

    def test_a_backup_of_running_masters_replaces_a_damaged_registry_and_later_tasks_run_on(self) -> None:
        master = self.backed_up("--standby", "--leader-timeout", "10mins")
        work = master.folder.name
        self.agent(master)
        framework = self.running(master)
        self.deny(master, "second")
        self.refused(f":{master.port}); stop all", "restore", self.file, work, "--replace")
        self.refused("masters are running there", "copy", work, self.folder / "new")
        master.stop()
        self.refused("(1 agent, 1 framework); --replace", "restore", self.file, work)
        Path(work, "registry.db").write_text("damaged" * 1000)
        self.refused(f"{work}/registry.db: file is not a database", "backup", work, self.file)
        self.refused("--replace", "restore", self.file, work)
        self.registry("restore", self.file, work, "--replace")
        master.start()
        self.assertTrue(self.runs(framework, master))
        self.assert_denied(master, "first")

    def test_a_backup_changes_nothing_in_its_source_and_only_its_owner_reads_it(self) -> None:
        master = self.backed_up()
        master.stop(signal.SIGKILL)
        before = files_of(master)
        self.file.chmod(0o644)
        self.registry("backup", master.folder.name, self.file)
        self.refused("is not a registry backup", "backup", master.folder.name, f"{master.folder.name}/registry.db")
        self.assertEqual(files_of(master), before)
        self.assertEqual((self.file.stat().st_mode & 0o777, list(self.folder.iterdir())), (0o600, [self.file]))

    def test_the_copy_after_a_leader_has_hung_is_the_one_that_moves(self) -> None:
        first = Program(self, "master", *ADMIN, "--standby", "--leader-timeout", "2s")
        first.process.send_signal(signal.SIGSTOP)
        self.addCleanup(first.process.kill)
        second = Program(self, "master", *ADMIN, "--standby", "--leader-timeout", "10mins", beside=first)
        wait_until(lambda: leads(second))
        self.assertEqual(MasterClient(second).send("PUT", "/weights", [{"role": "a", "weight": 2}]).status, 200)
        first.stop(signal.SIGKILL)
        second.stop()
        self.registry("copy", first.folder.name, self.folder / "new")
        self.does_not_start(f"has moved to {self.folder}/new", *second.command)
        self.registry("copy", self.folder / "new", first.folder.name, "--replace")
        second.start()
        wait_until(lambda: leads(second))
        self.assertEqual(second.page("/weights"), [{"role": "a", "weight": 2}])

    def test_a_restore_that_has_failed_midway_is_no_empty_registry(self) -> None:
        master = self.backed_up()
        work = master.folder.name
        master.lose("registry.db*", "*.saved")
        obstacle = Path(work, "registry.db")
        obstacle.symlink_to("nowhere")
        self.refused("registry.db", "restore", self.file, work, "--replace")
        obstacle.unlink()
        self.refused("has not finished", "backup", work, self.file)
        self.does_not_start("has not finished", *master.command)
        self.registry("restore", self.file, work, "--replace")
        master.start()
        self.assert_denied(master, "first")

    def test_an_outdated_database_is_not_used_when_the_locks_are_lost(self) -> None:
        master = self.backed_up("--leader-timeout", "1s")
        work = master.folder.name
        master.stop()
        locks = [Path(work, f"daemon-{number}.lock") for number in (1, 2)]
        for lock in locks:
            lock.touch()
        master.start()
        wait_until(lambda: leads(master))
        self.deny(master, "second")
        master.lose("*.lock")
        first, second = (f"registry-2.db: masters do not use this database because they cannot open {lock}" for lock in locks)
        self.refused(first, "backup", work, self.file)
        self.refused(first, "restore", self.file, work, "--replace")
        self.does_not_start(first, *master.command)
        locks[0].touch()
        master.start()
        wait_until(lambda: second.encode() in MasterClient(master).send("GET", "/state").body)
        master.stop()
        locks[1].touch()
        master.start()
        wait_until(lambda: leads(master))
        self.assert_denied(master, "second")

    def test_wrong_places_are_named_and_nothing_is_made(self) -> None:
        empty = Program(self, "master")
        empty.stop()
        for why, place in {"there is no registry": str(self.folder / "none"), "registry is empty": empty.folder.name,
                           "Not a directory": f"{empty.folder.name}/registry.db", "the URL": "zk:/me:sesame@127.0.0.1:1/a",
                           f"{self.folder}/url": f"file://{self.folder}/url"}.items():
            self.refused(why, "backup", place, self.file)
            self.refused(why, "copy", place, self.folder / "new")
        self.refused("the same location", "copy", empty.folder.name, empty.folder.name + "/")
        self.refused("FILE must be a path", "restore", "zk://me:sesame@127.0.0.1:1/a", self.file)
        for before in ((), ("copy", "a", "b")):
            self.refused("unexpected argument 'zk://...'", *before, "zk://me:sesame@127.0.0.1:1/a")
        self.refused("No such file", "restore", self.file, self.folder / "new")
        self.refused("etcd://", "backup", empty.folder.name, self.file, "--store-tls")
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_changed_backup_is_refused(self) -> None:
        self.backed_up()
        whole = self.file.read_bytes()
        for why, changed in (("checksum", whole[:-1]), ("checksum", whole[:20]), ("checksum", whole.replace(b"first", b"frost")),
                             ("as text", whole.replace(b"\n", b"\r\n")), ("later version", whole.replace(b"backup 1", b"backup 2")),
                             ("is empty", b""), ("expected a file written by", b"SQLite format 3")):
            self.file.write_bytes(changed)
            self.refused(why, "restore", self.file, self.folder / "new")
        self.assertEqual(list(self.folder.iterdir()), [self.file])

    def test_what_root_restores_belongs_to_the_owner_of_the_folder(self) -> None:
        work = self.folder / "work"
        work.mkdir()
        try:
            os.chown(work, 65533, 65533)
        except OSError:
            self.skipTest("needs root (optional)")
        self.backed_up()
        self.registry("restore", self.file, work)
        self.assertEqual({path.stat().st_uid for path in work.iterdir()}, {65533})


class EarlierReleases(RegistryCase):
    @for_each_release()
    def test_they_take_over_a_compacted_registry_and_a_restored_one(self, release: Release) -> None:
        master = Program(self, "master", "--standby", program=release.program)
        self.agent(master, program=release.program)
        framework = self.running(master)
        self.assertIn("(1 agent, 1 framework)", self.registry("backup", master.folder.name, self.file))
        master.restart(program=MESETA)
        self.subscribed(master).call("TEARDOWN")
        weights = [{"role": f"{number:0200}", "weight": 2} for number in range(500)]
        for _ in range(12):
            self.assertEqual(MasterClient(master).send("PUT", "/weights", weights).status, 200)
        self.assertIn(int(master.page("/metrics/snapshot")["registrar/registry_size_bytes"]), range(100_000, 500_000))
        master.restart(program=release.program)
        self.assertTrue(self.runs(framework, master))
        master.stop()
        self.registry("copy", master.folder.name, self.folder / str(master.port))
        self.does_not_start("has moved to" if release.has(Has.STORES) else "not a database", *master.command)
        self.registry("restore", self.file, master.folder.name, "--replace")
        master.start()
        self.assertTrue(self.runs(framework, master))

    @for_each_release(having=Has.SAVED_ACLS)
    def test_no_takeover_brings_back_a_permission(self, release: Release) -> None:
        master = Program(self, "master", *ADMIN, "--standby", "--leader-timeout", "10mins", program=release.program)
        for number, successor in enumerate((MESETA, release.program, MESETA)):
            self.deny(master, f"user{number}")
            self.registry("backup", master.folder.name, self.file)
            self.assertIn(f"user{number}".encode(), self.file.read_bytes())
            master.stop(signal.SIGKILL)
            master.restart(program=successor)
            self.assert_denied(master, f"user{number}")
        self.assertEqual(MasterClient(master).send("PUT", "/whitelist", ["a"]).status, 200)  # It is written after the import.
        master.lose("*.saved")
        for successor in (MESETA, release.program):
            master.restart(program=successor)
            self.assert_denied(master, "user2")
            self.assertEqual(master.page("/whitelist"), ["a"])


if __name__ == "__main__":
    unittest.main()
