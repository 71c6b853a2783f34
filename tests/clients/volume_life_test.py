"""The data of persistent volumes: what makes and removes them, and what they survive."""

import json
import os
import shutil
import signal
import subprocess
import unittest
from pathlib import Path

from cluster import MESETA, meseta, wait_until
from disk import Disk, Ext4Disk, alone, mount
from fault_points import arm, needs_symbols
from master_client import Json, MasterClient
from releases import Has, Release, for_each_release
from volume_life import ROLE, VolumeLife, operation, space, volume_on


class OnEachDisk(VolumeLife):
    def setUp(self) -> None:
        self.disks = {"root": space(10), "path": space(10, "PATH", self.plain_disk()), "mount": space(10, "MOUNT", self.plain_disk())}
        self.start(self.disks["path"], self.disks["mount"])
        self.volumes = [self.filled(disk, name) for name, disk in self.disks.items()]

    def test_destroy_removes_the_data_and_follows_no_link(self) -> None:
        outside = self.plain_disk()
        (outside / "file").touch()
        for volume in self.volumes:
            (self.folder(volume) / "link").symlink_to(outside)
            (self.folder(volume) / "a/b").mkdir(parents=True)
            self.folder(volume).chmod(0o500)
        self.change("DESTROY_VOLUMES", volumes=self.volumes)
        self.assertEqual([self.folder(volume).exists() for volume in self.volumes], [False, False, True])
        self.assertEqual(self.folder(self.volumes[2]).stat().st_mode & 0o777, 0o700)
        self.assertEqual(self.states(), {})
        self.assertTrue((outside / "file").exists())
        self.assert_kept(*(self.filled(disk, name) for name, disk in self.disks.items()))

    def test_destroy_reports_data_behind_a_link(self) -> None:
        volume, moved = self.volumes[0], self.plain_disk() / "moved"
        shutil.move(self.folder(volume), moved)
        self.folder(volume).symlink_to(moved)
        self.assertIn(f"is a link to {moved}", self.refusal("DESTROY_VOLUMES", volume))
        self.assertEqual((self.states()["root"], (moved / "rows").read_text()), ("unknown", "kept"))
        self.assertIn("belongs to no known volume", self.refusal("CREATE_VOLUMES", volume))

    def test_a_task_on_a_volume_that_its_accept_replaces_finds_it_empty(self) -> None:
        for volume in self.volumes:
            folder = self.folder(volume)
            for number in range(500):
                (folder / str(number)).touch()
            framework = self.accept(operation("destroy", volumes=[volume]), operation("create", volumes=[volume]),
                                    self.launch(volume, f'cd "{folder}" && test -z "$(ls -A)" && printf kept > rows'))
            self.assertEqual(framework.state_of("t", "TASK_FINISHED", "TASK_FAILED", "TASK_LOST")["state"], "TASK_FINISHED")
            framework.call("TEARDOWN")
        self.assert_kept(*self.volumes)

    def test_they_survive_a_crash_and_a_cleanup(self) -> None:
        self.agent.stop(signal.SIGKILL)
        self.restart()
        self.assert_kept(*self.volumes)
        self.accept(self.launch(self.volumes[0], "sleep 1000")).state_of("t", "TASK_RUNNING")
        before = self.agent_id
        self.agent.stop()
        self.assertEqual(meseta("agent", "--recover", "cleanup", "--work-dir", self.agent.folder.name).returncode, 0)
        self.restart()
        self.assertNotEqual(self.agent_id, before)
        self.assert_kept(*self.volumes)

    def test_they_survive_a_lost_registry(self) -> None:
        cluster = self.agent_id["value"][:8]
        self.master.stop(signal.SIGKILL)
        shutil.rmtree(self.master.folder.name)
        self.master.command += ["--cluster-id", cluster]
        self.master.start()
        wait_until(lambda: self.client.agent()["active"])
        self.assert_kept(*self.volumes)

    def test_those_that_do_not_fit_the_resources_come_back_with_them(self) -> None:
        self.restart(space(5))
        self.assertEqual(self.states(), dict.fromkeys(self.disks, "missing"))
        self.assertEqual(self.known_to_master(), set())
        self.await_report("missing", 3)
        other = self.filled(space(5), "other")
        self.restart(space(15), self.disks["path"], self.disks["mount"])
        self.assert_kept(*self.volumes, other)

    def test_without_the_checkpoint_they_are_unknown_until_they_are_adopted(self) -> None:
        self.agent.stop()
        for file in self.work.glob("checkpoint.db*"):
            file.unlink()
        self.restart()
        self.assertEqual(self.states(), dict.fromkeys(self.disks, "unknown"))
        self.await_report("unknown", 3)
        for name, volume in zip(self.disks, self.volumes, strict=True):
            mark = self.folder(volume) / ".meseta-adopt"
            mark.write_text(f"other/{name}\n")
            self.assertIn(f"{self.folder(volume)} contains data that belongs to no known volume", self.refusal("CREATE_VOLUMES", volume))
            mark.write_text(f"{ROLE}/{name}\n")
            self.change("CREATE_VOLUMES", volumes=[volume])
            self.assertFalse(mark.exists())
        self.assert_kept(*self.volumes)

    def crash_in(self, point: str, volume: Json) -> None:
        arm(self.agent, point)
        framework = self.accept(operation(point.split(":")[0], "cut", volumes=[volume]))
        self.assertEqual(self.agent.process.wait(timeout=120), -signal.SIGKILL)
        self.agent.stop()
        self.restart()
        status = framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]
        framework.call("TEARDOWN")
        self.assertEqual(status["state"], "OPERATION_FINISHED", f"{point}: {status}")

    @needs_symbols
    def test_an_agent_that_is_killed_at_any_step_finishes_the_operation(self) -> None:
        steps = (("asked for", "asked for"), ("entry removed", "folder made"),
                 ("data removed", "note written"), ("note removed", "asked for"))
        for volume in self.volumes:
            for destroy, create in steps:
                (self.folder(volume) / "second").touch()
                self.crash_in(f"destroy: {destroy}", volume)
                self.assert_kept(*(other for other in self.volumes if other != volume))
                self.crash_in(f"create: {create}", volume)
                self.assertEqual(os.listdir(self.folder(volume)), [])
                (self.folder(volume) / "rows").write_text("kept")
        self.restart()
        self.assert_kept(*self.volumes)


class OnTheRootDisk(VolumeLife):
    def test_grow_and_shrink_keep_the_data(self) -> None:
        self.start()
        volume = self.filled(space(10))
        (self.folder(volume) / "large").write_bytes(os.urandom(1 << 20))
        self.change("GROW_VOLUME", volume=volume, addition=space(20))
        self.change("SHRINK_VOLUME", volume=volume_on(space(30)), subtract={"value": 25})
        self.assert_kept(volume)
        shown, = self.agent.page("/volumes")["volumes"]
        self.assertIn(shown.pop("used_bytes"), range(1 << 20, 2 << 20))
        self.assertEqual(shown, {"id": "data", "role": ROLE, "path": str(self.folder(volume)),
                                 "size_bytes": 5 << 20, "shared": False, "state": "ready"})

    def test_destroy_waits_for_the_task_of_a_framework_that_is_shut_down(self) -> None:
        self.start()
        volume = self.filled(space(10))
        folder = self.folder(volume)
        line = f'trap "" TERM; echo up; while test -e "{folder}" -a ! -e "{folder}/end"; do sleep 0.05; done'
        framework = self.accept(self.launch(volume, line, kill_policy={"grace_period": {"nanoseconds": 200 * 10**9}}))
        self.agent.first_line("t")
        framework.call("TEARDOWN")
        framework = self.accept(operation("destroy", "late", volumes=[volume]))
        wait_until(lambda: not self.states())
        self.filled(space(10), "other")
        self.master.restart()
        wait_until(lambda: self.client.agent()["active"])
        framework.disconnect()
        framework.subscribe()
        framework.next("SUBSCRIBED")
        framework.call("RECONCILE_OPERATIONS", reconcile_operations={})
        self.assertEqual(framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]["state"], "OPERATION_RECOVERING")
        self.assertTrue((folder / "rows").exists())
        (folder / "end").touch()
        self.assertEqual(framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]["state"], "OPERATION_FINISHED")
        self.assertFalse(folder.exists())

    def test_no_task_gets_unknown_data(self) -> None:
        self.start()
        volume = volume_on(space(10))
        (self.folder(volume) / "rows").mkdir(parents=True)
        framework = self.accept(operation("create", volumes=[volume]), self.launch(volume, "true"))
        self.assertEqual(framework.status_where(bool)["reason"], "REASON_RESOURCES_UNKNOWN")
        self.assertEqual(self.states(), {"data": "unknown"})
        wait_until(lambda: not self.known_to_master())

    def test_they_survive_a_registry_from_before_their_creation(self) -> None:
        self.start()
        self.master.stop()
        backup = shutil.copy(Path(self.master.folder.name, "registry.db"), self.plain_disk())
        self.master.start()
        volume = self.filled(space(10))
        self.master.lose("registry.db*")
        shutil.copy(backup, self.master.folder.name)
        self.master.start()
        wait_until(lambda: self.client.agent()["active"])
        self.assert_kept(volume)

    def test_names_that_are_no_folders_are_refused(self) -> None:
        long_role = space(10, role="/".join(["r" * 100] * 3))
        self.start(long_role)
        for name in ("..", ".", "a/b", "a\0b", "n" * 256):
            self.assertIn("not a file name", self.refusal("CREATE_VOLUMES", volume_on(space(1), name)))
        self.assertIn("role", self.refusal("CREATE_VOLUMES", volume_on(space(1, role=".."))))
        self.assertIn("the role is too long", self.refusal("CREATE_VOLUMES", volume_on(long_role)))
        self.assert_kept(self.filled(space(1), "n" * 255))

    def test_acls_decide_who_sees_them(self) -> None:
        self.start(space(1, role="open"), flags=("--acls", json.dumps(
            {"view_roles": [{"principals": {"type": "NONE"}, "roles": {"values": [ROLE]}}]})))
        self.change("CREATE_VOLUMES", volumes=[volume_on(space(1)), volume_on(space(1, role="open"), "seen")])
        self.assertEqual(self.states(), {"seen": "ready"})
        self.agent.command[self.agent.command.index("--acls") + 1] = json.dumps(
            {"get_endpoints": [{"principals": {"type": "NONE"}, "paths": {"values": ["/volumes"]}}]})
        self.restart()
        self.assertEqual(MasterClient(self.agent).send("GET", "/volumes").status, 403)

    @for_each_release(lacking=Has.VOLUME_DATA)
    def test_volumes_of_released_agents_get_folders(self, release: Release) -> None:
        used = space(10, "MOUNT", self.plain_disk())
        self.start(used, program=release.program)
        volume, foreign = volume_on(space(10)), volume_on(used, "foreign")
        (self.folder(foreign) / "theirs").touch()
        self.change("CREATE_VOLUMES", volumes=[volume, foreign])
        self.agent.program = MESETA
        self.restart()
        self.assertEqual(self.states(), {"data": "ready", "foreign": "missing"})
        self.assertIn("data may be left", self.refusal("DESTROY_VOLUMES", foreign))
        self.assertEqual(os.listdir(self.folder(foreign)), ["theirs"])


class OnDisksThatFail(VolumeLife):
    def setUp(self) -> None:
        alone()

    def disk(self, disk: Disk) -> Disk:
        self.addCleanup(disk.close)
        return disk

    def test_an_absent_disk_is_no_empty_volume(self) -> None:
        for kind in ("PATH", "MOUNT"):
            disk, away = self.disk(Disk()), self.plain_disk()
            self.start(space(8, kind, disk.folder))
            volume = self.filled(space(8 if kind == "MOUNT" else 4, kind, disk.folder))
            mount("--move", disk.folder, away)
            self.restart()
            self.assertEqual(self.states(), {"data": "missing"})
            self.await_report("missing", 1)
            framework = self.accept(self.launch(volume, "touch data/new"))
            status = framework.state_of("t", "TASK_FAILED", "TASK_FINISHED")
            framework.call("TEARDOWN")
            self.assertIn("no disk is mounted" if kind == "MOUNT" else "No such file", status.get("message", ""))
            if kind == "PATH":
                self.assertIn("mount the disk", self.refusal("CREATE_VOLUMES", volume_on(space(4, kind, disk.folder), "second")))
            self.assertEqual(os.listdir(disk.folder), [])
            mount("--move", away, disk.folder)
            self.assert_kept(volume)

    def test_no_volume_is_created_below_an_absent_disk(self) -> None:
        disk, away = self.disk(Disk()), self.plain_disk()
        self.start(space(8, "MOUNT", disk.folder))
        mount("--move", disk.folder, away)
        self.addCleanup(mount, "--move", away, disk.folder)
        self.assertIn("no disk is mounted", self.refusal("CREATE_VOLUMES", volume_on(space(8, "MOUNT", disk.folder))))

    def test_another_disk_in_its_place_is_not_emptied(self) -> None:
        disk, other = self.disk(Ext4Disk(8, 64)), self.plain_disk()
        self.start(space(8, "MOUNT", disk.folder))
        volume = self.filled(space(8, "MOUNT", disk.folder))
        (other / "theirs").touch()
        mount("--bind", other, disk.folder)
        self.addCleanup(subprocess.run, ["umount", "--lazy", disk.folder], check=True)
        self.assertIn("is not the disk on which the volume was created", self.refusal("DESTROY_VOLUMES", volume))
        self.assertEqual(os.listdir(other), ["theirs"])

    def test_destroy_leaves_a_disk_as_create_has_found_it(self) -> None:
        top = Path(self.disk(Ext4Disk(8, 64)).folder)
        found = top / "lost+found"
        self.start(space(8, "MOUNT", top))
        for mode in (0o755, 0o710):
            top.chmod(mode)
            volume = self.filled(space(8, "MOUNT", top))
            (found / "#12").mkdir()
            for folder in (top, found):
                os.chown(folder, 1, 1)
                folder.chmod(0o777)
            self.change("DESTROY_VOLUMES", volumes=[volume])
            self.assertEqual(list(top.rglob("*")), [found])
            self.assertEqual([(one.stat().st_uid, one.stat().st_mode & 0o777) for one in (top, found)], [(0, mode), (0, 0o700)])

    def test_errors_of_a_disk_are_named(self) -> None:
        disk = self.disk(Disk())
        self.start(space(8, "PATH", disk.folder))
        volume = self.filled(space(4, "PATH", disk.folder))
        disk.allow("ro")
        self.assertIn("second: Read-only file system", self.refusal("CREATE_VOLUMES", volume_on(space(4, "PATH", disk.folder), "second")))
        self.assertIn("data: Read-only file system", self.refusal("DESTROY_VOLUMES", volume))
        disk.allow("rw")
        self.assertIn("belongs to no known volume", self.refusal("CREATE_VOLUMES", volume))

    def test_on_a_full_disk_only_destroy_removes_data(self) -> None:
        disk = self.disk(Disk(64))
        self.start(work=disk.folder)
        volume, large = self.filled(space(10)), self.filled(space(50), "large")
        framework = self.accept(self.launch(volume, "head -c 2000000 /dev/zero > junk"))
        framework.state_of("t", "TASK_FINISHED")
        framework.call("TEARDOWN")
        wait_until(lambda: disk.fill() or self.agent.logged("sandbox_emptied"))
        disk.fill()
        Path(disk.folder, "filler").rename(self.folder(large) / "filler")
        self.restart()
        self.assert_kept(volume, large)
        self.change("DESTROY_VOLUMES", volumes=[large])
        self.assert_kept(volume)


if __name__ == "__main__":
    unittest.main()
