// DemandAges tracks since when frameworks have been asking for the tasks that they launch, so that
// each task's waiting time can be recorded.
//
//     count of a shape   2 at 10:00   3 at 10:05   launch   launch   launch
//     wanted since                                 10:00    10:00    10:05
//
// A demand does not name its tasks, so a launch is matched with the oldest requested copy of its
// offer's shape. When a shape's count falls, the oldest copies are also the ones removed, so that
// no waiting time is overstated. If a launch cannot be matched with a shape, all times in its role
// become unknown.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>

#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class DemandAges {
 public:
  // Records the framework's current session. An invalid `session` means that the framework has lost
  // its session. `is_new` is true if the framework has just been added to the master.
  void set_session(FrameworkId framework, SessionId session, bool is_new);
  // Records the demands and offers in an event that the master has handled, and in the actions that
  // it has requested.
  void handled(const Handled& what, std::span<const Want> wants);
  // Matches a task that `event` has launched with a requested copy, and removes that copy. Returns
  // the time since which the task was wanted, or nullopt if that time is unknown.
  [[nodiscard]] std::optional<Time> take(const Event& event, FrameworkId framework,
                                         const Text& role, const TaskInfo& task);
  void forget_answered(const OfferTable& offers);
  [[nodiscard]] std::uint64_t waiting() const;

 private:
  struct Shape {
    struct Copies {
      std::optional<Time> since;
      std::uint32_t count = 0;
    };

    void set_count(std::uint32_t wanted, std::optional<Time> now);

    Quantities each;
    // The requested copies, grouped by the time of their request, the oldest first.
    std::deque<Copies> copies;
    std::uint32_t count = 0;
  };
  using Shapes = std::map<Text, Shape>;
  struct FrameworkDemand {
    SessionId session;
    // True if the framework was created with this session. Otherwise the tasks in its first demands
    // may already have been waiting, so their times are unknown.
    bool is_new = false;
    std::map<Text, Shapes> roles;
  };

  void set_demand(SessionId session, const RoleDemand& demand, Time now);
  [[nodiscard]] Shape* offered_shape(const Event& event, const TaskInfo& task,
                                     Shapes& shapes) const;

  std::map<FrameworkId, FrameworkDemand> frameworks_;
  Lookup<SessionId, FrameworkId> sessions_;
  // The name of the shape that each outstanding offer was made for.
  std::map<OfferId, Text> offers_;
  // The task group of the latest launch, if it had one. All tasks of a group together count as one
  // copy.
  Ref<TaskGroup> group_;
  std::optional<Time> latest_;
};

}  // namespace meseta
