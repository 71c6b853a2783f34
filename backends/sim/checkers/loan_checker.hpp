// LoanChecker checks that a role gets its lent guarantee back when it needs it, and that nothing is
// lent that could not be taken back. The role that owns the guarantee is the lender.
//
//  1. While no fault is active, a shape that may take back a loan waits at most for the longest
//     grace period, plus the preemption hold time, plus 30 s. By then its lender must be offered
//     something. The time counts only while a simple choice of victims, which respects guarantees
//     and `away` limits, would make the shape fit on some agent.
//  2. No ordinary offer lends a guarantee while a framework of the lender takes offers without
//     stating a demand.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "backends/sim/checkers/preemption_books.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

class LoanChecker final : public PreemptionRule {
 public:
  // `start` is the time at which the run begins.
  LoanChecker(const PreemptionBooks& books, const Scenario& scenario, Time start);

  void look(const Sight& sight) override;

 private:
  struct Wait {
    Time since;
    Text lender;
  };

  void check_event(const Handled& what, Time now) override;
  void note_delays(const Event& event, Time now);
  void check_waits(Time now);
  void check_kept(const QuotaConfig& lender, Time now) const;
  [[nodiscard]] bool has_lending_blocker(const Text& role) const;
  [[nodiscard]] bool is_calm(Time from, Time to) const;
  [[nodiscard]] bool is_plain_shape(const ShapeKey& key) const;
  [[nodiscard]] Quantities returnable(AgentId agent, const QuotaConfig& lender,
                                      const ShapeKey& key) const;
  [[nodiscard]] bool fits(AgentId agent, const QuotaConfig& lender, const ShapeKey& key) const;

  std::vector<std::pair<Time, Time>> faults_;
  Duration grace_;  // The longest grace period of any task that has been killed.
  Time checked_;
  Time elected_;
  // The time from which the current leader has stopped waiting for agents after its election.
  Time recovered_;
  // True once the leader has made an offer, so its pause for quota recovery has ended.
  bool offering_ = false;
  // The time until which the offers to each framework may be delayed, because it has set a filter
  // or has left an offer unused.
  std::map<FrameworkId, Time> delayed_;
  // The number of tasks of each framework that have been preempted so far. This is an upper bound
  // for the tasks that count against its `away` limit.
  std::map<FrameworkId, std::uint32_t> victims_;
  std::map<ShapeKey, Wait> waits_;
};

}  // namespace meseta
