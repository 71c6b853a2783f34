// counts.hpp defines the counts of tasks, offers, calls and messages that a summary contains.
#pragma once

#include <cstdint>
#include <string>

namespace meseta {

// The number of tasks in each state. These counts add up as follows:
//
//   submitted = pending + withdrawn + active + finished + failed + killed + lost + error
struct TaskCounts {
  std::uint64_t submitted = 0;
  std::uint64_t running = 0;      // Tasks that run on agents at the end of the run.
  std::uint64_t running_max = 0;  // The most tasks that ran on agents at the same time.
  std::uint64_t finished = 0;
  std::uint64_t failed = 0;
  std::uint64_t killed = 0;
  std::uint64_t lost = 0;  // Lost tasks, including unreachable, dropped, gone and unknown tasks.
  std::uint64_t error = 0;
  std::uint64_t pending = 0;  // Tasks that still wait to be launched at the end of the run.
  // Tasks that their framework stopped wanting before they were launched.
  std::uint64_t withdrawn = 0;
  std::uint64_t active = 0;  // Launched tasks that have not ended, as far as their framework knows.

  friend bool operator==(const TaskCounts&, const TaskCounts&) = default;
};

struct OfferCounts {
  std::uint64_t made = 0;
  std::uint64_t accepted = 0;
  std::uint64_t declined = 0;
  std::uint64_t rescinded = 0;

  friend bool operator==(const OfferCounts&, const OfferCounts&) = default;
};

// The number of framework calls that exceeded a rate limit.
struct CallCounts {
  std::uint64_t queued = 0;  // Calls that the rate limit delayed.
  std::uint64_t dropped = 0;

  friend bool operator==(const CallCounts&, const CallCounts&) = default;
};

struct MessageCount {
  std::string type;
  std::uint64_t count = 0;

  friend bool operator==(const MessageCount&, const MessageCount&) = default;
};

}  // namespace meseta
