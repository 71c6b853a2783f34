// An OutputWriter writes a program's output to descriptor 1 or 2 of this process.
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
    // The descriptor of the file's time index, or a negative value if there is no index.
    int times = -1;
    // The size limit that is enforced before each write. With 0, the writer never shortens the
    // file.
    std::int64_t bytes_max = 0;
  };
  explicit OutputWriter(int file) : file_(file), times_(file, -1) {}
  OutputWriter(int file, Options options)
      : file_(file), times_(file, options.times), bytes_max_(options.bytes_max) {}

  [[nodiscard]] int file() const { return file_; }
  // Writes `text` and returns the number of bytes written. If that is less than the whole text,
  // errno says why.
  [[nodiscard]] std::size_t write(std::string_view text);
  // Records the current time in the time index, for output that other processes are about to write
  // directly to the file.
  void note_time() { times_.record_write(0); }

 private:
  int file_;
  TimesWriter times_;
  std::int64_t bytes_max_ = 0;
};

struct OutputWriters {
  OutputWriter output{STDOUT_FILENO};
  OutputWriter errors{STDERR_FILENO};
};

// Returns the writers for the output of a check's command (exec_in_container.hpp). Unless
// `timeout`, the argument TIMEOUT, ends with `,own`, it first redirects descriptors 1 and 2 to the
// task's `stderr`. `init` is the folder of the container's init in /proc.
[[nodiscard]] OutputWriters writers_for_check(const std::string& init, std::string_view timeout);

}  // namespace meseta::init
