"""Starts a Docker engine for tests, with its own folder, network and cgroups, and images without a registry."""

import base64
import contextlib
import http.client
import io
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import tarfile
import tempfile

from images import SECRET, Image, digest, layer
from two_computers import need
from waiting import attempts

BUSYBOX = "/bin/busybox"  # The package busybox-static provides this program.
# Flags of an engine that leave out what takes long, for tests that do not depend on it. runc compiles the filter for each process.
NO_BRIDGE = ("--bridge=none", "--iptables=false")
NO_SECCOMP = ("--seccomp-profile", str(pathlib.Path(__file__).resolve().with_name("seccomp_allow_all.json")))
LIGHT = (*NO_BRIDGE, *NO_SECCOMP)
THRIFTY_GO = {"GOMAXPROCS": "1", "GOGC": "400"}  # No threads that spin for work, and fewer collections.
# containerd looks for garbage at a multiple of the time that a collection takes. On a tmpfs that is many times a second.
# Without the threshold it is once a second. dockerd writes the settings at each start, and has no flag for this one.
# Settings of another version than that of Debian 12 stay as they are.
CONTAINERD_WRAPPER = r"""#!/bin/sh
if [ "$1" = --config ] && grep -qx 'version = 0' "$2"; then printf '[plugins.scheduler]\npause_threshold = 0.0\n' >> "$2"; fi
PATH=${PATH#*:}
exec containerd "$@"
"""


def need_engine(engine="dockerd"):
    """Skips all tests of the module without an engine. If REQUIRE_LINUX is set, they fail instead."""
    need(engine, "docker-registry", "iptables", "ip", BUSYBOX)


def client(path: str, *arguments: str) -> "subprocess.CompletedProcess[str]":
    """Runs Docker's own client with the engine at this socket, and without the user's settings."""
    need("docker")
    return subprocess.run(["docker", "--host", "unix://" + path, "--config", os.path.dirname(path) + "/client", *arguments],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=400, check=False,
                          env={"PATH": os.environ["PATH"]})


class Connection(http.client.HTTPConnection):
    def __init__(self, path):
        super().__init__("localhost", timeout=60)
        self.path = path

    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self.path)


class Engine:
    """It mounts and changes the network, so enter_own_network() comes first."""

    def __init__(self, *flags: str, images_of: "Engine | None" = None) -> None:
        """`images_of`: an engine without containers. Copying its images costs far less than loading them."""
        self.flags = flags
        self.folder = tempfile.mkdtemp(prefix="meseta-docker-")
        self.socket = os.path.join(self.folder, "socket")
        self.cgroups = os.path.basename(self.folder)
        self.process = None
        # The end of each container syncs the whole file system below its overlay. On a disk it would wait for all other tests.
        subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=700", "none", self.folder], check=True)
        os.mkdir(self.folder + "/bin")
        wrapper = pathlib.Path(self.folder, "bin/containerd")
        wrapper.write_text(CONTAINERD_WRAPPER, encoding="utf-8")
        wrapper.chmod(0o755)
        if images_of:
            driver, = os.listdir(images_of.folder + "/data/image")
            subprocess.run(["cp", "-a", "--parents", "data/image", "data/" + driver, self.folder], cwd=images_of.folder, check=True)
        self.start()

    def can_copy_images(self) -> bool:
        """Not if containerd keeps them."""
        return any(pathlib.Path(self.folder).glob("data/image/*/imagedb"))

    def start(self, live_restore=True):
        for file in ("pid", "exec/containerd/containerd.pid"):  # After a kill they name other processes.
            with contextlib.suppress(FileNotFoundError):
                os.remove(os.path.join(self.folder, file))
        self.serve(["dockerd", "--host", "unix://" + self.socket, "--data-root", self.folder + "/data",
                    "--exec-root", self.folder + "/exec", "--pidfile", self.folder + "/pid",
                    "--exec-opt", "native.cgroupdriver=cgroupfs", "--cgroup-parent", "/" + self.cgroups,
                    f"--live-restore={live_restore}", "--shutdown-timeout", "2", *self.flags],
                   PATH=f"{self.folder}/bin:{os.environ['PATH']}")

    def serve(self, command, **variables):
        with open(os.path.join(self.folder, "log"), "ab") as log:
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.folder,
                                            start_new_session=True, env={**os.environ, **THRIFTY_GO, **variables})
        for _ in attempts(f"the start of {command[0]}", 120):
            with contextlib.suppress(OSError):
                if self.ask("GET", "/_ping")[0] == 200:
                    return
            if self.process.poll() is not None:
                break
        with open(os.path.join(self.folder, "log"), encoding="utf-8") as log:
            raise RuntimeError(command[0] + " does not start: " + log.read()[-2000:])

    def stop(self, signal_number=signal.SIGTERM):
        self.process.send_signal(signal_number)
        self.process.wait(timeout=60)

    def reset(self):
        """Whatever a test has done to it, it runs and has no containers."""
        if self.process.poll() is not None:
            self.start()
        self.process.send_signal(signal.SIGCONT)
        for container in self.containers():
            self.ask("DELETE", f"/containers/{container}?force=1&v=1")

    def close(self):
        self.reset()
        self.stop()
        with open("/proc/mounts", encoding="utf-8") as mounts:
            paths = [line.split()[1] for line in mounts]
        for path in reversed([path for path in paths if path.startswith(self.folder)]):
            subprocess.run(["umount", "--lazy", path], check=False)
        for folder in self.cgroup_folders():
            with contextlib.suppress(OSError):
                os.rmdir(folder)
        shutil.rmtree(self.folder, ignore_errors=True)

    def ask(self, method, path, body=None, **headers):
        """The status and the text of the answer."""
        headers = {"Content-Type": "application/x-tar" if isinstance(body, bytes) else "application/json", **headers}
        with contextlib.closing(Connection(self.socket)) as connection:
            connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers)
            answer = connection.getresponse()
            return answer.status, answer.read().decode()

    def client(self, *arguments: str) -> "subprocess.CompletedProcess[str]":
        return client(self.socket, *arguments)

    def containers(self):
        """The names of all containers, also of those that have ended."""
        return [container["Names"][0][1:] for container in json.loads(self.ask("GET", "/containers/json?all=1")[1])]

    def inspect(self, container):
        return json.loads(self.ask("GET", f"/containers/{container}/json")[1])

    def mounts_left(self):
        """Those of containers."""
        with open("/proc/mounts", encoding="utf-8") as mounts:
            return [line for line in mounts if self.folder + "/data/" in line]

    def cgroups_in_use(self):
        """The ids of containers that have processes."""
        found = set()
        for folder in self.cgroups_left():
            with contextlib.suppress(OSError):
                if pathlib.Path(folder, "cgroup.procs").read_bytes():
                    found.add(os.path.basename(folder))
        return found

    def cgroup_folders(self):
        """With either version of cgroups, the deepest first."""
        return [folder for hierarchy in (".", *os.listdir("/sys/fs/cgroup"))
                for folder, _, _ in os.walk(f"/sys/fs/cgroup/{hierarchy}/{self.cgroups}", topdown=False)]

    def cgroups_left(self):
        """Those of containers."""
        return [folder for folder in self.cgroup_folders() if os.path.basename(folder) != self.cgroups]

    def add_image(self, name, links=(), files=(), changes=()):
        """`links` and `files`: pairs of a path and where it leads, or of a path and a file of this computer."""
        text = io.BytesIO()
        with tarfile.open(fileobj=text, mode="w") as archive:
            for folder in ("bin", "tmp", "etc", "proc", "sys", "dev", "mnt"):
                if folder not in dict(links):
                    entry = tarfile.TarInfo(folder)
                    entry.type, entry.mode = tarfile.DIRTYPE, 0o755
                    archive.addfile(entry)
            for path, target in links:
                entry = tarfile.TarInfo(path)
                entry.type, entry.linkname = tarfile.SYMTYPE, target
                archive.addfile(entry)
            for path, source in files:
                archive.add(source, path)
        query = "".join("&changes=" + change.replace(" ", "%20").replace('"', "%22") for change in changes)
        status, answer = self.ask("POST", f"/images/create?fromSrc=-&repo={name}{query}", text.getvalue())
        assert status == 200 and "error" not in answer, answer

    def load(self, images: dict[str, Image]) -> None:
        """All at once, so that the layers that they share are unpacked once."""
        about = [{"Config": name + ".json", "RepoTags": [name + ":latest"], "Layers": [digest(one) for one in image.layers]}
                 for name, image in images.items()]
        files = {digest(one): one for image in images.values() for one in image.layers}
        files |= {name + ".json": image.config for name, image in images.items()}
        status, answer = self.ask("POST", "/images/load", layer(*files.items(), ("manifest.json", json.dumps(about).encode())))
        assert status == 200 and "error" not in answer, answer

    def push(self, name, repository, tag, login):
        """Sends an image to a registry, from where it has to be pulled again."""
        auth = base64.urlsafe_b64encode(json.dumps(login).encode()).decode()
        for method, path, headers in (("POST", f"/images/{name}/tag?repo={repository}&tag={tag}", {}),
                                      ("POST", f"/images/{repository}/push?tag={tag}", {"X-Registry-Auth": auth}),
                                      ("DELETE", f"/images/{repository}:{tag}", {})):
            status, answer = self.ask(method, path, **headers)
            assert status < 300 and "error" not in answer, answer

    def add_busybox(self, name="busybox", changes=("ENV PATH=/bin",), files=()):
        programs = subprocess.run([BUSYBOX, "--list"], capture_output=True, text=True, check=True).stdout.split()
        self.add_image(name, [(f"bin/{program}", "busybox") for program in programs if program != "busybox"],
                       [("bin/busybox", BUSYBOX), *files], changes)

    def add_talker(self) -> None:
        self.add_busybox("talker", ("ENV PATH=/bin", 'ENTRYPOINT ["/bin/echo", "said"]', 'CMD ["nothing"]'))

    def add_host(self, name="host"):
        """An image that runs this computer's programs, if /usr is a volume."""
        folders = ("bin", "sbin", "lib", "lib64")
        self.add_image(name, [(folder, "usr/" + folder) for folder in folders], [], ("ENV PATH=/bin",))


class Podman(Engine):
    def start(self):
        settings = pathlib.Path(self.folder, "containers.conf")
        settings.write_text('[engine]\nruntime="runc"\ncgroup_manager="cgroupfs"\nevents_logger="file"\nlock_type="file"\n'
                            'exit_command_delay=1\n[containers]\nlog_driver="k8s-file"\n', encoding="utf-8")
        registries = pathlib.Path(self.folder, "registries.conf")
        registries.write_text(f'[[registry]]\nlocation="127.0.0.1:{Registry.PORT}"\ninsecure=true\n', encoding="utf-8")
        self.serve(["podman", "--root", self.folder + "/data", "--runroot", self.folder + "/exec",
                    "--tmpdir", self.folder + "/state", "--network-config-dir", self.folder + "/networks",
                    "system", "service", "--time", "0", "unix://" + self.socket],
                   CONTAINERS_CONF=str(settings), CONTAINERS_REGISTRIES_CONF=str(registries),
                   DPKG_ADMINDIR=self.folder + "/no-packages")  # For each /version it has dpkg search all files for its helpers.


class Registry:
    """A private registry, which demands a login with the password "secret"."""

    PORT = 5000  # In the test's own network.

    def __init__(self, user):
        self.folder = tempfile.TemporaryDirectory(prefix="meseta-registry-")
        logins = os.path.join(self.folder.name, "logins")
        with open(logins, "w", encoding="utf-8") as file:
            file.write(f"{user}:{SECRET}\n")
        config = {"version": 0.1, "storage": {"filesystem": {"rootdirectory": self.folder.name + "/data"}},
                  "http": {"addr": f"127.0.0.1:{self.PORT}"},
                  "auth": {"htpasswd": {"realm": "test", "path": logins}}}
        with open(self.folder.name + "/config.yml", "w", encoding="utf-8") as file:
            json.dump(config, file)  # JSON is YAML.
        self.process = subprocess.Popen(["docker-registry", "serve", file.name], stdout=subprocess.DEVNULL,
                                        stderr=subprocess.DEVNULL)
        for _ in attempts("the start of docker-registry"):
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.PORT), timeout=1):
                return

    def close(self):
        self.process.kill()
        self.process.wait()
        self.folder.cleanup()
