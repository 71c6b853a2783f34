"""Builders of the messages of the v1 APIs, as JSON."""

import base64
from typing import Any

Json = dict[str, Any]
SLEEP = "exec sleep 600"


def value(text: str) -> Json:
    return {"value": text}


def encoded(data: bytes) -> str:
    return base64.b64encode(data).decode()


def span(seconds: float) -> Json:
    return {"nanoseconds": int(seconds * 1e9)}


def labels(**pairs: str) -> Json:
    return {"labels": [{"key": key, "value": text} for key, text in pairs.items()]}


def capabilities(*names: str) -> list[Json]:
    return [{"type": name} for name in names]


def scalar(name: str, amount: float, **more: Any) -> Json:
    return {"name": name, "type": "SCALAR", "scalar": {"value": amount}, **more}


def resources(cpus: float = 0.1, mem: float = 32, **others: float) -> list[Json]:
    return [scalar(name, amount) for name, amount in {"cpus": cpus, "mem": mem, **others}.items() if amount]


def amounts(entries: list[Json]) -> dict[str, float]:
    """The sum of each scalar, whatever its role."""
    sums: dict[str, float] = {}
    for entry in entries:
        if "scalar" in entry:
            sums[entry["name"]] = round(sums.get(entry["name"], 0) + entry["scalar"]["value"], 3)
    return sums


def task(offer: Json, name: str = "t", command: str | None = SLEEP, **fields: Any) -> Json:
    """A task with an `executor` has no command, unless `fields` give it one as `command_info`."""
    info = {"name": name, "task_id": value(name), "agent_id": offer["agent_id"], "resources": resources(), **fields}
    if "command_info" in info:
        info["command"] = info.pop("command_info")
    elif command is not None and "executor" not in fields:
        info["command"] = value(command)
    return info


def default_executor(framework_id: Json, name: str = "default", **fields: Any) -> Json:
    return {"type": "DEFAULT", "executor_id": value(name), "framework_id": framework_id, "resources": resources(disk=10), **fields}


def launch(*tasks: Json) -> Json:
    return {"type": "LAUNCH", "launch": {"task_infos": list(tasks)}}


def launch_group(executor: Json, *tasks: Json) -> Json:
    return {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": list(tasks)}}}
