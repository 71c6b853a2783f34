// ExecInput is what `meseta exec` sends to its command: stdin, and sizes of the terminal.
#pragma once

#include <optional>

#include "api/agent_call.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::cli {

// That of this process's terminal, or 24 rows of 80 columns.
[[nodiscard]] api::WindowSize own_window();

class ExecInput {
 public:
  struct Options {
    bool interactive = false;  // Else stdin is not read.
    bool terminal = false;     // The command has one.
  };
  // It blocks SIGWINCH, so it must be made before other threads are.
  explicit ExecInput(Options options);

  // Waits for the next record. None: there are no more.
  [[nodiscard]] std::optional<api::ProcessIo> next();
  void stop() const;  // Any thread may call it.

 private:
  [[nodiscard]] api::ProcessIo read_stdin();

  Options options_;
  Descriptor resized_;
  Descriptor stopped_;
  bool ended_ = false;    // Stdin has.
  bool in_line_ = false;  // Its last byte was not a newline.
};

}  // namespace meseta::cli
