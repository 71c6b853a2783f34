// Survival is whether tasks get a new place after the loss of any one failure domain.
//
// The lost agents are gone, so they do not count for `spread`. No task is preempted.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/failure_domains.hpp"
#include "planning/search/exhaustion.hpp"
#include "planning/search/reach.hpp"

namespace meseta::planning {

// Failure domains by class, so that they also hold for agents that are added.
struct DomainRule {
  std::string kind = "none";
  std::string noun = {};
  std::vector<std::string> of_class = {};  // An empty name: each agent is a domain of its own.

  // `kind` is as for failure_domains(), or `none`.
  [[nodiscard]] static Result<DomainRule> read(const Scenario& scenario,
                                               const std::optional<std::string>& kind,
                                               bool with_empty_classes);
};

// A task for which a plan keeps no room in case of a loss.
struct ExposedTask {
  std::uint32_t task = 0;
  std::string domain;
  std::string why;
};

struct Survival {
  Survival(const ClusterState& state, const DomainRule& rule);

  // Removes its agents. Returns their tasks that need a place.
  [[nodiscard]] std::vector<std::uint32_t> strike(Arrangement& cluster, std::uint32_t domain) const;
  // `after the loss of zone a`
  [[nodiscard]] std::string after(std::uint32_t domain) const;

  // These three leave the cluster as it is.
  [[nodiscard]] bool holds_somehow(Arrangement& cluster, Exhaustion::Proof& proof) const;
  // Excuses the tasks that find no place now. With `rules_only`, not those that only lack room.
  std::vector<ExposedTask> excuse(Arrangement& cluster, const Reach& reach, bool rules_only);
  // The most tasks of a domain that `spread` holds back while its lost agents still count.
  [[nodiscard]] std::uint64_t held_back(Arrangement& cluster) const;

  std::string noun;
  std::vector<FailureDomains::Domain> domains;  // Empty: nothing fails.
  std::vector<std::uint32_t> shared_domain;     // By agent. kNowhere: it fails alone.
  std::vector<bool> excused;                    // By task of the state.
};

// `7 of web`, as names are unique only in a framework.
[[nodiscard]] std::string task_words(const ClusterState& state, std::uint32_t task);
// `too little mem (3 agents)`
[[nodiscard]] std::string why_no_place(Arrangement& cluster, std::uint32_t task);

}  // namespace meseta::planning
