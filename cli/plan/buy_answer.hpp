// BoughtMix is the part of the answer of `meseta plan buy` that does not depend on its method.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/plan/answer.hpp"
#include "planning/search/mix_queue.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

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

// The two methods. Both return the exit status.
[[nodiscard]] Result<int> buy_by_packing(Question& question, const Flags& flags);
[[nodiscard]] Result<int> buy_by_simulation(const Question& question, const Flags& flags);

}  // namespace meseta::cli::planning
