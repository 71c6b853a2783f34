#include "engine/master/master.hpp"

#include <utility>

#include "engine/base/check.hpp"
#include "engine/master/dispatch.hpp"
#include "engine/master/lost_agents.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/preemption/rounds.hpp"
#include "engine/master/prefetch.hpp"
#include "engine/master/team_limits.hpp"

namespace meseta {

namespace {

MasterOptions checked(MasterOptions options) {
  CHECK(!options.offer_timeout || *options.offer_timeout >= milliseconds(1));
  CHECK(options.agent_ping_interval > Duration{});
  CHECK(options.agent_pings_missed_max > 0);
  CHECK(options.agent_reregister_timeout > Duration{});
  CHECK(options.recovery_agent_removals_per_million <= 1'000'000);
  CHECK(options.unreachable_agents_max > 0);
  CHECK(options.quota_recovery_agents_milli <= 1000);
  CHECK(options.quota_recovery_timeout >= Duration{});
  CHECK(options.quota_recovery_timeout <= days(365));
  CHECK(options.failover_timeout_max >= Duration{});
  CHECK(options.handover_grace >= Duration{});
  const PreemptionOptions& preemption = options.preemption;
  for (const Duration span : {preemption.grace_max, preemption.hold, preemption.recovery}) {
    CHECK(span >= Duration{} && span <= PreemptionOptions::kSpanMax);
  }
  CHECK(preemption.hold > Duration{});
  CHECK(preemption.agents_max > 0 && preemption.agents_max <= PreemptionOptions::kAgentsMax);
  options.allocator.preemption = preemption.enabled;
  return options;
}

}  // namespace

Master::Master(MasterOptions options) : state_(checked(std::move(options))) {}

void Master::handle(const Event& event, Time now, Outbox& out) {
  const master::Turn turn{event, now, out};
  master::dispatch(state_, turn);
  if (state_.leading) master::arm_alarms(state_, turn);
}

Result<void> Master::set_acls(Acls acls) {
  auto done = state_.authorizer.set(acls);
  if (done) state_.options.acls = std::move(acls);
  return done;
}

std::uint32_t Master::agents_known() const { return master::agents_known(state_); }

std::vector<ShapeOutlook> Master::outlook(FrameworkId framework, const Text& role, Time now) const {
  return master::outlook_of(state_, framework, role, now);
}

std::vector<TeamUse> Master::team_use() const {
  return state_.leading ? master::team_use(state_) : std::vector<TeamUse>();
}

Ref<PreemptionCause> Master::preemption_of(Slot task) const {
  return master::preemption_of(state_, task);
}

bool Master::holds_back(SessionId session, Time now) const {
  const master::Peer* const peer = state_.sessions.find(session);
  if (peer == nullptr || peer->side != master::Peer::Side::Framework) return false;
  return !state_.limiter->lets_through(state_.frameworks[peer->slot].caller, now);
}

void Master::prefetch(const Event& event, int step) const {
  if (state_.leading) master::prefetch(state_, event, step);
}

}  // namespace meseta
