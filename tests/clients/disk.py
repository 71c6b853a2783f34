"""Provides a small disk for a test that can be full or read-only. Needs root."""

import ctypes
import os
import subprocess
import tempfile
import unittest

from two_computers import need

NEW_MOUNTS = 0x20000  # CLONE_NEWNS, for unshare(2).


def alone():
    """Makes later mounts visible only to this process and its children."""
    if ctypes.CDLL(None, use_errno=True).unshare(NEW_MOUNTS) != 0:
        raise unittest.SkipTest("to mount a disk: " + os.strerror(ctypes.get_errno()))
    mount("--make-rprivate", "/")


def mount(*arguments):
    subprocess.run(["mount", *arguments], check=True)


class Disk:
    def __init__(self, megabytes=8, inodes=0):
        self.folder = tempfile.mkdtemp(prefix="meseta-disk-")
        mount("-t", "tmpfs", "-o", f"size={megabytes}m,nr_inodes={inodes}", "none", self.folder)

    def close(self):
        subprocess.run(["umount", "--lazy", self.folder], check=True)
        os.rmdir(self.folder)

    def fill(self):
        """Fills the disk to the last page."""
        with open(os.path.join(self.folder, "filler"), "ab", buffering=0) as filler:
            for size in (1 << 20, 4096):
                try:
                    while filler.write(bytes(size)) == size:
                        pass
                except OSError:
                    pass

    def make_room(self):
        os.unlink(os.path.join(self.folder, "filler"))

    def allow(self, how):
        """Remounts the disk as `ro` or `rw`. It must not be in use."""
        mount("-o", f"remount,{how}", self.folder)


class Ext4Disk(Disk):
    """It has no blocks that only root can use."""

    def __init__(self, megabytes: int, inodes: int) -> None:
        need("mkfs.ext4")
        self.folder = tempfile.mkdtemp(prefix="meseta-disk-")
        with tempfile.NamedTemporaryFile(dir="/dev/shm") as image:
            subprocess.run(["mkfs.ext4", "-q", "-m0", "-b4096", f"-N{inodes}", image.name, f"{megabytes}m"], check=True)
            if subprocess.run(["mount", "-o", "loop", image.name, self.folder], check=False).returncode != 0:
                os.rmdir(self.folder)
                raise unittest.SkipTest("needs a loop device (optional)")
