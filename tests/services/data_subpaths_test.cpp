// Which mounts a DataPlan leaves on their whole volume, although the file names a subpath.
#include <gmock/gmock.h>

#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

class DataSubpaths : public testing::Test {
 protected:
  // `web` mounts its volume `site` at /www. A file without a project is one of 0.3.0.
  std::string up(const std::string& subpath, bool has_project = true) {
    ServiceSpec spec = spec_of("web", 1);
    spec.task.image = "nginx";
    spec.task.role = "shop";
    spec.task.data = {"data", 10};
    spec.task.container.data_folders = {{"site", "/www"}};
    if (!subpath.empty()) spec.task.container.subpaths = {{"/www", subpath}};
    Stack stack{.services = {spec}, .space = "shop"};
    if (has_project) stack.project = {.name = "shop", .outline_hash = "one"};
    return answer_to({.stack = stack}, state_);
  }

  [[nodiscard]] std::string mounted() const {
    const auto& subpaths = state_.find("web")->target.task.container.subpaths;
    return subpaths.empty() ? "all" : subpaths.front().value;
  }

  State state_;
};

TEST_F(DataSubpaths, AServiceOfAnEarlierReleaseKeepsItsWholeVolumeUntilTheSubpathChanges) {
  up("", false);
  for (int round = 0; round < 2; ++round) {
    EXPECT_THAT(up("public"), testing::HasSubstr("/www still shows the whole volume"));
    EXPECT_EQ(mounted(), "all");
    EXPECT_EQ(state_.find("web")->target.number, 1U);
  }
  up("moved");
  EXPECT_EQ(mounted(), "moved");
}

TEST_F(DataSubpaths, ANewDeploymentGetsItsSubpath) {
  for (int round = 0; round < 2; ++round) {
    EXPECT_THAT(up("public"), testing::Not(testing::HasSubstr("whole")));
    EXPECT_EQ(mounted(), "public");
  }
}

TEST_F(DataSubpaths, ASubpathThatIsAddedLaterTakesEffect) {
  for (const bool has_project : {true, false}) {
    state_ = {};
    up("", has_project);
    up("public", has_project);
    EXPECT_EQ(mounted(), "public");
  }
}

}  // namespace
}  // namespace meseta::services
