#include "api/task_limits.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>
#include <cmath>
#include <limits>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

std::int64_t requested_milli(const Resources& resources, const std::string& name) {
  return resources.scalars().get(name == "cpus" ? KnownName::Cpus : KnownName::Mem).milli;
}

// Returns true if the serialized task has limits. The task is not fully parsed, because an executor
// can have many tasks with large data.
bool has_limits(std::string_view task) {
  using Format = google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream input(reinterpret_cast<const std::uint8_t*>(task.data()),
                                               static_cast<int>(task.size()));
  while (const std::uint32_t tag = input.ReadTag()) {
    if (Format::GetTagFieldNumber(tag) == mesos::v1::TaskInfo::kLimitsFieldNumber) return true;
    if (!Format::SkipField(&input, tag)) break;
  }
  return false;
}

}  // namespace

Result<void> check_limits(const mesos::v1::TaskInfo& task, const Resources& requested) {
  for (const auto& [name, limit] : task.limits()) {
    if (name != "cpus" && name != "mem") return refuse("limits: expected only cpus and mem");
    const std::int64_t least = requested_milli(requested, name);
    if (std::round(limit.value() * 1'000) >= static_cast<double>(least)) continue;
    return refuse("limits." + name + ": expected at least the amount that the task requests, " +
                  to_string(Quantity{least}));
  }
  return {};
}

void sum_limits(const std::vector<Ref<TaskInfo>>& tasks, const Resources& requested,
                Container& container) {
  constexpr double kBeyondAnyMachine = 1e12;
  for (const Ref<TaskInfo>& task : tasks) {
    if (!has_limits(task->payload.view())) continue;
    mesos::v1::TaskInfo info;
    if (!info.ParsePartialFromString(task->payload.str())) continue;
    for (const auto& [name, limit] : info.limits()) {
      if (name != "cpus" && name != "mem") continue;
      std::optional<std::int64_t>& most = name == "cpus" ? container.cpus_max : container.mem_max;
      const auto own = static_cast<double>(requested_milli(*task->resources, name));
      const double sum = static_cast<double>(most.value_or(requested_milli(requested, name))) +
                         std::max(limit.value() * 1'000 - own, 0.0);
      most = sum < kBeyondAnyMachine ? std::llround(sum) : std::numeric_limits<std::int64_t>::max();
    }
  }
}

}  // namespace meseta::api
