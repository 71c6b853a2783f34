"""Tests that the services of one Compose file have the same health, and end alike, under Compose and in both containerizers."""

import json
import os
import subprocess
import unittest
from pathlib import Path

from cluster import closed_port
from docker_case import Docker, start_engine
from docker_engine import LIGHT, Engine
from images import BUSYBOX, Image, layer, shell
from namespace_case import NamespaceCase
from service_case import Json
from stored_files import stored_files
from two_computers import need

SECOND = 10**9
WAITS = ["sh", "-c", "trap 'exit 0' TERM; sleep 600 & wait"]
LATE = ["sh", "-c", "sleep 3; touch /ready /out/db; exec sleep 600"]
CHECK = {"Test": ["CMD-SHELL", "test -e /ready"], "Interval": SECOND, "Retries": 2}


def adds_row(name: str, more: str = "") -> list[str]:
    return ["sh", "-c", f"{more}echo row >> /out/{name}"]


# Each service of the file has the state that it must reach, in the words of `meseta ps`.
SERVICES: dict[str, tuple[str, Json]] = {
    "plain": ("ready", {"image": "box"}),
    "sick": ("failing", {"image": "checked"}),
    "disabled": ("ready", {"image": "checked", "healthcheck": {"disable": True}}),
    "db": ("ready", {"image": "checked", "command": LATE, "healthcheck": {"start_period": "200s"}}),
    "no-shell": ("ready", {"image": "bare", "command": ["/busybox", "sleep", "600"],
                           "healthcheck": {"test": ["CMD", "/busybox", "true"], "interval": "1s"}}),
    "beside-sick": ("ready", {"image": "box", "depends_on": ["sick"]}),
    "migrate": ("finished", {"image": "box", "command": adds_row("migrate", "test -e /out/db && "),
                             "depends_on": {"db": {"condition": "service_healthy"}}}),
    "seed": ("finished", {"image": "box", "command": adds_row("seed"), "restart": "on-failure"}),
    "by-policy": ("finished", {"image": "box", "command": adds_row("by-policy"), "restart": "always",
                               "deploy": {"restart_policy": {"condition": "on-failure"}}}),
}
FINISHED = [name for name, (state, _) in SERVICES.items() if state == "finished"]


def setUpModule() -> None:
    start_engine(*LIGHT)


class HealthAndEnds(NamespaceCase):
    def setUp(self) -> None:
        super().setUp()
        assert Docker.engine
        self.engine: Engine = Docker.engine
        self.addCleanup(self.engine.reset)
        self.folder.chmod(0o755)
        for name in ("images", "out"):
            (self.folder / name).mkdir()
        images = {"box": Image(shell(), Cmd=WAITS), "checked": Image(shell(), Cmd=WAITS, Healthcheck=CHECK),
                  "bare": Image(layer(("busybox", Path(BUSYBOX).read_bytes())))}
        for name, image in images.items():
            archive = self.folder / f"images/{name}.tar"
            image.save(str(archive), f"{name}:latest")
            self.assertEqual(self.engine.ask("POST", "/images/load", archive.read_bytes())[0], 200)

    def compose_file(self, services: dict[str, Json]) -> str:
        usual = {"network_mode": "host", "stop_grace_period": "1s", "volumes": [f"{self.folder}/out:/out"]}
        file = self.folder / "compose.yaml"
        file.write_text(json.dumps({"name": self.space, "services": {name: {**usual, **one} for name, one in services.items()}}))
        return str(file)

    def start_cluster(self, containerizers: str) -> None:
        self.local("--resources", "cpus:4;mem:4096", "--containerizers", containerizers, "--docker-socket", self.engine.socket,
                   "--images-dir", str(self.folder / "images"), "--container-admins", "*",
                   "--docker-registry", f"127.0.0.1:{closed_port(self)}")

    def all_services(self) -> dict[str, Json]:
        return {one["name"]: one for one in json.loads(self.leaders_page(f"/services/{self.space}"))["services"]}

    def rows(self) -> dict[str, str]:
        return {name: (self.folder / "out" / name).read_text() for name in FINISHED}

    def state_under_compose(self, name: str) -> str:
        state = self.engine.inspect(f"{self.space}-{name}-1")["State"]
        if state["Status"] != "running":
            return "finished" if state["Status"] == "exited" and state["ExitCode"] == 0 else str(state["Status"])
        return {"healthy": "ready", "unhealthy": "failing", "starting": "starting"}[state.get("Health", {}).get("Status", "healthy")]

    def test_under_compose(self) -> None:
        program = subprocess.check_output(["tools/compose.sh", "--where"], text=True).strip()
        need(program)
        file = self.compose_file({name: one for name, (_, one) in SERVICES.items()})
        subprocess.run([program, "--progress", "quiet", "--file", file, "up", "--detach"], check=True, timeout=300,
                       env={"PATH": os.environ["PATH"], "HOME": str(self.folder), "DOCKER_HOST": f"unix://{self.engine.socket}"})

        self.until(lambda: all(self.state_under_compose(name) == state for name, (state, _) in SERVICES.items()))
        self.assertEqual(self.rows(), dict.fromkeys(FINISHED, "row\n"))

    def check_under_meseta(self) -> None:
        file = self.compose_file({name: one for name, (_, one) in SERVICES.items()})
        self.assertIn("sick has failed", self.meseta("up", file, "--pull", "missing", "--wait", "200s", status=1))

        expected = {name: state for name, (state, _) in SERVICES.items()}
        self.until(lambda: {name: one["state"] for name, one in self.all_services().items()} == expected, 200)
        self.assertEqual(self.rows(), dict.fromkeys(FINISHED, "row\n"))
        sick = self.all_services()["sick"]
        self.assertIn("the image's HEALTHCHECK `test -e /ready` exited with status 1", sick["detail"])
        self.meseta("exec", "sick", "--", "touch", "/ready")
        self.until(lambda: self.all_services()["sick"]["state"] == "ready")
        self.assertEqual(self.all_services()["sick"]["instances"][0]["task"], sick["instances"][0]["task"])

    def test_without_docker(self) -> None:
        self.start_cluster("mesos")
        self.check_under_meseta()

    def test_with_docker(self) -> None:
        self.start_cluster("docker,mesos")
        self.check_under_meseta()

    def test_with_docker_a_command_with_a_value_of_an_env_file_is_not_stored(self) -> None:
        self.start_cluster("docker,mesos")
        (self.folder / ".env").write_text("WORD=open-sesame")
        command = ["sh", "-c", "echo $WORD > /out/word; env > /out/env; exec sleep 600"]
        file = self.compose_file({"web": {"image": "box", "command": command}})
        self.meseta("up", file, "--pull", "missing", "--wait", "200s")
        self.assertEqual((self.folder / "out/word").read_text(), "open-sesame\n")
        stored = {self.folder / "out/env": (self.folder / "out/env").read_bytes(), **stored_files(self.cluster.folder.name)}
        self.assertEqual([path for path, content in stored.items() if b"open-sesame" in content], [])

    def test_a_stop_by_docker_finishes_nothing(self) -> None:
        self.engine.stop()
        self.engine.start(live_restore=False)
        self.start_cluster("docker,mesos")
        self.meseta("up", self.compose_file({"web": {"image": "box"}}), "--pull", "missing", "--wait", "200s")

        def restart_engine() -> None:
            self.engine.stop()
            self.engine.start(live_restore=False)

        for stop in (lambda: self.engine.ask("POST", f"/containers/{self.engine.containers()[0]}/stop"), restart_engine):
            before = self.tasks()
            stop()
            self.until(lambda before=before: self.all_services()["web"]["state"] == "ready" and self.tasks() != before)


if __name__ == "__main__":
    unittest.main()
