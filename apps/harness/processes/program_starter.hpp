// ProgramStarter is a process that starts programs for this one, each in an empty folder. They are
// no descendants of this process, which can therefore have threads and end its own children.
//
//     this process --a socket for each program--> the starter --forks--> a supervisor --> program
//
// 1. The supervisor reads the command from the socket, and writes the program's status to it.
// 2. When the program ends or the socket is closed, it kills all that the program has started, and
//    removes the folder. So nothing outlives this process, however that ends.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta::harness {

// The program is killed when this is destroyed.
class StartedProgram {
 public:
  explicit StartedProgram(Descriptor socket) : socket_(std::move(socket)) {}

  // The status of wait(2), if it has ended. It does not block.
  [[nodiscard]] std::optional<int> take_exit() const;

 private:
  Descriptor socket_;
};

class ProgramStarter {
 public:
  struct Command {
    std::string program;
    std::vector<std::string> arguments;  // With its name.
    // `NAME=value`, in addition to those of this process. The last one of a name counts.
    // MESOS_SANDBOX and MESOS_DIRECTORY are its folder.
    std::vector<std::string> variables;
  };

  // This process must have no other threads. The folders are made in `folder`, and the programs
  // print to `output`.
  [[nodiscard]] static Result<std::unique_ptr<ProgramStarter>> make(const std::string& folder,
                                                                    int output);
  // Waits until all programs have ended.
  ~ProgramStarter();
  ProgramStarter(const ProgramStarter&) = delete;
  ProgramStarter& operator=(const ProgramStarter&) = delete;

  [[nodiscard]] Result<StartedProgram> start(const Command& command) const;
  [[nodiscard]] int pid() const { return pid_; }
  // After a fork, leaves it to the child. This process must then end it as one of its descendants.
  void let_go();

 private:
  ProgramStarter(Descriptor socket, int pid) : socket_(std::move(socket)), pid_(pid) {}

  Descriptor socket_;
  int pid_;
};

}  // namespace meseta::harness
