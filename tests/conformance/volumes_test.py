"""Persistent volumes that frameworks create, use, resize and destroy, on each kind of disk."""

import os
import pathlib
import unittest
from typing import Any

from case import Master, until
from holdings import (ANN, ANY, BOB, FOR_LONG, NONE, ROLE, SHRUNK_AGENT, WHOLE, RoleCase, acl, acls, disk, operation, reserved, stated,
                      static, volume)
from marks import Cause, Difference, differs, mesos
from messages import Json, launch, resources, task
from peers import Scheduler
from streams import Login

SIZE = 2048
KINDS = ("root", "path", "mount")
DIVISIBLE = KINDS[:2]
SHARING = "SHARED_RESOURCES"

USABLE_AT_ONCE = Difference("a task with a volume that the same `ACCEPT` resizes", "`TASK_ERROR`", "runs, if it names the new size",
                            Cause.RELEASED, "a framework needs no second offer")
LEFT_IN_SANDBOX = Difference("the path of a volume in the sandbox of a task that has ended", "is removed", "stays", Cause.MISSING)


def create(entries: list[Json]) -> Json:
    return operation("CREATE", entries)


def destroy(entries: list[Json]) -> Json:
    return operation("DESTROY", entries)


def grow(volumes: list[Json], additions: list[Json]) -> list[Json]:
    return [{"type": "GROW_VOLUME", "grow_volume": {"volume": one, "addition": more}} for one, more in zip(volumes, additions, strict=True)]


def shrink(volumes: list[Json], size: int) -> list[Json]:
    return [{"type": "SHRINK_VOLUME", "shrink_volume": {"volume": one, "subtract": {"value": size}}} for one in volumes]


class VolumeCase(RoleCase):
    """The agent has a disk of each kind in `kinds`. A volume on it has the name of that kind, also as its path."""
    kinds: tuple[str, ...] = KINDS

    def spaces(self, size: int = SIZE, *kinds: str) -> list[Json]:
        sources = {kind: {"disk": {"source": {"type": kind.upper(), kind: {"root": str(self.folder / kind)}}}} for kind in KINDS[1:]}
        return [{**static(disk(size))[0], **sources.get(kind, {})} for kind in kinds or self.kinds]

    def volumes(self, size: int = SIZE, *kinds: str, **more: Any) -> list[Json]:
        return [volume(self.spaces(size, kind), kind, **more)[0] for kind in kinds or self.kinds]

    def place(self, kind: str) -> pathlib.Path:
        top = pathlib.Path(self.node.folder.name) if kind == "root" else self.folder / kind
        return top if kind == "mount" else top / "volumes" / "roles" / self.role.replace("/", " ") / kind

    def start(self, master: Master, *able: str, role: str = ROLE, login: Login = ANN, **info: Any) -> tuple[Scheduler, Json]:
        self.leader, self.role = master, role
        for kind in KINDS[1:]:
            (self.folder / kind).mkdir()
        self.node = self.agent_with(master, WHOLE + self.spaces())
        scheduler = self.member(master, role, login, *able, **info)
        return scheduler, self.offered(scheduler, WHOLE + self.spaces())

    def apply(self, scheduler: Scheduler, offer: Json, *operations: Json) -> None:
        """Waits until the agent has done them."""
        scheduler.accept(offer, *({**one, "id": {"value": f"{offer['id']['value']}-{number}"}} for number, one in enumerate(operations)))
        for _ in operations:
            self.assert_has(scheduler.next("UPDATE_OPERATION_STATUS")["status"], state="OPERATION_FINISHED")

    def assert_no_data(self) -> None:
        self.assertEqual([kind for kind in self.kinds if self.place(kind).exists()], ["mount"])
        self.assertEqual(list(self.place("mount").iterdir()), [])

    def each(self, command: str) -> str:
        return " && ".join(command.format(kind) for kind in self.kinds)


class Volumes(VolumeCase):
    @mesos("PersistentVolumeTest.CreateAndDestroyPersistentVolumes", "PersistentVolumeTest.PreparePersistentVolume",
           "PersistentVolumeTest.GoodACLCreateThenDestroy")
    def test_a_volume_is_a_folder_from_its_creation_to_its_destruction(self) -> None:
        scheduler, offer = self.start(self.guarded(*acls(create_volumes=[acl("ann", roles=ANY)],
                                                         destroy_volumes=[acl("ann", creator_principals="ann")])))
        self.assert_no_data()
        self.apply(scheduler, offer, *(create([one]) for one in self.volumes()))
        for done, kind in enumerate(KINDS):
            self.assertTrue(all(self.place(other).is_dir() for other in KINDS[done:]))
            offer = self.offered(scheduler, WHOLE + self.spaces()[:done] + self.volumes()[done:])
            self.apply(scheduler, offer, destroy(self.volumes(SIZE, kind)))
        self.assert_no_data()
        self.offered(scheduler, WHOLE + self.spaces())

    @mesos("PersistentVolumeTest.ResourcesCheckpointing", "PersistentVolumeTest.MasterFailover")
    def test_volumes_outlive_the_processes_of_agent_and_master(self) -> None:
        self.apply(*self.start(self.master()), create(self.volumes()))
        self.leader.crash()
        self.node.crash()
        self.leader.start()
        self.node.start()
        self.offered(self.member(self.leader), WHOLE + self.volumes())
        self.leader.restart()
        self.offered(self.member(self.leader), WHOLE + self.volumes())

    @mesos("PersistentVolumeTest.IncompatibleCheckpointedResources")
    @differs(SHRUNK_AGENT)
    def test_an_agent_that_restarts_without_their_disks_does_not_offer_volumes(self) -> None:
        scheduler, offer = self.start(self.master())
        self.apply(scheduler, offer, create(self.volumes()))
        scheduler.call("TEARDOWN")
        self.node.crash()
        until(lambda: not self.leader.agents()[0]["active"])
        self.node.restart("--resources", stated(WHOLE + disk(1024)))
        self.offered(self.member(self.leader), WHOLE + disk(1024))
        self.assertTrue(all(self.place(kind).is_dir() for kind in KINDS))

    @mesos("PersistentVolumeTest.AccessPersistentVolume")
    @differs(LEFT_IN_SANDBOX)
    def test_what_a_task_has_written_stays_until_the_volume_is_destroyed(self) -> None:
        scheduler, offer = self.start(self.master())
        writer = task(offer, "t", self.each("echo kept > {}/file"), resources=resources() + self.volumes())
        scheduler.accept(offer, create(self.volumes()), launch(writer))
        self.assert_finishes(scheduler)
        self.assertEqual([(self.place(kind) / "file").read_text() for kind in KINDS], ["kept\n"] * 3)
        self.apply(scheduler, self.gathered(scheduler, WHOLE + self.volumes()), destroy(self.volumes()))
        self.assert_no_data()
        (sandbox,) = (run for run in pathlib.Path(self.node.folder.name).glob("**/executors/t/runs/*-*") if run.is_dir())
        self.assert_differs(LEFT_IN_SANDBOX, [kind for kind in KINDS if os.path.lexists(sandbox / kind)], mesos=[], meseta=list(KINDS))

    @mesos("PersistentVolumeTest.SlaveRecovery")
    def test_a_task_keeps_its_volumes_while_the_agent_restarts(self) -> None:
        scheduler, offer = self.start(self.master(), checkpoint=True)
        command = f"while {self.each('test -d {}/')}; do touch root/seen; sleep 0.02; done"
        scheduler.accept(offer, create(self.volumes()), launch(task(offer, "t", command, resources=resources() + self.volumes())))
        self.assertEqual([scheduler.update("t")["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        self.node.crash()
        until(lambda: not self.leader.agents()[0]["active"])
        self.node.start()
        self.node.registered()
        seen = self.place("root") / "seen"
        seen.unlink(missing_ok=True)
        until(seen.exists)
        scheduler.kill()
        self.assert_has(scheduler.until("t", "TASK_KILLED"), source="SOURCE_EXECUTOR")

    @mesos("PersistentVolumeTest.GoodACLNoPrincipal")
    def test_acls_for_anybody_need_no_principal(self) -> None:
        master = self.master(*acls(create_volumes=[acl(ANY, roles=ANY)], destroy_volumes=[acl(ANY, creator_principals=ANY)]))
        scheduler, offer = self.start(master, login=None)
        volumes = self.volumes(principal=None)
        self.apply(scheduler, offer, create(volumes))
        self.assertTrue(all(self.place(kind).is_dir() for kind in KINDS))
        scheduler.accept(self.offered(scheduler, WHOLE + volumes), destroy(volumes))
        self.offered(scheduler, WHOLE + self.spaces())

    @mesos("PersistentVolumeTest.BadACLNoPrincipal", "PersistentVolumeTest.BadACLDropCreateAndDestroy")
    def test_acls_forbid_others_to_create_and_destroy(self) -> None:
        master = self.master(*acls(create_volumes=[acl("ann", roles=ANY), acl(ANY, roles=NONE)],
                                   destroy_volumes=[acl(ANY, creator_principals=NONE)]))
        self.start(master)[0].call("TEARDOWN")
        empty, filled = WHOLE + self.spaces(), WHOLE + self.volumes()
        for login, wish, before, after in ((None, create(self.volumes(principal=None)), empty, empty),
                                           (BOB, create(self.volumes(principal="bob")), empty, empty),
                                           (ANN, create(self.volumes()), empty, filled),
                                           (None, destroy(self.volumes()), filled, filled), (BOB, destroy(self.volumes()), filled, filled)):
            scheduler = self.member(master, ROLE, login)
            scheduler.accept(self.offered(scheduler, before), wish)
            self.offered(scheduler, after)
            scheduler.call("TEARDOWN")

    @mesos("PersistentVolumeTest.ShrinkVolume")
    def test_a_volume_shrinks_with_its_data_unless_it_is_on_a_mount_disk(self) -> None:
        below = f"{ROLE}/web"
        scheduler, offer = self.start(self.master(), role=below)
        whole = reserved(self.volumes(), below)
        self.apply(scheduler, offer, operation("RESERVE", reserved(self.spaces(), below)), create(whole))
        for kind in KINDS:
            (self.place(kind) / "file").write_text("kept")
        scheduler.accept(self.offered(scheduler, WHOLE + whole), *shrink(whole, 512))
        after = reserved(self.volumes(SIZE - 512, *DIVISIBLE) + self.spaces(512, *DIVISIBLE) + self.volumes(SIZE, "mount"), below)
        offer = self.offered(scheduler, WHOLE + after)
        scheduler.accept(offer, launch(task(offer, "t", self.each("grep -q kept {}/file"), resources=offer["resources"])))
        self.assert_finishes(scheduler)


class Resizing(VolumeCase):
    kinds = DIVISIBLE

    @mesos("PersistentVolumeTest.GrowVolume")
    def test_a_volume_grows_with_its_data(self) -> None:
        below = f"{ROLE}/web"
        scheduler, offer = self.start(self.master(), role=below)
        small, addition = reserved(self.volumes(SIZE - 512), below), reserved(self.spaces(512), below)
        self.apply(scheduler, offer, operation("RESERVE", reserved(self.spaces(), below)), create(small))
        for kind in self.kinds:
            (self.place(kind) / "file").write_text("kept")
        scheduler.accept(self.offered(scheduler, WHOLE + small + addition), *grow(small, addition))
        offer = self.offered(scheduler, WHOLE + reserved(self.volumes(), below))
        scheduler.accept(offer, launch(task(offer, "t", self.each("grep -q kept {}/file"), resources=offer["resources"])))
        self.assert_finishes(scheduler)

    def assert_usable_at_once(self, before: list[Json], changes: list[Json], after: list[Json], rest: list[Json]) -> None:
        scheduler, offer = self.start(self.master())
        tasks = [task(offer, name, "true", resources=resources() + used) for name, used in (("old", before), ("new", after))]
        scheduler.accept(offer, create(before), *changes, launch(*tasks))
        self.assert_has(scheduler.update("old"), state="TASK_ERROR")
        self.assert_finishes(scheduler, "new")
        self.gathered(scheduler, WHOLE + after + rest)

    @mesos("PersistentVolumeTest.NonSpeculativeGrowAndLaunch")
    @differs(USABLE_AT_ONCE)
    def test_a_task_of_the_same_call_gets_a_grown_volume(self) -> None:
        small = self.volumes(SIZE - 512)
        self.assert_usable_at_once(small, grow(small, self.spaces(512)), self.volumes(), [])

    @mesos("PersistentVolumeTest.NonSpeculativeShrinkAndLaunch")
    @differs(USABLE_AT_ONCE)
    def test_a_task_of_the_same_call_gets_a_shrunk_volume(self) -> None:
        self.assert_usable_at_once(self.volumes(), shrink(self.volumes(), 512), self.volumes(SIZE - 512), self.spaces(512))

    @mesos("PersistentVolumeTest.GoodACLGrowThenShrink")
    def test_an_acl_permits_to_resize(self) -> None:
        scheduler, offer = self.start(self.guarded(*acls(resize_volumes=[acl("ann", roles=ROLE)])))
        small, addition = self.volumes(SIZE - 512), self.spaces(512)
        scheduler.accept(offer, create(small), *grow(small, addition))
        scheduler.accept(self.offered(scheduler, WHOLE + self.volumes()), *shrink(self.volumes(), 512))
        self.offered(scheduler, WHOLE + small + addition)

    @mesos("PersistentVolumeTest.BadACLDropGrowAndShrink")
    def test_an_acl_forbids_to_resize_with_and_without_a_principal(self) -> None:
        scheduler, offer = self.start(self.master(*acls(resize_volumes=[acl(ANY, roles=NONE)])))
        small, addition = self.volumes(SIZE - 512), self.spaces(512)
        unchanged = WHOLE + small + addition
        scheduler.accept(offer, create(small), *grow(small, addition))
        scheduler.accept(self.offered(scheduler, unchanged), *shrink(small, 512))
        scheduler.decline(self.offered(scheduler, unchanged), FOR_LONG)
        nameless = self.member(self.leader, ROLE, None)
        for changes in grow(small, addition), shrink(small, 512):
            nameless.accept(self.offered(nameless, unchanged), *changes)
        self.offered(nameless, unchanged)


class SharedVolumes(VolumeCase):
    def shared(self, *kinds: str) -> list[Json]:
        return self.volumes(SIZE, *kinds, shared={})

    @mesos("PersistentVolumeTest.SharedPersistentVolumeMultipleTasks")
    def test_two_tasks_write_to_one_volume(self) -> None:
        scheduler, offer = self.start(self.master(), SHARING)
        data = self.volumes(64, "root", shared={})
        used = resources() + self.spaces(32, "root") + data
        scheduler.accept(offer, create(data), launch(*(task(offer, name, f"echo {name} > root/{name}", resources=used) for name in "tu")))
        for name in "tu":
            self.assert_finishes(scheduler, name)
            self.assertEqual((self.place("root") / name).read_text(), f"{name}\n")

    @mesos("PersistentVolumeTest.SharedPersistentVolumeRescindOnDestroy")
    def test_its_destruction_rescinds_the_offers_of_others(self) -> None:
        first, offer = self.start(self.master(), SHARING)
        half = resources(1, 512)
        first.call("SUPPRESS")
        first.accept(offer, create(self.shared()), launch(task(offer, resources=half)))
        first.until("t", "TASK_RUNNING")
        second = self.member(self.leader, ROLE, ANN, SHARING)
        offer = self.offered(second, half + self.shared())
        second.call("SUPPRESS")
        first.kill()
        first.until("t", "TASK_KILLED")
        first.call("REVIVE")
        other = self.offered(first, half + self.shared())
        second.accept(offer, destroy(self.shared()))
        self.assert_rescinded(first, other)

    @mesos("PersistentVolumeTest.SharedPersistentVolumeMultipleFrameworks")
    def test_it_counts_once_in_the_metrics_however_many_frameworks_use_it(self) -> None:
        scheduler, offer = self.start(self.master(), SHARING)
        used = resources(1, 512) + self.shared()
        disks = []
        for users, operations in (1, [create(self.shared())]), (2, []):
            scheduler.call("SUPPRESS")
            scheduler.accept(offer, *operations, launch(task(offer, resources=used)))
            self.assertEqual([scheduler.update("t")["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
            for kind, server in ("master", self.leader), ("slave", self.node):
                self.assertEqual([server.metric(f"{kind}/{name}_used") for name in ("cpus", "mem", "disk_revocable")],
                                 [users, 512 * users, 0])
                disks.append(server.metric(f"{kind}/disk_used"))
            if operations:
                scheduler = self.member(self.leader, ROLE, ANN, SHARING)
                offer = self.offered(scheduler, used)
        self.assertEqual(disks, [3 * SIZE] * 4)

    @mesos("PersistentVolumeTest.SharedPersistentVolumeMasterFailover")
    def test_a_new_master_offers_it_while_tasks_use_it(self) -> None:
        scheduler, offer = self.start(self.master(), SHARING, failover_timeout=FOR_LONG)
        tasks = [task(offer, name, resources=resources(0.5, 256) + self.shared()) for name in "tu"]
        scheduler.accept(offer, create(self.shared()), launch(*tasks))
        for name in "tu":
            self.assertEqual([scheduler.update(name)["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        self.leader.restart()
        scheduler.subscribe()
        self.offered(scheduler, resources(1, 512) + self.shared())

    @mesos("PersistentVolumeTest.DestroyPersistentVolumeMultipleTasks")
    def test_each_volume_can_be_destroyed_when_its_own_tasks_have_ended(self) -> None:
        scheduler, offer = self.start(self.master(), SHARING)
        half, shared, private = resources(1, 512), self.shared("root", "mount"), self.volumes(SIZE, "path")
        scheduler.accept(offer, create(shared), create(private),
                         launch(task(offer, "t", resources=half + shared), task(offer, "u", "true", resources=half + private)))
        scheduler.until("t", "TASK_RUNNING")
        self.assert_finishes(scheduler, "u")
        scheduler.accept(self.gathered(scheduler, half + shared + private), destroy(private))
        offer = self.offered(scheduler, half + shared + self.spaces(SIZE, "path"))
        scheduler.call("SUPPRESS")
        scheduler.kill()
        scheduler.until("t", "TASK_KILLED")
        self.apply(scheduler, offer, destroy(shared))
        scheduler.call("REVIVE")
        self.offered(scheduler, WHOLE + self.spaces())

    @mesos("PersistentVolumeTest.SharedPersistentVolumeMultipleIterations")
    def test_each_offer_has_the_volumes_that_tasks_use(self) -> None:
        scheduler, offer = self.start(self.master(), SHARING)
        for done, kind in enumerate(KINDS, 1):
            scheduler.accept(offer, create(self.shared(kind)), launch(task(offer, kind, resources=resources(0.5, 256) + self.shared(kind))))
            offer = self.offered(scheduler, resources(2 - done / 2, 1024 - 256 * done) + self.shared()[:done] + self.spaces()[done:])


if __name__ == "__main__":
    unittest.main()
