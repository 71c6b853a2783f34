// MasterConnections holds the connections from mock agents and frameworks to one master on this
// machine.
//
// Written data is buffered, and the next serve() sends all of it at once. The master therefore
// receives messages faster than it can handle them, as a saturated master does.
//
// The first error is stored. After an error no function blocks, so callers need to check error()
// only at the end.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::planning {

// Returns a blocking socket that is connected to `port` on 127.0.0.1. On failure, returns an
// invalid descriptor and sets errno.
[[nodiscard]] Descriptor connect_to_loopback(std::uint16_t port);

class MasterConnections {
 public:
  using Id = std::size_t;
  // A Reader is called with all received bytes that have not been consumed yet. It returns the
  // number of bytes that it has consumed.
  using Reader = std::function<std::size_t(std::string_view)>;

  // If `interrupted` returns true, any wait ends with an error.
  explicit MasterConnections(std::uint16_t port, std::function<bool()> interrupted = {});

  [[nodiscard]] Id open(Reader reader);
  void write(Id id, std::string_view bytes);
  // Allows the master to close this connection from now on, without causing an error.
  void expect_end(Id id) { connections_[id].may_end = true; }
  [[nodiscard]] bool ended(Id id) const { return connections_[id].socket.get() < 0; }
  void close(Id id);

  // Sends the buffered data, and then waits at most `wait` for incoming data. Returns false if
  // nothing was received.
  bool serve(Duration wait);
  // Calls serve() until all data is sent and `done` returns true. After two minutes, fails with an
  // error that includes `what`.
  void serve_until(const std::string& what, const std::function<bool()>& done);

  void fail(const std::string& why);
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }

 private:
  struct Connection {
    Descriptor socket;
    Reader reader;
    std::string unsent;
    std::string unread;
    bool may_end = false;
  };

  void flush();
  void receive(Connection& wire);

  std::uint16_t port_;
  std::function<bool()> interrupted_;
  Descriptor epoll_;
  std::deque<Connection> connections_;
  std::vector<Id> closed_;   // The ids of closed connections, which open() reuses.
  std::vector<Id> writing_;  // The connections that have unsent bytes.
  std::optional<Refusal> error_;
};

}  // namespace meseta::planning
