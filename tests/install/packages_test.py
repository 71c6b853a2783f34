#!/usr/bin/env python3
"""Makes the Debian packages, unpacks them into a temporary folder, and compares them with `cmake --install`.

    tests/install/packages_test.py BUILD
"""

import hashlib
import os
import re
import shutil
import stat
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BUILD = Path(sys.argv[1]).resolve()
# Where each package has files, except its copyright file.
FOLDERS = {"meseta": r"bin|lib/systemd/system",
           "meseta-modules": r"lib/meseta/modules|share/meseta/policies",
           "meseta-dev": r"include/meseta/.*|lib/meseta|lib/cmake/meseta"}
# What the CMake package looks for, and the Debian package that has it.
DEPENDENCIES = {"Boost": "libboost1.81-dev", "program_options": "libboost-program-options1.81-dev", "tl-expected": "libexpected-dev",
                "Protobuf": "libprotobuf-dev", "ZLIB": "zlib1g-dev", "yaml-cpp": "libyaml-cpp-dev", "PkgConfig": "pkg-config",
                "RE2": "libre2-dev"}


def run(*command: str | Path, cwd: Path | None = None, umask: int = 0o022, **variables: str) -> str:
    done = subprocess.run(command, cwd=cwd, env={**os.environ, **variables}, umask=umask, text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == 0, f"{command}\n{done.stdout}"
    return done.stdout


def tree(root: Path) -> dict[str, str]:
    """The mode of each file and folder, and the digest of each file."""
    return {str(path.relative_to(root)): stat.filemode(path.lstat().st_mode) +
            (" " + hashlib.sha256(path.read_bytes()).hexdigest() if path.is_file() else "") for path in root.rglob("*")}


def files(root: Path) -> set[str]:
    return {str(path.relative_to(root)) for path in root.rglob("*") if not path.is_dir()}


@unittest.skipUnless(shutil.which("dpkg-shlibdeps") and shutil.which("file"), "needs the packages dpkg-dev and file")
class Packages(unittest.TestCase):
    maxDiff = None
    scratch: Path
    unpacked: Path
    packages: dict[str, Path]

    @classmethod
    def setUpClass(cls) -> None:
        cls.scratch = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))).resolve()
        cls.unpacked = cls.scratch / "unpacked"
        # The umask of the packager must not matter.
        run("cpack", "--config", BUILD / "CPackConfig.cmake", "-B", cls.scratch, umask=0o077)
        cls.packages = {run("dpkg-deb", "--field", file, "Package").strip(): file for file in cls.scratch.glob("*.deb")}
        for name, file in cls.packages.items():
            run("dpkg-deb", "-x", file, cls.unpacked)
            run("dpkg-deb", "-x", file, cls.scratch / name)

    def install(self, name: str, *flags: str) -> Path:
        run("cmake", "--install", BUILD, "--prefix", "/usr", *flags, DESTDIR=str(self.scratch / name))
        return self.scratch / name

    def depends(self, package: str) -> list[str]:
        return run("dpkg-deb", "--field", self.packages[package], "Depends").strip().split(", ")

    def test_they_have_the_files_modes_and_contents_of_an_installation(self) -> None:
        packed, installed = tree(self.unpacked), tree(self.install("installed"))
        self.assertIn("usr/bin/meseta", installed)
        self.assertEqual(sorted(packed.items() ^ installed.items()), [])

    def test_each_file_is_in_its_package(self) -> None:
        self.assertEqual(set(self.packages), set(FOLDERS))
        for name, folders in FOLDERS.items():
            others = {file for file in files(self.scratch / name) if not re.fullmatch(f"usr/({folders})/[^/]+", file)}
            self.assertEqual(others, {f"usr/share/doc/{name}/copyright"})

    def test_root_owns_all_and_nobody_else_can_write(self) -> None:
        for file in self.packages.values():
            for line in run("dpkg-deb", "--contents", file).splitlines():
                self.assertRegex(line, r"^(drwxr-xr-x|-rwxr-xr-x|-rw-r--r--) root/root ")

    def test_the_component_program_has_the_programs_and_the_modules(self) -> None:
        packed = files(self.scratch / "meseta") | files(self.scratch / "meseta-modules")
        self.assertEqual(files(self.install("program", "--component", "program")),
                         {file for file in packed if not file.endswith("/copyright")})

    def test_the_units_start_the_program_in_usr_bin(self) -> None:
        for name in ("master", "agent"):
            unit = (self.unpacked / f"usr/lib/systemd/system/meseta-{name}.service").read_text(encoding="utf-8")
            self.assertIn(f"\nExecStart=/usr/bin/meseta {name} ", unit)

    def test_they_depend_on_what_they_need(self) -> None:
        same = f"meseta (= {run('dpkg-deb', '--field', self.packages['meseta'], 'Version').strip()})"
        self.assertLessEqual({"libc6", "libcurl4", "libsqlite3-0"}, {entry.split()[0] for entry in self.depends("meseta")})
        self.assertIn("liblua5.4-0", {entry.split()[0] for entry in self.depends("meseta-modules")})
        self.assertIn(same, self.depends("meseta-modules"))
        config = (self.unpacked / "usr/lib/cmake/meseta/meseta-config.cmake").read_text(encoding="utf-8")
        sought = re.findall(r"(?:find_dependency\((?:Boost \S+ COMPONENTS )?|pkg_check_modules\()([\w-]+)", config)
        self.assertEqual(set(self.depends("meseta-dev")), {same, *(DEPENDENCIES[name] for name in sought)})

    def test_the_program_finds_the_lua_module(self) -> None:
        script = self.unpacked / "usr/share/meseta/policies/drf.lua"
        ran = run(self.unpacked / "usr/bin/meseta", "run", "scenarios/quickstart.yaml", "--set", f"policy.allocator={script}")
        self.assertNotIn("Warning", ran)

    def test_a_new_module_builds_and_passes_its_test(self) -> None:
        prefix, project = self.unpacked / "usr", self.scratch / "mine"
        run(prefix / "bin/meseta", "module", "new", "allocator", "mine", cwd=self.scratch)
        run("cmake", "-B", "build", f"-DCMAKE_PREFIX_PATH={prefix}", cwd=project)
        self.assertIn(f"meseta_DIR:PATH={prefix}/", (project / "build/CMakeCache.txt").read_text(encoding="utf-8"))
        run("cmake", "--build", "build", cwd=project)
        tested = run("ctest", "--test-dir", "build", "--verbose", "--no-tests=error", cwd=project)
        self.assertIn(f"Test command: {prefix}/bin/meseta ", tested)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
