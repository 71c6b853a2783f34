// Pinning is the first phase of a Runner if tasks are pinned: their trace says on which agent they
// run. No runner places another task before all pinned tasks of all runners are launched.
//
//     tasks of one agent --> group --asked for--> offered --> launched
//                              | no offer to any runner for kPatience
//                              v
//                        groups of one task --the same--> ordinary waiting tasks
//
// A group is asked for on demand: as one shape, with the hostname as its constraint. So frameworks
// do not take turns on each agent, and the master applies reservations and quotas as always.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/demand.hpp"

namespace meseta {

class Pinning {
 public:
  static constexpr Duration kLookInterval = milliseconds(100);
  static constexpr Duration kPatience = seconds(5);
  // For other runners, which may have crashed or be refused.
  static constexpr Duration kPatienceWithOthers = seconds(30);

  struct Task {
    std::uint32_t number;
    std::uint32_t demand;
    std::string_view agent;
  };

  // `demands` and `shared` must outlive this.
  Pinning(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands,
          AgentClasses::Pins& shared);

  [[nodiscard]] bool begun() const { return next_look_ != kTimeMax; }
  void begin(std::vector<Task> tasks, Time now);
  // Gives up what has taken too long. Returns false if the phase has ended.
  [[nodiscard]] bool look(Time now, bool subscribed);
  [[nodiscard]] Time next_look() const { return next_look_; }

  // The call to make now, if one is needed.
  [[nodiscard]] std::optional<RoleDemand> take();
  // The master's demand may differ from this one.
  void outdate() { outdated_ = true; }
  // The tasks for which an offer of this shape was made. They are not asked for again.
  [[nodiscard]] std::vector<Task> answer(const Text& shape);
  // What one task of the demand takes from an offer.
  [[nodiscard]] const DemandShape& shape_of(std::uint32_t demand) const { return shapes_[demand]; }
  [[nodiscard]] const Text& role() const { return role_; }

 private:
  struct Group {
    std::vector<Task> tasks;
    Ref<DemandShape> shape;
  };

  [[nodiscard]] bool shares_cards(const Task& task) const;
  void ask_for_more();
  void give_up();

  Text role_;
  std::uint32_t tasks_per_offer_max_;
  AgentClasses::Pins& shared_;
  std::vector<DemandShape> shapes_;  // By demand.
  std::deque<std::vector<Task>> unasked_;
  std::map<Text, Group> asked_;  // By the name of the shape.
  std::uint64_t named_ = 0;      // Number of shapes so far.
  std::uint64_t offers_seen_ = 0;
  Time quiet_since_;
  Time next_look_ = kTimeMax;
  bool counted_ = true;  // In the shared number of runners.
  bool outdated_ = true;
};

}  // namespace meseta
