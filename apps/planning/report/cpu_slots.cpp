#include "planning/report/cpu_slots.hpp"

#include <algorithm>

namespace meseta::planning {

namespace {

std::int64_t cpu_floor(std::int64_t milli) { return milli / kCpuMilli * kCpuMilli; }
std::int64_t cpu_ceiling(std::int64_t milli) { return cpu_floor(milli + kCpuMilli - 1); }

// Inserts `span` into the sorted list `spans`, and merges it with any adjacent ranges.
template <class Spans>
void insert_span(Spans& spans, CpuSpan span) {
  auto next = std::partition_point(spans.begin(), spans.end(),
                                   [&](const CpuSpan& one) { return one.begin < span.begin; });
  if (next != spans.end() && next->begin == span.end) {
    span.end = next->end;
    next = spans.erase(next);
  }
  if (next != spans.begin() && (next - 1)->end == span.begin) {
    (next - 1)->end = span.end;
  } else {
    spans.insert(next, span);
  }
}

}  // namespace

template <class Choose>
void CpuSlots::cut(std::int64_t& wanted, CpuSpans& taken, Choose choose) {
  for (std::size_t i = 0; i < free_.size() && wanted > 0;) {
    const CpuSpan span = free_[i];
    const CpuSpan part = choose(span);
    if (part.begin >= part.end || part.end > span.end) {
      ++i;
      continue;
    }
    wanted -= part.end - part.begin;
    insert_span(taken, part);
    free_.erase(free_.begin() + static_cast<std::ptrdiff_t>(i));
    if (span.begin < part.begin) insert_span(free_, {span.begin, part.begin});
    if (part.end < span.end) insert_span(free_, {part.end, span.end});
  }
}

CpuSpans CpuSlots::take(std::int64_t milli) {
  CpuSpans taken;
  std::int64_t whole = cpu_floor(milli);
  std::int64_t rest = milli - whole;
  cut(whole, taken, [&](CpuSpan free) {
    return CpuSpan{cpu_ceiling(free.begin), cpu_ceiling(free.begin) + whole};
  });
  cut(whole, taken, [&](CpuSpan free) {
    const std::int64_t begin = cpu_ceiling(free.begin);
    return CpuSpan{begin, std::min(begin + whole, cpu_floor(free.end))};
  });
  cut(rest, taken, [&](CpuSpan free) {
    const bool fits = free.begin % kCpuMilli + rest <= kCpuMilli;
    const std::int64_t begin = fits ? free.begin : cpu_ceiling(free.begin);
    return CpuSpan{begin, begin + rest};
  });
  rest += whole;
  cut(rest, taken, [&](CpuSpan free) {
    return CpuSpan{free.begin, std::min(free.begin + rest, free.end)};
  });
  return taken;
}

void CpuSlots::release(const CpuSpans& spans) {
  for (const CpuSpan& span : spans) insert_span(free_, span);
}

}  // namespace meseta::planning
