// DemandAges is since when frameworks have asked for the tasks that they launch.
//
//     count of a shape   2 at 10:00   3 at 10:05   launch   launch   launch
//     wanted since                                 10:00    10:00    10:05
//
// A demand has no names of tasks, so a launch takes the oldest copy of its offer's shape. A count
// that falls also takes the oldest ones, so that no wait is too long. Where a launch cannot be
// matched with a shape, the times of its role become unknown.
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
  // The framework has got this session. An invalid one: it has lost its own.
  void set_session(FrameworkId framework, SessionId session, bool is_new);
  // Notes demands and offers.
  void handled(const Handled& what, std::span<const Want> wants);
  // `event` has launched the task. Absent: unknown.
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
    std::deque<Copies> copies;  // The oldest first.
    std::uint32_t count = 0;
  };
  using Shapes = std::map<Text, Shape>;
  struct Asker {
    SessionId session;
    bool is_new = false;  // If not, the tasks of its first demands may have waited before.
    std::map<Text, Shapes> roles;
  };

  void set_demand(SessionId session, const RoleDemand& demand, Time now);
  [[nodiscard]] Shape* offered_shape(const Event& event, const TaskInfo& task,
                                     Shapes& shapes) const;

  std::map<FrameworkId, Asker> frameworks_;
  Lookup<SessionId, FrameworkId> sessions_;
  std::map<OfferId, Text> offers_;  // Their shapes.
  Ref<TaskGroup> group_;            // Of the latest launch. All its tasks are one copy.
  std::optional<Time> latest_;
};

}  // namespace meseta
