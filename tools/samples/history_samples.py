"""The history files of a release, each with the events that the release prints for it."""

from collections.abc import Mapping

from releases import Has, Release
from sample_daemon import lasting_user
from sample_files import ORIGIN
from sample_questions import Answers

CLUSTER = [{"name": "node", "count": 2, "resources": "cpus:2;mem:1024;disk:1024"}]
BATCH = {"frameworks": [{"name": "builds",
                         "batch": {"tasks": 6, "task": {"resources": "cpus:1;mem:64"}, "duration": "50ms", "fail": "30%"}}]}
JOBS = "".join(f"{job} {job * 20} 0 {job * 37 % 50 + 1} {job % 3 + 1} -1 -1 -1 600 -1 1 1 1 1 1 1 -1 0\n" for job in range(1, 13))
LOG = {"traces": [{"format": "swf", "jobs": "log.swf"}], "frameworks": [{"name": "hpc", "trace": {}}]}
SERVICES = {"duration": "2m", "services": [{"name": "web", "command": "serve", "instances": 2}],
            "jobs": [{"name": "once", "command": "true"}], "changes": [{"at": "30s", "kind": "update", "service": "web"}]}
# Each history has the feature that it needs, its scenario, its flags, and whether later programs must compute the same digest.
HISTORIES: dict[str, tuple[Has, Mapping[str, object], tuple[str, ...], bool]] = {
    "batch": (Has.NOTHING, BATCH, (), True),
    "real_tasks": (Has.NOTHING, BATCH, ("--backend", "linux"), True),
    "log": (Has.NOTHING, LOG, (), True),
    "model": (Has.TRACE_MODELS, LOG, ("--set", "traces.use=model"), False),
    "services": (Has.SERVICES, SERVICES, (), False),
    "placement": (Has.DETAILS, LOG, ("--set", "detail=placement"), True),
}


def write_histories(release: Release) -> Answers:
    user = lasting_user()
    user.file(JOBS, "log.swf")
    expected = {}
    for name, (feature, scenario, flags, keeps_digest) in HISTORIES.items():
        if release.has(feature):
            history = ORIGIN / "history" / name
            whole: dict[str, object] = {"name": name, "cluster": CLUSTER, **scenario}
            user.run("run", user.file(whole), "--history", history, *flags)
            *events, _summary, digest = user.run("replay", history, "--print").splitlines()
            history.with_suffix(".events").write_text("\n".join(events) + "\n")
            expected[name] = {"events": len(events), "digest": digest if keeps_digest else None}
    return expected
