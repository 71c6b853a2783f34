"""Each route of the table, with each flag that requires a credential, and with --teams. accounts_test.py tries them with accounts."""

import contextlib
import http.client
import itertools
import json
import re
import unittest
from pathlib import Path

from cluster import Daemon, started
from framework import basic
from route_table import routes_in

SECURITY = Path("docs/reference/security.md").read_text(encoding="utf-8")
# The needs that each flag guards.
GUARDS = {flag: set(re.findall(r"`(\w+)`", needs))
          for flag, needs in re.findall(r"^\| `(--auth.*?)` \|.*\|(.*)\|$", SECURITY, re.MULTILINE)}
CREDENTIALS = json.dumps({"credentials": [{"principal": name, "secret": "secret"} for name in ("ops", "ann")]})
HTTP = ("--authenticate-http-readonly", "--authenticate-http-readwrite")
# The body and the needs of some calls. An agent does not know the last one.
CALLS: list[tuple[dict[str, object], str]] = [
    ({"type": "GET_HEALTH"}, "nothing"), ({"type": "GET_STATE"}, "read"),
    ({"type": "SET_LOGGING_LEVEL", "set_logging_level": {"level": 0, "duration": {"nanoseconds": 1}}}, "change log"),
    ({"type": "TEARDOWN", "teardown": {"framework_id": {"value": "none"}}}, "change")]
ANONYMOUS = {"none": "", "wrong": basic("ops", "guess")}


def requests_to(heading: str) -> list[tuple[str, str, str, str]]:
    """Returns a method, a path, a body and its need for each way to use each route."""
    requests = []
    for path, (needs, _) in routes_in(heading).items():
        path = path.replace("*", "x")
        if needs == ["call"] and path == "/api/v1":
            requests += [("POST", path, json.dumps(call), need) for call, need in (CALLS if heading == "Masters" else CALLS[:-1])]
        elif needs == ["log"]:
            requests.append(("GET", f"{path}?level=0&duration=1secs", "", "log"))
        elif needs not in (["call"], ["own"]):
            requests += [("GET", path, "", needs[0]), ("POST", path, "{}", needs[-1])]
    return requests


def status_of(daemon: Daemon, method: str, path: str, body: str, authorization: str) -> int:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", daemon.port, timeout=30)) as connection:
        login = {"Authorization": authorization} if authorization else {}
        connection.request(method, path, body, {"Content-Type": "application/json", **login})
        return connection.getresponse().status


class Routes(unittest.TestCase):
    def check(self, daemon: Daemon, heading: str, guarded: set[str]) -> None:
        for (method, path, body, need), (kind, header) in itertools.product(requests_to(heading), ANONYMOUS.items()):
            status = status_of(daemon, method, path, body, header)
            is_refused = guarded & set(need.split()) or (kind == "wrong" and path.startswith("/services"))
            # A request that is refused for its form has had no effect either.
            self.assertTrue(status in (401, 405) if is_refused else status != 401, f"{method} {path} {body} with {kind}: {status}")
            self.assertNotEqual(status_of(daemon, method, path, body, basic("ops", "secret")), 401, f"{method} {path}")

    def test_each_flag_of_a_master_guards_all_routes_with_its_needs(self) -> None:
        for flag in ("--authenticate-frameworks", "--authenticate-agents", *HTTP):
            with self.subTest(flag):
                self.check(started(self, Daemon("master", "--credentials", CREDENTIALS, flag)), "Masters", GUARDS[flag])

    def test_each_flag_of_an_agent_guards_all_routes_with_its_needs(self) -> None:
        master = started(self, Daemon("master"))
        for flag in HTTP:
            with self.subTest(flag):
                agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--http-credentials", CREDENTIALS, flag))
                self.check(agent, "Agents", GUARDS[flag])

    def test_a_team_of_the_flag_passes_only_where_a_team_may(self) -> None:
        master = started(self, Daemon("master", "--credentials", CREDENTIALS, "--teams", '{"ann": {"namespaces": ["shop"]}}', *HTTP,
                                      "--authenticate-frameworks", "--authenticate-agents"))
        self.check(master, "Masters", set().union(*GUARDS.values()))
        for path, (needs, roles) in routes_in("Masters").items():
            if needs != ["own"]:
                status = status_of(master, "GET", path.replace("*", "shop"), "", basic("ann", "secret"))
                self.assertEqual(status == 403, not roles & {"team", "anyone"}, f"{path}: {status}")


if __name__ == "__main__":
    unittest.main()
