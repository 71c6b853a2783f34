"""What the cases about the master's tasks, offers, pages and recovery share."""

from typing import Any

from case import Case, Master, until
from marks import Cause, Difference
from messages import Json, amounts, capabilities, launch, task
from peers import Executor, Scheduler

ALICE, BOB = ("alice", "secret of alice"), ("bob", "secret of bob")
CREDENTIALS = {"credentials": [{"principal": principal, "secret": secret} for principal, secret in (ALICE, BOB)]}
AWARE: Json = {"capabilities": capabilities("PARTITION_AWARE")}
STAGING_STATUS = Difference("`statuses` of a task in pages", "begin with the first update", "begin with `TASK_STAGING`", Cause.RELEASED)


def in_roles(*roles: str, also: tuple[str, ...] = ()) -> Json:
    return {"roles": list(roles), "capabilities": capabilities("MULTI_ROLE", *also)}


def size(*offers: Json) -> tuple[float, float]:
    """Their processors and memory."""
    sums = amounts([entry for offer in offers for entry in offer["resources"]])
    return sums.get("cpus", 0), sums.get("mem", 0)


def plain(entries: list[Json]) -> Json:
    """Amounts, and ranges as pairs."""
    ranges = {one["name"]: [(part["begin"], part["end"]) for part in one["ranges"]["range"]] for one in entries if "ranges" in one}
    return {**amounts(entries), **ranges}


def metrics(master: Master, scheduler: Scheduler | None = None) -> Json:
    """Those of the master or of a framework, without their prefix."""
    prefix = f"master/frameworks/{scheduler.info['name']}/{scheduler.id['value']}/" if scheduler else "master/"
    return {key.removeprefix(prefix): number for key, number in master.page("/metrics/snapshot").items() if key.startswith(prefix)}


class MasterCase(Case):
    def start(self, scheduler: Scheduler, offer: Json, *names: str, executor: Executor | None = None, refuse: float = 0,
              **fields: Any) -> Executor:
        """Runs tasks, each with all of the offer by default. A new executor has no resources, and the name of the first task."""
        executor = executor or self.executor(names[0], resources=[])
        fields.setdefault("resources", offer["resources"])
        scheduler.accept(offer, launch(*(task(offer, name, executor=executor.info, **fields) for name in names)), refuse=refuse)
        if not executor.environment:
            executor.subscribe()
        for name in names:
            self.assertEqual(executor.next("LAUNCH")["task"]["task_id"]["value"], name)
            executor.update(name, "TASK_RUNNING")
            self.assert_has(scheduler.update(name), state="TASK_RUNNING", executor_id=executor.info["executor_id"])
        return executor

    def kill(self, scheduler: Scheduler, executor: Executor, name: str = "t") -> None:
        scheduler.kill(name)
        self.assertEqual(executor.next("KILL")["task_id"]["value"], name)
        executor.update(name, "TASK_KILLED")
        self.assert_has(scheduler.update(name), state="TASK_KILLED")

    def assert_starts(self, scheduler: Scheduler, name: str = "t") -> None:
        self.assertEqual([scheduler.update(name)["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])

    def await_acknowledgements(self, master: Master, count: int) -> None:
        until(lambda: master.metric("master/valid_status_update_acknowledgements") >= count)
