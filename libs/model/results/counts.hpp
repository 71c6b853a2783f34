// counts.hpp has the numbers of tasks, offers, calls and messages in a summary.
#pragma once

#include <cstdint>
#include <string>

namespace meseta {

// submitted = pending + withdrawn + active + finished + failed + killed + lost + error
struct TaskCounts {
  std::uint64_t submitted = 0;
  std::uint64_t running = 0;      // On agents, at the end of the run.
  std::uint64_t running_max = 0;  // On agents, at the same time.
  std::uint64_t finished = 0;
  std::uint64_t failed = 0;
  std::uint64_t killed = 0;
  std::uint64_t lost = 0;  // Including unreachable, dropped, gone and unknown.
  std::uint64_t error = 0;
  std::uint64_t pending = 0;    // Waiting to be launched, at the end of the run.
  std::uint64_t withdrawn = 0;  // Not launched, and no longer wanted.
  std::uint64_t active = 0;     // Launched, and not ended as far as their framework knows.

  friend bool operator==(const TaskCounts&, const TaskCounts&) = default;
};

struct OfferCounts {
  std::uint64_t made = 0;
  std::uint64_t accepted = 0;
  std::uint64_t declined = 0;
  std::uint64_t rescinded = 0;

  friend bool operator==(const OfferCounts&, const OfferCounts&) = default;
};

// Calls of frameworks that exceeded their rate limits.
struct CallCounts {
  std::uint64_t queued = 0;  // Delayed by the rate limit.
  std::uint64_t dropped = 0;

  friend bool operator==(const CallCounts&, const CallCounts&) = default;
};

struct MessageCount {
  std::string type;
  std::uint64_t count = 0;

  friend bool operator==(const MessageCount&, const MessageCount&) = default;
};

}  // namespace meseta
