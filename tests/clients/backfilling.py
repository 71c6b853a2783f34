"""FCFS and EASY backfilling for a machine of equal processors, as simple as possible."""

import math
from typing import NamedTuple

SLACK = 0.1  # Estimated ends that are so close are simultaneous.


class Job(NamedTuple):
    name: str
    submit: float
    size: int
    runs: float
    estimate: float


def reservation(first: Job, free: int, running: list[tuple[float, Job]], now: float) -> tuple[float, int]:
    """When the job is expected to fit, and how many processors it leaves then."""
    ends = [(max(start + job.estimate, now), job.size) for start, job in running]
    for time, _ in sorted(ends):
        if free + sum(size for end, size in ends if end <= time) >= first.size:
            return time, free + sum(size for end, size in ends if end <= time + SLACK) - first.size
    raise AssertionError("the job is larger than the machine")


def start_times(jobs: list[Job], processors: int, backfill: bool, ends: dict[str, float]) -> dict[str, float]:
    """By name, of the jobs that start. A job in `ends` ends at that time, and not after its running time."""
    def end(start: float, job: Job) -> float:
        return max(start, ends.get(job.name, start + job.runs))

    coming = sorted((job for job in jobs if job.size <= processors), key=lambda job: job.submit)[::-1]
    queue: list[Job] = []
    running: list[tuple[float, Job]] = []
    starts = {}
    while coming or queue:
        now = min([end(start, job) for start, job in running] + [job.submit for job in coming[-1:]])
        running = [(start, job) for start, job in running if end(start, job) > now]
        while coming and coming[-1].submit <= now:
            queue.append(coming.pop())
        free = processors - sum(job.size for _, job in running)
        waiting: list[Job] = []
        shadow, extra = -math.inf, 0
        for job in queue:
            short = now + job.estimate <= shadow + SLACK
            if job.size <= free and (not waiting or short or job.size <= extra):
                extra -= job.size if waiting and not short else 0
                free -= job.size
                running.append((now, job))
                starts[job.name] = now
                continue
            if backfill and not waiting:
                shadow, extra = reservation(job, free, running, now)
            waiting.append(job)
        queue = waiting
    return starts
