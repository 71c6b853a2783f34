// MasterWires is the connections of mock agents and frameworks to one master on this machine.
//
// What is written leaves at the next serve(), all at once. So the master gets messages faster than
// it can handle them, as a saturated master does.
//
// The first error is kept. After it nothing waits, so callers need to ask for it only at the end.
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

// A blocking socket that is connected to this port of 127.0.0.1. Invalid after an error in errno.
[[nodiscard]] Descriptor connect_to_loopback(std::uint16_t port);

class MasterWires {
 public:
  using Id = std::size_t;
  // Gets all bytes that were received and not used yet. Returns how many it has used.
  using Reader = std::function<std::size_t(std::string_view)>;

  // `interrupted` ends any waiting with an error.
  explicit MasterWires(std::uint16_t port, std::function<bool()> interrupted = {});

  [[nodiscard]] Id open(Reader reader);
  void write(Id id, std::string_view bytes);
  // From now on it is no error if the master closes the connection.
  void expect_end(Id id) { wires_[id].may_end = true; }
  [[nodiscard]] bool ended(Id id) const { return wires_[id].socket.get() < 0; }
  void close(Id id);

  // Sends, and receives for at most `wait`. False if nothing came.
  bool serve(Duration wait);
  // Serves until `done`. It is an error if that takes two minutes.
  void serve_until(const std::string& what, const std::function<bool()>& done);

  void fail(const std::string& why);
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }

 private:
  struct Wire {
    Descriptor socket;
    Reader reader;
    std::string unsent;
    std::string unread;
    bool may_end = false;
  };

  void flush();
  void receive(Wire& wire);

  std::uint16_t port_;
  std::function<bool()> interrupted_;
  Descriptor epoll_;
  std::deque<Wire> wires_;
  std::vector<Id> closed_;   // To use again.
  std::vector<Id> writing_;  // With unsent bytes.
  std::optional<Refusal> error_;
};

}  // namespace meseta::planning
