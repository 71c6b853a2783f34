"""A test case with a certificate authority, and daemons whose logs it reads."""

import contextlib
import http.client
import json
import pathlib
import secrets
import ssl
import subprocess
import tempfile
import time
import unittest

from cluster import Daemon, started
from waiting import wait_until

DAY = 86_400
NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
CA_CONFIG = """[ca]
default_ca = this
[this]
database = index
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
copy_extensions = copy
policy = names
[names]
commonName = supplied
"""


class Authority:
    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        self.file = folder / "ca.pem"
        folder.mkdir()
        (folder / "config").write_text(CA_CONFIG)
        (folder / "index").touch()
        self.openssl(f"req -x509 {NEW_KEY} -days 3650 -subj /CN={folder.name} -addext keyUsage=keyCertSign,cRLSign "
                     "-keyout ca.key -out ca.pem")

    def openssl(self, arguments: str) -> None:
        subprocess.run(["openssl", *arguments.split()], cwd=self.folder, check=True, capture_output=True)

    def issue(self, name: str, begins: float = -DAY, ends: float = 90 * DAY, key: str = NEW_KEY) -> pathlib.Path:
        """A folder with the files `cert`, `key` and `ca`, for 127.0.0.1. The times are seconds from now."""
        (self.folder / name).mkdir()
        (self.folder / name / "ca").write_text(self.file.read_text())
        self.openssl(f"req -new {key} -subj /CN={name} -addext subjectAltName=IP:127.0.0.1 -keyout {name}/key -out request")
        start, end = (time.strftime("%Y%m%d%H%M%SZ", time.gmtime(time.time() + span)) for span in (begins, ends))
        self.openssl(f"ca -batch -notext -config config -cert ca.pem -keyfile ca.key -startdate {start} -enddate {end} "
                     f"-in request -out {name}/cert")
        return self.folder / name


def tls_flags(files: pathlib.Path) -> list[str]:
    return ["--ssl-enabled", *(f"--ssl-{name}-file={files / name}" for name in ("cert", "key", "ca"))]


def renew(files: pathlib.Path, source: pathlib.Path) -> None:
    for name in ("ca", "key", "cert"):
        (files / name).write_text((source / name).read_text())


def curl(daemon: Daemon, path: str, *flags: str) -> str:
    """The body, which is empty after an error."""
    scheme = "https" if "--ssl-enabled" in daemon.command else "http"
    return subprocess.run(["curl", "-sf", "--noproxy", "*", *flags, f"{scheme}://127.0.0.1:{daemon.port}{path}"],
                          capture_output=True, text=True, timeout=60, check=False).stdout


def unverified(daemon: Daemon) -> contextlib.closing[http.client.HTTPConnection]:
    """A connection that accepts any certificate."""
    if "--ssl-enabled" not in daemon.command:
        return contextlib.closing(http.client.HTTPConnection("127.0.0.1", daemon.port, timeout=60))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return contextlib.closing(http.client.HTTPSConnection("127.0.0.1", daemon.port, timeout=60, context=context))


def metric(daemon: Daemon, key: str) -> float:
    with unverified(daemon) as connection:
        connection.request("GET", "/metrics/snapshot")
        return json.load(connection.getresponse())[key]


def log_of(daemon: Daemon) -> str:
    return pathlib.Path(daemon.log.name).read_text(encoding="utf-8")


def await_line(daemon: Daemon, *parts: str) -> None:
    wait_until(lambda: any(all(part in line for part in parts) for line in log_of(daemon).splitlines()))


class RenewalCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.authority = Authority(self.folder / "authority")

    def daemon(self, kind: str, *flags: str) -> Daemon:
        log = self.enterContext((self.folder / f"{secrets.token_hex(4)}.log").open("a"))
        return started(self, Daemon(kind, "--log-level", "info", *flags, log=log))
