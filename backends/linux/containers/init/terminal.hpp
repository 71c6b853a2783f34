// Terminal is the pseudo-terminal of a program in a container.
//
//     input ---> | terminal | ---> stdout of this process
//     window --> |          |
//
// The init holds it, so it stays when the agent ends, and the agent needs only pipes. See
// init_protocol.hpp for what they carry.
#pragma once

#include <sys/types.h>

#include <string>
#include <thread>

#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/output_writer.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

class Terminal {
 public:
  Terminal() = default;
  // Copies the rest of the output.
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  // `size`: `ROWS,COLUMNS`. False: see errno. Without this call the program has no terminal.
  [[nodiscard]] bool open(const std::string& size, Descriptor input, Descriptor window);
  // The same, with named pipes that it makes in the folder of a container.
  [[nodiscard]] bool open_in(const std::string& folder, const std::string& size);

  // Its device on the host; empty: there is no terminal.
  [[nodiscard]] std::string path() const;
  // In the program's process: begins a process group, with the terminal if there is one.
  void enter(uid_t user, const ErrorPipe& errors) const;
  // Begins to copy, in a thread. So it must come after the last fork.
  void start(OutputWriter output = OutputWriter(STDOUT_FILENO));

 private:
  void copy(OutputWriter output) const;
  bool copy_output(OutputWriter& output) const;  // False: there was none.

  Descriptor outside_;
  Descriptor inside_;
  Descriptor input_;
  Descriptor window_;
  Descriptor stop_;
  std::thread thread_;
};

}  // namespace meseta::init
