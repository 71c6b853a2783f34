#include "backends/linux/daemon/process/executor_socket.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace meseta::executor_socket_test {
namespace {

TEST(ExecutorSocket, TasksLearnOfNoSocketThatIsOnlyForOperators) {
  DaemonOptions options{.work = "/w", .socket_file = "/s"};
  ASSERT_TRUE(set_executor_socket(options).has_value());
  EXPECT_EQ(options.sandboxes.executor_socket, "");
}

TEST(ExecutorSocket, IsInTheWorkDirectoryUnlessItHasALocation) {
  DaemonOptions usual{.work = "/w", .executor_socket = true};
  ASSERT_TRUE(set_executor_socket(usual).has_value());
  EXPECT_EQ(usual.socket_file, "/w/agent.sock");

  DaemonOptions located{.work = "/w", .socket_file = "/s", .executor_socket = true};
  ASSERT_TRUE(set_executor_socket(located).has_value());
  EXPECT_EQ(located.sandboxes.executor_socket, "/s");
}

TEST(ExecutorSocket, APathThatIsTooLongIsRefused) {
  DaemonOptions longest{.work = "/" + std::string(95, 'w'), .executor_socket = true};
  DaemonOptions too_long{.work = longest.work + "w", .executor_socket = true};
  EXPECT_TRUE(set_executor_socket(longest).has_value());
  const auto set = set_executor_socket(too_long);
  ASSERT_FALSE(set.has_value());
  EXPECT_THAT(set.error().message, testing::HasSubstr("--domain-socket-location"));
}

TEST(ExecutorSocket, ServesOnlyTheExecutorApiAndToNoClientAsALocalOne) {
  HttpRequest head{.local = true};
  EXPECT_FALSE(restrict_to_executors({.handler = accounts::Handler::Executors}, head));
  EXPECT_FALSE(head.local);
  EXPECT_TRUE(restrict_to_executors({.handler = accounts::Handler::Calls}, head));
}

}  // namespace
}  // namespace meseta::executor_socket_test
