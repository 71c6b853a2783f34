#!/usr/bin/env python3
"""Tests meseta-archive: it copies a folder exactly, works with GNU tar, and lets no archive leave its folder or bring rights."""

import fcntl
import gzip
import hashlib
import io
import os
import random
import shutil
import signal
import socket
import stat
import struct
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path
from typing import Any

from own_network import enter_own_network, shell
from waiting import PATIENCE, wait_until

ARCHIVE = str(Path(os.environ.get("MESETA", "build/meseta")).resolve().with_name("meseta-archive"))
NOBODY = 65534
ACCESS, DEFAULT = "system.posix_acl_access", "system.posix_acl_default"
CAPABILITY = struct.pack("<5I", 0x02000001, 1 << 13, 0, 0, 0)
GNU_TAR = ("tar", "--numeric-owner", "--xattrs", "--acls")


def setUpModule() -> None:
    enter_own_network("tar", "cpio", "xz", "zstd", "bzip2")  # For mounts of its own.


def access_list(user: int) -> bytes:
    rights = [(1, 7, -1), (2, 6, user), (4, 4, -1), (16, 7, -1), (32, 5, -1)]
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHI", tag, what, who % 2**32) for tag, what, who in rights)


def extents(path: bytes) -> list[tuple[int, int]]:
    found, at = [], 0
    with open(path, "rb") as file:
        try:
            while True:
                begin = os.lseek(file.fileno(), at, os.SEEK_DATA)
                at = os.lseek(file.fileno(), begin, os.SEEK_HOLE)
                found.append((begin, at))
        except OSError:
            return found


def described(top: Path) -> dict[bytes, dict[str, Any]]:
    """All that a copy must keep, by path."""
    root, tree, first_names = bytes(top), {}, {}
    for path in [root] + sorted(os.path.join(above, name) for above, folders, files in os.walk(root) for name in folders + files):
        about, name = os.lstat(path), os.path.relpath(path, root)
        names = os.listxattr(path, follow_symlinks=False)
        tree[name] = {"mode": oct(about.st_mode), "owner": (about.st_uid, about.st_gid), "time": about.st_mtime_ns,
                      "first name": first_names.setdefault(about.st_ino, name),
                      "attributes": {key: os.getxattr(path, key, follow_symlinks=False) for key in names}}
        if stat.S_ISLNK(about.st_mode):
            tree[name]["target"] = os.readlink(path)
        if stat.S_ISREG(about.st_mode):
            with open(path, "rb") as file:
                data = [(at, hashlib.md5(os.pread(file.fileno(), end - at, at)).hexdigest()) for at, end in extents(path)]
            tree[name]["data"] = (about.st_size, data)
    return tree


def fill(top: Path) -> None:
    """With all that an export keeps."""
    long = top / ("d" * 97) / ("e" * 200) / ("f" * 255)
    long.mkdir(parents=True)
    odd = ["caf\u00e9", "cafe\u0301", os.fsdecode(b"\xff\xfe"), "a b\n=%", "-"]
    for folder in (top, long):
        for name in odd:
            (folder / name).write_bytes(os.fsencode(name))
    (top / "large").write_bytes(random.Random(1).randbytes(700_001))
    (top / "empty").touch()
    for name, places in {"holes": (0, 1 << 20, 9 << 30), "late": (1 << 20,), "hollow": (), odd[2] + "s": (8192,)}.items():
        with open(long / name, "wb") as file:
            for place in places:
                file.seek(place)
                file.write(b"data")
            if name != "late":
                file.truncate(10 << 30)
    os.mkfifo(top / "pipe")
    for name, target in {"out": "/etc/passwd", "up": "../../x", "far": os.fsdecode(b"\xff" * 300), "near": odd[1]}.items():
        (top / name).symlink_to(target)
    for name, first in {"same": long / odd[2], "same pipe": top / "pipe", "same link": top / "out", "same holes": long / "holes"}.items():
        os.link(first, top / name, follow_symlinks=False)
    for name, mode in {"shared": 0o2775, "sticky": 0o1777, "closed": 0o500}.items():
        (top / name).mkdir()
        (top / name / "file").write_text(name)
        (top / name).chmod(mode)
    os.chown(top / "large", 3_000_000_000, 70_000)
    os.chown(top / "out", 5, 6, follow_symlinks=False)
    for name, value in {"user.binary": b"\0\n\xff", "user.empty": b"", "user.a b=%25\u00e9": b"odd"}.items():
        os.setxattr(top / "large", name, value)
    os.setxattr(top / "empty", ACCESS, access_list(1))
    for folder in (top, top / "shared"):
        os.setxattr(folder, DEFAULT, access_list(4242))
        os.setxattr(folder, "user.folder", b"1")
    os.chown(top, 999, 998)
    top.chmod(0o710)
    os.utime(top / "empty", ns=(5 * 10**9 + 1, -86_400 * 10**9))
    os.utime(top / "large", ns=(7 * 10**9 + 1, 1_234_567_890_000_000_001))


def add_rights(top: Path) -> None:
    """What only a move keeps."""
    (top / "program").write_text("#!/bin/sh")
    os.chown(top / "program", 7, 8)
    (top / "program").chmod(0o6755)
    os.setxattr(top / "program", "security.capability", CAPABILITY)
    os.setxattr(top / "out", "trusted.note", b"x", follow_symlinks=False)


def add_what_stays_behind(top: Path) -> set[bytes]:
    os.mknod(top / "device", stat.S_IFCHR | 0o600, os.makedev(1, 3))
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(str(top / "socket"))
    (top / ".meseta-adopt").write_text("role/id")
    return {b"device", b"socket", b".meseta-adopt"}


def entry(name: str, kind: bytes = tarfile.REGTYPE, data: bytes = b"", **fields: Any) -> tuple[tarfile.TarInfo, bytes]:
    info = tarfile.TarInfo(name)
    info.type, info.size = kind, len(data)
    for field, value in fields.items():
        setattr(info, field, value)
    return info, data


def tar_of(*entries: tuple[tarfile.TarInfo, bytes]) -> bytes:
    made = io.BytesIO()
    with tarfile.open(fileobj=made, mode="w", format=tarfile.PAX_FORMAT) as tar:
        for info, data in entries:
            tar.addfile(info, io.BytesIO(data))
    return made.getvalue()


def run(*words: Any, data: bytes = b"", **options: Any) -> "subprocess.CompletedProcess[bytes]":
    # With sanitizers, the deepest tree takes a quarter of a minute of a processor that other tests share.
    return subprocess.run([str(word) for word in words], input=data, capture_output=True, timeout=4 * PATIENCE, check=False, **options)


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.work = Path(tempfile.mkdtemp(prefix="meseta-"))
        self.addCleanup(run, "rm", "-rf", self.work)
        self.source, self.copy, self.outside = (self.work / name for name in ("source", "copy", "outside"))
        for folder in (self.source, self.copy, self.outside):
            folder.mkdir()
        self.mount(self.copy, "64m")  # Its sync does not wait for the files of other tests.
        self.copy = self.copy / "volume"
        self.copy.mkdir()

    def mount(self, folder: Path, size: str) -> None:
        shell(f"mount -t tmpfs -o size={size},mode=755 none {folder}")
        self.addCleanup(shell, f"umount -l {folder}")

    def on_disk(self) -> None:
        """Before Linux 6.6 a tmpfs has no attributes of users."""
        self.copy = self.work / "on disk"
        self.copy.mkdir()

    def quietly(self, *words: Any, **options: Any) -> bytes:
        done = run(*words, **options)
        self.assertEqual((done.returncode, done.stderr), (0, b""))
        return done.stdout

    def pack(self, *flags: str) -> bytes:
        return self.quietly(ARCHIVE, "pack", *flags, self.source)

    def unpack(self, data: bytes, *flags: str) -> None:
        self.quietly(ARCHIVE, "unpack", *flags, self.copy, data=data)

    def refused(self, data: bytes, why: str, *flags: str) -> None:
        done = run(ARCHIVE, "unpack", *flags, self.copy, data=data)
        self.assertRegex(done.stderr.decode(), why)
        self.assertEqual((done.returncode, done.stderr.count(b"\n")), (1, 1))

    def start(self, *words: Any) -> "subprocess.Popen[bytes]":
        process = subprocess.Popen([str(word) for word in words], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process


class RoundTrips(Case):
    def test_a_move_keeps_all_but_devices_and_sockets(self) -> None:
        self.on_disk()
        fill(self.source)
        add_rights(self.source)
        left = add_what_stays_behind(self.source)
        (self.copy / "old").mkdir()
        (self.copy / "old/file").touch()
        os.setxattr(self.copy, ACCESS, access_list(77))
        self.unpack(self.pack("--move"), "--move")
        self.assertEqual((self.copy / "large").stat().st_atime_ns, 7 * 10**9 + 1)
        self.assertEqual(described(self.copy), {name: one for name, one in described(self.source).items() if name not in left})

    def test_an_export_has_nothing_that_an_import_refuses(self) -> None:
        self.on_disk()
        fill(self.source)
        add_rights(self.source)
        left = add_what_stays_behind(self.source)
        wanted = {name: one for name, one in described(self.source).items() if name not in left}
        wanted[b"program"]["mode"] = oct(stat.S_IFREG | stat.S_IMODE((self.source / "program").stat().st_mode) & 0o777)
        for name in (b"program", b"out", b"same link"):
            wanted[name]["attributes"] = {key: value for key, value in wanted[name]["attributes"].items() if key == ACCESS}
        for flags in ((), ("--live",)):
            self.unpack(self.pack(*flags), "--bytes-max", "2000000")
            self.assertEqual(described(self.copy), wanted)

    def test_gnu_tar_reads_an_export_without_a_warning(self) -> None:
        self.on_disk()
        fill(self.source)
        os.utime(self.source / "empty")  # It warns of any time before 1970.
        os.removexattr(self.source, DEFAULT)  # It lets the files inherit that.
        os.removexattr(self.source / "shared", DEFAULT)
        export = self.pack()
        for locale in ("C", "C.UTF-8"):
            self.quietly("tar", "-t", data=export, env=os.environ | {"LC_ALL": locale})
        self.quietly(*GNU_TAR, "-xpC", self.copy, data=export)
        self.assertEqual(described(self.copy), described(self.source))

    def test_an_import_reads_what_gnu_tar_writes(self) -> None:
        self.on_disk()
        fill(self.source)
        (self.source / "same pipe").unlink()  # It makes two pipes of them.
        wanted = described(self.source)
        self.unpack(self.quietly(*GNU_TAR, "--format=pax", "-ScC", self.source, "."))
        self.assertEqual(described(self.copy), wanted)
        self.unpack(self.quietly("tar", "--format=gnu", "-ScC", self.source, "."))
        self.assertEqual(described(self.copy), {name: one | {"attributes": {}, "time": one["time"] // 10**9 * 10**9}
                                                for name, one in wanted.items()})

    def test_an_import_takes_the_usual_formats(self) -> None:
        (self.source / "a").mkdir()
        (self.source / "a/file").write_text("text")
        os.link(self.source / "a/file", self.source / "a/same")
        forms = [f"tar -c {flag} {what}" for flag in ("-Hustar", "-Hv7", "-Holdgnu", "-z", "-j", "-J", "--zstd") for what in (".", "a")]
        for command in forms + ["tar -c a/file a/same a/file", "tar -c a | (head -c 700 | gzip; gzip)", "find . | cpio --quiet -oHnewc"]:
            with self.subTest(command):
                self.unpack(self.quietly("sh", "-c", command, cwd=self.source))
                self.assertEqual((self.copy / "a/file").read_text(), "text")
                self.assertTrue((self.copy / "a/file").samefile(self.copy / "a/same"))

    def test_entries_come_in_any_order_and_later_ones_replace_earlier_ones(self) -> None:
        default = {"SCHILY.acl.default": "user::rwx,user:root:rw-,group::r--,mask::rwx,other::r-x", "SCHILY.xattr.com.apple.x": "1"}
        self.unpack(tar_of(entry("a/early"), entry("a", tarfile.DIRTYPE, mode=0o500, mtime=9, pax_headers=default), entry("b/c/d"),
                           entry("a/late", data=b"1"), entry("a/late", data=b"2")))
        tree = described(self.copy)
        self.assertEqual((tree[b"a"]["mode"], tree[b"a"]["time"], tree[b"b/c"]["mode"]), ("0o40500", 9 * 10**9, "0o40755"))
        self.assertEqual((tree[b"a"]["attributes"], tree[b"a/late"]["attributes"]), ({DEFAULT: access_list(0)}, {}))
        self.assertEqual((self.copy / "a/late").read_text(), "2")

    def test_a_tree_can_be_deeper_than_the_longest_path(self) -> None:
        self.unpack(tar_of(entry("folder/" * 2047 + "file", data=b"deep")))
        self.source, self.copy = self.copy, self.copy.with_name("again")
        self.copy.mkdir()
        self.unpack(self.pack("--move"), "--move")
        self.refused(tar_of(entry("folder/" * 2048 + "file")), "more than 2048 levels")

    def test_an_agent_that_is_not_root_keeps_its_own_owner(self) -> None:
        self.on_disk()
        fill(self.source)
        add_rights(self.source)
        self.work.chmod(0o755)
        os.chown(self.copy, NOBODY, NOBODY)
        program = shutil.copy(ARCHIVE, self.work)
        for flags in ((), ("--move",)):  # The second one has to remove a closed folder.
            self.quietly(program, "unpack", *flags, self.copy, data=self.pack(*flags), user=NOBODY, group=NOBODY, extra_groups=[])
            self.assertEqual({one["owner"] for one in described(self.copy).values()}, {(NOBODY, NOBODY)})
            self.assertEqual((self.copy / "closed/file").read_text(), "closed")


class Refusals(Case):
    def test_nothing_is_written_outside(self) -> None:
        (self.outside / "file").write_text("mine")
        before = described(self.outside)
        out, file = entry("out", tarfile.SYMTYPE, linkname=str(self.outside)), str(self.outside / "file")
        for why, entries in {"file': an absolute path": [entry(file)],
                             r"'a/\.\./\.\./b': a path with '\.\.'": [entry("a/../../b")],
                             "'out/file': its path leads through a link": [out, entry("out/file")],
                             "'out/new': its path leads through a link": [out, entry("out/new", tarfile.DIRTYPE)],
                             "'h': hard link to .* an absolute path": [entry("h", tarfile.LNKTYPE, linkname=file)],
                             r"'h': hard link to .* with '\.\.'": [entry("h", tarfile.LNKTYPE, linkname="../../outside/file")],
                             "'h': hard link to 'out/file', which is no": [out, entry("h", tarfile.LNKTYPE, linkname="out/file")],
                             r"'\.': expected a folder": [entry(".", tarfile.SYMTYPE, linkname="/")]}.items():
            for flags in ((), ("--move",)):
                with self.subTest(why, flags=flags):
                    self.refused(tar_of(*entries), why, *flags)
        link = entry("link", tarfile.SYMTYPE, linkname=file)
        self.unpack(tar_of(link, entry("same", tarfile.LNKTYPE, linkname="link", mode=0o777), entry("link", data=b"new"),
                           out, entry("out", tarfile.DIRTYPE, mode=0o777), entry("out/file")))
        self.assertEqual([(self.copy / name).is_symlink() for name in ("link", "same", "out")], [False, True, False])
        self.assertEqual(described(self.outside), before)

    def test_an_import_brings_no_devices_and_no_rights(self) -> None:
        cases = [("a device", entry("x", tarfile.CHRTYPE)), ("a device", entry("x", tarfile.BLKTYPE)),
                 ("a setuid", entry("x", mode=0o4755)), ("a setuid or setgid", entry("x", mode=0o2755)),
                 ("its user or group id is out of range", entry("x", uid=2**32)),
                 ("its ACL names 'no-such'", entry("x", pax_headers={"SCHILY.acl.access": "user:no-such:rwx,mask::rwx"}))]
        cases += [(f"the attribute {name}", entry("x", kind, pax_headers={"SCHILY.xattr." + name: "y"}))
                  for name in ("security.capability", "trusted.overlay.opaque") for kind in (tarfile.REGTYPE, tarfile.DIRTYPE)]
        for why, one in cases:
            with self.subTest(why):
                self.refused(tar_of(one), "^'x/?': " + why)
                self.assertEqual(os.listdir(self.copy), [])
        self.refused(tar_of(entry("\x1b[2J\n", tarfile.CHRTYPE)), r"^'\?\[2J\?': a device", "--move")

    def test_the_file_of_an_adoption_is_never_unpacked(self) -> None:
        self.unpack(tar_of(entry("./.meseta-adopt", data=b"role/id"), entry(".meseta-adopt/x"), entry("a/.meseta-adopt")))
        self.assertEqual(set(described(self.copy)), {b".", b"a", b"a/.meseta-adopt"})

    def test_a_volume_with_folders_has_only_real_folders_at_two_levels(self) -> None:
        for one in (entry("a"), entry("a", tarfile.SYMTYPE, linkname="/"), entry("a/data", tarfile.SYMTYPE, linkname="/"), entry("a/data"),
                    entry("a/copy", tarfile.SYMTYPE, linkname="/"), entry("a/other/file"), entry(".a/data/file"),
                    entry("a/data", tarfile.LNKTYPE, linkname="b/data/link")):
            with self.subTest(one[0].name):
                self.refused(tar_of(entry("b/data/link", tarfile.SYMTYPE, linkname="/"), one), "expected only NAME/data", "--folders")
        rights = {"mode": 0o777, "uid": 5, "pax_headers": {"SCHILY.acl.access": "user:7:rwx,mask::rwx"}}
        self.unpack(tar_of(*(entry(name, tarfile.DIRTYPE, **rights) for name in (".", "a", "a/data", "a/copy"))), "--folders")
        tree = {name: (one["mode"], one["owner"][0], len(one["attributes"])) for name, one in described(self.copy).items()}
        self.assertEqual([tree[name] for name in (b".", b"a", b"a/data")], [("0o40755", 0, 0), ("0o40755", 0, 0), ("0o40777", 5, 1)])
        (self.copy / "a/stray").touch()
        self.unpack(self.quietly(ARCHIVE, "pack", "--folders", self.copy), "--folders")
        self.assertEqual(sorted(os.listdir(self.copy / "a")), ["copy", "data"])

    def test_the_lock_file_of_a_folder_is_skipped(self) -> None:
        self.unpack(tar_of(entry("a/lock"), entry("a/data/lock")), "--folders")
        self.assertEqual(set(described(self.copy)), {b".", b"a", b"a/data", b"a/data/lock"})

    def test_a_stream_that_is_cut_anywhere_is_refused(self) -> None:
        (self.source / "a").write_bytes(random.Random(1).randbytes(1024))
        (self.source / "b").write_bytes(bytes(2048))
        export, move = self.pack(), self.pack("--move")
        packed = [gzip.compress(export)] + [self.quietly(program, data=export) for program in ("xz", "zstd", "bzip2")]
        for whole, flags in [(export, ()), (move, ("--move",))] + [(one, ()) for one in packed]:
            self.unpack(whole, *flags)
            for size in (*range(256, len(whole), 256), len(whole) - 5, len(whole) - 1):
                with self.subTest(whole[:4], size=size, flags=flags):
                    self.refused(whole[:size], "is truncated|only the first bytes", *flags)
        self.refused(export, "the digest that must follow it when data is moved is missing", "--move")

    def test_what_is_no_whole_archive_is_refused(self) -> None:
        tar = tar_of(entry("a", data=b"text"), entry("b"))
        stored = gzip.compress(tar, compresslevel=0)
        for why, data in [("is empty", b""), ("is empty", gzip.compress(b"")), ("no entries", bytes(10240)),
                          ("not an archive", b"CREATE TABLE t;\n" * 100), ("not an archive", gzip.compress(b"CREATE TABLE t;\n" * 100)),
                          ("a zip file", b"PK\3\4" + bytes(600)), ("there is data after its end", tar + tar),
                          ("damaged at or after './a'", tar[:1024] + b"c" + tar[1025:]),
                          ("gzip stream is invalid", stored.replace(b"text", b"test"))]:
            with self.subTest(why):
                self.refused(data, why)

    def test_a_move_notices_any_difference(self) -> None:
        self.on_disk()
        (self.source / "file").write_text("some text" + "." * 100 + "the end")
        os.setxattr(self.source / "file", "trusted.key", b"value")
        os.chown(self.source / "file", 3_000_000, 0)
        move = self.pack("--move")
        for old, new in ((b"some text", b"same text"), (b"the end", b"the and"), (b"=value", b"=valve"), (b"uid=3", b"uid=4")):
            with self.subTest(old):
                self.refused(move.replace(old, new), "verification failed", "--move")

    def test_an_import_is_bounded_by_blocks_and_entries(self) -> None:
        limit = ("--bytes-max", "40960")
        self.unpack(tar_of(entry("a", data=bytes(40960))), *limit)
        self.refused(tar_of(entry("a", data=bytes(40961))), "'a': the archive needs more than the volume's 40960 bytes", *limit)
        self.refused(tar_of(*(entry(str(i), data=b"x") for i in range(11))), "'10': the archive needs more", *limit)
        self.unpack(tar_of(*(entry(str(i)) for i in range(1040))), *limit)
        self.refused(tar_of(*(entry(str(i)) for i in range(1041))), "more than 1040 entries", *limit)
        self.refused(tar_of(entry("a/" * 1041 + "b")), "more than 1040 entries", *limit)

    def test_a_full_disk_is_named(self) -> None:
        self.mount(self.copy, "64k")
        (self.copy / "lost+found").mkdir()
        (self.source / "large").write_bytes(b"x" * 100_000)
        self.refused(self.pack("--move"), "^the disk is full: 'large': cannot write it: No space left", "--move")
        (self.source / "large").write_bytes(b"x")
        self.unpack(self.pack("--move"), "--move")
        self.assertEqual(sorted(os.listdir(self.copy)), ["large", "lost+found"])


class Surveys(Case):
    def survey(self, data: bytes) -> list[str]:
        return self.quietly(ARCHIVE, "survey", data=data).decode().split("\0")[:-1]

    def test_each_archive_fits_into_the_size_that_its_survey_names(self) -> None:
        self.on_disk()
        fill(self.source)
        export = self.pack()
        archives = {"all kinds of files, with holes of 40 GB": export,
                    "compressed zeros": gzip.compress(tar_of(entry("zeros", data=bytes(3 << 20)))),
                    "empty files": tar_of(*(entry(str(i)) for i in range(3000))),
                    "long names": tar_of(*(entry(f"{i:0250}") for i in range(900))),
                    "small files in folders that it does not name": tar_of(*(entry(f"{i % 50}/{i}/a", data=b"x") for i in range(400))),
                    "long links": tar_of(*(entry(str(i), tarfile.SYMTYPE, linkname="x" * 60) for i in range(300)))}
        for name, data in archives.items():
            with self.subTest(name):
                size = int(self.survey(data)[0])
                self.assertLess(size, 4 << 20)
                self.unpack(data, "--bytes-max", str(size))
                self.unpack(data, "--bytes-max", str(size), "--folders", "--into", "rows")

    def test_it_tells_the_form_of_an_archive(self) -> None:
        (self.source / "rows/data").mkdir(parents=True)
        self.assertEqual(self.survey(self.pack())[1:], ["export", "", "folders", "rows"])
        self.assertEqual(self.survey(self.quietly("tar", "--posix", "-cC", self.source, "rows"))[1:], ["", "rows", "folders", "rows"])
        self.assertEqual(self.survey(tar_of(entry("a", tarfile.DIRTYPE), entry("a/b"), entry("ab")))[1:], ["", "", ""])

    def test_it_refuses_what_an_import_would_refuse(self) -> None:
        for why, data in (("is truncated", tar_of(entry("a", data=bytes(9000)))[:5000]), ("setuid", tar_of(entry("a", mode=0o4755)))):
            done = run(ARCHIVE, "survey", data=data)
            self.assertEqual((done.returncode, done.stdout), (1, b""))
            self.assertIn(why, done.stderr.decode())


class OneFolder(Case):
    def test_the_other_folders_are_kept_exactly(self) -> None:
        self.on_disk()
        for name in ("rows", "rows2"):
            (self.source / name / "data").mkdir(parents=True)
            (self.source / name / "data/before").touch()
        fill(self.source / "rows2/data")
        add_rights(self.source / "rows2/data")
        plain = tar_of(entry(".", tarfile.DIRTYPE, uid=999), entry("a", data=b"new"), entry("b", tarfile.LNKTYPE, linkname="./a"))
        self.unpack(plain, "--folders", "--into", "rows", "--keep", str(self.source), "--bytes-max", "40960")
        self.assertEqual(described(self.copy / "rows2"), described(self.source / "rows2"))
        rows = self.copy / "rows/data"
        self.assertEqual((sorted(os.listdir(rows)), (rows / "b").read_text(), rows.stat().st_uid), (["a", "b"], "new", 999))

    def test_only_the_named_part_of_the_archive_is_taken(self) -> None:
        tar = tar_of(entry("var/lib/a"), entry("var/lib2/b"), entry("c"))
        self.unpack(tar, "--from", "var/lib")
        self.assertEqual(os.listdir(self.copy), ["a"])
        self.refused(tar, "'var/li': the archive does not contain this folder", "--from", "var/li")
        self.refused(tar_of(entry("c"), entry("a/b", tarfile.LNKTYPE, linkname="c")), "a file outside of 'a'", "--from", "a")


class Processes(Case):
    def names(self, data: bytes) -> list[str]:
        with tarfile.open(fileobj=io.BytesIO(data)) as tar:
            return tar.getnames()

    def test_another_mount_is_not_entered(self) -> None:
        (self.outside / "secret").write_text("secret")
        (self.source / "folder").mkdir()
        (self.source / "file").touch()
        for origin, place in ((self.outside, self.source / "folder"), (self.outside / "secret", self.source / "file")):
            shell(f"mount --bind {origin} {place}")
            self.addCleanup(shell, f"umount {place}")
        for flags in ((), ("--live",), ("--move",)):
            self.assertIn("./folder", self.names(self.pack(*flags)))
            self.assertNotIn(b"secret", self.pack(*flags))

    def pack_during_changes(self, size: int, *flags: str) -> tuple[int, bytes, bytes]:
        """The process waits in the first file, as the pipe is full."""
        (self.outside / "file").write_text("secret")
        (self.source / "a").write_bytes(b"x" * 3_000_000)
        (self.source / "folder").mkdir()
        for name in ("gone", "link", "pipe", "folder/file"):
            (self.source / name).touch()
        process = self.start(ARCHIVE, "pack", *flags, self.source)
        assert process.stdout
        first = os.read(process.stdout.fileno(), 1)
        os.truncate(self.source / "a", size)
        run("rm", "-r", "gone", "link", "pipe", "folder", cwd=self.source)
        (self.source / "link").symlink_to(self.outside / "file")
        (self.source / "folder").symlink_to(self.outside)
        os.mkfifo(self.source / "pipe")
        rest, errors = process.communicate(timeout=PATIENCE)
        run("rm", "link", "pipe", "folder", cwd=self.source)
        return process.returncode, errors, first + rest

    def test_a_live_export_bears_changes(self) -> None:
        for size in (10, 5_000_000):
            status, errors, export = self.pack_during_changes(size, "--live")
            self.assertEqual((status, errors, self.names(export)), (0, b"", [".", "./a", "./folder", "./link", "./pipe"]))
            self.assertNotIn(b"secret", export)
            self.unpack(export)
            self.assertEqual((self.copy / "a").stat().st_size, 3_000_000)

    def test_a_move_refuses_changes(self) -> None:
        for size in (10, 5_000_000):
            self.assertEqual(self.pack_during_changes(size, "--move")[:2], (1, b"'a': it changed while it was being read\n"))

    def test_the_later_of_two_waits(self) -> None:
        (self.copy / "first").touch()
        held = os.open(self.copy, os.O_RDONLY)
        fcntl.flock(held, fcntl.LOCK_EX)
        later = self.start(ARCHIVE, "unpack", self.copy)
        waits = f"-> FLOCK  ADVISORY  WRITE {later.pid} "
        wait_until(lambda: not (self.copy / "first").exists() or waits in Path("/proc/locks").read_text())
        self.assertEqual(os.listdir(self.copy), ["first"])
        os.close(held)
        wait_until(lambda: os.readlink(f"/proc/{later.pid}/root") == str(self.copy))
        later.communicate(tar_of(entry("second")), timeout=PATIENCE)
        self.assertEqual((later.returncode, os.listdir(self.copy)), (0, ["second"]))

    def test_it_ends_with_its_parent(self) -> None:
        (self.copy / "old").touch()
        parent = self.start(sys.executable, "-c", "import subprocess, sys; subprocess.run(sys.argv[1:])", ARCHIVE, "unpack", self.copy)
        wait_until(lambda: not os.listdir(self.copy))
        parent.send_signal(signal.SIGKILL)
        self.quietly("flock", self.copy, "true")
        (self.copy / "old").touch()
        self.assertEqual((run(ARCHIVE, "unpack", "--parent", parent.pid, self.copy).returncode, os.listdir(self.copy)), (1, ["old"]))


if __name__ == "__main__":
    unittest.main()
