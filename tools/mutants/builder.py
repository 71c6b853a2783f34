"""builder: builds test programs that contain all mutants, based on an existing build.

Copies of the sources with their mutants are compiled with the build's commands and replace the objects in copies of the build's
libraries. The test programs are then linked with these libraries. The build itself is not changed.
"""

import concurrent.futures
import json
import os
import re
import shutil
import subprocess
import threading
from collections.abc import Iterable, Iterator

import mutate
from mutate import Mutation

FLAGS = "-w -Wno-error -Wno-invalid-constexpr -include tools/mutants/mutant.hpp"
PLACE = re.compile(r"^(?:In file included from )?([^\s:]+):(\d+):", re.MULTILINE)
ERROR = re.compile(r"^(?=\S+:\d+:\d+: (?:fatal )?error: )", re.MULTILINE)


# A translation unit: its command, what is compiled, and the sources in it.
Unit = tuple[str, str, list[str]]
# The mutants of each source, by number.
ByPath = dict[str, dict[int, Mutation]]


def shell(command: str, folder: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, shell=True, cwd=folder, capture_output=True, text=True, check=False)


class Builder:
    def __init__(self, root: str, build: str, programs: Iterable[str], optimisation: str = "-O1") -> None:
        """Builds the programs first, as the mutants are linked with the build's other objects."""
        targets = [os.path.basename(program) for program in programs]
        subprocess.run(["cmake", "--build", build, "--target", *targets], stdout=subprocess.DEVNULL, check=True)
        self.root = root
        self.flags = f"{optimisation} {FLAGS}"
        self.build = build
        self.out = os.path.join(build, "mutants")
        self.archiving = threading.Lock()  # Two units can belong to one library.
        shutil.rmtree(self.out, ignore_errors=True)

    def compile(self, mutants: dict[int, tuple[str, Mutation]]) -> set[int]:
        """Compiles {number: (path, mutation)}. Returns the numbers of the mutants that do not compile."""
        by_path: ByPath = {}
        for number, (path, mutation) in mutants.items():
            by_path.setdefault(path, {})[number] = mutation
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            return set().union(*pool.map(lambda unit: self.compile_without_bad(unit, by_path), self.units(by_path)))

    def compile_without_bad(self, unit: Unit, by_path: ByPath) -> set[int]:
        """Leaves out mutants until the unit compiles. Returns their numbers."""
        bad: set[int] = set()
        while True:
            self.write(unit, by_path, bad)
            output = self.compile_unit(unit)
            if output is None:
                return bad
            found = self.blamed(output, by_path) - bad
            if not found:
                raise RuntimeError(output[:4000])
            bad |= found

    def units(self, by_path: ByPath) -> Iterator[Unit]:
        """Each translation unit with a mutant."""
        with open(os.path.join(self.build, "compile_commands.json"), encoding="utf-8") as file:
            commands = json.load(file)
        for entry in commands:
            source = entry["file"]
            joined: list[str] = []
            if "/joined/" in source:
                with open(source, encoding="utf-8") as file:
                    joined = re.findall(r'#include "(.*)"', file.read())
            paths = [os.path.relpath(os.path.join(self.root, path), self.root) for path in joined or [source]]
            if any(path in by_path for path in paths):
                yield entry["command"], source, paths

    def copy_of(self, path: str) -> str:
        return os.path.join(self.out, path)

    def write(self, unit: Unit, by_path: ByPath, bad: set[int]) -> None:
        _, _, paths = unit
        for path in paths:
            with open(os.path.join(self.root, path), encoding="utf-8") as file:
                text = file.read()
            numbered = {n: m for n, m in by_path.get(path, {}).items() if n not in bad}
            os.makedirs(os.path.dirname(self.copy_of(path)), exist_ok=True)
            with open(self.copy_of(path), "w", encoding="utf-8") as file:
                file.write(mutate.apply(text, numbered))

    def compile_unit(self, unit: Unit) -> str | None:
        """Returns the compiler's errors, or None."""
        command, source, paths = unit
        command = re.sub(r" -include common/\S+", "", command)  # It has other flags and another folder.
        (target,) = re.findall(r" -o (\S+)", command)
        copy = os.path.join(self.out, os.path.splitext(target)[0])
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        with open(copy, "w", encoding="utf-8") as file:
            file.writelines(f'#include "{self.copy_of(path)}"\n' for path in paths)
        new_object = os.path.join(self.out, target)
        command = command.replace(f" -o {target}", f" {self.flags} -o {new_object}").replace(f" -c {source}", f" -c {copy}")
        done = shell(f"{command} -I{self.root}", self.root)
        if done.returncode != 0:
            return done.stderr
        library = self.library_of(target)
        with self.archiving:
            if not os.path.exists(os.path.join(self.out, library)):
                shutil.copy(os.path.join(self.build, library), os.path.join(self.out, library))
            subprocess.run(["ar", "r", os.path.join(self.out, library), new_object], check=True, capture_output=True)
        return None

    def library_of(self, target: str) -> str:
        """engine/limiter/CMakeFiles/engine_limiter.dir/... belongs to engine/limiter/libengine_limiter.a"""
        ((folder, name),) = re.findall(r"^(.*)/CMakeFiles/(\w+)\.dir/", target)
        return f"{folder}/lib{name}.a"

    def blamed(self, output: str, by_path: ByPath) -> set[int]:
        """The mutants on the lines with errors."""
        found = set()
        for error in ERROR.split(output)[1:]:
            for path, line in PLACE.findall(error):
                path = os.path.relpath(os.path.join(self.root, path), self.out)
                for number, mutation in by_path.get(path, {}).items():
                    with open(os.path.join(self.root, path), encoding="utf-8") as file:
                        text = file.read()
                    first = text.count("\n", 0, mutation.start) + 1
                    if first <= int(line) <= first + text.count("\n", mutation.start, mutation.end):
                        found.add(number)
        return found

    def link(self, program: str) -> str:
        """Links the program with all mutants. Returns its path."""
        command = shell(f"ninja -t commands -s {program}", self.build).stdout.strip()
        if not command:
            raise RuntimeError(f"{self.build} has no program {program}")
        linked = os.path.join(self.out, program + ".mutants")
        os.makedirs(os.path.dirname(linked), exist_ok=True)
        command = command.replace(f" -o {program} ", f" -o {linked} ")
        # The hot units of a library are linked as objects, and its other units from its archive.
        for file in set(re.findall(r"\S+(?:/lib\w+\.a|\.cpp\.o)(?= )", command)):
            mutated = os.path.join(self.out, os.path.relpath(os.path.join(self.build, file), self.build))
            if os.path.exists(mutated):
                command = re.sub(rf"(?<= ){re.escape(file)}(?= )", mutated, command)
        done = shell(command, self.build)
        if done.returncode != 0:
            raise RuntimeError(done.stderr[:4000])
        return linked
