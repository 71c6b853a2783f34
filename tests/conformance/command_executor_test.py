"""Tasks that have a command and no executor: their states, kills and time limits."""

import contextlib
import http.client
import json
import os
import socket
import unittest

from case import until
from cluster import meseta
from marks import mesos
from messages import SLEEP, Json, span
from peers import EXECUTOR_API
from rights import needs_other_users
from streams import Patience
from task_case import KILLING, ROLE, TaskCase, after, certificate, health


def status_at_socket(file: str, path: str, body: Json | None = None, **headers: str) -> int:
    """Sends a request to a Unix domain socket, and returns the status of the answer."""
    with contextlib.closing(http.client.HTTPConnection("localhost")) as connection:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(Patience.seconds)
        connection.sock.connect(file)
        connection.request("POST" if body else "GET", path, body and json.dumps(body), {"Content-Type": "application/json", **headers})
        return connection.getresponse().status


class Commands(TaskCase):
    @mesos("CommandExecutorTest.NoTaskKillingCapability")
    def test_a_kill_ends_a_task_with_one_update(self) -> None:
        self.begin()
        self.start()
        self.framework.kill()
        self.goes("t", "KILLED")

    @mesos("CommandExecutorTest.TaskKillingCapability")
    def test_a_framework_with_the_capability_hears_that_the_kill_has_begun(self) -> None:
        self.begin(**KILLING)
        self.start()
        self.framework.kill()
        self.goes("t", "KILLING", "KILLED")

    @mesos("SlaveTest.CommandTaskWithKillPolicy")
    def test_a_task_that_obeys_the_signal_does_not_wait_for_its_grace_period(self) -> None:
        self.begin()
        self.start(kill_policy={"grace_period": span(3600)})
        self.framework.kill()
        self.assert_has(self.goes("t", "KILLED"), source="SOURCE_EXECUTOR")

    def test_a_second_kill_shortens_the_grace_period_and_sends_no_second_signal(self) -> None:
        self.begin(**KILLING)
        signals = self.folder / "signals"
        self.start(f"trap 'echo TERM >> {signals}' TERM; : > {signals}; while :; do sleep 0.01; done")
        until(signals.exists)
        self.framework.kill(kill_policy={"grace_period": span(3600)})
        self.goes("t", "KILLING")
        until(signals.read_text)
        self.framework.kill()
        self.framework.kill(kill_policy={"grace_period": span(0.2)})
        self.goes("t", "KILLED")
        self.assertEqual(signals.read_text(), "TERM\n")

    @mesos("CommandExecutorTest.MaxCompletionTime")
    def test_a_task_fails_at_its_time_limit_without_a_state_of_killing(self) -> None:
        self.begin(**KILLING)
        self.start(max_completion_time=span(0.05))
        self.assert_has(self.goes("t", "FAILED"), reason="REASON_MAX_COMPLETION_TIME_REACHED")

    @mesos("CommandExecutorTest.NoTransitionFromKillingToRunning")
    def test_health_is_not_reported_once_a_kill_has_begun(self) -> None:
        self.begin(**KILLING)
        well, ill = self.folder / "well", self.folder / "ill"
        self.start(f"trap '' TERM; : > {well}; {SLEEP}", kill_policy={"grace_period": span(0.25)},
                   health_check=health(after(well, f"test ! -e {ill}")))
        self.reports_health(True)
        self.framework.kill()
        killing = self.goes("t", "KILLING")
        ill.touch()
        self.assert_has(self.goes("t", "KILLED"), healthy=None)
        self.assert_has(killing, healthy=None)

    @mesos("CommandExecutorTest.AllocationRoleEnvironmentVariable")
    def test_a_variable_names_the_role_of_the_task(self) -> None:
        self.begin(**ROLE)
        self.finishes('test "$MESOS_ALLOCATION_ROLE" = eng')

    @mesos("CommandExecutorTest.ExecutorDomainSockets")
    def test_a_variable_names_the_socket_of_the_agent(self) -> None:
        self.begin("--http_executor_domain_sockets=true", f"--domain_socket_location={self.folder}/socket")
        self.finishes(f"test -S $MESOS_DOMAIN_SOCKET && test $MESOS_DOMAIN_SOCKET = {self.folder}/socket")

    @needs_other_users
    def test_a_task_of_another_user_can_use_the_socket_in_the_work_directory(self) -> None:
        self.begin("--http-executor-domain-sockets", user="nobody")
        os.chmod(self.worker.folder.name, 0o755)
        self.finishes('test $(id -un) = nobody && test -S "$MESOS_DOMAIN_SOCKET" && test -w "$MESOS_DOMAIN_SOCKET"')

    def test_the_socket_serves_only_executors_that_show_their_token(self) -> None:
        self.begin("--http-executor-domain-sockets")
        executor = self.running(self.framework)
        file = executor.environment["MESOS_DOMAIN_SOCKET"]
        *_, call = executor.envelope("MESSAGE", message={"data": "aGk="})
        self.assertEqual(status_at_socket(file, EXECUTOR_API, call), 401)
        self.assertEqual(status_at_socket(file, EXECUTOR_API, call, Authorization=executor.token), 202)
        self.assertEqual(self.framework.next("MESSAGE")["data"], "aGk=")
        registration = "/slave(1)/mesos.internal.RegisterExecutorMessage"
        for path, body in (("/state", None), ("/api/v1", {"type": "GET_STATE"}), (registration, call)):
            self.assertEqual(status_at_socket(file, path, body, Authorization=executor.token), 403, path)

    def test_the_socket_is_refused_if_the_port_requires_certificates(self) -> None:
        pem = certificate(self.folder)
        pem.chmod(0o600)
        ran = meseta("agent", "--master", f"127.0.0.1:{self.master().port}", "--port=0", f"--work-dir={self.folder}/work", "--ssl-enabled",
                     *(f"--ssl-{kind}-file={pem}" for kind in ("cert", "key", "ca")), "--ssl-require-client-cert",
                     "--http-executor-domain-sockets")
        self.assertNotEqual(ran.returncode, 0)
        self.assertIn("cannot enforce --ssl-require-client-cert", ran.stderr)

    @mesos("HTTPCommandExecutorTest.TerminateWithACK")
    def test_the_executor_of_a_finished_task_ends(self) -> None:
        self.begin()
        self.finishes("true")
        until(lambda: not self.worker.call("GET_EXECUTORS").get("executors"))

    @mesos("HTTPCommandExecutorTest.ExplicitAcknowledgements")
    def test_the_next_update_waits_for_the_acknowledgement(self) -> None:
        self.begin()
        self.framework.acknowledges = False
        self.framework.launch()
        starting = self.goes("t", "STARTING")
        self.assert_has(starting, agent_id=self.worker.registered())
        self.assertEqual({one["status"]["state"] for one in self.framework.settled("UPDATE")} - {"TASK_STARTING"}, set())
        self.framework.acknowledge(starting)
        self.framework.until("t", "TASK_RUNNING")


if __name__ == "__main__":
    unittest.main()
