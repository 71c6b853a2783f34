#!/usr/bin/env python3
"""Services find each other by variables and templates, and follow agents and canaries."""

import json
import pathlib
import shutil
import sys
import unittest
import unittest.mock
import urllib.request

from releases import Has, Release, for_each_release
from service_case import service
from stack_case import StackCase

SERVER = f"echo $SERVICE_VERSION > index.html; exec {sys.executable} -m http.server -b 127.0.0.1 $PORT"
CHECKED = {"ports": [0], "health": {"http": "/", "interval": "200ms", "grace": "3m", "failures": 100}}
HAPROXY = """defaults
  mode http
  timeout client 30s
  timeout connect 30s
  timeout server 30s
listen web
  bind "127.0.0.1:$PORT"
{{#web}}
  server {{task}} {{address}}:{{port}}
{{/web}}
"""
FOLLOWER = "trap 'cat list' HUP; cat list; while :; do sleep 0.1; done"


class InFolder(StackCase):
    def test_templates_are_filled_again_by_a_restart_or_with_a_signal(self) -> None:
        self.cluster(agents="a")
        (self.folder / "list").write_text("{{#web}}{{task}} {{/web}}\n")
        signaled = [{"file": "list", "signal": "HUP"}]
        self.up(service(), service("restarts", FOLLOWER, templates=["list"]), service("stays", FOLLOWER, templates=signaled),
                service("listed", templates=signaled) | {"command": ["sh", "-c", FOLLOWER]})
        kept = {name: self.tasks(name) for name in ("stays", "listed")}
        for count in (2, 3):
            self.meseta("scale", f"web={count}")
            for name in ("restarts", *kept):
                self.says(name, " ".join(self.tasks()))
            if count == 2:
                self.agents["a"].stop()
                self.agents["a"].start()
                self.restart_scheduler()
        self.assertEqual({name: self.tasks(name) for name in kept}, kept)

    def test_secrets_reach_the_instance_and_no_page_or_checkpoint(self) -> None:
        self.cluster(agents="")
        (self.folder / "secrets").mkdir(mode=0o700)
        (self.folder / "secrets/eng").mkdir()
        (self.folder / "secrets/eng/key").write_text("sesame-1")
        (self.folder / "token").write_text("sesame-2")
        self.add_agent("a", "--secrets-dir", str(self.folder / "secrets"))
        self.up(service(command="echo $KEY $TOKEN; exec sleep 600", role="eng", agent_secrets={"KEY": "key"}, secrets={"TOKEN": "token"}),
                service("group", secrets={"TOKEN": "token"}, before=[{"name": "step", "command": 'test -n "$TOKEN"'}]))
        self.says("web", "sesame-1 sesame-2")
        self.assertNotIn("sesame", json.dumps([self.master.page("/state"), self.agents["a"].page("/state"), self.ps()]))
        stored = b"".join(file.read_bytes() for file in pathlib.Path(self.agents["a"].folder.name).glob("agents/0/checkpoint.db*"))
        self.assertEqual([b"TOKEN" in stored, b"sesame" in stored], [True, False])

    def test_a_new_agent_gets_an_instance(self) -> None:
        self.cluster()
        self.up(service(command="echo $SERVICE_HOST; exec sleep 600", instances="all"))
        self.says("web", "a", "b")
        self.add_agent("c")
        self.says("web", "a", "b", "c")


class InNamespace(InFolder):
    """The cases that follow are about the policy and the agent, which are the same for a folder."""

    NAMESPACE = "shop"

    def test_a_service_waits_for_one_of_another_file_and_follows_it(self) -> None:
        self.cluster()
        user = service(command="echo $MAIN_DB_HOST $MAIN_DB_PORT $MAIN_DB_PORT_ADMIN; exec sleep 600", uses=["main-db"])
        self.start("up", self.file(user))
        self.until(lambda: "uses main-db, which is not up" in self.meseta("ps", status=None))
        for version in "12":
            self.up(service("main-db", ports=[0, {"name": "admin"}], environment={"V": version}))
            first, second = self.ps("main-db")["instances"][0]["ports"]
            self.says("web", f"127.0.0.1 {first} {second}")

    def test_the_program_of_a_group_gets_the_signal(self) -> None:
        self.cluster(agents="a")
        (self.folder / "list").write_text("{{#web}}x{{/web}}\n")
        self.up(service(), service("group", FOLLOWER, templates=[{"file": "list", "signal": "HUP"}],
                                   sidecars=[{"name": "side", "command": "exec sleep 600"}]))
        kept = self.tasks("group")
        self.agents["a"].stop()
        self.agents["a"].start()
        self.meseta("scale", "web=2")
        self.says("group", "xx")
        self.assertEqual(self.tasks("group"), kept)

    @unittest.skipUnless(shutil.which("haproxy"), "needs haproxy")
    def test_haproxy_behind_a_shell_follows_an_update(self) -> None:
        self.cluster()
        (self.folder / "proxy.cfg").write_text(HAPROXY)
        self.up(service(command=SERVER, **CHECKED),
                service("proxy", f"{shutil.which('haproxy')} -W -n 100 -f proxy.cfg; exit 1", resources="cpus:0.1;mem:128",
                        templates=[{"file": "proxy.cfg", "signal": "USR2"}], **CHECKED))
        proxy = self.tasks("proxy")

        def version() -> bytes:
            try:
                with urllib.request.urlopen(f"http://127.0.0.1:{self.port('proxy')}", timeout=30) as answer:
                    return answer.read()
            except OSError:
                return b""

        self.until(lambda: version() == b"1\n")
        self.meseta("restart", "web")
        self.until(lambda: version() == b"2\n")
        self.assertEqual(self.tasks("proxy"), proxy)

    @for_each_release(having=Has.SERVICES, lacking=Has.SECRETS)
    def test_a_released_agent_gets_secrets_and_templates(self, release: Release) -> None:
        self.cluster(agents="")
        with unittest.mock.patch("cluster.MESETA", release.program):
            self.add_agent("a")
        (self.folder / "token").write_text("sesame")
        self.up(service(command="echo $TOKEN $(cat token); exec sleep 600", secrets={"TOKEN": "token"}, templates=["token"]))
        self.says("web", "sesame sesame")
        self.assertIn("needs agent version", self.up(service("listed", templates=["token"]) | {"command": ["true"]}, status=1))

    def test_large_templates(self) -> None:
        self.cluster(agents="a")
        for name, depth in (("large", 2), ("huge", 8)):
            (self.folder / name).write_text("{{#web}}" * depth + "x" * 30_000 + "{{/web}}" * depth)
        self.up(service(instances=3), service("large", "wc -c < large; exec sleep 600", templates=["large"]))
        self.says("large", "270000")
        self.up(service("huge", templates=["huge"], backoff="1m", update={"failures": 1, "healthy_for": "1m"}), status=1)
        self.assertIn("template huge: the rendered text would be too large", self.meseta("logs", "huge", "--stderr"))

    def test_a_canary_waits_for_its_promotion(self) -> None:
        self.cluster(agents="a")
        for word in ("old", "new"):
            self.up(service(command=f"echo {word}; exec sleep 600", instances=2, update={"canary": 1}))
        self.assertEqual(self.ps()["state"], "canary")
        self.says("web", "old", "old", "new")
        self.meseta("promote", "web")
        self.says("web", "new", "new")


if __name__ == "__main__":
    unittest.main()
