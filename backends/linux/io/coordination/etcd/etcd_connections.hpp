// EtcdConnections holds a connection to each etcd server, and makes one call at a time. The
// connections stay open between calls.
//
// A call that is safe to repeat does not wait for a server that hangs or is partitioned. After a
// short head start, the call is also sent to the next server:
//
//     server 1    request sent ............... connection closed
//     server 2    <- head start -> request sent, answer received
//
// Redirects are never followed, because requests carry a token or a password.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/coordination/etcd/etcd_answer.hpp"
#include "backends/linux/io/net/client_connection.hpp"

namespace meseta {

// Builds the HTTP request for an etcd call. `call` is a path below /v3, such as `kv/txn`. `token`
// may be empty.
[[nodiscard]] HttpRequest etcd_request(const std::string& call, const std::string& json,
                                       const std::string& token);

class EtcdConnections {
 public:
  struct Plan {
    std::size_t first = 0;  // The index of the server that is asked first.
    Duration silence_max;   // How long each server may stay silent before its attempt times out.
    // How long to wait for one server before the next server is also asked. If empty, the request
    // is sent only once, to one server.
    std::optional<Duration> head_start;
  };
  struct Reply {
    std::size_t server = 0;  // The index of the server that the next call should ask first.
    EtcdAnswer answer;
  };

  explicit EtcdConnections(const StoreAccess& access)
      : access_(access), idle_(access.url.servers.size()) {}

  // Sends `request` according to `plan`. Blocks until a server returns a result or a definite
  // error, or until every server that may be asked has been found unavailable.
  [[nodiscard]] Reply ask(const HttpRequest& request, const Plan& plan);

 private:
  class Attempt;
  class Race;

  const StoreAccess& access_;
  boost::asio::io_context io_;
  // The idle connection to each server, by server index. An element is null if there is no such
  // connection.
  std::vector<std::shared_ptr<ClientConnection>> idle_;
};

}  // namespace meseta
