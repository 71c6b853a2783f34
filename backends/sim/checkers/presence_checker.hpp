// PresenceChecker is the check that frameworks and agents agree on which tasks run.
//
//   1. A task does not run on if its framework did not launch it, has killed it or believes that it
//      has ended, or was removed;
//   2. a framework does not go on believing that a task runs if no agent runs it.
//
//     framework   wants it ------+ is told that it is lost
//     computer    runs it --------------------------------+ ends it
//     patience                   |===============|        ^ too late
//                                                |        |
//                                                +-- a violation from here on
//
// Nodes cannot agree while one of them is disconnected, or while a fault such as a hung disk stalls
// it. So the time limit, `patience`, starts when no fault is left to heal and all nodes that must
// know of the task are connected, and starts over after each disconnection. It is as long as all
// timeouts of the protocol together (patience_with): a disagreement that lasts longer would stay.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/base/lookup.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

// kTimeMax - Time{}, which is forever, if a framework never reconciles.
[[nodiscard]] Duration patience_with(const Scenario& scenario);

class PresenceChecker final : public Checker {
 public:
  struct Options {
    Place first;  // Of the agents.
    Duration patience;
    bool has_namespace = false;  // Its state goes back with the registry.
  };
  // `nodes` knows which nodes are alive. `books` must be shown each event first.
  PresenceChecker(const Dispatcher& nodes, const LeaderBooks& books, Options options)
      : nodes_(nodes), books_(books), options_(options) {}

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  void look(const Sight& sight) override;
  void restored(std::size_t records, Time now) override;

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // A session with a master.
  struct Link {
    NodeId self;
    NodeId master;
    SessionId session;
    Time since;
  };
  struct Belief {
    bool wanted = false;
    Time since;
    Time absent;           // When it ended on the last computer that ran it.
    bool doubled = false;  // Another task of this name was launched: an ERROR is about that one.
  };
  using Running = std::pair<TaskId, Place>;

  // Since when it is connected to the leading master; kTimeMax if it is not.
  template <class Id>
  [[nodiscard]] Time linked(const std::map<Id, Link>& links, const Id& id) const;
  void believe(const TaskId& task, bool wanted, Time now);
  void hear(const StatusUpdate& status, Time now);
  [[nodiscard]] bool runs(const TaskId& task) const;

  const Dispatcher& nodes_;
  const LeaderBooks& books_;
  Options options_;
  Lookup<NodeId, Place> places_;  // Of agents.
  std::map<Place, Link> agents_;
  std::map<FrameworkId, Link> frameworks_;
  Lookup<NodeId, FrameworkId> names_;
  std::set<SessionId> open_;
  std::map<FrameworkId, Time> removed_;
  std::map<TaskId, Belief> beliefs_;
  std::map<Running, Time> running_;  // Since when.
  std::set<TaskId> told_;
};

}  // namespace meseta
