"""Real daemons of Slurm: one slurmdbd, and a cluster for each workload.

They need namespaces of their own, with only loopback. They end with the first process of these.
"""

import os
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from workload import CPUS, NODES, USERS, Job, Workload


def wait_until(what: str, done: Callable[[], bool], seconds: int = 180, pause: int = 1) -> None:
    end = time.monotonic() + seconds
    while not done():
        if time.monotonic() > end:
            raise TimeoutError(f"waited {seconds} s for {what}")
        time.sleep(pause)


class Folder:
    """Runs commands with the configuration in one folder."""

    def __init__(self, path: Path) -> None:
        self.path = path
        path.mkdir()
        self.environment = {"PATH": os.environ["PATH"], "SLURM_CONF": str(path / "slurm.conf"), "TZ": "UTC"}

    def configure(self, name: str, **settings: object) -> None:
        (self.path / name).write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")

    def run(self, *command: str, check: bool = True, user: str | None = None) -> str:
        done = subprocess.run(command, cwd=self.path, env=self.environment, user=user, capture_output=True, text=True, check=False)
        if check and done.returncode != 0:
            raise RuntimeError(f"{' '.join(command)}: {done.stdout}{done.stderr}")
        return done.stdout

    def start(self, *command: str) -> None:
        with open(self.path / f"{command[0]}.log", "ab") as log:
            subprocess.Popen(command, cwd=self.path, env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)


class Accounting(Folder):
    def __init__(self, path: Path) -> None:
        super().__init__(path)
        self.run("ip", "link", "set", "lo", "up")
        self.run("ip", "address", "add", "127.0.0.2/8", "dev", "lo")  # Without a second address, Slurm resolves no name.
        self.run("hostname", "localhost")
        self.run("mungekey", "--create", "--keyfile=key")
        self.run("munged", "--force", f"--socket={path}/munge", *(f"--{kind}-file={path}/{kind}" for kind in ("key", "pid", "log", "seed")))
        database = ["--no-defaults", f"--datadir={path}/data", "--user=root", "--innodb-flush-log-at-trx-commit=0"]
        self.run("mariadb-install-db", *database, "--skip-test-db")
        self.start("mariadbd", *database, "--bind-address=127.0.0.1", f"--socket={path}/sql", "--skip-grant-tables")
        wait_until("MariaDB", lambda: "alive" in self.run("mariadb-admin", "--no-defaults", "-S", f"{path}/sql", "ping", check=False))
        access = {"SlurmUser": "root", "AuthInfo": f"socket={path}/munge"}
        self.settings = access | {"SlurmctldHost": "localhost(127.0.0.1)", "AccountingStorageType": "accounting_storage/slurmdbd",
                                  "AccountingStorageHost": "127.0.0.1", "AccountingStoragePass": f"{path}/munge"}
        self.configure("slurm.conf", **self.settings, ClusterName="none")
        self.configure("slurmdbd.conf", **access, DbdHost="localhost", DbdAddr="127.0.0.1", StorageType="accounting_storage/mysql",
                       StorageHost="127.0.0.1", StorageUser="root", PidFile=path / "slurmdbd.pid")
        (path / "slurmdbd.conf").chmod(0o600)
        self.start("slurmdbd", "-D")
        wait_until("slurmdbd", lambda: "normal" in self.run("sacctmgr", "show", "qos", check=False))
        self.run("sacctmgr", "-i", "add", "qos", "high", "priority=100", "MaxTRESPerUser=cpu=8")


class Cluster(Folder):
    def __init__(self, accounting: Accounting, number: int, workload: Workload) -> None:
        name = f"lab{number}"
        super().__init__(accounting.path.parent / name)
        self.workload = workload
        path, port, nodes = self.path, 10000 + (NODES + 1) * number, workload.nodes
        self.configure(
            "slurm.conf", **accounting.settings, **workload.settings, ClusterName=name, SlurmctldPort=port, StateSaveLocation=path,
            SlurmdSpoolDir=path / "%n", SlurmctldPidFile=path / "slurmctld.pid", SlurmdPidFile=path / "%n.pid",
            ProctrackType="proctrack/pgid", MailProg="/bin/true", SlurmdParameters="config_overrides", ReturnToService=2,
            SelectType="select/cons_tres", SelectTypeParameters="CR_CPU_Memory", DefMemPerCPU=100, PriorityType="priority/multifactor",
            PriorityCalcPeriod=1, AccountingStorageEnforce="associations,limits,qos",
            NodeName=f"n[1-{nodes}] NodeHostname=localhost NodeAddr=127.0.0.1 Port=[{port + 1}-{port + nodes}] CPUs={CPUS} RealMemory=8000")
        with open(path / "slurm.conf", "a", encoding="utf-8") as file:
            file.writelines(f"PartitionName={partition}\n" for partition in workload.partitions)
        here = f"cluster={name}"
        orders = [f"add cluster {name}", f"add account science,guests {here}", f"add account physics,biology parent=science {here}"]
        orders += [f"add user {','.join(users)} account={account} qos=normal,high {here}" for account, users in USERS.items()]
        for order in orders:
            self.run("sacctmgr", "-i", *order.split())
        for change in workload.changes:
            self.run("sacctmgr", "-i", "modify", *change.replace(" set ", f" where {here} set ").split())

    def submit(self, jobs: list[Job]) -> None:
        begin = time.monotonic()
        for job in jobs:
            time.sleep(max(0, begin + job.at - time.monotonic()))
            self.run("sbatch", "-o/dev/null", *job.flags, "--wrap", f"exec sleep {job.seconds}", user=job.user)
        wait_until("the jobs", lambda: not self.run("squeue", "--noheader"), seconds=1200, pause=5)
        time.sleep(6)  # Until slurmdbd has the last end.

    def record(self, commands: str) -> dict[str, str]:
        """Runs the workload, and returns slurm.conf and the files that the commands write."""
        self.start("slurmctld", "-D")
        # Its timers begin when it is ready, and a replay takes BOOT_TIME for that. So nothing else should slow its start.
        wait_until("slurmctld", lambda: "UP" in self.run("scontrol", "ping", check=False))
        for node in range(1, self.workload.nodes + 1):
            self.start("slurmd", "-D", "-N", f"n{node}")
        wait_until("the nodes", lambda: self.run("sinfo", "-hN", "-o%T", check=False).split() == ["idle"] * self.workload.nodes, pause=3)
        self.submit(self.workload.earlier)
        self.environment["FROM"] = time.strftime("%FT%T", time.gmtime())
        if self.workload.reservation:
            self.run("scontrol", "create", "reservation", "reservation=repair", "users=root", "flags=maint", *self.workload.reservation)
        self.submit(self.workload.jobs)
        self.run("sh", "-ec", commands)
        return {file.name: file.read_text(encoding="utf-8") for file in [*sorted(self.path.glob("*.txt")), self.path / "slurm.conf"]}
