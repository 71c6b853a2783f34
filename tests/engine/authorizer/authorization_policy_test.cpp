#include <gtest/gtest.h>

#include "engine/authorizer/authorizer.hpp"
#include "tests/builders/acls.hpp"

namespace meseta {
namespace {

// Only `ops` runs tasks as root or as any user. It fails for the user `odd`.
struct OpsPolicy final : AuthorizationPolicy {
  [[nodiscard]] Result<bool> permits(const AccessRequest& request) const override {
    if (request.object == "odd") return refuse("no answer");
    if (request.action != "run_tasks") return false;
    return request.principal == "ops" || request.object.value_or("root") != "root";
  }
};

class WithPolicy : public testing::Test {
 protected:
  bool permits(const Subject& subject, Action action, const Object& asked) {
    const bool permitted = authorizer_.permits(subject, action, asked);
    EXPECT_EQ(authorizer_.approver(subject, action).permits(asked), permitted);
    return permitted;
  }
  Approver launches(std::string_view name) {
    return authorizer_.approver(principal(name), Action::RunTasks);
  }

  Authorizer authorizer_{{}, std::make_shared<OpsPolicy>()};
};

TEST_F(WithPolicy, ItDecidesAloneWithoutAcls) {
  EXPECT_TRUE(permits(principal("ops"), Action::RunTasks, object("root")));
  EXPECT_FALSE(permits(principal("ann"), Action::RunTasks, object("root")));
  EXPECT_TRUE(permits({}, Action::RunTasks, object("guest")));
  EXPECT_FALSE(permits(principal("ops"), Action::ViewFlags, {}));
  EXPECT_TRUE(launches("ops").permits_all({}));
  EXPECT_FALSE(launches("ann").permits_all({}));
}

TEST_F(WithPolicy, ItCannotPermitWhatTheAclsDeny) {
  ASSERT_TRUE(authorizer_.set(acls({{Action::RunTasks, some({"ops"}), none()}})));
  EXPECT_FALSE(permits(principal("ops"), Action::RunTasks, object("guest")));
  EXPECT_FALSE(permits(principal("ann"), Action::RunTasks, object("root")));
  EXPECT_TRUE(permits(principal("ann"), Action::RunTasks, object("guest")));
}

TEST_F(WithPolicy, ItsFailureDenies) {
  EXPECT_FALSE(permits(principal("ops"), Action::RunTasks, object("odd")));
}

TEST_F(WithPolicy, ClaimsDecideWithoutIt) {
  const Subject executor{.claims = {{Text("cid"), Text("box")}}};
  EXPECT_TRUE(permits(executor, Action::KillNestedContainers, {.container = Text("box")}));
}

// Otherwise two readers would share a page that only one of them may see.
TEST_F(WithPolicy, ApproversOfDifferentPrincipalsDiffer) {
  EXPECT_TRUE(launches("ops").same_as(launches("ops")));
  EXPECT_FALSE(launches("ops").same_as(launches("ann")));
}

}  // namespace
}  // namespace meseta
