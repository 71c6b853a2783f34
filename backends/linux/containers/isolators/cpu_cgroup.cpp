#include "backends/linux/containers/isolators/cpu_cgroup.hpp"

#include <unistd.h>

#include <algorithm>
#include <limits>

#include "backends/linux/containers/common/cgroup_bounds.hpp"

namespace meseta {

namespace {

// The shares that a revocable CPU gets, as in Mesos.
constexpr std::int64_t kSharesPerRevocableCpu = 10;
constexpr std::int64_t kSharesMax = 262'144;
constexpr std::int64_t kQuotaMicrosMin = 1'000;
constexpr double kMicros = 1e6;
constexpr double kNanos = 1e9;

std::int64_t weight_of(std::int64_t shares) {
  return 1 + (shares - kSharesMin) * 9'999 / (kSharesMax - kSharesMin);
}

}  // namespace

CpuCgroup::Settings CpuCgroup::settings_of(const ContainerConfig& container) const {
  const std::int64_t lent = container.revocable_cpus_milli;
  const std::int64_t shares_milli =
      (container.cpus_milli - lent) * kSharesPerCpu + lent * kSharesPerRevocableCpu;
  const std::int64_t shares = std::clamp(shares_milli / 1'000, kSharesMin, kSharesMax);
  const bool first = controller_.version == 1;
  Settings settings{
      {first ? "cpu.shares" : "cpu.weight", std::to_string(first ? shares : weight_of(shares))}};
  const std::int64_t most = cpus_limit_milli(container, quota_);
  const bool limited = quota_ || container.spec.cpus_max;
  if (!limited || most == std::numeric_limits<std::int64_t>::max()) {
    if (container.had_cpus_max) {
      settings.emplace_back(first ? "cpu.cfs_quota_us" : "cpu.max", first ? "-1" : "max");
    }
    return settings;
  }
  const std::int64_t quota = std::max(most * (kPeriodMicros / 1'000), kQuotaMicrosMin);
  if (first) {
    settings.emplace_back("cpu.cfs_period_us", std::to_string(kPeriodMicros));
    settings.emplace_back("cpu.cfs_quota_us", std::to_string(quota));
  } else {
    settings.emplace_back("cpu.max", std::to_string(quota) + " " + std::to_string(kPeriodMicros));
  }
  return settings;
}

Result<void> CpuCgroup::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  auto& settings = cgroup_in(controller_, container.id, plan).settings;
  for (auto& setting : settings_of(container)) settings.push_back(std::move(setting));
  static_cast<void>(cgroup_in(accounting_, container.id, plan));
  return {};
}

void CpuCgroup::resize(const ContainerPlan& plan, const ContainerConfig& container) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr) return;
  for (const auto& [file, value] : settings_of(container)) {
    Cgroups::write(cgroup->folder + "/" + file, value);
  }
}

void CpuCgroup::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  const auto seconds = [](std::optional<std::uint64_t> value, double unit) {
    return value ? std::optional(static_cast<double>(*value) / unit) : std::nullopt;
  };
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  const ContainerPlan::Cgroup* const accounts = find_cgroup(accounting_, plan);
  if (cgroup == nullptr || accounts == nullptr) return;
  const char* const quota = controller_.version == 1 ? "/cpu.cfs_quota_us" : "/cpu.max";
  // Without a limit, the file contains no usable number, and `cpus_limit` stays unset.
  if (const auto most = Cgroups::read_number(cgroup->folder + quota)) {
    usage.cpus_limit = static_cast<double>(*most) / kPeriodMicros;
  }
  const std::string stat = cgroup->folder + "/cpu.stat";
  usage.cpus_nr_periods = Cgroups::read_number(stat, "nr_periods");
  usage.cpus_nr_throttled = Cgroups::read_number(stat, "nr_throttled");
  if (controller_.version == 2) {
    usage.cpus_throttled_time_secs = seconds(Cgroups::read_number(stat, "throttled_usec"), kMicros);
    usage.cpus_user_time_secs = seconds(Cgroups::read_number(stat, "user_usec"), kMicros);
    usage.cpus_system_time_secs = seconds(Cgroups::read_number(stat, "system_usec"), kMicros);
    return;
  }
  usage.cpus_throttled_time_secs = seconds(Cgroups::read_number(stat, "throttled_time"), kNanos);
  const std::string times = accounts->folder + "/cpuacct.stat";
  const auto ticks = static_cast<double>(sysconf(_SC_CLK_TCK));
  usage.cpus_user_time_secs = seconds(Cgroups::read_number(times, "user"), ticks);
  usage.cpus_system_time_secs = seconds(Cgroups::read_number(times, "system"), ticks);
}

}  // namespace meseta
