#!/usr/bin/env python3
"""Measures how long large traces take to read and describe, and how much memory that needs.

    bench/simulator/traces.py build/meseta [JOBS]
"""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator

FRAMEWORKS = 1000


def tasks(jobs: int) -> Iterator[str]:
    yield "name,cpus,mem,framework,agent\n"
    for job in range(jobs):
        yield f"task-{job},0.5,{512 + job % 7},f{job % FRAMEWORKS},a-{job % 10000:04}\n"


def batsim(jobs: int) -> Iterator[str]:
    yield '{"profiles": {"p": {"type": "delay", "delay": 60}}, "jobs": ['
    for job in range(jobs):
        yield ("," if job else "") + json.dumps({"id": job, "subtime": job, "walltime": 99, "res": 2, "profile": "p"})
    yield "]}"


def google(jobs: int) -> Iterator[str]:
    for after, kind in enumerate("036"):
        for job in range(jobs):
            yield (f'{{"time":"{(600 + job + after) * 10**6}","type":"{kind}","collection_id":"{330587238433 + job // 9}",'
                   f'"scheduling_class":"1","collection_type":"0","priority":"103","instance_index":"{job % 9}",'
                   '"machine_id":"23624491139","resource_request":{"cpus":0.008392333984375,"memory":0.0094757080078125},'
                   '"constraint":[]}\n')


def azure(jobs: int) -> Iterator[str]:
    for job in range(jobs):
        created = job * 7919 % 8000 * 300
        yield f"{job:012}{'v' * 52},{job % 6000:064},{'d' * 88},{created},{created + 900},99.369869,3.42,10.19,Unknown,2,4\n"


def philly(jobs: int) -> Iterator[str]:
    attempt = {"start_time": "2017-10-07 01:12:09", "end_time": "2017-10-07 01:13:23",
               "detail": [{"ip": "m47", "gpus": ["gpu0", "gpu1"]}]}
    for job in range(jobs):
        yield ("," if job else "[") + json.dumps(
            {"status": "Pass", "vc": "ee9e8c", "jobid": f"application_1506638472019_{job}", "attempts": [attempt],
             "submitted_time": "2017-10-07 01:11:39", "user": "ce2f4c"})
    yield "]"


def measure(program: str, folder: pathlib.Path, make: Callable[[int], Iterator[str]], jobs: int) -> None:
    with open(folder / "jobs", "w", encoding="utf-8") as file:
        file.writelines(make(jobs))
    selections = [f"{{select: {{framework: f{n}}}}}" for n in range(min(jobs, FRAMEWORKS))] if make is tasks else ["{}"]
    (folder / "s.yaml").write_text(
        'name: s\nduration: 1s\ncluster: [{name: a, count: 10000, resources: "cpus:16;mem:65536"}]\n'
        f"traces: [{{format: {make.__name__}, jobs: jobs}}]\nframeworks:\n" +
        "".join(f"  - {{name: f{n}, trace: {selection}}}\n" for n, selection in enumerate(selections)))
    with subprocess.Popen([program, "trace", folder / "s.yaml", "--json"], stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        read = json.load(process.stdout)["traces"][0]["recorded"]["jobs"]
        _, _, used = os.wait4(process.pid, 0)
    print(f"{make.__name__:7} {read} jobs, file {(folder / 'jobs').stat().st_size / 2**20:4.0f} MiB: "
          f"{used.ru_utime + used.ru_stime:.2f} s of CPU time, {used.ru_maxrss / 1024:.0f} MiB of memory")


def main() -> None:
    if not 2 <= len(sys.argv) <= 3:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        for make in (tasks, batsim, google, azure, philly):
            measure(sys.argv[1], pathlib.Path(folder), make, int(sys.argv[2]) if len(sys.argv) > 2 else 200_000)


if __name__ == "__main__":
    main()
