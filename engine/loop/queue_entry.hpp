// QueueEntry is an entry of the event queue.
#pragma once

#include <cstdint>

#include "engine/base/time.hpp"

namespace meseta {

struct QueueEntry {
  Time at;               // The time at which the entry is due. Must be before kTimeMax.
  std::uint64_t number;  // A unique number that orders entries with the same time.
  // This field and the next two hold the caller's data. The queue does not interpret them.
  std::uint64_t handle;
  std::uint32_t target;
  std::uint32_t session;
};
static_assert(sizeof(QueueEntry) == 32);

// These compare entries by the order in which they are popped. They are lambdas instead of
// functions, so that standard algorithms inline them.
inline constexpr auto pops_before = [](const QueueEntry& a, const QueueEntry& b) {
  return a.at != b.at ? a.at < b.at : a.number < b.number;
};
inline constexpr auto pops_after = [](const QueueEntry& a, const QueueEntry& b) {
  return pops_before(b, a);
};

}  // namespace meseta
