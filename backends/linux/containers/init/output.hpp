// Output keeps a task's `stdout` and `stderr`, and their indexes of times, below their largest
// sizes (see long_output.hpp).
#pragma once

#include <array>
#include <cstdint>

#include "backends/linux/containers/init/output_writer.hpp"

namespace meseta::init {

class Output {
 public:
  // No limit.
  Output() = default;
  // `sizes`: see OUTPUT in init_protocol.hpp.
  explicit Output(const char* sizes);

  // For a process that has other files than the task's init.
  [[nodiscard]] Output without_times() const;
  [[nodiscard]] bool has_times() const { return has_times_; }
  [[nodiscard]] OutputWriters writers() const;

  // Seconds between two looks, so few that hardly a file grows far beyond its size.
  [[nodiscard]] int pause() const;
  // Shortens descriptors 1 and 2, which are the task's, if they are too long.
  void shorten() const;

 private:
  std::array<std::int64_t, 2> bytes_max_{};  // 0: no limit.
  bool has_times_ = false;
};

}  // namespace meseta::init
