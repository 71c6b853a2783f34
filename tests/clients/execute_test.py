#!/usr/bin/env python3
"""Tests `meseta execute`: one command, its output and its exit status."""

import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Cluster, Daemon, closed_port, meseta, wait_until
from executor_test import executor
from framework import scalar
from rights import needs_other_users


def execute(*flags):
    return subprocess.run([MESETA, "execute", *flags], capture_output=True, text=True, timeout=60,
                          check=False)


class Execute(unittest.TestCase):
    def test_a_command_has_a_cluster_of_its_own(self):
        ran = execute("--command", "echo hello; echo oh >&2")
        self.assertEqual((ran.stdout, ran.stderr, ran.returncode), ("hello\n", "oh\n", 0))

    def test_it_names_a_cluster_that_the_command_line_does_not(self):
        cluster = Cluster()
        self.addCleanup(cluster.close)
        address = f"127.0.0.1:{cluster.port}"
        hello = ("execute", "--command", "echo hello")
        ran = meseta(*hello, MESETA_MASTER=address)
        self.assertEqual((ran.stdout, ran.returncode), ("hello\n", 0), ran.stderr)
        self.assertEqual(ran.stderr, f"meseta: using the cluster at {address}, which is set by MESETA_MASTER\n")
        self.assertEqual(meseta(*hello, "--master", address, MESETA_MASTER=f"127.0.0.1:{closed_port(self)}").stderr, "")
        ran = meseta(*hello, "--isolation", "namespaces/pid", MESOS_MASTER=address)
        self.assertIn("MESOS_MASTER: --master and --isolation cannot be combined", ran.stderr)

    def test_what_a_cluster_of_its_own_does_not_use_is_told(self):
        ran = execute("--command", "echo hello", "--credential", '{"principal": "a", "secret": "b"}')
        self.assertEqual((ran.stdout, ran.stderr),
                         ("hello\n", "meseta: warning: --credential: ignored without --master\n"))

    def test_its_status_is_that_of_the_task(self):
        ran = execute("--command", "exit 3")
        self.assertEqual(ran.returncode, 3)
        self.assertIn("Command exited with status 3", ran.stderr)

    def test_a_task_can_have_any_name(self):
        for name in ("a b", ".hidden", "a+b&c", "任" * 85):
            ran = execute("--name", name, "--command", "echo hello")
            self.assertEqual((ran.stdout, ran.returncode), ("hello\n", 0), name)

    def test_all_of_a_long_output_comes(self):
        ran = execute("--command", "seq 100000")
        self.assertEqual(ran.stdout.splitlines(), [str(i) for i in range(1, 100001)])

    def test_the_output_of_a_quiet_task_is_read_seldom_and_comes_while_it_runs(self) -> None:
        log = self.enterContext(tempfile.TemporaryFile("a+"))
        cluster = Daemon("local", "--log-level=debug", log=log)
        self.addCleanup(cluster.close)
        began = time.monotonic()
        with subprocess.Popen([MESETA, "execute", f"--master=127.0.0.1:{cluster.port}", "--command", "sleep 5; echo late; exec sleep 60"],
                              stdout=subprocess.PIPE, text=True) as process:
            self.assertEqual(process.stdout.readline(), "late\n")
            process.send_signal(signal.SIGINT)
        self.assertEqual(process.returncode, 128 + signal.SIGINT)
        cluster.stop()
        log.seek(0)
        self.assertIn(log.read().count("/files/read"), range(2, 60 + 10 * round(time.monotonic() - began)))

    def test_it_can_use_a_cluster_that_is_there_and_an_interrupt_kills_the_task(self):
        cluster = Cluster()
        self.addCleanup(cluster.close)
        process = subprocess.Popen(
            [MESETA, "execute", "--master", f"127.0.0.1:{cluster.port}", "--name", "long",
             "--command", "echo $$; exec sleep 1000"], stdout=subprocess.PIPE, text=True)
        pid = process.stdout.readline().strip()
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(timeout=30), 128 + signal.SIGINT)
        process.stdout.close()
        self.assertFalse(os.path.exists(f"/proc/{pid}"))

    def test_programs_that_a_shell_runs_can_clean_up(self):
        script = "trap 'sleep .3; echo cleaned; exit' TERM; echo ready; while :; do sleep .1; done"
        process = subprocess.Popen([MESETA, "execute", "--command", f'sh -c "{script}"; true'],
                                   stdout=subprocess.PIPE, text=True)
        self.assertEqual(process.stdout.readline(), "ready\n")
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.communicate(timeout=60)[0], "cleaned\n")

    def test_a_task_that_a_signal_ended_has_the_status_of_a_shell(self):
        for number in (signal.SIGKILL, signal.SIGSEGV):
            self.assertEqual(execute("--command", f"kill -{int(number)} $$").returncode, 128 + number)

    @needs_other_users
    def test_a_task_has_its_variables_and_its_user(self):
        ran = execute("--env", "WHO=you and me", "--env", "EMPTY=", "--user", "nobody",
                      "--command", 'echo "$WHO" "$EMPTY" $(id -un); cd "$MESOS_SANDBOX" && echo there')
        self.assertEqual((ran.stdout, ran.returncode), ("you and me  nobody\nthere\n", 0), ran.stderr)

    def test_a_task_that_is_larger_than_the_computer_is_refused(self):
        ran = execute("--cpus", "100000", "--command", "true")
        self.assertIn("the task needs cpus:100000;mem:32, and this machine has cpus:", ran.stderr)
        self.assertEqual(ran.returncode, 2)

    def test_what_is_missing_for_a_task_is_told(self):
        cluster = Daemon("local", "--resources", "cpus:2;mem:128;disk:0;ports:[]")
        self.addCleanup(cluster.close)
        process = subprocess.Popen(
            [MESETA, "execute", "--master", f"127.0.0.1:{cluster.port}", "--cpus", "64",
             "--command", "true"], stderr=subprocess.PIPE, text=True)
        self.assertIn("an offer with at least cpus:64;mem:32; the latest offer had cpus:2;mem:128",
                      process.stderr.readline())
        process.send_signal(signal.SIGTERM)
        process.communicate(timeout=60)
        self.assertEqual(process.returncode, 128 + signal.SIGTERM)

    def test_a_task_can_use_what_is_reserved_for_its_role(self):
        cluster = Daemon("local", "--resources", "cpus(prod):1;mem(prod):64;cpus:1;mem:64")
        self.addCleanup(cluster.close)
        run = ("--master", f"127.0.0.1:{cluster.port}", "--cpus", "2", "--mem", "100", "--command", "true")
        ran = execute(*run, "--role", "prod")
        self.assertEqual(ran.returncode, 0, ran.stderr)

    def test_a_task_goes_on_while_its_master_restarts(self):
        master = Daemon("master")
        self.addCleanup(master.close)
        agent = Daemon("agent", "--master", f"127.0.0.1:{master.port}")
        self.addCleanup(agent.close)
        process = subprocess.Popen(
            [MESETA, "execute", "--master", f"127.0.0.1:{master.port}", "--command",
             "echo began; while ! [ -e go ]; do sleep .1; done; echo ended; exit 7"],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.assertEqual(process.stdout.readline(), "began\n")
        master.stop(signal.SIGKILL)
        master.start()
        self.assertIn("reconnecting", process.stderr.readline())
        # The task fails before the client asks for it. The master's answer has no exit status.
        process.send_signal(signal.SIGSTOP)
        self.addCleanup(process.kill)
        for folder, names, _ in os.walk(agent.folder.name):
            if "latest" in names:
                open(os.path.join(folder, "latest", "go"), "w", encoding="ascii").close()
        wait_until(lambda: "TASK_FAILED" in str(master.page("/tasks")))
        process.send_signal(signal.SIGCONT)
        out, error = process.communicate(timeout=120)
        self.assertEqual((out, process.returncode), ("ended\n", 7), error)

    def test_it_tells_that_the_master_is_gone_while_the_task_runs(self):
        cluster = Cluster()
        self.addCleanup(cluster.close)
        process = subprocess.Popen(
            [MESETA, "execute", "--master", f"127.0.0.1:{cluster.port}", "--failover-timeout", "1s",
             "--command", "echo hello; exec sleep 1000"],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.assertEqual(process.stdout.readline(), "hello\n")
        cluster.stop(signal.SIGKILL)
        _, error = process.communicate(timeout=60)
        self.assertIn("lost the connection to the master", error)
        self.assertEqual(process.returncode, 2)

    def test_the_cluster_can_be_in_a_folder_named_from_here(self):
        with tempfile.TemporaryDirectory() as here:
            program = os.path.abspath(MESETA)
            cluster = subprocess.Popen([program, "local", "--port", "0", "--work-dir", "cluster"],
                                       cwd=here, stdout=subprocess.PIPE, text=True)
            port = re.search(r":(\d+)", cluster.stdout.readline()).group(1)
            ran = execute("--master", f"127.0.0.1:{port}", "--command", "echo hello")
            cluster.terminate()
            cluster.wait(timeout=30)
            cluster.stdout.close()
        self.assertEqual((ran.stdout, ran.returncode), ("hello\n", 0), ran.stderr)

    def test_a_task_can_be_described_as_mesos_does(self):
        task = {"command": {"value": "echo $WHO; echo $MESOS_TASK_ID; exit 3", "environment": {
            "variables": [{"name": "WHO", "value": "you"}]}}}
        ran = execute("--task", json.dumps(task))
        self.assertEqual((ran.stdout, ran.returncode), ("you\ntask\n", 3), ran.stderr)

    def test_a_described_task_can_take_any_resources(self):
        cluster = Daemon("local", "--resources", "cpus:2;mem:128;gpus:1;ports:[31000-31009]")
        self.addCleanup(cluster.close)
        task = {"task_id": {"value": "one"}, "command": {"value": "true"}, "resources": [
            scalar("cpus", 1), scalar("gpus", 1),
            {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31002, "end": 31003}]}}]}
        with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
            json.dump(task, file)
            file.flush()
            ran = execute("--master", f"127.0.0.1:{cluster.port}", "--task", f"file://{file.name}")
        self.assertEqual(ran.returncode, 0, ran.stderr)
        shown = cluster.page("/tasks")["tasks"][0]
        self.assertEqual((shown["id"], shown["name"], shown["resources"]["gpus"],
                          shown["resources"]["ports"]), ("one", "one", 1, "[31002-31003]"))

    def test_a_described_task_can_have_an_executor(self):
        ran = execute("--task", json.dumps({"executor": executor()}))
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))
        self.assertIn("SUBSCRIBED\nLAUNCH\n", ran.stdout)

    def test_a_task_has_failed_if_its_executor_exits_with_0_before_it(self) -> None:
        ran = execute("--task", json.dumps({"executor": {**executor(), "command": {"value": "true"}}}))
        self.assertIn("TASK_FAILED", ran.stderr)
        self.assertEqual(ran.returncode, 1)

    def test_output_of_an_executor_can_arrive_after_the_end_of_its_task(self) -> None:
        late = executor()
        late["command"]["value"] = f"all=$({late['command']['value']}); sleep 0.3; echo \"$all\""
        self.assertIn("SUBSCRIBED\nLAUNCH\n", execute("--task", json.dumps({"executor": late})).stdout)

    def test_what_is_wrong_in_a_description_is_told_with_its_place(self):
        for task, why in (('{"command": {"value": 1}}', "--task: command.value: expected a string, not 1"),
                          ('{"command": }', "--task: column 13: expected a JSON value"),
                          ('{"name": "a"}', "--task: the task has neither a command nor an executor"),
                          ('{"command": {}, "resources": [{"name": "cpus"}]}',
                           "--task: resources[0].type: missing"),
                          ("none.json", "--task: cannot read none.json: No such file or directory"),
                          ('{"comand": {"value": "true"}}',
                           "warning: --task: column 12: unknown field 'comand'; did you mean 'command'?")):
            ran = execute("--task", task)
            self.assertEqual(ran.returncode, 2, task)
            self.assertIn(why, ran.stderr)
        for flag in ("--command", "--name", "--cpus", "--mem"):
            self.assertIn(f"--task and {flag} cannot be combined", execute("--task", "{}", flag, "1").stderr)

    def test_a_daemon_that_others_can_reach_is_asked_for(self):
        ran = subprocess.run([MESETA, "master", "--ip", "0.0.0.0"], capture_output=True, text=True,
                             timeout=60, check=False)
        self.assertEqual(ran.returncode, 2)
        self.assertIn("--insecure", ran.stderr)

    def test_bad_input_is_told(self):
        for flags, why in ((("--command", "true", "--cpus", "x"), "--cpus"), ((), "--command"),
                           (("--command", "true", "--master", "here"), "HOST:PORT"),
                           (("--command", "true", "--master", f"127.0.0.1:{closed_port(self)}"), "refused")):
            ran = execute(*flags)
            self.assertEqual(ran.returncode, 2, flags)
            self.assertIn(why, ran.stderr)


if __name__ == "__main__":
    unittest.main()
