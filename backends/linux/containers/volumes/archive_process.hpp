// An ArchiveProcess is a running meseta-archive process, together with the pipe that carries its
// archive.
//
// Destroying the object kills the process. Callbacks are never called from inside a member function
// or after the object has been destroyed. Any callback may destroy the object.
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

  // Starts the process. `ended` is called once, when the process has exited or could not be
  // started. At that time, a part of a packed archive may still be unread in the pipe.
  ArchiveProcess(Reactor& reactor, const ArchiveOptions& options, Job job,
                 std::function<void(Result<void>)> ended);
  ArchiveProcess(const ArchiveProcess&) = delete;
  ArchiveProcess& operator=(const ArchiveProcess&) = delete;
  ~ArchiveProcess();

  // Reads the next part of the archive from a process that packs. `done` gets the part, or nothing
  // at the end of the output.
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
