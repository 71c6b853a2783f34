"""The table of cases in which an image must behave alike under `docker run` and under both containerizers.

The cases follow the specifications of the OCI: config.md and layer.md of image-spec, and config.md, config-linux.md and
runtime-linux.md of runtime-spec. image_cases_test.py runs them.
"""

import dataclasses
import socket
import struct
import tarfile
from typing import Any

from images import layer
from sizes import FULL_SIZE

MEMORY = 96  # Megabytes of each container, which also has half a CPU.
HOST = socket.gethostname()
BOTH = ("root", "nobody")


@dataclasses.dataclass
class Case:
    """Each containerizer must print what `docker run` prints, or else what `mesos` or `docker` says.

    Results are regular expressions for the output, with single spaces for all white space.
    """

    script: str
    result: str  # The result of `docker run` without --user.
    row: str = ""  # Explains the difference in docs/reference/images.md.
    mesos: str | None = None
    docker: str | None = None


@dataclasses.dataclass
class Container:
    """Runs the scripts of all its cases in one shell. With a `command` it has one case, for its whole output."""

    cases: list[Case]
    config: dict[str, Any] = dataclasses.field(default_factory=dict)
    layers: tuple[bytes, ...] = ()  # Above a shell.
    volumes: tuple[str, ...] = ()  # As for `docker run`. `{host}` is a folder with `outer/`, `inner/`, and `file` in each.
    users: tuple[str, ...] = BOTH if FULL_SIZE else ("root",)
    command: dict[str, Any] | None = None  # A CommandInfo without `shell`.
    variables: dict[str, str] = dataclasses.field(default_factory=dict)
    terminal: bool = False
    stopped: bool = False  # It is asked to end when it has printed `ready`.


def link(path: str, target: str) -> tuple[str, tuple[bytes, str]]:
    return path, (tarfile.SYMTYPE, target)


def mount_of(path: str) -> str:
    """Prints the type and the flags of the topmost mount there."""
    return f"""awk '$2 == "{path}" {{ last = $3 "," $4 }} END {{ print last }}' /proc/mounts | tr , '\\n' |
               grep -xE 'proc|sysfs|devpts|tmpfs|mqueue|r[ow]|no(suid|dev|exec)|gid=.*|ptmxmode=.*'"""


def status(field: str) -> str:
    return f"grep ^{field}: /proc/self/status | cut -f 2"


def cgroup(first: str, second: str) -> str:
    return f"cd /sys/fs/cgroup; cat {first} {second} 2>/dev/null"


ACCOUNTS = layer(("etc/passwd", b"root:x:0:0::/admin:/bin/sh\nweb:x:1234:77::/srv/web:/bin/sh\n"
                                b"nobody:x:65534:65534::/nonexistent:/bin/sh\n"),
                 ("etc/group", b"root:x:0:\nwheel:x:10:root\nweb:x:77:\nlog:x:88:web\nnogroup:x:65534:\n"),
                 ("bin/say", b'#!/bin/sh\necho say "$@"\n'))
WHO = "id -u; id -G; echo $HOME"
BIND_SERVICE = struct.pack("<5I", 0x2000001, 1 << 10, 0, 0, 0).decode()  # Permitted and effective, as setcap(8) writes it.


def attribute(name: str, value: str) -> dict[str, dict[str, str]]:
    return {"pax_headers": {"SCHILY.xattr." + name: value}}


def runtime() -> Container:
    devices = {"null": "1,3", "zero": "1,5", "full": "1,7", "random": "1,8", "urandom": "1,9", "tty": "5,0", "ptmx": "5,2"}
    links = {"fd": "", "stdin": "/0", "stdout": "/1", "stderr": "/2"}
    masked = "acpi kcore keys latency_stats sched_debug scsi timer_list timer_stats".split()
    return Container(users=BOTH, cases=[
        # Default file systems.
        Case(mount_of("/proc"), "proc rw nosuid nodev noexec"),
        Case(mount_of("/sys"), "sysfs ro nosuid nodev noexec"),
        Case(mount_of("/dev/pts"), "devpts rw nosuid noexec gid=5 ptmxmode=666"),
        Case(mount_of("/dev/mqueue"), "mqueue rw nosuid nodev noexec"),
        Case(mount_of("/dev"), "tmpfs rw nosuid", "device files", mesos="tmpfs rw nosuid nodev noexec"),
        Case(mount_of("/dev/shm"), "tmpfs rw nosuid nodev noexec", "`/dev/shm`", mesos="tmpfs rw nosuid nodev"),
        Case("echo $(($(stat -fc '%b * %S' /dev/shm) >> 20))", "64", "`/dev/shm`", mesos=r"\d{3,}"),
        Case("echo $(($(stat -fc '%b * %S' /dev) >> 20))", "64"),
        Case("echo x > /dev/shm/x; cat /dev/shm/x", "x"),
        Case("stat -c %a:%u / /etc /dev /dev/pts /dev/shm /dev/mqueue", "(755:0 ){4}1777:0 1777:0"),
        # Default devices, and their links.
        Case("ls /dev", "(core )?fd full mqueue null ptmx pts random shm stderr stdin stdout tty urandom zero"),
        *(Case(f"stat -Lc '%A %t,%T' /dev/{name}", f"crw-rw-rw- {number}") for name, number in devices.items()),
        *(Case(f"readlink /dev/{name}", "/proc/self/fd" + rest) for name, rest in links.items()),
        Case("for name in null zero full random urandom; do head -c 2 /dev/$name | wc -c; done", "0 2 2 2 2"),
        Case("exec 5<> /dev/ptmx; stat -c '%n %a %g' /dev/pts/0", "/dev/pts/0 620 5"),
        # File descriptors. `ls` has opened the fourth.
        Case("ls /proc/self/fd", "0 1 2 3"),
        Case("stat -Lc %F /proc/$$/fd/0 /proc/$$/fd/1 /proc/$$/fd/2; wc -c", "character special file fifo fifo 0"),
        Case("echo 1; echo 2 > /dev/stdout; echo 3 | tee /dev/stderr", "1 2 3 3"),
        Case("id -u; echo x > /proc/1/fd/1", "0 x", "process 1", mesos="0 x|65534 .*Permission denied"),
        # Read-only and masked paths. A kernel may lack some.
        Case(mount_of("/proc/sys"), "proc ro nosuid nodev noexec"),
        *(Case(mount_of("/proc/" + name), "(proc ro .*)?") for name in ("bus", "fs", "irq", "sysrq-trigger")),
        *(Case(f"{{ head -c 1 {path}; ls {path}/; }} 2>/dev/null | wc -c", "0")
          for path in (*("/proc/" + name for name in masked), "/sys/firmware")),
        # Control groups.
        Case(cgroup("memory/memory.limit_in_bytes", "memory.max"), str(MEMORY << 20)),
        Case(cgroup("cpu/cpu.cfs_quota_us cpu/cpu.cfs_period_us", "cpu.max"), "50000 100000"),
        Case(cgroup("memory/cgroup.procs", "cgroup.procs") + " | grep -cx $$", "1"),
        Case("cd /sys/fs/cgroup; ls -d cpu cpuacct cpuset memory cgroup.procs 2>/dev/null", "cpu cpuacct cpuset memory|cgroup.procs"),
        Case("grep -E ' cgroup2? ' /proc/mounts | cut -d ' ' -f 4 | cut -c 1-2 | sort -u", "ro"),
        # The process.
        Case(WHO, "0 0 10 /admin"),
        Case("umask", "0022"),
        Case("pwd", "/", "working folder", mesos="/mnt/mesos/sandbox"),
        Case("echo $PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
        Case("env | cut -d = -f 1 | grep -v ^MESOS_ | sort", "HOME HOSTNAME PATH PWD SHLVL"),
        Case("env | grep -c ^MESOS_SANDBOX=", "0", "sandbox", mesos="1", docker="1"),
        Case("cd ${MESOS_SANDBOX:-/dev/shm} && echo x > x && stat -c %a x", "644"),
        Case("echo $$", "1", "process 1", mesos=r"\d+"),
        Case("ulimit -n", r"\d+", "open files", mesos="1024"),
        Case(status("SigBlk"), "0+"),
        Case("id -u; " + status("NoNewPrivs"), "0 0", "setuid programs", docker="0 0|65534 1"),
        Case(status("CapAmb"), "0+"),
        Case(f"printf %x $((0x$({status('CapEff')}) & 0xa80425fb))", "a80425fb"),
        Case(status("CapBnd"), "0+a80425fb", "privileges", mesos="[0-9a-f]{16}"),
        Case(status("Seccomp"), "2", "privileges", mesos="[02]"),
        # Namespaces and names.
        *(Case(f"test $(readlink /proc/self/ns/{name}) = '{{{name}}}' || echo own", "own") for name in ("pid", "mnt", "uts", "ipc")),
        Case("hostname; cat /etc/hostname; env | sed -n s/^HOSTNAME=//p", f"{HOST} {HOST} {HOST}"),
        Case("readlink /etc/mtab", "/proc/mounts"),
        *(Case(f"echo '# x' 2>/dev/null >> /etc/{name}; grep -c '# x$' /etc/{name}; stat -c %a /etc/{name}", "1 644")
          for name in ("hosts", "resolv.conf", "hostname")),
        Case("grep -w localhost /etc/hosts", ".*localhost.*"),
        Case("ls -A / | grep -c dockerenv", "1", "`/.dockerenv`", mesos="0")])


def files(shell: bytes) -> Container:
    """`shell`: the program busybox."""
    lower = layer(("l", None), ("l/gone", b""), ("l/opaque/old", b""), ("l/was-file", b""), ("l/was-folder/x", b""),
                  ("l/changed", None, {"mode": 0o700}), ("l/changed/kept", b""))
    upper = layer(("l", None), ("l/.wh.gone", b""), ("l/opaque", None), ("l/opaque/.wh..wh..opq", b""), ("l/opaque/new", b""),
                  ("l/was-file", None), ("l/was-folder", b"x"), ("l/changed", None, {"mode": 0o2775, "gid": 88}),
                  ("f", None), ("f/file", b"x", {"mode": 0o6754, "uid": 7, "gid": 8, "uname": "root", "mtime": 86400}),
                  ("f/hard", (tarfile.LNKTYPE, "f/file"), {"mode": 0o6754, "uid": 7, "gid": 8, "mtime": 86400}),
                  link("f/soft", "../none"), ("f/fifo", (tarfile.FIFOTYPE, ""), {"mode": 0o666}),
                  ("f/null", (tarfile.CHRTYPE, ""), {"devmajor": 1, "devminor": 3}), ("f/ä " + "n" * 200, b"long"),
                  ("f/grep", shell, attribute("security.capability", BIND_SERVICE)))
    return Container(layers=(lower, upper), config={"User": "web"}, users=BOTH, cases=[
        Case("ls /l; ls /l/opaque", "changed opaque was-file was-folder new"),
        Case("stat -c %F /l/was-*", "directory regular file"),
        Case("stat -c '%a %g' /l/changed; ls /l/changed", "2775 88 kept"),
        Case("stat -c '%a %u %g %Y' /f/file", "6754 7 8 86400"),
        Case("test /f/file -ef /f/hard && stat -c %h /f/hard", "2"),
        Case("readlink /f/soft; stat -c %A /f/fifo; cat /f/ä*", "../none prw-rw-rw- long"),
        Case("stat -c %F /f/null", "character special file", "device files", mesos=".*No such file.*"),
        Case("test $(id -u) = 65534 || /f/" + status("CapEff"), "0+400"),
        Case("test $(id -u) != 65534 || /f/" + status("CapEff"), "", "setuid programs", mesos="0*", docker="0*")])


def volumes() -> Container:
    links = layer(("run", None), ("var", None), link("var/run", "/run"), link("var/up", "../../../up"),
                  link("etc/resolv.conf", "../run/resolve/stub.conf"), link("etc/app.conf", "/opt/app/conf"))
    return Container(layers=(links,), users=BOTH, volumes=(
        "{host}/inner:/data/sub/deep:ro", "{host}/outer/:/data/", "{host}/inner:/var/run/app", "{host}/inner:/var/up/app",
        "{host}/./inner://a/./b", "{host}/file:/etc/app.conf:ro", "/dev/zero:/dev/other", "/dev/zero:/zero", "{host}/new/one:/new",
        "{host}/outer:/mnt", "{host}/file:/etc/hosts:ro"), cases=[
        Case("cat /data/file /data/sub/deep/file /a/b/file", "outer inner inner"),
        Case("touch /data/x /data/sub/deep/x", "touch: /data/sub/deep/x: Read-only file system"),
        Case("cat /var/run/app/file /run/app/file /up/app/file", "inner inner inner"),
        Case("cat /etc/app.conf /opt/app/conf /etc/hosts", "top top top"),
        Case("stat -c %a /a /opt/app /data/sub /new", "755 755 755 755"),
        Case("cat /etc/resolv.conf > /dev/null && echo read", "read"),
        Case("head -c 2 /dev/other | wc -c; head -c 2 /zero | wc -c", "2 2"),
        Case('cat /mnt/file; test -z "$MESOS_SANDBOX" || ls $MESOS_SANDBOX/stdout > /dev/null', "outer")])


def configuration() -> Container:
    return Container(users=BOTH, variables={"TASK": "task", "EMPTIED": ""}, config={
        "User": "web", "WorkingDir": "/srv/new", "Volumes": {"/var/data": {}, "/seeded": {}},
        "Env": ["A=b=c d", "EMPTY=", "TASK=image", "EMPTIED=image", "PATH=/opt:/bin"],
        "ExposedPorts": {"80/tcp": {}}, "Labels": {"a": "b"}, "ArgsEscaped": True, "Memory": 1, "MemorySwap": 1, "CpuShares": 2,
        "Healthcheck": {"Test": ["CMD", "false"]}, "Entrypoint": ["false"]},
        layers=(layer(("seeded", None, {"uid": 1234, "mode": 0o775}), ("seeded/file", b"seed")),), cases=[
        Case(WHO, "1234 77 88 /srv/web"),
        Case('echo "$A,${EMPTY-unset},$TASK,${EMPTIED-unset},$PATH"', "b=c d,,task,,/opt:/bin"),
        Case("pwd; stat -c %a:%u . ..", "/srv/new 755:0 755:0"),
        Case("stat -c %a:%u /var/data /seeded; cat /seeded/file", "755:0 775:1234 seed"),
        Case("grep -c ' /seeded ' /proc/mounts", "1", "`Volumes`", mesos="0"),
        Case(cgroup("memory/memory.limit_in_bytes", "memory.max"), str(MEMORY << 20)),
        Case(status("CapEff"), "0+"),
        Case("echo 1; echo 2 > /dev/stdout", "1 2"),
        Case("cd ${MESOS_SANDBOX:-/dev/shm} && echo x > x && cat x", "x")])


def users() -> dict[str, Container]:
    forms = {"1234": "1234 77 88 /srv/web", "web:log": "1234 88 /srv/web", "5:6": "5 6 /", "5:log": "5 88 /",
             "web:6": "1234 6 /srv/web", "5": "5 0 /"}
    linked = layer(("store", None), ("store/passwd", b"app:x:9:8::/app:/bin/sh\n")), layer(link("etc/passwd", "/store/passwd"))
    return {**{"user-" + form.replace(":", "-"): Container([Case(WHO, result)], {"User": form}) for form, result in forms.items()},
            "user-linked": Container([Case(WHO, "9 8 /own")], {"User": "app", "Env": ["HOME=/own"]}, linked)}


def programs() -> dict[str, Container]:
    both = {"Entrypoint": ["say", "entry"], "Cmd": ["command"]}
    in_root = (layer(("say", b"#!/bin/sh\necho from $PWD\n")),)
    # The child says that it is ready: until it runs a program, it has the handlers of its parent and could miss the signal.
    traps = "trap 'echo 10; exit' 10; trap 'echo 37; exit' 37; sh -c 'echo ready; exec sleep 1000' & wait"
    # The worker would end by the stop signal, whose number is lower, if it got that as well.
    server = b"#!/bin/sh\ntrap 'kill -37 $!; wait $!; echo $?; exit' 10; sh -c 'echo ready; exec sleep 1000' & wait"
    return {
        "workers": Container([Case("", "ready 165")], {"Cmd": ["/server"], "StopSignal": "10"}, (layer(("server", server)),),
                             command={}, stopped=True),
        "entrypoint": Container([Case("", "say entry command")], {**both, "WorkingDir": "/"}, in_root, command={}),
        "arguments": Container([Case("", "say entry own")], both, command={"arguments": ["own"]}),
        "value": Container([Case("", "say entry pwd", "entrypoint", mesos="/mnt/mesos/sandbox")], both, command={"value": "pwd"}),
        "command": Container([Case("", "from /")], {"Cmd": ["./say"]}, in_root, command={}),
        "replaced": Container([Case("", "own", "arguments", mesos="say echo own")], {"Cmd": ["say", "command"]},
                              command={"arguments": ["echo", "own"]}),
        **{f"stop-{number}": Container([Case("", f"ready {number}")], {"Cmd": ["sh", "-c", traps], "StopSignal": name},
                                       command={}, stopped=True) for name, number in (("SIGUSR1", 10), ("SIGRTMIN+3", 37))},
        "terminal": Container(terminal=True, cases=[
            Case("test -t 0 && test -t 1 && echo $TERM", "xterm"), Case("echo 1 > /dev/console; echo 2 > /dev/tty", "1 2"),
            Case("tty", "/dev/pts/0", "terminal", mesos="/dev/console")])}


def containers(shell: bytes) -> dict[str, Container]:
    return {"runtime": runtime(), "files": files(shell), "volumes": volumes(), "configuration": configuration(),
            **users(), **programs()}
