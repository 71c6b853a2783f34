// Pinning manages the first phase of a Runner whose tasks are pinned, which means that the trace
// names the agent on which they run. No runner places other tasks until the pinned tasks of all
// runners have been launched.
//
//     tasks of one agent --> group --requested--> offered --> launched
//                              | no runner gets an offer for kPatience
//                              v
//                        groups of one task --again no offer--> ordinary waiting tasks
//
// Each group is requested as a single demand shape that is constrained to the agent's hostname. So
// frameworks need not take turns on each agent, and the master applies reservations and quotas as
// usual.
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
  // How long a runner waits for other runners to launch their pinned tasks. The wait is limited
  // because those runners may have crashed or been refused by the master.
  static constexpr Duration kPatienceWithOthers = seconds(30);

  struct Task {
    std::uint32_t number;
    std::uint32_t demand;
    std::string_view agent;
  };

  // `demands` and `shared` must outlive this object.
  Pinning(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands,
          AgentClasses::Pins& shared);

  [[nodiscard]] bool begun() const { return next_check_ != kTimeMax; }
  void begin(std::vector<Task> tasks, Time now);
  // Abandons the requests that have timed out, and requests further groups. Returns false if the
  // pinning phase has ended.
  [[nodiscard]] bool look(Time now, bool subscribed);
  [[nodiscard]] Time next_look() const { return next_check_; }

  // Returns the demand to send to the master, or nullopt if the demand has not changed since the
  // last call.
  [[nodiscard]] std::optional<RoleDemand> take();
  // Makes the next take() return the demand again, because the master's copy may be out of date.
  void outdate() { outdated_ = true; }
  // Returns the tasks for which an offer with this shape name was made, and removes them from the
  // demand.
  [[nodiscard]] std::vector<Task> answer(const Text& shape);
  // Returns the resources that one task of the demand takes from an offer.
  [[nodiscard]] const DemandShape& shape_of(std::uint32_t demand) const { return shapes_[demand]; }
  [[nodiscard]] const Text& role() const { return role_; }

 private:
  struct Group {
    std::vector<Task> tasks;
    Ref<DemandShape> shape;
  };

  [[nodiscard]] bool shares_cards(const Task& task) const;
  void ask_for_more();
  void split_groups();

  Text role_;
  std::uint32_t tasks_per_offer_max_;
  AgentClasses::Pins& shared_;
  std::vector<DemandShape> shapes_;  // The shape of a single task, indexed by demand.
  std::deque<std::vector<Task>> unasked_;
  // The groups that are currently requested, keyed by the name of their shape.
  std::map<Text, Group> asked_;
  std::uint64_t shape_count_ =
      0;  // The number of shapes created so far, which makes their names unique.
  std::uint64_t offers_seen_ = 0;
  Time quiet_since_;
  Time next_check_ = kTimeMax;
  bool counted_ = true;  // True while this runner is counted in `shared_.runners`.
  bool outdated_ = true;
};

}  // namespace meseta
