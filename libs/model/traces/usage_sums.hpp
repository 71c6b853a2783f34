// UsageSums is what the tasks of a record have held in a window of time.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/int128.hpp"
#include "model/traces/usage_record.hpp"

namespace meseta {

struct UsageSum {
  std::uint64_t tasks = 0;
  std::uint64_t started = 0;  // In the window.
  std::uint64_t waits = 0;    // Those of them whose wait is known.
  std::uint64_t ends_unknown = 0;
  std::uint64_t with_executor = 0;
  Int128 waited_ns = 0;
  std::map<std::string, Int128> held;  // Thousandths times microseconds, by resource.
};

struct UsageSums {
  struct Options {
    Time from;
    Time to;
    std::vector<std::string UsageTask::*> by;
  };

  Time from;
  Time to;
  std::map<std::vector<std::string>, UsageSum> groups;
  UsageSum total;
  std::vector<UsageGap> gaps;  // With the parts of the window that are outside of the record.

  [[nodiscard]] bool complete() const { return gaps.empty() && total.ends_unknown == 0; }
};

[[nodiscard]] UsageSums sum_usage(const UsageRecord& record, const UsageSums::Options& options);

}  // namespace meseta
