// SystemNouns holds the words for agent, task and framework in the system from which a scenario was
// imported, such as node, pod and namespace in Kubernetes.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

struct SystemNouns {
  std::string agent = "agent";
  std::string task = "task";
  std::string framework = "framework";

  // Returns the words for `system`, which is a value of Scenario::imported_from.
  [[nodiscard]] static SystemNouns of(std::string_view system) {
    if (system == "kubernetes") return {"node", "pod", "namespace"};
    // A Slurm job has one task on each of its nodes, so tasks cannot be called jobs.
    if (system == "slurm") return {.agent = "node"};
    return {};
  }

  bool operator==(const SystemNouns&) const = default;
};

}  // namespace meseta
