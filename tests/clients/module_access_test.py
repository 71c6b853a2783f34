#!/usr/bin/env python3
"""Tests authorizers and authenticators of modules, and the module meseta_jwt."""

import base64
import hashlib
import hmac
import json
import os
import subprocess
import sys
import time
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, meseta, started
from framework import scalar
from master_client import Json, MasterClient, credentials, offer_to, subscribed, with_task
from module_case import BUILD, ModuleCase, loading

SCENARIO = """name: two
duration: 2m
cluster: [{name: agent, count: 4, resources: "cpus:4;mem:4096"}]
frameworks:
  - {name: a, principal: ann, batch: {tasks: 40, task: {resources: "cpus:1;mem:64"}, duration: 5s}}
  - {name: b, principal: bob, batch: {tasks: 30, task: {resources: "cpus:1;mem:64"}, duration: 5s}}
"""
SECRET = "0123456789abcdef0123456789abcdef"


def rules(action: str, **parameters: str) -> tuple[str, ...]:
    return (*loading(rules={"action": action, **parameters}), "--authorizer", "rules")


class Authorizers(ModuleCase):
    def test_one_decides_in_a_run_a_check_and_a_replay(self) -> None:
        scenario, history, flags = self.write("two.yaml", SCENARIO), str(self.folder / "history"), rules("run_tasks", deny="bob")
        summary = json.loads(meseta("run", scenario, "--json", "--history", history, *flags).stdout)
        self.assertEqual((summary["tasks"]["finished"], summary["tasks"]["error"]), (40, 30))
        self.assertIn(summary["digest"], meseta("replay", history, *flags).stdout)
        self.assertNotEqual(meseta("replay", history).returncode, 0)
        checked = meseta("check", scenario, "--seeds", "1..5", "--out", str(self.folder), *flags)
        self.assertEqual(checked.returncode, 0, checked.stdout + checked.stderr)

    def test_check_finds_one_that_is_not_deterministic_or_fails(self) -> None:
        scenario = self.write("two.yaml", SCENARIO)
        for does in ("read a clock", "throw"):
            ran = meseta("check", scenario, "--seeds", "1..3", "--faults", "none", "--fail-fast", "--out", str(self.folder),
                         *rules("run_tasks", does=does))
            self.assertEqual(ran.returncode, 3, ran.stdout)
            self.assertIn("--authorizer rules", ran.stdout)
        self.assertIn("module 'rules' failed: permits() threw an exception: out of order", ran.stdout)

    def test_the_same_one_decides_in_a_master(self) -> None:
        cluster = self.logging(*rules("run_tasks", deny="bob"))
        with_task(self, cluster, principal="ann")
        framework = subscribed(self, cluster, principal="bob")
        framework.launch(offer_to(framework), "job", "true")
        self.assertEqual(framework.state_of("job", "TASK_ERROR")["reason"], "REASON_TASK_UNAUTHORIZED")

    def test_with_one_not_every_client_can_launch_containers(self) -> None:
        call = {"type": "LAUNCH_CONTAINER", "launch_container": {
            "container_id": {"value": "own"}, "command": {"value": "true"}, "resources": [scalar("cpus", 1), scalar("mem", 32)]}}
        for flags, status in (((), 200), (rules("register_frameworks"), 403)):
            self.assertEqual(MasterClient(self.logging(*flags)).send("POST", "/slave(1)/api/v1", call).status, status)

    def test_it_filters_pages_for_each_reader(self) -> None:
        cluster = self.logging(*rules("view_tasks", deny="bob"), *credentials("ann", "bob"))
        with_task(self, cluster)
        self.assertEqual([len(MasterClient(cluster, name).page("/tasks")["tasks"]) for name in ("ann", "bob", "ann")], [1, 0, 1])

    def test_an_agent_asks_it_and_logs_its_failure_once(self) -> None:
        agent = self.logging("--master", "127.0.0.1:" + str(started(self, Daemon("master")).port),
                             *rules("view_flags", does="throw"), kind="agent")
        self.assertEqual([MasterClient(agent).send("GET", "/flags").status for _ in range(3)], [403] * 3)
        self.assertEqual(self.log().count('error module_failed module=rules why="permits() threw an exception'), 1)

    def test_a_daemon_does_not_start_without_the_one_that_is_named(self) -> None:
        self.refused_start("--authorizer: unknown module 'org_Rules'", "--authorizers", "org_Rules")
        self.refused_start("module 'rules' crashed in create()", *rules("", does="crash"))
        ran = meseta("master", "--work-dir", str(self.folder), MESOS_AUTHORIZERS="org_Rules")
        self.assertEqual(ran.returncode, 2)
        self.assertIn("MESOS_AUTHORIZERS: --authorizer: unknown module 'org_Rules'", ran.stderr)


class Authenticators(ModuleCase):
    def test_one_is_asked_after_the_credentials(self) -> None:
        cluster = self.logging(*loading(header={}), "--http-authenticators", "basic,header", *credentials("ops"),
                               "--authenticate-http-readonly", "--acls",
                               json.dumps({"view_flags": [{"principals": {"values": ["bob"]}, "flags": {"type": "NONE"}}]}))
        nobody = MasterClient(cluster)
        self.assertEqual([nobody.send("GET", "/flags", **({"X_User": user} if user else {})).status
                          for user in ("ann", "bob", "")], [200, 403, 401])
        self.assertEqual(MasterClient(cluster, "ops").send("GET", "/flags", X_User="locked").status, 200)
        self.assertEqual(nobody.send("GET", "/flags", X_User="locked")[:2],
                         (401, b"The credentials are invalid: the account is locked\n"))

    def test_one_that_fails_lets_nobody_in_and_health_is_still_answered(self) -> None:
        client = MasterClient(self.logging(*loading(header={"does": "throw"}), "--http-authenticators", "header"))
        self.assertEqual([client.send("GET", path, X_User="ann").status for path in ("/state", "/health")], [401, 200])
        self.assertIn("module_failed module=header", self.log())


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def unsigned(algorithm: str, header: Json = None, **claims: Json) -> str:
    """It is for `ann` and valid for ten minutes, unless `claims` say otherwise. None leaves a claim out."""
    claims = {name: value for name, value in {"sub": "ann", "exp": time.time() + 600, **claims}.items() if value is not None}
    return ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": algorithm, "typ": "JWT", **(header or {})}, claims))


def token(secret: str = SECRET, **claims: Json) -> str:
    text = unsigned("HS256", **claims)
    return f"{text}.{encoded(hmac.digest(secret.encode(), text.encode(), hashlib.sha256))}"


@unittest.skipUnless((BUILD / "modules/libmeseta_jwt.so").exists() or "CI" in os.environ, "built without meseta_jwt")
class Tokens(ModuleCase):
    def flags(self, key: str = SECRET + "\r\n", **parameters: str) -> tuple[str, ...]:
        return (*loading("meseta_jwt", meseta_jwt={"key_file": self.write("key", key), **parameters}),
                "--http-authenticators", "meseta_jwt", "--authenticate-http-readonly")

    def why_not(self, cluster: Daemon, given: str) -> str:
        answer = MasterClient(cluster).send("GET", "/flags", Authorization="Bearer " + given)
        self.assertIn(answer.status, (200, 401))
        return "" if answer.status == 200 else answer.body.decode().strip().removeprefix("The credentials are invalid: the token ")

    def test_the_claims_are_checked(self) -> None:
        cluster = self.logging(*self.flags(issuer="login", audience="meseta", leeway_seconds="100"), kind="master")
        now = int(time.time())
        for claims, expected in (
                ({}, ""), ({"aud": ["other", "meseta"], "exp": now - 30, "nbf": now + 90}, ""),
                ({"exp": now - 100}, "has expired"), ({"exp": None}, "has no expiry time; expected the claim exp"),
                ({"exp": "never"}, "has no expiry time; expected the claim exp"), ({"nbf": now + 500}, "is not valid yet"),
                ({"iss": "other"}, "is from another issuer"), ({"iss": None}, "is from another issuer"),
                ({"aud": ["other"]}, "is for another audience"), ({"aud": None}, "is for another audience"),
                ({"sub": 7}, "has no principal; expected the claim sub")):
            self.assertEqual(self.why_not(cluster, token(**{"iss": "login", "aud": "meseta", **claims})), expected, claims)

    def test_the_signature_is_checked(self) -> None:
        cluster = self.logging(*self.flags(), kind="master")
        for wrong in (token("x" * 32), unsigned("none") + ".", token()[:-4], "ey.!.!", token(header={"typ": "at+jwt"})):
            self.assertEqual(self.why_not(cluster, wrong), "is not validly signed with HS256, or its typ is not JWT", wrong)
        self.assertEqual(self.why_not(cluster, token(header={"crit": ["x"], "x": 1})), "needs extensions that are not supported: crit")
        self.assertEqual(self.why_not(cluster, token(aud="another service")), "is for another audience")

    def test_a_public_key_verifies_and_is_no_secret(self) -> None:
        def openssl(*arguments: str, given: bytes = b"") -> bytes:
            return subprocess.run(["openssl", *arguments], input=given, capture_output=True, check=True).stdout

        private = self.write("private", openssl("genpkey", "-algorithm", "RSA").decode())
        public = openssl("pkey", "-pubout", "-in", private).decode()
        cluster = self.logging(*self.flags(public, algorithm="RS256", principal_claim="email"), kind="master")
        text = unsigned("RS256", email="ann@example.org")
        signature = openssl("dgst", "-sha256", "-sign", private, given=text.encode())
        self.assertEqual(self.why_not(cluster, f"{text}.{encoded(signature)}"), "")
        self.assertEqual(self.why_not(cluster, token(public.rstrip(), email="ann@example.org")),
                         "is not validly signed with RS256, or its typ is not JWT")
        self.refused_start("it contains a PEM key, but HS256 needs a secret", *self.flags(public))

    def test_frameworks_agents_and_commands_send_it_as_their_secret(self) -> None:
        master = self.logging(*self.flags(), "--authenticate-frameworks", "--authenticate-agents", kind="master")
        address, credential = f"127.0.0.1:{master.port}", json.dumps({"principal": "ann", "secret": token()})
        self.logging("--master", address, "--credential", credential, kind="agent")
        self.assertEqual(meseta("execute", "--master", address, "--credential", credential, "--command", "exit 7").returncode, 7)
        self.assertIn(b"the token is for another principal", MasterClient(master, "bob", token()).send("GET", "/flags").body)
        self.assertEqual(MasterClient(master, "ann", "password").send("GET", "/flags").status, 401)

    def test_executors_keep_their_own_tokens(self) -> None:
        framework = subscribed(self, self.logging(*self.flags(), "--authenticate-http-executors"))
        offer = offer_to(framework)
        executor = {"executor_id": {"value": "own"},
                    "command": {"value": f"{sys.executable} {Path(__file__).resolve().with_name('executor.py')}"}}
        task = {"name": "job", "task_id": {"value": "job"}, "agent_id": offer["agent_id"], "executor": executor,
                "resources": [scalar("cpus", 1)]}
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]],
                                         "operations": [{"type": "LAUNCH", "launch": {"task_infos": [task]}}]})
        self.assertEqual(framework.state_of("job", "TASK_RUNNING", "TASK_FAILED")["state"], "TASK_RUNNING")

    def test_parameters_have_bounds(self) -> None:
        for flags in (self.flags(leeway_seconds="3600")[:2], self.flags("x" * 16384)[:2]):
            self.assertEqual(meseta("module", *flags).returncode, 0)
        self.refused_start("leeway_seconds is '3601'; expected 0 to 3600", *self.flags(leeway_seconds="3601"))
        self.refused_start("expected at most 16384 bytes", *self.flags("x" * 16385))
        self.refused_start("needs a secret of at least 32 bytes", *self.flags(SECRET[1:]))
        self.refused_start("RS256 needs a public key in PEM", *self.flags(algorithm="RS256"))
        self.refused_start("algorithm is 'none'", *self.flags(algorithm="none"))
        self.refused_start("unknown parameter 'isuer'", *self.flags(isuer="login"))
        self.refused_start("key_file: /no/key: No such file", *self.flags(key_file="/no/key"))


if __name__ == "__main__":
    unittest.main()
