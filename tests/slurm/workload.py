"""A random site of Slurm: its settings, its limits, a reservation, and six minutes of jobs."""

import random
from dataclasses import dataclass

NODES = 6
CPUS = 4
# Users that each Debian has.
USERS = {"physics": ["daemon", "bin"], "biology": ["sys", "games"], "guests": ["man"]}


@dataclass
class Job:
    at: float
    seconds: int
    user: str
    flags: list[str]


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
        self.changes += ["account guests set " + draw.choice(["GrpTRES=cpu=4", "GrpTRES=cpu=6", "GrpJobs=2"]),
                         "user bin set " + draw.choice(["MaxJobs=1", "MaxJobs=2", "GrpTRES=cpu=8"])]
        self.reservation = [f"starttime=now+{draw.randint(150, 260)}", "duration=1", f"nodes=n[{draw.choice([1, 4, 5])}-{NODES}]"]
        # They end before the log begins, so only sshare tells of them.
        self.earlier = [Job(0, draw.randint(5, 25), user, ["-A", account, "-c4", "-t1"]) for account in USERS for user in USERS[account]]
        self.jobs: list[Job] = []
        at = 0.0
        while (at := at + draw.expovariate(1 / 4.5)) < 360:
            account = draw.choice(["physics", "physics", "biology", "biology", "guests"])
            cpus = draw.choice([1, 1, 2, 2, 4] + [4, 8] * (account != "guests"))
            seconds = draw.randint(10, 55)
            shape = ["-N2", "-n2", "-c4"] if cpus > CPUS else ["-N1", f"-c{cpus}"]
            qos = "high" if draw.random() < 0.2 else "normal"
            self.jobs.append(Job(at, seconds, draw.choice(USERS[account]),
                                 ["-A", account, "-q", qos, f"-t{draw.choice([1, 1, 2])}", *shape]))
