"""A random site of Slurm: its settings, its limits, a reservation, and about 1,000 jobs in 24 minutes."""

import random
from dataclasses import dataclass

NODES = 24
CPUS = 4
WAVES = 6
# Users that each Debian has.
USERS = {"physics": ["daemon", "bin"], "biology": ["sys", "games"], "guests": ["man"]}


@dataclass
class Job:
    at: float
    seconds: int
    user: str
    flags: list[str]


def submissions(draw: random.Random) -> list[float]:
    """Each wave asks for more than four times the cluster, and a few jobs come between them.

    The queue mostly drains before the next wave. Under a steady full load, one swapped pair of jobs changes all later waits,
    and Slurm does not repeat its own means.
    """
    times: list[float] = []
    begin = 0.0
    for _ in range(WAVES):
        length = draw.uniform(220, 260)
        times += [begin + draw.uniform(0, 40) for _ in range(150)] + [begin + draw.uniform(0, length) for _ in range(20)]
        begin += length
    return sorted(times)


class Workload:
    def __init__(self, seed: int) -> None:
        draw = random.Random(seed)
        self.settings = {
            "SchedulerParameters": f"bf_interval={draw.choice([5, 10, 30])},bf_resolution={draw.choice([1, 10])},"
                                   f"bf_max_job_test={draw.choice([5, 500, 500])}",
            "PriorityWeightAge": draw.choice([1000, 5000]), "PriorityWeightFairshare": draw.choice([10000, 50000]),
            "PriorityWeightQOS": draw.choice([5000, 100000]), "PriorityWeightJobSize": draw.choice([0, 3000]),
            "PriorityDecayHalfLife": draw.choice(["10", "7-0"]), "PriorityMaxAge": "20"}
        self.changes = [f"account {name} set fairshare={draw.choice([1, 2, 5])}" for name in ["science", *USERS]]
        self.changes += ["account guests set " + draw.choice(["GrpTRES=cpu=10", "GrpTRES=cpu=14", "GrpJobs=6"]),
                         "user bin set " + draw.choice(["MaxJobs=5", "MaxJobs=7", "GrpTRES=cpu=20"])]
        self.reservation = [f"starttime=now+{draw.randint(150, 260)}", "duration=1", f"nodes=n[{draw.choice([1, 13, 17])}-{NODES}]"]
        # They end before the log begins, so only sshare tells of them.
        self.earlier = [Job(0, draw.randint(5, 25), user, ["-A", account, "-N2", "-c4", "-t1"])
                        for account in USERS for user in USERS[account]]
        self.jobs: list[Job] = []
        for at in submissions(draw):
            account = draw.choice(["physics", "physics", "biology", "biology", "guests"])
            cpus = draw.choice([1, 1, 2, 2, 4] + [4, 8] * (account != "guests"))
            seconds = draw.randint(10, 55)
            shape = ["-N2", "-n2", "-c4"] if cpus > CPUS else ["-N1", f"-c{cpus}"]
            qos = "high" if draw.random() < 0.2 else "normal"
            self.jobs.append(Job(at, seconds, draw.choice(USERS[account]),
                                 ["-A", account, "-q", qos, f"-t{draw.choice([1, 1, 2])}", *shape]))
