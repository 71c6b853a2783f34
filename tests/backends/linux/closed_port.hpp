// ClosedPort is a port of 127.0.0.1 that refuses connections, and belongs to the test meanwhile.
#pragma once

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class ClosedPort {
 public:
  ClosedPort() : socket_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    address_.sin_family = AF_INET;
    address_.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address_;
    auto* const address = reinterpret_cast<sockaddr*>(&address_);
    EXPECT_EQ(bind(socket_.get(), address, size), 0);
    EXPECT_EQ(getsockname(socket_.get(), address, &size), 0);
  }

  [[nodiscard]] std::uint16_t port() const { return ntohs(address_.sin_port); }

 private:
  Descriptor socket_;
  sockaddr_in address_{};
};

}  // namespace meseta
