// FailureDomains is a division of the agents into groups that can fail together.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct FailureDomains {
  struct Domain {
    std::string name;
    std::vector<std::uint32_t> agents;
  };

  std::string kind;          // As `--failure-domain` names it.
  std::string noun;          // For one of them, in a sentence.
  std::vector<Domain> list;  // In the order of their first agents.
  std::uint32_t alone = 0;   // Agents that lack the property. Each is a domain of its own.
};

// `kind` is the value of `--failure-domain`. Without: `domain` if there are several, else `agent`.
[[nodiscard]] Result<FailureDomains> failure_domains(const Scenario& scenario,
                                                     const std::optional<std::string>& kind);

}  // namespace meseta::planning
