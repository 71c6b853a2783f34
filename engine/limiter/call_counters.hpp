// CallCounters counts the calls made by the frameworks of one principal.
//
// The counters always satisfy received = processed + dropped + forgotten + queued.
#pragma once

#include <cstdint>

namespace meseta {

struct CallCounters {
  std::uint64_t received = 0;
  std::uint64_t processed = 0;
  std::uint64_t dropped = 0;  // Calls that were dropped because the queue was full.
  // Calls that were removed from the queue because their framework resubscribed or was removed.
  std::uint64_t forgotten = 0;
  std::uint64_t queued = 0;  // Calls that are currently in the queue.

  friend bool operator==(const CallCounters&, const CallCounters&) = default;
};

}  // namespace meseta
