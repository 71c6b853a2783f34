#!/usr/bin/env python3
"""groups: says which tests belong to the slow groups, which `./dev test` leaves out.

    tools/checks/groups.py pattern [GROUP]   prints a pattern for ctest that matches the tests of one group, or of all groups
    tools/checks/groups.py left-out PRESET   prints what `./dev test` has left out, and how to run it

A test belongs to the first group that names it. Otherwise it belongs to the first group whose helpers it imports, also indirectly.
A test that is in no group must need only what `./dev setup` installs.
"""

import dataclasses
import fnmatch
import functools
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The folders with one script for each test, by the first part of the names of their tests.
FOLDERS = {"clients": "tests/clients", "conformance": "tests/conformance"}


@dataclasses.dataclass(frozen=True)
class Group:
    name: str
    title: str
    tests: str  # Names of ctest, separated by blanks. A `*` stands for any text.
    helpers: str = ""  # Modules of tests/clients, separated by blanks.


GROUPS = (
    Group("packages", "packages and installation", "install install.*"),
    Group("browsers", "browsers", "", "browser"),
    Group("jvm-go", "the JVM and Go", "bench.protocols", "jvm mesos_go"),
    Group("upgrades", "upgrades from released programs", "", "releases"),
    Group("stores", "ZooKeeper and etcd", "bench.stores bench.set_up", "store_servers"),
    Group("docker", "Docker and images", "clients.docker* clients.default_container clients.download_room clients.downloads "
          "clients.images* clients.named_volumes clients.passing_errors clients.pull_choice clients.secrets conformance.health_check",
          "compose_case docker_engine"),
    Group("labs", "labs of several machines", "bench.dead_machine bench.traffic clients.cni clients.data_moves clients.manual_services "
          "clients.port_mapping clients.set_up clients.traffic_tools clients.up_handover conformance.port_mapping",
          "cni_test routed_machines"),
    Group("programs", "other programs, such as PostgreSQL and Prometheus", "clients.archive clients.database clients.disk "
          "clients.fetch_schemes clients.full_disk clients.manual_frameworks clients.operating clients.postgres_data "
          "clients.prometheus clients.service_metrics clients.shop clients.sweep clients.volume_plugins"),
)


@functools.cache
def imported(root: Path, script: str) -> list[str]:
    """Returns the scripts that a script imports from its own folder or from tests/clients."""
    modules = re.findall(r"(?m)^\s*(?:from|import) (\w+)", (root / script).read_text(encoding="utf-8"))
    paths = ([f"{folder}/{module}.py" for folder in (Path(script).parent, FOLDERS["clients"])] for module in modules)
    return [found for choices in paths if (found := next((path for path in choices if (root / path).exists()), None))]


def with_imports(root: Path, scripts: list[str]) -> set[str]:
    found, unread = set(scripts), list(scripts)
    while unread:
        new = set(imported(root, unread.pop())) - found
        found |= new
        unread += new
    return found


def scripts_by_test(root: Path) -> dict[str, str]:
    return {f"{kind}.{path.name.removesuffix('_test.py')}": f"{folder}/{path.name}"
            for kind, folder in FOLDERS.items() for path in sorted((root / folder).glob("*_test.py"))}


def group_of(root: Path, test: str, script: str | None = None) -> Group | None:
    for group in GROUPS:
        if any(fnmatch.fnmatchcase(test, name) for name in group.tests.split()):
            return group
    modules = {Path(path).stem for path in with_imports(root, [script])} if script else set()
    return next((group for group in GROUPS if modules.intersection(group.helpers.split())), None)


def members(root: Path, group: Group) -> dict[str, str]:
    """Returns the scripts of the group's tests in FOLDERS, by the names of the tests."""
    return {test: script for test, script in scripts_by_test(root).items() if group_of(root, test, script) == group}


def pattern(root: Path, groups: list[Group]) -> str:
    names = dict.fromkeys(name for group in groups for name in (*group.tests.split(), *members(root, group)))
    return "^(" + "|".join(name.replace(".", "[.]").replace("*", ".*") for name in names) + ")$"


def left_out(root: Path, tests: list[str]) -> str:
    scripts = scripts_by_test(root)
    groups = [group_of(root, test, scripts.get(test)) for test in tests]
    rows = [f"  {group.name:<9} {groups.count(group):>3} tests: {group.title}\n" for group in GROUPS if group in groups]
    if not rows:
        return ""
    return ("\nThese slow groups were left out:\n" + "".join(rows) +
            "Run them too with ./dev test --all, or run one of them with ./dev test --group NAME.\n")


def main(arguments: list[str]) -> int:
    by_name = {group.name: group for group in GROUPS}
    match arguments:
        case ["pattern"]:
            print(pattern(ROOT, list(GROUPS)))
        case ["pattern", name] if name in by_name:
            print(pattern(ROOT, [by_name[name]]))
        case ["pattern", name]:
            print(f"'{name}': no such group of tests; expected one of {', '.join(by_name)}", file=sys.stderr)
            return 2
        case ["left-out", preset]:
            listing = subprocess.run(["ctest", "--preset", preset, "--show-only"], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True)
            print(left_out(ROOT, re.findall(r"(?m)^ +Test +#\d+: (\S+)", listing.stdout)), end="")
        case _:
            print(__doc__, file=sys.stderr)
            return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
