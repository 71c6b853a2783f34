#!/usr/bin/env python3
"""Tests meseta-fetch: it writes files to the sandbox, and nowhere else, before the command starts."""

import gzip
import hashlib
import os
import pathlib
import ssl
import stat
import subprocess
import sys
import tarfile
import unittest
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, os.path.dirname(__file__))

from cluster import closed_port, wait_until
from fetching import FETCH, FetchTest, tar, zipped


class Transfers(FetchTest):
    def test_a_file_comes_from_wherever_its_uri_says(self):
        path = self.original("a?b#c")
        for uri, name in ((path, "a?b#c"), ("file://" + path, "a?b#c"),
                          ("file://localhost" + path, "a?b#c"),
                          (self.page("/files/d%20e?key=f/g", b"text") + "#h", "d%20e")):
            self.assertEqual(self.fetched("--uri", uri), f"fetched {uri} (4 bytes)\n")
            self.assertEqual(self.files(), {name: b"text"})
            os.remove(os.path.join(self.sandbox, name))

    def test_a_server_must_prove_who_it_is(self):
        key, certificate = (os.path.join(self.outside, name) for name in ("key", "certificate"))
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj",
                        "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key,
                        "-out", certificate], check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        server = self.serve(context)
        server.pages["/a"] = (200, {"Content-Length": "4"}, b"text")  # The server closes without a message of TLS.
        uri = f"https://127.0.0.1:{server.server_port}/a"
        self.refused("certificate", "--uri", uri)
        self.fetched("--uri", uri, env={**os.environ, "SSL_CERT_FILE": certificate})
        self.assertEqual(self.files(), {"a": b"text"})

    def test_redirects_are_followed_but_not_to_other_protocols(self):
        self.page("/there", b"text")
        uri = self.page("/here", b"moved", 302, Location="/there")
        self.fetched("--redirects-max", "1", "--uri", uri)
        self.assertEqual(self.files(), {"here": b"text"})
        self.refused("redirects", "--redirects-max", "0", "--uri", uri)
        self.refused("redirects", "--uri", self.page("/round", b"", 302, Location="/round"))
        for away in "file://" + self.original("secret"), f"ftp://127.0.0.1:{closed_port(self)}/a":
            self.refused("rotocol", "--uri", self.page("/away", b"", 302, Location=away))

    def test_what_cannot_be_had_is_told_and_nothing_is_run(self):
        for why, uri in (("answered 404", self.url + "/none"),
                         ("answered 304", self.page("/304", b"", 304)),
                         ("connect", f"http://127.0.0.1:{closed_port(self)}/a"),
                         ("with 95 bytes", self.page("/cut", b"short", **{"Content-Length": "100"})),
                         ("No such file", self.outside + "/none"),
                         ("not a regular file", "file:///dev/zero"),
                         ("not a regular file", self.outside),
                         *(("expected http://", uri) for uri in
                           ("gopher://host/a", "file://host/a", "a/b")),
                         ("invalid file name", self.url), ("invalid file name", self.url + "/folder/")):
            self.assertIn(f"cannot fetch {uri}: ", self.refused(why, "--uri", uri))
        self.assertEqual(self.files(), {})

    def test_who_says_which_file_he_means_gets_no_other(self):
        digest = hashlib.sha256(b"text").hexdigest()
        page, path = self.page("/a?b", b"text"), self.original("b")
        for uri in page, path, "file://" + path:
            for wrong in "", digest[1:], digest + "0", "x" + digest[1:], digest + "&c=d":
                self.refused("64 hexadecimal digits", "--uri", f"{uri}#sha256={wrong}")
            self.refused("its SHA-256 is " + digest, "--uri", f"{uri}#sha256={'0' * 64}")
        self.assertEqual(self.files(), {})
        self.fetched("--uri", f"{page}#sha256={digest}", "--uri", f"{path}#sha256={digest.upper()}")
        self.assertEqual(self.files(), {"a": b"text", "b": b"text"})

    def test_a_file_may_be_as_large_as_the_limit_and_no_larger(self):
        for uri in (self.original("a", b"12345"), self.page("/b", b"12345"),
                    self.page("/c", b"12345", **{"Content-Length": "5"})):
            self.refused("larger than 4 bytes", "--bytes-max", "4", "--uri", uri)
            self.assertEqual(self.files(), {})
            self.fetched("--bytes-max", "5", "--uri", uri)
            os.remove(os.path.join(self.sandbox, uri[-1]))

    def test_a_server_that_says_nothing_more_is_left(self):
        uris = self.page("/a", None, **{"Content-Length": "9"}), self.page("/b", b"", None)
        self.server.first = {path: [self.server.pages[path], (503, {}, b""), (503, {}, b"")] for path in ("/a", "/b")}
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda uri: self.refused("too slow", "--stall-seconds-max", "1", "--uri", uri), uris))
        wait_until(lambda: len(self.server.asked) >= 8)
        self.assertEqual(sorted(self.server.asked), ["/a"] * 4 + ["/b"] * 4)
        self.assertEqual(self.files(), {})


class Secrets(FetchTest):
    def test_they_are_sent_but_not_shown(self) -> None:
        self.page("/a?X-Amz-Signature=sesame&v=1", b"text")
        host = self.url.removeprefix("http://")
        for uri in ("http://ann:sesame@HOST/a?X-Amz-Signature=sesame&v=1", "http://sesame@HOST/none", "http://HOST/a@b?token=sesame",
                    "gopher://ann:sesame@HOST/a", "ann:sesame@HOST/a"):
            told = self.fetch("--cache-dir", self.outside + "/none", "--uri", uri.replace("HOST", host), "--cached").stderr
            self.assertIn(uri.replace("HOST", host).replace("sesame", "***"), told)
            self.assertNotIn("sesame", told)
        self.assertEqual((self.files(), self.server.headers[0]["Authorization"]), ({"a": b"text"}, "Basic YW5uOnNlc2FtZQ=="))
        self.refused(f"http://ann:***@{host}/a: ", "--uri", f"http://ann:open/sesame@{host}/a")

    def test_other_users_do_not_see_them_among_the_arguments(self) -> None:
        uri = self.page("/a", None).replace("//", "//ann:sesame@")
        fetcher = self.enterContext(subprocess.Popen([FETCH, "--uri", uri], cwd=self.sandbox))
        self.addCleanup(fetcher.kill)
        wait_until(lambda: self.server.asked)
        self.assertIn(b"//ann:***@", pathlib.Path(f"/proc/{fetcher.pid}/cmdline").read_bytes())

    def test_an_invalid_proxy_is_not_quoted(self) -> None:
        for proxy in "http://ann:sesame@127.0.0.1:port", self.url.replace("http://", "odd://ann:sesame@"):
            self.assertNotIn("sesame", self.refused("invalid proxy", "--uri", self.url + "/a", env={"http_proxy": proxy}))


class Names(FetchTest):
    def test_no_file_replaces_the_output_of_the_task(self) -> None:
        own = pathlib.Path(self.sandbox, "stdout")
        own.write_bytes(b"own")
        linked = tar((".//stdout", b"old"), ("link", (tarfile.LNKTYPE, "stdout")), ("stderr/stdout", b"old"))
        for name, content in (("stdout", b"old"), ("stdout.gz", gzip.compress(b"old")), ("a.zip", zipped("stdout", "old")),
                              ("a.tar", linked)):
            self.assertIn("stdout.fetched", self.fetched("--uri", self.original(name, content), "--extract"))
            self.assertEqual((own.read_bytes(), self.files()["stdout.fetched"]), (b"own", b"old"))
            own.with_suffix(".fetched").unlink()
        self.assertEqual([self.files()[name] for name in ("link", "stderr.fetched/stdout")], [b"old"] * 2)

    def test_a_file_can_have_another_name_and_folder(self):
        path = self.original("a")
        self.fetched("--uri", path, "--output", "conf/new/b.yaml", "--uri", path, "--output", "./c")
        self.assertEqual(self.files(), {"conf/new/b.yaml": b"text", "c": b"text"})
        for name in ("../b", "conf/../../b", "..", ".", "conf/", self.outside + "/b"):
            self.refused("invalid file name", "--uri", path, "--output", name)
        self.refused("directory", "--uri", path, "--output", "c/d")

    def test_no_link_that_an_archive_has_left_is_followed(self):
        path = self.original("a")
        links = self.page("/links.tar", tar(("conf", (tarfile.SYMTYPE, self.outside)),
                                            ("b", (tarfile.SYMTYPE, path))))
        self.refused("conf: ", "--uri", links, "--extract", "--uri", path, "--output", "conf/b")
        os.remove(os.path.join(self.sandbox, "conf"))
        self.fetched("--uri", self.page("/b", b"new"))
        self.assertEqual(self.files()["b"], b"new")
        self.assertEqual(self.files(self.outside), {"a": b"text"})

    def test_who_may_read_a_program_may_run_it(self):
        path = self.original("a")
        for flags, mode in (((), 0o640), (("--executable",), 0o750)):
            self.fetched("--uri", path, *flags, umask=0o027)
            found = os.stat(os.path.join(self.sandbox, "a")).st_mode
            self.assertEqual(stat.S_IMODE(found), mode)
        os.chmod(path, 0o700)
        self.fetched("--uri", path)
        self.assertTrue(os.access(os.path.join(self.sandbox, "a"), os.X_OK))


class Program(FetchTest):
    def test_it_gets_its_arguments_and_no_descriptor(self):
        arguments = ["--uri", "a b", "", "--", "$x"]
        ran = self.fetch("--uri", self.page("/a.tar", tar(("b", b""))), "--extract",
                         program=("printf", "%s\n", *arguments))
        self.assertEqual(ran.stdout.split("\n"), [*arguments, ""])
        ran = self.fetch("--uri", self.page("/a.tar", tar(("b", b""))), "--extract",
                         program=("sh", "-c", "for i in $(seq 3 99); do "
                                              "test -e /proc/$$/fd/$i && echo $i; done; exit 7"))
        self.assertEqual((ran.returncode, ran.stdout), (7, ""))

    def test_one_that_is_not_there_is_told(self):
        ran = self.fetch(program=("./none",))
        self.assertEqual((ran.returncode, ran.stderr), (127, "./none: No such file or directory\n"))

    def test_any_text_is_a_uri_and_not_a_flag(self):
        for uri in ("--", "--extract", "", "a=>b"):
            self.refused(f"{uri}: expected", "--uri", uri)

    def test_wrong_arguments_are_told(self):
        for arguments, why in ((["--output", "a", "--", "true"], "--output a"), ([], "program"),
                               (["--uri", "/a", "--bytes-max", "0", "--", "true"], "--bytes-max 0"),
                               (["--bytes-max", "1k", "--", "true"], "--bytes-max 1k"),
                               (["--uid", "1", "--uri", "/a"], "--gid"), (["--uid", "-1", "--gid", "1", "--uri", "/a"], "--uid -1"),
                               (["--none", "--", "true"], "--none"), (["--uri"], "--uri"),
                               (["--uri", "/a", "true"], "program"), (["--"], "program")):
            ran = subprocess.run([FETCH, *arguments], capture_output=True, text=True, timeout=60,
                                 check=False)
            self.assertEqual(ran.returncode, 2, arguments)
            self.assertIn(why, ran.stderr)


if __name__ == "__main__":
    unittest.main()
