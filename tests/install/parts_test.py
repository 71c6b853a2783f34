#!/usr/bin/env python3
"""Configures Meseta without each optional part and without each package of a part. Compiles nothing.

    tests/install/parts_test.py       from the root of the repository
"""

import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

PAGE = Path("docs/reference/installation.md").read_text(encoding="utf-8")
TITLES = {"LINUX": "Linux backend", "DOCKER": "Docker containerizer", "WEB": "Web page", "LUA": "Lua module",
          "JEMALLOC": "jemalloc", "ZOOKEEPER": "Masters on ZooKeeper", "ETCD": "Masters on etcd", "LIBMESOS": "libmesos"}
DEVELOPER = ("-DDEVELOPER=ON", "-DBUILD_TESTING=ON", "-DBUILD_BENCHMARKS=ON")
QUICK = ("-DCMAKE_UNITY_BUILD=ON", "-DCMAKE_SUPPRESS_REGENERATION=ON")  # CMake has far fewer rules to write.
ONLY_LINUX = "-DMESETA_PARTS=linux"  # Quick. Other runs show that the rest is built without the Linux backend.
SIMULATOR = {"meseta", "cli", "backends_sim"}
DAEMONS = {"api", "backends_linux", "cli_linux", "meseta_init", "meseta_fetch", "meseta_pull", "meseta_archive"}
TARGETS = {"LINUX": DAEMONS, "DOCKER": {"meseta_docker"}, "LUA": {"meseta_lua"}, "LIBMESOS": {"libmesos"}}
# The targets and tests that need a part, by example.
DEVELOPER_TARGETS = {"LINUX": {"backends_linux_test", "api_test", "bench_daemon", "bench_pages"},
                     "DOCKER": {"bench_docker"}, "LUA": {"modules_lua_test"}}
TESTS = {"LINUX": {"clients.framework", "install.units", "bench.network"}, "DOCKER": {"clients.docker", "clients.podman"},
         "WEB": {"clients.web_files"}, "LUA": {"install.modules"}, "LIBMESOS": {"install.libmesos"}}


def packages_of(part: str) -> list[str]:
    """From the table of the page, so that the page is tested too."""
    row = next(line for line in PAGE.splitlines() if line.startswith(f"| `MESETA_{part}` |"))
    return re.findall(r"`(lib[\w.-]+-dev|libjs-[\w-]+)`", row)


def files_of(*packages: str) -> list[Path]:
    listed = subprocess.run(["dpkg-query", "--listfiles", *packages], check=True, text=True, capture_output=True).stdout
    paths = (Path(re.sub("^/lib/", "/usr/lib/", line)) for line in listed.splitlines() if line.startswith("/"))
    return [path for path in paths if path.is_file() and str(path).startswith(("/usr/include/", "/usr/lib/", "/usr/share/javascript/"))]


class Mirror:
    """A folder whose usr/ has links to everything in /usr except the hidden files."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.hidden: list[Path] = []
        root.mkdir()
        (root / "usr").symlink_to("/usr")

    def link_of(self, path: Path) -> Path:
        return self.root / path.relative_to("/")

    def hide_only(self, files: Iterable[Path]) -> None:
        for file in self.hidden:
            self.link_of(file).symlink_to(file)
        self.hidden = list(files)
        for file in self.hidden:
            # From the top down, so that no link is followed into /usr.
            for folder in reversed(file.parents):
                if (link := self.link_of(folder)).is_symlink():
                    link.unlink()
                    link.mkdir()
                    for entry in folder.iterdir():
                        self.link_of(entry).symlink_to(entry)
            assert self.link_of(file).parent.resolve().is_relative_to(self.root), file
            self.link_of(file).unlink()


@dataclass
class Configured:
    build: Path
    summary: dict[str, str]
    warnings: list[str]
    targets: dict[str, Path]

    def target(self, name: str) -> str:
        """All that CMake says about it: sources, libraries and where it is installed."""
        return self.targets[name].read_text(encoding="utf-8")

    def tests(self) -> set[str]:
        return set(re.findall(r"Test +#\d+: (\S+)", self.ctest("--show-only").stdout))

    def ctest(self, *arguments: str) -> "subprocess.CompletedProcess[str]":
        return subprocess.run(["ctest", "--test-dir", self.build, *arguments], check=False, text=True, capture_output=True)


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))).resolve() / "build"
        self.mirror = Mirror(self.build.parent / "root")
        # Nothing is compiled, so this is enough of a JDK.
        self.jni = self.mirror.root / "jdk/include/jni.h"
        self.jni.parent.mkdir(parents=True)
        self.jni.touch()

    def configure(self, *options: str, hidden: Iterable[Path] = ()) -> Configured:
        """All calls of a test use one build folder, as a user does after installing or removing a package."""
        build, root = self.build, self.mirror.root
        self.mirror.hide_only(hidden)
        api = build / ".cmake/api/v1"
        (api / "query").mkdir(parents=True, exist_ok=True)
        (api / "query/codemodel-v2").touch()
        search = subprocess.check_output(["pkg-config", "--variable=pc_path", "pkg-config"], text=True).strip().split(":")
        done = subprocess.run(
            ["cmake", "-S", ".", "-B", str(build), "-G", "Ninja", "-DBUILD_TESTING=OFF", "-DBUILD_BENCHMARKS=OFF", *QUICK,
             f"-DCMAKE_FIND_ROOT_PATH={root}", *(f"-DCMAKE_FIND_ROOT_PATH_MODE_{kind}=ONLY" for kind in ("INCLUDE", "LIBRARY", "PACKAGE")),
             *options],
            env={**os.environ, "JAVA_HOME": "/jdk", "PKG_CONFIG_PATH": "",
                 "PKG_CONFIG_LIBDIR": ":".join(f"{root}{folder}" for folder in search)},
            check=False, text=True, capture_output=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        model = json.loads(next(api.glob("reply/codemodel-v2-*.json")).read_text(encoding="utf-8"))
        summary = done.stdout.partition("-- Optional parts of Meseta:\n")[2]
        return Configured(build, dict(re.findall(r"^--   (.*?): (.*)$", summary, re.MULTILINE)), done.stderr.split("CMake Warning")[1:],
                          {target["name"]: api / "reply" / target["jsonFile"] for target in model["configurations"][0]["targets"]})

    def expect(self, configured: Configured, **reasons: str) -> None:
        """The named parts are left out for these reasons, and all others are built."""
        if "LINUX" in reasons:
            reasons["DOCKER"] = reasons["WEB"] = reasons["ZOOKEEPER"] = reasons["ETCD"] = "needs MESETA_LINUX"
        if "ZOOKEEPER" in reasons:
            reasons.setdefault("LIBMESOS", "needs MESETA_ZOOKEEPER")
        self.assertEqual(configured.summary,
                         {title: f"not built ({reasons[part]})" if part in reasons else "built" for part, title in TITLES.items()})
        self.assertLessEqual(SIMULATOR, set(configured.targets))
        self.expect_names(set(configured.targets), TARGETS, reasons)
        program = configured.target("meseta")
        self.assertIn("install", json.loads(program))
        self.assertEqual('"apps/cli/simulator/main.cpp"' in program, "LINUX" in reasons)
        self.assertEqual("libjemalloc" not in program, "JEMALLOC" in reasons)
        self.assertEqual("libzookeeper" not in program, "ZOOKEEPER" in reasons)
        if "LINUX" not in reasons:
            backend = configured.target("backends_linux")
            for store in ("ZOOKEEPER", "ETCD"):
                self.assertEqual([f"{store.lower()}_coordinator.cpp" in backend, f"MESETA_WITH_{store}" in backend],
                                 [store not in reasons] * 2)
            embedded = (configured.build / "backends/linux/embedded/embedded_web_files.cpp").read_text(encoding="utf-8")
            self.assertEqual(['"index.html"' in embedded, "/dygraph.min.js" in embedded], ["WEB" not in reasons] * 2)
        if "cli_test" in configured.targets:
            self.expect_names(set(configured.targets), DEVELOPER_TARGETS, reasons)
            tests = configured.tests()
            self.assertLessEqual({"clients.check", "install.tutorial", "bench.policies"}, tests)
            self.expect_names(tests, TESTS, {*reasons, *(["LUA"] if "LINUX" in reasons else [])})
            self.assertEqual("clients.stores" not in tests, "ZOOKEEPER" in reasons or "ETCD" in reasons)
            self.assertEqual("option_flags_test.cpp" not in configured.target("cli_test"), "LINUX" in reasons)
            listing = (configured.build / "tests/CTestTestfile.cmake").read_text(encoding="utf-8")
            name, = re.findall(r"/(cli_test_[0-9a-f]+)_include[.]cmake", listing)
            discovery = (configured.build / f"tests/{name}_discovery.cmake").read_text(encoding="utf-8")
            self.assertEqual("Readme.ItsLargestRunsWorkInASmallerSize" in discovery, "LUA" in reasons)
            self.assertEqual("setup.no_package_is_missing" in tests, bool(configured.warnings))

    def expect_names(self, found: set[str], names: dict[str, set[str]], left_out: Iterable[str]) -> None:
        for part, own in names.items():
            self.assertEqual(found & own, set() if part in left_out else own, part)

    def expect_no_daemons(self, configured: Configured, reason: str) -> None:
        self.assertEqual(configured.summary[TITLES["LINUX"]], f"not built ({reason})")
        self.assertEqual(set(configured.targets) & DAEMONS, set())

    def expect_missing(self, configured: Configured, **packages: list[str]) -> None:
        self.expect(configured, **{part: f"missing {' '.join(missing)}" for part, missing in packages.items()})
        self.expect_warnings(configured, **packages)

    def expect_warnings(self, configured: Configured, **packages: list[str]) -> None:
        """The parts are in the order of the summary."""
        self.assertEqual(len(configured.warnings), len(packages), configured.warnings)
        for warning, (part, missing) in zip(configured.warnings, packages.items()):
            self.assertIn(f" apt-get install {' '.join(missing)}\n", warning)
            self.assertIn(f"-DMESETA_{part}=OFF", warning)


def switches(*off: str) -> list[str]:
    return [f"-DMESETA_{part}={'OFF' if part in off else 'ON'}" for part in TITLES]


class Options(Case):
    def test_a_part_is_built_unless_it_is_off(self) -> None:
        """A developer's build without the Linux backend or without libmesos is among the cases of Packages."""
        configured = self.configure(ONLY_LINUX, *switches("LINUX"))
        self.expect_no_daemons(configured, "MESETA_LINUX is OFF")
        self.assertEqual(configured.warnings, [])
        for parts in ["DOCKER", "LUA", "ZOOKEEPER", "LIBMESOS"], ["WEB", "JEMALLOC", "ETCD"]:
            with self.subTest(parts):
                configured = self.configure("-DMESETA_PARTS=all", *DEVELOPER, *switches(*parts))
                self.expect(configured, **{part: f"MESETA_{part} is OFF" for part in parts})
                self.assertEqual(configured.warnings, [])


@unittest.skipUnless(shutil.which("dpkg-query"), "needs dpkg-query to find the files of packages")
class Packages(Case):
    def test_each_missing_package_is_named(self) -> None:
        """For any two packages of a part, there is a run that lacks only one of them."""
        configured = self.configure("-DCMAKE_UNITY_BUILD=OFF")
        self.expect(configured)
        self.assertEqual(configured.warnings, [])
        self.installing_libmesos_before_it_is_built_says_what_to_do()
        others = {part: packages_of(part) for part in ("ZOOKEEPER", "WEB", "LUA", "JEMALLOC")}
        self.expect_missing(self.configure(hidden=files_of(*sum(others.values(), []))), **others)
        packages = packages_of("LINUX")
        for bit in range(len(packages).bit_length()):
            missing = [package for number, package in enumerate(packages, 1) if number >> bit & 1]
            with self.subTest(missing):
                configured = self.configure(ONLY_LINUX, hidden=files_of(*missing))
                self.expect_no_daemons(configured, f"missing {' '.join(missing)}")
                self.expect_warnings(configured, LINUX=missing)

    def installing_libmesos_before_it_is_built_says_what_to_do(self) -> None:
        done = subprocess.run(["cmake", "--install", self.build, "--component", "libmesos", "--prefix", self.build / "prefix"],
                              check=False, text=True, capture_output=True)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("./dev libmesos", done.stderr)

    def test_a_library_with_another_api_is_named_with_its_version(self) -> None:
        own = next(file for file in files_of("libjwt-dev") if file.name == "libjwt.pc")
        self.mirror.hide_only([own])
        newer = self.mirror.link_of(own).parent / "libjwt-uninstalled.pc"  # pkg-config takes it for libjwt.pc.
        newer.write_text(re.sub("Version: .*", "Version: 3.2.0", own.read_text(encoding="utf-8")), encoding="utf-8")
        configured = self.configure(ONLY_LINUX, hidden=[own])
        self.expect_no_daemons(configured, "libjwt 3.2.0 has another API: needs a version below 3")
        self.assertEqual(len(configured.warnings), 1, configured.warnings)

    def test_packages_of_parts_that_are_not_asked_for_are_not_missed(self) -> None:
        configured = self.configure("-DMESETA_PARTS=engine;sim", hidden=files_of(*packages_of("LINUX"), *packages_of("JEMALLOC")))
        self.assertEqual(configured.summary[TITLES["LINUX"]], "not built (MESETA_PARTS does not have 'linux')")
        self.assertEqual(configured.warnings, [])

    def test_a_developer_learns_of_all_missing_packages_and_gets_the_part_with_them(self) -> None:
        packages = packages_of("LINUX")
        configured = self.configure(*DEVELOPER, hidden=files_of(*packages))
        self.expect_missing(configured, LINUX=packages)
        tested = configured.ctest("--output-on-failure", "-R", "no_package_is_missing")
        self.assertNotEqual(tested.returncode, 0)
        self.assertIn(f"Linux backend: missing {' '.join(packages)}\n", tested.stdout)
        packed = subprocess.run(["cpack"], cwd=self.build, check=False, text=True, capture_output=True)
        self.assertNotEqual(packed.returncode, 0)
        self.assertRegex(packed.stderr, r"Cannot make the Debian packages.*\s+Linux backend: missing libacl1-dev ")

        # Without a JDK only libmesos is left out, and nothing warns.
        self.jni.unlink()
        configured = self.configure(*DEVELOPER, hidden=Path("/usr/lib").glob("jvm"))
        self.expect(configured, LIBMESOS="missing default-jdk-headless")
        self.assertEqual(configured.warnings, [])
        self.assertIn("install.packages", configured.tests())


if __name__ == "__main__":
    unittest.main()
