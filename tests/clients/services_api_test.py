"""The HTTP API of services, and who may use it."""

import base64
import json
import unittest

from cluster import Daemon, leads, started
from service_case import Json, service
from services_api import ApiCase

WEB = {"services": ["web"]}


def scale(instances: object, name: str = "web") -> Json:
    return {"services": [{"name": name, "instances": instances}]}


class Routes(ApiCase):
    def setUp(self) -> None:
        super().setUp()
        self.begin()

    def test_a_service_lives_and_ends(self) -> None:
        self.assertEqual(self.call("")["namespaces"], [])
        self.assertEqual(self.call("/shop/up", self.stack(service(ports=[0])))["lines"], ["web: starts with version 1"])
        self.assertEqual(len(self.settled()["instances"][0]["ports"]), 1)
        self.call("/shop/scale", scale(2))
        self.assertEqual(self.settled()["healthy"], 2)
        self.call("/shop/up", self.stack(service(update={"canary": 1}), set=["services.web.instances=2"]))
        self.assertEqual(self.settled()["state"], "canary")
        self.call("/shop/promote", WEB)
        self.assertEqual(self.settled()["updated"], 2)
        self.call("/shop/rollback", {"services": [{"name": "web", "version": 1}]})
        self.assertEqual(self.settled()["version"], 1)
        self.assertNotIn("instances", self.call("?instances=false")["namespaces"][0]["services"][0])
        self.refused(404, "unknown service", "/shop/db")
        self.call("/shop/down", {"all": True})
        self.until(lambda: self.ask("/shop")[0] == 404)

    def test_data_stay_until_they_are_deleted(self) -> None:
        self.call("/shop/up", self.stack(service(data={"path": "rows", "size": "1MB"})))
        self.settled()
        self.call("/shop/down", WEB)
        self.assertEqual([one["state"] for one in self.settled()["volumes"]], ["kept"])
        self.assertEqual(self.call("/shop")["unknown_volumes"], [])
        self.call("/shop/delete-data", {"services": [{"name": "web", "index": 0}]})
        self.until(lambda: self.ask("/shop")[0] == 404)

    def test_a_repetition_changes_nothing_also_at_the_next_leader(self) -> None:
        self.call("/shop/up", self.stack(service(instances=0)))
        restart = {**WEB, "request_id": "one"}
        first = self.call("/shop/restart", restart)
        self.assertEqual(first.pop("effects"), [{"service": "web", "version": 2, "instances": 0, "keeps_transfers": True}])
        self.assertEqual(self.call("/shop/restart", restart), first)
        self.restart_master()
        self.assertEqual(self.call("/shop/restart", restart), first)
        self.assertEqual(self.settled()["version"], 2)

    def test_a_reader_waits_for_the_next_revision(self) -> None:
        self.call("/other/up", self.stack(service(instances=0)))
        self.refused(404, "unknown namespace", "/shop?revision=1")
        self.until(lambda: (seen := self.call("")["revision"]) and self.call(f"?revision={seen}&wait=1")["revision"] == seen)
        revision = self.call("")["revision"]
        waiting = self.send(f"?revision={revision}&wait=60")
        self.addCleanup(waiting.close)
        self.call("/shop/up", self.stack(service(instances=0)))
        self.assertNotEqual(json.load(waiting.getresponse())["revision"], revision)

    def test_a_dry_run_changes_nothing_and_no_answer_has_a_secret(self) -> None:
        web = service(instances=0, environment={"A": "hush-1"}, secrets={"B": "key"}, files=["notes"],
                      sidecars=[{"name": "side", "command": "true", "environment": {"C": "hush-2"}}])
        files = {"key": "hush-3", "notes": "hush-4"}
        self.assertTrue(self.call("/shop/up", self.stack(web, files=files, dry_run=True))["changes"][0]["new"])
        self.assertEqual(self.call("")["namespaces"], [])
        self.call("/shop/up", self.stack(web, files=files))
        self.settled()
        answer = self.call("/shop/up", self.stack({**web, "command": "another"}, files=files, dry_run=True))
        self.assertEqual(answer["changes"], [{"service": "web", "new": False, "new_version": True, "keys": ["command"]}])
        before, after = (base64.b64decode(answer[key]) for key in ("before", "after"))
        self.assertEqual((b"another" in before, b"another" in after), (False, True))
        self.assertNotIn("hush", str((before, after, answer["lines"], self.call(""))))
        self.assertEqual(self.settled()["version"], 1)

    def test_images_keep_their_digest_and_their_way_of_pulling(self) -> None:
        image = {"service": "web", "name": "registry.invalid/web:1", "pull": "always", "digest": "sha256:" + "a" * 64}
        self.call("/shop/up", self.stack(service(instances=0, image=image["name"]), images=[image]))
        for wanted in (image, {**image, "pull": "missing", "digest": ""}):
            self.call("/shop/restart", {**WEB, "images": [wanted]})
            self.call("/shop/restart", WEB)
            self.assertEqual(self.call("/shop")["images"], [wanted])
        self.refused(400, "digest", "/shop/restart", {**WEB, "images": [{**image, "digest": "x"}]})

    def test_a_long_list_comes_whole(self) -> None:
        names = [f"s{number:03}" for number in range(1000)]
        self.call("/shop/up", self.stack(*(service(name, instances=0) for name in names)))
        self.assertEqual([one["name"] for one in self.call("")["namespaces"][0]["services"]], names)

    def test_a_priority_that_counts_less_is_reported(self) -> None:
        lines = self.call("/shop/up", self.stack(service(instances=0, priority=9)))["lines"]
        self.assertIn("the priority 9 is capped at 0", lines[-1])

    def test_bad_requests_are_refused_by_name(self) -> None:
        (self.folder / "key").write_text("on the disk of the master")
        self.refused(400, "key", "/shop/up", self.stack(service(secrets={"A": str(self.folder / "key")})))
        self.refused(400, "user", "/shop/up", self.stack(service(), user=""))
        self.refused(400, "lower-case", "/Shop/up", self.stack(service()))
        self.refused(404, "unknown namespace", "/shop/restart", WEB)
        self.call("/shop/up", self.stack(service(instances=0)))
        for words, verb, body in (("not JSON", "up", "{"), ("an object", "up", []), ("'dry_run'", "down", {**WEB, "dry_run": True}),
                                  ("all", "down", {}), ("instances", "scale", scale(-1)), ("instances", "scale", scale(None)),
                                  ("did you mean", "scale", scale(1, "wab")), ("request_id", "restart", {**WEB, "request_id": "a b"})):
            self.refused(400, words, f"/shop/{verb}", body)
        for query in ("wait=61", "instances=2", "color=red"):
            self.refused(400, query.split("=")[0], f"/shop?{query}")
        self.refused(405, "GET", "/shop", {})
        self.refused(413, "", "/shop/up", "", {"Content-Length": str(17 << 20)})
        self.refused(415, "application/json", "/shop/down", WEB, {"Content-Type": "text/plain"})
        self.refused(403, "other sites", "/shop/down", WEB, {"Origin": "http://other.invalid"})

    def test_the_name_of_another_scheduler_is_refused(self) -> None:
        self.scheduler("--framework", "shop")
        self.up(service())
        self.refused(409, "meseta handover", "/shop/up", self.stack(service()))

    def test_a_standby_redirects(self) -> None:
        leader = started(self, Daemon("master", "--standby"))
        self.until(lambda: leads(leader))
        self.masters = f"127.0.0.1:{started(self, Daemon('master', '--standby', beside=leader)).port}"
        self.until(lambda: self.ask("/shop/up", self.stack(service(), files={"long": "x" * 200_000}))[0] == 307)


def acl(principals: str, **objects: str) -> Json:
    sides = {"principals": principals, **objects}
    return {key: {"type": names} if names.isupper() else {"values": names.split()} for key, names in sides.items()}


class Teams(ApiCase):
    def setUp(self) -> None:
        super().setUp()
        acls = {"change_namespaces": [acl("ci proxy", namespaces="shop")], "view_namespaces": [acl("ops", namespaces="ANY")],
                "register_frameworks": [acl("ci", roles="builds"), acl("NONE", roles="builds"), acl("proxy", roles="NONE")],
                "run_tasks": [acl("alice", users="root"), acl("NONE", users="root daemon")],
                "create_volumes": [acl("bob", roles="NONE")], "destroy_volumes": [acl("ci", creator_principals="NONE")]}
        self.begin(*self.credentials("alice", "bob", "ci", "ops", "proxy"), "--acls", json.dumps(acls))
        for self.principal, space in (("bob", "blog"), ("alice", "shop")):
            self.call(f"/{space}/up", self.stack(service(instances=0), user="nobody"))

    def test_each_sees_and_changes_only_its_own(self) -> None:
        for self.principal, seen in (("alice", {"shop": True}), ("bob", {"blog": True}), ("ci", {"shop": True}), ("", {}),
                                     ("ops", {"blog": False, "shop": False})):
            self.assertEqual({one["namespace"]: one["may_change"] for one in self.call("")["namespaces"]}, seen)
        self.refused(403, "change_namespaces", "/shop/down", WEB)
        self.refused(403, "change_namespaces", "/shop/listings", {"client": "a"})
        self.principal = "bob"
        self.refused(404, "unknown namespace", "/shop")
        self.refused(404, "unknown namespace", "/shop/down", WEB)
        self.refused(403, "another principal", "/shop/up", self.stack(service(), dry_run=True))
        self.principal = ""
        self.refused(401, "required", "/new/up", self.stack(service()))
        self.principal = "stranger"
        self.refused(401, "invalid", "")

    def test_the_framework_has_the_principal_and_the_user_of_the_caller(self) -> None:
        self.until(lambda: len(self.cluster.page("/frameworks")["frameworks"]) == 2)
        self.assertEqual({(one["name"], one["principal"], one["user"]) for one in self.cluster.page("/frameworks")["frameworks"]},
                         {("shop", "alice", "nobody"), ("blog", "bob", "nobody")})

    def test_a_service_can_do_only_what_a_framework_could(self) -> None:
        self.principal = "bob"
        for words, keys in (("register_frameworks", {"role": "builds"}), ("run_tasks", {"user": "root"}),
                            ("set `user`", {"image": "registry.invalid/web"}), ("create_volumes", {"data": {"path": "rows"}}),
                            ("run_tasks", {"before": [{"name": "step", "command": "true", "user": "root"}]})):
            self.refused(403, words, "/blog/up", self.stack({**service("more", instances=0), **keys}))
        self.refused(403, "run_tasks", "/new/up", self.stack(service(), user="root"))

    def test_a_sidecar_needs_the_rights_of_the_image_that_it_inherits(self) -> None:
        web = service(instances=0, image="registry.invalid/web", sidecars=[{"name": "side", "command": "true"}])
        self.refused(403, "as 'daemon'", "/new/up", self.stack(service(), user="daemon"))
        self.call("/new/up", self.stack(web, user="daemon"))

    def test_a_job_needs_the_rights_of_those_that_follow_it(self) -> None:
        def jobs(**keys: Json) -> Json:
            return {"file": json.dumps({"jobs": [{"name": name, "command": "true", **more} for name, more in keys.items()]})}
        rare = {"schedule": "0 0 29 2 *"}
        self.call("/shop/up", jobs(first=rare, alone=rare, second={"depends_on": ["first"]},
                                   third={"depends_on": ["second"], "user": "root"}))
        self.principal = "ci"
        self.refused(403, "third: the ACL run_tasks", "/shop/restart", {"services": ["first"]})
        for keys in ({"schedule": "* * * * *"}, {}):
            self.refused(403, "third: the ACL run_tasks", "/shop/up", jobs(first=keys))
        self.call("/shop/restart", {"services": ["alone"]})

    def test_a_second_account_gains_no_rights_and_lends_none(self) -> None:
        self.call("/shop/up", self.stack(service("admin", instances=0, user="root"), service(instances=0, user="root")))
        self.settled()
        self.call("/shop/up", self.stack(service(instances=0)))
        self.settled()
        self.principal = "ci"
        self.call("/shop/up", self.stack(service(instances=0, command="true")))
        self.assertEqual(self.settled()["history"][-1]["author"], "ci")
        for verb, body in (("up", self.stack(service(user="root"))), ("scale", scale(1, "admin")), ("down", {"all": True}),
                           ("rollback", {"services": [{"name": "web", "version": 2}]})):
            self.refused(403, "the caller 'ci' run tasks as 'root'", f"/shop/{verb}", body)
        self.refused(403, "owner 'alice' use the role", "/shop/up", self.stack(service(role="builds")))
        self.refused(403, "destroy_volumes", "/shop/forget-data", WEB)
        self.principal = "proxy"
        self.assertIn("web", self.call("/shop/listings", {"client": "a"})["addresses"])
        self.refused(403, "register_frameworks", "/shop/down", WEB)
        self.refused(403, "unknown instances", "/shop/down", {"services": ["web.17"]})


if __name__ == "__main__":
    unittest.main()
