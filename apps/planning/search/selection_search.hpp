// SelectionSearch searches for the cheapest selection of agents that passes a test supplied by the
// caller.
//
//  1. It starts with the solution of the linear program, and adds agents until the test passes.
//  2. It removes agents, many at a time as long as the test still passes, and replaces some agents
//     with cheaper ones.
//  3. It tests all mixes of agents in order of increasing price. Each mix that is proven too small
//     raises the lower bound.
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
  // `quick_test` is a heuristic test of a selection, and `thorough_test` is an exhaustive test. The
  // search undoes all changes that the tests make to the cluster. The most recent test that passed
  // is always the test of best().
  struct Options {
    std::function<void(PackingAttempt&)> quick_test;
    std::function<bool(const Selection&, ExhaustiveSearch::Proof&)> thorough_test;
    // True if the agents within a column of Candidates are interchangeable, so that only their
    // number matters.
    bool equal_agents = false;
    std::uint32_t effort_percent = 100;
    // If true, the maximum number of steps is a tenth of the usual maximum.
    bool is_rough = false;
  };
  // The reason why a chosen agent could not be removed: either a Supply that would be too small
  // without the agent, or the failure of a test without the agent. Both fields are empty if the
  // removal was not tried.
  struct Reason {
    const Supply* short_supply = nullptr;
    std::string failure = {};
  };

  SelectionSearch(const SearchInput& input, Options options);

  void run();
  // Adds agents to best() until the quick test passes again. Call this after making the quick test
  // stricter.
  void confirm();

  [[nodiscard]] const std::optional<Selection>& best() const { return best_; }
  // price() returns the price of best(), or kBeyondAllPrices if no selection was found. bound()
  // returns a lower bound for the price, or kBeyondAllPrices if no selection can pass.
  [[nodiscard]] Int128 price() const;
  [[nodiscard]] Int128 bound() const { return std::min(bound_, price()); }
  // If no selection was found, returns the reason why the largest selection failed the test.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Returns, for each agent in best(), the reason why it could not be removed. The result is
  // indexed by agent.
  [[nodiscard]] std::vector<Reason> reasons() const;

 private:
  [[nodiscard]] Int128 price_of(const Selection& chosen) const;
  [[nodiscard]] std::vector<double> surpluses(const Selection& chosen) const;
  [[nodiscard]] const Supply* short_supply_without(std::uint32_t agent,
                                                   const std::vector<double>& surplus) const;
  PackingAttempt attempt_packing(const Selection& chosen, const std::vector<double>& cost);
  void start_within(const MixRange& range);
  void grow_until_fit(Selection chosen, const std::vector<double>& cost);
  void trim();
  void replace();
  void search_by_price();

  SearchInput input_;
  const Candidates& candidates_;
  Options options_;
  Effort effort_;
  Effort lp_effort_;  // The separate budget of steps for solving linear programs.
  // The cost of each column, in the form that the constructor of PackingAttempt takes.
  std::vector<double> cost_;
  std::optional<Selection> best_;
  Int128 bound_ = 0;
  std::string failure_;
  // For each agent, why the test failed without that agent. The entry is empty if there was no such
  // failure.
  std::vector<std::string> failures_;
};

}  // namespace meseta::planning
