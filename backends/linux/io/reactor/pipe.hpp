// Pipe is one end of a pipe, which the reactor's thread reads or writes without blocking.
//
// It has one operation at a time. When it is destroyed, it is closed and the operation fails.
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

  // Calls `done` with the next data. None: the pipe has ended.
  void read(std::function<void(std::optional<std::string>)> done);
  // Calls `done` when all is written, or when nothing more can be.
  void write(std::string data, std::function<void()> done);

 private:
  struct End;
  std::shared_ptr<End> end_;
};

}  // namespace meseta
