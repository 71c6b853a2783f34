"""Small clients that read what existing tools of Mesos read, in the way in which they do it.

They ask for fields without a default, so a missing one is an error.
"""

import ipaddress
import itertools
import json
import re
import urllib.parse
import urllib.request


def expanded(patterns: str) -> set[str]:
    """`a_{b,c}` is a_b and a_c."""
    return {"".join(parts) for pattern in patterns.split()
            for parts in itertools.product(*(part.split(",") for part in re.split("[{}]", pattern)))}


# The keys that mesos_exporter asks for by name, on the leader and on a standby. It logs a warning for each one that is missing.
# Left out: those of modules and isolators that Mesos does not load by default.
MASTER_METRICS = expanded("""
    master/{cpus,gpus,mem,disk}_{,revocable_}{total,used,percent} master/{elected,uptime_secs,outstanding_offers,dropped_messages}
    master/slave_{registrations,reregistrations,removals} master/slave_{shutdowns,unreachable}_{scheduled,canceled,completed}
    master/{slaves,frameworks}_{active,inactive,disconnected} master/{slaves_unreachable,recovery_slave_removals}
    master/tasks_{dropped,error,failed,finished,gone,gone_by_operator,killed,killing,lost,running,staging,starting,unreachable}
    master/messages_{authenticate,deactivate_framework,executor_to_framework,framework_to_executor,exited_executor,kill_task}
    master/messages_{launch_tasks,reconcile_tasks,resource_request,status_update,status_update_acknowledgement,update_slave}
    master/messages_{,re,un}register_{framework,slave} master/messages_{decline,revive,suppress}_offers
    master/{valid,invalid}_{framework_to_executor_messages,executor_to_framework_messages,status_updates,status_update_acknowledgements}
    master/event_queue_{dispatches,http_requests,messages} allocator/mesos/resources/{cpus,mem,disk}/{total,offered_or_allocated}
    allocator/{,mesos/}event_queue_dispatches allocator/mesos/{allocation_runs,allocation_run_latency_ms/count}
    {allocator/mesos/allocation_run,allocator/mesos/allocation_run_latency,registrar/state_store}_ms{,/min,/max,/p50,/p90,/p95,/p99,/p999,/p9999}
    registrar/{registry_size_bytes,queued_operations,state_fetch_ms,log/recovered,log/ensemble_size}""")
AGENT_METRICS = expanded("""
    slave/{cpus,gpus,mem,disk}_{,revocable_}{total,used,percent} slave/{registered,uptime_secs,frameworks_active}
    slave/{recovery_errors,recovery_time_secs,executor_directory_max_allowed_age_secs,container_launch_errors}
    slave/executors_{registering,running,terminating,terminated,preempted} slave/{valid,invalid}_{framework_messages,status_updates}
    slave/tasks_{error,failed,finished,gone,killed,killing,lost,running,staging,starting} gc/path_removals_{pending,succeeded,failed}
    containerizer/mesos/{container_destroy_errors,provisioner/remove_container_errors}
    containerizer/fetcher/{task_fetches_succeeded,task_fetches_failed,cache_size_total_bytes,cache_size_used_bytes}""")


def page(address, path):
    with urllib.request.urlopen(f"http://{address}{path}", timeout=30) as answer:
        return json.load(answer)


def agent_of_offer(offer):
    """The address of the agent and the path of its pages, as frameworks find them."""
    url = offer["url"]
    address = url["address"]
    assert url["scheme"] == "http" and address["hostname"]
    return f"{address['ip']}:{address['port']}", url["path"]


def agents_by_pid(master):
    """The state of each agent by its pid, which the command line of Mesos splits to find it."""
    states = {}
    for agent in page(master, "/slaves")["slaves"]:
        process, address = agent["pid"].split("@")
        states[agent["pid"]] = page(address, f"/{process}/state")
    return states


def sandbox_of(state, task):
    """The folder of a task, as the command line of Mesos looks for it in the state of an agent."""
    for framework in state["frameworks"] + state["completed_frameworks"]:
        for executor in framework["executors"] + framework["completed_executors"]:
            tasks = executor["tasks"] + executor["queued_tasks"] + executor["completed_tasks"]
            if task in [one["id"] for one in tasks]:
                return executor["directory"]
    return None


def addresses_of(master):
    """Names and addresses of running tasks, as a DNS server makes its records of them.

    A task is called as its discovery says, or else by its name, and belongs to its framework.
    """
    state = page(master, "/state")
    hosts = {agent["id"]: agent["pid"].split("@")[1].split(":")[0] for agent in state["slaves"]}
    found = {}
    for framework in state["frameworks"]:
        assert framework["hostname"] is not None and framework["webui_url"] is not None
        for task in framework["tasks"]:
            if task["state"] != "TASK_RUNNING":
                continue
            name = task.get("discovery", {}).get("name", task["name"])
            latest = max((status for status in task["statuses"] if status["state"] == "TASK_RUNNING"),
                         key=lambda status: status["timestamp"])
            inside = [address["ip_address"]
                      for network in latest["container_status"]["network_infos"]
                      for address in network["ip_addresses"]]
            found[f"{name}.{framework['name']}"] = (inside, hosts[task["slave_id"]])
    return found


def ports_in(text):
    """The ports of `[31000-31499, 31600-31600]`."""
    ports = set()
    for part in text.strip("[]").split(", "):
        begin, end = part.split("-")
        ports.update(range(int(begin), int(end) + 1))
    return ports


def services_of(master: str) -> tuple[str, dict[str, tuple[list[int], list[tuple[int, str]]]]]:
    """The leader, and the ports of running tasks in their resources and their discovery, for the SRV records of mesos-dns."""
    state = page(master, "/master/state.json")
    return state["leader"].split("@")[1], {
        task["name"]: (sorted(ports_in(task["resources"]["ports"])),
                       [(port["number"], port["protocol"]) for port in task["discovery"]["ports"]["ports"]])
        for framework in state["frameworks"] for task in framework["tasks"] if task["state"] == "TASK_RUNNING"}


def container_of(master: str, task_id: str) -> tuple[str, dict[str, str]]:
    """The address of a task's agent and the id of its container, as `task exec` finds them: in the first status."""
    task, = page(master, f"/tasks?task_id={task_id}")["tasks"]
    agent, = (agent for agent in page(master, "/slaves")["slaves"] if agent["id"] == task["slave_id"])
    return agent["pid"].split("@")[1], task["statuses"][0]["container_status"]["container_id"]


def task_labels_of(agent: str) -> dict[tuple[str, str, str], list[dict[str, str]]]:
    """By source, framework and executor, as mesos_exporter reads them."""
    return {(executor["source"], framework["id"], executor["id"]): task.get("labels", [])
            for framework in page(agent, "/slave(1)/state")["frameworks"]
            for executor in framework["executors"] for task in executor["tasks"]}


def framework_names_in_metrics(master: str) -> list[str]:
    """mesos_exporter splits the keys at slashes and decodes the names as in a query. A name that is not UTF-8 ends it."""
    parts = [key.split("/") for key in page(master, "/metrics/snapshot") if key.startswith("master/frameworks/")]
    return [urllib.parse.unquote_plus(name, errors="strict") for _, _, name, _, *rest in parts if rest == ["subscribed"]]


def container_series(agent: str) -> list[tuple[str, str, str]]:
    """The labels by which mesos_exporter tells containers apart. Prometheus refuses a page on which they repeat."""
    containers = page(agent, "/monitor/statistics")
    assert all(container["statistics"] for container in containers)
    return [(container["executor_id"], container["framework_id"], container["source"]) for container in containers]


def processes_of(master: str) -> list[tuple[str, int]]:
    """The addresses in all pids. mesos-dns drops the whole state for one malformed pid, and needs the leader's as an IP address."""
    state = page(master, "/master/state.json")
    pids = [state["leader"], *(one["pid"] for one in state["slaves"] + state["frameworks"] if "pid" in one)]
    found = [re.fullmatch(r"[^@]+@([^@]+):(\d+)", pid) for pid in pids]
    return [(str(ipaddress.ip_address(pid[1])), int(pid[2])) for pid in found]


def listed(master: str) -> tuple[list[tuple], ...]:
    """The rows of `agent list`, `framework list` and `task list` of the command line of Mesos."""
    return ([(one["id"], one["hostname"], one["active"]) for one in page(master, "/slaves")["slaves"]],
            [(one["id"], one["active"], one["hostname"], one["name"]) for one in page(master, "/master/frameworks/")["frameworks"]],
            [(one["id"], one["statuses"][-1]["state"], one["framework_id"], one["executor_id"])
             for one in page(master, "/tasks?order=asc&limit=-1")["tasks"]])
