"""A v0 executor for containers. Its task reports the environment, and finishes when the agent has restarted."""

import json
import os
import socket

from libprocess import address_of
from v0_drivers import Executor


def main() -> None:
    with socket.create_connection(address_of(os.environ["MESOS_SLAVE_PID"])) as probe:
        ip = probe.getsockname()[0]
    executor = Executor("1.11", {**os.environ, "PID": str(os.getpid())}, ip)
    executor.register()
    task = executor.next("RunTask")["task"]["task_id"]
    executor.report(task, "TASK_RUNNING", message=json.dumps(dict(os.environ)))
    executor.reconnect()
    executor.next("ExecutorReregistered")
    executor.report(task, "TASK_FINISHED")
    executor.next("ShutdownExecutor")


if __name__ == "__main__":
    main()
