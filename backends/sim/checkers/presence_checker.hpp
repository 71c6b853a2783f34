// PresenceChecker checks that frameworks and agents agree on which tasks run:
//
//   1. A task does not keep running if its framework did not launch it, has killed it, believes
//      that it has ended, or was removed.
//   2. A framework does not keep believing that a task runs if no agent runs the task.
//
//     framework   wants it ------+ is told that it is lost
//     computer    runs it --------------------------------+ ends it
//     patience                   |===============|        ^ too late
//                                                |        |
//                                                +-- a violation from here on
//
// Nodes cannot agree while one of them is disconnected, or is stalled by a fault such as a hung
// disk. So the time limit, `patience`, starts when all faults have healed and all nodes that must
// know of the task are connected. It restarts after each disconnection. The limit is the sum of all
// timeouts of the protocol (see patience_with()), so a disagreement that lasts longer would never
// be resolved.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/base/lookup.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

// Returns how long a disagreement about a task may last in this scenario. If some framework does
// not reconcile periodically, returns kTimeMax - Time{}, which means forever.
[[nodiscard]] Duration patience_with(const Scenario& scenario);

class PresenceChecker final : public Checker {
 public:
  struct Options {
    Place first;  // The place of the first agent.
    Duration patience;
    // True if the services run in a namespace, whose state is rolled back when the registry is
    // restored.
    bool has_namespace = false;
  };
  // `nodes` is used to find out which nodes are alive. `books` must see each event before this
  // checker does.
  PresenceChecker(const Dispatcher& nodes, const LeaderBooks& books, Options options)
      : nodes_(nodes), ledger_(books), options_(options) {}

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  void look(const Sight& sight) override;
  void restored(std::size_t records, Time now) override;

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The session of an agent or a framework with a master.
  struct Link {
    NodeId self;
    NodeId master;
    SessionId session;
    Time since;
  };
  struct Belief {
    bool wanted = false;
    Time since;
    Time absent_since;  // The time at which the task ended on the last computer that ran it.
    // True if the framework has launched a second task with this name. A TASK_ERROR update then
    // refers to that second task.
    bool name_reused = false;
  };
  using Running = std::pair<TaskId, Place>;

  // Returns the time since which the agent or framework `id` has been connected to the leader, or
  // kTimeMax if it is not connected.
  template <class Id>
  [[nodiscard]] Time connected_since(const std::map<Id, Link>& links, const Id& id) const;
  void set_belief(const TaskId& task, bool wanted, Time now);
  void on_update(const StatusUpdate& status, Time now);
  [[nodiscard]] bool runs(const TaskId& task) const;

  const Dispatcher& nodes_;
  const LeaderBooks& ledger_;
  Options options_;
  Lookup<NodeId, Place> places_;  // The place of each agent process.
  std::map<Place, Link> agents_;
  std::map<FrameworkId, Link> frameworks_;
  Lookup<NodeId, FrameworkId> names_;
  std::set<SessionId> open_;
  std::map<FrameworkId, Time> removed_;
  std::map<TaskId, Belief> beliefs_;
  std::map<Running, Time> running_;  // The launch time of each task that really runs.
  std::set<TaskId> reported_;
};

}  // namespace meseta
