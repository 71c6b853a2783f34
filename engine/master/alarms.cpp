#include "engine/master/call_limits.hpp"
#include "engine/master/declared_services.hpp"
#include "engine/master/dispatch.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/preemption/rounds.hpp"
#include "engine/master/team_limits.hpp"

namespace meseta::master {

namespace {

void arm_allocation(State& m, const Turn& turn) {
  const Time next = m.kept_resources.empty() ? m.allocator->next_run(turn.now).value_or(kTimeMax)
                                             : m.elected + kDeclarationWait;
  if (next == m.run_armed) return;
  // The allocation run is due and its alarm is already due too, so there is no need to set it
  // again.
  if (next <= turn.now && m.run_armed <= turn.now) return;
  m.run_armed = next;
  if (next == kTimeMax) return turn.disarm(AlarmKind::Run, 0);
  turn.arm(AlarmKind::Run, 0, next);
}

void arm_offers(State& m, const Turn& turn) {
  const std::optional<Duration> timeout = offer_timeout(m);
  const Time due = timeout ? first_deadline(m, *timeout).at : kTimeMax;
  if (due == m.offers_armed) return;
  m.offers_armed = due;
  if (due == kTimeMax) return turn.disarm(AlarmKind::Offers, 0);
  turn.arm(AlarmKind::Offers, 0, due);
}

}  // namespace

void arm_alarms(State& m, const Turn& turn) {
  if (!m.options.allocator.teams.empty()) rescind_for_teams(m, turn);
  if (!m.kept_resources.empty()) offer_kept_resources(m, turn);
  arm_allocation(m, turn);
  arm_offers(m, turn);
  arm_calls(m, turn);
  if (m.preemption) arm_round(m, turn);
}

}  // namespace meseta::master
