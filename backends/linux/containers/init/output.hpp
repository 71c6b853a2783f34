// Output keeps a task's `stdout` and `stderr` below their largest sizes (see long_output.hpp).
#pragma once

#include <array>
#include <cstdint>

namespace meseta::init {

class Output {
 public:
  // No limit.
  Output() = default;
  // `sizes`: see OUTPUT in init_protocol.hpp.
  explicit Output(const char* sizes);

  // Seconds between two looks, so few that hardly a file grows far beyond its size.
  [[nodiscard]] int pause() const;
  // Shortens descriptors 1 and 2, which are the task's, if they are too long.
  void shorten() const;

 private:
  std::array<std::int64_t, 2> bytes_max_{};  // 0: no limit.
};

}  // namespace meseta::init
