"""CRAM-MD5 off the usual path: hashes, renewed files, other senders, silence and limits."""

import contextlib
import hmac
import itertools
import json
import signal
import tempfile
import unittest
from pathlib import Path

from cluster import Daemon, leads, started
from libprocess import Message, Peer
from module_case import BUILD, loading
from waiting import wait_until

HASH = "$5$salt$bEBBoES6mN1a92myl9KKCGagU2AfTOAQKb4/uLgoJ8C"  # The hash of the password `builder`.
COMPLETED, FAILED, ERROR = "AuthenticationCompleted", "AuthenticationFailed", "AuthenticationError"


def credentials(**secrets: str) -> str:
    return json.dumps({"credentials": [{"principal": name, "secret": secret} for name, secret in secrets.items()]})


def response(login: str, challenge: bytes) -> bytes:
    principal, _, secret = login.partition(":")
    return f"{principal} {hmac.new(secret.encode(), challenge, 'md5').hexdigest()}".encode()


class Attempt:
    numbers = itertools.count()

    def __init__(self, peer: Peer, master: str, scheduler: str = "") -> None:
        self.peer, self.master = peer, master
        self.name = f"crammd5-authenticatee({next(self.numbers)})"
        self.send("Authenticate", pid=scheduler or peer.pid)

    def send(self, name: str, **content: object) -> None:
        self.peer.send(self.master, name, sender=self.peer.pid_of(self.name), **content)

    def receive(self, *names: str) -> Message:
        return self.peer.receive(*names, where=lambda message: message.receiver == self.name)

    def challenge(self) -> bytes:
        self.receive("AuthenticationMechanisms")
        self.send("AuthenticationStart", mechanism="CRAM-MD5")
        return bytes(self.receive("AuthenticationStep").content["data"])

    def answer(self, data: bytes) -> str:
        self.send("AuthenticationStep", data=data)
        return self.receive(COMPLETED, FAILED, ERROR).name

    def log_in(self, login: str = "alice:wonderland") -> str:
        return self.answer(response(login, self.challenge()))


class Cram(unittest.TestCase):
    def begin(self, *flags: str, timeout: str = "5mins", with_file: bool = True) -> Peer:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file, self.log = folder / "credentials", folder / "log"
        self.file.write_text(credentials(alice="wonderland", bob=HASH, **{"mad hatter": "tea"}))
        if with_file:
            flags += ("--authenticate-frameworks", "--credentials", str(self.file))
        self.daemon = started(self, Daemon("master", "--v0-api", "--logging-level", "debug", "--authentication-v0-timeout", timeout, *flags,
                                           log=self.enterContext(self.log.open("w"))))
        wait_until(lambda: leads(self.daemon))
        self.master = f"master@127.0.0.1:{self.daemon.port}"
        return self.peer()

    def peer(self, ip: str = "127.0.0.1") -> Peer:
        peer = self.enterContext(contextlib.closing(Peer("0.21", ip=ip)))
        peer.link(self.master)
        return peer

    def logged(self, text: str) -> None:
        wait_until(lambda: text in self.log.read_text())

    def register(self, peer: Peer, sender: str = "") -> None:
        peer.send(self.master, "RegisterFramework", sender=sender, framework={"user": "me", "name": "example"})

    def assert_error(self, peer: Peer, text: str) -> None:
        self.assertIn(text, str(peer.receive("FrameworkError", "FrameworkRegistered").content))

    def assert_served(self, peer: Peer, framework: str) -> None:
        self.reconcile(peer, framework)
        self.assertEqual(peer.receive("StatusUpdate", "FrameworkError").name, "StatusUpdate")

    def reconcile(self, peer: Peer, framework: str) -> None:
        peer.send(self.master, "ReconcileTasks", framework_id=framework, statuses=[{"task_id": "t", "state": "TASK_RUNNING"}])

    def registered(self, peer: Peer) -> str:
        self.assertEqual(Attempt(peer, self.master).log_in(), COMPLETED)
        self.register(peer)
        return str(peer.receive("FrameworkRegistered").content["framework_id"])

    def test_a_response_serves_once(self) -> None:
        first = Attempt(self.begin(), self.master)
        data = response("mad hatter:tea", first.challenge())
        self.assertEqual(first.answer(data), COMPLETED)
        second = Attempt(self.peer(), self.master)
        second.challenge()
        self.assertEqual(second.answer(data), FAILED)

    def test_a_challenge_allows_one_guess(self) -> None:
        attempt = Attempt(self.begin(), self.master)
        challenge = attempt.challenge()
        attempt.send("AuthenticationStep", data=response("alice:guess", challenge))
        self.assertEqual(attempt.answer(response("alice:wonderland", challenge)), FAILED)

    def test_only_the_log_tells_a_hash_from_a_wrong_credential(self) -> None:
        peer = self.begin()
        errors = set()
        for login, why in {"bob:builder": "has a hash of the secret", f"bob:{HASH}": "has a hash of the secret",
                           "alice:guess": "the secret is wrong", "nobody:": "is not in --credentials"}.items():
            self.assertEqual(Attempt(peer, self.master).log_in(login), FAILED, login)
            errors.add(peer.receive("FrameworkError").content["message"])
            self.logged(why)
        self.assertEqual(len(errors), 1)
        self.assertIn("only a hash of its secret", errors.pop())
        for secret in (HASH, "wonderland"):
            self.assertNotIn(secret, self.log.read_text())

    def test_a_master_without_credentials_says_so(self) -> None:
        peer = self.begin(with_file=False)
        self.assertEqual(Attempt(peer, self.master).log_in(), FAILED)
        self.assert_error(peer, "the master has no --credentials")

    @unittest.skipUnless((BUILD / "modules/libmeseta_jwt.so").exists(), "built without meseta_jwt")
    def test_a_master_with_only_a_module_says_so(self) -> None:
        key = self.enterContext(tempfile.NamedTemporaryFile(buffering=0))
        key.write(b"k" * 64)
        peer = self.begin(*loading("meseta_jwt", meseta_jwt={"key_file": key.name}), "--http-authenticators", "meseta_jwt", with_file=False)
        self.assertEqual(Attempt(peer, self.master).log_in(), FAILED)
        self.assert_error(peer, "the master has only an authenticator module")

    def test_a_former_secret_is_refused_at_once(self) -> None:
        peer = self.begin()
        framework = self.registered(peer)
        self.file.write_text(credentials(alice="mirror"))
        self.daemon.process.send_signal(signal.SIGHUP)
        self.logged("reloaded")
        self.reconcile(peer, framework)
        self.assertEqual(peer.receive("StatusUpdate", "FrameworkError").name, "FrameworkError")
        self.assertEqual(Attempt(peer, self.master).log_in(), FAILED)
        self.assertEqual(Attempt(peer, self.master).log_in("alice:mirror"), COMPLETED)

    def test_attempts_of_another_sender_do_not_touch_a_framework(self) -> None:
        peer, other = self.begin(), self.peer()
        framework = self.registered(peer)
        Attempt(other, self.master, peer.pid).challenge()
        self.assertEqual(Attempt(other, self.master, peer.pid).log_in("bob:builder"), FAILED)
        self.assertEqual(Attempt(other, self.master, peer.pid).log_in("mad hatter:tea"), ERROR)
        self.register(peer)
        self.assertEqual(peer.receive("FrameworkRegistered").content["framework_id"], framework)
        self.assert_served(peer, framework)

    def test_a_principal_holds_only_for_the_address_that_proved_it(self) -> None:
        peer = self.begin()
        self.assertEqual(Attempt(peer, self.master).log_in(), COMPLETED)
        self.register(self.peer("127.0.0.2"), sender=peer.pid)
        self.assert_error(peer, "is not authenticated")
        self.register(peer)
        peer.receive("FrameworkRegistered")

    def test_a_registration_waits_for_the_attempt(self) -> None:
        peer = self.begin()
        attempt = Attempt(peer, self.master)
        self.register(peer)
        self.assertEqual(attempt.log_in(), COMPLETED)
        self.assertEqual(peer.receive("FrameworkRegistered", "FrameworkError").name, "FrameworkRegistered")

    def test_silence_ends_the_attempt_and_its_connection(self) -> None:
        peer = self.begin(timeout="1s")
        attempt = Attempt(peer, self.master)
        self.register(peer)
        self.assertIn("--authentication-v0-timeout", attempt.receive(ERROR).content["error"])
        self.assert_error(peer, "is not authenticated")
        wait_until(lambda: not peer.incoming)

    def test_bad_steps_are_named(self) -> None:
        peer = self.begin()
        plain, early, long = (Attempt(peer, self.master) for _ in range(3))
        plain.send("AuthenticationStart", mechanism="PLAIN")
        early.send("AuthenticationStep", data=response("alice:wonderland", b""))
        long.send("AuthenticationStart", mechanism="x" * 4096)
        self.assertIn("the only supported mechanism is CRAM-MD5", plain.receive(ERROR).content["error"])
        self.assertIn("out of order", early.receive(ERROR).content["error"])
        self.logged("more than 4096 bytes")

    def test_attempts_are_bounded_for_an_address_and_for_all(self) -> None:
        peers = [self.begin(), *(self.peer(f"127.0.0.{number}") for number in range(2, 10))]
        for number, peer in enumerate(peers, 1):
            for _ in range(0 if peer is peers[-1] else 64):
                Attempt(peer, self.master).receive("AuthenticationMechanisms")
            Attempt(peer, self.master)
            wait_until(lambda: self.daemon.page("/metrics/snapshot")["v0/messages_dropped"] == number)
        self.logged("too many schedulers are authenticating")
        peers[0].break_incoming()
        self.logged("v0_authentication_failed")
        self.registered(peers[-1])
        for peer in peers:
            peer.break_incoming()
        self.registered(self.peer())
        self.assertLess(self.log.read_text().count("v0_authentication_failed"), 400)

    def test_the_oldest_scheduler_that_has_not_registered_is_forgotten(self) -> None:
        connected, oldest, second, many = self.begin(), self.peer(), self.peer(), self.peer()
        framework = self.registered(connected)
        for scheduler in (oldest.pid, second.pid, *(many.pid_of(f"scheduler({number})") for number in range(1023))):
            self.assertEqual(Attempt(many, self.master, scheduler).log_in(), COMPLETED)
        self.register(oldest)
        self.assert_error(oldest, "is not authenticated")
        self.register(second)
        second.receive("FrameworkRegistered")
        self.assert_served(connected, framework)


if __name__ == "__main__":
    unittest.main()
