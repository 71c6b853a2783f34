// MemoryChecker is the check that the tables of masters and agents do not leak.
//
// A table may hold what is live, and what still has to be reported:
//
//     leader    a task      from its launch until its end is acknowledged
//               an offer    until it is answered, rescinded, or its session ends
//               an agent    from its registration until it is gone or forgotten
//               a framework from its subscription until it is removed
//     agent     a task      from the request to run it until its end is acknowledged, or until it
//                           has ended if its framework or the agent was shut down
//
// Completed tasks and frameworks are limited by options and not checked here. Calls in the queue of
// a rate limit still hold the offers they answer, so offers are not checked while there are any.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/base/lookup.hpp"

namespace meseta {

class MemoryChecker final : public Checker {
 public:
  // The books are shown each event first.
  explicit MemoryChecker(const LeaderBooks& books) : books_(books) {}

  void look(const Sight& sight) override;

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The tasks that one process of an agent may hold.
  struct Tasks {
    std::map<TaskId, Uuid> live;  // With its last update, if that is terminal.
    std::set<TaskId> muted;       // Their ends are not reported.
  };

  void hear(const Body& body, Tasks& tasks);
  void compare(const char* what, std::size_t held, std::size_t needed, NodeId node, Time now) const;

  const LeaderBooks& books_;
  Lookup<NodeId, Tasks> agents_;
};

}  // namespace meseta
