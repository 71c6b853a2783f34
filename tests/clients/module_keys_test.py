#!/usr/bin/env python3
"""Tests the key sets of meseta_jwt. PyJWT writes the keys and signs the tokens."""

import importlib
import importlib.util
import json
import os
import sys
import time
import unittest
from typing import Any

from browser import DEBIAN_PYTHON
from master_client import MasterClient
from module_case import ModuleCase, loading

UNKNOWN = "is signed with an unknown key"


class Signer:
    def __init__(self, name: str, algorithm: str = "ES256", bits: int = 2048) -> None:
        self.jwt = importlib.import_module("jwt")
        rsa, curves = (importlib.import_module("cryptography.hazmat.primitives.asymmetric." + kind) for kind in ("rsa", "ec"))
        self.name, self.algorithm = name, algorithm
        self.key: Any = name * 32
        if algorithm.startswith("RS"):
            self.key = rsa.generate_private_key(65537, bits)
        elif algorithm.startswith("ES"):
            self.key = curves.generate_private_key(getattr(curves, f"SECP{algorithm[2:].replace('512', '521')}R1")())

    def jwk(self, **more: Any) -> dict[str, Any]:
        public = self.key if isinstance(self.key, str) else self.key.public_key()
        return {**json.loads(self.jwt.algorithms.get_default_algorithms()[self.algorithm].to_jwk(public)), "kid": self.name, **more}

    def token(self, header: dict[str, str] | None = None) -> str:
        return self.jwt.encode({"sub": "ann", "exp": int(time.time()) + 600}, self.key, self.algorithm,
                               {"kid": self.name} if header is None else header)


def key_set(*keys: dict[str, Any]) -> str:
    return json.dumps({"keys": keys})


@unittest.skipUnless(importlib.util.find_spec("jwt"), "needs PyJWT (apt-get install python3-jwt python3-cryptography)")
class KeySets(ModuleCase):
    def flags(self, text: str, parameter: str = "jwks_file", **more: str) -> tuple[str, ...]:
        return (*loading("meseta_jwt", meseta_jwt={parameter: self.write("keys", text), **more}),
                "--http-authenticators", "meseta_jwt", "--authenticate-http-readonly")

    def start(self, *arguments: str, **more: str) -> None:
        self.client = MasterClient(self.logging(*self.flags(*arguments, **more), kind="master"))

    def why_not(self, token: str) -> str:
        answer = self.client.send("GET", "/flags", Authorization="Bearer " + token)
        return "" if answer.status == 200 else answer.body.decode().strip().split("the token ")[1]

    def test_the_id_chooses_the_key(self) -> None:
        signers = [Signer(name, name) for name in ("RS256", "RS384", "RS512", "ES256", "ES384", "ES512")]
        self.start(key_set({"kty": "OKP"}, *(one.jwk(alg=one.algorithm, use="sig") for one in signers)))
        self.assertIn("usable keys: 6; skipped keys[0]: expected kty", self.log())
        for one in signers:
            self.assertEqual([self.why_not(one.token(header)) for header in (None, {}, {"kid": "other"})], ["", "", UNKNOWN], one.name)
        signers[0].algorithm = "RS512"
        for wrong in (signers[0].token(), signers[1].token({"kid": "RS512"}), Signer("ES256").token(), Signer("RS256", "HS256").token()):
            self.assertIn("is not validly signed", self.why_not(wrong))

    def test_a_token_cannot_choose_a_weaker_algorithm(self) -> None:
        one = Signer("one", "RS512")
        self.start(key_set(one.jwk(alg="RS512")))
        self.assertEqual(self.why_not(one.token()), "")
        for algorithm, key in (("RS256", one.key), ("none", None)):
            one.algorithm, one.key = algorithm, key
            for header in (None, {}):
                self.assertIn("is not validly signed with RS512", self.why_not(one.token(header)))

    def test_keys_are_rotated_without_a_restart(self) -> None:
        old, new = Signer("old"), Signer("new")
        self.start(key_set(old.jwk()))
        for text, expected in ((key_set(old.jwk()), ["", UNKNOWN]), (key_set(old.jwk(), new.jwk()), ["", ""]),
                               ("\ufeff" + key_set(new.jwk()), [UNKNOWN, ""]), ('{"keys": [', [UNKNOWN, ""]), (key_set(), [UNKNOWN] * 2)):
            self.write("keys", text)
            self.assertEqual([self.why_not(one.token()) for one in (old, new)], expected, text)
        self.assertEqual(self.log().count("the previous keys remain in use"), 1)

    def test_a_single_key_is_read_again_too(self) -> None:
        old, new = Signer("a", "HS256"), Signer("b", "HS256")
        self.start(old.key, "key_file")
        self.write("keys", new.key)
        self.assertIn("is not validly signed", self.why_not(old.token()))
        (self.folder / "keys").unlink()
        self.assertEqual(self.why_not(new.token()), "")

    def test_the_parameter_algorithm_leaves_only_its_keys(self) -> None:
        signers = Signer("secret", "HS256"), Signer("public")
        self.start(key_set(*(one.jwk() for one in signers)), algorithm="HS256")
        self.assertEqual([self.why_not(one.token()) for one in signers], ["", UNKNOWN])

    def test_a_set_without_a_usable_key_is_refused(self) -> None:
        one = Signer("one")
        for text, why in (("\n<html>", "line 2: expected"), (json.dumps(one.jwk()), "expected a set"), (key_set(), "no usable key"),
                          (key_set(one.jwk(use="enc")), "keys[0]: expected 'use' to be sig"),
                          (key_set(one.jwk(x="AQ")), "do not form a valid public key"),
                          (key_set(Signer("weak", "RS256", 1024).jwk()), "2048 to"), (key_set(*[one.jwk()] * 101), "at most 100 keys"),
                          (key_set(Signer("s", "HS256").jwk()), "requires the 'algorithm' parameter"), (" " * 1048577, "at most 1048576")):
            self.refused_start(why, *self.flags(text))
        self.refused_start("pass the file in the 'jwks_file' parameter", *self.flags(key_set(one.jwk()), "key_file"))
        self.refused_start("exactly one of", *self.flags("", key_file="other"))


if __name__ == "__main__":
    if not importlib.util.find_spec("jwt") and sys.executable != DEBIAN_PYTHON and os.path.exists(DEBIAN_PYTHON):
        os.execv(DEBIAN_PYTHON, [DEBIAN_PYTHON, *sys.orig_argv[1:]])
    unittest.main()
