#!/usr/bin/env python3
"""Data, addresses and templates of services whose images have an entrypoint and a user, in both containerizers."""

import pathlib
import shutil
import unittest
import unittest.mock
from typing import Any

from cluster import MESETA
from docker_engine import Engine, need_engine
from images import DockerRegistry, Image, layer, shell
from own_network import enter_own_network
from service_case import Json, service
from stack_case import StackCase

START = b"""#!/bin/sh
set -e
echo >> "$DATA_DIR/starts"
tell() { echo "$1 $(id -u) $DATA_DIR $(busybox wc -l < "$DATA_DIR/starts") $(cat "$MESOS_SANDBOX/list")"; }
trap 'tell $1' USR1
tell $1
while :; do sleep 0.1; done
"""


def setUpModule() -> None:
    need_engine()
    enter_own_network()


class Images(StackCase):
    engine: Engine
    registry: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.engine = Engine()
        cls.addClassCleanup(cls.engine.close)
        registry = DockerRegistry()
        cls.addClassCleanup(registry.close)
        cls.registry = registry.address
        Image(shell(), layer(("start", START, {"mode": 0o755})), Env=["PATH=/bin"], User="web", WorkingDir="/srv",
              Entrypoint=["/start"], Cmd=["default"]).push(cls.registry, "app")

    def setUp(self) -> None:
        super().setUp()
        self.docker = ("--containerizers", "docker,mesos", "--docker-socket", self.engine.socket)
        self.cluster(agents="")

    def app(self, name: str, **more: Any) -> Json:
        whole = service(name, image=self.registry + "/app", stop_grace="0s", **more)
        return {key: value for key, value in whole.items() if value is not None}

    def check_data_and_templates(self) -> None:
        (self.folder / "list").write_text("{{#web}}x{{/web}}")
        both = {"templates": [{"file": "list", "signal": "USR1"}], "depends_on": ["web"], "role": "shop"}
        self.up(service(), self.app("plain", command=None, data={"path": "/var/lib/rows", "size": "10MB"}, **both),
                self.app("listed", command=["word"], data={"path": "rows", "size": "10MB"}, **both),
                self.app("shell", command="/start line; exit 1", data={"path": "/srv", "size": "10MB"}, **both))
        for change, end in (((), "1 x"), (("scale", "web=2"), "1 xx"), (("restart", "plain,listed,shell"), "2 xx")):
            if change:
                self.meseta(*change)
            self.says("plain", "default 1234 /var/lib/rows " + end)
            self.says("listed", "word 1234 /mnt/data " + end)
            self.says("shell", "line 1234 /srv " + end)

    def test_docker(self) -> None:
        self.add_agent("a", *self.docker)
        self.check_data_and_templates()

    def test_the_mesos_containerizer(self) -> None:
        self.add_agent("a", "--isolation", "filesystem/linux,namespaces/pid", "--docker-registry", self.registry)
        self.check_data_and_templates()

    def test_docker_on_an_agent_without_root(self) -> None:
        for program in pathlib.Path(MESETA).parent.glob("meseta*"):
            shutil.copy(program, self.folder)
        for folder in (self.folder, pathlib.Path(self.engine.folder)):
            folder.chmod(0o711)
        shutil.chown(self.engine.socket, 65534)
        wrapper = self.folder / "as-nobody"  # Its third argument is the work folder.
        wrapper.write_text('#!/bin/sh\nchown 65534 "$3"\n'
                           f'exec setpriv --reuid 65534 --regid 65534 --clear-groups {self.folder}/meseta "$@"\n')
        wrapper.chmod(0o755)
        with unittest.mock.patch("cluster.MESETA", str(wrapper)):
            self.add_agent("a", *self.docker)
        (self.folder / "list").write_text("{{#web}}x{{/web}}")
        self.process.terminate()
        self.process.wait()
        shutil.rmtree(self.folder / "state")
        shutil.chown(self.folder, 65534)
        wrapper.write_text(wrapper.read_text().replace('chown 65534 "$3"', f"chmod -f a+r {self.folder}/list {self.folder}/services.yaml"))
        self.enterContext(unittest.mock.patch("service_case.MESETA", str(wrapper)))
        self.scheduler()
        self.check_data_and_templates()

    def test_a_container_on_a_bridge_reaches_an_agent_with_a_loopback_address(self) -> None:
        self.add_agent("a", *self.docker)
        (self.folder / "url").write_text("{{#db}}http://{{address}}:{{port}}{{/db}}")
        ask = "until busybox wget -qO- $DB_HOST:$DB_PORT $(cat $MESOS_SANDBOX/url); do sleep 0.1; done; exec sleep 600"
        self.up(self.app("db", command="cd $MESOS_SANDBOX; echo -n hello > index.html; exec busybox httpd -f -p 8080", ports=[8080]),
                self.app("web", command=ask, ports=[8080], uses=["db"], templates=["url"]))
        self.says("web", "hellohello")


if __name__ == "__main__":
    unittest.main()
