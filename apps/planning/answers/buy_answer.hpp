// The answer of `meseta plan buy` is the cheapest mix of classes. There are two methods, each with
// its own file: packing the tasks of one state, and simulating a scenario with goals.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "planning/answers/answer.hpp"
#include "planning/answers/packed_plan.hpp"
#include "planning/manifests/manifests.hpp"
#include "planning/search/mix_queue.hpp"

namespace meseta::planning {

// The tasks that the mix must hold besides the running ones.
struct FutureTasks {
  std::string growth;  // As the user has written it.
  std::uint64_t growth_per_million = 0;
  Manifests files;
  bool waiting = false;  // Those that wait in the state, which must be a recorded one.
};

// Adds the future tasks to the state of `input`.
[[nodiscard]] RenderedAnswer buy_by_packing(const Question& question, PackedPlan& input,
                                            const FutureTasks& future);

struct SimulatedBuyOptions {
  std::uint64_t share_per_million = 0;  // Of the seeds, which must meet the goals. Above 0.
  std::uint64_t mixes_max = 0;
};

[[nodiscard]] Result<RenderedAnswer> buy_by_simulation(const Question& question,
                                                       const SimulatedBuyOptions& options);

// The part of the answer that does not depend on the method.
struct BoughtMix {
  const Scenario& scenario;
  const Covering& choice;
  std::optional<Mix> mix;
  Int128 bound = 0;

  // `aim` is as in `meets the goals`. The sentence lacks its full stop.
  [[nodiscard]] Answer answer(const std::string& aim) const;
  // A sentence, with a space before it.
  [[nodiscard]] std::string bound_text() const;
  // `2 large + 1 small`
  [[nodiscard]] std::string text_of(const Mix& some) const;
  // Both add keys to the open object.
  void write(JsonWriter& json) const;
  void write(JsonWriter& json, const Mix& some) const;

  [[nodiscard]] bool proven() const {
    return bound >= (mix ? choice.price_of(*mix) : kBeyondAllPrices);
  }
  [[nodiscard]] Mix present() const;
};

}  // namespace meseta::planning
