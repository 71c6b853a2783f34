"""Runs a file of unit tests for ctest, which must be able to tell a skip from a pass.

    python3 tests/runner.py [--own-network] [--case-timeout=SECONDS] FILE [ARGUMENT...]

The exit status is that of the file, but 77 if no case ran. With REQUIRE_LINUX, as in CI, a skip is a failure, unless its
reason ends in "(optional)". --own-network gives the tests ports that nothing else can take, where the user may make a
network namespace. Elsewhere they run in the computer's network. --case-timeout fails a case that takes longer, with the
place at which it waits, and goes on with the next.
"""

import ctypes
import fcntl
import os
import re
import runpy
import signal
import socket
import struct
import sys
import unittest
from typing import Any

SKIPPED = 77
NO_TESTS = 5  # The status of unittest since Python 3.12.
OPTIONAL = "(optional)"
NEW_NETWORK, NEW_USERS = 0x40000000, 0x10000000
SIOCSIFFLAGS, IFF_UP = 0x8914, 1
CAPABILITIES_VERSION_3 = 0x20080522
M_TRIM_THRESHOLD, M_MMAP_THRESHOLD = -1, -3
LIBC = ctypes.CDLL(None, use_errno=True)


def checked(result: int) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def enter_network() -> None:
    """A user without root needs a user namespace for it, and has the same ids and no capabilities afterwards."""
    user, group = os.geteuid(), os.getegid()
    checked(LIBC.unshare(NEW_NETWORK | (NEW_USERS if user else 0)))
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
    if user:
        for name, text in (("setgroups", "deny"), ("uid_map", f"{user} {user} 1"), ("gid_map", f"{group} {group} 1")):
            with open(f"/proc/self/{name}", "w", encoding="ascii") as file:
                file.write(text)
        checked(LIBC.capset(struct.pack("Ii", CAPABILITIES_VERSION_3, 0), bytes(24)))


def can_enter_network() -> bool:
    """A child tries it, as there is no way back, and some systems allow the first step but not the second."""
    if child := os.fork():
        return os.waitpid(child, 0)[1] == 0
    try:
        enter_network()
        os._exit(0)
    finally:
        os._exit(1)


def keep_bytecode() -> None:
    """If Python may not write beside the sources, each file of tests would compile the shared modules again."""
    build = os.path.dirname(os.environ.get("MESETA", ""))
    if sys.dont_write_bytecode and os.access(os.path.join(build, "CMakeCache.txt"), os.W_OK):
        sys.pycache_prefix, sys.dont_write_bytecode = os.path.abspath(os.path.join(build, "bytecode")), False


def reuse_memory() -> None:
    """By default, each copy of a large request or answer gets new pages from the kernel."""
    if hasattr(LIBC, "mallopt"):
        LIBC.mallopt(M_MMAP_THRESHOLD, 32 << 20)
        LIBC.mallopt(M_TRIM_THRESHOLD, 64 << 20)


class Tally(unittest.TextTestResult):
    """Counts over all suites of the file."""

    ran = 0
    skips: list[tuple[str, str]] = []
    case_timeout = 0

    def startTest(self, test: unittest.TestCase) -> None:
        super().startTest(test)
        if self.case_timeout:
            signal.signal(signal.SIGALRM, lambda *_: test.fail(f"it takes longer than {self.case_timeout} s"))
            # Again and again, as the next subtest or a cleanup may wait too.
            signal.setitimer(signal.ITIMER_REAL, self.case_timeout, min(self.case_timeout, 60))

    def stopTest(self, test: unittest.TestCase) -> None:
        signal.setitimer(signal.ITIMER_REAL, 0)
        super().stopTest(test)

    def addSuccess(self, test: unittest.TestCase) -> None:
        super().addSuccess(test)
        Tally.ran += 1

    def addExpectedFailure(self, test: unittest.TestCase, err: Any) -> None:
        """Any error satisfies `expectedFailure`, so it counts as a failure. A case must assert what the product does instead."""
        self.addFailure(test, err)
        Tally.ran += 1

    def addSubTest(self, test: unittest.TestCase, subtest: unittest.TestCase, err: Any) -> None:
        super().addSubTest(test, subtest, err)
        Tally.ran += 1

    def addError(self, test: unittest.TestCase, err: Any) -> None:
        """An error in setUpClass is no case for unittest, which can then end as if the file had none."""
        super().addError(test, err)
        Tally.ran += 1

    def addSkip(self, test: unittest.TestCase, reason: str) -> None:
        super().addSkip(test, reason)
        Tally.skips.append((str(test), reason))


def run(file: str, arguments: list[str]) -> int:
    sys.argv = [file, *arguments]
    sys.path[0] = os.path.dirname(os.path.abspath(file))
    unittest.TextTestRunner.resultclass = Tally
    try:
        runpy.run_path(file, run_name="__main__")
    except SystemExit as end:
        if end.code == NO_TESTS and Tally.ran:
            return 1
        if end.code and end.code != NO_TESTS:
            raise
    for test, reason in Tally.skips:
        print(f"skipped {test}: {reason}", file=sys.stderr)
    if not Tally.ran:
        print(f"{file}: no case ran", file=sys.stderr)
    is_excused = all(reason.endswith(OPTIONAL) for _, reason in Tally.skips) and (Tally.ran or Tally.skips)
    if os.environ.get("REQUIRE_LINUX") and not is_excused:
        print(f"{file}: REQUIRE_LINUX is set, so only what is {OPTIONAL} may be left out", file=sys.stderr)
        return 1
    return 0 if Tally.ran else SKIPPED


def main(arguments: list[str]) -> int:
    wants_network = False
    while arguments and (option := re.fullmatch(r"--own-network|--case-timeout=(\d+)", arguments[0])):
        if option[1]:
            Tally.case_timeout = int(option[1])
        else:
            wants_network = True
        arguments = arguments[1:]
    if not arguments or arguments[0].startswith("-"):
        print(__doc__, file=sys.stderr)
        return 2
    keep_bytecode()
    reuse_memory()
    if wants_network and can_enter_network():
        enter_network()
    return run(arguments[0], arguments[1:])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
