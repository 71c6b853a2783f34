// ProgramStarter is a helper process that starts programs on behalf of this process, each in an
// empty folder. The caller of start() does not fork, so it may have threads. If the caller was
// forked after make(), the programs are not its descendants, so it may also kill all its own
// children.
//
//     this process --a socket for each program--> the starter --forks--> a supervisor --> program
//
// 1. The supervisor reads the command from the socket, and later writes the exit status to it.
// 2. When the program exits or the socket is closed, the supervisor kills every process that the
//    program has started, and removes the folder. So nothing outlives this process, even if it
//    crashes.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta::harness {

// A handle for a running program. Destroying the handle kills the program.
class StartedProgram {
 public:
  explicit StartedProgram(Descriptor socket) : socket_(std::move(socket)) {}

  // Returns the program's status, as from wait(2), or nothing if the program is still running. It
  // does not block.
  [[nodiscard]] std::optional<int> take_exit() const;

 private:
  Descriptor socket_;
};

class ProgramStarter {
 public:
  struct Command {
    std::string program;
    std::vector<std::string> arguments;  // The program's arguments, including argv[0].
    // Environment variables as `NAME=value`, in addition to the variables of this process. If a
    // name is repeated, the last value wins. MESOS_SANDBOX and MESOS_DIRECTORY are set to the
    // program's folder.
    std::vector<std::string> variables;
  };

  // Forks the starter process, so the calling process must have no other threads. Each program gets
  // a subfolder of `folder`, and writes its stdout and stderr to the descriptor `output`.
  [[nodiscard]] static Result<std::unique_ptr<ProgramStarter>> make(const std::string& folder,
                                                                    int output);
  // Waits until all programs have ended.
  ~ProgramStarter();
  ProgramStarter(const ProgramStarter&) = delete;
  ProgramStarter& operator=(const ProgramStarter&) = delete;

  [[nodiscard]] Result<StartedProgram> start(const Command& command) const;
  [[nodiscard]] int pid() const { return pid_; }
  // Call this in the parent after a fork, to leave the starter to the child process. The parent
  // must later kill the starter as one of its descendants.
  void release();

 private:
  ProgramStarter(Descriptor socket, int pid) : socket_(std::move(socket)), pid_(pid) {}

  Descriptor socket_;
  int pid_;
};

}  // namespace meseta::harness
