// A Socket is a netlink connection to the kernel. It belongs to the network namespace of the thread
// that opens it.
//
// An error message contains the request, the reason, and the kernel's own message if there is one:
//
//     add qdisc fq_codel to eth0: No such file or directory (Specified qdisc kind is unknown)
//
// Only one thread may use a Socket at a time. Requests block, but they never wait for anything
// outside of the kernel.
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

  // Request and send() are meant only for the other files in this folder.
  struct Request {
    std::string what;  // A description of the request, with which an error message begins.
    // Builds the message. Returns a libnl error code, or 0 on success.
    std::function<int(nl_msg**)> build;
    std::function<void(nl_msg*)> read;  // Called with each message of the answer. It may be empty.
    std::initializer_list<int> ignored_errors;  // The errno values that count as success.
  };
  [[nodiscard]] Result<void> send(const Request& request);

 private:
  Socket();

  std::unique_ptr<nl_sock, void (*)(nl_sock*)> socket_;
};

}  // namespace meseta::netlink
