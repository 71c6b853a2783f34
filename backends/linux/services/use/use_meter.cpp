#include "backends/linux/services/use/use_meter.hpp"

#include <algorithm>
#include <cmath>

namespace meseta {

namespace {

// A memory limit at or above this value means that there is no limit. Cgroups v1 report an
// unlimited cgroup as the largest possible number of whole pages.
constexpr std::uint64_t kNoMemoryLimitMin = std::uint64_t{1} << 62U;

std::uint64_t in_thousandths(double number) {
  return static_cast<std::uint64_t>(std::llround(1000 * std::max(number, 0.0)));
}

UseFigures::Number growth_of(const UseFigures::Number& before, const UseFigures::Number& now) {
  return before && now && *before <= *now ? UseFigures::Number(*now - *before) : std::nullopt;
}

}  // namespace

void UseMeter::add(const ContainerUsage& usage, Time now) {
  figures_ = {};
  std::optional<double> cpu_seconds = usage.cpus_user_time_secs;
  if (cpu_seconds) *cpu_seconds += usage.cpus_system_time_secs.value_or(0);
  // Without cgroups, the CPU counter decreases when a process leaves the process tree. No rate can
  // be computed for such an interval.
  if (cpu_seconds && cpu_seconds_ && *cpu_seconds_ <= *cpu_seconds && at_ < now) {
    figures_.cpus =
        in_thousandths((*cpu_seconds - *cpu_seconds_) * 1e9 / static_cast<double>((now - at_).ns));
  }
  if (usage.cpus_limit) {
    figures_.cpus_limit = in_thousandths(*usage.cpus_limit);
    const auto periods = growth_of(periods_, usage.cpus_nr_periods);
    const auto throttled = growth_of(throttled_periods_, usage.cpus_nr_throttled);
    if (periods && throttled)
      figures_.throttled = 1000 * *throttled / std::max({*periods, *throttled, std::uint64_t{1}});
  }
  if (usage.mem_rss_bytes)
    figures_.memory = *usage.mem_rss_bytes + usage.mem_shared_bytes.value_or(0);
  if (usage.mem_limit_bytes < kNoMemoryLimitMin) figures_.memory_limit = usage.mem_limit_bytes;
  figures_.restarts = usage.restarts;
  figures_.memory_kills = usage.memory_kills;
  ++measurements_;
  at_ = now;
  cpu_seconds_ = cpu_seconds;
  periods_ = usage.cpus_nr_periods;
  throttled_periods_ = usage.cpus_nr_throttled;
}

}  // namespace meseta
