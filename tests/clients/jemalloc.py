"""Tests of the daemons' memory need a program that was linked with jemalloc."""

import subprocess
import unittest

from cluster import MESETA

LIBRARIES = subprocess.run(["ldd", MESETA], capture_output=True, text=True, check=True).stdout
needs_jemalloc = unittest.skipUnless("libjemalloc" in LIBRARIES, "needs a program that is linked with jemalloc (optional)")
