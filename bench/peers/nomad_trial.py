"""One cluster of one node, Nomad's or Meseta's, from its start to its figures.

nomad.py starts it as the first process of new namespaces. So nothing that it starts reaches another network, each process that it
sees belongs to the cluster, and all of them end with it.
"""

import contextlib
import fcntl
import json
import os
import select
import signal
import socket
import statistics
import struct
import subprocess
import sys
import time
import urllib.request
from collections.abc import Collection
from pathlib import Path
from typing import Any

from programs import Failure, call

SIOCSIFFLAGS, IFF_UP = 0x8914, 1
PATIENCE = 300  # Seconds.
REST = 3  # Seconds before memory is read.
REPLACEMENTS = 3
RESTART_DELAY = "100ms"  # The least that Meseta allows.
AVAILABLE_MIB_MIN = 1024
# Neither Consul nor Vault, and none of those that ask the metadata address of a cloud.
FINGERPRINTERS = "arch,cpu,host,memory,network,nomad,signal,storage"


def page(port: int, path: str) -> Any:
    with urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", timeout=PATIENCE) as answer:
        return json.load(answer)


class Nomad:
    def __init__(self, program: str, folder: Path) -> None:
        self.program, self.folder = program, folder

    def daemons(self) -> list[list[str]]:
        config = self.folder / "nomad.hcl"
        config.write_text(f"""
            data_dir = "{self.folder}/data"
            bind_addr = "127.0.0.1"
            advertise {{
              http = "127.0.0.1"
              rpc = "127.0.0.1"
              serf = "127.0.0.1"
            }}
            disable_update_check = true
            consul {{
              auto_advertise = false
              server_auto_join = false
              client_auto_join = false
            }}
            vault {{ enabled = false }}
            server {{
              enabled = true
              bootstrap_expect = 1
            }}
            client {{
              enabled = true
              network_interface = "lo"
              cpu_total_compute = 100000
              memory_total_mb = 100000
              gc_max_allocs = 10000
              options {{
                "fingerprint.allowlist" = "{FINGERPRINTERS}"
                "driver.allowlist" = "raw_exec"
              }}
            }}
            plugin "raw_exec" {{
              config {{ enabled = true }}
            }}
        """)
        return [[self.program, "agent", "-config", str(config)]]

    def is_ready(self) -> bool:
        return any(node["Status"] == "ready" and node["Drivers"]["raw_exec"]["Healthy"] for node in page(4646, "/v1/nodes"))

    def submission(self, script: Path, instances: int) -> list[str]:
        job = self.folder / "job.hcl"
        job.write_text(f"""
            job "bench" {{
              group "bench" {{
                count = {instances}
                ephemeral_disk {{ size = 10 }}
                restart {{
                  attempts = 100
                  delay = "{RESTART_DELAY}"
                }}
                task "bench" {{
                  driver = "raw_exec"
                  config {{
                    command = "/bin/sh"
                    args = ["-c", ". {script}"]
                  }}
                  resources {{
                    cpu = 10
                    memory = 10
                  }}
                  logs {{
                    disabled = true
                    max_files = 1
                    max_file_size = 1
                  }}
                }}
              }}
            }}
        """)
        return [self.program, "job", "run", "-detach", str(job)]


class Meseta:
    def __init__(self, program: str, folder: Path, apart: bool) -> None:
        self.program, self.folder, self.apart = program, folder, apart

    def daemons(self) -> list[list[str]]:
        resources = "--resources=cpus:100;mem:100000"
        if self.apart:
            return [[self.program, "master"], [self.program, "agent", "--master=127.0.0.1:5050", resources]]
        return [[self.program, "local", resources]]

    def is_ready(self) -> bool:
        return bool(page(5050, "/metrics/snapshot")["master/slaves_active"])

    def submission(self, script: Path, instances: int) -> list[str]:
        service = {"name": "bench", "instances": instances, "command": f". {script}", "resources": "cpus:0.01;mem:10",
                   "backoff": RESTART_DELAY, "backoff_max": RESTART_DELAY}
        file = self.folder / "services.yaml"
        file.write_text(json.dumps({"namespace": "bench", "services": [service]}))
        return [self.program, "up", str(file), "--wait", "0s"]


def others() -> list[int]:
    return [int(name) for name in os.listdir("/proc") if name.isdigit() and int(name) != os.getpid()]


def sizes_mib(file: str) -> dict[str, float]:
    lines = [line.split() for line in Path(file).read_text().splitlines()]
    return {words[0].rstrip(":"): int(words[1]) / 1024 for words in lines if words[-1] == "kB"}


def processor_seconds() -> float:
    """Returns the processor time of all other processes, including those that have ended."""
    total = sum(os.times()[2:4])
    for pid in others():
        with contextlib.suppress(OSError):
            of_children = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[13:15]
            # The clock that clock_getcpuclockid(3) gives. The ticks of /proc would round a short process to nothing.
            total += time.clock_gettime(~pid << 3 | 2) + sum(map(int, of_children)) / os.sysconf("SC_CLK_TCK")
    return total


def memory(instances: Collection[int] = ()) -> dict[str, float]:
    """In MiB, of all other processes but the instances."""
    time.sleep(REST)
    found = []
    for pid in set(others()) - set(instances):
        with contextlib.suppress(OSError):
            found.append(sizes_mib(f"/proc/{pid}/smaps_rollup"))
    return {"processes": len(found), **{name: sum(one.get(name, 0) for one in found) for name in ("Rss", "Pss", "Anonymous")}}


def start(cluster: Nomad | Meseta, log: Path) -> None:
    with log.open("w") as output:
        daemons = [subprocess.Popen(command, stdout=output, stderr=output) for command in cluster.daemons()]
    deadline = time.monotonic() + PATIENCE
    while time.monotonic() < deadline and all(daemon.poll() is None for daemon in daemons):
        with contextlib.suppress(OSError, KeyError):
            if cluster.is_ready():
                return
        time.sleep(0.1)
    raise Failure(f"{cluster.program}: its node has not become ready\n{log.read_text()[-2000:]}")


def started(pipe: int, count: int) -> list[int]:
    """Waits until so many more instances have written their process ids."""
    text = b""
    deadline = time.monotonic() + PATIENCE
    while (running := text.count(b"\n")) < count:
        if time.monotonic() > deadline:
            raise Failure(f"only {running} of {count} instances run after {PATIENCE} s")
        if sizes_mib("/proc/meminfo")["MemAvailable"] < AVAILABLE_MIB_MIN:
            raise Failure(f"less than {AVAILABLE_MIB_MIN} MiB of memory are left with {running} of {count} instances; lower --instances")
        if select.select([pipe], [], [], 0.2)[0]:
            text += os.read(pipe, 65_536)
    return [int(word) for word in text.split()]


def load(cluster: Nomad | Meseta, count: int) -> dict[str, float]:
    os.mkfifo(cluster.folder / "started")
    pipe = os.open(cluster.folder / "started", os.O_RDWR)
    script = cluster.folder / "instance.sh"
    script.write_text(f"echo $$ > {cluster.folder}/started; exec sleep 3600\n")
    command = cluster.submission(script, count)
    used, begun = processor_seconds(), time.monotonic()
    call(command, cluster.folder)
    instances = started(pipe, count)
    figures = {"seconds": time.monotonic() - begun, "processor": processor_seconds() - used, **memory(instances)}
    if len(set(instances) & set(others())) != count:
        raise Failure(f"{cluster.program}: some of {count} instances have ended, or have started twice")
    replacements = []
    for instance in instances[:REPLACEMENTS]:
        begun = time.monotonic()
        os.kill(instance, signal.SIGKILL)
        started(pipe, 1)
        replacements.append(time.monotonic() - begun)
    return {**figures, "replacement": statistics.median(replacements)}


def main(kind: str, program: str, instances: str) -> None:
    if os.getpid() != 1:
        raise Failure("a trial needs namespaces of its own; run nomad.py")
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
    cluster: Nomad | Meseta = Nomad(program, Path.cwd()) if kind == "nomad" else Meseta(program, Path.cwd(), apart=kind == "apart")
    start(cluster, cluster.folder / "log")
    print(json.dumps({"idle": memory(), "loaded": load(cluster, int(instances)) if int(instances) else {}}))


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except Failure as failure:
        sys.exit(str(failure))
