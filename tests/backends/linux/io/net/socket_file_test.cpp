#include "backends/linux/io/net/socket_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

class SocketFile : public testing::Test {
 protected:
  // Why no server can listen there.
  [[nodiscard]] std::string refusal() const {
    const auto socket = listen_at(path_);
    if (!socket) return socket.error().message;
    close(*socket);
    return {};
  }
  [[nodiscard]] bool there() const { return std::filesystem::exists(path_); }

  TempFolder folder_;
  std::string path_ = folder_.path("socket");
};

TEST_F(SocketFile, ReplacesTheSocketOfAKilledProcess) {
  close(*listen_at(path_));
  EXPECT_TRUE(there());
  EXPECT_EQ(refusal(), "");
  remove_dead_socket(path_);
  EXPECT_FALSE(there());
}

TEST_F(SocketFile, IsNotTakenFromAnotherServer) {
  const int socket = *listen_at(path_);
  EXPECT_EQ(refusal(), path_ + ": another process is listening on this socket");
  remove_dead_socket(path_);
  EXPECT_TRUE(there());
  close(socket);
}

TEST_F(SocketFile, DoesNotRemoveOtherFiles) {
  folder_.write("socket", "precious");
  EXPECT_EQ(refusal(), path_ + ": the file exists and is not a socket");
  remove_dead_socket(path_);
  EXPECT_TRUE(there());
}

TEST_F(SocketFile, NeedsAnAbsolutePathOfLimitedLength) {
  const std::string longest = "/" + std::string(kSocketPathMax - 1, 'a');
  EXPECT_TRUE(is_socket_path(longest));
  EXPECT_FALSE(is_socket_path(longest + "a"));
  EXPECT_FALSE(is_socket_path("a"));
  EXPECT_FALSE(is_socket_path(""));
}

}  // namespace
}  // namespace meseta
