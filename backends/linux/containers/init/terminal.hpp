// Terminal is the pseudo-terminal of a program in a container.
//
//     input ---> | terminal | ---> stdout of this process
//     window --> |          |
//
// The init holds the terminal, so the terminal survives when the agent exits, and the agent needs
// only the pipes `input` and `window`. init_protocol.hpp describes the data on these pipes.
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
  // Copies the remaining output and stops the thread.
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  // Creates the terminal with the `size` `ROWS,COLUMNS`. Without this call, the program has no
  // terminal. On failure, returns false and sets errno.
  [[nodiscard]] bool open(const std::string& size, Descriptor input, Descriptor window);
  // Like open(), but creates the named pipes `input` and `window` in the container's `folder` and
  // uses them.
  [[nodiscard]] bool open_in(const std::string& folder, const std::string& size);

  // Returns the path of the terminal's device on the host, or an empty string if there is no
  // terminal.
  [[nodiscard]] std::string path() const;
  // Starts a new process group, and attaches the terminal to it if there is one. Call it in the
  // process that will run the program.
  void enter(uid_t user, const ErrorPipe& errors) const;
  // Starts a thread that copies the terminal's input and output. Because of the thread, call it
  // after the last fork.
  void start(OutputWriter output = OutputWriter(STDOUT_FILENO));

 private:
  void copy(OutputWriter output) const;
  // Copies one chunk of the terminal's output. Returns false if there was no output.
  bool copy_output(OutputWriter& output) const;

  Descriptor outside_;
  Descriptor inside_;
  Descriptor input_;
  Descriptor window_;
  Descriptor stop_;
  std::thread thread_;
};

}  // namespace meseta::init
