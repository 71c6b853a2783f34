"""A minimal Debian in a folder, which systemd-nspawn boots with a network of its own.

All mounts are made in namespaces that end with their processes, so none is left on this computer.
"""

import contextlib
import fcntl
import hashlib
import os
import platform
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from commands import require, require_namespaces, require_program, run, succeeds

PATIENCE = 120  # Seconds for one step in the booted system.
KEPT = Path("/var/cache/meseta-tests/debian")
OWN_MOUNTS = ("unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc")
ENVIRONMENT = ("env", "-i", "PATH=/usr/sbin:/usr/bin", "DEBIAN_FRONTEND=noninteractive")
SETTINGS = {"etc/apt/apt.conf.d/test": 'APT::Get::Assume-Yes "true";\nAPT::Install-Recommends "false";\nAcquire::Languages "none";\n',
            "etc/hostname": "node-1\n"}
DPKG_OPTIONS = "etc/dpkg/dpkg.cfg.d/99mmdebstrap"


def wait_until(what: str, holds: Callable[[], object]) -> None:
    deadline, pause = time.monotonic() + PATIENCE, 0.2
    while not holds():
        assert time.monotonic() < deadline, f"waited in vain until {what}"
        time.sleep(pause)
        pause = min(2 * pause, 2)  # Each try starts several programs.


def mirror_of(release: str) -> tuple[str, str]:
    """Its address, from the configuration of this computer's apt, and its index, which changes with each of its packages."""
    sources = run("apt-get", "indextargets", "--no-release-info", "--format", "$(RELEASE) $(REPO_URI)")
    mirrors = [line.split()[1] for line in sources.splitlines() if line.startswith(f"{release} ")]
    require(mirrors, f"a source of apt for {release}")
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
        require(succeeds("/usr/lib/apt/apt-helper", "-o", "Acquire::Retries=1", "-o", "APT::Sandbox::User=root", "download-file",
                         f"{mirrors[0].rstrip('/')}/dists/{release}/InRelease", f"{folder}/InRelease"), f"a connection to {mirrors[0]}")
        return mirrors[0], Path(folder, "InRelease").read_text(encoding="utf-8")


def proxy_variables() -> list[str]:
    proxies = {f"{scheme}_proxy": run("apt-config", "dump", "--format", "%v", f"Acquire::{scheme}::Proxy") or os.getenv(f"{scheme}_proxy")
               for scheme in ("http", "https")}
    return [f"{name}={value}" for name, value in proxies.items() if value and "://" in value]


@contextlib.contextmanager
def own_cgroups() -> Iterator[list[Path]]:
    """One below this process's cgroup in each hierarchy that systemd manages."""
    own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text(encoding="utf-8").splitlines())
    mounts = [Path("/sys/fs/cgroup", name, own.get(key, "/")[1:]) for name, key in (("", ""), ("unified", ""), ("systemd", "name=systemd"))]
    folders = [mount / f"meseta-system-{os.getpid()}" for mount in mounts if os.access(mount / "cgroup.procs", os.W_OK)]
    require(folders, "a cgroup hierarchy for systemd")
    with contextlib.ExitStack() as stack:
        for folder in folders:
            folder.mkdir()
            stack.callback(run, "find", folder, "-depth", "-type", "d", "-delete")
        yield folders


class DebianSystem:
    def __init__(self, root: Path) -> None:
        require_namespaces()
        require_program("mmdebstrap", "mmdebstrap")
        require_program("systemd-nspawn", "systemd-container")
        self.release = platform.freedesktop_os_release().get("VERSION_CODENAME", "")
        self.mirror, self.index = mirror_of(self.release)
        with own_cgroups():  # What is missing shows now, and not after the long installation.
            pass
        self.root = root
        self.init = ""  # The pid of its systemd.

    def make(self, script: str) -> None:
        """A minimal system in which the script has run. It is a copy of that of the last run, if all its sources are the same."""
        sources = "\0".join((self.index, script, Path(__file__).read_text(encoding="utf-8")))
        kept = KEPT / hashlib.sha256(sources.encode()).hexdigest()[:16]
        run("mkdir", "-p", KEPT)
        with (KEPT / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not kept.is_dir():
                run("rm", "-rf", "--one-file-system", *(path for path in KEPT.iterdir() if path.is_dir()))
                self.bootstrap(KEPT / "partial", script)
                (KEPT / "partial").rename(kept)
            run("cp", "--archive", "--reflink=auto", kept, self.root)

    def bootstrap(self, root: Path, script: str) -> None:
        """The script runs with the network of this computer. Only later packages get their documentation and translations."""
        run(*OWN_MOUNTS, "env", *proxy_variables(), "mmdebstrap", "--mode=root", "--variant=apt", "--include=mount",
            *(f"--dpkgopt=path-exclude=/usr/share/{folder}/*" for folder in ("doc", "info", "locale", "man")),
            "--dpkgopt=force-unsafe-io", "--skip=cleanup/apt/lists", self.release, root, self.mirror)
        for path, text in SETTINGS.items():
            (root / path).write_text(text, encoding="utf-8")
        run(*OWN_MOUNTS, "chroot", root, *ENVIRONMENT, *proxy_variables(), "sh", "-ec", f"mount -t proc proc /proc\n{script}")
        (root / DPKG_OPTIONS).write_text("force-unsafe-io\n", encoding="utf-8")

    @contextlib.contextmanager
    def booted(self) -> Iterator[None]:
        (self.root / "etc/hosts").write_text("127.0.0.1 localhost node-1\n", encoding="utf-8")
        with own_cgroups() as cgroups:
            enter = "".join(f"echo $$ > '{cgroup}/cgroup.procs'; " for cgroup in cgroups)
            # systemd-nspawn keeps its own files in /run.
            with subprocess.Popen(["unshare", "--mount", "sh", "-ec", f'{enter}mount -t tmpfs run /run; exec "$@"', "sh", "systemd-nspawn",
                                   "--quiet", "--boot", f"--directory={self.root}", "--register=no", "--keep-unit", "--private-network",
                                   "--link-journal=no", "--resolv-conf=off", "--console=pipe"], stdin=subprocess.DEVNULL) as nspawn:
                try:
                    wait_until("systemd runs", lambda: self.find_init(nspawn))
                    yield
                finally:
                    nspawn.terminate()  # It shuts the system down.
                    try:
                        nspawn.wait(PATIENCE)
                    except subprocess.TimeoutExpired:
                        run("kill", "-KILL", self.init or str(nspawn.pid))

    def find_init(self, nspawn: "subprocess.Popen[bytes]") -> bool:
        assert nspawn.poll() is None, "systemd-nspawn has ended"
        for child in Path(f"/proc/{nspawn.pid}/task/{nspawn.pid}/children").read_text(encoding="utf-8").split():
            if Path(f"/proc/{child}/root/run/systemd/private").exists():
                self.init = child
        return bool(self.init) and self.succeeds("systemctl is-active multi-user.target")

    def command(self, script: str) -> list[str]:
        return ["nsenter", "--all", "--target", self.init, *ENVIRONMENT, "timeout", str(PATIENCE), "bash", "-ec", script]

    def shell(self, script: str) -> str:
        """Runs it as root in the booted system."""
        return run(*self.command(script)).strip()

    def succeeds(self, script: str) -> bool:
        return succeeds(*self.command(script))

    def wait_for(self, script: str) -> None:
        try:
            wait_until(f"this succeeds: {script}", lambda: self.succeeds(script))
        except AssertionError as failure:
            failure.add_note(self.shell("journalctl --lines=40"))
            raise
