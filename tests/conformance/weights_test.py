"""The weights of roles, as operators set and read them at /weights."""

import contextlib
import unittest

from case import Master
from holdings import ANN, ANY, BOB, STRANGER, GuardedMaster, RoleCase, acl, acls
from marks import Cause, Difference, differs, mesos
from streams import Login, request
from verdicts import starts

WEIGHTS = {"a": 2, "b": 4}

FLAG_NOT_STORED = Difference("`--weights` at the first start of a master", "are stored, and the flag is ignored from then on",
                             "hold only while the master has the flag", Cause.RELEASED, "a restart with another value changes them")


def put(master: Master, weights: dict[str, float], login: Login = ANN) -> int:
    body = [{"role": role, "weight": weight} for role, weight in weights.items()]
    return request(master.port, "/weights", body, login, "PUT").status


class WeightsCase(RoleCase):
    def assert_weights(self, master: Master, expected: dict[str, float], login: Login = None) -> None:
        answer = master.request("/weights", login=login)
        self.assertEqual({one["role"]: one["weight"] for one in answer.json}, expected)
        self.assertEqual(answer.headers["Content-Type"], "application/json")


class Refusals(WeightsCase):
    leader: Master

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.enterClassContext(contextlib.closing(GuardedMaster()))

    def assert_invalid(self, *bodies: object) -> None:
        for body in bodies:
            self.assertEqual(self.leader.request("/weights", body, method="PUT").status, 400, body)
            self.assert_weights(self.leader, {})

    @mesos("DynamicWeightsTest.PutInvalidRequest")
    def test_a_body_must_be_a_list_of_weights(self) -> None:
        self.assert_invalid('[{"weight": 3, "role"}]', [{"weight": 3, "other": "a"}])

    @mesos("DynamicWeightsTest.ZeroWeight", "DynamicWeightsTest.NegativeWeight", "DynamicWeightsTest.NonNumericWeight")
    def test_a_weight_is_a_positive_number(self) -> None:
        self.assert_invalid(*([{"role": "a", "weight": weight}] for weight in (0, -2, "two")))

    @mesos("DynamicWeightsTest.MissingRole")
    def test_a_weight_needs_a_role(self) -> None:
        self.assert_invalid('weights=[{"weight": 2}]', [{"role": "", "weight": 2}], [{"role": " ", "weight": 2}])

    @mesos("DynamicWeightsTest.UnauthenticatedUpdateWeightRequest", "DynamicWeightsTest.UnauthenticatedQueryWeightRequest")
    def test_strangers_neither_set_nor_read_weights(self) -> None:
        self.assertEqual([put(self.leader, WEIGHTS, login) for login in (STRANGER, None)], [401, 401])
        self.assertEqual(self.leader.request("/weights", login=STRANGER).status, 401)
        self.assert_weights(self.leader, {})


class Weights(WeightsCase):
    @mesos("DynamicWeightsTest.UnknownRole", "DynamicWeightsTest.UpdateWeightsWithExplictRoles")
    def test_with_a_list_of_roles_only_these_get_weights(self) -> None:
        master = self.master("--roles", "a,b")
        self.assertEqual(put(master, {"c": 3}, None), 400)
        self.assertFalse(starts("--weights", "c=3", "--roles", "a,b"))
        self.assert_weights(master, {})
        self.assertEqual(put(master, WEIGHTS, None), 200)
        self.assert_weights(master, WEIGHTS)

    @mesos("DynamicWeightsTest.AuthorizedGetWeightsRequest")
    def test_each_reader_sees_the_weights_of_the_roles_that_it_may_view(self) -> None:
        master = self.guarded(*acls(permissive=False, update_weights=[acl("ann", roles="a,b")],
                                    view_roles=[acl("ann", roles="a"), acl("bob", roles="b")]))
        self.assertEqual(put(master, WEIGHTS), 200)
        self.assert_weights(master, {"a": 2}, ANN)
        self.assert_weights(master, {"b": 4}, BOB)

    @mesos("DynamicWeightsTest.AuthorizedWeightUpdateRequest", "DynamicWeightsTest.UnauthorizedWeightUpdateRequest")
    def test_only_a_principal_with_an_acl_sets_weights(self) -> None:
        master = self.guarded(*acls(permissive=False, update_weights=[acl("ann", roles="a,b")], view_roles=[acl("ann", roles="a,b")]))
        self.assertEqual(put(master, WEIGHTS, BOB), 403)
        self.assert_weights(master, {})
        self.assertEqual(put(master, WEIGHTS), 200)
        self.assert_weights(master, WEIGHTS)

    @mesos("DynamicWeightsTest.AuthorizedUpdateWeightRequestWithoutPrincipal")
    def test_an_acl_for_anybody_needs_no_login(self) -> None:
        master = self.master(*acls(permissive=False, update_weights=[acl(ANY, roles="a,b")], view_roles=[acl(ANY, roles=ANY)]))
        self.assertEqual(put(master, WEIGHTS, None), 200)
        self.assert_weights(master, WEIGHTS)

    @mesos("DynamicWeightsTest.RecoveredWeightsFromRegistry")
    @differs(FLAG_NOT_STORED)
    def test_stored_weights_go_before_those_of_the_flag(self) -> None:
        master = self.master("--weights", "a=2,b=4")
        self.assert_weights(master, WEIGHTS)
        flag = master.command.index("--weights")
        del master.command[flag:flag + 2]
        master.restart()
        self.assert_weights(master, {})
        stored = {"a": 1, "c": 2.5}
        self.assertEqual(put(master, stored, None), 200)
        self.assert_weights(master, stored)
        master.restart()
        self.assert_weights(master, stored)
        master.restart("--weights", "a=2,b=4")
        self.assert_weights(master, {**stored, "b": 4})


if __name__ == "__main__":
    unittest.main()
