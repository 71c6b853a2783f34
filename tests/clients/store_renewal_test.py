#!/usr/bin/env python3
"""A master reads the TLS files for etcd again, and its metrics say whether it has a store and a leader."""

import os
import pathlib
import socket
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from renewal_case import Authority, RenewalCase, await_line, metric, renew
from store_servers import Etcd
from waiting import wait_until


class CertifiedEtcd(Etcd):
    def __init__(self, files: pathlib.Path) -> None:
        super().__init__(f"--cert-file={files}/cert", f"--key-file={files}/key", f"--trusted-ca-file={files}/ca", "--client-cert-auth")

    def command(self) -> list[str]:
        return [word.replace(f"http://127.0.0.1:{self.port}", f"https://127.0.0.1:{self.port}") for word in super().command()]

    def serves(self) -> bool:
        with socket.create_connection(("127.0.0.1", self.port), timeout=5):
            return True


class StoreRenewal(RenewalCase):
    def test_a_master_leads_once_it_has_new_files(self) -> None:
        etcd = CertifiedEtcd(self.authority.issue("etcd"))
        self.addCleanup(etcd.close)
        live = Authority(self.folder / "former").issue("old", ends=-60)
        master = self.daemon("master", "--store", etcd.new_url(), "--session-timeout", "4s",
                             *(f"--store-{name}-file={live / name}" for name in ("cert", "key", "ca")))

        def gauges() -> list[float]:
            return [metric(master, "master/store_available"), metric(master, "master/leader_known")]

        await_line(master, "error certificate_invalid", f"{live}/cert")
        wait_until(lambda: gauges() == [0, 0])
        end = metric(master, "security/store_tls/certificate_end_secs")
        renew(live, self.authority.issue("new"))
        wait_until(lambda: gauges() == [1, 1])
        self.assertGreater(metric(master, "security/store_tls/certificate_end_secs"), end)
        etcd.stop()
        wait_until(lambda: gauges() == [0, 0])


if __name__ == "__main__":
    unittest.main()
