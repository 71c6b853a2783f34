// PreferenceScores computes the points that kube-scheduler 1.34 gives to agents for a task's
// preferences.
//
// Each scheduler plugin gives an agent 0 to 100 points, relative to the other candidates. The
// points for taints have the weight 3. The points for node affinity, pod affinity and topology
// spread have the weight 2.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "planning/moves/agent_finder.hpp"

namespace meseta::planning {

struct ScoredAgent {
  std::uint32_t agent = 0;
  std::int32_t score = 0;
};

class PreferenceScores {
 public:
  // The object initially knows no tasks. The caller must report all tasks through count().
  explicit PreferenceScores(Arrangement& cluster);

  // Records that a task of this kind was added to the agent (`change` is 1) or removed from it
  // (-1).
  void count(std::uint32_t kind, std::uint32_t agent, int change);
  // Adds the points for a task of this kind to each candidate's score, and may reorder
  // `candidates`. Points that all candidates would get equally may be omitted.
  void add_to(std::span<ScoredAgent> candidates, std::uint32_t kind);
  // Returns the work done so far, where examining the tasks of one kind on one agent counts as one
  // unit.
  [[nodiscard]] std::uint64_t work() const { return work_; }

 private:
  using Places = AgentFinder::Places;

  struct Presence {
    std::uint32_t agent = 0;
    std::int32_t tasks = 0;
  };
  // Each task of `kind` adds `weight` points to the place in which it runs.
  struct Neighbour {
    std::uint32_t kind = 0;
    std::int64_t weight = 0;
  };
  struct Spread {
    const placement::SpreadRule* rule = nullptr;
    const Places* places = nullptr;
    const std::vector<std::uint32_t>* kinds = nullptr;
  };
  // The values that do not depend on other tasks, indexed by agent: the weight of the matching node
  // affinities, and the number of untolerated PreferNoSchedule taints. An empty vector means 0 for
  // all agents.
  struct StaticScores {
    std::vector<std::int32_t> affinity;
    std::vector<std::int32_t> taints;
  };
  struct Kind {
    // The agents that run tasks of this kind, sorted by agent index.
    std::vector<Presence> present;
    // The kinds that attract or repel this kind, keyed by the property that defines the places.
    std::map<std::string, std::vector<Neighbour>> neighbours;
    std::vector<Spread> spread;
    const StaticScores* static_scores =
        nullptr;  // Null until static_scores_of() has computed the values.
  };

  void add_neighbours(std::uint32_t kind);
  void add_spread(std::uint32_t kind);
  [[nodiscard]] const std::vector<std::uint32_t>& selected(const placement::Selector& selector);
  [[nodiscard]] const StaticScores& static_scores_of(std::uint32_t kind);
  void score_neighbours(std::span<ScoredAgent> candidates, const Kind& kind);
  void score_spread(std::span<ScoredAgent> candidates, std::uint32_t kind);
  [[nodiscard]] std::size_t places_among(std::span<const ScoredAgent> candidates,
                                         const Places& places);
  void add_crowding(std::span<const ScoredAgent> candidates, std::uint32_t kind, const Spread& one);
  [[nodiscard]] bool lacks_a_place(std::uint32_t kind, std::uint32_t agent) const;
  void add_to_place(std::uint32_t place, std::int64_t amount);
  void clear_places();

  Arrangement& cluster_;
  const placement::RuleIndex& index_;
  std::vector<Kind> kinds_;
  std::map<placement::Selector, std::vector<std::uint32_t>> selected_;
  // The kinds that have identical labels, keyed by their encoded labels.
  std::map<std::string, std::vector<std::uint32_t>> siblings_;
  // The results of static_scores_of(), keyed by the encoded node affinities and tolerations.
  std::map<std::string, StaticScores> static_scores_;
  std::uint64_t work_ = 0;
  // The remaining fields are scratch space for the current call of add_to().
  std::vector<std::int64_t> by_place_;
  std::vector<std::uint32_t> used_places_;
  std::vector<double> by_candidate_;
};

}  // namespace meseta::planning
