#include "backends/sim/direct/task_ends.hpp"

#include <algorithm>
#include <functional>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

constexpr unsigned kSpanBits = 32;

Time time_of_entry(std::int64_t span, std::uint64_t entry) {
  return {span << kSpanBits | static_cast<std::int64_t>(entry >> kSpanBits)};
}

}  // namespace

void TaskEnds::add(Time at, std::uint32_t slot) {
  const std::int64_t span = at.ns >> kSpanBits;
  const std::uint64_t entry = static_cast<std::uint64_t>(at.ns) << kSpanBits | slot;
  CHECK(at.ns >= 0 && span >= span_);
  next_ = std::min(next_, at);
  if (span == span_) {
    heap_.push_back(entry);
    return std::push_heap(heap_.begin(), heap_.end(), std::greater<>{});
  }
  if (added_ == later_.end() || added_->first != span) added_ = later_.try_emplace(span).first;
  Span& later = added_->second;
  later.entries.push_back(entry);
  later.first = std::min(later.first, entry);
}

std::uint32_t TaskEnds::pop() {
  if (sorted_.empty() && heap_.empty()) {
    CHECK(!later_.empty());
    span_ = later_.begin()->first;
    const Span& first = later_.begin()->second;
    sorted_.assign(first.entries.begin(), first.entries.end());
    later_.erase(later_.begin());
    added_ = later_.end();
    std::sort(sorted_.begin(), sorted_.end(), std::greater<>{});
  }
  const bool from_heap = sorted_.empty() || (!heap_.empty() && heap_.front() < sorted_.back());
  if (from_heap) std::pop_heap(heap_.begin(), heap_.end(), std::greater<>{});
  Entries& from = from_heap ? heap_ : sorted_;
  const auto slot = static_cast<std::uint32_t>(from.back());
  from.pop_back();

  next_ = kTimeMax;
  if (!sorted_.empty()) next_ = time_of_entry(span_, sorted_.back());
  if (!heap_.empty()) next_ = std::min(next_, time_of_entry(span_, heap_.front()));
  if (next_ == kTimeMax && !later_.empty()) {
    next_ = time_of_entry(later_.begin()->first, later_.begin()->second.first);
  }
  return slot;
}

}  // namespace meseta
