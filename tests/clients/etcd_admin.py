"""A server of etcd with what its operator does: users, roles and TLS."""

import base64
import json
import ssl
import urllib.request
from typing import Any

from store_servers import Etcd


def key_range(prefix: str) -> dict[str, str]:
    """The prefix ends with a slash."""
    return {"key": base64.b64encode(prefix.encode()).decode(), "range_end": base64.b64encode(prefix[:-1].encode() + b"0").decode()}


class ManagedEtcd(Etcd):
    def __init__(self, *settings: str, tls: ssl.SSLContext | None = None) -> None:
        self.tls = tls
        self.has_passwords = False
        super().__init__("--bcrypt-cost", "4", *settings)

    def origin(self) -> str:
        return f"{'https' if self.tls else 'http'}://127.0.0.1:{self.port}"

    def command(self) -> list[str]:
        return [*super().command(), "--listen-client-urls", self.origin(), "--advertise-client-urls", self.origin()]

    def send(self, path: str, body: Any = None, **headers: str) -> bytes:
        request = urllib.request.Request(self.origin() + path, None if body is None else json.dumps(body).encode(), headers)
        with urllib.request.urlopen(request, timeout=60, context=self.tls) as answer:
            return bytes(answer.read())

    def serves(self) -> bool:
        return b"true" in self.send("/health")

    def call(self, path: str, **fields: Any) -> Any:
        """As root."""
        headers = {}
        if self.has_passwords:
            headers["Authorization"] = json.loads(self.send("/v3/auth/authenticate", {"name": "root", "password": "sesame"}))["token"]
        return json.loads(self.send(f"/v3/{path}", fields, **headers))

    def add_user(self, name: str, right: str, prefix: str) -> None:
        """The password is `sesame`."""
        self.call("auth/user/add", name=name, password="sesame")
        self.call("auth/role/add", name=name)
        self.call("auth/role/grant", name=name, perm={"permType": right, **key_range(prefix)})
        self.call("auth/user/grant", user=name, role=name)

    def require_passwords(self) -> None:
        """For the path /meseta."""
        self.add_user("root", "READWRITE", "/")
        self.add_user("master", "READWRITE", "/meseta/")
        self.add_user("agent", "READ", "/meseta/masters/")
        self.call("auth/enable")
        self.has_passwords = True

    def url(self, login: str = "") -> str:
        return f"etcd://{login and login + '@'}127.0.0.1:{self.port}/meseta"

    def metric(self, name: str) -> float:
        return next(float(line.split()[1]) for line in self.send("/metrics").decode().splitlines() if line.startswith(name + " "))
