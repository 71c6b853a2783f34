"""Tests the commands of services in both forms, and how they choose between these."""

import http.client
import http.server
import itertools
import json
import re
import shutil
import signal
import subprocess
import threading
import unittest
from collections.abc import Callable

from cluster import closed_port
from namespace_case import NamespaceCase, credentials
from service_case import service
from side_by_side import side_by_side
from sizes import sized


def proxy_to(test: unittest.TestCase, port: int, passes: Callable[[str, bytes], bool]) -> str:
    """Returns the address of a proxy. It calls `passes` with the path and the body of each request that the master has answered.

    The client gets the answer when `passes` returns true. Otherwise the proxy drops the connection.
    """
    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            master = http.client.HTTPConnection("127.0.0.1", port)
            master.request(self.command, self.path, body, {"Content-Type": "application/json"})
            answer = master.getresponse()
            text = answer.read()
            master.close()
            if not passes(self.path, body):
                return
            self.send_response_only(answer.status)
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        def do_POST(self) -> None:
            self.do_GET()

    server = test.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Proxy))
    threading.Thread(target=server.serve_forever).start()
    test.addCleanup(server.shutdown)
    return f"127.0.0.1:{server.server_port}"


class InAFolder(NamespaceCase):
    def setUp(self) -> None:
        super().setUp()
        self.local()
        self.choose_form()

    def choose_form(self) -> None:
        del self.variables["MESETA_NAMESPACE"]
        self.scheduler()

    def test_a_canary_is_promoted_and_an_earlier_version_returns(self) -> None:
        def up(word: str) -> str:
            return self.up(service(command=f"echo {word}; exec sleep 600", instances=2, update={"canary": 1}),
                           service("front", environment={"A": word}, depends_on=["web"]))

        up("one")
        for word in ("two", "three"):
            self.assertIn("continue with `meseta promote web", up(word))
            self.assertIn("web: ready", self.meseta("promote", "web"))
        self.assertRegex(self.meseta("history", "web"), r"\n1 +good .*\n2 +good .* command.*\n3\* +good +20")
        self.assertIn("has no version 9", self.meseta("rollback", "web", "--to", "9", status=2))
        self.assertIn("--to", self.meseta("rollback", "web", "--to", "0", status=2))
        self.meseta("rollback", "web", "--to", "1")
        self.assertEqual(self.output(lines=2), ["one", "one"])

    def test_a_change_that_is_overtaken_is_not_complete(self) -> None:
        def overtake(*other: str) -> None:
            before = self.log().count("updates to version")
            waits = self.start("up", self.file(service(resources=f"mem:{9000 + before}")))
            self.until(lambda: self.log().count("updates to version") > before)
            self.meseta(*other)
            self.assertEqual(waits.wait(90), 1)

        self.up(service())
        for other, how in (("rollback web", "is now at version 1"), ("scale web=0", "was scaled to 0"), ("down web", "was taken down")):
            overtake(*other.split())
            self.assertIn(f"superseded this one: web {how}", self.log())

    def test_a_dry_run_changes_nothing(self) -> None:
        self.assertIn("web: starts with version 1", self.meseta("up", self.file(service()), "--dry-run"))
        self.assertEqual(json.loads(self.meseta("ps", "--json"))["services"], [])
        self.up(service())
        told = self.meseta("up", self.file(service(instances=3, environment={"A": "hidden"})), "--dry-run")
        self.assertIn("web: updates to version 2; changes environment, instances (1 -> 3)", told)
        self.assertNotIn("hidden", told)
        self.assertIn("web: unchanged", self.up(service()))

    def test_down_with_a_file_removes_only_its_services(self) -> None:
        self.up(service(), service("other"))
        file = self.file(service(secrets={"KEY": "missing"}), service("never"))
        self.assertIn("web: stops", self.meseta("down", file))
        self.assertIn("found no services from", self.meseta("down", file))
        self.assertEqual([one["name"] for one in json.loads(self.meseta("ps", "--json"))["services"]], ["other"])

    def test_data_are_deleted_only_when_that_is_confirmed(self) -> None:
        self.up(service("db", instances=2, role="shop", data={"path": "data", "size": "10MB"}))
        self.assertRegex(self.meseta("ps"), r"\ndb +1 +used +10MB")
        self.assertIn("db: down", self.meseta("down"))
        for verb in ("delete", "forget"):
            self.assertIn("--yes", self.meseta("data", verb, "db", status=2))
        self.meseta("data", "delete", "db", "--index", "1", "--yes")
        self.assertEqual(re.findall(r"\ndb +(\d) +kept", self.meseta("data", "list", "db")), ["0"])
        self.meseta("data", "forget", "db", "--yes")
        self.assertNotIn("kept", self.meseta("data", "list"))

    def test_exec_and_why_take_a_service(self) -> None:
        self.up(service())
        self.assertEqual(self.meseta("exec", "web", "--", "printenv", "SERVICE_NAME"), "web\n")
        self.assertRegex(self.meseta("why", "web"), "web: ready.*\nTask 'web.1' ")
        self.meseta("why", "other", status=2)
        self.up(service("big", resources="mem:9999"), wait="0s")
        self.until(lambda: re.match(r"big: starting.*no room.*mem.*\n.+\n", self.meseta("why", "big")))
        self.assertLess({"sentence", "service"}, set(json.loads(self.meseta("why", "big", "--json"))))
        self.assertIn("no instance of 'big' is running", self.meseta("exec", "big", "--", "true", status=2))

    def test_logs_and_exec_reach_sidecars_and_steps(self) -> None:
        self.up(service(command="echo main; exec sleep 600", before=[{"name": "first", "command": "echo step"}],
                        sidecars=[{"name": "ship", "command": "echo side; exec sleep 600", "environment": {"WHO": "ship"}}]))
        self.assertEqual(sorted(self.output(lines=3)), ["main", "side", "step"])
        self.assertEqual(self.meseta("logs", "web.ship"), "web.1.ship | side\n")
        self.assertEqual(self.meseta("logs", "web.1.first"), "step\n")
        self.assertEqual(self.meseta("exec", "web.ship", "--", "printenv", "WHO"), "ship\n")

    def test_followed_logs_have_the_last_line(self) -> None:
        """The master reports the end of the task at the teardown. The task writes its last line two such reports later."""
        command = f"trap 'until test -e {self.folder}/go; do sleep 0.1; done; printf bye; exit' TERM; echo hello; sleep 600 & wait"
        self.up(service(command=command, stop_grace="5m"))
        is_held, has_written = threading.Event(), threading.Event()
        listings = itertools.count(1)

        def passes(path: str, _body: bytes) -> bool:
            # The master may have answered the first of these four requests before the teardown.
            if path.startswith("/tasks") and self.cluster.page("/frameworks")["completed_frameworks"] and next(listings) == 4:
                is_held.set()
                has_written.wait()
            return True

        self.start("logs", "-f", "web", "--master", proxy_to(self, self.cluster.port, passes), "--request-timeout", "5m")
        self.addCleanup(has_written.set)
        self.addCleanup((self.folder / "go").touch)
        self.until(lambda: "web.1 | hello" in self.log())
        self.meseta("teardown", self.variables.get("MESETA_NAMESPACE", "services"))
        self.until(is_held.is_set)
        (self.folder / "go").touch()
        self.until(lambda: "bye" in self.cluster.output("web.1"))
        has_written.set()
        self.until(lambda: "web.1 | bye" in self.log())


class InANamespace(InAFolder):
    """The cases that follow are about parts of the commands that are the same for a folder."""

    def choose_form(self) -> None:
        """It is that of NamespaceCase."""

    def test_up_does_not_judge_the_runs_of_a_schedule(self) -> None:
        def up(command: str, schedule: str = "0 0 29 2 *") -> None:
            self.up(jobs=[{"name": "first", "command": command, "schedule": schedule},
                          {"name": "next", "command": "exec sleep 600", "depends_on": ["first"]}], wait="60s")

        up("false")
        self.meseta("restart", "first", status=1)
        up("true", "1 0 29 2 *")
        self.meseta("restart", "first")
        self.until(lambda: self.ps("next")["state"] == "running")
        up("true")

    def test_a_failed_job_runs_once_without_its_schedule(self) -> None:
        job = {"name": "j", "command": f"test -e {self.folder}/go"}
        self.up(jobs=[{**job, "schedule": "0 0 29 2 *"}])
        self.meseta("restart", "j", status=1)
        (self.folder / "go").touch()
        self.assertIn("j: finished", self.up(jobs=[job]))

    def test_up_says_that_a_service_has_no_program(self) -> None:
        idle = {"name": "web", "sidecars": [{"name": "ship", "command": "exec sleep 600"}]}
        self.assertIn("only its sidecars run", self.up(idle, wait="0s"))

    def test_logs_can_begin_near_their_end(self) -> None:
        self.up(service(command="seq 20000; exec sleep 600"))
        self.output(lines=20000)
        self.assertEqual(self.meseta("logs", "web", "--tail", "2"), "web.1 | 19999\nweb.1 | 20000\n")
        for lines in (0, 1, 15000, 30000):
            self.assertEqual(self.meseta("logs", "web.1", "--tail", str(lines)).count("\n"), min(lines, 20000))

    def test_ps_prints_all_that_the_master_tells(self) -> None:
        """Other tests take the master's page for the output of `ps --json`."""
        db = service("db", role="shop", data={"path": "data", "size": "10MB"}, ports=[80, {"name": "dns", "protocol": "udp"}],
                     sidecars=[{"name": "ship", "command": "exec sleep 600"}])
        self.up(db, jobs=[{"name": "j", "command": "false", "schedule": "0 0 29 2 *"}])
        self.meseta("restart", "j", status=1)
        for name, key in (("db", "volumes"), ("j", "runs")):
            told = self.cluster.page(f"/services/shop/{name}")["services"]
            self.assertTrue(told[0][key])
            self.assertEqual(json.loads(self.meseta("ps", name, "--json"))["services"], told)


class ManyJobs(NamespaceCase):
    def setUp(self) -> None:
        """In a folder, as there the scheduler prints too."""
        super().setUp()
        self.local()
        del self.variables["MESETA_NAMESPACE"]
        self.scheduler()

    def test_many_jobs_print_few_lines(self) -> None:
        job = {"command": "true", "resources": "cpus:0.5;mem:32"}
        many = sized(50, 200)
        told = self.up(jobs=[{"name": f"j{number}", **job} for number in range(many)])
        self.assertIn(f"j0 and {many - 1} more: runs once", told)
        self.assertIn(f"{many} finished", told)
        told += self.up(jobs=[{"name": "render", "instances": many, **job}])
        self.assertLess(told.count("\n"), 50, told)
        self.assertLess(self.log().count("\n"), many + 20)
        self.assertRegex(self.meseta("ps", "render"), rf"\nRUN .*\n1 +1 +20.* {many}/{many}")


class Choice(NamespaceCase):
    def test_contradictions_are_refused_by_name(self) -> None:
        self.masters = f"127.0.0.1:{closed_port(self)}"
        self.assertIn("`namespace: other`, but MESETA_NAMESPACE is shop", self.up(service(), namespace="other", status=2))
        file = self.file(service())
        for line, why in ((f"up {file} -d", "--detach is for"), ("up --standby", "--standby is for"), ("up", "needs a file"),
                          ("ps --state-dir x", "--state-dir is for"), ("down --framework x", "--framework is for"),
                          ("ps -n ../x", "--namespace: "), ("logs web -n a --framework b", "not both"), ("stop", "`meseta down`"),
                          ("scale web=1", "no answer from the master")):
            self.assertIn(why, self.meseta(*line.split(), status=2))
        self.variables["MESETA_NAMESPACE"] = ""
        for line in ("down", "data import db", "data move db"):
            self.assertIn("MESETA_NAMESPACE is empty", self.meseta(*line.split(), status=2))
        self.assertIn("--credential does not apply to a state folder", self.meseta("ps", "--state-dir", "x", "--credential", "x", status=2))
        self.assertIn("Not simulated: ", self.meseta("up", file, "--dry-run", status=4))
        self.assertFalse((self.folder / "home").exists())

    def test_a_second_folder_is_refused_and_the_first_up_is_the_scheduler(self) -> None:
        self.local()
        del self.variables["MESETA_NAMESPACE"]
        first = self.start("up", self.file(service()), "--wait", "0s")
        self.addCleanup(self.meseta, "down", "--state-dir", str(self.folder / "home/meseta/services"))
        self.until(lambda: "ready" in self.meseta("ps", status=None))
        self.assertIsNone(first.poll())
        self.assertIn("so it does not exit after --wait", self.log())
        self.assertRegex(self.meseta("ps", "--master", self.masters), r"\(folder\) +web +ready")
        self.variables["XDG_STATE_HOME"] = str(self.folder / "other")
        self.assertIn(f"`meseta ps --master {self.masters}`", self.meseta("ps", status=2))
        self.assertIn("another scheduler runs 'services'", self.up(service(), status=2))
        self.assertIn("another scheduler runs 'services'", self.meseta("ps", "--master", self.masters))
        self.assertEqual(len(self.cluster.page("/state")["frameworks"]), 1)

    def test_broken_settings_matter_only_for_a_connection(self) -> None:
        self.local()
        del self.variables["MESETA_NAMESPACE"]
        self.scheduler()
        self.up(service())
        self.variables["MESETA_CONFIG"] = str(self.folder / "missing")
        for line in ("ps", "scale web=2", "restart web", "down web"):
            self.assertIn("--config: ", self.meseta(*line.split(), "-n", "shop", status=2))
            self.meseta(*line.split())

    def test_a_master_without_namespaces_leaves_the_folder(self) -> None:
        class NotFound(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.send_response_only(404)
                self.send_header("Content-Type", content_type)
                self.send_header("Content-Length", "0")
                self.end_headers()

        content_type = "text/plain"
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), NotFound))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.masters = f"127.0.0.1:{server.server_port}"
        self.assertIn("does not support namespaces", self.meseta("ps", status=2))
        content_type = "text/html"
        self.assertIn("an HTML page, which a master never does", self.meseta("ps", status=2))
        content_type = "text/plain"
        del self.variables["MESETA_NAMESPACE"]
        self.start("up", self.file(service()))
        self.until(lambda: re.search(r"\(folder\) +web", self.meseta("ps", "--master", self.masters, status=None)))

    def test_the_error_page_of_a_web_server_is_not_printed_as_the_message(self) -> None:
        class ErrorPage(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.send_error(404)

        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), ErrorPage))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.assertIn("an HTML page", self.meseta("agents", "--master", f"127.0.0.1:{server.server_port}", status=2))

    def test_a_master_and_a_name_find_the_only_namespace(self) -> None:
        self.local()
        del self.variables["MESETA_NAMESPACE"]
        self.addCleanup(self.take_down, "blog")
        self.up(service(), service("db"), namespace="shop")
        self.up(service(), namespace="blog")
        master = ("--master", self.masters)
        self.assertRegex(self.meseta("ps", *master), r"\nblog +web .*\nshop +db .*\nshop +web ")
        self.assertIn("has several namespaces with 'web'", self.meseta("scale", "web=2", status=2))
        self.assertIn("2/2 healthy", self.meseta("scale", "db=2", *master))
        self.assertIn("db: ready", self.meseta("why", "db"))
        for command in ("down", "logs"):
            self.assertIn("add --namespace blog or", self.meseta(command, "web", *master, status=2))
        self.assertIn("needs --namespace", self.meseta("down", "--yes", *master, status=2))
        self.assertIn("reach it with --namespace shop", self.meseta("up", self.file(service()), "--framework", "shop", status=2))

    def test_a_folder_that_was_handed_over_keeps_its_cluster(self) -> None:
        self.local()
        self.up(service())
        folder = self.folder / "home/meseta/services"
        folder.mkdir(parents=True, mode=0o700)
        (folder / "namespace").write_text(f"shop\n{self.masters}\n")
        del self.variables["MESETA_NAMESPACE"]
        self.assertIn("web: unchanged", self.meseta("up", "-d", self.file(service())))
        self.assertIn("needs no scheduler", self.meseta("up", "--standby"))
        self.variables["MESETA_MASTER"] = f"127.0.0.1:{closed_port(self)}"
        self.addCleanup(self.variables.pop, "MESETA_MASTER")
        self.assertIn("2/2 healthy", self.meseta("scale", "web=2"))
        self.assertIn("but MESETA_MASTER is", self.up(service(), status=2))


class Connection(NamespaceCase):
    def lose_first_answer(self, meanwhile: Callable[[], object]) -> str:
        """The address of a proxy, which drops the connection when the master has made the first change."""
        pending = [meanwhile]

        def passes(_path: str, body: bytes) -> bool:
            if b"request_id" in body and pending:
                pending.pop()()
                return False
            return True

        return proxy_to(self, self.cluster.port, passes)

    def test_a_change_whose_answer_is_lost_is_made_once(self) -> None:
        self.local()
        self.up(service())
        self.assertIn("ready, version 2", self.meseta("restart", "web", "--master", self.lose_first_answer(lambda: None)))

    def test_a_change_can_be_overtaken_before_its_answer_arrives(self) -> None:
        self.local()
        self.up(service())
        proxy = self.lose_first_answer(lambda: self.up(service(command="exec sleep 601")))
        self.assertIn("web differs in command", self.meseta("up", self.file(service()), "--master", proxy, status=1))

    def follow_through_a_crash(self, masters: int) -> None:
        self.start_masters(masters)
        self.agent()
        waits = self.start("up", self.file(jobs=[{"name": "j", "command": f"until test -e {self.folder}/go; do sleep 0.1; done"}]))
        self.until(lambda: "j: running" in self.log() and "running" in self.meseta("ps", "j"))
        leader = self.leader()
        leader.stop(signal.SIGKILL)
        if masters == 1:
            leader.start()
        (self.folder / "go").touch()
        self.assertEqual(waits.wait(200), 0, self.log())
        self.assertIn("j: finished", self.log())

    def test_up_follows_through_a_failover(self) -> None:
        self.follow_through_a_crash(2)

    def test_up_follows_through_a_restart_of_the_only_master(self) -> None:
        self.follow_through_a_crash(1)

    def test_what_a_restored_registry_lacks_is_shown_and_can_be_stopped(self) -> None:
        master, = self.start_masters()
        self.agent()
        self.up(service(role="shop"))
        master.stop()
        shutil.copytree(master.folder.name, self.folder / "backup")
        master.start()
        self.up(service("db", data={"path": "data", "size": "10MB"}))
        task, = self.tasks("db")
        master.stop()
        shutil.rmtree(master.folder.name)
        shutil.copytree(self.folder / "backup", master.folder.name)
        master.start()
        self.until(lambda: re.search(rf"(?s) unknown .*shop.db.0.*UNKNOWN INSTANCE.*down {task} -n shop`", self.meseta("ps")))
        self.meseta("down", task)
        self.assertNotIn("UNKNOWN INSTANCE", self.meseta("ps"))

    def test_with_a_credential_and_tls(self) -> None:
        key, cert = str(self.folder / "key"), str(self.folder / "pem")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=t",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", cert], check=True, capture_output=True)
        self.local("--ssl-enabled", "--ssl-key-file", key, "--ssl-cert-file", cert, "--ssl-ca-file", cert, *credentials("alice"))
        self.variables |= {"MESETA_SSL_ENABLED": "true", "MESETA_SSL_CA_FILE": cert}
        self.assertIn("check --credential", self.up(service(), status=2))
        self.act_as("alice")
        self.up(service())
        self.assertIn("alice", self.meseta("history", "web"))


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
