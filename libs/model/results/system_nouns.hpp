// SystemNouns is what the users of an imported cluster call its parts.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

struct SystemNouns {
  std::string agent = "agent";
  std::string task = "task";
  std::string framework = "framework";

  // For a value of Scenario::imported_from.
  [[nodiscard]] static SystemNouns of(std::string_view system) {
    if (system == "kubernetes") return {"node", "pod", "namespace"};
    // A job of Slurm has a task on each of its nodes, so tasks cannot be called jobs.
    if (system == "slurm") return {.agent = "node"};
    return {};
  }

  bool operator==(const SystemNouns&) const = default;
};

}  // namespace meseta
