// HeldAnswers is the answers `202 Accepted` of a connection that are not sent yet.
//
// A client that sends many calls without waiting gets their answers with one write. A write costs
// more than a call does. Nothing else may be written to the socket unless this is empty.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class Socket;

class HeldAnswers {
 public:
  // The socket is closed if its client does not read the answers within `timeout`.
  HeldAnswers(Socket& socket, Duration timeout) : socket_(socket), timeout_(timeout) {}

  void add() { ++held_; }
  [[nodiscard]] std::size_t size() const { return held_ + sending_; }

  // Sends all answers and then calls `done`, which keeps this object alive. Never from within this
  // call, so there must be an answer. The socket has no deadline after that.
  using Done = std::function<void(bool sent)>;
  void send(Done done);

 private:
  using Waiting = std::vector<Done>;

  void write(const std::shared_ptr<Waiting>& waiting);
  void written(const std::shared_ptr<Waiting>& waiting, bool sent);

  Socket& socket_;
  Duration timeout_;
  std::size_t held_ = 0;
  std::size_t sending_ = 0;
  std::string text_;                // The bytes of the pending write.
  std::weak_ptr<Waiting> waiting_;  // Weak, as the callbacks own this object.
};

}  // namespace meseta
