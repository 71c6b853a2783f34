#include "backends/linux/daemon/pages/container_page.hpp"

#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>

#include "api/command.hpp"
#include "api/container.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/daemon/pages/network_statistics.hpp"
#include "backends/linux/daemon/pages/page.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

ContainerUsage with_limits(ContainerUsage usage, const TaskInfo& task) {
  constexpr std::int64_t kNone = std::numeric_limits<std::int64_t>::max();
  constexpr std::int64_t kThousandths = 1'000;
  if (!task.resources) return usage;
  const Quantities asked = task.resources->scalars();
  const api::Container wants = api::container_of(task);
  const std::int64_t cpus = wants.cpus_max.value_or(asked.get(KnownName::Cpus).milli);
  const std::int64_t mem = wants.mem_max.value_or(asked.get(KnownName::Mem).milli);
  if (!usage.cpus_limit && cpus != kNone) {
    usage.cpus_limit = static_cast<double>(cpus) / kThousandths;
  }
  if (!usage.mem_limit_bytes && mem != kNone) {
    usage.mem_limit_bytes = static_cast<std::uint64_t>(mem / kThousandths) << 20U;
  }
  usage.cpus_soft_limit = static_cast<double>(asked.get(KnownName::Cpus).milli) / kThousandths;
  // Some kernels ignore a cgroup's soft memory limit, and report the largest possible value
  // instead. Use the requested memory in that case.
  if (usage.mem_soft_limit_bytes.value_or(kNone) > kNone / 2) {
    usage.mem_soft_limit_bytes =
        static_cast<std::uint64_t>(asked.get(KnownName::Mem).milli / kThousandths) << 20U;
  }
  return usage;
}

namespace {

// Writes the fields that have a value.
struct StatisticsWriter {
  JsonWriter& json;

  void operator()(std::string_view name, const std::optional<double>& value) const {
    if (value) json.key(name).fixed(std::llround(*value * 1e6), 6);
  }
  void operator()(std::string_view name, const ContainerUsage::Number& value) const {
    if (value) json.key(name).number(*value);
  }
};

// Writes the disk usage of the sandbox and of each persistent volume. As in Mesos, the sandbox's
// entry is the one without a `persistence` field.
void write_disk_statistics(const ContainerUsage& usage, JsonWriter& json) {
  json.key("disk_statistics").open_array();
  if (usage.disk_used_bytes) {
    json.open_object();
    StatisticsWriter{json}("limit_bytes", usage.disk_limit_bytes);
    json.key("used_bytes").number(*usage.disk_used_bytes);
    json.close();
  }
  for (const auto& [volume, used] : usage.volumes) {
    json.open_object();
    if (!volume.disk_root.empty()) {
      json.key("source").raw(
          json_object({{"type", json_quoted(volume.whole_disk ? "MOUNT" : "PATH")},
                       {volume.whole_disk ? "mount" : "path",
                        json_object({{"root", json_quoted(volume.disk_root)}})}}));
    }
    json.key("persistence").raw(json_object({{"id", json_quoted(volume.id)}}));
    json.key("limit_bytes").number(volume.bytes);
    json.key("used_bytes").number(used);
    json.close();
  }
  json.close();
}

void write_perf_sample(const PerfSample& sample, JsonWriter& json) {
  json.key("perf").open_object();
  json.key("timestamp").fixed(sample.began / microseconds(1), 6);
  json.key("duration").fixed(sample.duration / microseconds(1), 6);
  for (const auto& [field, count] : sample.counts) {
    // Mesos reports the clocks in milliseconds.
    json.key(field).fixed(static_cast<std::int64_t>(count), field.ends_with("_clock") ? 6 : 0);
  }
  json.close();
}

}  // namespace

void write_usage(const ContainerUsage& usage, Time now, JsonWriter& json) {
  json.open_object();
  write_time("timestamp", now, json);
  ContainerUsage::visit_fields(usage, StatisticsWriter{json});
  if (!usage.volumes.empty()) write_disk_statistics(usage, json);
  if (usage.perf) write_perf_sample(*usage.perf, json);
  if (usage.network) write_network_statistics(*usage.network, json);
  json.close();
}

HttpResponse ContainerPage::make() const {
  std::string body;
  JsonWriter json(body);
  json.open_array();
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (containers[i]) write(runs[i], *containers[i], json);
  }
  json.close();
  return json_response(std::move(body));
}

void ContainerPage::write(const RunTask& run, const HostLauncher::RunningContainer& container,
                          JsonWriter& json) const {
  const SandboxLocation place = sandbox_location("", run);
  const auto fits = [](const std::string& wanted, std::string_view id) {
    return wanted.empty() || wanted == id;
  };
  if (!fits(query.container, container.id) || !fits(query.framework, place.framework) ||
      !fits(query.executor, place.executor)) {
    return;
  }
  TaskInfo titled = *run.task;
  // An entry for a single task of a group is named after the task, not after its executor.
  if (titled.command) titled.executor = nullptr;
  const api::ExecutorTitle title = api::executor_title(titled);
  json.open_object();
  json.key("container_id").text(container.id);
  json.key("executor_id").text(place.executor);
  json.key("executor_name").text(title.name);
  json.key("framework_id").text(place.framework);
  json.key("source").text(title.source);
  json.key("statistics");
  write_usage(with_limits(container.usage, *run.task), now, json);
  if (const auto& network = container.usage.network; !network) {
    json.key("network_unavailable").text(network.error().message);
  }
  if (with_status) {
    json.key("status").open_object();
    json.key("container_id").open_object(JsonWriter::Shape::Flat);
    json.key("value").text(container.id);
    json.close();
    if (const auto& pid = container.status.pid) {
      json.key("executor_pid").number(static_cast<std::uint64_t>(*pid));
    }
    if (!container.status.cni.empty()) {
      json.key("network_infos").open_array();
      for (const auto& network : container.status.cni) json.raw(api::network_json(network));
      json.close();
    }
    json.close();
  }
  json.close();
}

}  // namespace meseta
