"""A test case that deploys Compose files to agents that run images without Docker."""

import json
import subprocess
from pathlib import Path

from cluster import Daemon, closed_port, started
from images import BUSYBOX, Image, layer, missing, shell
from namespace_case import NamespaceCase
from service_case import Json


class AgentWithOwnFolder(Daemon):
    """An agent that sees an empty folder in place of `hidden`, as an agent on another machine would."""

    def __init__(self, hidden: Path, *flags: str) -> None:
        self.wrapper = ["unshare", "--mount", "sh", "-c", f'mount -t tmpfs none {hidden} && exec "$@"', "sh"]
        super().__init__("agent", *flags)

    def start(self) -> None:
        if self.process is None:
            self.command[:0] = self.wrapper
        super().start()


class ComposeCase(NamespaceCase):
    def prepare_images(self) -> None:
        """Call it in setUp(). The image `box` has BusyBox, and finds the machine's programs if a service mounts /usr."""
        if reason := missing(BUSYBOX):
            self.skipTest(reason)
        del self.variables["MESETA_NAMESPACE"]
        self.folder.chmod(0o755)
        self.srv = self.folder / "srv"
        self.srv.mkdir()
        (self.folder / "images").mkdir()
        links = ((name, (b"2", f"usr/{name}")) for name in ("lib", "lib64"))
        Image(shell(), layer(*links)).save(str(self.folder / "images/box.tar"), "box:latest")

    def add_machine(self, hostname: str, has_srv: bool = True) -> Daemon:
        flags = ("--master", self.masters, "--hostname", hostname, "--resources", "cpus:2;mem:1024;disk:9000", "--containerizers", "mesos",
                 "--images-dir", str(self.folder / "images"), "--container-admins", "*",
                 "--docker-registry", f"127.0.0.1:{closed_port(self)}")
        agent = started(self, Daemon("agent", *flags) if has_srv else AgentWithOwnFolder(self.srv, *flags))
        self.addCleanup(self.take_down, self.space)
        self.until(lambda: any(one["hostname"] == hostname and one["active"] for one in self.leader().page("/slaves")["slaves"]))
        return agent

    def compose(self, folder: str, services: dict[str, Json], **more: object) -> str:
        """Writes the Compose file of a project, and returns its path."""
        usual = {"image": "box", "network_mode": "host", "stop_grace_period": "1s", "command": ["sleep", "600"],
                 "deploy": {"update_config": {"monitor": "100ms"}}}
        file = self.folder / folder / "compose.yaml"
        file.parent.mkdir(exist_ok=True)
        file.write_text(json.dumps({"services": {name: {**usual, **one} for name, one in services.items()}, **more}))
        return str(file)

    def deploy(self, file: str, *flags: str, status: int | None = 0) -> str:
        return self.meseta("up", file, "--pull", "missing", *(() if "--wait" in flags else ("--wait", "200s")), *flags, status=status)

    def inside(self, name: str, script: str) -> str:
        return self.meseta("exec", name, "-n", self.space, "--", "sh", "-c", script).strip()

    def instances(self, name: str) -> list[tuple[str, str]]:
        """Returns the task and the hostname of each instance."""
        status = json.loads(self.leaders_page(f"/services/{self.space}/{name}"))["services"][0]
        return [(one["task"], one["hostname"]) for one in status["instances"]]

    def run_program(self, program: str, *arguments: str) -> None:
        ran = subprocess.run([program, *arguments], capture_output=True, text=True, timeout=240, check=False, env=self.environment())
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
