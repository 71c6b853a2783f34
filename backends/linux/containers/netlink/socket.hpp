// Socket is a connection to the kernel of one network namespace: that of the thread that opens it.
//
// An error has the request, the reason, and the kernel's own message if there is one:
//
//     add qdisc fq_codel to eth0: No such file or directory (Specified qdisc kind is unknown)
//
// Only one thread may use it at a time. Requests block, but wait for nothing outside of the kernel.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <string>

#include "engine/base/result.hpp"

struct nl_msg;
struct nl_sock;

namespace meseta::netlink {

class Socket {
 public:
  enum class Family : std::uint8_t { Route, Diagnostics, Netfilter };
  [[nodiscard]] static Result<Socket> open(Family family = Family::Route);

  // The rest is for the other files of this folder.
  struct Request {
    std::string what;                     // Begins an error.
    std::function<int(nl_msg**)> build;   // Returns an error of libnl, or 0.
    std::function<void(nl_msg*)> read;    // Gets each answer.
    std::initializer_list<int> harmless;  // Values of errno that count as success.
  };
  [[nodiscard]] Result<void> send(const Request& request);

 private:
  Socket();

  std::unique_ptr<nl_sock, void (*)(nl_sock*)> socket_;
};

}  // namespace meseta::netlink
