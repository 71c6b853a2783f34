// The times index records when the bytes of a task's `stdout` or `stderr` were written.
//
//     RUN/stdout          |first line\nsecond line\nthird line\n
//     RUN.stdout_times    | 0, 12:00:01           | 23, 12:00:07
//
//   1. A mark (an offset and a time) is written before the bytes that it describes, so a reader
//      never finds bytes whose mark is still missing.
//   2. Marks are at least kTimeGrain apart. All bytes between two marks have the first mark's time.
//   3. The index belongs to the agent, and is beside the sandbox, where the task cannot reach it.
//   4. The index is shortened like an output file (long_output.hpp). Bytes whose marks were removed
//      get the time of the oldest remaining mark.
//   5. A damaged index gives wrong times, but does no other harm.
//
// This code is part of meseta-init, so it may use only the standard library.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// The minimum time between two marks, in nanoseconds.
inline constexpr std::int64_t kTimeGrain = 2'000'000;
inline constexpr std::string_view kTimesSuffix = "_times";

// One entry of the times index, in the binary layout that the index file uses.
struct TimeMark {
  // The position in the output, counted from the first byte that the task ever wrote.
  std::int64_t offset = 0;
  std::int64_t time = 0;  // The time in nanoseconds since 1970, or 0 if the mark has been removed.
};

// Returns the path of the times index for the output file `name` in `sandbox`.
[[nodiscard]] inline std::string times_path(const std::string& sandbox, const std::string& name) {
  return sandbox + "." + name + std::string(kTimesSuffix);
}

// TimesWriter appends marks to the times index of one output file. It owns neither the output's nor
// the index's descriptor. Both must be open for appending.
class TimesWriter {
 public:
  // If `index` is negative, no times are recorded.
  TimesWriter(int output, int index) : output_(output), index_(index) {}

  // Records the current time in the index. Call it just before writing `bytes` bytes to the output.
  void record_write(std::size_t bytes);

 private:
  void mark(std::int64_t now);

  int output_;
  int index_;
  TimeMark latest_;
  // The number of bytes that were removed from the beginning of the output.
  std::int64_t start_ = 0;
  // The expected size of the output file, or -1 if it is unknown. The real size differs if the file
  // was shortened or has other writers.
  std::int64_t size_ = -1;
};

struct TimedRange {
  // The marks of the range, sorted by offset. The first mark is at the requested `begin`. Empty if
  // the index has no marks.
  std::vector<TimeMark> marks;
  // The offset at which the range ends. It is less than the requested `end` if there were too many
  // marks for one call.
  std::int64_t end = 0;
};
[[nodiscard]] TimedRange times_between(int index, std::int64_t begin, std::int64_t end);

// Returns the offset of the first byte that was written at or after `time`, or `end` if there is no
// such byte before `end`.
[[nodiscard]] std::int64_t offset_at_time(int index, std::int64_t time, std::int64_t end);

}  // namespace meseta
