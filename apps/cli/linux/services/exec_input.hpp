// ExecInput produces the input that `meseta exec` sends to the remote command: data from stdin, and
// changes of the terminal size.
#pragma once

#include <optional>

#include "api/agent_call.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::cli {

// Returns the size of this process's terminal, or 24 rows and 80 columns if there is no terminal.
[[nodiscard]] api::WindowSize own_window();

class ExecInput {
 public:
  struct Options {
    // True if stdin is forwarded to the command. Otherwise stdin is not read.
    bool interactive = false;
    bool terminal = false;  // True if the command runs with a terminal.
  };
  // The constructor may block SIGWINCH, so it must run before other threads are started.
  explicit ExecInput(Options options);

  // Waits for the next input record and returns it, or returns nullopt if there is no more input.
  [[nodiscard]] std::optional<api::ProcessIo> next();
  void stop() const;  // Makes next() return nullopt. It can be called from any thread.

 private:
  [[nodiscard]] api::ProcessIo read_stdin();

  Options options_;
  Descriptor resized_;
  Descriptor stopped_;
  bool ended_ = false;        // True once stdin has reached its end.
  bool is_mid_line_ = false;  // True if the last byte read from stdin was not a newline.
};

}  // namespace meseta::cli
