#!/usr/bin/env python3
"""Tests the cache of meseta-fetch, which tasks of one user share."""

import hashlib
import json
import os
import sys
import time
import unittest
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, meseta, started
from fetching import FetchTest, tar


class Cache(FetchTest):
    def setUp(self):
        super().setUp()
        self.cache = os.path.join(os.path.dirname(self.sandbox), "cache")
        os.mkdir(self.cache, 0o700)

    def fetched_cached(self, uri, name, *flags):
        """The fetched file and the messages."""
        told = self.fetched("--cache-dir", self.cache, *flags, "--uri", uri, "--cached", "--output",
                            name)
        return self.files()[name], told

    def kept(self):
        """The URIs in the cache, without the server."""
        return sorted(urllib.parse.unquote(name).removeprefix(self.url)
                      for name in os.listdir(self.cache) if name != "lock")

    def test_what_came_once_is_copied_from_then_on(self):
        uri = self.page("/a.tar", tar(("b", b"text")))
        for name in "1.tar", "2.tar":
            self.fetched_cached(uri, name, "--uri", uri)
            self.assertEqual(self.files()[name], self.server.pages["/a.tar"][2])
            with open(os.path.join(self.sandbox, name), "wb") as file:
                file.write(b"spoilt")
        self.assertEqual(self.server.asked, ["/a.tar"] * 3)  # Two of them without the cache.

    def test_long_and_secret_uris_are_kept_by_their_digest(self) -> None:
        paths = ["/a?" + "x" * 2000 + end for end in "12"] + ["/a?token=sesame"]
        for path in paths * 2:
            self.assertEqual(self.fetched_cached(self.page(path, path.encode()), "a")[0], path.encode())
        self.assertEqual(self.server.asked, paths)
        self.assertNotIn("sesame", str(self.kept()))

    def test_a_file_with_a_secret_in_its_name_is_used_and_renamed(self) -> None:
        uri = self.url + "/a?token=sesame"
        os.rename(self.original("a"), os.path.join(self.cache, urllib.parse.quote(uri, safe=":=")))
        self.assertEqual(self.fetched_cached(uri, "a")[0], b"text")
        self.assertNotIn("sesame", str(self.kept()))

    def test_a_copy_is_unpacked_and_runs_as_the_original_does(self):
        uri = self.page("/a.tar", tar(("b", b"#!/bin/sh\necho ran")))
        for _ in range(2):
            self.fetched("--cache-dir", self.cache, "--uri", uri, "--cached", "--extract",
                         "--executable", program=("./b",))
            self.assertTrue(os.access(os.path.join(self.sandbox, "a.tar"), os.X_OK))
            os.remove(os.path.join(self.sandbox, "b"))
        self.assertEqual(self.server.asked, ["/a.tar"])

    def test_who_wants_what_is_on_its_way_waits_for_it(self):
        uri = self.page("/a", b"text")
        self.server.delay = 1
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda name: self.fetched("--cache-dir", self.cache, "--uri", uri,
                                                    "--cached", "--output", name), "1234"))
        self.assertEqual(self.files(), dict.fromkeys("1234", b"text"))
        self.assertEqual(self.server.asked, ["/a"])

    def test_what_could_not_be_had_is_asked_for_again(self):
        self.refused("404", "--cache-dir", self.cache, "--uri", self.url + "/a", "--cached")
        self.assertEqual(self.kept(), [])
        self.assertEqual(self.fetched_cached(self.page("/a", b"text"), "a")[0], b"text")

    def test_what_has_another_digest_is_neither_kept_nor_taken(self):
        uri = self.page("/a", b"other") + "#sha256=" + hashlib.sha256(b"text").hexdigest()
        self.refused("SHA-256", "--cache-dir", self.cache, "--uri", uri, "--cached")
        self.assertEqual(self.kept(), [])
        self.page("/a", b"text")
        for _ in range(2):
            self.assertEqual(self.fetched_cached(uri, "a")[0], b"text")
        self.assertEqual(self.server.asked, ["/a"] * 2)
        for name in os.listdir(self.cache):
            with open(os.path.join(self.cache, name), "wb") as file:
                file.write(b"spoilt")
        for _ in range(2):
            self.assertEqual(self.fetched_cached(uri, "a")[0], b"text")
        self.assertEqual(self.server.asked, ["/a"] * 3)

    def test_what_was_used_longest_ago_makes_room(self):
        a, b, c = (self.page("/" + name, b"12345") for name in "abc")
        for uri in a, b, a, c:
            self.fetched_cached(uri, "x", "--cache-bytes-max", "10")
            time.sleep(0.02)  # The clock for file times has a low resolution.
        self.assertEqual(self.kept(), ["/a", "/c"])
        large = self.page("/large", b"12345678901")
        came, told = self.fetched_cached(large, "x", "--cache-bytes-max", "10")
        self.assertEqual(came, b"12345678901")
        self.assertIn("not cached: larger than 10 bytes", told)
        self.assertEqual(self.kept(), ["/a", "/c"])

    def test_a_folder_in_which_others_could_write_is_not_used(self):
        uri = self.page("/a", b"text")
        self.fetched_cached(uri, "a")
        for name in os.listdir(self.cache):
            with open(os.path.join(self.cache, name), "wb") as file:
                file.write(b"evil")
        self.assertEqual(self.fetched_cached(uri, "a")[0], b"evil")  # This affects only the user itself.
        os.chmod(self.cache, 0o770)
        came, told = self.fetched_cached(uri, "a")
        self.assertEqual(came, b"text")
        self.assertIn("not cached: ", told)
        os.chmod(self.cache, 0o700)
        real, self.cache = self.cache, self.cache + "2"
        os.symlink(real, self.cache)
        self.assertEqual(self.fetched_cached(uri, "a")[0], b"text")

    def test_tasks_of_an_agent_share_it(self):
        uri = self.page("/a", b"text")
        task = {"name": "t", "command": {"value": "cat a", "uris": [{"value": uri, "cache": True}]}}
        for size, times in (("1MB", 1), ("0B", 2)):
            cluster = started(self, Cluster("--fetcher-cache-size", size))
            for _ in range(2):
                ran = meseta("execute", "--master", f"127.0.0.1:{cluster.port}", "--task",
                             json.dumps(task))
                self.assertEqual((ran.returncode, ran.stdout), (0, "text"), ran.stderr)
            self.assertEqual(self.server.asked, ["/a"] * times)
            self.server.asked.clear()


if __name__ == "__main__":
    unittest.main()
