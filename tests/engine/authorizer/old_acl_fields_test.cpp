#include "engine/authorizer/old_acl_fields.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/authorizer/acls_json.hpp"
#include "tests/builders/acls.hpp"
#include "tests/builders/resources.hpp"

namespace meseta {
namespace {

TEST(OldAclFields, AreFoundAndHaveNoEffect) {
  constexpr const char* kJson = R"({"get_weights": [{"roles": {"type": "ANY"}}],
 "remove_quotas": [],
 "create_volumes": [{"principals": {"type": "ANY"}, "roles": {"type": "ANY"},
                     "volume_types": {"type": "ANY"}}]})";
  EXPECT_THAT(old_acl_fields(kJson),
              ::testing::ElementsAre("column 17: acls.get_weights: this field was removed from "
                                     "Mesos and has no effect; expected view_roles",
                                     "column 65: acls.remove_quotas: this field was removed from "
                                     "Mesos and has no effect; expected update_quotas",
                                     "column 184: acls.create_volumes[0].volume_types: this field "
                                     "was removed from Mesos and has no effect; expected roles"));
  const auto read = parse_acls_json(kJson);
  ASSERT_EQ(refusal(read), "");
  EXPECT_EQ(*read, acls({{Action::CreateVolumes, any(), any()}}));
}

TEST(OldAclFields, AreKnownOnlyWhereTheyWere) {
  EXPECT_NE(refusal(parse_acls_json(R"({"run_tasks": [{"volume_types": {"type": "ANY"}}]})")), "");
  EXPECT_TRUE(old_acl_fields(R"({"run_tasks": [{"resources": {"type": "ANY"}}]})").empty());
  for (const char* const json : {"", "[]", "[{}]", "{\"run_tasks\": 1}"}) {
    EXPECT_TRUE(old_acl_fields(json).empty()) << json;
  }
}

}  // namespace
}  // namespace meseta
