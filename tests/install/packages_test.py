#!/usr/bin/env python3
"""Makes the Debian packages, unpacks them into a temporary folder, and compares them with `cmake --install`.

    tests/install/packages_test.py BUILD [TEST...]

With TUNED=1, the packages in MESETA_PACKAGES are those of `./dev package`, whose program is BUILD/meseta-tuned.
"""

import hashlib
import os
import re
import stat
import sys
import tempfile
import unittest
from pathlib import Path

from commands import make_packages, require_program, run

BUILD = Path(sys.argv[1]).resolve()
# Where each package has files below /usr, except those about the package itself.
FOLDERS = {"meseta": r"bin|lib/(systemd/system|sysusers.d|meseta/mesos)|"
                     r"share/(man/man1|bash-completion/completions|zsh/vendor-completions|doc/meseta/.+|"
                     r"meseta/monitoring|meseta/scenarios(/\w+|/examples/slurm)?)",
           "meseta-modules": r"lib/meseta/modules|share/meseta/policies",
           "meseta-dev": r"include/meseta/.*|lib/meseta(?=/[^/]+[.][ao]$)|lib/cmake/meseta"}
if "CPACK_DEBIAN_JVM_PACKAGE_NAME" in (BUILD / "CPackConfig.cmake").read_text(encoding="utf-8"):  # It needs a JDK.
    FOLDERS["meseta-libmesos"] = "lib/meseta/libmesos"
SETTINGS = {"etc/meseta/master.yaml", "etc/meseta/agent.yaml", "etc/meseta/up.yaml", "etc/logrotate.d/meseta"}
UNCOMPRESSED = "uses-no-compression-for-control-tarball,uses-no-compression-for-data-tarball"
RUNTIME = {"usr/lib/meseta/libstdc++.so.6", "usr/lib/meseta/libgcc_s.so.1"}
FIRST_PAGES = {f"usr/share/doc/meseta/{name}.md" for name in ("README", "ARCHITECTURE", "CHANGELOG", "CONTRIBUTING", "STYLE")}
# What the CMake package looks for, and the Debian package that has it.
DEPENDENCIES = {"simdjson": "libsimdjson-dev",
                "Boost": "libboost{boost}-dev", "program_options": "libboost-program-options{boost}-dev",
                "Protobuf": "libprotobuf-dev", "ZLIB": "zlib1g-dev", "yaml-cpp": "libyaml-cpp-dev", "PkgConfig": "pkg-config",
                "RE2": "libre2-dev"}


def tree(root: Path) -> dict[str, str]:
    """The mode of each file and folder, and the digest of each file."""
    return {str(path.relative_to(root)): stat.filemode(path.lstat().st_mode) +
            (" " + hashlib.sha256(path.read_bytes()).hexdigest() if path.is_file() else "") for path in root.rglob("*")}


def files(root: Path) -> set[str]:
    return {str(path.relative_to(root)) for path in root.rglob("*") if not path.is_dir()}


def about(package: str) -> set[str]:
    return {f"usr/share/doc/{package}/copyright", f"usr/share/doc/{package}/changelog.gz"} | (
        {f"usr/share/lintian/overrides/{package}"} if package in ("meseta", "meseta-libmesos") else set())


class Packages(unittest.TestCase):
    maxDiff = None
    scratch: Path
    unpacked: Path
    packages: dict[str, Path]

    @classmethod
    def setUpClass(cls) -> None:
        cls.scratch = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))).resolve()
        cls.unpacked = cls.scratch / "unpacked"
        cls.packages = make_packages(BUILD, cls.scratch)
        for name, file in cls.packages.items():
            run("dpkg-deb", "-x", file, cls.scratch / name)
            run("cp", "--archive", "--link", "--no-target-directory", cls.scratch / name, cls.unpacked)

    def install(self, name: str, *flags: str) -> Path:
        run("cmake", "--install", BUILD, "--prefix", "/usr", *flags, DESTDIR=str(self.scratch / name))
        return self.scratch / name

    def depends(self, package: str) -> list[str]:
        return run("dpkg-deb", "--field", self.packages[package], "Depends").strip().split(", ")

    def test_they_have_the_files_modes_and_contents_of_an_installation(self) -> None:
        root = self.install("installed", "--strip")
        if os.environ.get("TUNED"):
            strip, = re.findall(r"(?m)^CMAKE_STRIP:\w+=(.+)$", (BUILD / "CMakeCache.txt").read_text(encoding="utf-8"))
            run(strip, "-o", root / "usr/bin/meseta", BUILD / "meseta-tuned")
            run("patchelf", "--set-rpath", "$ORIGIN/../lib/meseta", root / "usr/bin/meseta")
        packed, installed = tree(self.unpacked), tree(root)
        self.assertIn("usr/bin/meseta", installed)
        self.assertEqual(sorted(packed.items() ^ installed.items()), [])

    def test_the_program_is_hardened(self) -> None:
        headers = run("readelf", "--wide", "--segments", self.unpacked / "usr/bin/meseta", LC_ALL="C")
        self.assertIn("file type is DYN", headers)  # It can be loaded at any address.
        self.assertIn("GNU_RELRO", headers)
        self.assertRegex(headers, r"GNU_STACK .* RW +0")  # The stack is not executable.

    def test_no_file_searches_for_libraries_outside_of_the_installation(self) -> None:
        wanted = {"bin": "$ORIGIN/../lib/meseta", "modules": "$ORIGIN/../", "libmesos": "$ORIGIN"}
        for file in (*self.unpacked.glob("usr/bin/*"), *self.unpacked.glob("usr/lib/meseta/**/*.so*")):
            if file.suffix != ".copyright":
                paths = re.findall(r"Library r(?:un)?path: \[(.*)\]", run("readelf", "--dynamic", file, LC_ALL="C"))
                has_none = file.name in ("meseta-init", "meseta-docker") or str(file.relative_to(self.unpacked)) in RUNTIME
                self.assertEqual(paths, [] if has_none else [wanted[file.parent.name]], file)

    def test_the_runtime_of_gcc_is_stripped_and_has_its_notice(self) -> None:
        notice = (self.unpacked / "usr/share/doc/meseta/copyright").read_text(encoding="utf-8")
        for file in RUNTIME:
            self.assertNotIn(".symtab", run("readelf", "--sections", self.unpacked / file))
            self.assertIn(file, notice)

    def test_the_cmake_package_names_a_tool_that_is_too_old(self) -> None:
        script = self.scratch / "find.cmake"
        for settings, message in (("set(CMAKE_VERSION 4.3.9)", "needs CMake 4.4 or newer, but this is CMake 4.3.9"),
                                  ("set(CMAKE_CXX_COMPILER_ID GNU)\nset(CMAKE_CXX_COMPILER_VERSION 15.2.0)", "GCC 16 .* version 15.2.0"),
                                  ("set(CMAKE_CXX_COMPILER_ID Clang)\nset(CMAKE_CXX_COMPILER_VERSION 21.1.0)", "clang 22.* 21.1.0")):
            script.write_text(f'{settings}\nfind_package(meseta QUIET CONFIG PATHS "{self.unpacked}/usr" NO_DEFAULT_PATH)\n'
                              'message("${meseta_FOUND}: ${meseta_NOT_FOUND_MESSAGE}")\n', encoding="utf-8")
            self.assertRegex(run("cmake", "-P", script), f"^0: .*{message}")

    def test_each_file_is_in_its_package(self) -> None:
        self.assertEqual(set(self.packages), set(FOLDERS))
        for name, folders in FOLDERS.items():
            others = {file for file in files(self.scratch / name) if not re.fullmatch(f"usr/({folders})/[^/]+", file)}
            self.assertEqual(others, about(name) | (SETTINGS | RUNTIME | FIRST_PAGES if name == "meseta" else set()))

    def test_the_alert_rules_are_not_only_in_the_manual(self) -> None:
        self.assertIn("usr/share/meseta/monitoring/alerts.yml", files(self.scratch / "meseta"))

    def test_dpkg_keeps_edits_of_each_file_in_etc(self) -> None:
        self.assertEqual(set(run("dpkg-deb", "--info", self.packages["meseta"], "conffiles").split()), {f"/{file}" for file in SETTINGS})

    def test_the_component_program_has_the_programs_and_the_modules_and_keeps_edits_too(self) -> None:
        root = self.install("twice", "--component", "program")
        packed = files(self.scratch / "meseta") | files(self.scratch / "meseta-modules")
        self.assertEqual(files(root), packed - about("meseta") - about("meseta-modules"))
        for file in SETTINGS:
            (root / file).write_text("# Edited.\n", encoding="utf-8")
            os.utime(root / file, (0, 0))
        self.install("twice", "--component", "program")
        self.assertEqual({(root / file).read_text(encoding="utf-8") for file in SETTINGS}, {"# Edited.\n"})

    def test_the_names_of_mesos_lead_to_the_program(self) -> None:
        for name in ("mesos-master", "mesos-agent", "mesos-slave", "mesos-init-wrapper"):
            self.assertEqual((self.unpacked / "usr/lib/meseta/mesos" / name).resolve(), self.unpacked / "usr/bin/meseta")

    def test_root_owns_all_and_nobody_else_can_write(self) -> None:
        for file in self.packages.values():
            for line in run("dpkg-deb", "--contents", file).splitlines():
                self.assertRegex(line, r"^(drwxr-xr-x|-rwxr-xr-x|-rw-r--r--|lrwxrwxrwx) root/root ")

    def test_the_units_start_the_program_in_usr_bin(self) -> None:
        for name in ("master", "agent", "up"):
            unit = (self.unpacked / f"usr/lib/systemd/system/meseta-{name}.service").read_text(encoding="utf-8")
            self.assertIn(f"\nExecStart=/usr/bin/meseta {name} ", unit)

    def test_they_depend_on_what_they_need(self) -> None:
        same = f"meseta (= {run('dpkg-deb', '--field', self.packages['meseta'], 'Version').strip()})"
        # Since Debian 13, the names of some libraries end in t64.
        self.assertLessEqual({"libacl1", "libc6", "libcap2", "libcurl4", "libsqlite3-0", "libzookeeper-mt2"},
                             {entry.split()[0].removesuffix("t64") for entry in self.depends("meseta")})
        self.assertIn("liblua5.4-0", {entry.split()[0] for entry in self.depends("meseta-modules")})
        self.assertIn(same, self.depends("meseta-modules"))
        config = (self.unpacked / "usr/lib/cmake/meseta/meseta-config.cmake").read_text(encoding="utf-8")
        boost, = re.findall(r"(?m)^Boost_DIR:\w+=.*-(\d+\.\d+)\.\d+$", (BUILD / "CMakeCache.txt").read_text(encoding="utf-8"))
        sought = re.findall(r"(?:find_dependency\((?:Boost \S+ CONFIG COMPONENTS )?|pkg_check_modules\()([\w-]+)", config)
        self.assertEqual(set(self.depends("meseta-dev")), {same, *(DEPENDENCIES[name].format(boost=boost) for name in sought)})

    def test_the_program_finds_the_lua_module(self) -> None:
        script = self.unpacked / "usr/share/meseta/policies/drf.lua"
        ran = run(self.unpacked / "usr/bin/meseta", "run", "quickstart", "--set", f"policy.allocator={script}")
        self.assertNotIn("Warning", ran)

    def test_a_new_module_builds_and_passes_its_test(self) -> None:
        prefix, project = self.unpacked / "usr", self.scratch / "mine"
        run(prefix / "bin/meseta", "module", "new", "allocator", "mine", cwd=self.scratch)
        run("cmake", "-B", "build", f"-DCMAKE_PREFIX_PATH={prefix}", cwd=project)
        self.assertIn(f"meseta_DIR:PATH={prefix}/", (project / "build/CMakeCache.txt").read_text(encoding="utf-8"))
        run("cmake", "--build", "build", cwd=project)
        tested = run("ctest", "--test-dir", "build", "--verbose", "--no-tests=error", cwd=project)
        self.assertIn(f" MESETA={prefix}/bin/meseta\n", tested)


class Lintian(unittest.TestCase):
    def test_it_reports_no_error(self) -> None:
        require_program("lintian", "lintian")
        scratch = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        packages = make_packages(BUILD, scratch)
        # It formats each man page, and makes only warnings of what man says. manual_test.py allows no such warning.
        (scratch / "man").symlink_to("/bin/true")
        # Half of its checks can report no error, and some of those are slow.
        tags = [path.read_text(encoding="utf-8") for path in Path("/usr/share/lintian/tags").rglob("*.tag")]
        checks = {check for tag in tags if re.search(r"(?m)^Severity: error", tag) for check in re.findall(r"(?m)^Check: (\S+)", tag)}
        self.assertIn("files/permissions", checks)
        # It needs more than a minute for the symbols of the static libraries.
        if not os.environ.get("FULL_SIZE"):
            del packages["meseta-dev"]
        # Only those of `./dev package` are compressed.
        expected = () if os.environ.get("TUNED") else ("--suppress-tags", UNCOMPRESSED)
        run("lintian", "--fail-on", "error", *expected, "--check-part", ",".join(sorted(checks)), *packages.values(),
            PATH=f"{scratch}:{os.environ['PATH']}")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
