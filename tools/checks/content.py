"""content: computes digests of files that stay equal when only comments change, or when a source is moved.

The digest of a file's code leaves out its comments. It also leaves out the paths of C++ files, schemas and CMake files, because the build
takes whole folders, and it replaces an include by the code of the header. All other files are opened by name, so their paths count.
The digest of a file's text covers its path and each byte. It is for a check that reads the file as text, as the test of a guide does.
"""

import ast
import functools
import hashlib
import io
import os
import re
import stat
import subprocess
import tokenize
from bisect import bisect_left
from pathlib import Path

CPP = (".cpp", ".hpp")
FOUND_BY_THE_BUILD = (*CPP, ".proto", ".cmake", "CMakeLists.txt")
INCLUDE_ROOTS = ("", "libs/", "apps/")
OWN_INCLUDE = re.compile(r'^#include "(.*?)" *(?://.*)?\n', re.MULTILINE)
# This matches a comment, or a token as the first group. It takes a number such as 1'000 whole, so that its quote begins no character.
CPP_TOKEN = re.compile(r'''//[^\n]*|/\*.*?\*/|((?:u8|[uUL])?R"(?P<end>[^(\s]*)\(.*?\)(?P=end)"|"(?:\\.|[^"\\\n])*"'''
                       r"""|\d[\w']*|\w+|'(?:\\.|[^'\\\n])+'|[-+*%&|^<>=!:.]+|\S)""", re.DOTALL)
DIRECTIVE = re.compile(r"^[ \t]*#(?:.*\\\n)*.*", re.MULTILINE)
COMMENT_MARKS = {"#": (".sh", ".cmake", "CMakeLists.txt", ".yaml", ".yml", "dev", ".clang-tidy"),
                 "//": (".proto", ".js", ".go", ".java"), "--": (".lua",)}

# A block of YAML and a here-document can have data that look like comments.
HAS_BLOCKS = re.compile(r"""[:-] [|>][-+\d]*$|(?<!<)<<-? ?['"\\]?[A-Za-z]""", re.MULTILINE)
# This matches a string, which can have several lines, or an escaped character.
QUOTED = r"""\\.|"(?:[^"\\]|\\.)*"|'[^']*'|`[^`]*`"""


def digest(*parts: str) -> str:
    return hashlib.sha256("\0".join(parts).encode(errors="surrogateescape")).hexdigest()[:16]


def cpp_code(text: str) -> str:
    """Returns the tokens. Space counts only in directives, because a changed comment can make the formatter move code."""
    directives = [" ".join(line.partition("  // ")[0].split()) for line in DIRECTIVE.findall(text)]
    return " ".join([*(token for token, _ in CPP_TOKEN.findall(text) if token), *directives])


@functools.cache
def python_code(text: str) -> str:
    """Returns the lines without comments and docstrings. Tokens would differ between versions of Python."""
    lines: list[str | None] = list(text.split("\n"))
    try:
        for token in tokenize.generate_tokens(io.StringIO(text).readline):
            row, column = token.start
            if token.type in (tokenize.COMMENT, tokenize.NL) and not token.string.startswith("#!") and (line := lines[row - 1]) is not None:
                lines[row - 1] = line[:column].rstrip() or None
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef)) and ast.get_docstring(node) is not None:
                first, last = node.body[0].lineno, node.body[0].end_lineno or 0
                if (lines[first - 1] or "").lstrip().startswith('"""') and (lines[last - 1] or "").endswith('"""'):
                    lines[first - 1:last] = [None] * (last - first + 1)
    except (SyntaxError, tokenize.TokenError):
        return text
    return "\n".join(line for line in lines if line is not None)


def code(path: str, text: str) -> str:
    """Returns the text without its comments. The text of an unknown kind of file stays whole."""
    if path.endswith(CPP):
        return cpp_code(text)
    if path.endswith(".py"):
        return python_code(text)
    for mark, suffixes in COMMENT_MARKS.items():
        if path.endswith(suffixes) and not HAS_BLOCKS.search(text):
            comment = rf"^[ \t]*{mark}(?: [^\n]*)?\n| +{mark}+ [^\n]*"
            return re.sub(rf"{comment}|({QUOTED})", r"\1", text, flags=re.MULTILINE | re.DOTALL)
    return text


class Tree:
    """The files of a work tree that Git does not ignore, whether or not they are committed."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.files: list[str] = []
        self._stamps: dict[str, tuple[int, int, int]] = {}
        self._texts: dict[str, str] = {}
        self._codes: dict[str, tuple[str, list[str]]] = {}
        self.refresh()

    def refresh(self) -> None:
        """Forgets what it has read of the files that have changed."""
        listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=self.root,
                                stdout=subprocess.PIPE, errors="surrogateescape", check=True).stdout
        stamps = {}
        for file in sorted(set(listed.split("\0"))):
            if os.path.isfile(path := os.path.join(self.root, file)):
                status = os.stat(path)
                stamps[file] = (status.st_ino, status.st_ctime_ns, status.st_size)
                if stamps[file] != self._stamps.get(file):
                    self._texts.pop(file, None)
                    self._codes.pop(file, None)
        self._stamps, self.files = stamps, list(stamps)

    def stamps(self, files: list[str]) -> list[tuple[int, int, int] | None]:
        """Returns values that change whenever one of the files is written, even if it gets its earlier text back."""
        return [self._stamps.get(file) for file in sorted(set(files))]

    def has(self, file: str) -> bool:
        return file in self._stamps

    def below(self, *paths: str) -> list[str]:
        """Returns the files that are one of the paths or lie in one. A later path that begins with `!` takes files out again."""
        found: set[str] = set()
        for path in paths:
            name = path.removeprefix("!")
            # In the sorted list, "0" is the character that follows "/".
            files = [name] if self.has(name) else self.files[bisect_left(self.files, name + "/"):bisect_left(self.files, name + "0")]
            (found.update if name == path else found.difference_update)(files)
        return sorted(found)

    def text(self, file: str) -> str:
        if file not in self._texts:
            self._texts[file] = (self.root / file).read_bytes().decode(errors="surrogateescape")
        return self._texts[file]

    def code(self, file: str) -> str:
        return code(file, self.text(file))

    def text_digest(self, file: str) -> str:
        return digest(file, self.text(file))

    def code_digest(self, file: str) -> str:
        """Returns a digest of the file's code without its includes of the project's headers."""
        return self._code(file)[0]

    def digest_with_includes(self, file: str) -> str:
        """Returns a digest of the file's code and of the code of the headers that it includes directly."""
        headers = [next((self.code_digest(root + name) for root in INCLUDE_ROOTS if self.has(root + name)), name)
                   for name in self._code(file)[1]]
        return digest(self.code_digest(file), *sorted(headers))

    def _code(self, file: str) -> tuple[str, list[str]]:
        """Returns the value of code_digest(), and the includes that it leaves out."""
        if file not in self._codes:
            text, included = self.text(file), []
            if file.endswith(CPP):
                text, included = OWN_INCLUDE.sub("", text), OWN_INCLUDE.findall(text)
            name = "" if file.endswith(FOUND_BY_THE_BUILD) else file
            mode = "executable" if os.stat(self.root / file).st_mode & stat.S_IXUSR else ""
            self._codes[file] = (digest(name, mode, code(file, text)), included)
        return self._codes[file]
