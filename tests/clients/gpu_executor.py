"""An executor that runs a task's `data` in a shell at once, reports the output, and keeps the task running."""

import base64
import os
import subprocess

from executor import Executor


class ShellExecutor(Executor):
    def run(self, task: dict) -> None:
        name = task["task_id"]["value"]
        self.tasks[name] = task
        self.update(name, "TASK_RUNNING", message=subprocess.check_output(base64.b64decode(task["data"]), shell=True, text=True))


if __name__ == "__main__":
    ShellExecutor(os.environ).serve()
