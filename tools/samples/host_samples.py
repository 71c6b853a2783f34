"""The clusters of one machine: the work folder of `meseta local`, and the machine folder of `meseta init`."""

from contextlib import ExitStack

from joined import service
from sample_daemon import LOCAL_PORT, SampleDaemon, lasting_user, sample_host
from sample_files import ORIGIN
from sample_questions import Answers, record

RESOURCES = "cpus:2;mem:1024;disk:1024;ports:[31000-31009]"


def write_local() -> Answers:
    flags = ["--hostname", "laptop", "--resources", RESOURCES]
    local = SampleDaemon("local", ORIGIN / "local/work", *flags, port=LOCAL_PORT)
    user = lasting_user(local)
    user.run("execute", "--master", local.address, "--name", "hello", "--command", "echo hello")
    answers = record(user, {"/slaves": "slaves recovered_slaves id hostname active resources*"})
    local.stop()
    return {"flags": flags, "answers": answers}


def write_machine() -> Answers:
    """The sample also has the logins of the admin and of a team."""
    admin, team = sample_host(ExitStack().callback, ORIGIN / "machine"), lasting_user()
    admin.agent_settings(resources=RESOURCES, containerizers="mesos", disk_reserve="0B")
    admin.init()
    team.variables["HOME"] = str(ORIGIN / "machine/team")
    team.run("login", admin.run("account", "add", "ci", "--deploy", "shop", "--ports", "8080", "--users", "nobody"))
    admin.run("account", "add", "ann", "--viewer")
    team.file("throw-away", "token")
    team.run("up", team.file({"services": [service(instances=0, user="nobody", secrets={"TOKEN": "token"})]}))
    # The tokens are left out, because they expire.
    answers = {"admin": record(admin, {"account": "accounts*", "machine": "", "agents": "slaves id hostname active"}),
               "team": record(team, {"ps": "namespace framework_id services name version wanted history*"})}
    admin.stop()
    return answers
