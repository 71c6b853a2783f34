// UsageSums holds the totals of the resources that the tasks of a UsageRecord held during a time
// window.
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
  std::uint64_t started = 0;  // The number of tasks that started in the window.
  // The number of tasks that started in the window and whose waiting time is known.
  std::uint64_t waits = 0;
  std::uint64_t ends_unknown = 0;
  std::uint64_t with_executor = 0;
  Int128 waited_ns = 0;
  // For each resource, the amount in thousandths multiplied by the microseconds for which it was
  // held.
  std::map<std::string, Int128> held;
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
  // The gaps of the record within the window, including the parts of the window that the record
  // does not cover.
  std::vector<UsageGap> gaps;

  [[nodiscard]] bool complete() const { return gaps.empty() && total.ends_unknown == 0; }
};

[[nodiscard]] UsageSums sum_usage(const UsageRecord& record, const UsageSums::Options& options);

}  // namespace meseta
