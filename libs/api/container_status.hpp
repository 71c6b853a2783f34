// ContainerFacts is what an agent adds to the status updates of its tasks, as only its launcher
// knows it.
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
  std::string info;  // The NetworkInfo that asked for it, as JSON.
  std::vector<std::string> addresses;
};

// The NetworkInfo with the addresses, as JSON.
[[nodiscard]] std::string network_json(const NetworkStatus& network);

// Begins the message of a status that has ContainerFacts::warning.
inline constexpr const char* kWarningPrefix = "Warning: ";

struct ContainerFacts {
  std::string executor;   // Id of the executor. A command is its own executor.
  std::string container;  // Id of the container.
  std::string parent;     // Of the executor's container, if the task has another one. Or empty.
  std::optional<std::uint32_t> pid;
  std::string ip;                       // Address of the container, or empty.
  std::vector<NetworkStatus> networks;  // If there are any, they are reported instead of `ip`.
  std::string warning;         // About the fields that the container runs without, or empty.
  std::string health_failure;  // Of the latest health check that has failed, or empty.
  std::string cause = {};      // What its launch could not get: a value of services::kCauseLabel.
};

// Adds what is missing to `known`, see StatusDetails. Custom executors may have set some of it.
[[nodiscard]] Text with_container(const Text& known, const ContainerFacts& facts);

// The `known` of a status that has nothing but these labels.
[[nodiscard]] Text status_labels(const Labels& labels);

// The `executor_id` in `known`. Only custom executors set it.
[[nodiscard]] std::string executor_in(const Text& known);

}  // namespace meseta::api
