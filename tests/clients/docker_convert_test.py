"""Converted files of Compose and Marathon run on a cluster with a real Docker engine."""

import json
import unittest

from cluster import RESOURCES, Daemon, started
from docker_case import Docker, start_engine
from docker_engine import NO_SECCOMP
from service_case import QUICK_MASTER, ServiceCase

COMPOSE = """
name: shop
x-small: &small {mem_limit: 32m, stop_grace_period: 0s, deploy: {update_config: {monitor: 100ms}}}
services:
  hello: {image: talker, mem_limit: 32m, command: "'to  $$all'"}
  db:
    <<: *small
    image: busybox
    command: sh -c 'echo row > /rows/index.html; exec httpd -f -h /rows'
    ports: ["8080:80"]
    volumes: ["rows:/rows"]
    healthcheck: {test: [CMD, test, -s, /rows/index.html], interval: 200ms}
  web:
    <<: *small
    image: busybox
    entrypoint: [sh, -c, "echo $$DB_PORT; exec sleep 600"]
    environment: [DB_HOST=db, DB_PORT=80]
    depends_on: {hello: {condition: service_completed_successfully}}
"""


def setUpModule() -> None:
    start_engine(*NO_SECCOMP).add_talker()


class Converted(ServiceCase):
    def bring_up(self, text: str) -> None:
        (self.folder / "foreign").write_text(text)
        out = str(self.folder / "out.yaml")
        self.meseta("convert", str(self.folder / "foreign"), "--out", out, "--force", "--no-private-network")
        self.meseta("up", out, "--pull", "missing", "--wait", "200s")

    def test_they_run(self) -> None:
        assert Docker.engine
        cluster = started(self, Daemon("local", *RESOURCES, *QUICK_MASTER, "--containerizers", "docker,mesos",
                                       "--docker-socket", Docker.engine.socket))
        self.masters = f"127.0.0.1:{cluster.port}"
        self.variables["MESETA_NAMESPACE"] = "shop"
        self.addCleanup(self.meseta, "down", "--wait", "30s", status=None)
        self.bring_up(COMPOSE)
        self.assertEqual(self.output("hello"), ["said to  $all"])
        self.assertIn(int(self.output("web")[0]), range(31000, 32001))
        self.bring_up(json.dumps({"id": "/shop/app", "cpus": 0.1, "env": {"A": "b"}, "args": ["sh", "-c", "echo $A; exec sleep 600"]}))
        self.assertEqual(self.output("app"), ["b"])


if __name__ == "__main__":
    unittest.main()
