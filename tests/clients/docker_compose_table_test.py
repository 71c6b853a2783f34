"""Compares the tables of docs/reference/compose.md, which are made from the converter's table, with Docker's Compose."""

import copy
import json
import random
import re
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

from sizes import sized
from two_computers import need

try:
    import yaml
    from compose_oracle import Comparison, Json, compare, compose_program
except ImportError as error:
    raise unittest.SkipTest("needs python3-yaml") from error

PAGE = Path("docs/reference/compose.md")
SAME = "The same meaning"
# These are resolved before the conversion, and have tests of their own.
RESOLVED = ("/name", "/include", "extends", "profiles")

DEFINITIONS = """
version: '3'
networks:
  front: {driver: bridge, attachable: true}
  back: {name: closed, internal: yes}
  edge: {external: true}
  old: {external: {name: older}}
volumes: {rows: , named: {name: other, driver: local}}
secrets: {word: {file: word.txt, name: a}}
configs: {site: {file: word.txt, name: b}}
"""
# Ways to write the keys that have the same meaning. Lines that begin with the same key exclude each other, and
# so do those that name the same topic in a comment.
SPELLINGS = r"""
command: [a, "b c", "1", ""]
command: a  "b \"c\"" 'd\e' f\ g "" $$H
command: "a 'b;c' \"d\\ne\" `f g` $$(h i) 2>j"
command: a b && c
command: ""
entrypoint: /bin/a -b
entrypoint: [/bin/a, b c]
working_dir: /srv
environment: {A: 1, B: "", C: "a=$$b", D: 1.50, E: true}
environment: [A=1, B=, "C=a = b"]
env_file: a.env
env_file: [comments.env]
env_file: [{path: a.env, format: raw}, {path: none.env, required: false}]
shm_size: 1gb
shm_size: 100000000
tmpfs: /run
tmpfs: ["/run:size=64m,exec,nosuid", "/cache:mode=1777"]
read_only: true
read_only: "on"
init: true
init: false
stop_signal: SIGQUIT
stop_grace_period: 1m30s
hostname: NAME.example.org
container_name: NAME_1
user: "1:2"
ulimits: {nofile: {soft: 10, hard: 20}, memlock: -1}
cap_add: [NET_ADMIN, CAP_SYS_TIME]
cap_drop: [all]
cap_drop: [CHOWN, cap_kill]
security_opt: [no-new-privileges]
security_opt: ["no-new-privileges:true"]
security_opt: [no-new-privileges=false]
devices: [/dev/a, "/dev/b:/dev/c", "/dev/d:/dev/d:r", "/dev/e:/dev/f:rw"]
devices: [{source: /dev/a, target: /dev/b, permissions: rm}]
pids_limit: 100  # limits
pids_limit: -1  # limits
cpus: .3333  # limits
cpus: "1.50"  # limits
cpus: 0  # limits
cpu_quota: 5000  # limits
{cpu_quota: 75000, cpu_period: 50000}  # limits
{mem_limit: 1.5g, mem_reservation: 100m}  # limits gpus
mem_limit: 0  # limits
{deploy: {resources: {limits: {cpus: 2, memory: 1g, pids: 9}}}, cpus: 2, mem_limit: 1g, pids_limit: 9}  # limits
deploy: {resources: {limits: {cpus: '0.5'}, reservations: {cpus: '0.25', memory: 20M}}}  # limits
gpus: all  # gpus
gpus: [{count: 2, driver: nvidia, capabilities: [gpu]}]  # gpus
deploy: {resources: {reservations: {devices: [{count: all, driver: nvidia, capabilities: [gpu, utility]}]}}}  # gpus
deploy: {resources: {reservations: {devices: [{capabilities: [gpu]}]}}}  # gpus
sysctls: {net.core.somaxconn: 1024}  # network
sysctls: ["net.ipv4.ip_local_port_range=1024 65535", kernel.shmmax=1]  # network
network_mode: host  # network
networks: [front, default]  # network
networks: {front: {aliases: [NAME-a]}, back: }  # network
networks: {default: {aliases: [NAME-b]}}  # network
networks: [edge, old]  # network
links: [db, "checked:NAME-c"]  # network
ports: ["PORT1:53/UDP", "127.0.0.1:PORT2:80", "0.0.0.0:PORT3-PORT4:80-81", "PORT1:53/udp"]  # network
ports: [{target: 80, published: PORT1, host_ip: 127.0.0.1, protocol: tcp, mode: host, name: a, app_protocol: http}]  # network
extra_hosts: ["a:192.0.2.1", "b=[2001:db8::1]", "c:2001:db8::2", "d:host-gateway"]
extra_hosts: {a: 192.0.2.1, b: [192.0.2.2, 192.0.2.3]}
dns: 192.0.2.53
dns: [192.0.2.53, "2001:db8::53"]
dns_search: example.org
dns_opt: ["ndots:2"]
volumes: ["rows:/rows", "named:/named:cached", "/srv:/srv:ro", "~/a:/a", "./word.txt:/word:ro"]  # replicas
volumes: [{type: volume, source: rows, target: /rows, volume: {subpath: a/b}, consistency: cached}]  # replicas
volumes: [{type: bind, source: /srv, target: /srv, read_only: true}, {type: tmpfs, target: /t, tmpfs: {size: 10m}}]
scale: 2  # replicas
deploy: {mode: replicated, replicas: 0}  # replicas
deploy: {mode: global}  # replicas
secrets: [word, {source: word, target: other}]
configs: [site, {source: site, target: /etc/site}]
depends_on: [db, unchecked]
depends_on: {db: {condition: service_healthy}, checked: {condition: service_healthy}, once: {condition: service_completed_successfully}}
healthcheck: {test: [CMD, a, b c], interval: 1m30s, timeout: 2s, retries: 5, start_period: 10s}
healthcheck: {test: "a || b", retries: 0}
healthcheck: {interval: 2s, timeout: 0s, start_period: 1m, start_interval: 1s}
healthcheck: {disable: true, interval: 1s}
healthcheck: {test: [NONE]}
restart: always
restart: unless-stopped
restart: on-failure
{restart: always, deploy: {restart_policy: {condition: on-failure, delay: 5s, max_attempts: 0}}}
{restart: "no", deploy: {restart_policy: {condition: any}}}
deploy: {update_config: {parallelism: 2, monitor: 5s, failure_action: rollback, order: stop-first}}  # replicas
deploy: {update_config: {delay: 5s, order: start-first}}  # replicas
deploy: {placement: {constraints: [node.labels.a == b], max_replicas_per_node: 1}}  # replicas
deploy: {placement: {preferences: [{spread: node.labels.rack}]}}  # replicas
expose: [80]  # network
{attach: false, isolation: default, cpu_count: 1, cpu_percent: 50, credential_spec: {file: a}, develop: {watch: []}}
{runtime: runc, cgroup: private, privileged: false, tty: false, labels: {}}
""".strip().splitlines()
OTHERS = {"db": {"image": "x"}, "unchecked": {"image": "x", "healthcheck": {"disable": True}}, "once": {"image": "x"},
          "checked": {"image": "x", "healthcheck": {"test": "a"}},
          "last": {"image": "x", "depends_on": {"once": {"condition": "service_completed_successfully"}}}}
EXPECTED_NOTES = re.compile("some defaults differ|values from env files|an instance that fails this|becomes a job, which|"
                            "cut off before the|is shared only between projects|waits until 'checked'")


def schema() -> Json:
    """Returns the JSON schema that the program of Compose contains."""
    program = Path(compose_program()).read_bytes()
    start = program.rindex(b"{", 0, program.rindex(b'"$schema"', 0, program.index(b'"title": "Compose Specification"')))
    return json.JSONDecoder().raw_decode(program[start:start + 1_000_000].decode(errors="replace"))[0]


def keys_of_schema(node: Json, whole: Json, path: str) -> Iterator[str]:
    if "$ref" in node:
        folder, name = node["$ref"].split("/")[1:]
        yield from keys_of_schema(whole[folder][name], whole, path)
    for part in (*node.get("oneOf", []), *node.get("anyOf", []), *node.get("allOf", []), *([node["items"]] if "items" in node else [])):
        yield from keys_of_schema(part, whole, path)
    for key, part in node.get("properties", {}).items():
        yield re.sub(r"^/services\.\*\.", "", path + key)
        yield from keys_of_schema(part, whole, f"{path}{key}.")
    for pattern, part in node.get("patternProperties", {}).items():
        if pattern != "^x-":
            yield from keys_of_schema(part, whole, path + "*.")


def rows() -> Iterator[tuple[str, str, str]]:
    """Yields the heading, the key and the text of each row of the tables, for each of its keys."""
    generated = PAGE.read_text(encoding="utf-8").split("<!-- Generated from")[1].split("<!-- End")[0]
    for heading, section in re.findall(r"(?ms)^### (.*?)$(.*?)(?=^### |\Z)", generated):
        for keys, text in re.findall(r"(?m)^\| (`.*?) \| (.*) \|$", section):
            for start, ends in re.findall(r"`([^`{]+)\{?([^`}]*)\}?`", keys):
                yield from ((heading, start + end, text) for end in ends.split(","))


def contains(outer: str, key: str) -> bool:
    return f"{key}.".startswith(outer + ".")


def unconverted_rows() -> dict[str, tuple[str, str]]:
    """Returns the heading and the text for each key of which no part is converted."""
    converted = [key for heading, key, _ in rows() if heading == SAME] + ["/services"]
    found: dict[str, tuple[str, str]] = {}
    # A text that begins with `*` is for some values, so it counts only if the key has no other row.
    for heading, key, text in sorted(rows(), key=lambda row: row[2].startswith("*")):
        if not any(contains(key, other) for other in converted):
            found.setdefault(key, (heading, text))
    return found


def paths_in(value: Json, path: str) -> Iterator[str]:
    yield path.rstrip(".")
    for item in value if isinstance(value, list) else []:
        yield from paths_in(item, path)
    for key, inner in value.items() if isinstance(value, dict) else []:
        yield from paths_in(inner, f"{path}{key}.")


def merged(first: Json, second: Json) -> Json:
    if not (isinstance(first, dict) and isinstance(second, dict)):
        return second
    return first | {key: merged(first.get(key), value) for key, value in second.items()}


def service_of(number: int, spellings: list[str]) -> Json:
    service = {"image": "x"}
    for line in spellings:
        service = merged(service, yaml.safe_load(line.replace("NAME", f"name{number}").replace("PORT", str(100 + number))))
    return service


def nested(path: str, value: Json, name: str) -> Json:
    """Returns the part of a file that has the value at the path, with the other keys that this needs."""
    beside = {"volumes": {"type": "volume", "source": name, "target": "/a"}, "secrets": {"source": "word"}, "configs": {"source": "site"},
              "gpus": {}, "devices": {"capabilities": ["gpu"]}}
    for key in reversed(path.split(".")):
        value = {("db" if path.startswith("depends_on") else name) if key == "*" else key:
                 [beside[key] | value] if key in beside and isinstance(value, dict) else value}
    return value


class ComposeTable(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        need(compose_program(), root=False)
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))) / "My_Shop"
        self.folder.mkdir()
        (self.folder / "word.txt").write_text("a")
        (self.folder / "a.env").write_text("F=g h\nA=loses\n")
        (self.folder / "comments.env").write_text("G=#h\nI=j # k\nL=m#n\n")

    def compare(self, services: Json, definitions: Json = None) -> Comparison:
        file = self.folder / "compose.yaml"
        file.write_text(json.dumps(merged(yaml.safe_load(DEFINITIONS), definitions or {}) | {"services": OTHERS | services}, indent=1))
        return compare(file)

    def check_same(self, services: Json) -> None:
        made = self.compare(services)
        self.assertEqual((made.error, made.unnoted, [note for note in made.notes if not EXPECTED_NOTES.search(note)]), ("", [], []))

    def test_each_key_of_the_schema_has_a_row_and_no_other_key_has_one(self) -> None:
        whole = schema()
        keys, listed, left_out = set(keys_of_schema(whole, whole, "/")), {key for _, key, _ in rows()}, unconverted_rows()
        self.assertGreater(len(keys), 300)
        self.assertEqual(listed - keys, set())
        # The row of a key that has no effect or is left out also holds for the keys in it.
        wholly = [*left_out, *(key for _, key, text in rows() if text == "nothing")]
        self.assertEqual([key for key in sorted(keys)
                          if not any(contains(key, other) for other in listed) and not any(contains(other, key) for other in wholly)], [])

    def test_each_key_that_is_not_converted_gets_what_its_row_says(self) -> None:
        services, definitions, expected = {}, {}, []
        for number, (key, (heading, text)) in enumerate(unconverted_rows().items()):
            name, value = f"n{number}n", False if text.startswith("*`false`") else "192.0.2.1" if "ipv4_" in key else True
            if not key.startswith("/"):
                services[name] = {"image": "x"} | nested(key, value, name)
            else:
                kind, _, inner = key[1:].partition(".*.")
                services[name] = {"image": "x", kind: [name + ":/a" * (kind == "volumes")]}
                is_file = kind in ("secrets", "configs") and heading != "Refused"
                definitions.setdefault(kind, {})[name] = ({"file": "word.txt"} if is_file else {}) | {inner or "model": value}
            expected.append((key, name, heading, text))
        made = self.compare(services, definitions)
        warned = {it["name"] for it in made.result["services"] if "warnings" in it}
        for key, name, heading, text in expected:
            with self.subTest(key):
                notes = [note.split(": ", 1)[1] for note in made.notes if f".{name}" in note.split(": ")[0]]
                self.assertTrue(any(note.split(": ")[-1] in text for note in notes), notes)
                self.assertEqual(name in warned, heading in ("Not enforced", "Probably will not work"))

    def test_each_key_with_the_same_meaning_is_converted_as_compose_reads_it(self) -> None:
        services = {f"s{number}": service_of(number, [line]) for number, line in enumerate(SPELLINGS)}
        self.check_same(services)
        used = {*paths_in(yaml.safe_load(DEFINITIONS), "/"), *(path for it in services.values() for path in paths_in(it, ""))}
        self.assertEqual([key for heading, key, _ in rows() if heading == SAME and not key.startswith(RESOLVED) and
                          not any(re.fullmatch(key.replace("*", r"\w+"), path) for path in used)], [])

    def test_generated_projects_have_the_same_meaning(self) -> None:
        for seed in range(sized(8, 200)):
            choice, services = random.Random(seed), {}
            for number in range(choice.randint(1, 4)):
                taken: set[str] = set()
                lines = []
                for line in choice.sample(SPELLINGS, choice.randint(1, 25)):
                    topics = {*yaml.safe_load(line), *line.partition("  # ")[2].split()} - {"deploy"}
                    topics |= {"replicas"} if topics & {"container_name", "volumes"} else set()
                    if not topics & taken:
                        taken |= topics
                        lines.append(line)
                services[f"s{number}"] = service_of(number, lines)
            with self.subTest(seed=seed):
                self.check_same(services)

    def test_values_that_differ_have_a_note(self) -> None:
        made = self.compare({f"s{number}": service_of(number, [line]) for number, line in enumerate((
            "entrypoint: []", "restart: 'no'", "restart: on-failure:3", "depends_on: [checked, once]", "ports: [80, '127.0.0.1::81']",
            "network_mode: bridge", "tmpfs: '/a:uid=1'", "volumes: [/a, './word.txt:/b', './none:/c', 'rows:/d:z']", "cap_add: [ALL]",
            "healthcheck: {test: a, start_interval: 1s}", "sysctls: [vm.max_map_count=1]", "devices: [vendor.example/gpu=all]",
            "{networks: [back], ports: ['80:80']}", "gpus: [{device_ids: ['0']}]", "ports: ['1:1/sctp']", "command: ['']"))})
        self.assertEqual((made.error, made.is_refused, made.unnoted), ("", False, []))

    def test_the_comparison_notices_a_difference_without_a_note(self) -> None:
        made = self.compare({"a": {"image": "x", "cap_drop": ["ALL"], "tty": True}})
        config = {"name": "my_shop", "networks": {"default": {"name": "my_shop_default"}},
                  "services": {"a": {"image": "x", "cap_drop": ["ALL"], "tty": True, "networks": {"default": None}}}}
        for key, value in (("tty", True), ("cap_drop", ["KILL"]), ("stdin_open", True), ("cpus", 1)):
            changed, made.unnoted = copy.deepcopy(config), []
            changed["services"]["a"][key] = value
            made.compare_service("a", changed, self.folder)
            self.assertEqual(len(made.unnoted), key != "tty", made.unnoted)


if __name__ == "__main__":
    unittest.main()
