"""The keys with which a service describes its container mean the same in Docker, without it, and in a group."""

import os
import unittest
import urllib.request

from docker_case import start_engine
from docker_engine import NO_BRIDGE, Engine
from images import Image, layer, shell
from joined import NO_REGISTRY, Host, JoinedCase, service
from waiting import wait_until

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
REPORT = """#!/bin/sh
echo "$1 $2 in $(pwd) as $(id -u):$(id -g)"
cat /etc/app/a.conf /etc/app/deep/b.bin /etc/one /run/secrets/db
ls /etc/app | busybox xargs
for folder in /open /etc/app /scratch /kept /data; do touch $folder/new 2> /dev/null && echo "writes $folder"; done
busybox df -m /scratch /dev/shm | busybox awk 'NR > 1 {print $2}'
echo "$(ulimit -Sn) $(ulimit -Hn)"
busybox tr '\\0' '\\n' < /proc/$$/environ | busybox grep node.name
busybox head -c 3 /dev/source | busybox wc -c
busybox dd if=/dev/zero of=/dev/null bs=48M count=1 2> /dev/null && echo "has memory"
echo > /data/done; exec sleep 600
"""
EXPECTED = ["from entry in /srv/app as 1234:88", "a", "b", "one", "sesame", "a.conf deep report", "writes /scratch", "writes /kept",
            "writes /data", "2", "3", "100 200", "node.name=n", "3", "has memory"]
KEYS = {"image": "box", "mounts": ["./conf/:/etc/app", "one:/etc/one"], "secret_files": ["password:/run/secrets/db"],
        "entrypoint": ["/etc/app/report", "from"], "command": ["entry"], "working_dir": "/srv/app", "image_user": "web:log",
        "read_only": True, "tmpfs": ["/scratch:2MB"], "shm_size": "3MB", "rlimits": {"nofile": "100:200"}, "memory_limit": "96MB",
        "environment": {"node.name": "n"}, "devices": ["/dev/zero:/dev/source"], "data": {"path": "/data", "size": "1MB"},
        "health": {"command": "test -e /data/done", "interval": "2s"}}
KINDS: dict[str, dict[str, object]] = {"docker": {"containerizer": "docker"}, "mesos": {"containerizer": "mesos"},
                                       "group": {"before": [{"name": "step", "command": "cat /etc/one > /dev/null"}]}}
COMPOSE = """
name: shop
x-small: &small {image: box, stop_grace_period: 0s, deploy: {update_config: {monitor: 10ms}}}
services:
  the_db:
    <<: *small
    command: >
      sh -c 'cat /run/secrets/word > /rows/index.html; set -- $$(busybox grep the_db /etc/hosts)
      && exec busybox httpd -f -p $$1:5432 -h /rows'
    volumes: ["rows:/rows"]
    secrets: [word]
    healthcheck: {test: [CMD, busybox, wget, -qO-, "http://the_db:5432"], interval: 2s}
  web:
    <<: *small
    entrypoint: [/app/start]
    environment: {URL: "http://the_db:5432/"}
    volumes: ["./app:/app:ro"]
    ports: ["127.0.0.1:8080:80"]
    healthcheck: {test: [CMD, busybox, test, -s, /open/index.html], interval: 2s}
    depends_on: {the_db: {condition: service_healthy}}
volumes: {rows: }
secrets: {word: {file: password}}
"""


class ContainerKeys(JoinedCase):
    engine: Engine
    admin: Host

    @classmethod
    def setUpClass(cls) -> None:
        cls.engine = start_engine(*NO_BRIDGE)
        admin = cls.admin = Host(cls.addClassCleanup, "first")
        image = Image(shell(), layer(("etc/app/old.conf", b""), ("shipped/file", b"shipped\n"),
                                     ("pg/deep/data", None, {"uid": 1234}), ("pg/deep/data/seed", b""),
                                     *((name, None, {"mode": 0o777}) for name in ("kept", "open"))),
                      Env=["PATH=/bin"], Cmd=["unused"],
                      Volumes={"/kept": {}, "/pg/deep/data": {}})
        cls.engine.load({"box": image})
        image.save(str(admin.home / "box.tar"))
        admin.agent_settings(containerizers="docker,mesos", docker_socket=cls.engine.socket, images_dir=str(admin.home),
                             docker_registry=NO_REGISTRY, isolation="cgroups/mem")
        admin.start("init")
        for name, text in {"conf/a.conf": "a\n", "conf/deep/b.bin": "b\n", "conf/report": REPORT, "one": "one\n", "password": "sesame\n",
                           "app/start": "#!/bin/sh\nbusybox httpd -p 80 -h /open; busybox wget -q -P /open $URL; exec sleep 600"}.items():
            (admin.home / name).parent.mkdir(parents=True, exist_ok=True)
            admin.file(text, name)

    def up(self, *services: dict[str, object]) -> None:
        self.addCleanup(self.admin.run, "down", "-n", "keys", "--yes")  # Else health checks keep Docker busy during all later cases.
        self.admin.run("up", self.admin.file({"namespace": "keys", "services": services}), "--pull", "missing")

    def said(self, name: str) -> list[str]:
        return [line.split(" | ")[1] for line in self.admin.run("logs", "-n", "keys", name).splitlines()]

    def test_each_key_has_the_same_effect(self) -> None:
        self.up(*(service(name, **KEYS, **more) for name, more in KINDS.items()))
        self.assertEqual({name: self.said(name) for name in KINDS}, dict.fromkeys(KINDS, EXPECTED))
        self.assertNotIn(b"sesame", b"".join(file.read_bytes() for file in (self.admin.folder / "master").glob("**/*") if file.is_file()))
        self.admin.file("two\n", "one")
        self.up(service("mesos", **KEYS, **KINDS["mesos"]))
        self.assertIn("two", self.said("mesos"))

    def test_a_missing_device_is_reported_and_not_created(self) -> None:
        device = "/dev/meseta-missing"
        self.up(service("blind", image="box", containerizer="mesos", devices=[device]))
        self.assertIn(f"the device {device} is ignored", self.admin.attempt("ps", "-n", "keys").stderr)
        self.assertFalse(os.path.exists(device))

    def test_capabilities_and_devices_need_a_grant(self) -> None:
        naming = {"image": "box", "capabilities": ["SYS_ADMIN"], "health": {"command": "busybox hostname other", "interval": "2s"},
                  "command": "busybox hostname own && echo named; exec sleep 600"}
        self.up(*(service(f"{name}-named", **naming, containerizer=name) for name in ("docker", "mesos")))
        self.assertEqual([self.said(f"{name}-named") for name in ("docker", "mesos")], [["named"]] * 2)
        team = self.admin.person(self.addCleanup, "blog", "--deploy", "blog")
        for flag, more in (("--privileged", {"capabilities": ["NET_RAW"]}), ("--privileged", {"rlimits": {"rtprio": 1}}),
                           ("--host-paths", {"devices": ["/dev/zero"]})):
            self.assertIn(flag, team.refusal("up", team.file({"services": [service(image="box", **more)]}), "--pull", "missing"))

    def test_services_and_jobs_share_folders_that_outlast_them(self) -> None:
        write = "echo $SERVICE_NAME >> /shared/log; touch /shared/inner/$SERVICE_NAME; "
        for kind, more in (KINDS | {"group": {"before": [{"name": "step", "command": "true"}]}}).items():
            keys = {"image": "box", **more, "health": {"command": "test -e /shared/inner/$SERVICE_NAME", "interval": "2s"}}
            folders = ["inner:/shared/inner", "files:/shared"]
            owner = service(f"{kind}-app", **keys, image_user="web", command=write + "exec sleep 600", depends_on=[f"{kind}-job"],
                            data={"size": "1MB", "folders": [*folders, "own:/shipped"]})
            reader = service(f"{kind}-reader", image="box", **more, depends_on=[f"{kind}-app"],
                             command="cat /r/log /s/file; ls /r; touch /r/new 2> /dev/null; echo $?; exec sleep 600",
                             data={"of": f"{kind}-app", "folders": ["files:/r:ro", "own:/s"]})
            job = {"name": f"{kind}-job", "image": "box", "image_user": "web", "command": write, "resources": "cpus:0.1;mem:32", **more,
                   "data": {"of": f"{kind}-app", "folders": folders}}
            file = self.admin.file({"namespace": "keys", "services": [owner, reader], "jobs": [job]})
            for starts in (1, 2):
                self.admin.run("up", file, "--pull", "missing")
                expected = [f"{kind}-job", f"{kind}-app"] * starts + ["shipped", "inner", "log", "1"]
                wait_until(lambda: self.said(f"{kind}-reader")[-1:] == ["1"])
                self.assertEqual(self.said(f"{kind}-reader")[-len(expected):], expected)
                self.admin.run("down", file)
        whole = ("--role", "keys", "--persistent-volume", "keys.mesos-app.0-meseta-folders:data", "--command", "true")
        self.assertIn("it is divided into data folders", self.admin.refusal("execute", *whole))

    def test_a_volume_of_the_image_below_a_mount_keeps_its_files_there(self) -> None:
        host = self.admin.home / "host"
        mounts: dict[str, dict[str, object]] = {"folder": {"data": {"size": "1MB", "folders": ["rows:/pg"]}},
                                                "whole": {"data": {"size": "1MB", "path": "/pg"}}, "host": {"volumes": [f"{host}:/pg"]}}
        keys = {"image": "box", "containerizer": "docker", "image_user": "web", "update": {"order": "stop_first", "healthy_for": "10ms"}}
        rows = "seed"
        for row in ("one", "two"):
            rows += f" {row}"
            command = f"touch /pg/deep/data/seed-{row} && echo $(ls /pg/deep/data | busybox sed s/seed-//); exec sleep 600"
            self.up(*(service(f"pg-{name}", **keys, **more, command=command) for name, more in mounts.items()))
            for name in mounts:
                wait_until(lambda: any(row in line for line in self.said(f"pg-{name}")))
                self.assertEqual(self.said(f"pg-{name}")[-1], rows, name)
        self.assertTrue((host / "deep/data/seed-two").exists())
        self.up(service("pg-reader", **keys, data={"of": "pg-folder", "folders": ["rows:/pg:ro"]},
                        command="touch /pg/deep/data/new 2> /dev/null; echo $(ls /pg/deep/data); exec sleep 600"))
        wait_until(lambda: self.said("pg-reader"))
        self.assertEqual(self.said("pg-reader"), ["seed seed-one seed-two"])
        self.admin.run("down", "-n", "keys", "pg-host")
        (host / "deep").rename(host / "real")
        (host / "deep").symlink_to("real")
        linked = self.admin.file({"namespace": "keys", "services": [service("pg-link", **keys, **mounts["host"])]})
        self.admin.run("up", linked, "--pull", "missing", "--wait", "0s")
        wait_until(lambda: "deep/data is a link" in self.admin.attempt("ps", "-n", "keys", "pg-link").stdout)

    def test_too_much_to_mount_is_refused(self) -> None:
        self.admin.file("x" * (2 ** 20 + 1), "large")
        for source, why in (("large", "at most 250 files and 1MB"), ("absent", "No such file")):
            file = self.admin.file({"namespace": "keys", "services": [service(image="box", mounts=[f"{source}:/x"])]})
            self.assertIn(why, self.admin.refusal("up", file))

    def test_a_compose_file_runs_as_it_is(self) -> None:
        self.admin.run("up", self.admin.file(COMPOSE, "compose.yaml"), "--pull", "missing")
        with OPENER.open("http://127.0.0.1:8080/", timeout=30) as answer:
            self.assertEqual(answer.read(), b"sesame\n")
        self.assertIn("web: stops", (ran := self.admin.attempt("down", "compose.yaml")).stdout + ran.stderr)


if __name__ == "__main__":
    unittest.main()
