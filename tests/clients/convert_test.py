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
        (self.folder / "www").mkdir()
        self.write("", "www/index.html")
        text, notes = self.sample("compose.yaml")
        self.has(text, "namespace: my-shop private_network: true", r'command: - postgres - -c - "search_path=a, \"b\""',
                 'arguments: - pg_isready - -d - "my shop"', "timeout: 30s failures: 3", "memory_limit: none",
                 "data: folders: - rows:/var/lib/postgresql/data - logs:/logs",
                 "secret_files: - password.txt:/run/secrets/password",
                 "image: shop:7 instances: 3 resources: {cpus: 0.5, mem: 1024MB}", "publish: - 127.0.0.1:8080:80 - 31053:53/udp",
                 '"rack != rack-2" spread: {by: hostname, max: 1}', "update: {at_once: 2, on_failure: rollback, order: stop_first}",
                 "mounts: - www:/www", "capabilities: - NET_ADMIN", '- DB_HOST=db - DB_PORT=5432 - "URL=postgres://me@db/shop" - a.b=c',
                 "depends_on: - db - migrate jobs:", 'command: - migrate - "$ALL" entrypoint: - ./manage')
        self.has(notes, "constraints[1]: left out", "services.debug: left out")

    def test_a_compose_file_for_agents_without_the_private_network(self) -> None:
        text, notes = self.meseta("convert", self.write((SAMPLES / "compose.yaml").read_text()), "--no-private-network")
        self.has(text, "- 80 - {port: 53, host: 31053, protocol: udp}", 'environment: - "URL=postgres://me@db/shop" - a.b=c uses: - db')
        self.has(notes, "URL refers to 'db'", "not 8080", "open on all addresses")
        self.assertNotIn("SECURITY_WORD", notes)

    def test_all_names_of_a_service_become_aliases(self) -> None:
        self.write("A='b' # c\n", "raw.env")
        text, _ = self.meseta("convert", self.write("""services:
          my_db: {image: x, container_name: pg, networks: {back: {aliases: [sql]}}, volumes: ["./rows:/rows"]}
          web: {image: x, links: ["my_db:store"], env_file: [{path: raw.env, format: raw}], user: "1:2", shm_size: 1g,
                tmpfs: "/run:mode=755,size=2m", ulimits: {nofile: {soft: 1, hard: 2}}}"""))
        self.has(text, "aliases: - my_db - pg - store", "_back aliases: - sql", "folders: - rows:/rows", "A='b' # c",
                 "image_user: 1:2 shm_size: 1024MB",
                 "tmpfs: - /run:2MB", "nofile: 1:2")

    def test_services_with_common_volumes_have_one_with_folders(self) -> None:
        self.write("""services:
          job: {image: x, volumes: ["b:/b"], deploy: {mode: replicated-job}}
          many: {image: x, volumes: ["a:/a:ro", "./a:/path:ro"], deploy: {replicas: 3}}
          app: {image: x, volumes: ["a:/a", "b:/b", "./b/../a:/other"], ports: [{target: 1, published: 2, mode: host}]}
          alone: {image: x, volumes: ["c:/c"]}""")
        text, notes = self.meseta("convert", "in.yaml")
        self.has(text, "of: app folders: - a:/a:ro - a_:/path:ro", "data: folders: - a:/a - b:/b - a_:/other",
                 "of: app folders: - b:/b", "data: folders: - c:/c", "{source: ./a, target: /other}", "keep_client_address: true")
        self.assertNotIn("will not work", notes)
        self.has(self.meseta("convert", "in.yaml", "--no-private-network")[0],
                 "data: {path: /c} compose_volumes: - {source: c, target: /c}")

    def test_the_project_is_named_in_the_order_of_compose_and_its_outline_ignores_tags_and_variables(self) -> None:
        file = self.write("name: shop\nservices: {web: {image: x}}")
        self.has(self.meseta("convert", file, variables={"COMPOSE_PROJECT_NAME": "staging"})[0],
                 "namespace: staging", "name: staging", "earlier_namespace: shop")
        self.has(self.meseta("convert", file, "--namespace", "mine")[0], "namespace: mine", "name: shop", "names_namespace: true")

        def outline(image: str, value: str) -> str:
            text, _ = self.meseta("convert", self.write(f"services: {{web: {{image: '{image}', user: $A}}}}"), variables={"A": value})
            return text.split("outline: ")[1][:17]

        self.assertEqual(outline("host:1/x:1", "a"), outline("host:1/x:2@sha256:" + "0" * 64, "b"))
        self.assertNotEqual(outline("host:1/x", "a"), outline("host:1/y", "a"))

    def test_a_folder_with_only_placeholders_is_a_volume_if_a_service_writes_to_it(self) -> None:
        for folder in ("uploads", "plugins"):
            (self.folder / folder).mkdir()
            self.write("", f"{folder}/.gitkeep")
        text, _ = self.meseta("convert", self.write("services: {web: {image: x, volumes: ['./uploads:/u', './plugins:/p:ro']}}"))
        self.has(text, "folders: - uploads:/u", "mounts: - plugins:/p")

    def test_volumes_that_cannot_work_come_first(self) -> None:
        for text, cause in (("volumes: ['v:/v']}}\nvolumes: {v: {external: true}}", "its files are elsewhere"),
                            ("volumes: ['v:/v'], deploy: {mode: replicated-job}}}", "a service with a single instance"),
                            ("volumes: ['v:/app', /app/modules]}}", "would hide this"), ("volumes: ['./none:/v:ro']}}", "has no files"),
                            ("volumes: ['v:/v']}}\nvolumes: {v: {x-meseta: {sise: 1GB}}}", "expected a size")):
            self.assertRegex(self.meseta("convert", self.write("services: {a: {init: true, image: x, " + text))[1],
                             f"^meseta: will not work: .*{cause}")

    def test_what_needs_the_names_of_docker_is_told(self) -> None:
        self.write("resolver 127.0.0.11;", "site.conf")
        text, notes = self.meseta("convert", self.write("""services:
          front: {image: x, healthcheck: {test: "curl http://back/"}, volumes: ["./site.conf:/site.conf", "conf:/etc:ro"]}
          back: {image: x, depends_on: [front, db], environment: [DB=10.0.0.2]}
          db: {image: x, scale: 2, healthcheck: {test: [CMD, ping, -h, db]}, networks: {a: {ipv4_address: 10.0.0.2}}}"""))
        self.has(text, "depends_on: - db - name: db")
        self.assertNotIn("data", text)
        self.has(notes, "no DNS server at 127.0.0.11", "check localhost", "fixed addresses are not supported", "the image's files are used",
                 "the health check of 'front' needs this service", "waits until 'db' is healthy")

    def test_the_port_variables_of_marathon_are_those_of_the_agent(self) -> None:
        app = '{"id": "a", "cmd": "%s", "networks": [{"mode": "container/bridge"}], "container": {"docker": {"image": "x"}, ' \
              '"portMappings": [{"containerPort": 9092}]}}'
        self.assertRegex(self.meseta("convert", self.write(app % "serve --tell $PORT0"))[1], "^meseta: will not work: .*containerPort 0")
        self.assertRegex(self.meseta("convert", self.write(app % "serve"))[1], "^meseta: in.yaml.*PORT0 holds the container's port")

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
        self.write("", "www")
        out = self.write("mine", "deploy/out.yaml")
        self.has(self.meseta("convert", file, "--out", out, status=2)[1], "--force")
        self.has(self.meseta("convert", file, "--out", file, "--force", status=2)[1], "is the input file")
        self.meseta("convert", file, "--out", out, "--force")
        self.has((self.folder / out).read_text(), "../www:/www")

    def test_refusals(self) -> None:
        for text, cause in (("services: {a: {image: '${TAG:?set it}'}}", "in.yaml:1:23: the variable TAG is required"),
                            ("services: {a: {image: '${TAG'}}", "is not closed"), ('{"id": "a", "containers": [1]}', "it is a pod"),
                            ("services: [{name: a, image: x}]", "already"), ("", "unknown kind"),
                            ("apiVersion: v1\nkind: Pod", "Kubernetes")):
            self.has(self.meseta("convert", self.write(text), status=2)[1], cause)

    def test_up_names_the_program_of_a_file(self) -> None:
        self.has(self.meseta("up", self.write("services: {a: {build: ./a}}"), status=2)[1], "docker build -t REGISTRY/a ./a && docker push")
        for text, program in (('{"id": "a", "cmd": "x"}', "Marathon"),
                              ("apiVersion: v1\nkind: Pod\n---\napiVersion: v1\nkind: Service", "Kubernetes")):
            error = self.meseta("up", self.write(text), status=2)[1]
            self.has(error, program)
            self.assertEqual("`meseta convert in.yaml`" in error, program != "Kubernetes")


if __name__ == "__main__":
    unittest.main()
