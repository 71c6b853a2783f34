"""The daemons and the machine that run on the folders of samples. They never remove these folders."""

import contextlib
import os
import subprocess
import types
from pathlib import Path

from cluster import MESETA, Daemon, free_port
from joined import Cleanups, Host, Person

# Samples contain these ports. No other test and no default uses them. The machine also takes the ports that follow its own.
AGENT_PORT, LOCAL_PORT, MASTER_PORT, DOWNLOAD_PORT, MACHINE_PORT = 7351, 7352, 7353, 7354, 7360


class SampleDaemon(Daemon):
    def __init__(self, kind: str, work: Path, *flags: object, port: int = 0) -> None:
        self.beside = True  # This keeps close() from removing the folder.
        self.folder = types.SimpleNamespace(name=str(work))
        self.port = port or free_port()
        self.address = f"127.0.0.1:{self.port}"
        # `mesos-master` accepts only flags of the form --NAME=VALUE.
        self.command = [MESETA, kind, f"--work_dir={work}", f"--port={self.port}", *map(str, flags)]
        self.start()

    def start(self) -> None:
        self.process = subprocess.Popen(self.command, stdout=subprocess.PIPE, text=True, env={"MESETA_LOG_LEVEL": "error", **os.environ})
        self.await_start()


def lasting_user(master: SampleDaemon | None = None) -> Person:
    """Returns a user whose home is never removed, and whose commands go to this master."""
    user = Person(contextlib.ExitStack().callback)
    if master:
        user.variables["MESETA_MASTER"] = master.address
    return user


def sample_host(cleanups: Cleanups, sample: Path) -> Host:
    """Returns the machine of a machine sample, with the login of its admin. It finds no etcd, so its master uses SQLite."""
    host = Host(cleanups, "first")
    host.folder = sample / "folder"
    host.flags = ["--foreground", "--dir", str(host.folder), "--hostname", host.name, "--ip", host.ip, "--port", str(MACHINE_PORT)]
    host.variables["HOME"] = str(sample / "admin")
    return host
