// SelectionSearch looks for the cheapest selection of agents that passes a test.
//
//  1. It begins with the solution of the linear program, and adds agents until the test passes.
//  2. It leaves out agents, many at once while that works, and replaces some by cheaper ones.
//  3. It tests all mixes from the cheapest upwards. Each that is refuted raises the bound.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planning/search/mix_queue.hpp"
#include "planning/search/packing_attempt.hpp"

namespace meseta::planning {

class SelectionSearch {
 public:
  // The search undoes what both tests do to the cluster. The last one that passed is that of
  // best().
  struct Options {
    std::function<void(PackingAttempt&)> quick;
    std::function<bool(const Selection&, Exhaustion::Proof&)> thorough;
    bool equal_agents = false;  // It makes no difference which agents of a column are chosen.
    std::uint32_t effort_percent = 100;
    // True if the search stops after a tenth of the usual maximum of steps.
    bool is_rough = false;
  };
  // Why a chosen agent was not left out. Both are empty if that was not tried.
  struct Reason {
    const Supply* lack = nullptr;
    std::string failure = {};
  };

  SelectionSearch(const SearchInput& input, Options options);

  void run();
  // After the quick test has become stricter: adds agents until it passes again.
  void confirm();

  [[nodiscard]] const std::optional<Selection>& best() const { return best_; }
  // Both are kBeyondAllPrices if there is no such selection.
  [[nodiscard]] Int128 price() const;
  [[nodiscard]] Int128 bound() const { return std::min(bound_, price()); }
  // What has kept the largest selection from passing.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // By agent.
  [[nodiscard]] std::vector<Reason> reasons() const;

 private:
  [[nodiscard]] Int128 price_of(const Selection& chosen) const;
  [[nodiscard]] std::vector<double> surpluses(const Selection& chosen) const;
  [[nodiscard]] const Supply* lack_without(std::uint32_t agent,
                                           const std::vector<double>& surplus) const;
  PackingAttempt attempt_packing(const Selection& chosen, const std::vector<double>& cost);
  void start_within(const MixRange& range);
  void settle(Selection chosen, const std::vector<double>& cost);
  void trim();
  void replace();
  void ascend();

  SearchInput input_;
  const Candidates& candidates_;
  Options options_;
  Effort effort_;
  Effort algebra_;            // For linear programs.
  std::vector<double> cost_;  // By column, as PackingAttempt takes it.
  std::optional<Selection> best_;
  Int128 bound_ = 0;
  std::string failure_;
  std::vector<std::string> failures_;  // By agent, when it was left out.
};

}  // namespace meseta::planning
