"""`meseta convert`, and what `meseta up` says to the files of other programs."""

import pathlib
import subprocess
import tempfile
import unittest

from cluster import MESETA

SAMPLES = pathlib.Path(__file__).resolve().parents[1] / "fuzz/seeds/yaml"


class ConvertTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def meseta(self, *arguments: str, status: int = 0, variables: dict[str, str] | None = None) -> tuple[str, str]:
        ran = subprocess.run([pathlib.Path(MESETA).resolve(), *arguments], capture_output=True, text=True, timeout=120, check=False,
                             cwd=self.folder, env={"HOME": str(self.folder), **(variables or {})})
        self.assertEqual(ran.returncode, status, ran.stderr)
        return " ".join(ran.stdout.split()), ran.stderr

    def write(self, text: str, name: str = "in.yaml") -> str:
        (self.folder / name).write_text(text)
        return name

    def has(self, text: str, *parts: str) -> None:
        for part in parts:
            self.assertIn(part, text)

    def sample(self, name: str) -> tuple[str, str]:
        """Its two services become ready in a simulation."""
        self.meseta("convert", self.write((SAMPLES / name).read_text()), "--out", "out.yaml")
        self.assertEqual(self.meseta("run", "out.yaml")[0].count(" ready "), 2)
        return self.meseta("convert", "in.yaml")

    def test_a_compose_file(self) -> None:
        text, notes = self.sample("compose.yaml")
        self.has(text, "namespace: my-shop", r'command: - postgres - -c - "search_path=a, \"b\""', "pg_isready -d 'my shop'",
                 "data: {path: /var/lib/postgresql/data, size: 1GB}", "secrets: {POSTGRES_PASSWORD: password.txt}",
                 "image: shop:7 instances: 3 resources: {cpus: 0.5, mem: 1024MB}", "- 80 - {port: 53, host: 31053, protocol: udp}",
                 '"rack != rack-2" spread: {by: hostname, max: 1}', "update: {at_once: 2, on_failure: rollback, order: stop_first}",
                 "- www:/www:ro", 'environment: - "URL=postgres://me@db/shop" uses: - db depends_on: - migrate jobs:',
                 "exec ./manage migrate '$ALL'")
        self.has(notes, "in.yaml:18: services.web.cap_add: left out\n", "/logs is lost", "retries: left out: failures is '0'",
                 "URL names 'db'", "'a.b' has an invalid name", "not 8080", "open on all addresses", "constraints[1]: left out",
                 "services.debug: left out")
        self.assertNotIn("SECURITY_WORD", notes)

    def test_a_group_of_marathon(self) -> None:
        text, notes = self.sample("marathon.json")
        self.has(text, "namespace: shop", "data: {path: /rows, size: 100MB}", "agent_secrets: {PASSWORD: shop/db}",
                 "health: {http: /ok, port: port1,", "spread: {by: hostname, max: 1}", "rack =~ rack-[12]", "uris: - /srv/web.tgz",
                 "update: {at_once: 2, unavailable: 1} depends_on: - store-db")
        self.has(notes, "privileged: left out", "servicePort: left out", "HOST is not set", "constraints[2]: left out")
        self.assertNotIn("tasksRunning", notes)

    def test_a_list_of_apps_with_a_cycle_and_similar_names(self) -> None:
        file = self.write('[{"id": "a.b", "cmd": "x", "dependencies": ["a-b"]}, {"id": "a-b", "args": ["y"], "dependencies": ["/a.b"]}]')
        text, notes = self.meseta("convert", file, "--namespace", "mine")
        self.has(text, "namespace: mine", "depends_on: - a-b-2 - name: a-b-2 command: - y")
        self.has(notes, "would be a cycle")

    def test_json_as_programs_write_it(self) -> None:
        text, notes = self.meseta("convert", self.write(r'{"id": "\/a", "cmd": "echo \ud83d\ude00", "instances": 2.0}'))
        self.has(text, 'command: "echo \U0001f600" instances: 2 ')
        self.assertEqual(notes, "")

    def test_variables_come_from_the_shell_and_from_files(self) -> None:
        self.write("\ufeff# note\r\nexport A = file\r\nB=b # note\r\nEMPTY=\r\n", ".env")
        self.write("C='$A'\nD=\"$B\n\\$B\"\nE=loses\n", "web.env")
        file = self.write("services: {web: {image: x, env_file: web.env, environment: "
                          "[A, 'E=${EMPTY:-${B}}.${EMPTY-no}.${B:+yes}.$$B.$ABSENT']}}")
        text, notes = self.meseta("convert", file, variables={"A": "shell"})
        self.has(text, r'- A=shell - "C=$A" - "D=b\n$B" - "E=b..yes.$B."')
        self.has(notes, "ABSENT is not set")

    def test_paths_begin_at_the_result_which_replaces_no_file_unasked(self) -> None:
        file = self.write("services: {web: {image: x, volumes: ['./www:/www']}}")
        (self.folder / "deploy").mkdir()
        out = self.write("mine", "deploy/out.yaml")
        self.has(self.meseta("convert", file, "--out", out, status=2)[1], "--force")
        self.has(self.meseta("convert", file, "--out", file, "--force", status=2)[1], "is the file to read")
        self.meseta("convert", file, "--out", out, "--force")
        self.has((self.folder / out).read_text(), "../www:/www")

    def test_refusals(self) -> None:
        for text, cause in (("services: {a: {image: '${TAG:?set it}'}}", "in.yaml:1:23: the variable TAG is required"),
                            ("services: {a: {image: '${TAG'}}", "is not closed"), ('{"id": "a", "containers": [1]}', "it is a pod"),
                            ("services: [{name: a, image: x}]", "already"), ("", "unknown kind"),
                            ("apiVersion: v1\nkind: Pod", "Kubernetes")):
            self.has(self.meseta("convert", self.write(text), status=2)[1], cause)

    def test_up_names_the_program_of_a_file(self) -> None:
        for text, program in (("services: {a: {image: x}}", "Compose"), ('{"id": "a", "cmd": "x"}', "Marathon"),
                              ("apiVersion: v1\nkind: Pod\n---\napiVersion: v1\nkind: Service", "Kubernetes")):
            error = self.meseta("up", self.write(text), status=2)[1]
            self.has(error, program)
            self.assertEqual("`meseta convert in.yaml`" in error, program != "Kubernetes")


if __name__ == "__main__":
    unittest.main()
