"""Images that tests make themselves, in the forms in which meseta-pull finds them."""

import contextlib
import functools
import gzip
import hashlib
import io
import json
import os
import platform
import re
import shutil
import subprocess
import tarfile
import tempfile
import threading
import unittest
import urllib.error
import urllib.request

from cluster import closed_port
from rights import CONTAINERS, can_make_containers

PULL = os.path.join(os.path.dirname(os.path.abspath(os.environ.get("MESETA", "build/meseta"))),
                    "meseta-pull")
BUSYBOX = "/bin/busybox"
SECRET = "$2b$04$WF14xiM8epF7K7C77GJsVerpkEwVQyeDgxrgpShbcz/IJGt3SYSvu"  # "secret", as htpasswd has it.
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def layer(*files):
    """A tar archive of files (name, what, fields of TarInfo...).

    `what` is a file's content, None for a folder, or the type and target of another entry.
    """
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.PAX_FORMAT) as archive:
        for name, what, *more in files:
            info = tarfile.TarInfo(name)
            info.mode = 0o755
            content = None
            if what is None:
                info.type = tarfile.DIRTYPE
            elif isinstance(what, tuple):
                info.type, info.linkname = what
            else:
                info.size, content = len(what), io.BytesIO(what)
            for field, value in (more[0] if more else {}).items():
                setattr(info, field, value)
            archive.addfile(info, content)
    return packed.getvalue()


@functools.cache
def shell():
    """A layer with the shell and the other programs of busybox-static."""
    with open(BUSYBOX, "rb") as file:
        program = file.read()
    names = ("sh", "cat", "echo", "env", "id", "ls", "pwd", "sleep", "true", "touch", "stat")
    return layer(("bin/busybox", program), ("tmp", None, {"mode": 0o1777}),
                 *((f"bin/{name}", (tarfile.SYMTYPE, "busybox")) for name in names),
                 ("etc/passwd", b"root:x:0:0::/:/bin/sh\nweb:x:1234:77::/:/bin/sh\n"),
                 ("etc/group", b"root:x:0:\nweb:x:77:\nlog:x:88:web\n"))


@functools.lru_cache(maxsize=8)
def compressed(data: bytes) -> bytes:
    return gzip.compress(data, 1, mtime=0)


class Image:
    """An image with these layers, the lowest first. `config` has fields such as Entrypoint."""

    def __init__(self, *layers, **config):
        self.layers = layers
        self.config = json.dumps({
            "architecture": ARCHITECTURE, "os": "linux", "config": config,
            "rootfs": {"type": "layers", "diff_ids": [digest(one) for one in layers]}}).encode()
        self.packed = [compressed(one) for one in layers]
        self.manifest = json.dumps({
            "schemaVersion": 2, "mediaType": MANIFEST,
            "config": {"mediaType": "application/vnd.oci.image.config.v1+json",
                       "digest": digest(self.config), "size": len(self.config)},
            "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar+gzip",
                        "digest": digest(one), "size": len(one)} for one in self.packed]}).encode()

    def blobs(self):
        return {digest(one): one for one in (self.manifest, self.config, *self.packed)}

    def write_layout(self, folder, tag="latest", **platform_of_it):
        """An OCI layout."""
        index = {"digest": digest(self.manifest), "size": len(self.manifest), "mediaType": MANIFEST,
                 "annotations": {"org.opencontainers.image.ref.name": tag}, **platform_of_it}
        os.makedirs(os.path.join(folder, "blobs/sha256"), exist_ok=True)
        files = {"oci-layout": b'{"imageLayoutVersion": "1.0.0"}',
                 "index.json": json.dumps({"schemaVersion": 2, "manifests": [index]}).encode()}
        for name, data in self.blobs().items():
            files[f"blobs/{name.replace(':', '/')}"] = data
        for name, data in files.items():
            with open(os.path.join(folder, name), "wb") as file:
                file.write(data)

    def save(self, path, *names):
        """An archive as `docker save` writes it."""
        about = [{"Config": "config.json", "RepoTags": names,
                  "Layers": [f"{number}/layer.tar" for number in range(len(self.layers))]}]
        # Layers that are the same are links.
        files = [("config.json", self.config)]
        for number, one in enumerate(self.layers):
            first = self.layers.index(one)
            files.append((f"{number}/layer.tar", one if first == number else
                          (tarfile.SYMTYPE, f"../{first}/layer.tar")))
        with open(path, "wb") as file:
            file.write(layer(*files, ("manifest.json", json.dumps(about).encode())))

    def pages(self, name, tag="latest"):
        """The pages of a registry with this image, for the Server of `fetching`."""
        about = (200, {"Content-Type": MANIFEST}, self.manifest)
        return {f"/v2/{name}/manifests/{tag}": about,
                f"/v2/{name}/manifests/{digest(self.manifest)}": about,
                **{f"/v2/{name}/blobs/{key}": (200, {}, data)
                   for key, data in self.blobs().items()}}

    def push(self, address, name, tag="latest", tls=None, **headers):
        """To a registry, by its protocol. `tls`: an ssl.SSLContext."""
        base = f"{'https' if tls else 'http'}://{address}/v2/{name}"

        def send(method, url, data, **more):
            request = urllib.request.Request(url, data, {**headers, **more}, method=method)
            with urllib.request.urlopen(request, timeout=30, context=tls) as answer:
                return answer.headers.get("Location", "")

        for key, data in self.blobs().items():
            with contextlib.suppress(urllib.error.HTTPError):
                if len(data) > 100_000:  # Many images share a large layer, which the registry may have already.
                    send("HEAD", f"{base}/blobs/{key}", None)
                    continue
            place = send("POST", f"{base}/blobs/uploads/", b"")
            place += ("&" if "?" in place else "?") + f"digest={key}"
            send("PUT", place, data, **{"Content-Type": "application/octet-stream"})
        send("PUT", f"{base}/manifests/{tag}", self.manifest,
             **{"Content-Type": MANIFEST})


class DockerRegistry:
    """Debian's docker-registry at a port of 127.0.0.1 that it chooses itself."""

    def __init__(self, auth=None, tls=None):
        """`tls`: the files `certificate` and `key`."""
        self.folder = tempfile.TemporaryDirectory(prefix="meseta-")
        config = {"version": 0.1, "log": {"level": "info"},
                  "storage": {"filesystem": {"rootdirectory": self.folder.name + "/data"}},
                  "http": {"addr": "127.0.0.1:0", "secret": "x"}, **({"auth": auth} if auth else {})}
        if tls:
            config["http"]["tls"] = tls
        path = self.folder.name + "/config.yml"
        with open(path, "w", encoding="utf-8") as file:
            json.dump(config, file)  # JSON is YAML, too.
        self.process = subprocess.Popen(["docker-registry", "serve", path], text=True,
                                        stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        self.address = None
        for line in self.process.stderr:
            found = re.search(r"listening on (127\.0\.0\.1:\d+)", line)
            if found:
                self.address = found[1]
                break
        assert self.address, "docker-registry does not start"
        threading.Thread(target=self.process.stderr.read, daemon=True).start()

    def close(self):
        self.process.terminate()
        self.process.wait(timeout=30)
        self.process.stderr.close()
        self.folder.cleanup()


def missing(*programs):
    """Why tests with images cannot run here, or None."""
    if not can_make_containers():
        return f"needs {CONTAINERS}"
    for program, package in (("docker-registry", "docker-registry"), (BUSYBOX, "busybox-static")):
        if program in programs and not shutil.which(program):
            return f"needs {program} (apt-get install {package})"
    return None


class ImageTest(unittest.TestCase):
    def setUp(self):
        reason = missing()
        if reason:
            self.skipTest(reason)
        folder = tempfile.TemporaryDirectory(prefix="meseta-")
        self.addCleanup(folder.cleanup)
        self.images = os.path.join(folder.name, "images")
        self.store = os.path.join(folder.name, "store")
        os.mkdir(self.images)
        self.nowhere = f"127.0.0.1:{closed_port(self)}"  # No test asks the registry of Docker.

    def pull(self, name, *flags, **variables):
        return subprocess.run(
            [PULL, "--store", self.store, "--images-dir", self.images, "--registry", self.nowhere,
             *flags, name], text=True, capture_output=True, timeout=60, check=False, env=variables)

    def pulled(self, name, *flags, **variables):
        """What the program prints: the values of each line's name."""
        ran = self.pull(name, *flags, **variables)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        found = {}
        for line in ran.stdout.splitlines():
            key, value = line.split(" ", 1)
            found.setdefault(key, []).append(urllib.request.unquote(value))
        return found

    def refused(self, why, name, *flags, **variables):
        ran = self.pull(name, *flags, **variables)
        self.assertEqual(ran.returncode, 3 if "access denied" in ran.stdout else 1, ran.stdout + ran.stderr)
        self.assertIn(why, ran.stdout)

    def unpacked(self, *files):
        """The folder of a layer with these files."""
        Image(layer(*files)).save(os.path.join(self.images, "one.tar"))
        return self.pulled("one")["layer"][0]
