// Purchase is the cheapest mix of agents that the search has found to hold all tasks of a cluster
// state.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planning/search/domain_loss_check.hpp"
#include "planning/search/mix_queue.hpp"

namespace meseta::planning {

// Returns the price and the allowed number of agents for each class, as a Covering without
// constraints. If some class has a price, the classes without a price must keep their current
// count. If no class has a price, every agent costs 1.
[[nodiscard]] Covering choice_of_classes(const Scenario& scenario);
[[nodiscard]] bool has_priced_class(const Scenario& scenario);

struct Purchase {
  struct Options {
    // The price and the allowed number of agents for each class. Each minimum must be either 0 or
    // the class's current count.
    Covering choice;
    // The agents that must stay and keep their tasks. All other tasks are placed again.
    Selection kept;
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
  // Sets `mix`, `price` and `agents` from the selection `chosen`. The tasks must already be placed
  // on the chosen agents in `cluster`.
  void list_agents(const Arrangement& cluster, const Selection& chosen, const Covering& choice);
  // Returns a sentence about the classes in `too_small`, which must not be empty.
  [[nodiscard]] std::string too_small_text(const Scenario& scenario) const;

  // The number of agents of each class after the purchase. It has no value if no sufficient mix was
  // found.
  std::optional<Mix> mix;
  Int128 price = kBeyondAllPrices;
  Int128 bound = 0;  // A lower bound for the price. kBeyondAllPrices means that no mix is enough.
  std::string failure;  // The reason why no mix was found, if `mix` has no value.
  // The existing agents of the state, followed by the new agents that the search could choose from.
  std::vector<Agent> agents;
  std::vector<Move> moves;
  // The tasks that cannot be placed after the loss of some failure domain, even with many agents of
  // every class.
  std::vector<ExposedTask> exposed;
  // The result of DomainLossCheck::held_back(): the most tasks that spread rules keep waiting until
  // lost agents are deleted.
  std::uint64_t held_back = 0;
  // The classes whose agents are too small for the tasks that run on every agent.
  std::set<std::uint32_t> too_small;
};

// Increases the load by `per_million` millionths, by adding copies of the running tasks that a new
// agent could also run. The copies are distributed evenly over the tasks' shapes.
void add_growth(ClusterState& state, std::uint64_t per_million);

}  // namespace meseta::planning
