#!/usr/bin/env python3
"""Runs the files of the Debian packages in a clean Debian 12 and 13, which have Debian's own C++ runtime and no compiler.

    tests/install/runtime_test.py BUILD [TEST...]      as root, from the root of the repository

Packages from Debian 12 cannot be installed on Debian 13, where libraries such as simdjson have other names. So the packages are only
unpacked, and each library that the minimal system lacks is copied from this computer. glibc and GCC's runtime are never copied.
chroot_test.py tests the dependencies on this computer's release, and tools/debian13.sh runs this test with packages from Debian 13.
"""

import fcntl
import functools
import hashlib
import json
import platform
import re
import shlex
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from commands import make_packages, require, require_namespaces, require_program, run
from debian_system import ENVIRONMENT, KEPT, OWN_MOUNTS, PATIENCE, mirror_of, proxy_variables

BUILD = Path(sys.argv[1]).resolve()
HOST = platform.freedesktop_os_release()
RUNTIME = ("libstdc++.so.6", "libgcc_s.so.1")
DYNAMIC_PROGRAMS = ("meseta", "meseta-fetch", "meseta-pull", "meseta-archive")
# With this function, a module needs both libraries of the runtime in newer versions than Debian 12 has.
NEWER_CODE = """
#include <format>
extern "C" [[gnu::visibility("default")]] std::size_t text_size(double number) { return std::format("{}", number).size(); }
"""


@functools.cache
def unpacked() -> Path:
    """Returns a folder with the files of all packages, and with a user's module in srv/mine."""
    scratch = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="meseta-"))).resolve()
    root = scratch / "unpacked"
    for file in make_packages(BUILD, scratch / "packages").values():
        run("dpkg-deb", "--extract", file, root)
    run("mkdir", root / "srv")
    run(root / "usr/bin/meseta", "module", "new", "allocator", "mine", cwd=root / "srv")
    with (root / "srv/mine/mine.cpp").open("a", encoding="utf-8") as source:
        source.write(NEWER_CODE)
    run("cmake", "-S", root / "srv/mine", "-B", scratch / "build", f"-DCMAKE_PREFIX_PATH={root}/usr")
    run("cmake", "--build", scratch / "build")
    shutil.copy(scratch / "build/libmine.so", root / "srv/mine")
    # No test compiles in the clean systems, and these files are large.
    run("rm", "-r", root / "usr/include", *root.glob("usr/lib/meseta/*.[ao]"))
    return root


def minimal_debian(release: str) -> Path:
    """Returns a folder with Debian's essential packages and its libstdc++. The folder is kept for later runs."""
    kept = KEPT.with_name(f"minimal-{release}")
    run("mkdir", "-p", kept.parent)
    with kept.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not kept.is_dir():
            require_program("mmdebstrap", "mmdebstrap")
            partial = kept.with_suffix(".partial")
            run("rm", "-rf", "--one-file-system", partial)
            run(*OWN_MOUNTS, "env", *proxy_variables(), "mmdebstrap", "--mode=root", "--variant=essential", "--include=libstdc++6",
                *(f"--dpkgopt=path-exclude=/usr/share/{folder}/*" for folder in ("doc", "locale", "man")), "--dpkgopt=force-unsafe-io",
                release, partial, mirror_of(HOST["VERSION_CODENAME"])[0])
            partial.rename(kept)
    return kept


def libraries(listing: str) -> dict[str, str]:
    """Returns the paths in the output of ldd, by the names of the libraries."""
    return dict(re.findall(r"(?m)^\t(\S+) => (/\S+)", listing))


class Debian12(unittest.TestCase):
    version, release = 12, "bookworm"
    root: Path

    @classmethod
    def setUpClass(cls) -> None:
        require_namespaces()
        require(HOST["ID"] == "debian" and "VERSION_ID" in HOST, "a release of Debian")
        if int(HOST["VERSION_ID"]) > cls.version:
            raise unittest.SkipTest(f"programs from this computer need a newer glibc than Debian {cls.version} has (optional)")
        cls.root = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))) / "root"
        run("cp", "--archive", "--reflink=auto", minimal_debian(cls.release), cls.root)
        run("cp", "--archive", "--no-target-directory", unpacked(), cls.root)
        folder = next(cls.root.glob("usr/lib/*-linux-*/libstdc++.so.6")).parent
        binaries = [*(unpacked() / "usr/bin" / name for name in DYNAMIC_PROGRAMS), *unpacked().glob("usr/lib/meseta/modules/*.so")]
        for name, path in libraries(run("ldd", *binaries)).items():
            if not (folder / name).exists():
                shutil.copy(path, folder / name)

    def shell(self, script: str, user: str = "nobody") -> str:
        """Runs the script in an empty folder of the clean system, without a network. All symbols are resolved at each start."""
        enter = 'ip link set lo up; mount -t proc proc "$0/proc"; mount --rbind /dev "$0/dev"; mount -t tmpfs tmpfs "$0/mnt"; exec "$@"'
        return run(*OWN_MOUNTS, "--net", "sh", "-ec", enter, self.root, "chroot", f"--userspec={user}", self.root, *ENVIRONMENT,
                   "HOME=/mnt", "TMPDIR=/mnt", "LD_BIND_NOW=1", "timeout", str(PATIENCE), "bash", "-ec", f"cd; {script}")

    def test_the_programs_use_the_runtime_of_the_installation(self) -> None:
        for program in DYNAMIC_PROGRAMS:
            found = libraries(self.shell(f"LD_TRACE_LOADED_OBJECTS=1 {program}"))
            for name in RUNTIME:
                self.assertEqual(found[name], f"/usr/bin/../lib/meseta/{name}", program)

    def test_the_program_does_not_start_with_only_the_runtime_of_debian(self) -> None:
        """The other tests would prove nothing if the clean system had the runtime of GCC 16."""
        self.assertRegex(self.shell("mkdir bin; cp /usr/bin/meseta bin; ! bin/meseta version"), r"version `GLIBCXX_[\d.]+' not found")

    def test_a_task_runs_and_gets_its_file_from_meseta_fetch(self) -> None:
        task = {"name": "read", "task_id": {"value": "read"}, "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1}}],
                "command": {"value": "cat debian_version", "uris": [{"value": "/etc/debian_version"}]}}
        self.assertRegex(self.shell(f"meseta execute --task {shlex.quote(json.dumps(task))}"), rf"(?m)^{self.version}[.]\d+$")

    def test_meseta_pull_unpacks_an_image(self) -> None:
        image = self.root / "srv/images/files"
        image.mkdir(parents=True)
        run("tar", "-cf", image / "layer.tar", "-C", self.root, "etc/debian_version")
        layer = "sha256:" + hashlib.sha256((image / "layer.tar").read_bytes()).hexdigest()
        (image / "config.json").write_text(json.dumps({"os": "linux", "rootfs": {"type": "layers", "diff_ids": [layer]}}), encoding="utf-8")
        (image / "manifest.json").write_text(json.dumps([{"Config": "config.json", "Layers": ["layer.tar"]}]), encoding="utf-8")
        run("tar", "-cf", "../tiny.tar", "manifest.json", "config.json", "layer.tar", cwd=image)
        found = self.shell("meseta-pull --store /srv/store --images-dir /srv/images --registry 127.0.0.1:1 tiny; find /srv/store", "root")
        self.assertIn("/etc/debian_version\n", found)

    def test_meseta_archive_reads_an_archive(self) -> None:
        self.assertNotEqual(self.shell("tar -cz -C /usr/share/meseta scenarios | meseta-archive survey"), "")

    def test_meseta_docker_starts(self) -> None:
        self.assertIn("started by agents only", self.shell("! meseta-docker"))

    def test_the_shipped_modules_work(self) -> None:
        self.assertNotIn("Warning", self.shell("meseta run quickstart --set policy.allocator=/usr/share/meseta/policies/drf.lua"))
        key = [{"key": "key_file", "value": "key"}, {"key": "audience", "value": "meseta"}]
        for name, parameters in {"meseta_jwt": key, "meseta_log_hook": [{"key": "file", "value": "events"}]}.items():
            modules = json.dumps({"libraries": [{"name": name, "modules": [{"name": name, "parameters": parameters}]}]})
            self.assertRegex(self.shell(f"printf %064d 1 > key; meseta module --modules '{modules}'"), f"{name} +(authenticator|hook)")

    def test_a_module_that_a_user_has_built_works(self) -> None:
        modules = json.dumps({"libraries": [{"file": "/srv/mine/libmine.so", "modules": [{"name": "mine"}]}]})
        self.shell(f"meseta run /srv/mine/test.yaml --modules '{modules}'")  # The scenario misses a goal without the module.

    def test_libmesos_loads_beside_the_runtime_of_debian(self) -> None:
        """A JVM has loaded the system's libstdc++ before it loads libmesos."""
        if not (self.root / "usr/lib/meseta/libmesos").exists():
            self.skipTest("libmesos is not built (optional)")
        maps = self.shell("LD_PRELOAD='libstdc++.so.6 /usr/lib/meseta/libmesos/libmesos.so' cat /proc/self/maps")
        self.assertIn(" /usr/lib/meseta/libmesos/libmesos-stdc++.so.6\n", maps)


class Debian13(Debian12):
    version, release = 13, "trixie"


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
