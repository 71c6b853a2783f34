// EtcdConnections is the connections to etcd's servers for one call at a time. They stay open.
//
// A call that can be repeated does not wait for a server that hangs or is cut off:
//
//     server 1    asked ................. cut
//     server 2    <- head start -> asked, answers
//
// It follows no redirect, as requests have a token or a password.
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

// `call` is a path below /v3, such as `kv/txn`. The token may be empty.
[[nodiscard]] HttpRequest etcd_request(const std::string& call, const std::string& json,
                                       const std::string& token);

class EtcdConnections {
 public:
  struct Plan {
    std::size_t first = 0;               // An index of the servers.
    Duration silence_max;                // Of each server.
    std::optional<Duration> head_start;  // None: the request is sent only once.
  };
  struct Reply {
    std::size_t server = 0;  // Which to ask first the next time.
    EtcdAnswer answer;
  };

  explicit EtcdConnections(const StoreAccess& access)
      : access_(access), idle_(access.url.servers.size()) {}

  // Blocks until a server has decided the call, or each has been unavailable.
  [[nodiscard]] Reply ask(const HttpRequest& request, const Plan& plan);

 private:
  class Attempt;
  class Race;

  const StoreAccess& access_;
  boost::asio::io_context io_;
  std::vector<std::shared_ptr<ClientConnection>> idle_;  // By server; null: none.
};

}  // namespace meseta
