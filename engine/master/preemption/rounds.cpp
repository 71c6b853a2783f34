// Each round of preemption has three steps.
//
// 1. It catches up: resources that an earlier master has freed go to their demand, and offers are
//    rescinded for any role that has stopped lending.
// 2. It runs the allocator, which offers the holds whose resources are all free, and whatever fits
//    without a victim.
// 3. It lets Preemptor search for each shape that is still waiting. Preemptor kills victims and
//    holds their resources, which step 2 of a later round offers.
//
// One search through all agents is called a pass. The work of a round is bounded, so a pass can
// take many rounds, and the shape's Attempt keeps its position. A pass that has found nothing is
// repeated only if its result could differ: after an event, or when its obstacle expires.
//
// For example, assume that 2,000 agents are full and three shapes are waiting.
//
// - For the first shape, a pass finds a victim, which is killed. Its resources are held, and
//   no further search is made for that copy. The victim's terminal update is an event, so a round
//   follows within 10 ms and offers the resources.
// - If the framework declines that offer, nothing is preempted for its role for 1 s. The next time
//   the penalty is 2 s, then 4 s. A launch on held resources resets the penalty.
// - For the second shape, a pass examines all agents without success. The next pass begins no
//   sooner than 50 us * 2,001 * 3, or about 300 ms, later, no matter how many events arrive.
#include "engine/master/preemption/rounds.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/master/job_parts.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/preemption/held_over.hpp"
#include "engine/master/preemption/preemptor.hpp"
#include "engine/master/quota_calls.hpp"

namespace meseta::master {

namespace {

// The minimum time between two rounds, so that a burst of events causes only one round.
constexpr Duration kRoundInterval = milliseconds(10);
// The bounds of the pause after a pass that found nothing.
constexpr Duration kRetryMin = milliseconds(100);
constexpr Duration kRetryMax = minutes(1);
// The pause after a failed pass is this time, multiplied by the agents that the pass examined and
// by the number of waiting shapes. It is many times the cost of examining one agent, so that shapes
// that cannot be satisfied use little of the master's time.
constexpr Duration kRetryPerAgent = microseconds(50);
// A successful pass restarts from the beginning after this time, because tasks with lower
// priorities may have been launched since it began.
constexpr Duration kPassAgeMax = seconds(1);
// The bounds of the penalty, during which nothing is preempted for a framework that did not use the
// resources freed for it. The penalty doubles each time, so that a framework that keeps declining
// cannot cause one preemption after another.
constexpr Duration kPenaltyMin = seconds(1);
constexpr Duration kPenaltyMax = minutes(1);

// An obstacle to preemption that is known without a search, and the time at which it ends.
struct KnownWait {
  PreemptionWaitReason reason = PreemptionWaitReason::None;
  Time until = kTimeMax;
};

KnownWait known_wait_of(const State& m, const WaitingShape& waiting, Time now) {
  if (!m.preemption) return {PreemptionWaitReason::Off};
  const Preemption& p = *m.preemption;
  const Allocator::PreemptionAccess rooms(*m.allocator);
  if (rooms.paused()) {
    return {PreemptionWaitReason::Recovering, p.elected + m.options.quota_recovery_timeout};
  }
  if (const Time end = p.elected + m.options.preemption.recovery;
      m.agents_awaited > 0 && now < end) {
    return {PreemptionWaitReason::Recovering, end};
  }
  if (!has_claim(m, waiting)) return {PreemptionWaitReason::NoLowerPriority};
  if (!can_be_offered(m, waiting.shape())) return {PreemptionWaitReason::NeverOffered};
  if (!rooms.is_within_team_limits(waiting)) return {PreemptionWaitReason::TeamLimit};
  if (rooms.holds().count >= m.options.preemption.holds_max)
    return {PreemptionWaitReason::TooManyHolds};
  const auto own = p.frameworks.find(m.frameworks.find(waiting.framework));
  if (own == p.frameworks.end()) return {};
  const auto penalty = own->second.penalties.find(waiting.role);
  if (penalty == own->second.penalties.end() || penalty->second.until <= now) return {};
  return {PreemptionWaitReason::RoomUnused, penalty->second.until};
}

// Returns the time at which the shape's search should next run. It is due immediately if a pass is
// in progress or the last pass did not fail.
Time due_time(const Preemption& p, const Attempt& attempt) {
  if (attempt.pass || !attempt.failed) return {};
  return attempt.failed->events != p.events ? attempt.retry
                                            : std::max(attempt.retry, attempt.failed->wake);
}

// Continues the shape's current pass, or begins a new pass. If the pass ends without success, sets
// the pause before the next pass.
void make_attempt(State& m, Preemptor& maker, const WaitingShape& waiting, Attempt& attempt,
                  Time now) {
  const Preemption& p = *m.preemption;
  Allocator::PreemptionAccess rooms(*m.allocator);
  if (!attempt.pass) attempt.pass = {.begun = now, .events = p.events};
  attempt.served = p.rounds;
  Attempt::Pass& pass = *attempt.pass;
  const std::uint32_t due = rooms.due(waiting);
  if (rooms.has_room(waiting)) {
    pass.wait_reason = PreemptionWaitReason::HasRoom;
  } else if (maker.serve(waiting, pass)) {
    // Nothing was found yet. The next round continues the pass.
    if (rooms.due(waiting) == due) return;
    attempt.failed.reset();
    if (rooms.due(waiting) == 0 || now - pass.begun > kPassAgeMax) attempt.pass.reset();
    return;
  }
  const auto shapes = static_cast<std::int64_t>(p.attempts.size());
  attempt.retry =
      now + std::clamp(kRetryPerAgent * (pass.seen.count() + 1) * shapes, kRetryMin, kRetryMax);
  pass.seen = {};
  attempt.failed = std::exchange(attempt.pass, std::nullopt);
}

// Runs the due searches for all waiting shapes, and returns the time at which the next search is
// due.
Time serve_waiting(State& m, const Turn& turn) {
  Preemption& p = *m.preemption;
  std::optional<Preemptor> maker;
  // Also serve one of the shapes that the round's work budget does not reach. Otherwise shapes that
  // can never be satisfied could starve it.
  WaitingShape left_out;
  Attempt* own_attempt = nullptr;
  Time next = kTimeMax;
  for (const WaitingShape& waiting : Allocator::PreemptionAccess(*m.allocator).waiting()) {
    const KnownWait known_wait = known_wait_of(m, waiting, turn.now);
    next = std::min(next, known_wait.until);
    const bool crowded = known_wait.reason == PreemptionWaitReason::TooManyHolds;
    if (known_wait.reason != PreemptionWaitReason::None && !crowded) continue;
    Attempt& attempt = p.attempts[{waiting.framework, waiting.role, waiting.shape().name}];
    if (!(attempt.shape == waiting.entry->shape)) attempt = {.shape = waiting.entry->shape};
    attempt.round = p.rounds;
    // Keep the attempt, so that its search can continue later from the same position.
    if (crowded) continue;
    if (due_time(p, attempt) <= turn.now && !(maker && maker->exhausted())) {
      if (!maker) maker.emplace(m, turn);
      make_attempt(m, *maker, waiting, attempt, turn.now);
    } else if (due_time(p, attempt) <= turn.now &&
               (own_attempt == nullptr || attempt.served <= own_attempt->served)) {
      left_out = waiting;
      own_attempt = &attempt;
    }
    next = std::min(next, due_time(p, attempt));
  }
  if (maker && own_attempt != nullptr) make_attempt(m, *maker, left_out, *own_attempt, turn.now);
  // Delete the attempts of shapes that are not waiting any more, or that are blocked by an
  // obstacle.
  std::erase_if(p.attempts, [&](const auto& entry) { return entry.second.round != p.rounds; });
  return next;
}

void add_holds(const State& m, const WaitingShape& waiting, ShapeOutlook& outlook) {
  const Allocator::PreemptionAccess rooms(*m.allocator);
  for (const auto& [agent, holds] : rooms.holds().by_agent) {
    for (const Hold& hold : holds) {
      if (hold.client != waiting.client || hold.shape->name != waiting.shape().name) continue;
      if (outlook.held++ > 0 && outlook.held_until <= hold.until) continue;
      outlook.agent = rooms.id_of(agent);
      outlook.held_until = hold.until;
      const auto& leaving = m.preemption->occupants.leaving_by_agent();
      const auto there = leaving.find(m.agents.find(outlook.agent));
      outlook.leaving = there == leaving.end() ? 0 : there->second;
    }
  }
}

}  // namespace

void begin_preemption(State& m, Time now) {
  m.preemption = std::make_shared<Preemption>();
  m.preemption->elected = now;
}

void arm_round(State& m, const Turn& turn) {
  Preemption& p = *m.preemption;
  // Do not count a round as an event, or each round would trigger the next.
  if (!std::exchange(p.in_round, false)) ++p.events;
  const bool busy = Allocator::PreemptionAccess(*m.allocator).has_work() || !p.held_over.empty();
  const Time wanted = !busy ? kTimeMax : p.events != p.events_seen ? turn.now : p.wake;
  const Time due = std::max({wanted, p.next_round, turn.now});
  if (due == p.armed || (due <= turn.now && p.armed <= turn.now)) return;
  p.armed = due;
  if (due == kTimeMax) return turn.disarm(AlarmKind::Preemption, 0);
  turn.arm(AlarmKind::Preemption, 0, due);
}

void run_round(State& m, const Turn& turn) {
  Preemption& p = *m.preemption;
  Allocator::PreemptionAccess rooms(*m.allocator);
  p.armed = kTimeMax;
  p.in_round = true;
  p.next_round = turn.now + kRoundInterval;
  ++p.rounds;
  p.occupants.expire(turn.now);
  p.wake = rooms.paused() ? kTimeMax : grant_held_over(m, turn);
  p.wake = std::min(p.wake, end_unconfirmed_away(m, turn.now));
  if (rooms.take_lending_stopped()) rescind_for_guarantees(m, rooms.lenders(), turn);
  const AllocatorStats before = m.allocator->stats();
  // Run the allocator only for holds, or for demands that may preempt. Other demands wait for the
  // regular allocation runs.
  const auto claims = [&](const WaitingShape& waiting) { return has_claim(m, waiting); };
  if (!rooms.holds().by_agent.empty() || std::ranges::any_of(rooms.waiting(), claims))
    make_offers(m, turn);
  const AllocatorStats after = m.allocator->stats();
  if (after.grants != before.grants || after.holds_dropped != before.holds_dropped) ++p.events;
  p.events_seen = p.events;
  p.wake = std::min(p.wake, serve_waiting(m, turn));
  notify_of_victims(m, turn);
  for (const auto& [agent, holds] : rooms.holds().by_agent) {
    for (const Hold& hold : holds) p.wake = std::min(p.wake, hold.until);
  }
}

void record_hold_use(State& m, Slot framework, const Text& role, bool used, Time now) {
  auto& penalties = m.preemption->frameworks[framework].penalties;
  if (used) {
    penalties.erase(role);
  } else if (Penalty& penalty = penalties[role]; penalty.until <= now) {
    penalty.span = std::clamp(penalty.span * 2, kPenaltyMin, kPenaltyMax);
    penalty.until = now + penalty.span;
  }
}

std::vector<ShapeOutlook> outlook_of(const State& m, FrameworkId framework, const Text& role,
                                     Time now) {
  std::vector<ShapeOutlook> all;
  for (const WaitingShape& waiting :
       Allocator::PreemptionAccess(*m.allocator).shapes(framework, role)) {
    const FrameworkInfo& info = *m.frameworks[m.frameworks.find(framework)].info;
    ShapeOutlook& outlook =
        all.emplace_back(ShapeOutlook{.shape = waiting.entry->shape,
                                      .requested = m.allocator->quotas().priorities(role).asked(
                                          waiting.shape().priority, info.priority),
                                      .priority = waiting.priority(),
                                      .lender = m.preemption ? lender_for(m, waiting) : Text(),
                                      .waiting = waiting.entry->wanted()});
    if (waiting.entry->offered > 0) add_holds(m, waiting, outlook);
    if (outlook.waiting == 0) continue;
    const KnownWait known_wait = known_wait_of(m, waiting, now);
    outlook.wait_reason = known_wait.reason;
    outlook.until = known_wait.until;
    if (outlook.wait_reason != PreemptionWaitReason::None) continue;
    const auto attempt = m.preemption->attempts.find({framework, role, waiting.shape().name});
    if (attempt == m.preemption->attempts.end() || !attempt->second.failed) continue;
    outlook.wait_reason = attempt->second.failed->wait_reason;
    outlook.name = attempt->second.failed->name;
  }
  return all;
}

}  // namespace meseta::master
