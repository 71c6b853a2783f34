// Pipe is one end of a pipe, which the reactor's thread reads or writes without blocking.
//
// Only one operation may be pending at a time. Destroying the Pipe closes its descriptor, and makes
// the pending operation fail.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class Pipe {
 public:
  Pipe(Reactor& reactor, Descriptor end);
  ~Pipe();
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;

  // Calls `done` with the next data that arrives, or with no value if the pipe was closed.
  void read(std::function<void(std::optional<std::string>)> done);
  // Writes `data`, and calls `done` when all of it has been written or the write has failed.
  void write(std::string data, std::function<void()> done);

 private:
  struct End;
  std::shared_ptr<End> end_;
};

}  // namespace meseta
