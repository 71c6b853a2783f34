"""Small clients that read what existing tools of Mesos read, in the way in which they do it.

They ask for fields without a default, so a missing one is an error.
"""

import itertools
import json
import re
import urllib.request


def expanded(patterns: str) -> set[str]:
    """`a_{b,c}` is a_b and a_c."""
    return {"".join(parts) for pattern in patterns.split()
            for parts in itertools.product(*(part.split(",") for part in re.split("[{}]", pattern)))}


# The keys for whose absence mesos_exporter counts an error, on the leader and on a standby.
MASTER_METRICS = expanded("""
    master/{cpus,mem,disk}_{,revocable_}{total,used} master/{elected,uptime_secs,outstanding_offers}
    master/slave_{registrations,reregistrations,removals} master/slave_shutdowns_{scheduled,canceled,completed}
    master/{slaves,frameworks}_{active,inactive,disconnected} master/tasks_{error,failed,finished,killed,lost,running,staging,starting}
    master/{valid,invalid}_{framework_to_executor_messages,executor_to_framework_messages,status_updates,status_update_acknowledgements}
    master/event_queue_{dispatches,http_requests,messages} allocator/mesos/resources/{cpus,mem,disk}/{total,offered_or_allocated}
    allocator/mesos/allocation_run_{,latency_}ms{,/min,/max,/p50,/p90,/p95,/p99,/p999,/p9999}""")
AGENT_METRICS = expanded("""
    slave/{cpus,gpus,mem,disk}_{,revocable_}{total,used} slave/{registered,uptime_secs,frameworks_active}
    slave/executors_{registering,running,terminating,terminated,preempted}
    slave/tasks_{error,failed,finished,killed,lost,running,staging,starting} slave/{valid,invalid}_{framework_messages,status_updates}""")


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
            latest = max(task["statuses"], key=lambda status: status["timestamp"])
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
    task, = page(master, f"/tasks?order=asc&limit=-1&task_id={task_id}")["tasks"]
    agent, = (agent for agent in page(master, "/slaves")["slaves"] if agent["id"] == task["slave_id"])
    return agent["pid"].split("@")[1], task["statuses"][0]["container_status"]["container_id"]


def task_labels_of(agent: str) -> dict[tuple[str, str, str], list[dict[str, str]]]:
    """By source, framework and executor, as mesos_exporter reads them."""
    return {(executor["source"], framework["id"], executor["id"]): task.get("labels", [])
            for framework in page(agent, "/slave(1)/state")["frameworks"]
            for executor in framework["executors"] for task in executor["tasks"]}
