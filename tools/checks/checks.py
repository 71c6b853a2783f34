"""checks: the checks that take turns, with the files on which each of them depends."""

import dataclasses
import re

import groups
from content import Tree, digest


@dataclasses.dataclass(frozen=True)
class Check:
    name: str
    command: str  # A line for bash, which runs in the root of the repository.
    seconds: int  # How long it takes on two slow cores after `./dev test`, with nothing else in the compiler cache.
    own: list[str]  # The files of the part that it checks, and its tests. A change of these gives it an early turn.
    others: list[str]  # The other files on which it depends.
    texts: list[str] = dataclasses.field(default_factory=list)  # The pages that it reads. They are treated like `own`.
    needs_programs: bool = False  # True if PREPARATION must have run.
    selection: str = ""  # The names that choose its tests, if the command does not have them.

    def files(self) -> list[str]:
        return [file for file in self.own + self.others if not file.endswith(".md")] + self.texts

    def fingerprints(self, tree: Tree) -> tuple[str, str]:
        """Returns a digest of its own files, and one of its command and all files on which it depends."""
        own, others = ({file for file in files if not file.endswith(".md")} for files in (self.own, self.others))
        own_digest = digest(*sorted(map(tree.code_digest, own)), *sorted(map(tree.text_digest, set(self.texts))))
        return own_digest, digest(self.command, self.selection, own_digest, *sorted(map(tree.digest_with_includes, own | others)))


PREPARATION = "./dev setup --all"
PREPARATION_SECONDS = 480  # On a machine that has none of the programs.

# clang-tidy has no fingerprint, as it passes for one file at a time. The preset `release` does not compile the excluded files.
CLANG_TIDY = "clang-tidy"
CLANG_TIDY_COMMAND = "./dev lint --clang-tidy"
CLANG_TIDY_UNIT_SECONDS = 120  # The time of its slowest unit.
# A suppression counts with the line to which it applies.
CLANG_TIDY_COMMENT = re.compile(r"^.*NOLINTNEXTLINE.*\n.*|^.*NOLINT.*|/\*\w+=\*/", re.MULTILINE)
CLANG_TIDY_FILES = ("engine", "libs", "backends", "apps", "bench", "tests", "!apps/cli/run/main.cpp", "!apps/cli/simulator/main.cpp",
                    "!bench/peers/ns3.cpp", "!bench/peers/simgrid.cpp", "!tests/install")

BUILD = ("CMakeLists.txt", "CMakePresets.json", "dev", "tools/cmake", "tools/packages.sh", "tools/toolchain.sh",
         "tests/CMakeLists.txt")
SIMULATOR = ("engine", "libs", "!libs/api", "backends/sim", "scenarios")
PROGRAM = ("engine", "libs", "backends", "apps", "!apps/web", "!apps/libmesos", "scenarios")
TEST_SUPPORT = ("tests/builders", "tests/fakes", "tests/oracles", "tests/sample_modules")
SIMULATOR_TESTS = (*TEST_SUPPORT, "bench/allocator", *(f"tests/{folder}" for folder in (
    "engine", "text", "modules", "placement", "services", "model", "backends/sim", "bench", "properties", "contracts", "transcripts")))
SCRIPT_SUPPORT = ("tests/runner.py", "tests/clients/CMakeLists.txt", "tests/conformance/CMakeLists.txt", "docs/examples")
# The sanitizers look for faults of memory, which few cases show. So each property has fewer cases, and the whole trace is not packed.
SANITIZERS = ("CI=true MESETA_PARTS='engine;sim' RC_PARAMS='seed=1 max_success=30' "
              "GTEST_FILTER='-Packing.FrameworksThatShareAgentsFillTheTrace*' ./dev test asan --all --label-exclude '^(tidy|install)$'")
DOCKER = "backends/linux/containers/containerizers/docker"

# The seconds of each slow group of tests, and what it is about besides its scripts.
GROUPS: dict[str, tuple[int, tuple[str, ...]]] = {
    "packages": (420, ("tests/install", "tools/packaging", "tools/cmake", "tools/tune", "tools/debian_tree.sh", "Containerfile")),
    "browsers": (120, ("apps/web", "apps/planning/report", "backends/linux/daemon/web", "tools/docs")),
    "jvm-go": (180, ("apps/libmesos", "libs/api/v0", "backends/linux/daemon/libprocess", "tests/jvm", "tools/spark.sh")),
    "upgrades": (180, ("libs/api/codec", "backends/linux/io/store", "tools/build_releases.py")),
    "stores": (150, ("backends/linux/io/coordination", "backends/linux/daemon/election", "tests/stores")),
    "docker": (330, (DOCKER, "backends/linux/containers/pull", "libs/model/convert", "apps/cli/linux/convert",
                     "tools/debian_servers.sh", "tools/debian_tree.sh")),
    "labs": (180, ("backends/linux/containers/private_network", "backends/linux/containers/netlink", "apps/cli/linux/machine",
                   "backends/linux/containers/isolators/network")),
    "programs": (120, ("backends/linux/containers/archive", "backends/linux/containers/fetch", "backends/linux/containers/volumes",
                       "backends/linux/daemon/metrics", "tools/packaging/monitoring")),
}
# What a group reads or runs without naming it in its scripts.
MANUAL = ("docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "STYLE.md", "bench/README.md",
          "bench/peers/README.md")
GROUP_TEXTS = {"packages": MANUAL, "browsers": MANUAL}
GROUP_OTHERS = {"packages": ("apps", "bench/CMakeLists.txt", "tests/sample_modules")}


def named_by(tree: Tree, scripts: set[str]) -> list[str]:
    """Returns the files that the scripts name: by a path from the root or from their own folder. A folder stands for its files."""
    paths = set()
    for script in scripts:
        folder = script.rpartition("/")[0]
        for word in set(re.findall(r"[\w.-]+(?:/[\w.-]+)*", " ".join(re.findall(r'"[^"\n]*"', tree.code(script))))):
            if "/" in word or tree.has(word):
                paths.add(word)
            paths.add(f"{folder}/{word}")
    # A script names the folders of scripts only to import from them.
    return tree.below(*paths.difference(groups.FOLDERS.values()))


def with_scripts(tree: Tree, check: Check, scripts: list[str]) -> Check:
    """Returns the check with the scripts that it runs, the modules that they import, and the files that all of these name."""
    scripts = list(filter(tree.has, scripts))
    used = groups.with_imports(tree.root, scripts)
    named = named_by(tree, used)
    used = groups.with_imports(tree.root, [*used, *(file for file in named if file.endswith(".py"))])
    return dataclasses.replace(check, own=[*check.own, *scripts], others=[*check.others, *used, *named, *tree.below(*SCRIPT_SUPPORT)],
                               texts=[*check.texts, *(file for file in named if file.endswith(".md"))], needs_programs=True)


def group_check(tree: Tree, group: groups.Group) -> Check:
    seconds, subject = GROUPS[group.name]
    benches = [f"bench/{test.removeprefix('bench.')}.py" for test in group.tests.split() if test.startswith("bench.")]
    own = tree.below(*subject)
    others = tree.below(*BUILD, *PROGRAM, *GROUP_OTHERS.get(group.name, ()), *(("bench/CMakeLists.txt", "bench/daemon") if benches else ()))
    check = Check(group.name, f"REQUIRE_LINUX=containers ./dev test --group {group.name}", seconds, own, others,
                  texts=tree.below(*GROUP_TEXTS.get(group.name, ())), selection=group.tests)
    scripts = [*groups.members(tree.root, group).values(), *benches, *(file for file in own if file.endswith(".py"))]
    return with_scripts(tree, check, scripts)


def all_checks(tree: Tree) -> list[Check]:
    def step(name: str, command: str, seconds: int, own: tuple[str, ...], others: tuple[str, ...] = ()) -> Check:
        return Check(name, command, seconds, tree.below(*own), tree.below(*others) + tree.below(*BUILD))

    linux = (*PROGRAM, "tests/backends/linux", "tests/api", *TEST_SUPPORT)
    sanitized_scripts = [script for test, script in groups.scripts_by_test(tree.root).items()
                         if re.search(rf"\b{test.partition('.')[2]}\b", tree.code("tools/sanitize_linux.sh"))]
    readers = ("libs/api", "libs/text", "libs/model/convert", "libs/model/reader", "libs/model/scenario", "libs/model/traces",
               "apps/planning/import", "apps/planning/manifests", "backends/linux/accounts", "backends/linux/daemon/libprocess",
               "backends/linux/io/net")
    return [
        step("mutants", "./dev mutants --by-hand", 150, ("engine", "libs/services", "tools/mutants"), (*PROGRAM, *SIMULATOR_TESTS)),
        step("sanitizers", SANITIZERS, 1080, (*SIMULATOR, *SIMULATOR_TESTS)),
        step("second-compiler", "CI=true ./dev build second rerun && ./dev determinism build build-second", 270,
             (*SIMULATOR, "tests/determinism", "tools/determinism.sh")),
        step("fuzzers", "./dev fuzz 20", 720, (*readers, "tests/fuzz", "tools/fuzz.sh"),
             ("engine", "libs/placement", "backends/linux/io/os", "scenarios", "tests/clients/sacct")),
        with_scripts(tree, step("cgroups-v2", "./dev test --cgroup2", 330,
                                ("backends/linux/containers", "tools/cgroup2.sh", "tools/cgroup2_registers.cpp"), linux),
                     [f"tests/clients/{test}_test.py" for test in ("delegation", "gpus", "docker_gpus")]),
        with_scripts(tree, step("linux-sanitizers", "CI=true tools/sanitize_linux.sh", 1920, ("backends/linux", "tools/sanitize_linux.sh"),
                                linux), sanitized_scripts),
        Check("debian-13", "CI=true tools/debian13.sh ./dev compile", 1200,
              tree.below(*BUILD, "tools/debian13.sh", "tools/debian_tree.sh", "tools/lint/compile.py"),
              [file for file in tree.files if file.endswith((".cpp", ".hpp", ".proto", "CMakeLists.txt"))]),
        *(group_check(tree, group) for group in groups.GROUPS),
    ]


def clang_tidy_files(tree: Tree) -> dict[str, str]:
    """Returns a digest of each file for clang-tidy, with the settings and with the two kinds of comments that clang-tidy reads."""
    tool = tree.below("tools/lint/clang_tidy.py", "tools/lint/new_lines.py")
    settings = digest(*(tree.code_digest(file) for file in tree.files if file in tool or file.endswith(".clang-tidy")))
    return {file: digest(settings, tree.digest_with_includes(file), *CLANG_TIDY_COMMENT.findall(tree.text(file)))
            for file in tree.below(*CLANG_TIDY_FILES) if file.endswith((".cpp", ".hpp"))}
