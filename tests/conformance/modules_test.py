"""Which modules a daemon loads, and what their parameters do."""

import json
import pathlib
import shutil
import subprocess
import unittest

from cluster import MESETA, meseta
from marks import Cause, Difference, differs, mesos
from messages import Json
from module_case import BUILD
from streams import Patience
from task_case import TaskCase

NO_EMAIL = Difference("the author of a module", "has a name and an email address", "is one text", Cause.RELEASED)

SAMPLES = BUILD / "tests/sample_modules/libsamples.so"
KINDS = BUILD / "tests/sample_modules/libkind_samples.so"


def suite(*tests: str) -> tuple[str, ...]:
    return tuple(f"ModuleTest.{test}" for test in tests)


def library(file: pathlib.Path | str, module: str, parameters: dict[str, str] | None = None) -> Json:
    listed = [{"key": key, "value": text} for key, text in (parameters or {}).items()]
    return {"file": str(file), "modules": [{"name": module, "parameters": listed}]}


def manifest(*libraries: Json) -> str:
    return json.dumps({"libraries": libraries})


class Loading(TaskCase):
    def attributes(self, *flags: str) -> Json:
        """Starts an agent with the hook `marker`, which adds an attribute that its parameter `mark` names."""
        return self.agent(self.master(), *flags, "--hooks", "marker").shown()["attributes"]

    @mesos(*suite("ExampleModuleLoadTest", "ValidParameters", "JsonParseTest", "LoadSameModuleTwice"))
    def test_a_module_acts_with_its_parameters_and_can_be_listed_twice(self) -> None:
        marker = library(KINDS, "marker", {"mark": "blue"})
        self.assertEqual(self.attributes("--modules", manifest(marker, marker)), {"blue": "yes"})

    @mesos(*suite("ParameterWithoutKey", "ParameterWithInvalidKey"))
    def test_a_module_can_ignore_empty_and_unknown_keys(self) -> None:
        marker = library(KINDS, "marker", {"": "red", "unknown": "green", "mark": "blue"})
        self.assertEqual(self.attributes("--modules", manifest(marker)), {"blue": "yes"})

    @mesos(*suite("ModulesDirTest"))
    def test_all_files_of_a_folder_are_loaded(self) -> None:
        for module in ("marker", "marker", "lender"):
            self.file(manifest(library(KINDS, module, {"mark": "blue"})))
        self.assertEqual(self.attributes("--modules_dir", str(self.folder), "--resource-estimator", "lender"), {"blue": "yes"})

    @mesos(*suite("LibraryNameWithoutExtension", "LibraryNameWithExtension"))
    def test_a_library_has_a_name_or_a_file_or_both(self) -> None:
        file = str(BUILD / "modules/libmeseta_log_hook.so")
        for place in ({"name": "meseta_log_hook"}, {"file": file}, {"name": "meseta_log_hook", "file": file}):
            listed = meseta("module", "--modules", manifest({**place, "modules": [{"name": "meseta_log_hook"}]}))
            self.assertRegex(listed.stdout, r"\nmeseta_log_hook +hook ", listed.stderr)

    @mesos(*suite("AuthorInfoTest"))
    @differs(NO_EMAIL)
    def test_a_module_has_an_author_and_a_description(self) -> None:
        self.assertRegex(meseta("module", "--modules", manifest(library(SAMPLES, "sample"))).stdout, r"\nsample .* Tests +A policy\.")

    @mesos("AnonymousTest.Running")
    def test_an_anonymous_module_runs_once_it_is_loaded(self) -> None:
        with (self.folder / "log").open("w") as log:
            self.master("--modules", manifest(library(SAMPLES, "greeter")), log=log)
        self.assertIn("greeter started", (self.folder / "log").read_text())


class Refusals(TaskCase):
    def assert_refused(self, why: str, *libraries: Json, flags: tuple[str, ...] = ()) -> None:
        """Asserts that a master with these libraries exits at its start, and says `why`."""
        command = [MESETA, "master", "--port", "0", "--work-dir", str(self.folder / "work"), "--modules", manifest(*libraries), *flags]
        ran = subprocess.run(command, capture_output=True, text=True, timeout=Patience.seconds, check=False)
        self.assertEqual(ran.returncode, 2, ran.stderr)
        self.assertIn(why, ran.stderr)

    @mesos(*suite("ParameterWithoutValue", "ParameterWithInvalidValue"))
    def test_a_module_can_refuse_the_value_of_a_parameter(self) -> None:
        self.assert_refused("the greeter takes no parameters", library(SAMPLES, "greeter", {"name": ""}))
        self.assert_refused("the sample refuses", library(SAMPLES, "sample", {"does": "refuse"}), flags=("--allocation-policy", "sample"))

    @mesos(*suite("EmptyLibraryFilename", "UnknownLibraryTest"))
    def test_the_library_must_exist(self) -> None:
        self.assert_refused("a library needs a 'file' or a 'name'", library("", "sample"))
        self.assert_refused("libabsent.so", library(self.folder / "libabsent.so", "sample"))

    @mesos(*suite("EmptyModuleName", "UnknownModuleTest", "NonModuleLibrary"))
    def test_the_library_must_have_the_module(self) -> None:
        self.assert_refused("a module has the name ''", library(SAMPLES, ""))
        self.assert_refused("module 'absent'", library(SAMPLES, "absent"))
        self.assert_refused("module 'sample'", {"file": "libm.so.6", "modules": [{"name": "sample"}]})

    @mesos(*suite("UnknownModuleInstantiationTest", "ModuleKindMismatch"))
    def test_a_flag_must_name_a_loaded_module_of_its_kind(self) -> None:
        self.assert_refused("unknown module 'absent'", library(KINDS, "marker"), flags=("--hooks", "absent"))
        self.assert_refused("its kind is isolator; expected the kind hook", library(KINDS, "keeper"), flags=("--hooks", "keeper"))

    @mesos(*suite("DuplicateModulesWithDifferentParameters", "DuplicateModuleInDifferentLibraries"))
    def test_a_name_has_one_library_and_one_list_of_parameters(self) -> None:
        self.assert_refused("different parameters", library(SAMPLES, "sample"), library(SAMPLES, "sample", {"does": "more"}))
        self.assert_refused("it is in both", library(SAMPLES, "sample"), library(shutil.copy(SAMPLES, self.folder), "sample"))

    @mesos(*suite("InvalidModuleKind"))
    def test_the_kind_must_be_known(self) -> None:
        self.assert_refused("unknown kind 'sorter'", library(SAMPLES, "of_unknown_kind"))

    @mesos(*suite("DifferentApiVersion"))
    def test_the_api_version_must_be_equal(self) -> None:
        for module, version in (("with_older_api", "0"), ("with_newer_api", "99"), ("with_invalid_api", "latest")):
            self.assert_refused(f"it uses API version '{version}'", library(SAMPLES, module))

    @mesos(*suite("NewerModuleLibrary", "OlderModuleLibrary"))
    def test_a_module_is_neither_newer_nor_older_than_the_daemon(self) -> None:
        self.assert_refused("newer than this program", library(SAMPLES, "from_the_future"))
        self.assert_refused("it was built with Meseta 0.0.1 and has no compatible()", library(SAMPLES, "from_the_past"))


if __name__ == "__main__":
    unittest.main()
