// Requests is what a runner that is offered on demand asks the master for.
//
// Each Demand with waiting tasks is a shape, which has the demand's index as its name. The shapes
// are ordered by priority, then by their longest waiting task. If there are more than one call can
// have, the others follow when there is room.
//
// The master subtracts launches itself. So a new call is needed only if tasks are submitted or
// withdrawn, or if an offer is not used up.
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
  // `demands` must outlive this, and must not be empty.
  Requests(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands);

  void submitted(std::uint32_t demand);
  void withdrawn(std::uint32_t demand);
  void launched(std::uint32_t demand);
  void set_first(std::uint32_t demand, DemandTurns::Turn first) { entries_[demand].first = first; }
  // A rule has forbidden a launch.
  void vetoed(std::uint32_t demand) { entries_[demand].stale = true; }
  // The master's counts may differ from the runner's.
  void outdate() { outdated_ = true; }
  [[nodiscard]] bool outdated() const { return outdated_; }

  // From now on each shape names the agents that its rules allow. Both must outlive this.
  // With `lasting`, only those rules count that do not depend on other tasks.
  void obey(const RuleBook& rules, const Placer& placer, bool lasting = false);
  // Looks which agents these are. Other frameworks change them, so it returns when it must come
  // again.
  Time follow_rules(Time now);

  // The call to make now, if one is needed.
  [[nodiscard]] std::optional<RoleDemand> take();
  // The demand for which an offer was made. No value for an ordinary offer.
  [[nodiscard]] std::optional<std::uint32_t> demand_of(const Offer& offer) const;
  [[nodiscard]] const Ref<DemandShape>& shape_of(std::uint32_t demand);

 private:
  struct Entry {
    Ref<DemandShape> shape;  // Null until it is needed.
    DemandTurns::Turn first;
    std::uint32_t waiting = 0;
    bool listed = false;
    std::uint32_t count_max = UINT32_MAX;  // As the rules allow.
    bool stale = true;                     // Its agents must be looked up before the next call.
    bool partial = false;                  // Its shape names only some of them.
    std::uint64_t changes = 0;             // Of the RuleBook, when they were looked up.
    std::uint64_t turn = 0;                // It chooses these.
    Time turn_began;
  };

  void choose_agents(std::uint32_t demand);

  Text role_;
  std::uint32_t tasks_per_offer_max_;
  const std::vector<Demand>& demands_;
  std::vector<Entry> entries_;         // By demand.
  std::vector<std::uint32_t> listed_;  // The demands with waiting tasks, and perhaps others.
  bool outdated_ = true;
  bool partial_ = false;  // The last call did not have all that waits.
  const RuleBook* rules_ = nullptr;
  const Placer* placer_ = nullptr;
  bool lasting_ = false;
  std::int64_t look_ = 0;
  std::uint64_t turn_ = 0;  // Of the shapes, if they are too many.
};

}  // namespace meseta
