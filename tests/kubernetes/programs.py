"""Finds the programs of Kubernetes, or installs them."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

VERSION = "1.34"
PACKAGES = {"etcd": "etcd", "kube-apiserver": f"kubernetes-server={VERSION}", "kube-scheduler": f"kubernetes-server={VERSION}",
            "kube-controller-manager": f"kubernetes-server={VERSION}", "kubectl": f"kubernetes-client={VERSION}", "openssl": "openssl"}
PREFIX = Path(__file__).resolve().parents[2] / "build-kubernetes"


def program(name: str) -> str:
    folders = os.pathsep.join(filter(None, (os.environ.get("KUBERNETES_BIN"), os.environ.get("PATH"), str(PREFIX / "bin"))))
    if not shutil.which(name, path=folders) and shutil.which("micromamba"):
        print(f"Installing {PACKAGES[name]} from conda-forge into {PREFIX}", file=sys.stderr)
        subprocess.run(["micromamba", "install" if (PREFIX / "conda-meta").exists() else "create", "--yes", "--quiet", "--prefix", PREFIX,
                        "--override-channels", "--channel", "conda-forge", PACKAGES[name]], stdout=sys.stderr, check=False)
    return shutil.which(name, path=folders) or sys.exit(
        f"{name} is missing: put it on PATH, or name its folder in KUBERNETES_BIN, or install micromamba, "
        f"which fetches '{PACKAGES[name]}' from conda-forge")
