// An OutputWriter puts what a program has written into descriptor 1 or 2 of this process.
#pragma once

#include <unistd.h>

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/io/os/output_times.hpp"

namespace meseta::init {

class OutputWriter {
 public:
  struct Options {
    int times = -1;              // The descriptor of its index; negative: none.
    std::int64_t bytes_max = 0;  // The file is shortened at each write; 0: never.
  };
  explicit OutputWriter(int file) : file_(file), times_(file, -1) {}
  OutputWriter(int file, Options options)
      : file_(file), times_(file, options.times), bytes_max_(options.bytes_max) {}

  [[nodiscard]] int file() const { return file_; }
  // Returns how many bytes were written. If not all, see errno.
  [[nodiscard]] std::size_t write(std::string_view text);
  // Gives the present time to what others will write to the file.
  void note_time() { times_.note(0); }

 private:
  int file_;
  TimesWriter times_;
  std::int64_t bytes_max_ = 0;
};

struct OutputWriters {
  OutputWriter output{STDOUT_FILENO};
  OutputWriter errors{STDERR_FILENO};
};

// Chooses descriptors 1 and 2 for the command of a check (exec_in_container.hpp). `init`: the
// folder in /proc of the container's init. `timeout`: the argument TIMEOUT.
[[nodiscard]] OutputWriters check_writers(const std::string& init, std::string_view timeout);

}  // namespace meseta::init
