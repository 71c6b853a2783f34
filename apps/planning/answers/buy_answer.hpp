// The answer of `meseta plan buy` is what to buy and where to put it. There are two methods, each
// with its own file: packing the tasks of one state, and simulating a scenario with goals.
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

  // Returns `Today's load` or `Today's load plus 50%`.
  [[nodiscard]] std::string load_text() const;
};

// The tasks that the mix must hold besides the running ones.
struct FutureTasks {
  Growth growth;
  Manifests files;
  bool waiting = false;  // Those that wait in the state, which must be a recorded one.
};

// Adds the future tasks to the state of `input`. The classes of the state are the offers' columns.
[[nodiscard]] RenderedAnswer buy_by_packing(const Question& question, const Offers& offers,
                                            PackedPlan& input, const FutureTasks& future);

struct SimulatedBuyOptions {
  Growth growth;
  std::uint64_t share_per_million = 0;  // The share of the seeds that must meet the goals.
  std::uint64_t mixes_max = 0;
};

// Chooses `detail: placement` if the scenario names no detail, and nothing in the plan depends on
// the messages that this level leaves out.
void lessen_detail(RunPlan& plan);

// The classes of the question's scenario are the offers' columns.
[[nodiscard]] Result<RenderedAnswer> buy_by_simulation(const Question& question,
                                                       const Offers& offers,
                                                       const SimulatedBuyOptions& options);

// The part of the answer that does not depend on the method.
struct BoughtMix {
  const Scenario& scenario;
  const Offers& offers;
  std::optional<Mix> mix;  // A placed mix.
  Int128 bound = 0;

  // Returns the decision, with what it assumes about new agents. `aim` is as in `meets the goals`.
  // The sentence lacks its full stop.
  [[nodiscard]] Answer answer(const std::string& aim) const;
  // Returns a price of the search as money, such as `440 EUR a month` or `4,560 EUR`.
  [[nodiscard]] std::string cost_text(Int128 price) const;
  // Returns what the mix changes, as in `buy 2 large for 340 EUR a month`.
  [[nodiscard]] std::string change_text(const Mix& some) const;
  // Returns the sites of the new agents, as in `four each in a and b`. It can be empty.
  [[nodiscard]] std::string sites_text(const Mix& some) const;
  // Returns the last name of a domain if that is unambiguous, and otherwise the whole domain.
  [[nodiscard]] std::string short_name(const std::string& domain) const;
  // Writes a price of the search without what was paid in the past, or null for no price.
  void write_bound(JsonWriter& json, Int128 price) const;
  // Both add keys to the open object.
  void write(JsonWriter& json) const;
  void write(JsonWriter& json, const Mix& some) const;

  [[nodiscard]] bool proven() const {
    return bound >= (mix ? offers.choice.price_of(*mix) : kBeyondAllPrices);
  }
};

// Returns `a, b and c`. A long list ends as in `and 3 more`.
[[nodiscard]] std::string listed_in_words(std::vector<std::string> items, std::size_t items_max);

}  // namespace meseta::planning
