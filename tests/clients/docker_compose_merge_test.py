"""Projects of several Compose files, which Docker's Compose merges. The same program says what they should mean."""

import random
import re
import subprocess
import unittest

from compose_folder import COMPOSE, ComposeFolder

PROJECT: dict[str, object] = {
    ".env": "TAG=7\nSHARED=outer\nPART=sub\nTARGET=/rows",
    "compose.yaml": """name: ${P:-shop}
include:
  - $PART/compose.yaml
  - {path: [jobs/a.yaml, jobs/b.yaml], project_directory: jobs/root, env_file: jobs/own.env}
services:
  web:
    extends: {file: lib/base.yaml, service: base}
    image: web:$TAG
    command: [echo, $$HOME, "$${TAG}", $COMPOSE_PROJECT_NAME]
    ports: ["${PORT:-80}:80"]
    environment: [A=base, TAG, GONE=1]
    volumes: ["./old:${TARGET}"]
    user: root
    cap_add: [NET_ADMIN]
  copy: {extends: plain, environment: {B: copy}}
  plain: {image: x, environment: {B: plain, C: "a: 'b' \\\\ \\"c\\"\\né"}}
  debug: {image: x, profiles: [debug]}
volumes: {rows: {x-meseta: {size: 2GB}}}
""",
    "docker-compose.override.yaml": """services:
  web:
    environment: {A: override}
    volumes: ["rows:/rows"]
    user: !reset null
    cap_add: !override [SYS_TIME]
    ports: ["81:81/udp"]
    unknown: !reset
  plain: {profiles: !reset []}
""",
    "lib/base.yaml": """services:
  base:
    extends: {file: deep/first.yaml, service: first}
    env_file: ${ENV:-base.env}
    volumes: ["${CONF:-./conf}:/conf:ro", {type: bind, source: ../top, target: /top, read_only: true}]
  unused: {extends: {file: none.yaml, service: none}}
""",
    "lib/base.env": "FROM_BASE=$TAG", "lib/conf/a": "", "top/a": "", "lib/deep/site": "",
    "lib/deep/first.yaml": "services: {first: {image: old, volumes: ['./site:/site:ro']}}",
    "sub/.env": "SHARED=inner\nOWN=inner",
    "sub/compose.yaml": """name: other
services:
  db:
    image: db:$OWN
    environment: [OWN, S=$SHARED, D=$$OWN]
    volumes: ["${DATA:-./data}:/data"]
    secrets: [word]
secrets: {word: {file: word.txt}}
""",
    "sub/word.txt": "",
    "jobs/own.env": "OWN=job", "jobs/root/script": "",
    "jobs/a.yaml": "services: {job: {image: a, volumes: ['./script:/script:ro']}}",
    "jobs/b.yaml": "services: {job: {image: $OWN}}"}

# Two values for each key, in the short and in the long syntax.
VALUES: dict[str, list[object]] = {
    "image": ["a:$TAG", "b"], "command": ["run $$X 'a b'", ["c", "${NONE:-d}"]], "user": ["1:2", "$TAG"],
    "environment": [["A=1", "TAG"], {"A": "2", "B": "$$"}], "env_file": ["a.env", [{"path": "b.env"}]],
    "ports": [["127.0.0.1:1:2"], [{"target": 3, "published": "4", "protocol": "udp"}]], "cap_add": [["KILL"], ["CHOWN"]],
    "volumes": [["./conf:/a:ro", "./data:/b"], [{"type": "volume", "source": "rows", "target": "/b"}]],
    "healthcheck": [{"test": "true", "retries": 2}, {"test": ["CMD-SHELL", "x"], "retries": "$TAG"}],
    "ulimits": [{"nofile": 5}, {"nproc": {"soft": 1, "hard": 2}}], "devices": [["/dev/a:/dev/b"], ["/dev/c:/dev/d"]],
    "cap_drop": [["MKNOD"], ["SETUID"]], "dns": ["192.0.2.1", ["192.0.2.2"]], "extra_hosts": [["a:192.0.2.1"], {"b": "192.0.2.2"}],
    "sysctls": [["net.core.somaxconn=9"], {"net.ipv4.tcp_syncookies": 0}], "tmpfs": ["/t", ["/u:size=2m"]], "init": [True, False]}


class ComposeMergeTest(ComposeFolder):
    def setUp(self) -> None:
        if not COMPOSE.exists():
            self.skipTest("needs Docker's Compose (tools/compose.sh)")
        super().setUp()
        self.maxDiff = None
        self.variables["PATH"] = str(COMPOSE.parent)

    def check_against_compose(self) -> None:
        """Compares the result with that for the one file which Compose makes when it resolves everything."""
        flat = subprocess.check_output([COMPOSE, "config", "--no-path-resolution", "--no-normalize"], text=True,
                                       cwd=self.folder, env=self.variables)
        self.write({"flat.yaml": flat})

        def services(file: str) -> list[list[str]]:
            self.meseta("convert", file, "--out", "out.yaml", "--force")
            text = (self.folder / "out.yaml").read_text().split("\nservices:")[1]
            text = re.sub(r"\n    sensitive:(\n      - .*)+", "", text)  # flat.yaml has no env files, so nothing in it is sensitive.
            return sorted(sorted(re.findall(r"[^\s{},]+", one)) for one in text.split("\n  - "))  # Compose sorts the keys.

        self.assertEqual(services("compose.yaml"), services("flat.yaml"))

    def test_variables_and_paths_belong_to_the_file_that_has_them(self) -> None:
        self.write(PROJECT)
        text, notes = self.convert()
        self.has(text, "namespace: shop", "left_out: - debug", 'echo - "$HOME" - "${TAG}" - shop', "lib/deep/site:/site", "lib/conf:/conf",
                 "top:/top", "jobs/root/script:/script", "source: ./sub/data", "sub/word.txt:", "image: db:inner", "image: job ",
                 '"D=$OWN" - OWN=inner - S=outer', "A=override - FROM_BASE=7", "size: 2048MB")
        self.has(notes, "meseta: sub/compose.yaml:6: services.db.volumes[0]", "services.web: the output contains values from env files")
        self.assertNotIn("will not work", notes)
        self.check_against_compose()

    def test_drawn_projects_mean_what_they_mean_in_compose(self) -> None:
        for folder in (".", "lib", "sub"):
            self.write({f"{folder}/a.env": f"E={folder}", f"{folder}/b.env": f"F={folder}$E", f"{folder}/conf": ""})
        self.write({".env": "TAG=7\nCOMPOSE_FILE=compose.yaml:sub/live.yaml", "sub/.env": "TAG=8\nNONE=sub"})
        for seed in range(12):
            draw = random.Random(seed)
            base, web, live, db = ({key: draw.choice(values) for key, values in VALUES.items() if draw.random() < 0.6} for _ in range(4))
            for service in (base, db):
                service.setdefault("image", "x")
            db.pop("ports", None)
            db.pop("volumes", None)
            self.write({"lib/base.yaml": {"services": {"base": base}}, "sub/live.yaml": {"services": {"web": live}},
                        "sub/db.yaml": {"services": {"db": db}},
                        "compose.yaml": {"include": ["sub/db.yaml"], "volumes": {"rows": {}},
                                         "services": {"web": {"extends": {"file": "lib/base.yaml", "service": "base"}, **web}}}})
            with self.subTest(seed=seed):
                self.check_against_compose()

    def test_a_new_override_changes_only_what_it_names(self) -> None:
        self.write({"compose.yaml": """services:
          z_db: {image: x, volumes: ["rows:/rows", "./up:/up"], environment: {PIN: 010, V: 1.10}, ports: ["1:2"], cpus: 0.50}
          a: {image: x, volumes: ["rows:/rows"], depends_on: [z_db]}\nvolumes: {rows: {}}"""})
        before, notes = self.convert()
        self.has(before, "from_folder: true, outline:")
        self.write({"compose.override.yml": "services: {z_db: {environment: {W: new}, volumes: ['./up:/up'], ports: ['1:2']}}"})
        after, later_notes = self.convert()
        self.assertEqual(after.replace(" - W=new", ""), before)
        self.assertEqual(len(later_notes.splitlines()), len(notes.splitlines()))

    def test_projects_that_include_different_files_have_different_outlines(self) -> None:
        outlines = set()
        for image in ("a:1", "a:2", "b:1"):
            self.write({"compose.yaml": "include: [part.yaml]", "part.yaml": {"services": {"db": {"image": image}}}})
            outlines.add(self.convert()[0].split("outline: ")[1][:17])
        self.assertEqual(len(outlines), 2)

    def test_odd_values_come_back_from_compose_unchanged(self) -> None:
        self.write({"compose.yaml": "services: {a: {image: x, environment: {V: $V, W: $W}}}"})
        (self.folder / ".env").write_bytes(b"V=caf\xe9!\n" + "W='a \u2028 \x85 \t\U0001f600 '".encode())
        self.has(self.convert()[1], "the value of V in .env loses the characters")
        written = (self.folder / "compose.yaml").read_text()
        self.meseta("convert", "compose.yaml", "--out", "before.yaml")
        self.write({"compose.override.yml": written})
        self.meseta("convert", "compose.yaml", "--out", "after.yaml")
        self.assertEqual((self.folder / "after.yaml").read_bytes(), (self.folder / "before.yaml").read_bytes())

    def test_an_error_of_compose_names_the_file(self) -> None:
        self.write({"compose.yaml": "services: {a: {image: x}}", "compose.override.yml": "services: {a: {prots: [1]}}"})
        self.assertRegex(self.convert(status=2)[1], "cannot merge the files: validating compose.override.yml: .*prots")


if __name__ == "__main__":
    unittest.main()
