#!/usr/bin/env python3
"""tidy: does the tree follow its own architecture?

Checks include directions, bans, lengths of functions and words, as told by rules.py, on the whole repository.
Prints FILE:LINE: rule: message; use X instead. Exit status 1 if anything was printed.

    tools/tidy/tidy.py [ROOT]
"""

import functools
import os
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator

import rules

PROBE = re.compile(r'^(?!\s*//).*\bPROBE\("([^"]*)"\)')
# A search for more than one character in a variable or a field that is named like a message.
MESSAGE_SEARCH = re.compile(
    rf"""\b({rules.MESSAGE_NAMES})_?"?(?:\(\)|\))?(?:\.view\(\)|\.str\(\))?(?:\.|->)(?:r?find|starts_with|ends_with)\((?!')""")
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
DOCSTRING = re.compile(r'(?<=:\n) +"""(.*?)"""', re.DOTALL)

# Comments, strings and characters, so that bans look at code alone. A quote after a digit is a
# digit separator, not the start of a character.
NOT_CODE = re.compile(
    r'//[^\n]*|/\*.*?\*/|R"([^(\s]*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"'
    r"|(?<![0-9a-fA-F])'(?:\\.|[^'\\\n])+'",
    re.DOTALL,
)


def include_path(file: str) -> str:
    return file.partition("/")[2] if file.startswith(rules.INCLUDE_ROOTS) else file


def under(path: str, folders: Iterable[str]) -> bool:
    for folder in folders:
        if path.startswith(folder) and path[len(folder):][:1] in ("", "/"):
            return True
    return False


def matching(text: str, patterns: Iterable[tuple[str, str, str]]) -> list[tuple[str, str, str]]:
    """The rules that may match a line of the text. One search of a file is much faster than one of each line."""
    return [rule for rule in patterns if rough(rule[0]).search(text)]


@functools.cache
def rough(pattern: str) -> re.Pattern[str]:
    """Without its condition for what precedes it: Python finds a pattern ten times faster if it begins with a character."""
    return re.compile(re.sub(r"^(?:\\b|\(\?<!\[[^]]*\]\))", "", pattern), re.MULTILINE)


@functools.lru_cache(maxsize=1)
def code_lines(text: str) -> list[str]:
    """The lines of `text` with everything that is not code blanked out."""
    return NOT_CODE.sub(lambda match: "\n".join(" " * len(line) for line in match.group().split("\n")), text).split("\n")


class Tidy:
    def __init__(self, root: str) -> None:
        self.root = root
        self.files = {include_path(file): file for file in sorted(list_files(root))}
        self.findings: list[tuple[str, int, str]] = []
        self.probes: dict[str, str] = {}  # Name: the place where it stands.

    def report(self, path: str, line: int, rule: str, message: str, instead: str) -> None:
        path = self.files[path]
        self.findings.append((path, line, f"{path}:{line}: {rule}: {message}; use {instead} instead"))

    def read(self, path: str) -> str:
        with open(os.path.join(self.root, self.files[path]), encoding="utf-8") as file:
            return file.read()

    def run(self) -> list[str]:
        for path in self.files:
            suffix = os.path.splitext(path)[1]
            for ending, mark in rules.COMMENT_MARKS.items():
                if path.endswith(ending):
                    self.check_comments(path, mark)
            if suffix not in rules.TEXT_SUFFIXES and path not in rules.TEXT_NAMES:
                continue
            text = self.read(path)
            self.check_words(path, text)
            if suffix in (".cpp", ".hpp"):
                self.check_includes(path, text)
                self.check_bans(path, text)
                self.check_functions(path, text)
                self.check_probes(path, suffix, text)
                self.check_searches(path, text)
            if suffix == ".hpp":
                self.check_header(path, text)
        return [text for _, _, text in sorted(self.findings)]

    def check_includes(self, path: str, text: str) -> None:
        layer = layer_of(path)
        for number, line in enumerate(text.split("\n"), 1):
            match = INCLUDE.match(line)
            if not match:
                continue
            self.check_confined(path, number, match.group(2))
            if match.group(1) == "<":
                self.check_system_include(path, number, match.group(2))
            else:
                self.check_own_include(path, number, layer, match.group(2))

    def check_confined(self, path: str, number: int, included: str) -> None:
        for header, (folders, instead) in rules.CONFINED.items():
            if under(included, [header, header + ".hpp"]) and not under(path, folders + ["tests"]):
                self.report(path, number, "confined", f"{included} outside {' and '.join(folders)}",
                            instead)

    def check_own_include(self, path: str, number: int, layer: str | None, included: str) -> None:
        if included.endswith(".pb.h"):
            if not under(path, rules.PROTOBUF_USERS):
                self.report(path, number, "protobuf", f"{included} outside api/ and model/reader/",
                            "the engine's types, which api/'s codec translates")
            return
        target = layer_of(included)
        if layer is None or under(path, rules.OLDER_PATH_USERS):
            return
        if target is None:
            self.report(path, number, "include", f"{included} is in no layer",
                        "the path from libs, apps or the root of the repository")
        elif target != layer and not under(target, rules.LAYERS[layer]):
            allowed = ", ".join(rules.LAYERS[layer]) or "nothing but itself"
            self.report(path, number, "layer", f"{layer} may not include {target}",
                        f"what it may include ({allowed})")

    def check_system_include(self, path: str, number: int, included: str) -> None:
        if under(path, ["engine"]):
            extra = rules.ENGINE_HEADERS_BY_FILE.get(path, set())
            if included not in rules.ENGINE_HEADERS and included not in extra:
                instead = rules.ENGINE_INSTEAD.get(included, rules.ENGINE_INSTEAD_DEFAULT)
                self.report(path, number, "header", f"<{included}> in the engine", instead)
        elif is_deterministic(path) and included in rules.DETERMINISTIC_HEADERS:
            self.report(path, number, "header", f"<{included}> in {layer_of(path)}",
                        rules.DETERMINISTIC_HEADERS[included])

    def check_bans(self, path: str, text: str) -> None:
        bans = []
        if is_deterministic(path):
            bans += rules.DETERMINISTIC_CALLS
        if under(path, ["engine"]):
            exempt = rules.ENGINE_CALLS_EXEMPT.get(path, set())
            bans += [ban for ban in rules.ENGINE_CALLS if ban[1] not in exempt]
        bans = matching("\n".join(code_lines(text)), bans)
        if not bans:
            return
        for number, line in enumerate(code_lines(text), 1):
            if line.lstrip().startswith("#"):
                continue
            for pattern, what, instead in bans:
                if re.search(pattern, line):
                    self.report(path, number, "ban", f"{what} in {layer_of(path)}", instead)

    def check_probes(self, path: str, suffix: str, text: str) -> None:
        if "PROBE" not in text:
            return
        for number, line in enumerate(text.split("\n"), 1):
            match = PROBE.match(line)
            if not match:
                continue
            name = match.group(1)
            if suffix == ".hpp":
                self.report(path, number, "probe", f"'{name}' in a header", "a source file")
            elif name in self.probes:
                self.report(path, number, "probe", f"'{name}' stands at {self.probes[name]} already",
                            "a name of its own")
            self.probes[name] = f"{self.files[path]}:{number}"

    def check_searches(self, path: str, text: str) -> None:
        if under(path, ["tests", "bench"]) or path in rules.MESSAGE_READERS:
            return
        for match in MESSAGE_SEARCH.finditer(text):
            line = text.count("\n", 0, match.start()) + 1
            if code_lines(text)[line - 1].strip():
                self.report(path, line, "wording", f"searches the text of '{match.group(1)}'", "a kind or a field")

    def check_functions(self, path: str, text: str) -> None:
        for name, start, length in functions(text):
            if length > rules.FUNCTION_LINES_MAX:
                self.report(path, start, "size", f"function {name} has {length} lines, over {rules.FUNCTION_LINES_MAX}",
                            "two of them, each about one thing,")

    def check_words(self, path: str, text: str) -> None:
        if under(path, rules.WORDS_EXEMPT):
            return
        for pattern, what, instead in matching(text, rules.WORDS):
            for number, line in enumerate(text.split("\n"), 1):
                match = re.search(pattern, line)
                if match:
                    self.report(path, number, "word", f"{match.group()} is {what}", instead)

    def check_comments(self, path: str, mark: str) -> None:
        text = self.read(path)
        if under(path, rules.WORDS_EXEMPT) or not any(words in text for words in (*rules.COMMENT_BEGINNINGS, "same.")):
            return
        for number, comment in comments(text, mark):
            if comment.startswith(rules.COMMENT_BEGINNINGS) or comment.endswith(rules.COMMENT_END):
                self.report(path, number, "comment", "it refers to something that it does not name", "a sentence that names its subject")

    def check_header(self, path: str, text: str) -> None:
        if not text.startswith("//"):
            self.report(path, 1, "comment", "a header opens by saying what question it answers",
                        "a comment on its first line")
        if not re.search(r"^#pragma once$", text, re.MULTILINE):
            self.report(path, 1, "pragma", "no guard against a second inclusion", "#pragma once")


@functools.cache
def is_deterministic(path: str) -> bool:
    return under(path, rules.DETERMINISTIC) and path not in rules.DETERMINISTIC_EXEMPT


def layer_of(path: str) -> str | None:
    """The longest folder of LAYERS that `path` lies in, or None."""
    found = [folder for folder in rules.LAYERS if under(path, [folder])]
    return max(found, key=len) if found else None


def comments(text: str, mark: str) -> list[tuple[int, str]]:
    """Returns the first line and the words of each comment. Consecutive lines without code form one comment. A docstring is a comment."""
    found: list[tuple[int, str]] = []
    continued_line = 0
    for number, line in enumerate(text.split("\n"), 1):
        match = re.match(rf"""((?:[^"]|"(?:\\.|[^"\\])*")*?)(?<!\S){mark} (.*)""", line) if mark in line else None
        if not match:
            continue
        stands_alone = not match[1].strip()
        if stands_alone and number == continued_line:
            found[-1] = (found[-1][0], f"{found[-1][1]} {match[2].strip()}")
        else:
            found.append((number, match[2].strip()))
        continued_line = number + 1 if stands_alone else 0
    for docstring in DOCSTRING.finditer(text):
        found.append((text.count("\n", 0, docstring.start()) + 1, " ".join(docstring[1].split())))
    return found


def functions(text: str) -> Iterator[tuple[str, int, int]]:
    """(name, first line, length) of functions at column 0, in clang-formatted code.

    A declaration starts at a line without indentation; if a bare `}` follows before the next such
    line, it was a function, and that is its end. Types and tables end in `};`.
    """
    start: int | None = None
    name = ""
    for number, line in enumerate(code_lines(text), 1):
        if not line.strip() or line[0] in " \t#":
            continue
        if line.startswith("}"):
            if start and line.rstrip() == "}":
                yield name, start, number - start + 1
            start = None
        elif start is None or not line.startswith((")", "{")):
            is_scope = re.match(r"(inline )?namespace\b|extern\s+\"|extern\s+\{", line)
            start = None if is_scope or line.rstrip().endswith(";") else number
            name = declared_name(line)


def declared_name(line: str) -> str:
    """What a declaration's first line declares: Master::handle, or Suite.Name of a TEST."""
    test = re.match(r"(?:TEST|TEST_F|TEST_P|RC_GTEST_\w+)\((\w+), (\w+)", line)
    if test:
        return f"{test.group(1)}.{test.group(2)}"
    called = re.search(r"([\w:~]+|operator\S+)\s*\(", line)
    return called.group(1) if called else line.split()[0]


def list_files(root: str) -> list[str]:
    """Paths below root: as git sees them, or all, where there is no git."""
    if os.path.exists(os.path.join(root, ".git")):
        git = subprocess.run(
            ["git", "-C", root, "ls-files", "--cached", "--others", "--exclude-standard"],
            capture_output=True, text=True, check=False)
        if git.returncode == 0:
            return [path for path in git.stdout.splitlines()
                    if os.path.isfile(os.path.join(root, path))]
    paths = []
    for folder, folders, files in os.walk(root):
        folders[:] = [name for name in folders
                      if not name.startswith("build") and name not in (".git", "__pycache__")]
        paths += [os.path.relpath(os.path.join(folder, name), root) for name in files]
    return paths


def main() -> int:
    root = sys.argv[1] if len(sys.argv) > 1 else os.path.join(os.path.dirname(__file__), "..", "..")
    findings = Tidy(os.path.abspath(root)).run()
    for finding in findings:
        print(finding)
    if findings:
        print(f"tidy: {len(findings)} findings")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
