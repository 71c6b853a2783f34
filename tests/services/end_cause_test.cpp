#include "services/reconcile/end_cause.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta::services {
namespace {

EndCause::Kind kind_of_failed_launch(const std::string& message) {
  const StatusUpdate status{.state = TaskState::Failed,
                            .reason = StatusReason::ContainerLaunchFailed,
                            .message = Text(message)};
  return cause_of_end({.task = task_name("web", 1)}, status).kind;
}

TEST(EndCause, AFailedPullIsKnownInTheWordsOfAgentsAndOfEngines) {
  EXPECT_EQ(kind_of_failed_launch("image app:1: status 404"), EndCause::Kind::NoImage);
  EXPECT_EQ(kind_of_failed_launch("manifest for app:1 not found"), EndCause::Kind::NoImage);
  EXPECT_EQ(kind_of_failed_launch("no space left on device"), EndCause::Kind::Other);
}

TEST(EndCause, TheWordsInAUriDoNotCount) {
  for (const std::string word : {"manifest.json", "pull", "v2/", "registry", "bin/sh"}) {
    const std::string failure = "cannot fetch http://files/" + word + ": status 404";
    EXPECT_EQ(kind_of_failed_launch(failure), EndCause::Kind::NoFiles) << word;
    EXPECT_EQ(kind_of_failed_launch("web.1.step: " + failure), EndCause::Kind::NoFiles) << word;
  }
}

}  // namespace
}  // namespace meseta::services
