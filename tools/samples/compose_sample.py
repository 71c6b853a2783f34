"""The registry of a release that runs a Compose project, together with the files of the project."""

from images import Image, shell
from joined import NO_REGISTRY
from releases import Has, Release
from sample_daemon import SampleDaemon, lasting_user
from sample_files import ORIGIN
from sample_questions import Answers, record

PROJECT = """name: wiki
services:
  db:
    image: box
    network_mode: host
    stop_grace_period: 100ms
    deploy: {update_config: {monitor: 100ms}}
    volumes:
      - ${ROWS:-rows}:/rows
      - {type: volume, source: logs, target: /logs, volume: {subpath: db}}
volumes: {rows: , other-rows: , logs: }
"""
# Release 0.3.0 ignores these variables and the subpath. A later program that applied them would give the service other data.
VARIABLES = {"COMPOSE_PROJECT_NAME": "staging", "COMPOSE_ENV_FILES": "other.env"}


def write_compose(release: Release) -> Answers:
    """The agent's work folder is not in the sample, because the image is too large."""
    master = SampleDaemon("master", ORIGIN / "compose/master", "--allocation-interval", "20ms", "--disk-reserve", "0B")
    user = lasting_user(master)
    Image(shell(), Cmd=["/bin/sleep", "600"]).save(str(user.home / "box.tar"), "box:latest")
    SampleDaemon("agent", user.home / "agent", "--master", master.address, "--resources", "cpus:1;mem:1024;disk:4096",
                 "--containerizers", "mesos", "--images-dir", user.home, "--docker-registry", NO_REGISTRY)
    user.home = ORIGIN / "compose/wiki"
    user.home.mkdir()
    user.file(PROJECT, "compose.yaml")
    user.file("ROWS=other-rows\n", "other.env")
    variables, commands = VARIABLES, ["up compose.yaml --pull missing"]
    keys = "namespaces namespace framework_id images* services name version volumes* folders*"
    if not release.has(Has.COMPOSE):
        keys = keys.replace(" version", "")  # A later conversion keeps more settings, and so makes a new version.
        variables, commands = {}, ["convert compose.yaml --out wiki.yaml --force", "up wiki.yaml --namespace wiki --pull missing"]
    user.variables |= variables
    for command in commands:
        user.run(*command.split())
    answers = record(user, {"/services": keys})
    master.stop()
    return {"variables": variables, "commands": commands, "answers": answers}
