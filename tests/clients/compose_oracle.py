"""Compares `meseta convert` with `docker compose config`.

Both results are reduced to facts, by key. Each fact that only one of them has needs a note on that key.

    tests/clients/compose_oracle.py FILE...    says for each Compose file whether it has the same meaning, differs or is refused
"""

import collections
import dataclasses
import functools
import json
import math
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml
from cluster import MESETA

Json = Any
Facts = dict[str, set[Any]]

ROOT = Path(__file__).resolve().parents[2]
LIMITS, RESERVED = "deploy.resources.limits.", "deploy.resources.reservations."
# The other keys from which a fact can come.
SOURCES = {"cpus": ["cpu_quota", "cpu_period", LIMITS + "cpus"], "mem_limit": [LIMITS + "memory"], "pids_limit": [LIMITS + "pids"],
           "mem_reservation": [RESERVED + "memory"], "gpus": [RESERVED + "devices"], "scale": ["deploy.replicas", "deploy.mode"],
           "restart": ["deploy.restart_policy.condition"], "command": ["entrypoint"], "environment": ["env_file"], "depends_on": ["links"],
           "networks": ["network_mode"], "container_name": ["hostname", "links"]}
# Values that are copied, as durations or as texts.
DURATIONS = {"stop_grace_period": "stop_grace", "healthcheck.interval": "health.interval", "healthcheck.timeout": "health.timeout",
             "healthcheck.start_period": "health.grace", "healthcheck.start_interval": "health.grace_interval",
             "deploy.restart_policy.delay": "backoff", "deploy.update_config.monitor": "update.healthy_for",
             "deploy.update_config.delay": "update.healthy_for"}
TEXTS = {"image": "image", "working_dir": "working_dir", "user": "image_user", "hostname": "hostname", "stop_signal": "stop_signal",
         "init": "init", "read_only": "read_only", "healthcheck.retries": "health.failures", RESERVED + "cpus": "resources.cpus",
         "deploy.restart_policy.max_attempts": "retries", "deploy.update_config.parallelism": "update.at_once",
         "deploy.update_config.failure_action": "update.on_failure", "deploy.placement.max_replicas_per_node": "spread.max"}
LISTS = {"cap_add": "capabilities", "cap_drop": "dropped_capabilities", "dns": "dns", "dns_search": "dns_search", "dns_opt": "dns_options",
         "extra_hosts": "extra_hosts"}
# The file's service has these for another reason than a key of Compose with the same meaning.
DERIVED = {RESERVED + "cpus", "deploy.update_config.monitor", "deploy.update_config.delay"}
WITHOUT_EFFECT = {"attach", "develop", "expose", "credential_spec", "isolation", "cpu_count", "cpu_percent", "profiles",
                  "healthcheck.disable"}
USUAL = {("runtime", "runc"), ("cgroup", "private")}
# These notes are on keys that are converted, so they excuse no missing fact.
REMARKS = re.compile("an instance that fails this check is replaced|values from env files|as in Compose; use a shell|"
                     "so it becomes a folder in a volume")


@functools.cache
def compose_program() -> str:
    return subprocess.check_output([ROOT / "tools/compose.sh", "--where"], text=True).strip()


def at(value: Json, path: str) -> Json:
    for key in path.split("."):
        value = value.get(key) if isinstance(value, dict) else None
    return value


def seconds(text: str | None) -> float | None:
    units = {"h": 3600, "m": 60, "s": 1, "ms": 0.001}
    return None if text is None else sum(float(number) * units[unit] for number, unit in re.findall(r"([\d.]+)(ms|h|m|s)", text))


def megabytes(size: object) -> int:
    number, unit = re.findall(r"^([\d.]+)([kmg]?)", str(size).lower())[0]
    return math.ceil(float(number) * 1024.0 ** (("", "k", "m", "g").index(unit) - 2))


def one(value: object) -> set[Any]:
    return set() if value in (None, "", False) else {str(value).lower() if isinstance(value, (bool, int, float)) else value}


def label(name: str) -> str:
    return re.sub(r"[^a-z0-9-]+", "-", name.lower()).strip("-")


def leaves(value: Json, path: str) -> Iterator[tuple[str, Json]]:
    if isinstance(value, dict):
        for key, inner in value.items():
            if not key.startswith("x-"):
                yield from leaves(inner, f"{path}.{key}" if path else key)
    elif value not in (None, "", False, []):
        yield path, value


def wanted_program(service: Json) -> Facts:
    entrypoint, command = service.get("entrypoint"), service.get("command") or []
    if entrypoint is not None and not any(entrypoint[:1]):
        entrypoint, command = command or ["(none)"], []
    test = at(service, "healthcheck.test") or ["IMAGE"]
    test = ["NONE"] if at(service, "healthcheck.disable") else test
    restart = at(service, "deploy.restart_policy.condition") or service.get("restart") or "on-failure"
    return {"command": {(tuple(entrypoint or []), tuple(command))},
            "environment": {f"{name}={value}" for name, value in service.get("environment", {}).items() if value is not None},
            "healthcheck.test": {(test[0], " ".join(test[1:])) if test[0] == "CMD-SHELL" else tuple(test)},
            "restart": {"always" if restart in ("unless-stopped", "any") else restart}}


def found_program(service: Json) -> Facts:
    health = service.get("health", {})
    test = ("CMD", *health["arguments"]) if "arguments" in health else ("CMD-SHELL", health["command"]) if "command" in health else \
        ("IMAGE",) if "image" in health else ("NONE",)
    return {"command": {(tuple(service.get("entrypoint", [])), tuple(service.get("command", [])))},
            "environment": set(service.get("environment", [])), "healthcheck.test": {test},
            "restart": {service.get("restart", "always").replace("_", "-")}}


def wanted_rights(service: Json) -> Facts:
    def first(*paths: str) -> Json:
        return next((value for path in paths if (value := at(service, path)) and float(value) > 0), None)

    quota = (first("cpu_quota") or 0) / (first("cpu_period") or 100_000)
    cpus, most = float(first(LIMITS + "cpus", "cpus") or quota), first(LIMITS + "memory", "mem_limit")
    least = first(RESERVED + "memory", "mem_reservation") or most or "128m"
    options = {re.sub(r"^(no-new-privileges)[:=]true$", r"\1", text) for text in service.get("security_opt", [])}
    gpus = service.get("gpus", []) + (at(service, RESERVED + "devices") or [])
    tmpfs = [(text.split(":")[0], text.partition(":")[2].split(",")) for text in service.get("tmpfs", [])]
    return {"cpus": one(math.floor(cpus * 1000 + 0.001) or None), "pids_limit": one(first(LIMITS + "pids", "pids_limit")),
            "mem_limit": one(most and megabytes(most)), "mem_reservation": one(megabytes(least)),
            "shm_size": one(service.get("shm_size") and megabytes(service["shm_size"])),
            "security_opt": {text for text in options if not re.fullmatch("no-new-privileges[:=]false", text)},
            "ulimits": {(name, f"{it.get('soft', 0)}:{it.get('hard', 0)}" if isinstance(it, dict) else str(it))
                        for name, it in service.get("ulimits", {}).items()},
            "sysctls": set(service.get("sysctls", {}).items()),
            "devices": {(it["source"], it["target"], it["permissions"].replace("m", "")) for it in service.get("devices", [])},
            "gpus": {str(it.get("device_ids") or it.get("count", -1)) for it in gpus},
            "tmpfs": {(path, *(megabytes(it[5:]) if it.startswith("size=") else it for it in flags
                               if it not in ("", "rw", "exec", "nosuid", "nodev", "mode=1777"))) for path, flags in tmpfs}}


def found_rights(service: Json, volume_targets: set[str]) -> Facts:
    most = service.get("memory_limit", service["resources"]["mem"])
    devices = [text.split(":") for text in service.get("devices", [])]
    tmpfs = [text.split(":") for text in service.get("tmpfs", [])]
    return {"cpus": one(round(float(service.get("cpu_limit", 0)) * 1000) or None), "pids_limit": one(service.get("pids_limit")),
            "mem_limit": one(most != "none" and megabytes(most)), "mem_reservation": one(megabytes(service["resources"]["mem"])),
            "shm_size": one(service.get("shm_size") and megabytes(service["shm_size"])),
            "security_opt": one("no_new_privileges" in service and "no-new-privileges"),
            "ulimits": set(service.get("rlimits", {}).items()), "sysctls": set(service.get("sysctls", {}).items()),
            "devices": {(parts[0], parts[:2][-1], "r" if parts[-1] == "ro" else "rw") for parts in devices},
            "gpus": one("-1" if "all_gpus" in service else at(service, "resources.gpus")),
            "tmpfs": {(path, *map(megabytes, size)) for path, *size in tmpfs if path not in volume_targets}}


def wanted_mounts(service: Json, config: Json) -> Facts:
    def mount(it: Json) -> tuple[object, ...]:
        source = it.get("source", "")
        source = config["volumes"][source]["name"] if it["type"] == "volume" and source else source and os.path.normpath(source)
        others = {key: value for key, value in leaves(it, "") if key.count(".") > 0 and (key, value) not in
                  (("bind.create_host_path", True), ("bind.propagation", "rprivate"), ("bind.propagation", "private"))}
        size = others.pop("tmpfs.size", None)
        return (source or it["type"], os.path.normpath(it["target"]), it.get("read_only", False), others.pop("volume.subpath", None),
                size and megabytes(size), *others)

    def files(kind: str, folder: str) -> set[Any]:
        return {(config[kind][it["source"]].get("file"), os.path.join(folder, it.get("target", it["source"])),
                 *sorted(set(it) - {"source", "target"})) for it in service.get(kind, [])}

    return {"volumes": set(map(mount, service.get("volumes", []))), "secrets": files("secrets", "/run/secrets"),
            "configs": files("configs", "/")}


def found_mounts(service: Json, wanted: Facts, project: str, folder: Path) -> Facts:
    def path(text: str) -> str:
        return os.path.normpath(folder / text)

    sources = {it["target"]: it["source"] for it in service.get("compose_volumes", [])}
    docker_names = {it[0] for it in wanted["volumes"]}
    mounts: dict[str, tuple[object, ...]] = {}
    for text in [*(at(service, "data.folders") or []), *service.get("volumes", []), *(it + ":ro" for it in service.get("mounts", []))]:
        source, target, *flags = text.split(":")
        is_data = text in (at(service, "data.folders") or [])
        source = sources.get(target, source) if is_data else source
        if not is_data or source.startswith("."):
            source = path(source)
        elif source not in docker_names:
            source = f"{project}_{source}"
        mounts[os.path.normpath(target)] = (source, os.path.normpath(target), bool(flags), service.get("subpaths", {}).get(target), None)
    for target, *size in (text.split(":") for text in service.get("tmpfs", [])):
        if target in {it[1] for it in wanted["volumes"]}:
            mounts[target] = ("tmpfs", target, False, None, megabytes(size[0]) if size else None)
    configs = {mounts.pop(it[1])[:2] for it in wanted["configs"] if it[1] in mounts}
    return {"volumes": set(mounts.values()), "configs": configs,
            "secrets": {(path(text.split(":")[0]), text.split(":")[1]) for text in service.get("secret_files", [])}}


def wanted_network(name: str, config: Json) -> Facts:
    service = config["services"][name]
    joined = {key: config["networks"][key] for key in service.get("networks", {})}
    is_closed = joined and all(it.get("internal") for it in joined.values())
    links = {text.split(":")[1] for other in config["services"].values() for text in other.get("links", []) if text.startswith(name + ":")}
    names = {name, service.get("container_name"), service.get("hostname"), *links} - {None, label(name)}
    return {"networks": one(service.get("network_mode")) | {(it["name"], "internal" in it, "external" in it) for it in joined.values()} |
            {(joined[key]["name"], alias) for key, it in service.get("networks", {}).items() for alias in (it or {}).get("aliases", [])
             if alias not in names | {name}},
            "container_name": set() if service.get("network_mode") == "host" else names,
            "ports": {(it.get("host_ip", "0.0.0.0"), it.get("published", "").split("-")[0], str(it["target"]), it["protocol"].lower(),
                       it["mode"] == "host") for it in service.get("ports", []) if not is_closed}}


def found_network(service: Json, wanted: Facts, project: str) -> Facts:
    def port(it: Json) -> tuple[object, ...]:
        if isinstance(it, dict):
            return ("127.0.0.1" if "loopback" in it else "0.0.0.0", it["port"], it["to"], it["protocol"], True)
        return (*["0.0.0.0", *it.split("/")[0].split(":")][-3:], it.partition("/")[2] or "tcp", False)

    # Docker gives a container these names without any key.
    by_docker = re.compile(rf"{re.escape(project)}-.+-1|[^.]+\.{re.escape(project)}_.+")
    declared = wanted["container_name"] | {it[1] for it in wanted["networks"] if isinstance(it, tuple)}
    aliases = {it for it in service.get("aliases", []) if it in declared or not by_docker.fullmatch(it)}
    in_default = set() if "networks" in service else aliases - wanted["container_name"]
    joined = service.get("networks", [] if "network" in service else [{"name": f"{project}_default", "aliases": in_default}])
    return {"networks": one(service.get("network")) | {(it["name"], "internal" in it, "external" in it) for it in joined} |
            {(it["name"], alias) for it in joined for alias in it.get("aliases", [])},
            "container_name": aliases - in_default, "ports": set(map(port, service.get("publish", [])))}


def order_facts(service: Json, found: Json, result: Json) -> tuple[Facts, Facts]:
    """Returns the wanted and the found facts about dependencies, replicas, updates and placement."""
    others = {it["name"]: it for it in result.get("services", [])}

    def condition(name: str) -> str:
        if name not in others:
            return "service_completed_successfully"
        is_checked = "disable" not in others[name]["health"] and name not in found.get("only_started", [])
        return "service_healthy" if is_checked else "service_started"

    mode, placement = at(service, "deploy.mode"), at(service, "deploy.placement") or {}
    replicas = next(it for it in (at(service, "deploy.replicas"), service.get("scale"), 1) if it is not None)
    return ({"depends_on": {(label(name), it["condition"]) for name, it in service.get("depends_on", {}).items()},
             "scale": {"all" if mode == "global" else str(replicas)},
             "deploy.update_config.order": {at(service, "deploy.update_config.order") or "stop-first"},
             "deploy.placement.constraints": {re.sub(r"^node\.(labels\.)?", "", it) for it in placement.get("constraints", [])},
             "deploy.placement.preferences": {it["spread"].split(".")[-1] for it in placement.get("preferences", [])}},
            {"depends_on": {(name, condition(name)) for name in found.get("depends_on", [])}, "scale": {found.get("instances", "1")},
             "deploy.update_config.order": {(at(found, "update.order") or "start-first").replace("_", "-")},
             "deploy.placement.constraints": set(found.get("constraints", [])),
             "deploy.placement.preferences": one(isinstance(found.get("spread"), str) and found["spread"])})


def facts_of(name: str, config: Json, result: Json, folder: Path) -> tuple[Facts, Facts]:
    """Returns what Compose wants for the service, and what the services file has."""
    service, jobs = config["services"][name], result.get("jobs", [])
    other = next(it for it in result.get("services", []) + jobs if it["name"] == label(name))
    wanted, found = order_facts(service, other, result)
    wanted |= wanted_program(service) | wanted_rights(service) | wanted_mounts(service, config) | wanted_network(name, config)
    found |= found_program(other) | found_rights(other, {it[1] for it in wanted["volumes"]}) | \
        found_mounts(other, wanted, config["name"], folder) | found_network(other, wanted, config["name"])
    is_checked = wanted["healthcheck.test"] != {("NONE",)}
    for key, own in (DURATIONS | TEXTS).items():
        value, copy = at(service, key), at(other, own)
        if key.startswith("healthcheck") and not (is_checked and value and value != "0s"):
            value = copy = None
        copy = None if key in DERIVED and value is None else copy
        wanted[key], found[key] = ({seconds(it)} - {None} if key in DURATIONS else one(it) for it in (value, copy))
    for key, own in LISTS.items():
        wanted[key], found[key] = {it.lower() for it in service.get(key, [])}, {it.lower() for it in other.get(own, [])}
    if other in jobs:  # A job has neither names nor updates, and ends.
        for key in ("deploy.update_config.order", "restart", *["healthcheck.test"] * (not at(service, "healthcheck.test"))):
            wanted[key] = found[key]
    compared = {*wanted, *WITHOUT_EFFECT, *(key for keys in SOURCES.values() for key in keys)}
    for path, value in leaves(service, ""):
        if re.fullmatch(r"networks\..*\.(?!aliases$)\w+", path) or (path.endswith(".restart") and not service.get("links")):
            wanted[path] = {str(value)}
        elif not any(f"{path}.".startswith(key + ".") for key in compared) and (path, str(value)) not in USUAL:
            wanted[path] = {str(value)}
    wanted |= {f"depends_on.{key}.required": {False} for key, it in service.get("depends_on", {}).items() if not it["required"]}
    return wanted, found


@dataclasses.dataclass
class Comparison:
    notes: list[str]  # What `convert` has printed, each without its file and line.
    is_refused: bool
    result: Json  # The services file.
    error: str = ""  # What Compose has said if it refuses the file.
    unnoted: list[str] = dataclasses.field(default_factory=list)  # The differences without a note.

    def noted(self, path: str) -> int:
        """Returns how many items of the key have a note. A note on the whole key, or on one above, counts for all of them."""
        paths = {note.split(": ")[0] for note in self.notes if not REMARKS.search(note)}
        if any(f"{path}.".startswith(it + ".") and it.count(".") > int(it.startswith("services.")) for it in paths):
            return 1_000
        return sum(it.startswith((path + "[", path + ".")) for it in paths)

    def compare_service(self, name: str, config: Json, folder: Path) -> None:
        wanted, found = facts_of(name, config, self.result, folder)
        for key, facts in wanted.items():
            missing, extra = facts - found.get(key, set()), found.get(key, set()) - facts
            noted = sum(self.noted(f"services.{name}.{it}") for it in (key, *SOURCES.get(key, [])))
            if (extra and not missing) or noted < (len(missing) if key == "volumes" else bool(missing)):
                self.unnoted.append(f"services.{name}.{key}: only Compose has {list(missing)}, and only the result has {list(extra)}")

    def compare_definitions(self, config: Json) -> None:
        same = {"name", "external", "internal", "attachable", "file"}
        for kind in ("networks", "volumes", "secrets", "configs"):
            for name, definition in config.get(kind, {}).items():
                for path, value in leaves(definition, ""):
                    is_usual = path in same or (path == "driver" and value in ("bridge", "overlay", "local"))
                    if not is_usual and not self.noted(f"{kind}.{name}.{path}"):
                        self.unnoted.append(f"{kind}.{name}.{path}: the result lacks it")


def compare(file: Path) -> Comparison:
    variables = {"HOME": "/nobody", "PATH": os.environ["PATH"], "PWD": str(file.parent)}

    def run(*command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=file.parent, env=variables, capture_output=True,
                              text=True, timeout=300, check=False)

    converted = run(os.path.abspath(MESETA), "convert", file.name)
    notes = [re.sub(r"^.*?:\d+: ", "", line) for line in converted.stderr.splitlines()]
    made = Comparison(notes, converted.returncode != 0 or "meseta: will not work: " in converted.stderr,
                      yaml.load(converted.stdout, yaml.BaseLoader))
    resolved = run(compose_program(), "--file", file.name, "config", "--format", "json")
    if resolved.returncode != 0:
        made.error = resolved.stderr
    elif not made.is_refused:
        config = json.loads(resolved.stdout.replace("$$", "$"))
        for name in config["services"]:
            made.compare_service(name, config, file.parent)
        made.compare_definitions(config)
    return made


def main() -> int:
    counts: collections.Counter[str] = collections.Counter()
    for file in map(Path, sys.argv[1:]):
        made = compare(file.resolve())
        differences = [note for note in made.notes if not re.search("some defaults differ|values from env files|is not set", note)]
        verdict = "invalid" if made.error else "refused" if made.is_refused else "differs without a note" if made.unnoted else \
            "differs with a warning" if any("warnings" in it for kind in ("services", "jobs") for it in made.result.get(kind, [])) else \
            "differs with a note" if differences else "same meaning"
        counts[verdict] += 1
        print(f"{file}: {verdict}", *made.unnoted, sep="\n    ")
    print(", ".join(f"{verdict}: {count}" for verdict, count in counts.most_common()))
    return int("differs without a note" in counts)


if __name__ == "__main__":
    sys.exit(main())
