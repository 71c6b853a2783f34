"""Reservations, volumes and quotas that a master refuses."""

import json
import os
import tempfile
import unittest
from typing import Any

from case import Case, Master, until
from holdings import NOT_DESTROYED
from marks import Cause, Difference, differs, mesos
from messages import Json, amounts, capabilities, launch, resources, scalar, task
from peers import Scheduler
from verdicts import GuardedMaster, SharedCase, allocated, large_offer, login, operation, outcome, reserved, static, volume

CREATOR = Difference("an operator creates a volume that names another principal, or none", "status 400", "status 202", Cause.RELEASED,
                     "an operator can create a volume for a framework that is to destroy it")
ALLOCATED = Difference("an operator reserves resources that have `allocation_info`", "status 400", "the field is ignored", Cause.RELEASED)
QUOTA_OF_ALL = Difference("a quota for the role `*`", "is set", "is refused", Cause.MISSING)
HUGE_QUOTA = Difference("a quota above 10^12, or above 2^40 MB", "status 400", "set", Cause.RELEASED)
QUOTA_OF_PORTS = Difference("`UPDATE_QUOTA` with a number of `ports`", "set", "status 400", Cause.MISSING)

DISK = static("disk", "one", 128)
CPUS = scalar("cpus", 1)
AGENT = [scalar("cpus", 100), scalar("mem", 10000), scalar("disk", 10000), static("cpus", "one", 8), static("disk", "one", 10000),
         static("disk", "two", 1000)]
ERROR, FINISHED = "OPERATION_ERROR", "OPERATION_FINISHED"


class Operations(SharedCase):
    principal: str | None = None

    def framework(self, *roles: str, more: tuple[str, ...] = ()) -> Scheduler:
        """With one role it is not MULTI_ROLE."""
        named: Json = {"role": roles[0]} if len(roles) == 1 else {"roles": roles}
        able = capabilities("RESERVATION_REFINEMENT", *more, *(["MULTI_ROLE"] if "roles" in named else []))
        return self.scheduler(self.leader, login(self.principal) if self.principal else None, capabilities=able, **named)

    def tried(self, scheduler: Scheduler, role: str, kind: str, **content: Any) -> str:
        """The result of an operation on an offer for this role. The framework leaves afterwards."""
        sent = operation(kind, **content)
        scheduler.accept(large_offer(scheduler, role), sent)
        state = outcome(scheduler, sent)
        scheduler.call("TEARDOWN")
        return state

    def create(self, *volumes: Json) -> int:
        return self.operate("CREATE_VOLUMES", volumes=volumes)

    def created(self, disk: Json = DISK) -> Json:
        made = volume(disk)
        self.assertEqual(self.create(made), 202)
        return made


class WithPrincipal(Operations):
    principal = "ops"

    @classmethod
    def setUpClass(cls) -> None:
        cls.share(GuardedMaster(), "--resources", json.dumps(AGENT))

    def reserve(self, roles: str, offered: str, *wanted: Json) -> str:
        return self.tried(self.framework(*roles.split()), offered, "RESERVE", resources=wanted)

    @mesos("ReserveOperationValidationTest.MatchingPrincipal", "ResourceValidationTest.DynamicReservation")
    def test_a_framework_reserves_for_its_role_in_its_name(self) -> None:
        self.assertEqual(self.reserve("one", "one", reserved("cpus", "one", "ops")), FINISHED)

    @mesos("ReserveOperationValidationTest.MatchingRole")
    def test_a_framework_does_not_reserve_for_a_role_that_it_lacks(self) -> None:
        for roles in ("one", "one two"):
            self.assertEqual(self.reserve(roles, "one", allocated(reserved("cpus", "other", "ops"), "other")), ERROR)

    @mesos("ReserveOperationValidationTest.DisallowReservingToStar")
    def test_nothing_is_reserved_for_the_default_role(self) -> None:
        for roles in ("*", "one *"):
            self.assertEqual(self.reserve(roles, "*", reserved("cpus", "*", "ops")), ERROR)

    @mesos("ReserveOperationValidationTest.NonMatchingPrincipal")
    def test_a_reservation_in_the_name_of_another_is_refused(self) -> None:
        self.assertEqual(self.reserve("one", "one", reserved("cpus", "one", "ann")), ERROR)

    @mesos("ReserveOperationValidationTest.ReservationInfoMissingPrincipal")
    def test_a_principal_must_be_named_in_its_reservation(self) -> None:
        self.assertEqual(self.reserve("one", "one", reserved("cpus", "one")), ERROR)

    @mesos("ReserveOperationValidationTest.StaticReservation")
    def test_a_static_reservation_cannot_be_made(self) -> None:
        self.assertEqual(self.reserve("one", "one", static("cpus", "one")), ERROR)

    @mesos("ReserveOperationValidationTest.NoPersistentVolumes")
    def test_a_volume_cannot_be_reserved(self) -> None:
        self.assertEqual(self.reserve("one", "one", reserved("cpus", "one", "ops"), volume(DISK)), ERROR)

    @mesos("ReserveOperationValidationTest.MismatchedAllocation")
    def test_an_offer_for_one_role_is_not_reserved_for_another(self) -> None:
        self.assertEqual(self.reserve("one two", "two", allocated(reserved("cpus", "one", "ops"), "two")), ERROR)

    @mesos("ReserveOperationValidationTest.MixedAllocationRoles")
    def test_a_reservation_is_allocated_to_one_role(self) -> None:
        wanted = allocated(reserved("cpus", "one", "ops"), "one"), allocated(reserved("mem", "two", "ops"), "two")
        self.assertEqual(self.reserve("one two", "one", *wanted), ERROR)

    @mesos("ReserveOperationValidationTest.UnexpectedAllocatedResource")
    @differs(ALLOCATED)
    def test_an_operator_can_reserve_resources_that_name_an_allocation(self) -> None:
        self.assertEqual(self.operate("RESERVE_RESOURCES", resources=[allocated(reserved("cpus", "one", "ops"), "one")]), 202)

    @mesos("UnreserveOperationValidationTest.WithoutACL")
    def test_without_acls_anybody_undoes_a_reservation(self) -> None:
        wanted = [reserved("cpus", "two", "ann")]
        self.assertEqual(self.operate("RESERVE_RESOURCES", "ann", resources=wanted), 202)
        self.assertEqual(self.operate("UNRESERVE_RESOURCES", "bob", resources=wanted), 202)

    @mesos("CreateOperationValidationTest.NonMatchingPrincipal")
    @differs(CREATOR)
    def test_an_operator_creates_a_volume_in_any_name(self) -> None:
        self.assertEqual([self.create(volume(DISK, name)) for name in ("ops", "ann", None)], [202] * 3)


class WithoutPrincipal(Operations):
    on_path: Json
    on_mount: Json

    @classmethod
    def setUpClass(cls) -> None:
        folder = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-disks-"))

        def disk(kind: str, name: str) -> Json:
            os.mkdir(f"{folder}/{name}")
            return {**DISK, "disk": {"source": {"type": kind, kind.lower(): {"root": f"{folder}/{name}"}}}}
        cls.on_path, cls.on_mount = disk("PATH", "path"), disk("MOUNT", "mount")
        cls.share(Master(), "--resources", json.dumps([*AGENT, cls.on_path, cls.on_mount]))

    def grow(self, grown: Json, addition: Json = DISK) -> int:
        return self.operate("GROW_VOLUME", volume=grown, addition=addition)

    def shrink(self, shrunk: Json, amount: float = 64) -> int:
        return self.operate("SHRINK_VOLUME", volume=shrunk, subtract={"value": amount})

    def destroy(self, *volumes: Json) -> int:
        return self.operate("DESTROY_VOLUMES", volumes=volumes)

    @mesos("ResourceValidationTest.StaticReservation")
    def test_a_task_uses_a_static_reservation(self) -> None:
        scheduler = self.framework("one")
        offer = large_offer(scheduler)
        scheduler.accept(offer, launch(task(offer, command="true", resources=[static("cpus", "one", 8), scalar("mem", 32)])))
        self.assert_has(scheduler.until("t", "TASK_FINISHED"), source="SOURCE_EXECUTOR")

    @mesos("ResourceValidationTest.RevocableDynamicReservation")
    def test_revocable_resources_cannot_be_reserved(self) -> None:
        self.assertEqual(self.operate("RESERVE_RESOURCES", resources=[reserved("cpus", "one", revocable={})]), 400)

    @mesos("ResourceValidationTest.PersistentVolume", "ResourceValidationTest.SharedPersistentVolume")
    def test_a_volume_on_reserved_disk_is_valid_and_can_be_shared(self) -> None:
        self.assertEqual([self.create(volume(disk)) for disk in (DISK, {**DISK, "shared": {}})], [202, 202])

    @mesos("ResourceValidationTest.UnreservedDiskInfo")
    def test_a_volume_on_unreserved_disk_is_refused(self) -> None:
        self.assertEqual(self.create(volume(scalar("disk", 128))), 400)

    @mesos("ResourceValidationTest.InvalidPersistenceID")
    def test_the_id_of_a_volume_has_no_slash(self) -> None:
        self.assertEqual(self.create(volume(DISK, persistence={"id": "id/"})), 400)

    @mesos("ResourceValidationTest.PersistentVolumeWithoutVolumeInfo")
    def test_a_volume_needs_a_place_in_the_container(self) -> None:
        self.assertEqual(self.create(volume(DISK, volume=None)), 400)

    @mesos("ResourceValidationTest.PersistentVolumeWithHostPath")
    def test_a_volume_has_no_path_of_the_host(self) -> None:
        self.assertEqual(self.create(volume(DISK, volume={"container_path": "data", "mode": "RW", "host_path": "place"})), 400)

    @mesos("ResourceValidationTest.NonPersistentVolume")
    def test_a_volume_without_an_id_is_refused(self) -> None:
        self.assertEqual(self.create(volume(DISK, persistence=None)), 400)

    @mesos("ResourceValidationTest.RevocablePersistentVolume")
    def test_a_volume_on_revocable_disk_is_refused(self) -> None:
        self.assertEqual(self.create(volume({**DISK, "revocable": {}})), 400)

    @mesos("ResourceValidationTest.UnshareableResource")
    def test_only_volumes_are_shared(self) -> None:
        self.assertEqual(self.operate("RESERVE_RESOURCES", resources=[reserved("disk", "one", shared={})]), 400)

    @mesos("UnreserveOperationValidationTest.FrameworkMissingPrincipal")
    def test_a_reservation_without_a_principal_can_be_undone(self) -> None:
        for kind in ("RESERVE", "UNRESERVE"):
            self.assertEqual(self.tried(self.framework("two"), "two", kind, resources=[reserved("cpus", "two")]), FINISHED)

    @mesos("UnreserveOperationValidationTest.StaticReservation")
    def test_a_static_reservation_cannot_be_undone(self) -> None:
        self.assertEqual(self.operate("UNRESERVE_RESOURCES", resources=[static("cpus", "one")]), 400)

    @mesos("UnreserveOperationValidationTest.NoPersistentVolumes")
    def test_a_volume_cannot_be_unreserved(self) -> None:
        self.assertEqual(self.operate("RESERVE_RESOURCES", resources=[reserved("cpus", "one")]), 202)
        self.assertEqual(self.operate("UNRESERVE_RESOURCES", resources=[reserved("cpus", "one"), self.created()]), 400)

    @mesos("CreateOperationValidationTest.PersistentVolumes")
    def test_only_volumes_are_created(self) -> None:
        self.assertEqual([self.create(volume(DISK), CPUS), self.create(volume(DISK))], [400, 202])

    @mesos("CreateOperationValidationTest.DuplicatedPersistenceID")
    def test_two_volumes_of_a_role_differ_in_their_ids(self) -> None:
        first, second = self.created(), volume(DISK)
        self.assertEqual(self.create(second, {**second, "scalar": {"value": 64}}), 400)
        self.assertEqual(self.create(first), 400)

    @mesos("CreateOperationValidationTest.ReadOnlyPersistentVolume")
    def test_a_volume_is_not_created_for_reading_only(self) -> None:
        self.assertEqual(self.create(volume(DISK, volume={"container_path": "data", "mode": "RO"})), 400)

    @mesos("CreateOperationValidationTest.SharedVolumeBasedOnCapability")
    def test_a_framework_needs_a_capability_to_create_a_shared_volume(self) -> None:
        shared = {**DISK, "shared": {}}
        self.created(shared)
        self.assertEqual(self.tried(self.framework("one", more=("SHARED_RESOURCES",)), "one", "CREATE", volumes=[volume(shared)]), FINISHED)
        self.assertEqual(self.tried(self.framework("one"), "one", "CREATE", volumes=[volume(shared)]), ERROR)

    @mesos("CreateOperationValidationTest.InsufficientDiskResource")
    def test_a_volume_that_is_larger_than_the_offer_changes_nothing(self) -> None:
        def disks(offer: Json) -> list[Json]:
            return [one for one in offer["resources"] if one["name"] == "disk"]
        scheduler = self.framework("two")
        offer = large_offer(scheduler)
        scheduler.accept(offer, {"type": "CREATE", "create": {"volumes": [volume(static("disk", "two", 2000))]}})
        self.assertEqual(amounts(disks(offer)), {"disk": 11000})
        self.assertCountEqual(disks(large_offer(scheduler)), disks(offer))

    @mesos("CreateOperationValidationTest.MixedAllocationRole")
    def test_new_volumes_are_allocated_to_one_role(self) -> None:
        volumes = [allocated(volume(static("disk", role, 128)), role) for role in ("one", "two")]
        self.assertEqual(self.tried(self.framework("one", "two"), "one", "CREATE", volumes=volumes), ERROR)

    @mesos("DestroyOperationValidationTest.PersistentVolumes")
    def test_only_volumes_are_destroyed(self) -> None:
        made = self.created()
        self.assertEqual([self.destroy(made, CPUS), self.destroy(made)], [400, 202])

    @mesos("DestroyOperationValidationTest.SharedPersistentVolumeInUse")
    @differs(NOT_DESTROYED)
    def test_a_shared_volume_is_not_destroyed_while_a_task_has_it(self) -> None:
        shared = self.created({**DISK, "shared": {}})
        scheduler = self.framework("one", more=("SHARED_RESOURCES",))
        offer = large_offer(scheduler)
        scheduler.accept(offer, launch(task(offer, resources=[*resources(), shared])))
        scheduler.until("t", "TASK_RUNNING")
        busy = self.destroy(shared)
        scheduler.kill()
        scheduler.until("t", "TASK_KILLED")
        until(lambda: self.destroy(shared) == 202)
        self.assertEqual(busy, 409)

    @mesos("DestroyOperationValidationTest.UnknownPersistentVolume")
    @differs(NOT_DESTROYED)
    def test_an_unknown_volume_cannot_be_destroyed(self) -> None:
        self.assertEqual([self.destroy(self.created()), self.destroy(volume(DISK))], [202, 409])

    @mesos("GrowVolumeOperationValidationTest.Valid", "ShrinkVolumeOperationValidationTest.Valid")
    def test_a_volume_grows_and_shrinks(self) -> None:
        self.assertEqual([self.grow(self.created()), self.shrink(self.created())], [202, 202])

    @mesos("GrowVolumeOperationValidationTest.NonPersistentVolume", "ShrinkVolumeOperationValidationTest.NonPersistentVolume")
    def test_only_volumes_are_resized(self) -> None:
        nameless = volume(DISK, persistence=None)
        self.assertEqual([self.grow(nameless), self.shrink(nameless)], [400, 400])

    @mesos("GrowVolumeOperationValidationTest.ZeroAddition", "ShrinkVolumeOperationValidationTest.ZeroSubtract")
    def test_a_volume_is_not_resized_by_nothing(self) -> None:
        made = self.created()
        self.assertEqual([self.grow(made, static("disk", "one", 0)), self.shrink(made, 0)], [400, 400])

    @mesos("GrowVolumeOperationValidationTest.IncompatibleDisk")
    def test_a_volume_does_not_grow_on_another_disk(self) -> None:
        self.assertEqual(self.grow(self.created(self.on_path)), 400)

    @mesos("GrowVolumeOperationValidationTest.Shared", "ShrinkVolumeOperationValidationTest.Shared")
    def test_a_shared_volume_is_not_resized(self) -> None:
        shared = self.created({**DISK, "shared": {}})
        self.assertEqual([self.grow(shared), self.shrink(shared)], [400, 400])

    @mesos("GrowVolumeOperationValidationTest.Mount", "ShrinkVolumeOperationValidationTest.Mount")
    def test_a_volume_on_a_mount_disk_is_not_resized(self) -> None:
        mounted = self.created(self.on_mount)
        self.assertEqual([self.grow(mounted, self.on_mount), self.shrink(mounted)], [400, 400])

    @mesos("ShrinkVolumeOperationValidationTest.EmptyAfterShrink")
    def test_a_volume_does_not_shrink_to_nothing(self) -> None:
        self.assertEqual(self.shrink(self.created(), 128), 400)


class Quotas(Case):
    @mesos("MasterCallValidationTest.UpdateQuota")
    @differs(QUOTA_OF_ALL, HUGE_QUOTA, QUOTA_OF_PORTS)
    def test_a_quota_has_a_role_and_guarantees_within_its_limits(self) -> None:
        master = self.master()

        def update(role: str | None = "one", **sides: dict[str, float]) -> int:
            config: Json = {side: {name: {"value": amount} for name, amount in given.items()} for side, given in sides.items()}
            return master.post("UPDATE_QUOTA", force=True, quota_configs=[config if role is None else {**config, "role": role}]).status
        small, large = {"cpus": 10.0, "mem": 20.0}, {"cpus": 20.0, "mem": 40.0}
        most = {"disk": 2.0 ** 40, "mem": 2.0 ** 40, "cpus": 1e12, "other": 1e12}
        self.assertEqual([master.post("UPDATE_QUOTA").status, update(None), update(""), update(guarantees=large, limits=small)], [400] * 4)
        self.assertEqual([master.post("UPDATE_QUOTA", force=False).status, update(), update(guarantees=small, limits=small),
                          update(guarantees=small, limits=large), update(guarantees={**small, "disk": 10}, limits={**small, "gpu": 1})],
                         [200] * 5)
        self.assertEqual(update(guarantees=most, limits=most), 200)
        self.assertEqual([update(limits={name: amount + 1}) for name, amount in most.items()], [200] * len(most))
        self.assert_differs(QUOTA_OF_ALL, update("*"), mesos=200, meseta=400)
        self.assert_differs(QUOTA_OF_PORTS, update(guarantees={"ports": 1e12}, limits={"ports": 1e12}), mesos=200, meseta=400)


if __name__ == "__main__":
    unittest.main()
