// RecognitionChecker checks that a master recognizes its agents and frameworks, so that no running
// task is lost:
//
//   1. A master shuts a framework down on an agent only if the framework was removed.
//   2. A master shuts an agent down only if an operator or a master decided that earlier, and
//      never because the agent's id is unknown.
//   3. A master refuses agents of other clusters, and takes no other action about them.
//   4. A master never refuses an agent of its own cluster.
//   5. A task is not started a second time on a computer where it already runs.
//
// If the registry is lost, the master must learn about agents, frameworks and tasks from the agents
// that reregister.
#pragma once

#include <set>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"

namespace meseta {

class RecognitionChecker final : public Checker {
 public:
  // `books` must see each event before this checker does.
  explicit RecognitionChecker(const LeaderBooks& books) : ledger_(books) {}

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time) override {
    running_.erase({{run.framework, run.task.name}, run.place});
  }

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void check_registration(const Handled& what, std::span<const Want> wants, Time now) const;
  void check_task_ends(const Want& want, NodeId master, Time now) const;

  const LeaderBooks& ledger_;
  ClusterId cluster_;
  std::set<std::pair<TaskId, Place>> running_;
};

}  // namespace meseta
