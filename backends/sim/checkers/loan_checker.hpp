// LoanChecker is the check that loans return, and that nothing is lent that could not.
//
//  1. While no fault lasts, a shape that can call a loan back waits for at most the longest grace
//     period, the hold and 30 s until its lender is offered something. The time counts only while
//     a simple choice of victims, within guarantees and away limits, makes it fit on some agent.
//  2. No ordinary offer lends a guarantee while a framework of its owner takes offers without a
//  demand.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "backends/sim/checkers/preemption_books.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

class LoanChecker final : public PreemptionRule {
 public:
  // `start` is the begin of the run.
  LoanChecker(const PreemptionBooks& books, const Scenario& scenario, Time start);

  void look(const Sight& sight) override;

 private:
  struct Wait {
    Time since;
    Text lender;
  };

  void judge(const Handled& what, Time now) override;
  void note_delays(const Event& event, Time now);
  void check_waits(Time now);
  void check_kept(const QuotaConfig& lender, Time now) const;
  [[nodiscard]] bool has_keeper(const Text& role) const;
  [[nodiscard]] bool calm(Time from, Time to) const;
  [[nodiscard]] bool plain(const ShapeKey& key) const;
  [[nodiscard]] Quantities returnable(AgentId agent, const QuotaConfig& lender,
                                      const ShapeKey& key) const;
  [[nodiscard]] bool fits(AgentId agent, const QuotaConfig& lender, const ShapeKey& key) const;

  std::vector<std::pair<Time, Time>> faults_;
  Duration grace_;  // The longest of any task that was killed.
  Time checked_;
  Time elected_;
  Time recovered_;                       // From then on the leader waits for nobody.
  bool offering_ = false;                // The pause for quotas is over.
  std::map<FrameworkId, Time> delayed_;  // By a filter, or for an offer that it has not used.
  std::map<FrameworkId, std::uint32_t> victims_;  // All so far. No more of its tasks can be away.
  std::map<ShapeKey, Wait> waits_;
};

}  // namespace meseta
