"""A real etcd, kube-apiserver and kube-scheduler on loopback. There is no kubelet, and no controller unless the caller starts them."""

import contextlib
import http.client
import json
import os
import queue
import secrets
import socket
import ssl
import subprocess
import tempfile
import threading
import time
from pathlib import Path
from typing import Any

from objects import VERSIONS, Json, name_of
from programs import program

PATIENCE = 180  # Seconds.


def path_of(kind: str, name: str = "") -> str:
    """`name` is empty, `name`, `namespace/` or `namespace/name`."""
    namespace, _, own = name.rpartition("/")
    return "/" + "/".join(filter(None, (f"apis/{VERSIONS[kind]}" if kind in VERSIONS else "api/v1", namespace and f"namespaces/{namespace}",
                                        kind.lower() + ("es" if kind.endswith("s") else "s"), own)))


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as held:
        ports = [held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]
    return ports


class ControlPlane:
    def __init__(self, stack: contextlib.ExitStack, environment: dict[str, str]) -> None:
        """The servers end with the stack."""
        self.stack, self.environment = stack, environment
        self.programs = {name: program(name) for name in ("openssl", "etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager")}
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="meseta-kubernetes-")))
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.kubeconfig = self.folder / "kubeconfig"
        self.token = secrets.token_hex(16)
        self.port, *ports = free_ports(3)
        store, peer = (f"http://127.0.0.1:{port}" for port in ports)
        self.write_credentials()
        self.start("etcd", "--unsafe-no-fsync", f"--listen-client-urls={store}", f"--advertise-client-urls={store}",
                   f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}")
        # The plugins that are off wait for controllers.
        self.start("kube-apiserver", f"--etcd-servers={store}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                   f"--secure-port={self.port}", "--endpoint-reconciler-type=none", "--tls-cert-file=cert", "--tls-private-key-file=key",
                   "--token-auth-file=tokens", "--anonymous-auth=false", "--service-account-issuer=test", "--service-account-key-file=key",
                   "--service-account-signing-key-file=key", "--service-cluster-ip-range=192.0.2.0/24",
                   "--enable-priority-and-fairness=false",
                   "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition,StorageObjectInUseProtection")
        self.connection = self.connect(PATIENCE)
        stack.callback(self.connection.close)
        self.await_ready()

    def write_credentials(self) -> None:
        subprocess.run([self.programs["openssl"], "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "key", "-out", "cert",
                        "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1"], cwd=self.folder, capture_output=True, check=True)
        (self.folder / "tokens").write_text(f"{self.token},test,1,system:masters\n")
        self.kubeconfig.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": {"server": f"https://127.0.0.1:{self.port}", "certificate-authority": "cert"}}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))

    def start(self, name: str, *flags: str, log: int | None = None) -> None:
        with open(self.folder / f"{name}.log", "wb") as file:
            process = subprocess.Popen([self.programs[name], *flags], cwd=self.folder, env=self.environment, stdout=file,
                                       stderr=file if log is None else log)
        self.processes[name] = process
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)

    def start_scheduler(self, profiles: list[Json], *flags: str, log: int | None = None, settings: Json | None = None) -> None:
        (self.folder / "scheduler.json").write_text(json.dumps({
            "apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "leaderElection": {"leaderElect": False},
            "clientConnection": {"kubeconfig": str(self.kubeconfig), "qps": 10000, "burst": 10000},
            "profiles": [{"schedulerName": "default-scheduler"}, *profiles], **(settings or {})}))
        self.start("kube-scheduler", "--config=scheduler.json", "--secure-port=0", *flags, log=log)

    def await_ready(self) -> None:
        deadline = time.monotonic() + PATIENCE
        while time.monotonic() < deadline and all(process.poll() is None for process in self.processes.values()):
            with contextlib.suppress(OSError):
                if all(self.request("GET", path)[0] == 200 for path in ("/readyz", path_of("Namespace", "default"))):
                    return
            self.connection.close()
            time.sleep(0.2)
        raise RuntimeError("the API server has not started:\n" + "\n".join(log.read_text()[-2000:] for log in self.folder.glob("*.log")))

    def connect(self, timeout: float | None) -> http.client.HTTPSConnection:
        context = ssl.create_default_context(cafile=self.folder / "cert")
        return http.client.HTTPSConnection("127.0.0.1", self.port, context=context, timeout=timeout)

    def request(self, method: str, path: str, body: Json | None = None) -> tuple[int, bytes]:
        self.connection.request(method, path, None if body is None else json.dumps(body).encode(), {
            "Authorization": f"Bearer {self.token}",
            "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"})
        response = self.connection.getresponse()
        return response.status, response.read()

    def call(self, method: str, path: str, body: Json | None = None) -> Any:
        status, answer = self.request(method, path, body)
        if status >= 300:
            raise RuntimeError(f"{method} {path}: {status} {answer.decode()}")
        return json.loads(answer)

    def create(self, item: Json) -> Json:
        """Also sets its status, as a kubelet or a controller would."""
        metadata = {key: value for key, value in item["metadata"].items() if key not in ("resourceVersion", "uid")}
        made: Json = self.call("POST", path_of(item["kind"], metadata.get("namespace", "") + "/"), {**item, "metadata": metadata})
        return self.set_status(item, item["status"]) if "status" in item and item["kind"] != "Node" else made

    def set_status(self, item: Json, status: Json) -> Json:
        changed: Json = self.call("PATCH", path_of(item["kind"], name_of(item)) + "/status", {"status": status})
        return changed

    def items(self, kind: str, query: str = "") -> list[Json]:
        """As kubectl prints them: with their kind, and without managed fields."""
        whole = self.call("GET", f"{path_of(kind)}?{query}")
        for item in whole["items"]:
            item["metadata"].pop("managedFields", None)
        return [{"apiVersion": whole["apiVersion"], "kind": kind, **item} for item in whole["items"]]

    def watch_pods(self) -> "queue.SimpleQueue[bytes]":
        """Each change from now on, as JSON."""
        version = self.call("GET", path_of("Pod") + "?limit=1")["metadata"]["resourceVersion"]
        connection = self.connect(None)
        events: queue.SimpleQueue[bytes] = queue.SimpleQueue()

        def read(since: str) -> None:
            with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
                while True:  # The server ends a watch that falls behind.
                    connection.request("GET", f"{path_of('Pod')}?watch=1&timeoutSeconds=1000000&resourceVersion={since}",
                                       headers={"Authorization": f"Bearer {self.token}"})
                    line = b""
                    for line in connection.getresponse():
                        events.put(line)
                    since = json.loads(line)["object"]["metadata"]["resourceVersion"] if line.endswith(b"\n") else since

        threading.Thread(target=read, args=[version], daemon=True).start()
        return events

    def cpu_seconds(self, name: str) -> float:
        fields = Path(f"/proc/{self.processes[name].pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
