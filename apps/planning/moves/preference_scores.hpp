// PreferenceScores is the points that kube-scheduler 1.34 gives agents for what a task prefers.
//
// Each plugin gives 0 to 100 points, relative to the other candidates. Taints count three times.
// Node affinity, pod affinity and topology spread count twice.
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
  // It begins without tasks.
  explicit PreferenceScores(Arrangement& cluster);

  // `change` is 1 or -1.
  void count(std::uint32_t kind, std::uint32_t agent, int change);
  // Adds to their scores, and can reorder them. Points that all of them would get can be left out.
  void add_to(std::span<ScoredAgent> candidates, std::uint32_t kind);
  // How often it has looked at the tasks of one kind on one agent.
  [[nodiscard]] std::uint64_t looks() const { return looks_; }

 private:
  using Places = AgentFinder::Places;

  struct Presence {
    std::uint32_t agent = 0;
    std::int32_t tasks = 0;
  };
  // Each task of this kind gives so many points to its place.
  struct Neighbour {
    std::uint32_t kind = 0;
    std::int64_t weight = 0;
  };
  struct Spread {
    const placement::SpreadRule* rule = nullptr;
    const Places* places = nullptr;
    const std::vector<std::uint32_t>* kinds = nullptr;
  };
  // By agent. Empty: all have 0.
  struct Lasting {
    std::vector<std::int32_t> affinity;
    std::vector<std::int32_t> taints;
  };
  struct Kind {
    std::vector<Presence> present;                             // By increasing agent.
    std::map<std::string, std::vector<Neighbour>> neighbours;  // By the property of places.
    std::vector<Spread> spread;
    const Lasting* lasting = nullptr;  // Null: not computed yet.
  };

  void add_neighbours(std::uint32_t kind);
  void add_spread(std::uint32_t kind);
  [[nodiscard]] const std::vector<std::uint32_t>& selected(const placement::Selector& selector);
  [[nodiscard]] const Lasting& lasting_of(std::uint32_t kind);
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
  std::map<std::string, std::vector<std::uint32_t>> siblings_;  // By their encoded labels.
  std::map<std::string, Lasting> lasting_;                      // By the encoded rules.
  std::uint64_t looks_ = 0;
  // Of the present call.
  std::vector<std::int64_t> by_place_;
  std::vector<std::uint32_t> used_places_;
  std::vector<double> by_candidate_;
};

}  // namespace meseta::planning
