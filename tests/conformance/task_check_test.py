"""The `check` of a task, whose results are only reported. Each case runs it for a command and for a task of a group."""

import unittest
import uuid
from collections.abc import Iterator
from typing import Any

from marks import Cause, Difference, differs, mesos
from messages import SLEEP, Json, encoded, task, value
from task_case import AT_ONCE, EMPTY_VARIABLE, FLAPPING, TaskCase, after, health, with_variables

ANY_RESULT = Difference("an executor sends a `check_status` without its type or its result", "status 400", "the update is accepted",
                        Cause.RELEASED, "the updates of such executors arrive today")


def both(test: str) -> tuple[str, str]:
    return f"CommandExecutorCheckTest.{test}", f"DefaultExecutorCheckTest.{test}"


def check(command: str | Json, **fields: Any) -> Json:
    return {"type": "COMMAND", "command": {"command": value(command) if isinstance(command, str) else command}, **AT_ONCE, **fields}


def result(kind: str = "COMMAND", **fields: Any) -> Json:
    return {"type": kind, kind.lower(): fields}


class Checks(TaskCase):
    def kinds(self) -> Iterator[bool]:
        """Whether the task is in a group. Each kind has a framework of its own."""
        self.begin()
        yield False
        self.framework.call("TEARDOWN")
        self.framework = self.scheduler(self.leader)
        yield True

    def reports(self, *results: Json, name: str = "t") -> Json:
        for expected in results:
            status = self.framework.update(name)
            self.assert_has(status, state="TASK_RUNNING", reason="REASON_TASK_CHECK_STATUS_UPDATED", check_status=expected)
        return status

    @mesos(*both("CommandCheckDeliveredAndReconciled"))
    def test_the_exit_code_is_reported_and_reconciled(self) -> None:
        for grouped in self.kinds():
            self.assert_has(self.start(grouped=grouped, check=check(with_variables("exit $CODE", CODE="1"))), check_status=result())
            self.reports(result(exit_code=1))
            self.reconciles_with(check_status=result(exit_code=1))

    @mesos(*both("CommandCheckStatusChange"))
    def test_each_change_of_the_exit_code_is_reported(self) -> None:
        for grouped in self.kinds():
            self.start(grouped=grouped, check=check(FLAPPING))
            self.reports(result(exit_code=1), result(exit_code=0), result(exit_code=1))

    @mesos(*both("CommandCheckSeesParentsEnv"))
    def test_a_check_has_the_variables_of_its_task(self) -> None:
        for grouped in self.kinds():
            self.start(grouped=grouped, command_info=with_variables(SLEEP, CODE="37"), check=check("exit $CODE"))
            self.reports(result(exit_code=37))

    @mesos(*both("CommandCheckSharesWorkDirWithTask"))
    def test_a_check_runs_in_the_folder_of_its_task(self) -> None:
        for grouped in self.kinds():
            self.start(f": > made; {SLEEP}", grouped, check=check(after("made", "true")))
            self.reports(result(exit_code=0))

    @mesos(*both("CommandCheckTimeout"))
    def test_a_check_that_takes_too_long_has_no_exit_code(self) -> None:
        for grouped in self.kinds():
            hang = self.folder / f"hang-{grouped}"
            self.start(grouped=grouped, check=check(f"test -e {hang} && {SLEEP}", timeout_seconds=0.2))
            self.reports(result(exit_code=1))  # An earlier timeout would be no change.
            hang.touch()
            self.reports(result())

    @mesos(*both("CommandCheckAndHealthCheckNoShadowing"))
    def test_an_update_has_the_results_of_both_kinds_of_checks(self) -> None:
        for grouped in self.kinds():
            go = self.folder / f"go-{grouped}"
            self.start(grouped=grouped, check=check("false"), health_check=health(after(go, "true")))
            self.assert_has(self.reports(result(exit_code=1)), healthy=None)
            go.touch()
            self.assert_has(self.reports_health(True), check_status=result(exit_code=1))
            self.reconciles_with(healthy=True, check_status=result(exit_code=1))

    @mesos(*both("HTTPCheckDelivered"))
    def test_the_status_of_a_page_is_reported(self) -> None:
        page = {"type": "HTTP", "http": {"port": self.serve(), "path": "/ready"}, **AT_ONCE}
        for grouped in self.kinds():
            self.assert_has(self.start(grouped=grouped, check=page), check_status=result("HTTP"))
            self.reports(result("HTTP", status_code=200))

    @mesos(*both("TCPCheckDelivered"))
    def test_a_connection_is_reported(self) -> None:
        connection = {"type": "TCP", "tcp": {"port": self.serve()}, **AT_ONCE}
        for grouped in self.kinds():
            self.assert_has(self.start(grouped=grouped, check=connection), check_status=result("TCP"))
            self.reports(result("TCP", succeeded=True))

    @mesos("DefaultExecutorCheckTest.MultipleTasksWithChecks")
    def test_each_task_of_a_group_has_its_own_check(self) -> None:
        self.begin()
        offer, connection = self.framework.offer(), {"type": "TCP", "tcp": {"port": self.serve()}, **AT_ONCE}
        self.framework.accept(offer, self.group(*(task(offer, name, check=connection) for name in "ab")))
        for name in "ab":
            self.assert_has(self.runs(name), check_status=result("TCP"))
            self.reports(result("TCP", succeeded=True), name=name)


class Validation(TaskCase):
    @mesos("CheckTest.CheckInfoValidation")
    @differs(EMPTY_VARIABLE)
    def test_a_task_with_an_invalid_check_is_refused(self) -> None:
        self.begin()
        page = {"type": "HTTP", "http": {"port": self.serve()}}
        self.start(check={**page, "delay_seconds": 0, "interval_seconds": 0, "timeout_seconds": 0})
        self.refuses("check", {}, *({"type": kind} for kind in ("UNKNOWN", "COMMAND", "HTTP", "TCP")), check({}),
                     {**page, "http": {**page["http"], "path": "ready"}},
                     *({**page, f"{time}_seconds": -1} for time in ("delay", "interval", "timeout")))
        self.start(name="lax", check=check({"value": "true", "environment": {"variables": [{"name": "EMPTY"}]}}))

    @mesos("CheckTest.CheckStatusInfoValidation")
    @differs(ANY_RESULT)
    def test_an_executor_may_send_an_incomplete_result(self) -> None:
        self.begin()
        executor = self.running(self.framework)
        executor.update("t", "TASK_RUNNING", check_status=result(exit_code=3))
        self.assert_has(self.framework.update("t"), check_status=result(exit_code=3))
        status = {"task_id": value("t"), "state": "TASK_RUNNING", "source": "SOURCE_EXECUTOR"}
        answers = [executor.post("UPDATE", update={"status": {**status, "uuid": encoded(uuid.uuid4().bytes), "check_status": invalid}})
                   for invalid in ({}, *({"type": kind} for kind in ("UNKNOWN", "COMMAND", "HTTP", "TCP")))]
        self.assertEqual([answer.status for answer in answers], [202] * 5)


if __name__ == "__main__":
    unittest.main()
