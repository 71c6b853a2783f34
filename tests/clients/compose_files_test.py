"""How Compose files and their variables are found and read, where Docker's Compose is not installed."""

import json
import re
import unicodedata
import unittest

from compose_folder import ComposeFolder

WEB = "services: {web: {image: x, environment: {V: '${A-}.${B-}'}}}"


class ComposeFilesTest(ComposeFolder):
    def install_compose(self, script: str) -> None:
        program = self.home / "bin/docker-compose"
        program.parent.mkdir(exist_ok=True)
        program.write_text(f"#!/bin/sh\nPATH=/usr/bin:/bin\n{script}\n")
        program.chmod(0o755)

    def test_a_project_that_needs_merging_is_converted_with_an_obstacle_and_not_deployed(self) -> None:
        more = "services: {db: {image: y}}"
        cases: list[tuple[dict[str, object], str]] = [
            *(({name: more}, name) for name in ("compose.override.yml", "compose.override.yaml", "docker-compose.override.yml",
                                                "docker-compose.override.yaml")),
            ({".env": "COMPOSE_PATH_SEPARATOR=;;\nCOMPOSE_FILE=compose.yaml;;a:b.yaml", "a:b.yaml": more}, "a:b.yaml"),
            ({"compose.yaml": "include: [db.yaml]", "db.yaml": more}, "db.yaml"),
            ({"compose.yaml": "services: {db: {extends: web}, web: {image: y}}"}, "`extends`")]
        for files, cause in cases:
            self.write({"compose.yaml": WEB, **files})
            text, notes = self.convert()
            self.has(text, "name: db image: y")
            self.assertRegex(notes, f"^meseta: will not work: compose.yaml:1: Docker Compose is needed to .* {cause}; install")
            self.has(self.meseta("up", "--master", "127.0.0.1:1", status=2)[1], "Docker Compose is needed")
            for name in files:
                (self.folder / name).unlink()

    def test_a_project_that_needs_no_merging_needs_no_compose(self) -> None:
        self.write({"compose.yaml": "services: {web: {image: x, user: !reset a, ports: !override ['1:2']}}",
                    "compose.override.yml": "# Nothing yet.\n", "prod.yaml": WEB, "prod.override.yaml": WEB})
        text, notes = self.convert()
        self.has(text, "publish: - 1:2")
        self.assertNotIn("image_user", text)
        self.write({"compose.override.yml": WEB})
        notes += self.convert(COMPOSE_FILE="compose.yaml")[1] + self.meseta("convert", "prod.yaml")[1]
        self.assertNotIn("will not work", notes)
        self.has(self.meseta("convert", "prod.yaml", COMPOSE_FILE="compose.yaml:prod.yaml")[1], "COMPOSE_FILE is ignored")

    def test_up_without_a_file_finds_it_as_compose_does_unless_it_has_a_folder_to_resume(self) -> None:
        def chosen(*flags: str) -> str:
            return self.meseta("up", "--master", "127.0.0.1:1", *flags, status=2)[1]

        broken = "services: {web: {image: '${A:?}'}}"
        for name in ("docker-compose.yaml", "docker-compose.yml", "compose.yml", "compose.yaml"):
            self.write({name: broken})
            self.has(chosen("--dry-run"), f"meseta: {name}:1:")
        self.write({".env": "COMPOSE_FILE=deploy/live.yaml\nB=outer", "deploy/.env": "B=inner\nC=inner",
                    "deploy/live.yaml": "services: {web: {image: '${A:?}'}}"})
        self.has(chosen(), "meseta: deploy/live.yaml:1:")
        self.assertNotIn("live.yaml", chosen("--state-dir", str(self.home / "state")))
        self.write({"deploy/live.yaml": "services: {web: {image: $B-$C}}"})
        self.has(self.meseta("convert", "deploy/live.yaml")[0], "image: outer-inner")

    def test_the_shell_can_choose_other_env_files(self) -> None:
        self.write({"compose.yaml": WEB, ".env": "A=dot\nB=dot", "a.env": "A=a\nB=a", "b.env": "B=b$A"})
        self.has(self.convert(COMPOSE_ENV_FILES="a.env,b.env")[0], "V=a.ba")
        self.has(self.convert(COMPOSE_DISABLE_ENV_FILE="true")[0], "V=.")
        self.has(self.convert(status=2, COMPOSE_ENV_FILES="none.env")[1], "COMPOSE_ENV_FILES: cannot read")

    def test_only_variables_and_commands_with_values_of_env_files_are_sensitive(self) -> None:
        self.write({".env": "W=sesame\nN=2\nNONE=", "a.env": "OF_FILE=x"})
        cases: list[tuple[dict[str, object], str]] = [
            ({"environment": {"A": "a${W}", "B": "$SHELLS", "C": "${NONE:-2}", "W": None}}, "A W"),
            ({"environment": ["A=a$W", "B=sesame", "W"]}, "A W"), ({"env_file": "a.env", "environment": ["B=x"]}, "OF_FILE"),
            ({"command": 'run -p"$W"'}, "command"), ({"entrypoint": ["run", "$W"]}, "command"),
            ({"healthcheck": {"test": ["CMD", "ask", "$W"]}}, "command"),
            ({"image": "x:$N", "ports": ["$N:$N"], "deploy": {"replicas": "$N"}, "command": "sleep 2", "environment": ["A=2"],
              "healthcheck": {"test": "true", "retries": "$N"}}, "")]
        for keys, marked in cases:
            self.write({"compose.yaml": json.dumps({"services": {"web": {"image": "x", **keys}}})})
            text, notes = self.convert(SHELLS="own")
            self.assertEqual(re.findall(r"- (\w+)", "".join(re.findall(r"sensitive:((?:\s+- \w+)+)", text))), marked.split(), keys)
            self.assertEqual("do not commit" in notes, bool(marked))

    def test_an_env_file_sees_the_environment_and_the_earlier_files(self) -> None:
        self.write({"compose.yaml": "services: {web: {image: x, env_file: [a.env, b.env], environment: {P: own}}}",
                    "a.env": "P=a\nQ=a\nR=a", "b.env": "Q=b\nU=$P.$Q.$R.$NONE"})
        text, notes = self.convert()
        self.has(text, "P=own", "U=own.b.a.")
        self.has(notes, "NONE in b.env is not set")

    def test_a_variable_with_only_a_comment_stays_empty_and_has_a_note(self) -> None:
        self.write({"compose.yaml": "name: shop\n" + WEB, ".env": "COMPOSE_PROJECT_NAME= # optional\n"})
        text, notes = self.convert()
        self.has(text, "namespace: shop")
        self.has(notes, "COMPOSE_PROJECT_NAME in .env is empty, but Compose uses the comment after it as the value")

    def test_the_variable_for_the_project_has_the_name_that_compose_gives_it(self) -> None:
        self.write({"compose.yaml": "name: ${P:-My.Shop}\nservices: {web: {image: x, environment: [COMPOSE_PROJECT_NAME]}}"})
        self.has(self.convert()[0], "namespace: my-shop", "COMPOSE_PROJECT_NAME=myshop")

    def test_a_name_with_two_encodings_has_a_note(self) -> None:
        for form, name in (("NFC", "caf"), ("NFD", "cafe")):
            self.write({"compose.yaml": f"name: {unicodedata.normalize(form, 'café')}\n{WEB}"})
            text, notes = self.convert()
            self.has(text, f"namespace: {name} ")
            self.has(notes, f"write `name: {name}`")

    def test_profiles_can_have_blanks_and_a_star_anywhere(self) -> None:
        self.write({"compose.yaml": "services: {a: {image: x, profiles: [p]}, b: {image: x}}"})
        for profiles in ("q, p ", "q,*"):
            self.has(self.convert(COMPOSE_PROFILES=profiles)[0], "name: a ")

    def test_the_standard_tags_of_yaml(self) -> None:
        self.write({"compose.yaml": "services: !!map {web: {image: !!str x, scale: !!int '2', command: !!seq [a], environment: "
                                    "{A: !!str null, B: !!binary aGk=, C: !!null '', D: !!float 1.5}}}"})
        self.has(self.convert(C="shell")[0], "instances: 2", "A=null - B=hi - C=shell - D=1.5")
        self.write({"compose.yaml": "services: {web: {image: !secret x}}"})
        self.has(self.convert(status=2)[1], "'!secret'")

    def test_files_that_cannot_be_included_are_refused_at_their_place(self) -> None:
        for name, cause in (("none.yaml", "cannot read"), ("compose.yaml", "includes itself"), ("oci://a/b", "on this machine")):
            self.write({"compose.yaml": f"# A comment.\ninclude: ['{name}']"})
            self.assertRegex(self.convert(status=2)[1], f"compose.yaml:2:11: .*{cause}")

    def test_endless_input_is_refused_within_little_memory(self) -> None:
        self.wrapper = ["/usr/bin/prlimit", f"--data={400 << 20}"]
        bomb = "x-0: &0 [a, a]\n" + "".join(f"x-{i + 1}: &{i + 1} [*{i}, *{i}]\n" for i in range(28))
        self.write({"big.env": "".join(f"V{i}={'x' * 30_000}\n" for i in range(100)), "twice.yaml": "include: [0.yaml]", "20.yaml": "",
                    **{f"{i}.yaml": f"include: [{i + 1}.yaml, {i + 1}.yaml]" for i in range(20)}})
        shared = "services:\n" + "".join(f" s{i}: {{image: x, %(keys)s}}\n" for i in range(100))
        for text in ("services: {a: {image: x, env_file: /dev/zero}}", "include: [/dev/zero]", "include: [twice.yaml]", bomb + WEB,
                     "services: {a: {image: x, env_file: [{path: /dev/zero, required: false}]}}", shared % {"keys": "env_file: big.env"},
                     "services: {a: {extends: {file: /dev/zero, service: a}}}"):
            self.write({"compose.yaml": text})
            self.assertRegex(self.convert(status=2)[1], "too (large|much)")
        self.write({"compose.yaml": shared % {"keys": f"environment: [{', '.join(f'V{i}' for i in range(100))}]"}})
        self.has(self.convert(status=2, COMPOSE_ENV_FILES="big.env")[1], "too large")
        (self.folder / ".env").symlink_to("/dev/zero")
        for words in (("convert", "compose.yaml"), ("convert", "/dev/zero"), ("up", "/dev/zero"), ("down", "/dev/zero")):
            self.has(self.meseta(*words, status=2)[1], "too large")

    def test_a_compose_that_is_too_old_or_fails_is_named(self) -> None:
        self.write({"compose.yaml": WEB, "compose.override.yml": WEB})
        self.install_compose("echo 1.29.2")
        self.has(self.convert()[1], "version 2 or later")
        self.install_compose('[ "$1" = version ] || exec yes')
        self.has(self.convert(status=2)[1], "more than 16 MB")
        self.install_compose('[ "$1" = version ] || { echo "bad $PWD/$6 ${A-without variables}" >&2; exit 1; }')
        self.has(self.convert(status=2, A="secret")[1], "cannot merge the files: bad compose.override.yml without variables")


if __name__ == "__main__":
    unittest.main()
