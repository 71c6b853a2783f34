// This file declares the answer of `meseta plan buy`, which says which agents to buy and where to
// put them. There are two methods: buy_by_packing.cpp packs the tasks of one cluster state, and
// buy_by_simulation.cpp simulates a scenario that has goals.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/answers/answer.hpp"
#include "planning/answers/packed_plan.hpp"
#include "planning/manifests/manifests.hpp"
#include "planning/search/mix_queue.hpp"
#include "planning/search/offers.hpp"

namespace meseta::planning {

struct Growth {
  std::string text;  // The percentage as the user has written it.
  std::uint64_t per_million = 0;

  // Returns a description of the load, such as `Today's load` or `Today's load plus 50%`.
  [[nodiscard]] std::string load_text() const;
};

// The tasks for which the cluster needs capacity after the purchase, in addition to the tasks that
// run today.
struct FutureTasks {
  Growth growth;
  Manifests files;
  // True if the tasks that are waiting today also need capacity. This requires a recorded
  // (imported) cluster state.
  bool waiting = false;
};

// Answers `meseta plan buy` by packing tasks onto agents, without a simulation. The tasks in
// `future` are added to `input.state`. The agent classes of that state must be the same as
// `offers.columns`.
[[nodiscard]] RenderedAnswer buy_by_packing(const Question& question, const Offers& offers,
                                            PackedPlan& input, const FutureTasks& future);

struct SimulatedBuyOptions {
  Growth growth;
  // The fraction of the seeds that must meet the goals, in millionths.
  std::uint64_t share_per_million = 0;
  std::uint64_t mixes_max = 0;
};

// Switches the scenario to the faster `detail: placement`, which does not simulate messages. Does
// nothing if the user has set `detail`, or if the scenario or one of its goals depends on messages.
void use_placement_detail(RunPlan& plan);

// Answers `meseta plan buy` by simulating candidate purchases and checking the goals. The agent
// classes of the question's scenario must be the same as `offers.columns`.
[[nodiscard]] Result<RenderedAnswer> buy_by_simulation(const Question& question,
                                                       const Offers& offers,
                                                       const SimulatedBuyOptions& options);

// BoughtMix is the chosen purchase. It produces the parts of the answer that the packing method and
// the simulation method have in common.
struct BoughtMix {
  const Scenario& scenario;
  const Offers& offers;
  // The number of agents after the purchase for each entry of `offers.columns`. It has no value if
  // no purchase was found.
  std::optional<Mix> mix;
  Int128 bound = 0;

  // Returns an answer that says what to buy and what is assumed about the new agents. `aim` is a
  // phrase such as `meets the goals`. The caller must add the full stop to the answer's sentence.
  [[nodiscard]] Answer answer(const std::string& aim) const;
  // Formats a price that the search has computed, for example as `440 EUR a month` or `4,560 EUR`.
  [[nodiscard]] std::string cost_text(Int128 price) const;
  // Describes how the given mix of agents differs from the present cluster, as in `buy 2 large for
  // 340 EUR a month`.
  [[nodiscard]] std::string change_text(const Mix& some) const;
  // Describes where the new agents are installed, as in `four each in a and b`. Returns an empty
  // string if no new agent has a site.
  [[nodiscard]] std::string sites_text(const Mix& some) const;
  // Returns the last component of a domain path, such as `rack-1` for `eu/rack-1`. Returns the
  // whole path if another site ends in the same component.
  [[nodiscard]] std::string short_name(const std::string& domain) const;
  // Writes `price` minus the purchase price of the agents that are already owned. Writes null if
  // `price` is kBeyondAllPrices or more, which means that no purchase is enough.
  void write_bound(JsonWriter& json, Int128 price) const;
  // Both overloads add keys to the JSON object that is currently open. The first describes the
  // result of the search, and the second describes the mix `some`.
  void write(JsonWriter& json) const;
  void write(JsonWriter& json, const Mix& some) const;

  [[nodiscard]] bool proven() const {
    return bound >= (mix ? offers.choice.price_of(*mix) : kBeyondAllPrices);
  }
};

// Joins the items as in `a, b and c`. A long list is cut after `items_max` items and ends as in
// `and 3 more`.
[[nodiscard]] std::string listed_in_words(std::vector<std::string> items, std::size_t items_max);

}  // namespace meseta::planning
