"""The sites of the real Slurm: their settings, limits, reservations and jobs."""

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
    """A random site with one partition, and about 1,000 jobs in 24 minutes."""

    nodes = NODES
    partitions: tuple[str, ...] = ("batch Nodes=ALL Default=YES",)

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


class TwoPartitions(Workload):
    """A site with two partitions that have no node in common, and four rounds of jobs.

    In each round, a wide job of physics waits for a job that can run for four minutes. A later job of biology finds a free node, but
    would delay the wide job. The guests run jobs with limits of one and five minutes in the other partition. If their ends counted,
    the wide job would be planned for minute five, and the later job would pass it. The partitions change roles after each round.
    """

    nodes = 4
    partitions = ("left Nodes=n[1-2] Default=YES", "right Nodes=n[3-4]")

    def __init__(self) -> None:
        super().__init__(0)
        self.settings = {"SchedulerParameters": "bf_interval=5,bf_resolution=1"}
        self.changes, self.reservation, self.earlier, self.jobs = [], [], [], []
        for turn in range(4):
            own, other = ("left", "right") if turn % 2 == 0 else ("right", "left")
            for at, seconds, account, partition, minutes, nodes in (
                    (0, 45, "guests", other, 1, 1), (0, 45, "guests", other, 5, 1), (0, 45, "guests", own, 4, 1),
                    (5, 5, "physics", own, 1, 2), (12, 55, "biology", own, 4, 1)):
                flags = ["-A", account, "-p", partition, f"-t{minutes}", f"-N{nodes}", f"-n{nodes}", f"-c{CPUS}"]
                self.jobs.append(Job(120 * turn + at, seconds, USERS[account][0], flags))
