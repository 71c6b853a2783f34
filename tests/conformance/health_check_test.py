"""The `health_check` of a task, and tasks with an image of the Mesos containerizer."""

import os
import unittest

from images import BUSYBOX, Image, shell
from master_case import STAGING_STATUS
from marks import also_v0, differs, mesos
from messages import SLEEP, value
from rights import needs_containers, needs_other_users
from task_case import EMPTY_VARIABLE, FLAPPING, TaskCase, after, health, port_health, with_variables

IMAGE = {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": "shell"}}}}


class Health(TaskCase):
    @mesos("HealthCheckTest.HealthCheckProtobufValidation")
    @differs(EMPTY_VARIABLE)
    def test_a_task_with_an_invalid_health_check_is_refused(self) -> None:
        self.begin()
        page = port_health("HTTP", self.serve())
        self.start(health_check={**page, "timeout_seconds": 0})
        self.refuses("health_check", {}, *({"type": kind} for kind in ("UNKNOWN", "COMMAND", "HTTP", "TCP")), health({}),
                     *({**page, "http": {**page["http"], **wrong}} for wrong in ({"scheme": "ftp"}, {"scheme": "https", "path": "ready"})),
                     *({**page, f"{time}_seconds": -1} for time in ("delay", "interval", "timeout")))
        self.start(name="lax", health_check=health({"value": "true", "environment": {"variables": [{"name": "EMPTY"}]}}))

    @mesos("HealthCheckTest.HealthyTask")
    @differs(STAGING_STATUS)
    @also_v0
    def test_health_is_reported_reconciled_and_shown(self) -> None:
        self.begin()
        times = {"delay_seconds": 0, "interval_seconds": 0, "timeout_seconds": 600, "grace_period_seconds": 1, "consecutive_failures": 1}
        self.start(health_check=health("true", **times))
        self.reports_health(True)
        self.reconciles_with(healthy=True)
        for shown in self.shown_tasks():
            self.assert_has(shown["statuses"][-1], healthy=True)
            self.assert_has(shown["health_check"], type="COMMAND", **times)
            self.assert_has(shown["health_check"]["command"], value="true")
        for shown in self.shown_tasks():
            self.assert_has([one for one in shown["statuses"] if one["state"] != "TASK_STAGING"][1], healthy=True)

    @mesos("HealthCheckTest.HealthyTaskNonShell")
    @also_v0
    def test_a_health_check_needs_no_shell(self) -> None:
        self.begin()
        self.start(health_check=health({"shell": False, "value": "true", "arguments": ["true"]}))
        self.reports_health(True)

    @mesos("HealthCheckTest.HealthStatusChange")
    @also_v0
    def test_each_change_of_health_is_reported(self) -> None:
        self.begin()
        self.start(health_check=health(f"! ({FLAPPING})", consecutive_failures=3))
        self.reports_health(True, False, True)

    @mesos("HealthCheckTest.ConsecutiveFailures")
    @also_v0
    def test_each_failure_is_reported_and_the_last_one_kills(self) -> None:
        self.begin()
        self.start(health_check=health("false", consecutive_failures=4))
        self.reports_health(False, False, False, False)
        self.assert_has(self.goes("t", "KILLED"), healthy=False)

    @mesos("HealthCheckTest.EnvironmentSetup")
    @also_v0
    def test_a_health_check_has_variables_of_its_own(self) -> None:
        self.begin()
        self.start(health_check=health(with_variables('test "$WELL" = yes', WELL="yes")))
        self.reports_health(True)

    @mesos("HealthCheckTest.GracePeriod")
    @also_v0
    def test_failures_in_the_grace_period_are_not_reported(self) -> None:
        self.begin()
        failing = health("test -e once && : > twice; : > once; false", grace_period_seconds=600)
        self.assert_has(self.start(after("twice", "true"), health_check=failing), healthy=None)
        self.assert_has(self.goes("t", "FINISHED"), healthy=None)

    @mesos("HealthCheckTest.CheckCommandTimeout")
    def test_a_health_check_that_takes_too_long_has_failed(self) -> None:
        self.begin()
        self.start(health_check=health(SLEEP, timeout_seconds=0.05, consecutive_failures=1))
        self.reports_health(False)
        self.assert_has(self.goes("t", "KILLED"), healthy=False)

    @mesos("HealthCheckTest.HealthyToUnhealthyTransitionWithinGracePeriod")
    def test_the_first_success_ends_the_grace_period(self) -> None:
        self.begin()
        self.start(health_check=health(FLAPPING, grace_period_seconds=600, consecutive_failures=0))
        self.reports_health(True, False)

    @mesos("HealthCheckTest.HealthyTaskViaHTTP")
    def test_a_page_makes_a_task_healthy(self) -> None:
        self.begin()
        self.start(health_check=port_health("HTTP", self.serve(), path="/ready"))
        self.reports_health(True)

    @mesos("HealthCheckTest.HealthyTaskViaHTTPWithoutType")
    def test_a_health_check_of_a_page_needs_no_type(self) -> None:
        self.begin()
        page = port_health("HTTP", self.serve(), path="/ready")
        del page["type"]
        self.start(health_check=page)
        self.reports_health(True)

    @mesos("HealthCheckTest.HealthyTaskViaTCP")
    def test_a_connection_makes_a_task_healthy(self) -> None:
        self.begin()
        self.start(health_check=port_health("TCP", self.serve()))
        self.reports_health(True)

    @mesos("HealthCheckTest.DefaultExecutorCommandHealthCheck")
    def test_a_task_of_a_group_has_a_health_check(self) -> None:
        self.begin()
        self.start(grouped=True, health_check=health(with_variables('test "$WELL" = yes', WELL="yes")))
        self.reports_health(True)

    @needs_other_users
    @mesos("HealthCheckTest.ROOT_UNPRIVILEGED_USER_DefaultExecutorCommandHealthCheck")
    def test_a_health_check_runs_as_the_user_of_its_task_and_not_of_the_executor(self) -> None:
        self.begin(user="nobody")
        self.start(grouped=True, command_info={"value": f": > made; {SLEEP}", "user": "root"},
                   health_check=health(after("made", "echo checked > made")))
        self.reports_health(True)


@needs_containers
@unittest.skipUnless(os.path.exists(BUSYBOX), "needs busybox-static")
class Images(TaskCase):
    def setUp(self) -> None:
        super().setUp()
        Image(shell(), Env=["PATH=/bin"]).save(self.folder / "shell.tar", "shell:latest")
        self.begin("--isolation", "filesystem/linux", "--images-dir", str(self.folder))

    @mesos("HealthCheckTest.ROOT_HealthyTaskWithContainerImage")
    @differs(STAGING_STATUS)
    def test_the_health_of_a_task_with_an_image_is_reported_and_shown(self) -> None:
        self.start(container=IMAGE, health_check=health("true"))
        self.reports_health(True)
        for shown in self.shown_tasks():
            self.assert_has([one for one in shown["statuses"] if one["state"] != "TASK_STAGING"][1], healthy=True)

    @mesos("HealthCheckTest.ROOT_INTERNET_CURL_HealthyTaskViaHTTPWithContainerImage",
           "HealthCheckTest.ROOT_INTERNET_CURL_HealthyTaskViaHTTPSWithContainerImage",
           "HealthCheckTest.ROOT_INTERNET_CURL_HealthyTaskViaTCPWithContainerImage")
    def test_checks_of_a_port_need_no_program_in_the_image(self) -> None:
        port = self.serve()
        for name, check in {"http": port_health("HTTP", port, path="/ready"), "tcp": port_health("TCP", port),
                            "https": port_health("HTTP", self.serve(tls=True), path="/ready", scheme="https")}.items():
            self.start(name=name, container=IMAGE, health_check=check)
            self.reports_health(True, name=name)

    @mesos("HealthCheckTest.ROOT_DefaultExecutorWithDockerImageCommandHealthCheck")
    def test_a_task_of_a_group_is_checked_in_its_image(self) -> None:
        self.start(grouped=True, container=IMAGE, health_check=health(with_variables("id $WHO", WHO="web")))
        self.reports_health(True)

    @mesos("DefaultExecutorTest.ROOT_INTERNET_CURL_DockerTaskWithFileURI")
    def test_a_task_of_a_group_finds_a_fetched_file_in_its_image(self) -> None:
        (self.folder / "input").write_text("fetched")
        self.finishes(None, grouped=True, container=IMAGE,
                      command_info={"value": 'test "$(cat input)" = fetched', "uris": [value(f"file://{self.folder}/input")]})


if __name__ == "__main__":
    unittest.main()
