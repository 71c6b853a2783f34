#!/usr/bin/env python3
"""Installs the folder of libmesos, moves it, and loads the library where the system has other libraries, or only glibc.

    tests/install/libmesos_test.py BUILD [TEST...]
"""

import os
import platform
import re
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from commands import require, run, succeeds

BUILD = Path(sys.argv[1]).resolve()
COMPILER = (os.environ.get("CXX", "c++"), "-Wl,--as-needed")
OF_GLIBC = r"(libc|libdl|libm|ld-linux.*)[.]so"
LOADER = """
#include <dlfcn.h>
#include <stdio.h>
int main(int count, char** files) {
  for (int i = 1; i < count; ++i) {
    if (!dlopen(files[i], RTLD_NOW | RTLD_GLOBAL)) return puts(dlerror()), 1;
  }
}
"""


def needed(file: Path) -> set[Path]:
    """What the loader takes for it, also for its libraries."""
    return {Path(path) for path in re.findall(r"(/\S+) \(0x", run("ldd", file))}


class Folder(unittest.TestCase):
    root: Path
    library: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.root = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-"))).resolve()
        run("cmake", "--install", BUILD, "--strip", "--component", "libmesos", "--prefix", cls.root / "prefix")
        cls.library = (cls.root / "prefix/lib/meseta/libmesos").rename(cls.root / "moved") / "libmesos.so"
        (cls.root / "loader.cpp").write_text(LOADER, encoding="utf-8")
        run(*COMPILER, "loader.cpp", "-o", "loader", cwd=cls.root)

    def bundled(self) -> set[Path]:
        return {file for file in needed(self.library) if file.parent == self.library.parent}

    def test_it_takes_only_glibc_from_the_system(self) -> None:
        for file in needed(self.library) - self.bundled():
            self.assertRegex(file.name, f"^{OF_GLIBC}")

    def test_it_loads_on_a_system_that_has_only_glibc(self) -> None:
        chroot = ("chroot",) if os.geteuid() == 0 else ("unshare", "--map-root-user", "--root")
        require(succeeds(*chroot, "/", "true"), "the right to change the root folder")
        for file in needed(self.library):
            if re.match(OF_GLIBC, file.name):
                run("install", "-D", file, f"{self.root}{file}")
        run(*chroot, self.root, "/loader", "/moved/libmesos.so")
        if platform.libc_ver()[1] == "2.36":  # Without this version, the library stands for the glibc of Ubuntu 22.04.
            libc = next(self.root.glob("**/libc.so.6"))
            libc.write_bytes(libc.read_bytes().replace(b"GLIBC_2.36\0", b"HIDDEN_2.3\0"))
            run(*chroot, self.root, "/loader", "/moved/libmesos.so")

    def test_it_loads_in_a_process_that_has_older_libraries(self) -> None:
        """These are as old as can be: they have the usual names, and no symbols."""
        older = self.root / "older"
        older.mkdir()
        for name in {"libstdc++.so.6", "libz.so.1", *(file.name.replace("libmesos-", "lib") for file in self.bundled())}:
            run(*COMPILER, "-shared", "-nostdlib", "-xc", os.devnull, f"-Wl,-soname,{name}", "-o", older / name)
        run(self.root / "loader", *older.iterdir(), self.library, LD_LIBRARY_PATH=str(older))

    def test_it_exports_only_what_the_jvm_calls(self) -> None:
        symbols = run("nm", "--dynamic", "--defined-only", "--format=just-symbols", self.library).split()
        self.assertIn("JNI_OnLoad", symbols)
        self.assertEqual([symbol for symbol in symbols if not symbol.startswith(("Java_org_apache_mesos_", "JNI_On"))], [])

    def test_it_stays_loaded_for_its_threads(self) -> None:
        self.assertIn("NODELETE", run("readelf", "--dynamic", self.library))

    def test_each_library_has_its_copyright_notice_and_there_is_nothing_else(self) -> None:
        require(shutil.which("dpkg-query"), "dpkg-query")
        names = {file.name + suffix for file in (self.library, *self.bundled()) for suffix in ("", ".copyright")}
        self.assertEqual(set(os.listdir(self.library.parent)), names)
        self.assertIn("Google", next(self.library.parent.glob("*protobuf*.copyright")).read_text(encoding="utf-8"))
        for name in ("libmesos-stdc++.so.6", "libmesos-gcc_s.so.1"):
            self.assertIn("GCC RUNTIME LIBRARY EXCEPTION", (self.library.parent / f"{name}.copyright").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
