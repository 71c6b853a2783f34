// ContainerPage is the list of an agent's containers and their resource usage, as JSON.
//
//     /monitor/statistics    [{"container_id": "4ce0...", "executor_id": "t", ...,
//                              "statistics": {"timestamp": 1766075820.5, "mem_rss_bytes": ...}}]
//     /containers            the same, each with its `status`
//
// The names are those of Mesos. Values that are not measured are left out. A container without
// network statistics has the reason in `network_unavailable`.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/time.hpp"
#include "engine/event/messages.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// The parameters of a request for such a list. Empty ids select all.
struct ContainerQuery {
  bool by_task = false;  // The list has the tasks of a group instead of its executor.
  std::string container;
  std::string framework;
  std::string executor;
};

struct ContainerPage {
  std::vector<RunTask> runs;                   // Tasks of the agent,
  HostLauncher::RunningContainers containers;  // and the container of each.
  Time now;
  bool with_status = false;
  ContainerQuery query;

  // Thread-safe.
  [[nodiscard]] HttpResponse make() const;

 private:
  void write(const RunTask& run, const HostLauncher::RunningContainer& container,
             JsonWriter& json) const;
};

// Adds the limits that the framework asked for, where the isolators of the agent have none.
[[nodiscard]] ContainerUsage with_limits(ContainerUsage usage, const TaskInfo& task);
// In the format of ResourceStatistics.
void write_usage(const ContainerUsage& usage, Time now, JsonWriter& json);

}  // namespace meseta
