// HeldAnswers collects the `202 Accepted` responses of a connection that have not been sent yet.
//
// When a client sends many calls without waiting, their responses are sent in one write, because a
// write costs more than handling a call. Nothing else may be written to the socket unless size() is
// 0.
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
  // The socket is closed if the client does not read the responses within `timeout`.
  HeldAnswers(Socket& socket, Duration timeout) : socket_(socket), timeout_(timeout) {}

  void add() { ++held_; }
  [[nodiscard]] std::size_t size() const { return held_ + sending_; }

  // send() writes all held responses and then calls `done`, which must keep this object alive.
  // `done` is never called from within send(), so size() must be greater than 0. Afterwards the
  // socket has no deadline.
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
  std::string text_;  // The bytes of the pending write.
  // The callbacks that wait for the pending write. The pointer is weak because the callbacks own
  // this object.
  std::weak_ptr<Waiting> waiting_;
};

}  // namespace meseta
