// The output times are an index that says when the bytes of a `stdout` or `stderr` were written.
//
//     RUN/stdout          |first line\nsecond line\nthird line\n
//     RUN.stdout_times    | 0, 12:00:01           | 23, 12:00:07
//
//   1. A mark (an offset and a time) is written before its bytes, so no reader lacks it.
//   2. Marks are at least kTimeGrain apart. The bytes between two have the time of the first.
//   3. The index is beside the sandbox, where the task cannot reach it, and belongs to the agent.
//   4. It is shortened like an output (long_output.hpp). Bytes whose marks were removed have the
//      time of the oldest mark.
//   5. A damaged index gives wrong times, and does no other harm.
//
// Part of meseta-init: standard library only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

inline constexpr std::int64_t kTimeGrain = 2'000'000;  // Nanoseconds.
inline constexpr std::string_view kTimesEnding = "_times";

// As it is in the file.
struct TimeMark {
  std::int64_t offset = 0;  // As readers count it.
  std::int64_t time = 0;    // Nanoseconds since 1970. 0: a removed mark.
};

// The path of the index of the file `name` in this sandbox.
[[nodiscard]] inline std::string times_path(const std::string& sandbox, const std::string& name) {
  return sandbox + "." + name + std::string(kTimesEnding);
}

// It owns neither descriptor. Both are open for appending.
class TimesWriter {
 public:
  // A negative `index`: no times are kept.
  TimesWriter(int output, int index) : output_(output), index_(index) {}

  // Before so many bytes are written to the output.
  void note(std::size_t bytes);

 private:
  void mark(std::int64_t now);

  int output_;
  int index_;
  TimeMark latest_;
  std::int64_t start_ = 0;  // Of the output,
  std::int64_t size_ = -1;  // which has this size unless it was shortened or has other writers.
};

struct TimedRange {
  std::vector<TimeMark> marks;  // By offset, the first one at `begin`. Empty: the index has none.
  std::int64_t end = 0;         // Less than the requested `end` if there are too many marks.
};
[[nodiscard]] TimedRange times_between(int index, std::int64_t begin, std::int64_t end);

// The offset of the first byte with this time or a later one. `end` if there is none before that.
[[nodiscard]] std::int64_t offset_at_time(int index, std::int64_t time, std::int64_t end);

}  // namespace meseta
