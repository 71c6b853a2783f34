"""Two teams on one agent, with Docker and without: what their images can do, and what they cannot reach."""

import functools
import json
import subprocess
import tarfile
import threading
import unittest
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

from docker_case import start_engine
from docker_engine import NO_BRIDGE, Engine
from manual_page import NOBODY
from images import Image, layer, shell
from joined import NO_REGISTRY, Host, Person, service

DOCKER_CAPABILITIES = 0xa80425fb
# What root in an image tries, and what it then prints.
PROBE = """id -u; cat $MESOS_SANDBOX/note; echo $PASSWORD; busybox grep -E 'CapEff|NoNewPrivs|Seccomp:' /proc/self/status
for try in 'mount -t tmpfs none /bin' 'mknod /data/disk b 8 0' 'unshare -U true' 'hostname other' dmesg 'mount -o remount,rw /proc/sys'; do
  busybox $try > /dev/null 2>&1 && echo "can $try"
done
echo /proc/[0-9]* | busybox wc -w
for folder in /data $MESOS_SANDBOX; do
  busybox cp /bin/busybox $folder/id && busybox chmod 4755 $folder/id && busybox chmod 777 $folder
done
echo done; exec sleep 600"""


class Teams(unittest.TestCase):
    engine: Engine
    admin: Host
    shop: Person
    blog: Person

    @classmethod
    def setUpClass(cls) -> None:
        cls.engine = start_engine(*NO_BRIDGE)
        cls.admin = Host(cls.addClassCleanup, "first")
        image = Image(shell(), layer(("data", None)), Env=["PATH=/bin"])
        cls.engine.load({"box": image})
        image.save(str(cls.admin.home / "box.tar"))
        (cls.admin.home / "granted").mkdir()
        (cls.admin.home / "granted/note").write_text("granted\n", encoding="utf-8")
        cls.admin.variables["DOCKER_HOST"] = f"unix://{cls.engine.socket}"
        assert "an agent with Docker" in cls.admin.start("init")
        cls.admin.stop()
        with (cls.admin.folder / "agent/agent.yaml").open("a", encoding="utf-8") as settings:
            settings.write(f"images_dir: {cls.admin.home}\ndocker_registry: '{NO_REGISTRY}'\n")
        cls.admin.start("init")
        cls.shop = cls.admin.person(cls.addClassCleanup, "shop", "--deploy", "shop")
        cls.blog = cls.admin.person(cls.addClassCleanup, "blog", "--deploy", "blog", "--roles", "blog", "--users", "www-data",
                                    "--host-paths", str(cls.admin.home / "granted"))

    def up(self, person: Person, *services: dict[str, object]) -> None:
        person.run("up", person.file({"services": services}), "--pull", "missing")
        # Else their health checks would keep Docker busy during all later cases.
        self.addCleanup(person.run, "down", ",".join(str(one["name"]) for one in services))

    def test_root_in_an_image_has_its_data_and_secrets_and_no_more_than_in_docker(self) -> None:
        self.shop.file("sesame", "password")
        self.shop.file("a note\n", "note")
        names = ("docker", "mesos")
        self.up(self.shop, *(service(name, image="box", containerizer=name, command=PROBE, data={"path": "/data", "size": "9MB"},
                                     secrets={"PASSWORD": "password"}, files=["note"], health={"command": "test -e $MESOS_SANDBOX/id",
                                                                                              "interval": "2s"}) for name in names))
        for name in names:
            with self.subTest(name):
                said = [line.split(" | ")[1].split()[-1] for line in self.shop.run("logs", name).splitlines()]
                self.assertEqual(said[:3] + said[4:6] + said[7:], ["0", "note", "sesame", "1", "2", "done"])
                self.assertEqual(int(said[3], 16) & ~DOCKER_CAPABILITIES, 0)
                self.assertLess(int(said[6]), 9)
                self.assertIn("NoNewPrivs:\t1", self.shop.run("exec", name, "--", "cat", "/proc/self/status"))
        programs = [file for file in self.admin.agent_work.glob("**/id") if file.stat().st_mode & 0o4000]
        self.assertEqual(len(programs), 4)
        for program in programs:
            ran = subprocess.run(["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "env", program],
                                 capture_output=True, text=True, check=False)
            self.assertIn("Permission denied", ran.stderr, program)

    def test_a_user_of_an_image_shares_no_file_with_the_same_user_of_the_machine(self) -> None:
        with tarfile.open(self.shop.home / "files.tar", "w") as archive:
            archive.addfile(tarfile.TarInfo("fetched"))
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0),
                                                       functools.partial(SimpleHTTPRequestHandler, directory=str(self.shop.home))))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        common = {"image": "box", "user": "nobody", "uris": [f"http://127.0.0.1:{server.server_port}/files.tar"],
                  "data": {"path": "/data", "size": "1MB"},
                  "command": "cd $MESOS_SANDBOX; cat fetched && echo > private && echo > /data/private && exec sleep 600",
                  "health": {"command": "test -e /data/private", "interval": "2s"}}
        self.up(self.shop, service("in-docker", containerizer="docker", **common), service("in-mesos", containerizer="mesos", **common),
                service("in-group", sidecars=[{"name": "side", "command": "exec sleep 600"}], **common))
        files = {file.resolve() for file in self.admin.agent_work.glob("**/private")}
        self.assertEqual(len(files), 6)
        for file in files:
            ran = subprocess.run(["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "cat", file], capture_output=True,
                                 check=False)
            self.assertIn(b"Permission denied", ran.stderr, file)
        with tarfile.open(self.shop.home / "files.tar", "w") as archive:
            device = tarfile.TarInfo("device")
            device.type, device.devmajor, device.devminor = tarfile.CHRTYPE, 1, 3
            archive.addfile(device)
        for name in ("docker", "mesos"):
            task = {"command": {"value": "true", "uris": [{"value": common["uris"][0]}]},
                    "container": {"type": name.upper(), **({"docker": {"image": "box"}} if name == "docker" else
                                                           {"mesos": {"image": {"type": "DOCKER", "docker": {"name": "box"}}}})}}
            self.assertIn("device", self.blog.refusal("execute", "--role", "blog", "--task", json.dumps(task)))

    def test_another_team_reaches_neither_logs_nor_files_nor_containers(self) -> None:
        self.up(self.shop, service("vault", image="box"))
        task, = (one for one in json.loads(self.admin.run("tasks", "--json"))["tasks"] if one["name"] == "vault")
        self.assertIn("another team", self.blog.refusal("logs", task["id"], "--framework", "shop"))
        self.assertIn("another team", self.blog.refusal("exec", task["id"], "--framework", "shop", "--", "true"))
        sandbox, = self.admin.agent_work.glob(f"**/{task['id']}/runs/latest")
        self.up(self.blog, service("own", image="box"))
        own = f"/frameworks/{json.loads(self.blog.run('ps', '--json'))['framework_id']}/executors/own.1/runs/latest"
        for path, of_shop in ((f"/frameworks/{task['framework_id']}/executors/{task['id']}/runs/latest/stdout", 200),
                              (f"{sandbox.resolve()}/stdout", 200), ("/slave/log", 404),
                              (f"{own}/../../../../../{task['framework_id']}/executors/{task['id']}/runs/latest/stdout", 404)):
            page = f"/agents/{task['slave_id']}/files/read?offset=0&path={path}"  # As the web page asks.
            self.assertEqual([team.ask(self.admin.master, page)[0] for team in (self.shop, self.blog)], [of_shop, 404], path)

    def test_a_service_needs_a_grant_for_all_that_leads_to_the_machine(self) -> None:
        granted = str(self.admin.home / "granted")
        for person, why, more in ((self.shop, "--users", {}), (self.blog, "only as www-data", {"user": "root"}),
                                  (self.blog, "only as www-data", {"sidecars": [{"name": "s", "command": "true", "user": "nobody"}]}),
                                  (self.shop, "--host-paths", {"image": "box", "volumes": [f"{granted}:/x"]}),
                                  (self.blog, "--host-paths", {"image": "box", "volumes": [f"{granted}/link:/x"]}),
                                  (self.shop, "--privileged", {"image": "box", "uris": ["/etc/shadow"]}),
                                  (self.shop, "--networks", {"image": "box", "network": "private"}),
                                  (self.shop, "may not use the role 'blog'", {"image": "box", "role": "blog"})):
            self.assertIn(why, person.refusal("up", person.file({"services": [service("x", **more)]}), "--pull", "missing"), more)
        self.assertIn("may not use the namespace 'payroll'",
                      self.shop.refusal("up", self.shop.file({"services": [service()]}), "-n", "payroll"))
        self.up(self.blog, service("mounts", image="box", volumes=[f"{granted}:/x:ro"], command="cat /x/note; exec sleep 600"),
                service("plain", data={"path": "d", "size": "1MB"}, command='id -un > "$DATA_DIR/user"; cat d/user; exec sleep 600'))
        self.assertIn("granted", self.blog.run("logs", "mounts"))
        self.assertIn("www-data", self.blog.run("logs", "plain"))
        self.up(self.blog, service("mixed", command='echo > "$MESOS_SANDBOX/ok"; exec sleep 600',
                                   before=[{"name": "s", "image": "box", "command": "true"}],
                                   health={"command": 'test -e "$MESOS_SANDBOX/ok"', "interval": "2s"}))
        self.assertIn("only an admin can choose the user", self.blog.refusal("exec", "plain", "--user", "root", "--", "id"))
        self.admin.run("up", self.admin.file({"services": [service("roots", user="root")]}), "-n", "blog")
        self.assertIn("only an admin can enter", self.blog.refusal("exec", "roots", "--", "id"))

    def test_steps_and_sidecars_share_the_data_of_a_confined_instance(self) -> None:
        self.up(self.shop, service("group", image="box", data={"path": "/data", "size": "1MB"}, command="cat /data/note; exec sleep 600",
                                   before=[{"name": "step", "command": "busybox grep NoNewPrivs /proc/self/status > /data/note"}],
                                   sidecars=[{"name": "side", "command": "exec sleep 600"}],
                                   health={"command": "true", "interval": "2s"}))
        self.assertIn("NoNewPrivs:\t1", self.shop.run("logs", "group"))

    def test_the_tasks_of_a_framework_have_the_same_limits(self) -> None:
        def task(user: str = "root", docker: dict[str, object] | None = None, **container: object) -> tuple[str, ...]:
            described = {"command": {"user": user, "value": "busybox grep NoNewPrivs /proc/self/status"},
                         **({"container": {"type": "DOCKER", "docker": {"image": "box", **docker}, **container}} if docker is not None
                            else {})}
            return "execute", "--role", "blog", "--task", json.dumps(described)

        self.assertIn("NoNewPrivs:\t1", self.blog.run(*task(docker={})))
        self.assertIn("NoNewPrivs:\t1", self.blog.run(*task("www-data")))
        self.assertIn("NoNewPrivs:\t0", self.admin.run(*task(docker={})))
        for why, arguments in (("only as www-data", task()),
                               ("docker.parameters", task(docker={"parameters": [{"key": "user", "value": "0"}]})),
                               ("docker.privileged", task(docker={"privileged": True})),
                               ("share_pid_namespace", task(docker={}, linux_info={"share_pid_namespace": True})),
                               ("--host-paths",
                                task(docker={}, volumes=[{"host_path": "/dev/kmsg", "container_path": "/x", "mode": "RO"}])),
                               ("mounting a sandbox path",
                                task(docker={}, volumes=[{"host_path": "link", "container_path": "/x", "mode": "RO"}]))):
            self.assertIn(why, self.blog.refusal(*arguments))
        executor = {"executor": {"executor_id": {"value": "e"}, "command": {"value": "true", "user": "root"}}}
        self.assertIn("only as www-data", self.blog.refusal("execute", "--role", "blog", "--task", json.dumps(executor)))
        self.assertIn("Not authorized to use role", self.blog.refusal("execute", "--role", "shop", "--command", "true"))


if __name__ == "__main__":
    unittest.main()
