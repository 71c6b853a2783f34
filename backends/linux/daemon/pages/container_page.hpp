// ContainerPage is the list of an agent's containers and their resource usage, as JSON.
//
//     /monitor/statistics    [{"container_id": "4ce0...", "executor_id": "t", ...,
//                              "statistics": {"timestamp": 1766075820.5, "mem_rss_bytes": ...}}]
//     /containers            the same, each with its `status`
//
// The field names are the same as in Mesos. Values that are not measured are left out. If a
// container has no network statistics, its field `network_unavailable` gives the reason.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/time.hpp"
#include "engine/event/messages.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// The parameters of a request for the container list. An empty id matches all containers.
struct ContainerQuery {
  // If true, each task of a task group gets its own entry. Otherwise the group has one entry, for
  // its executor.
  bool by_task = false;
  std::string container;
  std::string framework;
  std::string executor;
};

struct ContainerPage {
  std::vector<RunTask> runs;  // The tasks that the agent has launched.
  // The container of each element of `runs`, in the same order.
  HostLauncher::RunningContainers containers;
  Time now;
  bool with_status = false;
  ContainerQuery query;

  // Returns the page as an HTTP response. It may be called from any thread.
  [[nodiscard]] HttpResponse make() const;

 private:
  void write(const RunTask& run, const HostLauncher::RunningContainer& container,
             JsonWriter& json) const;
};

// Returns `usage` with the CPU and memory limits that the task asked for, wherever the agent's
// isolators report no limit.
[[nodiscard]] ContainerUsage with_limits(ContainerUsage usage, const TaskInfo& task);
// Writes `usage` as a JSON object in the format of Mesos' ResourceStatistics.
void write_usage(const ContainerUsage& usage, Time now, JsonWriter& json);

}  // namespace meseta
