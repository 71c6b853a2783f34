#include "backends/sim/faults/misbehaving_framework.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "backends/sim/faults/victims.hpp"
#include "engine/base/probe.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/other_work.hpp"
#include "model/workload/load.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

namespace {

// The pause after each misuse. Misusing an offer causes new offers at once, so without a pause the
// misuse would never stop.
constexpr Duration kMisusePause = seconds(5);
constexpr Duration kShortTask = seconds(2);
constexpr Duration kLongTask = minutes(5);
// The maximum number of live tasks that a burst may bring this policy to. A framework that
// reconciles more tasks than its inbox can hold would lose every session.
constexpr std::size_t kTasksMax = 100;

Resources small_resources() {
  Resources resources;
  resources.add(Resource::of(KnownName::Cpus, Quantity{10}));
  return resources;
}

std::set<Text> hostnames_of(const std::vector<std::uint32_t>& agents, const Scenario& scenario) {
  std::set<Text> hostnames;
  auto owner = scenario.cluster.begin();
  std::uint32_t first = 0;
  for (const std::uint32_t agent : agents) {
    for (; agent >= first + owner->count; ++owner) first += owner->count;
    hostnames.emplace(agent_name(*owner, agent - first));
  }
  return hostnames;
}

}  // namespace

MisbehavingFramework::MisbehavingFramework(std::shared_ptr<SchedulerPolicy> policy,
                                           std::vector<Spell> spells)
    : policy_(std::move(policy)), spells_(std::move(spells)) {}

const MisbehavingFramework::Spell* MisbehavingFramework::active_spell(Trouble kind,
                                                                      Time now) const {
  const Duration since = now - start_;
  const auto found = std::find_if(spells_.begin(), spells_.end(), [&](const Spell& spell) {
    return spell.kind == kind && spell.from <= since && since < spell.until;
  });
  return found == spells_.end() ? nullptr : &*found;
}

void MisbehavingFramework::started(Time now, Calls& calls) {
  if (!std::exchange(begun_, true)) start_ = now;
  kept_.clear();
  policy_->started(now, calls);
}

void MisbehavingFramework::subscribed(FrameworkId framework, Time now, Calls& calls) {
  policy_->subscribed(framework, now, calls);
  request_capacity(now, calls);
}

void MisbehavingFramework::disconnected(Time now, Calls& calls) {
  kept_.clear();
  policy_->disconnected(now, calls);
}

void MisbehavingFramework::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  const bool rested = now >= paused_until_;
  if (rested && flood_reconcile(now, calls)) paused_until_ = now + kMisusePause;
  if (const Spell* const keeps = active_spell(Trouble::KeepOffers, now)) {
    PROBE("framework: keeps offers");
    for (const Offer& offer : offers) kept_.push_back(offer.id);
    kept_until_ = start_ + keeps->until;
    return set_alarm(now, calls);
  }
  if (active_spell(Trouble::DeclineAll, now) != nullptr) {
    PROBE("framework: declines all");
    Decline decline{.offers = {}, .refuse = Duration{}};
    for (const Offer& offer : offers) decline.offers.push_back(offer.id);
    return calls.decline(std::move(decline));
  }
  std::vector<Offer> left;
  if (active_spell(Trouble::TakeRoom, now) != nullptr) {
    for (const Offer& offer : offers) {
      if (!take_capacity(offer, now, calls)) left.push_back(offer);
    }
    if (left.empty()) return;
    offers = left;
  }
  if (rested && misuse(offers.front(), now, calls)) {
    paused_until_ = now + kMisusePause;
    offers = offers.subspan(1);
  }
  if (!offers.empty()) policy_->offered(offers, now, calls);
}

bool MisbehavingFramework::flood_reconcile(Time now, Calls& calls) const {
  const Spell* const all = active_spell(Trouble::AskForAll, now);
  const Spell* const strangers = active_spell(Trouble::AskForStrangers, now);
  if (all != nullptr) {
    PROBE("framework: reconciles in a loop");
    for (std::int64_t i = 0; i < all->size; ++i) calls.reconcile();
  }
  if (strangers != nullptr) {
    PROBE("framework: reconciles tasks that never existed");
    std::vector<Reconcile::Claim> claims;
    for (std::int64_t i = 0; i < strangers->size; ++i) {
      claims.push_back({Text("stranger-" + std::to_string(i)), {}});
    }
    calls.reconcile(std::move(claims));
  }
  return all != nullptr || strangers != nullptr;
}

bool MisbehavingFramework::misuse(const Offer& offer, Time now, Calls& calls) {
  // Tasks that really run are launched only on ordinary offers. On an offer for a shape, such a
  // task would use up a copy of the real policy's demand without that policy knowing.
  const bool ordinary = offer.shape.empty();
  const bool reuses = ordinary && active_spell(Trouble::ReuseNames, now) != nullptr;
  if (reuses && !lost_.empty()) {
    relaunch_lost(offer, calls);
  } else if (reuses && !policy_->claims().empty()) {
    launch_duplicate(offer, calls);
  } else if (active_spell(Trouble::Overdraw, now) != nullptr) {
    launch_too_much(offer, calls);
  } else if (const Spell* const large = active_spell(Trouble::LargeTasks, now);
             ordinary && large != nullptr) {
    launch_large(offer, large->size, calls);
  } else if (const Spell* const burst = active_spell(Trouble::Burst, now);
             ordinary && burst != nullptr && own_.size() < kTasksMax) {
    launch_many(offer, burst->size, calls);
  } else {
    return false;
  }
  return true;
}

void MisbehavingFramework::request_capacity(Time now, Calls& calls) const {
  bool takes_room = false;
  Time next = kTimeMax;
  for (const Spell& one : spells_) {
    if (one.kind != Trouble::TakeRoom) continue;
    takes_room = true;
    for (const Time change : {start_ + one.from, start_ + one.until}) {
      if (change > now) next = std::min(next, change);
    }
  }
  if (!takes_room) return;
  active_spell(Trouble::TakeRoom, now) != nullptr ? calls.revive() : calls.suppress();
  if (next != kTimeMax) calls.wake(next);
}

bool MisbehavingFramework::take_capacity(const Offer& offer, Time now, Calls& calls) {
  const Duration since = now - start_;
  const auto found = std::find_if(spells_.begin(), spells_.end(), [&](const Spell& one) {
    return one.from <= since && since < one.until && one.hostnames.contains(offer.info->hostname);
  });
  const Resources free = offer.resources.filter([](const Resource& one) { return !one.revocable; });
  if (found == spells_.end() || free.empty()) return false;
  PROBE("framework: takes all free room");
  TaskInfo task = *make_task(offer, free);
  task.payload = encode(TaskScript{.runs = found->until - since});
  calls.accept(launch_on({offer.id}, {make_ref(std::move(task))}, Duration{}));
  return true;
}

// Launches a task with the name of a task that the real policy already has. If the agent of the
// original task is unreachable, the new task really runs, and the real policy mistakes it for the
// original.
void MisbehavingFramework::launch_duplicate(const Offer& offer, Calls& calls) {
  PROBE("framework: reuses the id of a task");
  const Text name = policy_->claims().front().task;
  duplicates_.insert(name);
  calls.accept(launch_on({offer.id},
                         {make_ref(TaskInfo{.name = name,
                                            .agent = offer.agent,
                                            .resources = make_ref(offer.resources),
                                            .payload = encode(TaskScript{.runs = kShortTask})})},
                         Duration{}));
}

// Launches a task with the name of an unreachable task. When that task's agent reregisters, two
// tasks have the same name.
void MisbehavingFramework::relaunch_lost(const Offer& offer, Calls& calls) {
  PROBE("framework: reuses the id of a lost task");
  const Text name = *lost_.begin();
  lost_.erase(lost_.begin());
  own_[name] = offer.agent;
  calls.accept(launch_on({offer.id},
                         {make_ref(TaskInfo{.name = name,
                                            .agent = offer.agent,
                                            .resources = make_ref(small_resources()),
                                            .payload = encode(TaskScript{.runs = kLongTask})})},
                         Duration{}));
}

Ref<TaskInfo> MisbehavingFramework::make_task(const Offer& offer, Resources resources, Text user) {
  const Text name("unruly-" + std::to_string(++launched_));
  own_[name] = offer.agent;
  return make_ref(TaskInfo{.name = name,
                           .agent = offer.agent,
                           .resources = make_ref(std::move(resources)),
                           .user = std::move(user),
                           .payload = encode(TaskScript{.runs = kShortTask})});
}

void MisbehavingFramework::launch_large(const Offer& offer, std::int64_t kilobytes, Calls& calls) {
  PROBE("framework: launches a large task");
  const Text user(std::string(static_cast<std::size_t>(kilobytes) << 10U, 'u'));
  calls.accept(launch_on({offer.id}, {make_task(offer, small_resources(), user)}, Duration{}));
}

void MisbehavingFramework::launch_too_much(const Offer& offer, Calls& calls) {
  PROBE("framework: launches tasks larger than the offer");
  Resources more = offer.resources;
  more.add(Resource::of(KnownName::Cpus, offer.resources.cpus() + Quantity{10}));
  calls.accept(launch_on({offer.id}, {make_task(offer, std::move(more))}, Duration{}));
}

void MisbehavingFramework::launch_many(const Offer& offer, std::int64_t tasks, Calls& calls) {
  PROBE("framework: launches many tasks at once");
  std::vector<Ref<TaskInfo>> burst;
  for (std::int64_t i = 0; i < tasks && own_.size() < kTasksMax; ++i) {
    burst.push_back(make_task(offer, small_resources()));
  }
  calls.accept(launch_on({offer.id}, std::move(burst), Duration{}));
}

void MisbehavingFramework::rescinded(std::span<const OfferId> offers, Time now, Calls& calls) {
  std::erase_if(kept_, [&](OfferId kept) {
    return std::find(offers.begin(), offers.end(), kept) != offers.end();
  });
  policy_->rescinded(offers, now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::update(const StatusUpdate& status, Time now, Calls& calls) {
  if (status.state == TaskState::Error && duplicates_.erase(status.task) > 0) return;
  if (own_.contains(status.task)) {
    if (is_terminal(status.state) || is_lost(status.state)) own_.erase(status.task);
    return;
  }
  if (status.state == TaskState::Unreachable) lost_.insert(status.task);
  policy_->update(status, now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::agent_failed(AgentId agent, Time now, Calls& calls) {
  policy_->agent_failed(agent, now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::woken(Time now, Calls& calls) {
  if (now >= kept_until_ && !kept_.empty()) {
    calls.decline({.offers = std::exchange(kept_, {}), .refuse = Duration{}});
  }
  policy_->woken(now, calls);
  request_capacity(now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::refused(const Text& message, Time now, Calls& calls) {
  kept_.clear();
  own_.clear();
  policy_->refused(message, now, calls);
}

void MisbehavingFramework::inverse_offered(std::span<const InverseOffer> offers, Time now,
                                           Calls& calls) {
  policy_->inverse_offered(offers, now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::inverse_rescinded(std::span<const OfferId> offers, Time now,
                                             Calls& calls) {
  policy_->inverse_rescinded(offers, now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::operation_update(const OperationStatus& status, Time now, Calls& calls) {
  policy_->operation_update(status, now, calls);
  set_alarm(now, calls);
}

void MisbehavingFramework::calls_queued(const CallsQueued& warning, Time now, Calls& calls) {
  policy_->calls_queued(warning, now, calls);
  set_alarm(now, calls);
}

std::vector<Reconcile::Claim> MisbehavingFramework::claims() const {
  std::vector<Reconcile::Claim> live = policy_->claims();
  for (const auto& [task, agent] : own_) live.push_back({task, agent});
  return live;
}

void MisbehavingFramework::set_alarm(Time now, Calls& calls) {
  if (!kept_.empty()) calls.wake(std::max(now, kept_until_));
}

std::shared_ptr<SchedulerPolicy> ruled_by_faults(const Scenario& scenario, const Topology& topology,
                                                 std::uint32_t framework,
                                                 std::shared_ptr<SchedulerPolicy> policy) {
  std::vector<MisbehavingFramework::Spell> spells;
  for (const FaultSpec& fault : scenario.faults) {
    if (fault.kind == Trouble::TakeRoom &&
        victims_of({.framework = kOtherWork}, scenario, topology).indices ==
            std::vector{framework}) {
      const Victims agents = victims_of(fault, scenario, topology);
      spells.push_back({fault.kind, 0, fault.at, fault.at + *fault.heal,
                        hostnames_of(agents.indices, scenario)});
    }
    if (fault_kind(fault.kind).of != FaultKind::Of::Frameworks) continue;
    const std::vector<std::uint32_t> victims = victims_of(fault, scenario, topology).indices;
    if (std::find(victims.begin(), victims.end(), framework) == victims.end()) continue;
    const Duration until = fault.heal ? fault.at + *fault.heal : Duration{INT64_MAX / 4};
    spells.push_back({fault.kind, fault.size, fault.at, until});
  }
  if (spells.empty()) return policy;
  return std::make_shared<MisbehavingFramework>(std::move(policy), std::move(spells));
}

}  // namespace meseta
