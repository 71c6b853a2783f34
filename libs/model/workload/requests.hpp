// Requests builds the demand that a runner sends to the master when the runner receives offers on
// demand.
//
// Each Demand with waiting tasks becomes one shape, whose name is the Demand's index. The shapes
// are ordered by priority, then by their longest waiting task. If there are more shapes than one
// call can hold, the remaining shapes are sent later, when earlier ones have been launched.
//
// The master itself subtracts launched tasks from the demand. So a new call is needed only when
// tasks are submitted or withdrawn, or when an offer is not used completely.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/demand_turns.hpp"

namespace meseta {

class Requests {
 public:
  // `demands` must not be empty, and must outlive this object.
  Requests(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands);

  void submitted(std::uint32_t demand);
  void withdrawn(std::uint32_t demand);
  void launched(std::uint32_t demand);
  void set_first(std::uint32_t demand, DemandTurns::Turn first) { entries_[demand].first = first; }
  // Records that a placement rule forbade a launch, so that the demand's allowed agents are looked
  // up again.
  void vetoed(std::uint32_t demand) { entries_[demand].stale = true; }
  // Makes the next take() return a call, because the master's counts may differ from the runner's.
  void outdate() { outdated_ = true; }
  [[nodiscard]] bool outdated() const { return outdated_; }

  // Restricts each shape to the agents that its placement rules allow. If `lasting` is true, only
  // rules that do not depend on other tasks are considered. `rules` and `placer` must outlive this
  // object.
  void set_rules(const PlacementLedger& rules, const Placer& placer, bool lasting = false);
  // Updates the allowed agents of each shape. Tasks of other frameworks can change them without
  // notice, so the function returns the time at which it must be called again.
  Time update_allowed_agents(Time now);

  // Returns the demand to send to the master, or nullopt if the demand is unchanged.
  [[nodiscard]] std::optional<RoleDemand> take();
  // Returns the index of the demand for which the offer was made, or nullopt for an ordinary offer.
  [[nodiscard]] std::optional<std::uint32_t> demand_of(const Offer& offer) const;
  [[nodiscard]] const Ref<DemandShape>& shape_of(std::uint32_t demand);

 private:
  struct Entry {
    Ref<DemandShape> shape;  // Created on first use, and null until then.
    DemandTurns::Turn first;
    std::uint32_t waiting = 0;
    bool listed = false;
    // The maximum number of tasks to request, as the placement rules allow.
    std::uint32_t count_max = UINT32_MAX;
    bool stale = true;     // True if the allowed agents must be looked up before the next call.
    bool partial = false;  // True if the shape names only a subset of the allowed agents.
    // The value of PlacementLedger::changes() when the allowed agents were last looked up.
    std::uint64_t changes = 0;
    // Selects the subset of agents that the shape names if `partial` is true.
    std::uint64_t turn = 0;
    Time turn_began;
  };

  void choose_agents(std::uint32_t demand);

  Text role_;
  std::uint32_t tasks_per_offer_max_;
  const std::vector<Demand>& demands_;
  std::vector<Entry> entries_;  // The state of each demand, indexed by demand.
  // All demands that have waiting tasks. The list may also contain demands whose tasks have stopped
  // waiting.
  std::vector<std::uint32_t> listed_;
  bool outdated_ = true;
  bool partial_ = false;  // True if the last call did not cover all waiting tasks.
  const PlacementLedger* rules_ = nullptr;
  const Placer* placer_ = nullptr;
  bool lasting_ = false;
  std::int64_t check_period_ = 0;
  std::uint64_t turn_ = 0;  // Selects which shapes are sent if there are too many for one call.
};

}  // namespace meseta
