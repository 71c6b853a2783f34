// Purchase is the cheapest mix of agents that was found to hold all tasks of a state.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planning/search/mix_queue.hpp"
#include "planning/search/survival.hpp"

namespace meseta::planning {

// The numbers that a plan may choose for each class, without rows. If some class has a price, those
// without one keep their number. If none has, each agent costs 1.
[[nodiscard]] Covering choice_of_classes(const Scenario& scenario);
[[nodiscard]] bool has_priced_class(const Scenario& scenario);

struct Purchase {
  struct Options {
    Covering choice;  // By class. `least` is 0, or all present agents.
    Selection kept;   // These agents stay with their tasks. All other tasks are placed again.
    DomainRule domains = {};
    std::uint32_t effort_percent = 100;
  };
  struct Agent {
    std::string name;
    std::uint32_t of_class = 0;
    bool chosen = false;
    double fullness = 0;
  };

  [[nodiscard]] static Purchase of(const ClusterState& state, const Options& options);
  // Sets `mix`, `price` and `agents`. The cluster has the tasks on the chosen agents.
  void list_agents(const Arrangement& cluster, const Selection& chosen, const Covering& choice);
  // `too_small` must not be empty.
  [[nodiscard]] std::string too_small_text(const Scenario& scenario) const;

  std::optional<Mix> mix;  // By class.
  Int128 price = kBeyondAllPrices;
  Int128 bound = 0;           // kBeyondAllPrices: no mix is enough.
  std::string failure;        // If there is no mix.
  std::vector<Agent> agents;  // Those of the state are first.
  std::vector<Move> moves;
  std::vector<ExposedTask> exposed;   // Even with many agents of all classes.
  std::uint64_t held_back = 0;        // See Survival.
  std::set<std::uint32_t> too_small;  // Classes without room for the tasks with `every_agent`.
};

// Adds copies of the tasks that are not tied to their agents, evenly over their shapes.
void add_growth(ClusterState& state, std::uint64_t per_million);

}  // namespace meseta::planning
