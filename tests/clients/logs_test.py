#!/usr/bin/env python3
"""Tests `meseta logs`: the times of lines, the runs of jobs, logs that the master has forgotten, and the output of checks."""

import contextlib
import datetime
import os
import random
import re
import struct
import sys
import time
import unittest
import unittest.mock
import urllib.parse
from pathlib import Path

from cluster import MESETA, Daemon, launched, run_task
from docker_tasks import Tasks
from namespace_case import NamespaceCase
from releases import Has, Release, for_each_release
from service_case import Json, service

STAMP = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z"
NEVER = "0 0 29 2 *"


def job(command: str, name: str = "j", **more: object) -> Json:
    return {"name": name, "command": command, "resources": "cpus:0.1;mem:32", "backoff": "100ms", **more}


def sandbox(agent: Daemon, task: str) -> Path:
    return next(Path(agent.folder.name).glob(f"agents/*/slaves/*/frameworks/*/executors/{task}/runs/latest")).resolve()


def index_of(agent: Daemon, task: str) -> Path:
    return sandbox(agent, task).with_suffix(".stdout_times")


class LogsCase(NamespaceCase):
    def logs(self, *arguments: str, status: int = 0) -> list[str]:
        return self.meseta("logs", *arguments, status=status).splitlines()

    def gate(self, name: str) -> str:
        return f"until [ -e {self.folder}/{name} ]; do sleep 0.02; done"


class Times(LogsCase):
    def test_a_window_has_whole_lines_and_the_file_has_no_times(self) -> None:
        self.local()
        began = time.time()
        launched(self, self.cluster, "t", f"echo a; {self.gate('1')}; printf b; {self.gate('2')}; echo c; {self.gate('3')}; printf 'd\\ne'")
        between = []
        for number, written in enumerate(("a\n", "a\nb", "a\nbc\n"), 1):
            self.until(lambda written=written: self.cluster.output("t") == written)
            time.sleep(0.01)
            between.append(f"{time.time():.6f}")
            (self.folder / str(number)).touch()
        self.assertEqual(self.meseta("logs", "t", "-f"), "a\nbc\nd\ne")
        self.assertEqual(sorted(os.listdir(sandbox(self.cluster, "t"))), ["stderr", "stdout"])
        stamped = self.meseta("logs", "t", "--timestamps")
        self.assertRegex(stamped, f"^{STAMP} a\n{STAMP} bc\n{STAMP} d\n{STAMP} e$")
        first, second, third, _ = re.findall(STAMP, stamped)
        self.assertTrue(began < datetime.datetime.fromisoformat(first).timestamp() < float(between[0]))
        self.variables["TZ"] = "UTC-3"
        east = datetime.datetime.fromtimestamp(float(between[2]), datetime.timezone(datetime.timedelta(hours=3)))
        for flags, lines in ((f"--since {between[0]}", "bc d e"), (f"--since {between[1]}", "d e"), (f"--until {between[1]}", "a bc"),
                             (f"--since {second} --until {second}", "bc"), (f"--since {third} --tail 1", "e"),
                             (f"--until {second} --tail 1", "bc"), (f"--since {east.isoformat()}", "d e"),
                             (f"--until {east.replace(tzinfo=None).isoformat()}", "a bc"), ("--since 1h30m", "a bc d e"),
                             ("--until 1h", ""), ("--since 0s", ""), ("--since 2020-01-31 --until 2200-01-31T22:00+01:00", "a bc d e")):
            self.assertEqual(self.logs("t", *flags.split()), lines.split(), flags)
        for bad in ("yesterday", "2030-02-30", "2030-01-31T22:00:00Y", "1."):
            self.assertIn("--since: '", self.meseta("logs", "t", f"--since={bad}", status=2))
        self.assertIn("not be later than --until", self.meseta("logs", "t", "--since", "1m", "--until", "2m", status=2))

    def test_lines_of_instances_come_in_the_order_of_time(self) -> None:
        """They take turns. Each writes more than one answer of an agent holds."""
        self.local()
        turns = (f"for n in $(seq $INDEX 3 11); do until [ -e {self.folder}/$n ]; do sleep 0.02; done; "
                 f"seq $((n * 9000)) $((n * 9000 + 8999)); until grep -qx $((n * 9000 + 8999)) stdout; do sleep 0.02; done; "
                 f"sleep 0.01; touch {self.folder}/$((n + 1)); done")
        self.up(jobs=[job(turns, instances=3)], wait="0s")
        following = self.start("logs", "-f", "j")
        (self.folder / "0").touch()
        self.assertEqual(following.wait(timeout=90), 0)
        for lines in ((self.folder / "log").read_text().splitlines(), self.logs("j")):
            self.assertTrue([int(line.split(" | ")[1]) for line in lines] == list(range(108_000)))

    def test_a_window_has_instances_that_were_replaced_and_long_lines_stay_whole(self) -> None:
        self.local()
        self.up(service(command="head -c 300000 /dev/zero | tr '\\0' x; echo; exec sleep 600"))
        self.meseta("restart", "web")
        self.until(lambda: self.logs("web") == ["web.2 | " + "x" * 300_000])
        self.assertEqual([line[:9] for line in self.logs("web", "--since", "1h")], ["web.1 | x", "web.2 | x"])

    def test_since_finds_its_place_in_an_output_that_was_shortened(self) -> None:
        self.local("--max-stdout-size", "8KB")
        framework = launched(self, self.cluster, "t", "for n in $(seq 700); do printf '%040d\\n' $n; sleep 0.002; done")
        self.logs("t", "-f")
        self.assertLessEqual(index_of(self.cluster, "t").stat().st_blocks * 512, 12 << 10)
        stamps = [line.split()[0] for line in self.logs("t", "-t", "--tail", "20")]
        since = next(stamp for stamp in stamps if stamp > stamps[0])
        wanted = [f"{number:040}" for number in range(681 + stamps.index(since), 701)]
        self.assertEqual(self.logs("t", "--since", since), wanted)
        query = {"path": f"/frameworks/{framework}/executors/t/runs/latest/stdout",
                 "since": f"{int(datetime.datetime.fromisoformat(since).timestamp())}{since[20:29]}"}
        self.assertEqual(self.cluster.page("/files/read?" + urllib.parse.urlencode(query))["data"].split(), wanted)

    def test_a_terminal_has_times(self) -> None:
        framework = Tasks(self, self.local(), checkpoint=False)
        framework.start("t", "test -t 1 && echo terminal", container={"type": "MESOS", "tty_info": {}})
        framework.end("t")
        self.assertRegex(self.meseta("logs", "t", "-t"), f"^{STAMP} terminal\n$")

    def test_output_without_times_is_printed_and_named(self) -> None:
        self.local()
        self.up(jobs=[job("echo $INDEX", instances=2, at_once=1)])
        index_of(self.cluster, "j.1").unlink()
        self.assertEqual(self.logs("j"), ["j.1 | 0", "j.2 | 1"])
        self.assertRegex(self.meseta("logs", "j", "-t"),
                         rf"^j.1 \| 0\nj.2 \| {STAMP} 1\n.*--timestamps: the output of 'j.1' has no timestamps")
        self.assertRegex(self.meseta("logs", "j", "--since", "1h", status=2),
                         r"^j.2 \| 1\n.*--since: the output of 'j.1' has no timestamps")
        self.assertRegex(self.meseta("logs", "j.1", "--until", "0s", status=2), "^meseta: --until: the output of 'j.1' has no timestamps")

    @for_each_release(Has.NAMESPACES)
    def test_an_agent_of_an_earlier_release_and_its_tasks(self, release: Release) -> None:
        self.start_masters()
        with unittest.mock.patch("cluster.MESETA", release.program):
            agent = self.agent()
        self.up(service(command="seq 30000; exec sleep 600"))
        self.output(lines=30_000)
        for program in (release.program, MESETA):
            if program == MESETA:
                agent.stop()
                agent.command[0] = program
                agent.start()
            self.until(lambda: self.meseta("logs", "web", "--tail", "1", status=None) == "web.1 | 30000\n")
            if release.has(Has.OUTPUT_TIMES):
                self.assertEqual(self.logs("web", "--since", "1h", "--tail", "1"), ["web.1 | 30000"])
                self.assertRegex(self.meseta("logs", "web.1", "-t", "--tail", "1"), f"^{STAMP} 30000\n$")
            else:
                self.assertIn("the output of 'web.1' has no timestamps", self.meseta("logs", "web", "--since", "1h", status=2))
                self.assertRegex(self.meseta("logs", "web.1", "-t", "--tail", "1"), "^30000\n.*has no timestamps")

    def test_an_index_stays_as_long_as_its_sandbox(self) -> None:
        self.local("--gc-delay", "1mins", "--disk-watch-interval", "100ms")
        self.up(jobs=[job("echo $INDEX", instances=2)])
        kept, removed = (index_of(self.cluster, task) for task in ("j.1", "j.2"))
        later = time.time() + 3600

        def is_removed() -> bool:
            """The agent touches a sandbox a moment after the end of its task."""
            for path, changed in ((kept.with_suffix(""), later), (removed, later), (kept, 0), (removed.with_suffix(""), 0)):
                with contextlib.suppress(FileNotFoundError):
                    os.utime(path, (changed, changed))
            return not removed.parent.exists()

        self.until(is_removed)
        self.assertTrue(kept.exists())

    def test_a_damaged_index_costs_only_the_times(self) -> None:
        self.local()
        run_task(self.cluster, "t", "seq 30000")
        index = index_of(self.cluster, "t")
        choice = random.Random(1)
        for damage in (choice.randbytes(100_001), bytes(4096), b"x", struct.pack("qq", 5, 2**63 - 1) * 5000,
                       b"".join(struct.pack("qq", choice.randrange(-9, 200_000), choice.randrange(2**62)) for _ in range(9000)),
                       b"".join(struct.pack("qq", offset, offset + 1) for offset in range(170_000))):
            index.write_bytes(damage)
            numbers = [line.split()[-1] for line in self.logs("t", "-t") if not line.startswith("meseta: ")]
            self.assertTrue(numbers == [str(number + 1) for number in range(30_000)], damage[:32])
            self.assertRegex(self.meseta("logs", "t", "--since", "1h", status=None), r"^[\d\n]*$|has no timestamps")
        index.rename(self.folder / "other")
        index.symlink_to(self.folder / "other")
        self.assertIn("has no timestamps", self.meseta("logs", "t", "-t", "--tail", "1"))


class Updates(LogsCase):
    def test_an_instance_that_a_failed_update_has_stopped_does_not_hide_the_cause(self) -> None:
        self.local()
        self.up(service(instances=2))
        command = f"case $PWD in */web.4/*) touch {self.folder}/4; exec sleep 600;; esac; {self.gate('4')}; echo bad build; exit 1"
        self.up(service(command=command, instances=2, update={"at_once": 2, "failures": 1, "healthy_for": "5m"}), status=1)
        self.until(lambda: len(self.ps()["instances"]) == 2)
        self.assertEqual(self.logs("web"), ["web.3 | bad build"])
        self.meseta("rollback", "web")
        self.assertEqual(self.logs("web"), [])


class Jobs(LogsCase):
    def test_what_failed_a_run_and_an_index(self) -> None:
        self.local()
        command = f"echo $INDEX of $(cat {self.folder}/run); test $INDEX != 1 -o -e {self.folder}/mended"
        self.up(service(), jobs=[job(command, instances=3, at_once=1, retries=1, schedule=NEVER)])
        (self.folder / "run").write_text("1")
        self.meseta("restart", "j", status=1)
        failed = self.logs("j")
        self.assertRegex("\n".join(failed), r"^j\.\d \| 1 of 1$")
        self.assertEqual(self.logs("j", "-f"), [*failed, "meseta: run 1 has failed: index 1: Command exited with status 1"])
        self.assertEqual(self.output_of("--index", "1"), ["1 of 1", "1 of 1"])
        (self.folder / "run").write_text("2")
        (self.folder / "mended").touch()
        self.meseta("restart", "j")
        self.assertEqual(self.output_of(), ["0 of 2", "1 of 2", "2 of 2"])
        self.assertEqual(self.logs("j", "--run", "1"), failed)
        self.assertEqual(self.output_of("--run", "1", "--index", "0"), ["0 of 1"])
        for words, why in (("j --run 3", "its latest run is 2"), ("j --index 3", "has no index 3"), ("j --run 0", "--run: '0'"),
                           ("web --run 1", "only jobs have runs"), ("web --index 0", "has no indexes"),
                           ("j.1 --run 1", "not one of its tasks")):
            self.assertIn(why, self.meseta("logs", *words.split(), status=2))

    def output_of(self, *flags: str) -> list[str]:
        return [line.split(" | ")[1] for line in self.logs("j", *flags)]

    def test_an_index_of_a_service_with_data(self) -> None:
        self.local()
        self.up(service("db", "echo $INDEX; exec sleep 600", instances=2, role="shop", data={"path": "data", "size": "1MB"}))
        self.output("db", lines=2)
        self.assertRegex(self.meseta("logs", "db", "--index", "1"), r"^db\.\d \| 1\n$")


class Forgotten(LogsCase):
    def choose_form(self) -> None:
        """It is that of NamespaceCase."""

    def test_a_log_is_read_after_agent_and_master_have_restarted(self) -> None:
        master, = self.start_masters()
        other = self.agent("--hostname", "other", "--resources", "cpus:0.01;mem:1")
        agent = self.agent("--hostname", "node")
        self.choose_form()
        web = service(command="echo main; exec sleep 600", sidecars=[{"name": "ship", "command": "echo side; exec sleep 600"}])
        self.up(web)
        self.output(lines=2)
        self.up({**web, "instances": 0}, jobs=[job("echo the cause; exit 1", name="night", retries=0)], status=1)
        self.until(lambda: not self.tasks())
        night = self.ps("night")["ends"][0]["task"]
        agent.stop()
        master.stop()
        master.start()
        self.until(lambda: "node" in self.meseta("logs", "night", status=None))
        self.assertIn("it ran on node", self.meseta("logs", "night", status=2))
        agent.start()
        self.until(lambda: sum(one["active"] for one in master.page("/slaves")["slaves"]) == 2)
        self.assertEqual(master.page("/tasks")["tasks"], [])
        self.assertEqual(self.logs("night"), [f"{night} | the cause"])
        self.assertEqual(self.logs("night", "-f", "--since", "1h"),
                         [f"{night} | the cause", "meseta: run 1 has failed: Command exited with status 1"])
        self.assertEqual(self.logs(night), ["the cause"])
        self.assertEqual(sorted(self.logs("web")), ["web.1 | main", "web.1.ship | side"])
        self.assertEqual([self.logs(name) for name in ("web.ship", "web.1", "web.1.ship")], [["web.1.ship | side"], ["main"], ["side"]])
        for name in ("web.99", "web.1.none"):
            self.assertIn(f"unknown task '{name}'", self.meseta("logs", name, status=2))
        self.assertIsNone(other.output(night))


class ForgottenInAFolder(Forgotten):
    def choose_form(self) -> None:
        del self.variables["MESETA_NAMESPACE"]
        self.scheduler()


class Checks(LogsCase):
    def failure(self, name: str = "web") -> str:
        def texts() -> list[str]:
            return [event["text"] for event in self.ps(name)["events"] if event["kind"] == "check"]

        self.until(texts)
        return texts()[-1]

    def checked(self, health: Json, **more: object) -> None:
        """Its check passes until the file `ill` is there."""
        self.up(service(health={"interval": "100ms", "failures": 100, **health}, **more))
        (self.folder / "ill").touch()

    def test_the_end_of_a_failed_check_is_an_event_without_secrets(self) -> None:
        self.local()
        (self.folder / "password").write_text("open sesame\nsecond line")
        check = (f"echo passing >&2; test ! -e {self.folder}/ill && exit; yes ä | head -c 3000000; "
                 "printf 'no \\033[1m\\377 login\\nwith %s or %s' \"$PASSWORD\" \"$(echo \"$PASSWORD\" | tail -1)\"; exit 3")
        self.checked({"command": f"exec 2>&1; {check}"}, command="echo own >&2; exec sleep 600", secrets={"PASSWORD": "password"})
        said = self.failure().split("exited with status 3: ")[1]
        self.assertRegex(said, r"^\.\.\.[ä ]+no \?\[1m\? login with \*\*\* or \*\*\*$")
        self.assertLessEqual(len(said.encode()), 203)
        self.assertEqual(self.logs("web", "--stderr"), ["web.1 | own"])

    def test_secrets_are_masked_after_a_restart_of_the_agent(self) -> None:
        (self.folder / "secrets").mkdir(mode=0o700)
        (self.folder / "secrets/eng").mkdir()
        (self.folder / "secrets/eng/key").write_text("sesame")
        (self.folder / "token").write_text("of the services file")
        self.start_masters()
        agent = self.agent("--secrets-dir", str(self.folder / "secrets"))
        self.up(service(role="eng", agent_secrets={"KEY": "key"}, secrets={"TOKEN": "token"},
                        health={"command": "echo $KEY $TOKEN; test ! -e $MESOS_SANDBOX/ill", "interval": "100ms", "grace": "0s",
                                "failures": 100}))
        agent.stop()
        agent.start()
        (sandbox(agent, "web.1") / "ill").touch()
        self.assertRegex(self.failure(), r"status 1: \*\*\* \*\*\*$")

    def test_secrets_of_a_state_folder_are_masked(self) -> None:
        self.local()
        del self.variables["MESETA_NAMESPACE"]
        self.scheduler()
        (self.folder / "token").write_text("sesame")
        self.checked({"command": f"echo $TOKEN; test ! -e {self.folder}/ill"}, secrets={"TOKEN": "token"})
        self.assertRegex(self.failure(), r"status 1: \*\*\*$")

    def test_a_failed_http_check_has_the_beginning_of_the_body(self) -> None:
        self.local()
        (self.folder / "serve.py").write_text(f"""
import http.server, os
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(503 if os.path.exists("{self.folder}/ill") else 200)
        self.end_headers()
        self.wfile.write(b"no\\r\\ndatabase " + b"x" * 5000)
http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
""")
        self.checked({"http": "/"}, command=f"exec {sys.executable} {self.folder}/serve.py", ports=[{"name": "http"}])
        self.assertRegex(self.failure(), r"got status 503: no database x{188}\.\.\.$")


if __name__ == "__main__":
    unittest.main()
