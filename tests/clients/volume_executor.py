"""An executor that runs the `data` of each task with the shell, and reports the output as its message."""

import base64
import os
import subprocess

from executor import Executor


class ShellExecutor(Executor):
    def run(self, task: dict) -> None:
        name = task["task_id"]["value"]
        self.tasks[name] = task
        line = base64.b64decode(task["data"]).decode()
        output = subprocess.run(line, shell=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout
        self.update(name, "TASK_RUNNING" if line.endswith("# stay") else "TASK_FINISHED", message=output)


if __name__ == "__main__":
    ShellExecutor(os.environ).serve()
