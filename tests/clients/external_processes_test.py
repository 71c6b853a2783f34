#!/usr/bin/env python3
"""The processes of `meseta check -- COMMAND`: what a command gets, how it is restarted, and that nothing is left of it."""

import contextlib
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any

from cluster import MESETA
from waiting import attempts, wait_until

NOBODY = 65534
PYTHON = "/usr/bin/python3" if os.path.exists("/usr/bin/python3") else sys.executable  # One that any user can run.
WORKERS = f"{PYTHON} -B workers_repaired.py {{master}} {{folder}}"
SCENARIO = """
name: processes
duration: 1m
cluster: [{name: rack, count: 4, resources: "cpus:4;mem:4096"}]
external: {tasks: [{start: 1s}]}
"""
# A daemon in a session of its own that ignores SIGTERM, with a child.
STRAYS = """(setsid sh -c 'trap "" TERM; sleep 600 & echo $! >> $NOTES/strays; wait' &)"""
FRAGILE = """
import os, workers, workers_repaired
class Fragile(workers_repaired.RepairedWorkers):
    def run(self, master):
        try:
            super().run(master)
        finally:
            os._exit(1)
workers.main(Fragile)
"""
# It ends without TEARDOWN when its one task has finished.
BRIEF = """
import sys, workers
class Brief(workers.Workers):
    def updated(self, master, status):
        super().updated(master, status)
        if status["state"] == "TASK_FINISHED":
            sys.exit()
workers.main(Brief)
"""


class Check:
    """One run, as an ordinary user, of a shell script in a folder with the example."""

    def __init__(self, command: str | list[str], *flags: str, seeds: int = 1, settle: str = "3s") -> None:
        self.root = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.source, self.notes, self.temporary = self.root / "source", self.root / "notes", self.root / "tmp"
        shutil.copytree("docs/examples/python", self.source)
        (self.source / "fragile.py").write_text(FRAGILE)
        (self.source / "brief.py").write_text(BRIEF)
        (self.root / "scenario.yaml").write_text(SCENARIO)
        for folder in (self.root, self.source, self.notes, self.temporary):
            folder.mkdir(exist_ok=True)
            folder.chmod(0o777)
        words = ["sh", "-c", command] if isinstance(command, str) else command
        has_users = os.getuid() == 0 and int(Path("/proc/self/uid_map").read_text(encoding="ascii").split()[2]) > NOBODY
        with open(MESETA, "rb") as program:  # Its folder may be closed to others.
            self.process = subprocess.Popen(
                [f"/proc/self/fd/{program.fileno()}", "check", "../scenario.yaml", "--seeds", f"1..{seeds}", "--faults", "none",
                 "--speed", "30", "--settle", settle, "--fail-fast", "--json", *flags, "--", *words],
                cwd=self.source, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                env={"PATH": "/usr/bin:/bin", "NOTES": str(self.notes), "TMPDIR": str(self.temporary), "MESETA_MASTER": "127.0.0.1:1"},
                pass_fds=[program.fileno()], start_new_session=True, user=NOBODY if has_users else None)
        unittest.enterModuleContext(self.process)
        unittest.addModuleCleanup(self.signal_all, signal.SIGKILL)

    def processes(self) -> list[int]:
        """All of this run, as each inherits its variable."""
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if f"NOTES={self.notes}\0".encode() in (process / "environ").read_bytes():
                    found.append(int(process.name))
        return found

    def signal_all(self, number: int, name: str = "") -> None:
        for pid in self.processes():
            with contextlib.suppress(OSError):
                if name in Path(f"/proc/{pid}/comm").read_text(encoding="utf-8"):
                    os.kill(pid, number)

    def noted(self, name: str, count: int = 1) -> list[str]:
        file = self.notes / name
        wait_until(lambda: file.exists() and file.read_text().count("\n") >= count)
        return file.read_text().splitlines()

    def left(self) -> list[object]:
        return [*self.processes(), *self.temporary.iterdir()]

    def ends_with(self, *statuses: int) -> Any:
        out, err = self.process.communicate("typed\n", timeout=400)
        assert self.process.returncode in statuses, (self.process.returncode, out, err)
        return json.loads(out or "{}")

    def error(self) -> Any:
        results = self.ends_with(2, 3)
        assert len(results["errors"]) == 1 and not results["failures"], results
        return results["errors"][0]


OWN_FILES = f"""set -e; test -e ../scenario.yaml; test -z "$(cat)$MESETA_MASTER$(ls {{folder}})"
    test "{{master}} {{folder}}" = "$MESOS_MASTER $MESETA_FOLDER"
    mkdir state $TMPDIR/state; touch state/x; chmod 0 state
    port=own; test ${{port}} = own; {PYTHON} -c "import socket; socket.socket().bind(('127.0.0.1', {{port}}))"
    echo {{port}} >> $NOTES/ports; echo $MESETA_SEED >> $NOTES/seeds; {STRAYS}; exec {WORKERS}"""
KILLED = f"""test -e $NOTES/strays && kill -0 $(cat $NOTES/strays) && exit 9
    {STRAYS}; until test -s $NOTES/strays; do sleep 0.1; done; echo $(ls {{folder}}) >> $NOTES/found; {WORKERS}"""


class WholeTrials(unittest.TestCase):
    """They mostly wait, so all run side by side."""

    checks: dict[str, Check]

    @classmethod
    def setUpClass(cls) -> None:
        fragile = WORKERS.replace("workers_repaired", "fragile")
        brief = WORKERS.replace("workers_repaired", "brief") + " --count 1"
        cls.checks = {
            "own files": Check(OWN_FILES, seeds=3),
            "daemon": Check(f"setsid {WORKERS} &"),
            "start script": Check(f"{WORKERS} > log & until grep -q RUNNING log; do sleep 0.1; done; sleep 0.5"),
            "helper": Check(f"{brief}; sleep 600 &", "--set", "external.tasks.duration=20s"),
            "failing helper": Check(f"{brief}; (sleep 0.5; exit 1) &", "--set", "external.tasks.duration=20s"),
            "killed": Check(KILLED, "--repeat", "0", "--set", "external.faults=[{kind: kill_framework, after: ACKNOWLEDGE, number: 4}]"),
            "alone": Check(fragile),
            "supervised": Check(fragile, "--restart"),
            "looping": Check(f"echo >> $NOTES/starts; mkdir once && {fragile}", "--restart"),
            "late goal": Check(WORKERS, "--set", "duration=1h", "--set", "external.tasks.duration=5m",
                               "--set", "goals=[external.tasks.finished >= 1]", settle="2s")}

    def test_each_seed_has_its_own_port_and_files(self) -> None:
        check = self.checks["own files"]
        self.assertEqual(check.ends_with(0)["tasks"], 12)
        self.assertEqual(sorted(check.noted("seeds")), ["1", "2", "3"])
        self.assertEqual(len(set(check.noted("ports"))), 3)
        self.assertEqual(check.left(), [])
        self.assertFalse((check.source / "state").exists())

    def test_it_may_go_into_the_background(self) -> None:
        self.checks["daemon"].ends_with(0)
        self.checks["start script"].ends_with(0)

    def test_a_helper_that_it_leaves_is_not_taken_for_the_framework(self) -> None:
        for name in ("helper", "failing helper"):
            self.checks[name].ends_with(0)
            self.assertEqual(self.checks[name].left(), [])

    def test_a_kill_ends_all_its_processes_and_keeps_its_folder(self) -> None:
        self.checks["killed"].ends_with(0)
        self.assertEqual(["workers.json" in found for found in self.checks["killed"].noted("found")], [False, True])

    def test_a_supervisor_restarts_it_but_not_for_ever(self) -> None:
        self.checks["supervised"].ends_with(0)
        for name in ("alone", "looping"):
            self.assertIn('"crashed"', json.dumps(self.checks[name].ends_with(3)["failures"]))
        self.assertEqual(len(self.checks["looping"].noted("starts")), 6)

    def test_a_goal_gets_the_whole_duration(self) -> None:
        self.checks["late goal"].ends_with(0)


class Commands(unittest.TestCase):
    def test_one_that_does_not_get_going_is_one_error(self) -> None:
        for words, why in [(["./missing"], "No such file"), (["./fragile.py"], "Permission denied"), (["workers.py"], "prefix it with ./"),
                           (["A=1", "true"], "with `env`"),
                           (["true"], "status 0 before it subscribed"), (["sh", "-c", "kill -9 0"], "the command was ended by signal 9")]:
            self.assertIn(why, Check(words, seeds=50).error()["what"])
        check = Check("echo >> $NOTES/starts; echo waiting; sleep 600", "--start-timeout", "1s", seeds=50)
        error = check.error()
        self.assertIn("did not subscribe within 1s", error["what"])
        self.assertEqual((error["output"], len(check.noted("starts")), check.left()), ("waiting\n", 1, []))

    def test_only_the_end_of_its_output_is_kept(self) -> None:
        output = Check("seq 500000; echo last >&2; exit 7").error()["output"]
        self.assertTrue(output.endswith("500000\nlast\n"))
        self.assertLessEqual(len(output), 16 * 1024)

    def test_time_in_which_the_machine_stood_still_does_not_count(self) -> None:
        check = Check("echo >> $NOTES/starts; until test -e $NOTES/go; do sleep 0.1; done; sleep 0.3; exit 7", "--start-timeout", "15s")
        check.noted("starts")
        check.signal_all(signal.SIGSTOP)
        time.sleep(15.5)
        (check.notes / "go").touch()
        check.signal_all(signal.SIGCONT)
        self.assertIn("status 7", check.error()["what"])

    def test_without_a_command_the_section_is_left_out_by_name(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        (folder / "s.yaml").write_text(SCENARIO)
        for line in ("run s.yaml", "sweep s.yaml --seeds 1..1 --out out", "plan fit s.yaml --task cpus:1", "check s.yaml --seeds 1..1"):
            ran = subprocess.run([Path(MESETA).resolve(), *line.split()], cwd=folder, capture_output=True, text=True, check=False)
            self.assertEqual((ran.returncode, ran.stderr.count("left out the section 'external'")), (0, 1), line + ran.stderr)


class NothingIsLeft(unittest.TestCase):
    def running(self, seeds: int) -> Check:
        check = Check(f"{STRAYS}; exec {WORKERS}", seeds=seeds, settle="1h")
        check.noted("strays", seeds)
        return check

    def test_the_removal_follows_no_link(self) -> None:
        check = Check("mkdir ../notes/deep; echo kept > ../notes/deep/file; ln -s $NOTES {folder}/link; rm workers.py; exit 1")
        check.error()
        self.assertEqual((check.noted("deep/file"), check.left()), (["kept"], []))
        self.assertTrue((check.source / "workers.py").exists())

    def test_the_port_is_held_while_the_command_can_still_call(self) -> None:
        check = Check(f"echo {{master}} >> $NOTES/master; {STRAYS}; exec sleep 600")
        port = int(check.noted("master")[0].split(":")[1])
        check.signal_all(signal.SIGSTOP, "trial-keeper")
        check.signal_all(signal.SIGKILL, "trial-cluster")
        wait_until(lambda: f":{port:04X} 00000000:0000 0A" not in Path("/proc/net/tcp").read_text(encoding="ascii"))
        with socket.socket() as other, self.assertRaises(OSError):
            other.bind(("127.0.0.1", port))
        check.signal_all(signal.SIGCONT)
        check.error()
        self.assertEqual(check.left(), [])

    def test_after_an_interruption(self) -> None:
        for number in (signal.SIGINT, signal.SIGTERM):
            check = self.running(1)
            os.killpg(check.process.pid, number)
            self.assertNotEqual(check.process.wait(60), 0)
            self.assertEqual(check.left(), [])

    def test_after_a_kill_of_the_whole_group(self) -> None:
        check = self.running(2)
        os.killpg(check.process.pid, signal.SIGKILL)
        wait_until(lambda: not check.left())

    def test_after_the_end_of_one_of_our_processes_which_is_not_blamed_on_the_framework(self) -> None:
        for name in ("trial-cluster", "trial-keeper"):
            check = self.running(1)
            check.signal_all(signal.SIGKILL, name)
            self.assertIn("not of the framework", check.error()["what"])
            for _ in attempts("the end of all processes"):
                if not check.left():
                    break


if __name__ == "__main__":
    unittest.main()
