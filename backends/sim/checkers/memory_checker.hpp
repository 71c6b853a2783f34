// MemoryChecker checks that the tables of masters and agents do not leak entries.
//
// A table may contain only entries that are live or that still have to be reported:
//
//     leader    a task      from its launch until its end is acknowledged
//               an offer    until it is answered, rescinded, or its session ends
//               an agent    from its registration until it is gone or forgotten
//               a framework from its subscription until it is removed
//     agent     a task      from the request to run it until its end is acknowledged, or until it
//                           has ended if its framework or the agent was shut down
//
// Completed tasks and frameworks are limited by options and are not checked here. A call in the
// queue of a rate limit keeps the offers that it answers in the master's table, so offers are not
// checked while any call is queued.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/base/lookup.hpp"

namespace meseta {

class MemoryChecker final : public Checker {
 public:
  // `books` must see each event before this checker does.
  explicit MemoryChecker(const LeaderBooks& books) : ledger_(books) {}

  void look(const Sight& sight) override;

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The tasks that one agent process may have in its table.
  struct Tasks {
    // The tasks whose end has not been acknowledged, each with the uuid of its terminal update. The
    // uuid is invalid until that update is sent.
    std::map<TaskId, Uuid> live;
    // The tasks that still run after their framework or the agent was shut down. Their ends are not
    // reported.
    std::set<TaskId> muted;
  };

  void on_message(const Body& body, Tasks& tasks);
  void compare(const char* what, std::size_t held, std::size_t needed, NodeId node, Time now) const;

  const LeaderBooks& ledger_;
  Lookup<NodeId, Tasks> agents_;
};

}  // namespace meseta
