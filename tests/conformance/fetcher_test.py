"""The files that an agent fetches into the sandbox of a command, and its cache of them."""

import gzip
import io
import os
import pathlib
import tarfile
import unittest
import warnings
import zipfile
from typing import Any

from case import until
from fetching import Server, tar, zipped
from marks import Cause, Difference, also_v0, differs, mesos
from messages import Json, launch, task
from rights import needs_other_users
from task_case import TaskCase

OWN_WORDS = Difference("messages of the fetcher", "`Successfully fetched`, `Failed to fetch`, `Malformed URI`",
                       "`fetched`, `cannot fetch`, and the expected schemes", Cause.RELEASED)
ARCHIVE_STAYS = Difference("a cached archive that is extracted", "only its content is in the sandbox", "the archive is there, too",
                           Cause.RELEASED)

PROGRAM = b"#!/bin/sh\necho ran\n"


def suite(*tests: str) -> tuple[str, ...]:
    return tuple(f"FetcherTest.{test}" for test in tests)


def execute_bits(file: pathlib.Path) -> int:
    return file.stat().st_mode & 0o111


class FetcherCase(TaskCase):
    def original(self, name: str, content: bytes = b"text") -> str:
        """Writes a file outside the sandbox, and returns its path."""
        (self.folder / name).write_bytes(content)
        return str(self.folder / name)

    def web_server(self, **files: bytes) -> tuple[Server, str]:
        """Returns a server with these files, and its URL."""
        server = Server()
        self.addCleanup(server.close)
        server.pages = {f"/{name}": (200, {}, content) for name, content in files.items()}
        return server, f"http://127.0.0.1:{server.server_port}"

    def fetches(self, *uris: Json, name: str = "t", command: str = "true", **fields: Any) -> pathlib.Path:
        """Runs a command with these URIs to its successful end, and returns its sandbox."""
        self.framework.launch(name, command_info={"value": command, "uris": list(uris), **fields})
        self.framework.until(name, "TASK_FINISHED")
        return self.sandbox(name)

    def fails(self, uri: Json, name: str = "t", **fields: Any) -> str:
        """Launches a command that must fail before it runs. Returns the message of its end."""
        self.framework.launch(name, command_info={"value": "true", "uris": [uri], **fields})
        status = self.goes(name, "STARTING", "FAILED")
        self.assert_has(status, reason="REASON_CONTAINER_LAUNCH_FAILED")
        return status["message"]

    def assert_fetches(self, succeeded: int, failed: int) -> None:
        until(lambda: [self.worker.metric(f"containerizer/fetcher/task_fetches_{result}") for result in ("succeeded", "failed")]
              == [succeeded, failed])


class Sources(FetcherCase):
    @also_v0
    @mesos(*suite("FileURI", "FileLocalhostURI", "AbsoluteFilePath"))
    def test_a_local_file_has_three_spellings(self) -> None:
        self.begin()
        starts = {"plain": "", "uri": "file://", "host": "file://localhost"}
        sandbox = self.fetches(*({"value": start + self.original(name, name.encode())} for name, start in starts.items()))
        self.assertEqual([(sandbox / name).read_text() for name in starts], list(starts))
        self.assert_fetches(succeeded=1, failed=0)

    @mesos(*suite("OSNetUriTest", "OSNetUriSpaceTest"))
    def test_a_url_is_downloaded_also_after_white_space(self) -> None:
        self.begin()
        _, url = self.web_server(a=b"first", b=b"second")
        sandbox = self.fetches({"value": f"{url}/a"}, {"value": f" \t\r\n{url}/b"})
        self.assertEqual([(sandbox / name).read_text() for name in "ab"], ["first", "second"])
        self.assert_fetches(succeeded=1, failed=0)

    @mesos(*suite("HdfsURI"))
    def test_hadoop_fetches_from_hdfs_and_its_warnings_do_no_harm(self) -> None:
        (self.folder / "bin").mkdir()
        os.chmod(self.original("bin/hadoop", b'#!/bin/sh\necho WARN slow >&2\nexec cat "${3#hdfs://localhost}"\n'), 0o755)
        self.begin("--hadoop-home", str(self.folder))
        sandbox = self.fetches({"value": "hdfs://localhost" + self.original("table")})
        self.assertEqual((sandbox / "table").read_text(), "text")
        self.assert_fetches(succeeded=1, failed=0)

    @mesos(*suite("RelativeFilePath"))
    def test_a_relative_path_needs_a_folder_to_start_in(self) -> None:
        self.original("notes")
        self.begin()
        self.assertIn("an absolute path", self.fails({"value": "notes"}))
        self.assert_fetches(succeeded=0, failed=1)
        self.begin(f"--frameworks_home={self.folder}")
        self.assertEqual((self.fetches({"value": "notes"}) / "notes").read_text(), "text")
        self.assert_fetches(succeeded=1, failed=0)

    def test_a_relative_path_must_name_a_regular_file_without_going_up(self) -> None:
        (self.folder / "home/inner").mkdir(parents=True)
        self.original("notes")
        self.begin(f"--frameworks-home={self.folder}/home")
        self.assertIn("cannot contain '..'", self.fails({"value": "../notes"}, "above"))
        self.assertIn("not a regular file", self.fails({"value": "inner"}, "folder"))

    @needs_other_users
    def test_a_relative_path_is_read_as_the_user_of_the_task(self) -> None:
        self.folder.chmod(0o755)
        os.chmod(self.original("notes"), 0o600)
        self.begin(f"--frameworks-home={self.folder}")
        self.assertIn("Permission denied", self.fails({"value": "notes"}, user="nobody"))


class Failures(FetcherCase):
    @mesos(*suite("LogSuccessToStderr", "LogFailureToStderr", "NonExistingFile", "MalformedURI"))
    @differs(OWN_WORDS)
    def test_the_result_is_in_stderr_and_a_failure_is_in_the_status(self) -> None:
        self.begin()
        path = self.original("there")
        self.assertIn(f"fetched {path}", (self.fetches({"value": path}) / "stderr").read_text())
        for name, uri, why in (("absent", f"file://{self.folder}/absent", "No such file"), ("odd", "odd://name", "expected http://")):
            self.assertIn(f"cannot fetch {uri}: {why}", self.fails({"value": uri}, name))
            self.assertIn(f"cannot fetch {uri}: {why}", (self.sandbox(name) / "stderr").read_text())
            self.assertFalse((self.sandbox(name) / name).exists())
        self.assert_fetches(succeeded=1, failed=2)

    @needs_other_users
    @mesos(*suite("ROOT_UNPRIVILEGED_USER_RootProtectedFileURI"))
    def test_a_user_gets_only_files_that_it_can_read(self) -> None:
        self.begin()
        for folder in (self.folder, self.worker.folder.name):
            os.chmod(folder, 0o755)
        path = self.original("notes")
        os.chmod(path, 0o644)
        self.fetches({"value": path}, name="public", user="nobody")
        os.chmod(path, 0o600)
        self.assertIn("Permission denied", self.fails({"value": path}, user="nobody"))

    @needs_other_users
    @mesos(*suite("InvalidUser"))
    def test_nothing_is_fetched_for_an_unknown_user(self) -> None:
        self.begin()
        self.assertIn("no-such-user", self.fails({"value": self.original("notes")}, user="no-such-user"))
        self.assertEqual(list(pathlib.Path(self.worker.folder.name).rglob("notes")), [])

    @mesos(*suite("AbsoluteCustomSubdirectoryFails"))
    def test_an_output_file_cannot_be_absolute(self) -> None:
        self.begin()
        self.fails({"value": self.original("notes"), "output_file": str(self.folder / "copy")})
        self.assertFalse((self.folder / "copy").exists())
        self.assert_fetches(succeeded=0, failed=1)

    @mesos(*suite("UNZIP_ExtractInvalidFile"))
    def test_a_zip_file_with_a_wrong_checksum_fails_the_task(self) -> None:
        self.begin()
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            archive.writestr("a", "right")
        self.assertIn("CRC", self.fails({"value": self.original("a.zip", packed.getvalue().replace(b"right", b"wrong"))}))
        self.assert_fetches(succeeded=0, failed=1)


class Files(FetcherCase):
    @mesos(*suite("NoExtractNotExecutable", "NoExtractExecutable"))
    def test_a_file_is_executable_for_all_users_or_for_none(self) -> None:
        self.begin()
        sandbox = self.fetches({"value": self.original("data"), "extract": False},
                               {"value": self.original("program"), "extract": False, "executable": True})
        self.assertEqual([execute_bits(sandbox / name) for name in ("data", "program")], [0, 0o111])

    @mesos(*suite("UseCustomOutputFile", "CustomOutputFileSubdirectory", "CustomGzipOutputFile"))
    def test_output_file_names_the_copy(self) -> None:
        self.begin()
        sandbox = self.fetches({"value": self.original("a"), "output_file": "renamed"},
                               {"value": self.original("b"), "output_file": "new/inner"},
                               {"value": self.original("c.gz", gzip.compress(b"text")), "output_file": "unpacked.gz"})
        self.assertEqual([(sandbox / name).read_text() for name in ("renamed", "new/inner", "unpacked")], ["text"] * 3)

    @mesos(*suite("ExtractTar", "ExtractGzipFile", "UNZIP_ExtractFile"))
    def test_archives_are_extracted(self) -> None:
        self.begin()
        archives = {"x.tar": tar(("folder/a", b"1")), "b.gz": gzip.compress(b"2"), "x.zip": zipped("c", "3")}
        sandbox = self.fetches(*({"value": self.original(name, content)} for name, content in archives.items()))
        self.assertEqual([(sandbox / name).read_text() for name in ("folder/a", "b", "c")], ["1", "2", "3"])

    @mesos(*suite("ExtractNotExecutable"))
    def test_an_uncompressed_archive_named_tar_gz_is_extracted_with_its_modes(self) -> None:
        self.begin()
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as archive:
            archive.add(self.original("notes"), "notes")
        file = self.fetches({"value": self.original("x.tar.gz", packed.getvalue())}) / "notes"
        self.assertEqual((file.read_text(), execute_bits(file)), ("text", 0))

    @mesos(*suite("UNZIP_ExtractFileWithDuplicatedEntries"))
    def test_the_last_of_two_entries_with_one_name_counts(self) -> None:
        self.begin()
        packed = io.BytesIO()
        with warnings.catch_warnings(action="ignore"), zipfile.ZipFile(packed, "w") as archive:
            for text in ("old", "new"):
                archive.writestr("a", text)
        self.assertEqual((self.fetches({"value": self.original("x.zip", packed.getvalue())}) / "a").read_text(), "new")


class Cache(FetcherCase):
    def setUp(self) -> None:
        super().setUp()
        self.cache = self.folder / "cache"

    def begin(self, *agent_flags: str, **info: Any) -> None:
        super().begin("--fetcher-cache-dir", str(self.cache), *agent_flags, **info)

    def cached_files(self) -> list[pathlib.Path]:
        """Returns the files of the cache without its locks, which are empty."""
        return [file for file in self.cache.rglob("*") if file.is_file() and file.stat().st_size > 0]

    def assert_cached(self, *contents: bytes) -> None:
        self.assertCountEqual([file.read_bytes() for file in self.cached_files()], contents)

    def runs_program(self, uri: str, name: str = "t", program: str = "program", **fields: Any) -> pathlib.Path:
        sandbox = self.fetches({"value": uri, **fields}, name=name, command=f"./{program}")
        self.assertEqual((sandbox / "stdout").read_text(), "ran\n")
        return sandbox

    @mesos("FetcherCacheTest.LocalUncached", "FetcherCacheTest.LocalUncachedExtract")
    def test_nothing_is_cached_by_default(self) -> None:
        self.begin()
        self.runs_program(self.original("program", PROGRAM), "plain", executable=True)
        sandbox = self.runs_program(self.original("x.tgz", tar(("program", PROGRAM), mode="w:gz")))
        self.assertEqual(execute_bits(sandbox / "x.tgz"), 0)
        self.assert_cached()

    @mesos(*suite("DuplicateFileURI"))
    def test_a_uri_that_a_task_repeats_is_cached_once(self) -> None:
        self.begin("--disk-watch-interval", "100ms")  # The agent measures its cache at this interval.
        sandbox = self.fetches(*({"value": self.original("notes"), "cache": True, "output_file": name} for name in "abc"))
        self.assertEqual([(sandbox / name).read_text() for name in "abc"], ["text"] * 3)
        self.assert_cached(b"text")
        until(lambda: self.worker.metric("containerizer/fetcher/cache_size_used_bytes") == len("text"))

    @mesos(*(f"FetcherCacheTest.{test}" for test in ("LocalCached", "CachedCustomFilename", "CachedCustomOutputFileWithSubdirectory")))
    def test_later_tasks_get_the_cached_file_under_any_name(self) -> None:
        self.begin()
        path = self.original("program", PROGRAM)
        self.runs_program(path, executable=True, cache=True)
        os.remove(path)
        for name, program in (("renamed", "other"), ("nested", "bin/other")):
            self.runs_program(path, name, program, executable=True, cache=True, output_file=program)
        self.assert_cached(PROGRAM)

    @mesos("FetcherCacheTest.LocalCachedMissing")
    def test_a_file_that_was_deleted_from_the_cache_is_fetched_again(self) -> None:
        self.begin()
        for name in "ab":
            self.runs_program(self.original("program", PROGRAM), name, executable=True, cache=True)
            self.assert_cached(PROGRAM)
            self.cached_files()[0].unlink()

    @mesos("FetcherCacheTest.LocalCachedExtract")
    @differs(ARCHIVE_STAYS)
    def test_a_cached_archive_is_extracted_for_each_task(self) -> None:
        self.begin()
        archive = tar(("program", PROGRAM), mode="w:gz")
        for name in "ab":
            self.assertTrue((self.runs_program(self.original("x.tgz", archive), name, cache=True) / "x.tgz").exists())
            self.assert_cached(archive)

    @mesos(*(f"FetcherCacheHttpTest.{test}" for test in ("HttpCachedSerialized", "HttpCachedConcurrent")))
    def test_a_cached_url_is_downloaded_once_and_another_url_for_each_task(self) -> None:
        self.begin()
        server, url = self.web_server(program=PROGRAM, notes=b"text")
        uris = [{"value": f"{url}/program", "executable": True, "cache": True}, {"value": f"{url}/notes"}]
        command = {"value": "./program && test -s notes", "uris": uris}
        offer = self.framework.offer()
        self.framework.accept(offer, launch(*(task(offer, name, command_info=command) for name in "abc")))
        for name in "abc":
            self.framework.until(name, "TASK_FINISHED")
        self.fetches(*uris, name="later", command="./program")
        self.assertEqual((server.asked.count("/program"), server.asked.count("/notes")), (1, 4))
        self.assert_cached(PROGRAM)

    @mesos("FetcherCacheTest.SimpleEviction", "FetcherCacheTest.RemoveLRUCacheEntries")
    def test_a_full_cache_drops_the_file_that_was_unused_for_longest(self) -> None:
        self.begin("--fetcher-cache-size", "20KB")
        contents = {name: name.encode() * 8192 for name in "abc"}
        for number, name in enumerate("abac"):
            self.fetches({"value": self.original(name, contents[name]), "cache": True}, name=str(number))
        self.assert_cached(contents["a"], contents["c"])

    @mesos("FetcherCacheTest.FallbackFromEviction")
    def test_a_file_that_is_larger_than_the_cache_bypasses_it(self) -> None:
        self.begin("--fetcher-cache-size", "20KB")
        for name, size in (("a", 16_384), ("b", 20_480), ("c", 20_481)):
            sandbox = self.fetches({"value": self.original(name, bytes(size)), "cache": True}, name=name)
            self.assertEqual((sandbox / name).stat().st_size, size)
            self.assertEqual([file.stat().st_size for file in self.cached_files()], [min(size, 20_480)])


if __name__ == "__main__":
    unittest.main()
