// An ArchiveProcess is a running meseta-archive, with the pipe that carries its archive.
//
// Destroying it kills the process. No callback is called from within a function of it, or after its
// end, and each callback may destroy it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/containers/volumes/archive_streams.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class ArchiveProcess {
 public:
  enum class Job : std::uint8_t { Pack, Unpack };

  // `ended` is called once, also if it cannot be started. What it has packed can still be unread.
  ArchiveProcess(Reactor& reactor, const ArchiveTerms& terms, Job job,
                 std::function<void(Result<void>)> ended);
  ArchiveProcess(const ArchiveProcess&) = delete;
  ArchiveProcess& operator=(const ArchiveProcess&) = delete;
  ~ArchiveProcess();

  // Reads the next part of the archive from a process that packs. None: its output has ended.
  void read(std::function<void(std::optional<std::string>)> done);
  // Writes to a process that unpacks. If the process ends first, `done` may never be called.
  void write(std::string part, std::function<void()> done);
  void end_input();
  void kill();

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace meseta
