#include "services/journal.hpp"

#include <algorithm>

namespace meseta::services {

const RestartCount* Journal::count_of(std::uint64_t launch) const {
  const auto found = std::ranges::find(counts, launch, &RestartCount::latest);
  return launch == 0 || found == counts.end() ? nullptr : &*found;
}

std::string Journal::last_end(std::uint64_t first, Time now) const {
  const auto is_meant = [&](const InstanceEnd& one) {
    return one.failed && (first == 0 || one.first == first);
  };
  const auto latest = std::find_if(ends.rbegin(), ends.rend(), is_meant);
  if (latest == ends.rend()) return "";
  const Time since = now - hours(1);
  const auto times = std::ranges::count_if(ends, [&](const InstanceEnd& one) {
    return is_meant(one) && one.at >= since && one.cause == latest->cause;
  });
  if (times < 2) return latest->cause;
  const bool has_forgotten = ends.size() == kEndsMax && ends.front().at >= since;
  return latest->cause + (has_forgotten ? ", at least " : ", ") + std::to_string(times) +
         " times in an hour";
}

}  // namespace meseta::services
