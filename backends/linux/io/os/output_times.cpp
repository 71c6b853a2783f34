#include "backends/linux/io/os/output_times.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include "backends/linux/io/os/long_output.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kMarkBytes = sizeof(TimeMark);
constexpr std::size_t kMarksReadMax = 2'048;

TimeMark mark_at(int index, std::int64_t place) {
  TimeMark mark;
  return pread(index, &mark, sizeof mark, place * kMarkBytes) == kMarkBytes ? mark : TimeMark();
}

// Returns the position in the index of the first mark for which `early` is false, by binary search.
// Removed marks count as early.
template <class Early>
std::int64_t first_mark_unless(int index, const Early& early) {
  std::int64_t low = 0;
  for (std::int64_t high = lseek(index, 0, SEEK_END) / kMarkBytes; low < high;) {
    const std::int64_t middle = low + (high - low) / 2;
    const TimeMark mark = mark_at(index, middle);
    if (mark.time <= 0 || early(mark)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

// Calls `read`, and repeats the call if the index was shortened meanwhile, because shortening moves
// the marks within the file.
template <class Read>
auto read_consistently(int index, const Read& read) {
  constexpr int kAttemptsMax = 5;
  for (int attempt = 1;; ++attempt) {
    const OutputStart start = output_start(index);
    auto found = read();
    if (attempt == kAttemptsMax || (!start.moving && output_start(index) == start)) return found;
    usleep(1'000);
  }
}

TimedRange read_times(int index, std::int64_t begin, std::int64_t end) {
  const auto is_before = [&](const TimeMark& mark) { return mark.offset <= begin; };
  const std::int64_t first = std::max<std::int64_t>(first_mark_unless(index, is_before) - 1, 0);
  std::vector<TimeMark> stored(kMarksReadMax);
  const ssize_t size = pread(index, stored.data(), kMarksReadMax * kMarkBytes, first * kMarkBytes);
  stored.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0) / kMarkBytes));
  TimedRange range{.end = end};
  for (const TimeMark& mark : stored) {
    if (mark.time <= 0) continue;
    if (range.marks.empty()) range.marks.push_back({begin, mark.time});
    if (mark.offset >= end) return range;
    // Two marks have the same offset if the bytes of the earlier mark were lost. Keep only the
    // later mark.
    if (mark.offset == range.marks.back().offset) range.marks.pop_back();
    if (range.marks.empty() || mark.offset > range.marks.back().offset) range.marks.push_back(mark);
  }
  if (stored.size() == kMarksReadMax && range.marks.size() > 1) {
    range.end = range.marks.back().offset;
    range.marks.pop_back();
  }
  return range;
}

}  // namespace

void TimesWriter::record_write(std::size_t bytes) {
  if (index_ < 0) return;
  timespec clock{};
  clock_gettime(CLOCK_REALTIME, &clock);
  const std::int64_t now = clock.tv_sec * 1'000'000'000 + clock.tv_nsec;
  // The absolute difference is used, because the clock can be set back.
  if (std::llabs(now - latest_.time) >= kTimeGrain) mark(now);
  if (size_ >= 0) size_ += static_cast<std::int64_t>(bytes);
}

void TimesWriter::mark(std::int64_t now) {
  if (lseek(output_, 0, SEEK_END) != size_) {
    const OutputStart start = output_start(output_);
    start_ = start.offset;
    size_ = lseek(output_, 0, SEEK_END);
    if (start.moving || output_start(output_) != start) size_ = -1;
  }
  if (size_ < 0) return;
  const TimeMark next{start_ + size_, now};
  // If the offset has decreased, the task has truncated its output, for example with `> stdout`, so
  // the old marks are discarded.
  if (next.offset < latest_.offset) static_cast<void>(ftruncate(index_, 0));
  if (write(index_, &next, sizeof next) == kMarkBytes) latest_ = next;
}

TimedRange times_between(int index, std::int64_t begin, std::int64_t end) {
  return read_consistently(index, [&] { return read_times(index, begin, end); });
}

std::int64_t offset_at_time(int index, std::int64_t time, std::int64_t end) {
  return read_consistently(index, [&]() -> std::int64_t {
    const std::int64_t place =
        first_mark_unless(index, [&](const TimeMark& mark) { return mark.time < time; });
    if (place == 0 || mark_at(index, place - 1).time <= 0) return 0;
    const TimeMark mark = mark_at(index, place);
    return mark.time <= 0 ? end : std::clamp<std::int64_t>(mark.offset, 0, end);
  });
}

}  // namespace meseta
