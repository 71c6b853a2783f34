#include "backends/sim/failover_watch.hpp"

#include "engine/master/master.hpp"
#include "engine/scheduler/driver.hpp"

namespace meseta {

namespace {

// Returns true if the framework has subscribed with this leader and has finished reconciliation. A
// framework that is down or has ended also counts as settled.
bool is_settled(const Master& leader, const Driver* driver) {
  if (driver == nullptr || driver->ended()) return true;
  const Slot slot = leader.frameworks().find(driver->id());
  return slot != kNoSlot && leader.frameworks()[slot].state == FrameworkState::Connected &&
         driver->subscribed() && !driver->reconciling();
}

}  // namespace

void FailoverWatch::begin(Time now) {
  if (!active()) {
    failover_ = {.began = now, .ended = kTimeMax};
    if (listener_) listener_(true);
  }
  leader_ = nullptr;
}

void FailoverWatch::look(const Master* leader, std::uint32_t frameworks,
                         const std::function<const Driver*(std::uint32_t)>& driver, Time now) {
  if (leader == nullptr || !leader->leading()) return;
  const MasterStats& stats = leader->stats();
  if (leader != leader_) {
    leader_ = leader;
    reregistered_ = stats.agents_reregistered;
    reconciled_ = stats.tasks_reconciled;
    settled_ = 0;
  }
  if (leader->agents_awaited() > 0) return;
  while (settled_ < frameworks && is_settled(*leader, driver(settled_))) ++settled_;
  if (settled_ < frameworks) return;
  failover_.ended = now;
  failover_.reregistered = stats.agents_reregistered - reregistered_;
  failover_.reconciled = stats.tasks_reconciled - reconciled_;
  if (listener_) listener_(false);
}

}  // namespace meseta
