#include "engine/authorizer/acls_json.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tests/builders/acls.hpp"
#include "tests/builders/resources.hpp"

namespace meseta {
namespace {

TEST(AclsJson, IsThatOfMesos) {
  const auto read = parse_acls_json(R"({
    "permissive": false,
    "run_tasks": [
      {"principals": {"values": ["a", "b"]}, "users": {"type": "ANY"}},
      {"principals": {"type": "NONE"}, "users": {"type": "SOME", "values": ["root"]}}
    ],
    "register_frameworks": [{"roles": {"values": ["ads/%"]}, "principals": {"type": "ANY"}}]
  })");
  EXPECT_EQ(refusal(read), "");
  EXPECT_EQ(*read, acls({{Action::RunTasks, some({"a", "b"}), any()},
                         {Action::RunTasks, none(), some({"root"})},
                         {Action::RegisterFrameworks, any(), some({"ads/%"})}},
                        false));
}

TEST(AclsJson, ArePermissiveUnlessTheySayOtherwise) {
  EXPECT_EQ(*parse_acls_json("{}"), Acls{});
  EXPECT_TRUE(parse_acls_json("{}")->permissive);
  EXPECT_TRUE(parse_acls_json(R"({"permissive": true, "run_tasks": []})")->permissive);
}

TEST(AclsJson, HasAListForEachAction) {
  for (std::size_t i = 0; i < kActions; ++i) {
    const auto action = static_cast<Action>(i);
    const std::string json = R"({")" + std::string(name_of(action)) +
                             R"(":[{"principals":{"type":"ANY"},")" +
                             std::string(object_field(action)) + R"(":{"type":"NONE"}}]})";
    const auto read = parse_acls_json(json);
    ASSERT_EQ(refusal(read), "") << json;
    EXPECT_EQ(*read, acls({{action, any(), none()}}));
    EXPECT_TRUE(Authorizer().set(*read));
  }
}

// The error for one ACL on run_tasks.
std::string of_acl(const std::string& acl) {
  return refusal(parse_acls_json(R"({"run_tasks":[)" + acl + "]}"));
}
// The error for its users, which begin in column 52.
std::string of_users(const std::string& users) {
  return of_acl(R"({"principals":{"type":"ANY"},"users":)" + users + "}");
}

TEST(AclsJson, WhatIsNotKnownIsRefused) {
  EXPECT_EQ(refusal(parse_acls_json(R"({"run_task": []})")),
            "column 14: acls: unknown action 'run_task'; expected permissive or an action such as "
            "run_tasks");
  EXPECT_EQ(of_acl(R"({"principals":{"type":"ANY"},"roles":{"type":"ANY"}})"),
            "column 52: acls.run_tasks[0]: unknown field 'roles'; expected principals and users");
  EXPECT_EQ(of_users(R"({"kind":"ANY"})"),
            "column 60: acls.run_tasks[0].users: unknown field 'kind'; expected type and values");
  EXPECT_EQ(of_users(R"({"type":"admin"})"),
            "column 60: acls.run_tasks[0].users.type: 'admin' is not a type; expected SOME, ANY "
            "or NONE");
}

TEST(AclsJson, WhatHasAnotherTypeIsRefused) {
  EXPECT_EQ(refusal(parse_acls_json("[]")),
            "column 1: acls: expected an object such as {\"run_tasks\": []}");
  EXPECT_EQ(refusal(parse_acls_json(R"({"permissive": "no"})")),
            "column 16: acls.permissive: expected true or false");
  EXPECT_EQ(refusal(parse_acls_json(R"({"run_tasks": {}})")),
            "column 15: acls.run_tasks: expected an array of ACLs");
  EXPECT_EQ(of_acl("1"), "column 15: acls.run_tasks[0]: expected an object");
  EXPECT_EQ(of_users(R"("root")"), "column 52: acls.run_tasks[0].users: expected an object");
  EXPECT_EQ(of_users(R"({"type":1})"),
            "column 60: acls.run_tasks[0].users.type: expected SOME, ANY or NONE");
  EXPECT_EQ(of_users(R"({"values":"root"})"),
            "column 62: acls.run_tasks[0].users.values: expected an array of strings");
  EXPECT_EQ(of_users(R"({"values":["root", null]})"),
            "column 71: acls.run_tasks[0].users.values[1]: expected a string");
  EXPECT_EQ(refusal(parse_acls_json("{")), "column 2: expected a string in double quotes");
}

TEST(AclsJson, AnAclHasTwoSides) {
  EXPECT_EQ(of_acl(R"({"users":{"type":"ANY"}})"),
            "column 15: acls.run_tasks[0].principals: missing; expected {\"values\": [...]}, or "
            "{\"type\": ...} with ANY or NONE");
  EXPECT_EQ(of_acl(R"({"principals":{"type":"ANY"}})"),
            "column 15: acls.run_tasks[0].users: missing; expected {\"values\": [...]}, or "
            "{\"type\": ...} with ANY or NONE");
}

TEST(AclsJson, AnAclIsNamedByItsPlaceAmongThoseOfItsAction) {
  EXPECT_EQ(of_acl(R"({"principals":{"type":"ANY"},"users":{"type":"ANY"}},{})"),
            "column 68: acls.run_tasks[1].principals: missing; expected {\"values\": [...]}, or "
            "{\"type\": ...} with ANY or NONE");
}

TEST(AclsJson, TeardownIsWrittenByOneOfItsNamesAndNotByBoth) {
  EXPECT_EQ(refusal(parse_acls_json(R"({"shutdown_frameworks": [], "teardown_frameworks": []})")),
            "column 25: acls.shutdown_frameworks: this is the old name of teardown_frameworks, "
            "which is also set; expected only one of the two");
}

TEST(AclsJson, OfSeveralProblemsTheFirstIsTold) {
  EXPECT_EQ(refusal(parse_acls_json(R"({"permissive": 1, "run_task": []})")),
            "column 16: acls.permissive: expected true or false");
}

}  // namespace
}  // namespace meseta
