"""A served cluster with many tasks, for tests and benchmarks."""

from served import Served
from waiting import wait_until


def with_running_tasks(agents: int, frameworks: int, tasks: int) -> Served:
    """An agent has room for 100 tasks. Each framework has the same number, with the ids 0, 1 and so on."""
    served = Served(f"""
name: large
duration: 10h
cluster: [{{name: agent, count: {agents}, resources: "cpus:100;mem:262144"}}]
costs: {{profile: none}}
frameworks:
  - name: batch
    count: {frameworks}
    tasks_per_accept_max: 100
    batch: {{tasks: {tasks // frameworks}, task: {{resources: "cpus:1;mem:256"}}, duration: 9h}}
""")
    try:
        wait_until(lambda: served.page("/metrics/snapshot").get("master/tasks_running") == tasks // frameworks * frameworks)
    except BaseException:
        served.stop()
        raise
    return served
