// PackingAttempt is one quick attempt to give all tasks a place on a selection of agents.
//
// A strict attempt ends at the first task without a place. One that mends goes on with more agents,
// and so learns which ones the next selection should have.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planning/search/candidates.hpp"
#include "planning/search/tight_packing.hpp"

namespace meseta::planning {

// What a search works on.
struct SearchInput {
  Arrangement& cluster;
  const Reach& reach;
  const Survival& survival;
  const Candidates& candidates;
};

class PackingAttempt {
 public:
  static constexpr double kNever = 1e30;

  // `cost` is by column: the part of an agent's price that it does not repay in the linear program.
  // Agents with a lower cost are added first, and none with kNever. Empty: the attempt is strict.
  PackingAttempt(const SearchInput& input, Selection chosen, std::vector<double> cost,
                 Effort& effort);

  [[nodiscard]] const Selection& chosen() const { return chosen_; }
  [[nodiscard]] bool good() const { return why_.empty(); }
  [[nodiscard]] bool ended() const { return !good() && cost_.empty(); }
  // The first failure.
  [[nodiscard]] const std::string& why() const { return why_; }
  [[nodiscard]] const std::vector<std::uint32_t>& wanted() const { return wanted_; }

  // Leaves room for the tasks that later drains and losses move.
  Moves pack(std::span<const std::uint32_t> tasks);
  // `lost` is a domain, or kNowhere.
  void fail(std::uint32_t task, std::uint32_t lost = kNowhere);
  void fail(const std::string& why);
  void want(std::uint32_t agent);
  // Fails, and then adds agents for these tasks. False if some still have no place.
  bool mend(std::span<const std::uint32_t> tasks, std::uint32_t lost = kNowhere);
  // Loses each domain in turn. False if a task has no place then.
  bool try_losses();

 private:
  void plan_headrooms();
  void count(const Moves& moves);
  bool add_agent_for(std::uint32_t task, std::uint32_t lost);

  SearchInput input_;
  Selection chosen_;
  Selection taken_;  // Chosen or wanted.
  std::vector<double> cost_;
  std::vector<Headroom> headrooms_;
  Effort& effort_;
  std::string why_;
  std::vector<std::uint32_t> wanted_;
};

}  // namespace meseta::planning
