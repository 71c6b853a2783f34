// Output keeps a task's files `stdout` and `stderr`, and their time indexes, below their maximum
// sizes (see long_output.hpp).
#pragma once

#include <array>
#include <cstdint>

#include "backends/linux/containers/init/output_writer.hpp"

namespace meseta::init {

class Output {
 public:
  // Creates an Output without size limits.
  Output() = default;
  // `sizes` is the argument OUTPUT of meseta-init, which init_protocol.hpp describes.
  explicit Output(const char* sizes);

  // Returns a copy with the same size limits but without time indexes. It is for a process that
  // writes to other files than the task's init does.
  [[nodiscard]] Output without_times() const;
  [[nodiscard]] bool has_times() const { return has_times_; }
  [[nodiscard]] OutputWriters writers() const;

  // Returns the number of seconds to wait between two calls of shorten(). The interval is short
  // enough that a file rarely grows far beyond its limit.
  [[nodiscard]] int poll_seconds() const;
  // Shortens the task's output files, which are descriptors 1 and 2, if they exceed their limits.
  void shorten() const;

 private:
  // The size limits of `stdout` and `stderr`. 0 means no limit.
  std::array<std::int64_t, 2> bytes_max_{};
  bool has_times_ = false;
};

}  // namespace meseta::init
