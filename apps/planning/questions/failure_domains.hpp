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

  std::string kind;          // The kind of failure domain, as it is written for `--failure-domain`.
  std::string noun;          // The word for one failure domain in a sentence, such as `zone`.
  std::vector<Domain> list;  // The failure domains, ordered by the index of their first agent.
  // The number of agents that lack the domain or attribute by which agents are grouped. Each such
  // agent forms a failure domain of its own.
  std::uint32_t alone = 0;
};

// Groups the scenario's agents into failure domains. `kind` is the value of `--failure-domain`. The
// default is `domain` if the agents are in several domains, and otherwise `agent`.
[[nodiscard]] Result<FailureDomains> failure_domains(const Scenario& scenario,
                                                     const std::optional<std::string>& kind);

}  // namespace meseta::planning
