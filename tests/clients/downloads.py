"""What both containerizers do alike when they pull the image of a task and fetch its files."""

import glob
import os
import pathlib
import ssl
import subprocess
import tempfile
import unittest
import unittest.mock
from typing import Any

from cluster import Daemon, closed_port, meseta, started, wait_until
from docker_tasks import Tasks
from fetching import Server, tar
from images import DockerRegistry, Image, layer, shell
from registry_front import STEPS, Front


def variables(**values: str) -> dict[str, Any]:
    return {"variables": [{"name": name, "value": value} for name, value in values.items()]}


class Downloads(unittest.TestCase):
    flags: tuple[str, ...] = ()
    registry: DockerRegistry

    @classmethod
    def setUpClass(cls) -> None:
        cls.registry = DockerRegistry()
        cls.addClassCleanup(cls.registry.close)
        Image(shell()).push(cls.registry.address, "shell")

    def container(self, image: str, forced: bool = False) -> dict[str, Any]:
        raise NotImplementedError

    def begin(self, **environment: str) -> None:
        with unittest.mock.patch.dict(os.environ, environment):
            # Without a headroom, layers and cached files stay on a computer whose disk is rather full.
            self.cluster = started(self, Daemon("local", "--resources", "cpus:8;mem:4096", "--allocation-interval", "20ms",
                                                "--gc-disk-headroom", "0", *self.flags))
        os.chmod(self.cluster.folder.name, 0o755)
        self.tasks = Tasks(self, self.cluster, checkpoint=False)

    def start(self, name: str, line: str = "true", *uris: str, image: str = "", **command: Any) -> None:
        self.tasks.start(name, {"value": "cd $MESOS_SANDBOX; " + line, "uris": [{"value": uri, "cache": True} for uri in uris], **command},
                         cpus=0.05, mem=64, container=self.container(image or self.registry.address + "/shell"))

    def output(self, name: str) -> str:
        state, message, _ = self.tasks.end(name)
        self.assertEqual(state, "TASK_FINISHED", f"{name}: {message}")
        return str(self.cluster.output(name))

    def cause(self, name: str) -> str:
        state, message, reason = self.tasks.end(name)
        self.assertEqual((state, reason), ("TASK_FAILED", "REASON_CONTAINER_LAUNCH_FAILED"), f"{name}: {message}")
        return str(message)

    def front(self, name: str) -> Front:
        """For a new image, which has its name in the file /name."""
        image = Image(shell(), layer(("name", name.encode())))
        image.push(self.registry.address, "shell", name)
        front = Front(self.registry.address, image)
        self.addCleanup(front.close)
        return front

    def test_each_step_of_a_pull_can_fail_for_a_while_or_for_good(self) -> None:
        self.begin()
        self.start("base")  # The other pulls share no download then.
        self.output("base")
        passing = {f"{step}-{how[:4]}": (step, [how]) for step in STEPS for how in ("429", "503", "hang up", "cut")}
        final = {f"{step}-final": (step, ["403"] * 99) for step in STEPS}
        fronts = {}
        for name, (step, failures) in {**passing, **final, "down": ("manifest", ["503"] * 99)}.items():
            front = fronts[name] = self.front(name)
            front.failures[step] = failures
            self.start(name, "cat /name", image=f"{front.address}/shell:{name}")
        for name, (_, failures) in passing.items():
            with self.subTest(name):
                self.assertEqual((self.output(name), failures), (name, []))
        for name, (step, _) in final.items():
            with self.subTest(name):
                self.assertRegex(self.cause(name), f"^image .*/shell:{name}: .*no {step} today")
        self.assertIn("503", self.cause("down").split("shell:down")[-1])
        self.assertEqual([fronts[name].asked.count(("GET", "manifest")) for name in ("manifest-final", "down")], [1, 4])

    def test_ten_tasks_ask_for_one_manifest(self) -> None:
        self.begin()
        front = self.front("ten")
        front.open.clear()
        for name in "0123456789":
            self.start(name, "cat /name", image=front.address + "/shell:ten")
        wait_until(lambda: self.cluster.output("9") is not None)
        front.open.set()
        self.assertEqual([self.output(name) for name in "0123456789"], ["ten"] * 10)
        self.tasks.start("forced", "cat /name", container=self.container(front.address + "/shell:ten", forced=True))
        self.assertEqual((self.output("forced"), front.asked[-1]), ("ten", ("HEAD", "manifest")))
        self.assertEqual(front.asked.count(("GET", "manifest")), 1)

    def test_an_image_for_another_architecture_gets_a_warning(self) -> None:
        self.begin()
        with unittest.mock.patch("images.ARCHITECTURE", "mips"):
            Image(shell()).push(self.registry.address, "other")
        self.start("t", "echo ran", image=self.registry.address + "/other")
        self.assertEqual(self.output("t"), "ran\n")  # Only its label is wrong.
        self.assertIn("linux/mips", self.cluster.output("t", "stderr"))

    def test_each_step_of_a_fetch_can_fail_for_a_while_or_for_good(self) -> None:
        self.begin()
        server = started(self, Server())
        url = f"http://ann:sesame@127.0.0.1:{server.server_port}"
        failures = {"503": (503, {}, b""), "Empty": (0, {}, b""), "remaining": (200, {"Content-Length": "9"}, b"cut")}
        cases = {f"{step}-{why}-{times}": (step, why, times) for step in ("moved", "file") for why in failures for times in (1, 4)}
        for name, (step, why, times) in cases.items():
            server.pages.update({f"/{name}/moved": (302, {"Location": "file"}, b""), f"/{name}/file": (200, {}, b"text")})
            server.first[f"/{name}/{step}"] = [failures[why]] * times
            self.start(name, "cat moved", f"{url}/{name}/moved")
        server.pages["/a.tar"] = (200, {}, b"no archive")
        others = {"404": f"{url}/{'long/' * 2000}a", "archive": url + "/a.tar", "SHA-256": f"{url}/a.tar#sha256={'0' * 64}",
                  "connect": f"http://127.0.0.1:{closed_port(self)}/a"}
        for why, uri in others.items():
            self.start(why, "true", uri)
        for name, (_, why, times) in cases.items():
            if times == 1:
                self.assertEqual(self.output(name), "text")
            else:
                self.assertRegex(self.cause(name), rf"^cannot fetch http://ann:\*\*\*@.*/{name}/moved: .*{why}.* \(4 attempts\)$")
            self.assertNotIn("sesame", self.cluster.output(name, "stderr"))
        for why in others:
            self.assertRegex(self.cause(why), f"^cannot fetch http://.*: .*{why}")

    def test_the_output_of_a_task_survives_an_archive(self) -> None:
        self.begin()
        server = started(self, Server())
        server.pages["/a.tar"] = (200, {}, tar(("./stdout", b"earlier"), ("./stderr", b"earlier")))
        self.start("t", "echo out; echo err >&2", f"http://127.0.0.1:{server.server_port}/a.tar")
        self.assertEqual((self.output("t"), self.cluster.output("t", "stderr")[-4:]), ("out\n", "err\n"))

    def test_tasks_of_an_image_with_a_user_have_a_cache(self) -> None:
        self.begin()
        server = started(self, Server())
        server.pages["/a"] = (200, {}, b"text")
        Image(shell(), User="web").push(self.registry.address, "web")
        for name in "12":
            self.start(name, "cat a", f"http://127.0.0.1:{server.server_port}/a", image=self.registry.address + "/web")
            self.assertEqual(self.output(name), "text")
        self.assertEqual(server.asked, ["/a"])

    def test_a_fetch_has_the_proxy_and_the_authorities_of_the_agent(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())  # Only the agent can read it.
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=test",
                        "-addext", "subjectAltName=IP:127.0.0.1",
                        "-keyout", "key", "-out", "certificate"], cwd=folder, check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder + "/certificate", folder + "/key")
        proxy, secure = started(self, Server()), started(self, Server(context))
        nowhere = f"http://127.0.0.1:{closed_port(self)}"
        proxy.pages[nowhere + "/a"] = secure.pages["/b"] = (200, {}, b"text\n")
        self.begin(http_proxy=f"http://ann:sesame@127.0.0.1:{proxy.server_port}", SSL_CERT_FILE=os.path.relpath(folder + "/certificate"),
                   **dict.fromkeys(("no_proxy", "NO_PROXY", "https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"), ""))
        self.start("t", "cat a b; stat -c %u a; echo $http_proxy$SSL_CERT_FILE",
                   nowhere + "/a", f"https://127.0.0.1:{secure.server_port}/b",
                   user="nobody", environment=variables(https_proxy=nowhere, no_proxy="*", LD_PRELOAD="/none.so"))
        self.assertEqual(self.output("t"), "text\ntext\n65534\n\n")
        self.assertNotIn("none.so", self.cluster.output("t", "stderr"))
        self.assertEqual(proxy.headers[0]["Proxy-Authorization"], "Basic YW5uOnNlc2FtZQ==")
        self.start("curious", "true", "/proc/self/environ", user="nobody")
        self.assertEqual(self.cause("curious"), "cannot fetch /proc/self/environ: Permission denied")

    def test_a_fetch_has_the_proxy_of_its_task_if_the_agent_has_none(self) -> None:
        proxy, page = started(self, Server()), f"http://127.0.0.1:{closed_port(self)}/a"
        proxy.pages[page] = (200, {}, b"text\n")
        with unittest.mock.patch.dict(os.environ, {name: value for name, value in os.environ.items() if "proxy" not in name.lower()},
                                      clear=True):
            self.begin()
        self.start("t", "cat a", page, environment=variables(http_proxy=f"http://127.0.0.1:{proxy.server_port}"))
        self.assertEqual(self.output("t"), "text\n")

    def test_no_program_of_the_agent_starts_with_the_variables_of_a_task(self) -> None:
        self.begin()
        check = {"value": "echo $A $B > $MESOS_SANDBOX/checked; exec sleep 600", "environment": variables(B="2", LD_PRELOAD="/none.so")}
        self.tasks.start("t", {"value": "exec sleep 600", "environment": variables(A="1", LD_PRELOAD="/none.so")},
                         container=self.container(self.registry.address + "/shell"), kill_policy={"grace_period": {"nanoseconds": 1}},
                         health_check={"type": "COMMAND", "command": check, "delay_seconds": 0, "timeout_seconds": 600})
        self.tasks.running("t")
        wait_until(lambda: self.cluster.output("t", "checked") == "1 2\n")
        children = [pid for path in glob.glob(f"/proc/{self.cluster.process.pid}/task/*/children")
                    for pid in pathlib.Path(path).read_text().split()]
        self.assertEqual(len(children), 2)
        for pid in children:
            self.assertNotIn(b"LD_PRELOAD=/none.so", pathlib.Path(f"/proc/{pid}/environ").read_bytes().split(b"\0"))
        ran = meseta("exec", "--master", f"127.0.0.1:{self.cluster.port}", "t", "--", "sh", "-c", "echo $A $LD_PRELOAD")
        self.assertEqual(ran.stdout, "1 /none.so\n", ran.stderr)
