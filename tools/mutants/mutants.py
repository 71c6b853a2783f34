#!/usr/bin/env python3
"""mutants: checks that the tests notice mistakes in the engine.

    tools/mutants/mutants.py [--seed N] [--count N] [--check SECONDS] [--build DIR]
    tools/mutants/mutants.py --by-hand [--since COMMIT]

Makes small mistakes (mutants) in copies of the engine's sources, compiles all into one program (mutant.hpp) and runs the tests on
each until one fails. If none fails, it simulates thousands of seeds under faults. Surviving mutants are listed with their reason
from equivalent.txt.

--by-hand runs the mistakes of by_hand.txt instead, each with the program that must catch it. --since keeps only those whose
file or whose tests differ from the commit.
"""

import argparse
import collections
import concurrent.futures
import glob
import os
import random
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True
import mutate  # noqa: E402  (found beside this file)
from builder import Builder  # noqa: E402
from mutate import Mutation  # noqa: E402

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
FOLDERS = ["allocator", "limiter", "authorizer", "master", "agent"]
BYTES_MAX = 8 << 30  # The limit on memory. A mutant may allocate without end.
SPARE_SECONDS = 10
SEARCH_SECONDS_MAX = 900

# The test programs with their arguments. The fastest come first and kill most mutants.
PROGRAMS: dict[str, list[str]] = {
    "transcripts": glob.glob("tests/transcripts/*/*.txt", root_dir=ROOT),
    "tests/engine_limiter_test": [],
    "tests/engine_authorizer_test": [],
    "tests/engine_agent_test": [],
    "tests/engine_master_test": [],
    "tests/properties_test": [],
    "tests/engine_allocator_test": [],
    "tests/backends_sim_test": [],
    "tests/placement_test": [],
}
# What all test programs are made with, and this tool with its lists.
SHARED = ("tests/builders/", "tests/fakes/", "tests/oracles/", "tools/mutants/")
CHECK = ["check", "scenarios/swarm.yaml", "--faults", "lose,crash,cut_off", "--fail-fast", "--out", "build/found"]
# For mistakes by hand that are caught by `meseta`, and what that depends on.
SWARM = ["check", "scenarios/preemption-swarm.yaml", "--seeds", "1..300", "--faults", "restart,hung_kills,decline_all",
         "--jobs", "1", "--fail-fast"]
SHOP = ["check", "scenarios/shop.yaml", "--seeds", "1..60", "--faults", "restart,cut_off,lose_registry", "--jobs", "1", "--fail-fast"]
NETWORK = ["check", "scenarios/private-network.yaml", "--seeds", "1..100", "--faults", "clog,pause,reformat", "--jobs", "1",
           "--fail-fast"]
MOVES = ["check", "scenarios/moves.yaml", "--seeds", "1..100", "--faults", "restart,restore_registry", "--jobs", "1", "--fail-fast"]
CHECKS = {"meseta": SWARM, "meseta shop": SHOP, "meseta network": NETWORK, "meseta moves": MOVES}
ENVIRONMENT = {"RC_PARAMS": "seed=1 max_success=10 noshrink=1", "GTEST_FAIL_FAST": "1", "GTEST_BRIEF": "0"}


def failed_output(command: list[str], environment: dict[str, str], seconds: float | None) -> tuple[str, str]:
    """How the program has failed, and its output. Both are empty if it has not."""
    try:
        done = subprocess.run(["prlimit", f"--as={BYTES_MAX}", *command], cwd=ROOT, env={**os.environ, **ENVIRONMENT, **environment},
                              timeout=seconds, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    except subprocess.TimeoutExpired:
        return "it hangs", ""
    return (f"exit status {done.returncode}", done.stdout.decode(errors="replace")) if done.returncode else ("", "")


def run(command: list[str], environment: dict[str, str], seconds: float | None) -> str:
    """Returns the failure, or an empty text."""
    how, output = failed_output(command, environment, seconds)
    return killer(output) or how


def killer(output: str) -> str:
    """The failed test or, if the program crashed, the running one."""
    for pattern in (r"^\[  FAILED  \] ([\w./]+)", r"^seed \d+: (.*)", r"^(tests/transcripts/[\w/]+\.txt)"):
        found = re.search(pattern, output, re.MULTILINE)
        if found:
            return str(found.group(1))
    ran = re.findall(r"^\[ RUN      \] (\S+)", output, re.MULTILINE)
    return str(ran[-1]) if ran else ""


class Program:
    """A test program with all mutants, with its duration and the mutants that it reaches."""

    def __init__(self, command: list[str], spare_seconds: int = SPARE_SECONDS) -> None:
        self.command = command
        self.spare_seconds = spare_seconds
        with tempfile.NamedTemporaryFile() as reached:
            reached.truncate(1 << 16)
            since = time.monotonic()
            found = run(command, {"MUTANTS_REACHED": reached.name}, None)
            if found:
                raise RuntimeError(f"{' '.join(command[:2])} fails without any mutant: {found}")
            self.seconds = time.monotonic() - since
            self.reached = reached.read()

    def kill(self, number: int) -> str:
        """Returns the failure, or an empty text."""
        if not self.reached[number]:
            return ""
        return run(self.command, {"MUTANT": str(number)}, 3 * self.seconds + self.spare_seconds)


class SeedSearch:
    """`meseta check` with all mutants. Only a seed that fails also runs without its mutant, as all seeds would take minutes."""

    def __init__(self, command: list[str]) -> None:
        self.command = command

    def kill(self, number: int) -> str:
        """Returns the failure, or an empty text."""
        how, output = failed_output(self.command, {"MUTANT": str(number)}, SEARCH_SECONDS_MAX)
        if seed := re.search(r"^seed (\d+): ", output, re.MULTILINE):
            alone = list(self.command)
            alone[alone.index("--seeds") + 1] = f"{seed[1]}..{seed[1]}"
            if found := run(alone, {}, SEARCH_SECONDS_MAX):
                raise RuntimeError(f"seed {seed[1]} of {self.command[2]} fails without any mutant: {found}")
        return killer(output) or how


def sample(count: int, seed: int) -> dict[int, tuple[str, Mutation]]:
    """Random mutations of the sources as {number: (path, mutation)}, at most one on each line."""
    everywhere: list[tuple[str, Mutation]] = []
    for folder in FOLDERS:
        for path in sorted(glob.glob(f"engine/{folder}/**/*.cpp", root_dir=ROOT, recursive=True)):
            if os.path.basename(path) != "prefetch.cpp":  # Prefetching changes only the speed.
                everywhere += [(path, mutation) for mutation in mutate.mutations(read(path))]
    random.Random(seed).shuffle(everywhere)
    chosen: dict[str, list[Mutation]] = collections.defaultdict(list)
    numbered: dict[int, tuple[str, Mutation]] = {}
    for path, mutation in everywhere:
        if len(numbered) < count and mutate.apart(mutation, chosen[path]):
            chosen[path].append(mutation)
            numbered[len(numbered) + 1] = (path, mutation)
    return numbered


def read(path: str) -> str:
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        return file.read()


def about(path: str, mutation: Mutation) -> str:
    line = read(path).count("\n", 0, mutation.start) + 1
    return f"{path}:{line}: {mutation.what}"


def entries(text: str) -> Iterator[dict[str, str]]:
    """The entries of a list in this folder: paragraphs of `key: value`, where a value may have several lines."""
    for paragraph in re.split(r"\n\s*\n", re.sub(r"^#.*\n", "", text, flags=re.MULTILINE)):
        fields = re.findall(r"^(\w+): *(.*(?:\n +.*)*)", paragraph, re.MULTILINE)
        if fields:
            yield {key: value.strip("\n") for key, value in fields}


def listed(name: str) -> list[dict[str, str]]:
    return list(entries(read(f"tools/mutants/{name}")))


def changed_since(commit: str, root: str) -> set[str] | None:
    """The files that differ from the commit, also removed and new ones. None if git does not know the commit."""
    changed: set[str] = set()
    for command in (["diff", "--name-only", "--no-renames", "--relative", "-z", "--end-of-options", f"{commit}^{{commit}}", "--"],
                    ["ls-files", "--others", "--exclude-standard", "-z"]):
        done = subprocess.run(["git", "-C", root, *command], capture_output=True, text=True, check=False)
        if done.returncode != 0:
            return None
        changed.update(filter(None, done.stdout.split("\0")))
    return changed


def folder_of(program: str) -> str:
    """Returns the folder of the program's tests: tests/engine_master_test has those of tests/engine/master/."""
    return "tests/" + os.path.basename(program).removesuffix("_test").replace("_", "/") + "/"


def tests_of(program: str) -> tuple[str, ...]:
    return (CHECKS[program][1], "backends/sim/") if program in CHECKS else (folder_of(program),)


def affected(mistakes: list[dict[str, str]], commit: str, root: str = ROOT) -> list[dict[str, str]]:
    """The mistakes whose file or tests differ from the commit. Says how many are left out."""
    changed = changed_since(commit, root)
    if changed is None:
        print(f"--since: '{commit}' is no known commit, so none of the {len(mistakes)} mistakes is left out", flush=True)
        return mistakes
    kept = [it for it in mistakes
            if it["file"] in changed or any(path.startswith((*tests_of(it["caught_by"]), *SHARED)) for path in changed)]
    print(f"{len(mistakes) - len(kept)} of {len(mistakes)} mistakes are left out: their files and tests are as in {commit}", flush=True)
    return kept


def arguments_of(mistake: dict[str, str]) -> tuple[str, ...]:
    """The program that must catch it, and its arguments. Of a program of unit tests only one test runs."""
    name = mistake["caught_by"]
    if name.endswith("_test"):
        return name, f"--gtest_filter={mistake['says']}"
    return name.split()[0], *(CHECKS.get(name) or PROGRAMS[name])


def by_hand(options: argparse.Namespace) -> int:
    """Runs each mistake of by_hand.txt with its program. Returns the number of survivors."""
    chosen = listed("by_hand.txt")
    if options.since is not None:
        chosen = affected(chosen, options.since)
    if not chosen:
        return 0
    mistakes = dict(enumerate(chosen, 1))
    mutants = {number: (it["file"], mutate.by_hand(read(it["file"]), it["old"], it.get("new", "")))
               for number, it in mistakes.items()}
    runs = sorted({arguments_of(it) for it in chosen})
    names = sorted({name for name, *_ in runs})
    builder = Builder(ROOT, options.build, names, "-O0")  # Each program runs only a few times.
    if bad := builder.compile(mutants):
        wrong = [mistakes[number]["mistake"] for number in sorted(bad)]
        raise RuntimeError(f"by_hand.txt: these mistakes do not compile: {'; '.join(wrong)}")
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        linked = dict(zip(names, pool.map(builder.link, names)))

        def program_of(words: tuple[str, ...]) -> Program | SeedSearch:
            command = [linked[words[0]], *words[1:]]
            # A hang does not count as caught here, so a busy machine must not look like one.
            return SeedSearch(command) if words[0] == "meseta" else Program(command, SEARCH_SECONDS_MAX)

        programs = dict(zip(runs, pool.map(program_of, runs)))
        failures = list(pool.map(lambda number: programs[arguments_of(mistakes[number])].kill(number), mistakes))
    survivors = 0
    for it, found in zip(chosen, failures):
        caught = bool(found) and it.get("says", "") in found
        survivors += not caught
        print(f"{it['mistake']}: {'caught by' if caught else 'NOT CAUGHT'} {found}".rstrip())
    return survivors


def by_chance(options: argparse.Namespace) -> int:
    """Returns the number of survivors without a reason."""
    builder = Builder(ROOT, options.build, [*PROGRAMS, "meseta"])
    mutants = sample(options.count * 5 // 4, options.seed)
    bad = builder.compile(mutants)
    living = [number for number in mutants if number not in bad][: options.count]
    count = len(living)
    killed: dict[str, int] = {}

    def try_all(name: str, kill: Callable[[int], str]) -> None:
        before = len(living)
        for number in list(living):
            found = kill(number)
            if found:
                living.remove(number)
                print(f"{about(*mutants[number])}\n    killed by {name}: {found}", flush=True)
        killed[name] = before - len(living)

    for name, arguments in PROGRAMS.items():
        try_all(name, Program([builder.link(name), *arguments]).kill)
    if options.check > 0:
        command = [builder.link("meseta"), *CHECK, "--for", f"{options.check}s"]
        try_all("check", lambda number: run(command, {"MUTANT": str(number)}, options.check + SPARE_SECONDS))

    reasons = {(it["file"], it["mutant"]): it["reason"] for it in listed("equivalent.txt")}
    unexplained = 0
    for path, mutation in (mutants[number] for number in living):
        reason = reasons.get((path, mutation.what))
        unexplained += reason is None
        print(f"{about(path, mutation)}\n    SURVIVED: {reason or 'no reason is listed'}")
    print(f"\n{count} mutants, {count - len(living)} killed, {len(living)} survived, {unexplained} of them without a reason")
    for name, number in killed.items():
        print(f"{number:6} by {name}")
    return unexplained


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--by-hand", action="store_true", help="the mistakes of by_hand.txt")
    parser.add_argument("--since", metavar="COMMIT", help="with --by-hand: only mistakes whose file or tests differ from the commit")
    parser.add_argument("--seed", type=int, default=1, help="seed for the choice of mutants (1)")
    parser.add_argument("--count", type=int, default=200, help="number of mutants (200)")
    parser.add_argument("--check", type=int, default=120,
                        help="seconds of simulations under faults for each mutant that survives the tests (120); 0: none")
    parser.add_argument("--build", default=os.path.join(ROOT, "build"), help="a build with tests (build)")
    options = parser.parse_args()
    if options.since is not None and not options.by_hand:
        parser.error("--since needs --by-hand")
    options.build = os.path.abspath(options.build)
    return 1 if (by_hand if options.by_hand else by_chance)(options) else 0


if __name__ == "__main__":
    sys.exit(main())
