// ContainerFacts holds the information about a container that an agent adds to status updates,
// because only the agent's launcher knows it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/task_labels.hpp"
#include "engine/base/text.hpp"

namespace meseta::api {

// A named network that a container has joined.
struct NetworkStatus {
  std::string info;  // The NetworkInfo with which the task requested the network, as JSON.
  std::vector<std::string> addresses;
};

// Returns the network's NetworkInfo as JSON, with the assigned addresses filled in.
[[nodiscard]] std::string network_json(const NetworkStatus& network);

// The prefix of a status message that reports ContainerFacts::warning.
inline constexpr const char* kWarningPrefix = "Warning: ";

struct ContainerFacts {
  std::string executor;   // The executor id. A command task counts as its own executor.
  std::string container;  // The container id.
  // The id of the executor's container, if the task runs in a separate container. Otherwise empty.
  std::string parent;
  std::optional<std::uint32_t> pid;
  std::string ip;  // The container's IP address, or empty if there is none to report.
  // The named networks of the container. If there are any, they are reported instead of `ip`.
  std::vector<NetworkStatus> networks;
  // A warning that lists the requested fields that were not applied to the container. Empty if
  // there are none.
  std::string warning;
  // The reason why the most recent failed health check failed. Empty if none has failed.
  std::string health_failure;
  // What the launch failed to obtain, as a value for the label services::kCauseLabel. Empty if no
  // cause is known.
  std::string cause = {};
};

// Returns `known`, a serialized partial TaskStatus (see StatusDetails), with `facts` added. Fields
// that are already set, for example by a custom executor, are kept.
[[nodiscard]] Text with_container(const Text& known, const ContainerFacts& facts);

// Returns a serialized TaskStatus that has only these labels, for use as StatusDetails::known.
[[nodiscard]] Text status_labels(const Labels& labels);

// Returns the `executor_id` of the serialized TaskStatus `known`. Only custom executors set that
// field.
[[nodiscard]] std::string executor_in(const Text& known);

}  // namespace meseta::api
