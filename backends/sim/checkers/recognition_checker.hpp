// RecognitionChecker is the check that a master recognizes agents and frameworks, so that no
// running task is lost.
//
//   1. A master shuts a framework down on an agent only if the framework was removed;
//   2. it shuts an agent down only if an operator or a master had decided that before, never as its
//      id is unknown;
//   3. it refuses agents of other clusters, and does nothing else about them;
//   4. it refuses no others;
//   5. a task is not started again on a computer where it runs.
//
// Without a registry the master must learn of agents, frameworks and tasks from the agents that
// return.
#pragma once

#include <set>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"

namespace meseta {

class RecognitionChecker final : public Checker {
 public:
  // `books` must be shown each event first.
  explicit RecognitionChecker(const LeaderBooks& books) : books_(books) {}

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time) override {
    running_.erase({{run.framework, run.task.name}, run.place});
  }

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void registers(const Handled& what, std::span<const Want> wants, Time now) const;
  void ends_tasks(const Want& want, NodeId master, Time now) const;

  const LeaderBooks& books_;
  ClusterId cluster_;
  std::set<std::pair<TaskId, Place>> running_;
};

}  // namespace meseta
