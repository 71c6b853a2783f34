#!/usr/bin/env python3
"""Follows the pages on modules with nothing but the installed package.

    tests/install/modules_test.py BUILD SCRATCH
"""

import json
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

from manual_page import check_page

BUILD, SCRATCH = (Path(argument).resolve() for argument in sys.argv[1:3])
PREFIX = SCRATCH / "prefix"
PAGE = Path("docs/modules/README.md").read_text(encoding="utf-8")
CPP_GUIDE = Path("docs/modules/cpp.md").read_text(encoding="utf-8")
REFERENCE = Path("docs/reference/modules.md").read_text(encoding="utf-8")
LUA_JSON, JWT_JSON, HOOK_JSON = re.findall(r"```json\n(.*?)```", REFERENCE, re.DOTALL)
# Not optimised: packages_test.py builds a module with its own flags.
VARIABLES = {"PATH": f"{PREFIX}/bin:{os.environ['PATH']}", "CMAKE_PREFIX_PATH": str(PREFIX), "CMAKE_BUILD_TYPE": "None"}


def shell(commands: str) -> str:
    done = subprocess.run(["bash", "-ec", commands], cwd=SCRATCH, env={**os.environ, **VARIABLES}, text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == 0, f"{commands}\n{done.stdout}"
    return done.stdout


def shared_header(targets: list[str]) -> str:
    """CMake code with which the header that each module includes is parsed once, and not for each."""
    return (f'set_target_properties({" ".join(targets)} PROPERTIES DEFINE_SYMBOL "")\n'
            f"target_precompile_headers({targets[0]} PRIVATE <modules/module.hpp>)\n" +
            "".join(f"target_precompile_headers({target} REUSE_FROM {targets[0]})\n" for target in targets[1:]))


def setUpModule() -> None:
    shutil.rmtree(SCRATCH, ignore_errors=True)
    for component in ("program", "engine"):
        subprocess.run(["cmake", "--install", BUILD, "--prefix", PREFIX, "--component", component], check=True, stdout=subprocess.DEVNULL)
    for name, text in re.findall(r"Save this as `(.*?)`:\n\n```\w+\n(.*?)```", PAGE, re.DOTALL):
        (SCRATCH / name).write_text(text, encoding="utf-8")


class Installed(unittest.TestCase):
    def test_the_commands_of_the_page_work(self) -> None:
        check_page(self, "docs/modules/cpp.md", SCRATCH, 4, str, patience=500, prefix=["env", *map("=".join, VARIABLES.items())])
        for line in CPP_GUIDE.split("```cpp\n")[1].split("```")[0].splitlines():
            self.assertIn(line, (SCRATCH / "open_files/open_files.cpp").read_text(encoding="utf-8"))

    def test_the_script_of_the_page_keeps_agents_for_db(self) -> None:
        runs = json.loads(shell("meseta run ssd.yaml --json"))["runs"]
        with_drf, with_script = (run["summary"]["frameworks_detail"][1]["waiting_ms"]["max"] for run in runs)
        self.assertGreater(with_drf, 200_000)
        self.assertLess(with_script, 2_000)

    def test_the_json_of_the_page_loads_the_installed_lua(self) -> None:
        (SCRATCH / "lua.json").write_text(LUA_JSON, encoding="utf-8")
        self.assertRegex(shell("meseta module --modules lua.json"), r"meseta_lua +allocator")

    def test_the_examples_are_installed(self) -> None:
        self.assertEqual(sorted(os.listdir(PREFIX / "share/meseta/policies")),
                         sorted(re.findall(r"^\| `(\w+\.lua)` \|", REFERENCE, re.MULTILINE)))

    def test_the_json_of_the_reference_loads_the_installed_modules(self) -> None:
        modulus = shell("openssl genpkey -algorithm RSA 2>/dev/null | openssl rsa -noout -modulus | cut -d= -f2 | "
                        "basenc -d --base16 | basenc -w0 --base64url").rstrip("=")
        (SCRATCH / "issuer.json").write_text(f'{{"keys": [{{"kty": "RSA", "e": "AQAB", "n": "{modulus}"}}]}}', encoding="utf-8")
        for text, listed in {JWT_JSON: "meseta_jwt +authenticator", HOOK_JSON: "meseta_log_hook +hook"}.items():
            (SCRATCH / "other.json").write_text(text.replace("/etc/meseta/", ""), encoding="utf-8")
            self.assertRegex(shell("meseta module --modules other.json"), listed)

    def test_a_new_module_of_each_kind_passes_its_test(self) -> None:
        kinds = re.findall(r"^\| \[?`(\w+)`", REFERENCE.split("| kind |")[1].split("\n\n")[0], re.MULTILINE)
        self.assertEqual(sorted(kinds), sorted(set(os.listdir("libs/modules/templates")) - {"common"}))
        # One build for all of them: to configure takes longer than to compile.
        (SCRATCH / "all").mkdir()
        (SCRATCH / "all/CMakeLists.txt").write_text(
            "cmake_minimum_required(VERSION 4.4)\nproject(all CXX)\nenable_testing()\n" +
            "".join(f"add_subdirectory(my_{kind})\n" for kind in kinds) + shared_header([f"my_{kind}_library" for kind in kinds]),
            encoding="utf-8")
        printed = shell("cd all\n" + "".join(f"meseta module new {kind} my_{kind}\n" for kind in kinds) +
                        "cmake -B build; cmake --build build\nctest --test-dir build --output-on-failure")
        self.assertIn(f"100% tests passed out of {len(kinds)}", printed)
        for kind in kinds:
            self.assertIn('#include "modules/module.hpp"', (SCRATCH / f"all/my_{kind}/my_{kind}.cpp").read_text(encoding="utf-8"))
        without = shell("meseta run all/my_allocator/test.yaml --set policy.allocator=drf --json || true")
        self.assertFalse(json.loads(without)["goals"][1]["met"], "the test of a new module must be able to fail")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
