"""The rows of docker_compose_probe_test.py. Each has a piece of a Compose file, and a probe that says what the container sees."""

import dataclasses
from collections.abc import Mapping

from images import Image, layer, shell

CONTAINERIZERS = ("docker", "mesos")
OUT = "/out"  # All containers have this folder of the test.
# The functions that a probe can use. `cgroup` prints the first word of the first of these files that exists, in either version of cgroups.
LIBRARY = """
cgroup() { for file; do if read -r word _ 2> /dev/null < /sys/fs/cgroup/$file; then echo $word; return; fi; done; }
status() { for field; do busybox grep "^$field:" /proc/self/status | busybox xargs; done; }
works() { if ( eval "$1" ) > /dev/null 2>&1; then echo yes; else echo no; fi; }
"""
IMAGES = {"probe": Image(shell(), layer(("shipped/file", b"shipped\n")), Env=["PATH=/bin"]),
          "probe-of-web": Image(shell(), Env=["PATH=/bin"], User="web", StopSignal="SIGUSR2")}


@dataclasses.dataclass(frozen=True)
class Difference:
    """What the probe prints under Meseta, and why that is not what it prints under Compose."""

    why: str
    output: str
    containerizers: tuple[str, ...] = CONTAINERIZERS


@dataclasses.dataclass(frozen=True)
class Row:
    """A service whose command runs the probe, and then waits.

    What the probe prints is read after `down`, so a trap can add to it. `output` is what it must print under Compose.
    """

    name: str
    keys: Mapping[str, object]
    probe: str
    output: str
    differences: tuple[Difference, ...] = ()
    in_exec: bool = False  # The probe must print the same if it is run with `exec`.
    more: Mapping[str, Mapping[str, object]] = dataclasses.field(default_factory=dict)  # More services, volumes and networks.

    def expected(self, containerizer: str) -> str:
        return next((one.output for one in self.differences if containerizer in one.containerizers), self.output)


CONFINED = "services are confined: they lack MKNOD and NET_RAW, and gain no privileges"
HAS_INIT = "the first process is always meseta-init"
TRAPS = "for signal in TERM QUIT USR2; do trap \"echo $signal; exit\" $signal; done"
FIRST = "[ $$ = 1 ] && echo first || echo later"

ROWS = (
    Row("user", {"user": "web:log"}, "id -u; id -g", "1234 88", in_exec=True),
    Row("user-of-image", {"image": "probe-of-web"}, "id -u; id -G; status CapEff", "1234 77 88 CapEff: 0000000000000000"),
    Row("usual-rights", {}, "status CapEff NoNewPrivs Seccomp", "CapEff: 00000000a80425fb NoNewPrivs: 0 Seccomp: 2",
        (Difference(CONFINED, "CapEff: 00000000a00405fb NoNewPrivs: 1 Seccomp: 2"),)),
    Row("drops-some", {"cap_drop": ["CHOWN", "MKNOD", "cap_net_raw"]}, "status CapEff CapBnd; works 'busybox chown 1 /shipped/file'",
        "CapEff: 00000000a00405fa CapBnd: 00000000a00405fa no", in_exec=True),
    Row("drops-all", {"cap_drop": ["ALL"], "cap_add": ["KILL", "SETUID"]}, "status CapEff CapBnd Seccomp",
        "CapEff: 00000000000000a0 CapBnd: 00000000000000a0 Seccomp: 2", in_exec=True),
    Row("adds-one", {"cap_drop": ["ALL"], "cap_add": ["NET_ADMIN"]}, "status CapEff Seccomp", "CapEff: 0000000000001000 Seccomp: 2",
        (Difference("a capability beyond the usual ones lifts the filter", "CapEff: 0000000000001000 Seccomp: 0", ("mesos",)),)),
    Row("no-new-privileges", {"security_opt": ["no-new-privileges:true"]}, "status NoNewPrivs", "NoNewPrivs: 1", in_exec=True),
    # In `docker exec`, runc sometimes raises the soft limit of open files to the hard one, so another soft limit is probed.
    Row("limits", {"pids_limit": 40, "cpus": 0.5, "mem_limit": "48m", "ulimits": {"nofile": 200, "locks": {"soft": 100, "hard": 300}}},
        "cgroup pids.max pids/pids.max; cgroup cpu.max cpu/cpu.cfs_quota_us; cgroup memory.max memory/memory.limit_in_bytes; "
        "ulimit -Hn; busybox grep locks /proc/self/limits", "40 50000 50331648 200 Max file locks 100 300 locks", in_exec=True),
    Row("limits-of-deploy", {"deploy": {"resources": {"limits": {"cpus": "0.75", "pids": 50}, "reservations": {"cpus": "0.1"}}}},
        "cgroup pids.max pids/pids.max; cgroup cpu.max cpu/cpu.cfs_quota_us", "50 75000"),
    Row("host-name", {"hostname": "mail.example.org"}, "busybox hostname; cat /etc/hostname; echo $HOSTNAME; works 'busybox hostname -i'",
        "mail.example.org mail.example.org mail.example.org yes", in_exec=True),
    Row("host-name-on-host", {"hostname": "alone", "network_mode": "host"}, "busybox hostname", "alone"),
    Row("sysctls", {"sysctls": {"net.core.somaxconn": 777, "net.ipv4.ip_unprivileged_port_start": 500, "kernel.shmmni": 99}},
        "cd /proc/sys; cat net/core/somaxconn net/ipv4/ip_unprivileged_port_start kernel/shmmni net/ipv4/ping_group_range; "
        "works 'echo 1 > net/core/somaxconn'", "777 500 99 0 2147483647 no", in_exec=True),
    Row("mounts", {"read_only": True, "tmpfs": ["/scratch"], "shm_size": "3m", "volumes": ["filled:/shipped", "other:/other:ro"]},
        "for folder in /bin /scratch /shipped /other; do works \"touch $folder/new\"; done; cat /shipped/file; "
        "busybox df -m /dev/shm | busybox awk 'NR > 1 {print $2}'", "no yes yes no shipped 3",
        more={"volumes": {"filled": {}, "other": {}}}),
    Row("shared-memory", {}, "[ $(busybox df -m /dev/shm | busybox awk 'NR > 1 {print $2}') = 64 ] && echo small || echo large", "small",
        (Difference("without `shm_size` it is half of the machine's memory", "large", ("mesos",)),)),
    Row("devices", {"devices": ["/dev/fuse:/dev/read:r", "/dev/net/tun:/dev/both"]},
        "works ': < /dev/read'; works ': > /dev/read'; works ': > /dev/both'", "yes no yes", in_exec=True),
    Row("first-process", {}, FIRST, "first", (Difference(HAS_INIT, "later", ("mesos",)),)),
    Row("init", {"init": True}, FIRST + "; (sleep 0.1 &); sleep 1; busybox grep -l 'State:.Z' /proc/*/status", "later"),
    Row("signal", {"stop_grace_period": "1m"}, TRAPS, "TERM"),
    Row("signal-of-image", {"image": "probe-of-web", "stop_grace_period": "1m"}, TRAPS, "USR2"),
    Row("stop-signal", {"image": "probe-of-web", "stop_signal": "SIGQUIT", "init": True, "stop_grace_period": "1m"}, TRAPS, "QUIT"),
)
