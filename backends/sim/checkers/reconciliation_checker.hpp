// ReconciliationChecker checks that a master answers reconciliation requests as the table in
// docs/reference/scheduler_api.md specifies. The answer about a task depends on what the master
// knows:
//
//     the master knows the task        the state that was reported last
//     its agent is in transition       no answer
//     its agent is registered, or      GONE
//     was shut down
//     its agent is unreachable         UNREACHABLE
//     its agent was marked gone        GONE_BY_OPERATOR
//     the agent is unknown             UNKNOWN
//
// A framework that is not partition-aware gets LOST in the last four cases. A call in the queue of
// a rate limit can be answered at any later time. So for a framework with a rate limit, the checker
// verifies that each answer is correct, but not that every task gets an answer.
#pragma once

#include <optional>
#include <vector>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/event/calls.hpp"

namespace meseta {

class ReconciliationChecker final : public Checker {
 public:
  // `books` must see each event before this checker does.
  explicit ReconciliationChecker(const LeaderBooks& books) : ledger_(books) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  using Answers = std::vector<const StatusUpdate*>;

  [[nodiscard]] std::optional<TaskState> state(FrameworkId framework,
                                               const Reconcile::Claim& claim) const;
  // Returns the state that the master must report for the claimed task, or nothing if the master
  // must not answer.
  [[nodiscard]] std::optional<TaskState> expected(FrameworkId framework,
                                                  const Reconcile::Claim& claim) const;
  void check(FrameworkId framework, const std::vector<Reconcile::Claim>& claims,
             const Answers& answers, Time now) const;
  void report(FrameworkId framework, const Text& task, const std::string& what, Time now) const;

  void check_each(std::span<const Want> wants, Time now) const;

  const LeaderBooks& ledger_;
};

}  // namespace meseta
