#include "engine/master/frameworks.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "engine/base/probe.hpp"
#include "engine/master/allocator_input.hpp"
#include "engine/master/announce.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/call_limits.hpp"
#include "engine/master/framework_removal.hpp"
#include "engine/master/inverse_offers.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/preemption/occupancy.hpp"
#include "engine/master/readmission.hpp"
#include "engine/master/spared_tasks.hpp"
#include "engine/master/team_limits.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

// Returns the FrameworkInfo to use when a framework resubscribes with `wanted`. Changes to its user
// and to its checkpoint setting are ignored.
Ref<FrameworkInfo> merged_info(const Ref<FrameworkInfo>& old, const Ref<FrameworkInfo>& wanted) {
  if (!old || is_guessed(*old)) return wanted;
  if (*old == *wanted) return old;
  FrameworkInfo info = *wanted;
  info.user = old->user;
  info.checkpoint = old->checkpoint;
  if (info == *old) return old;
  return make_ref(std::move(info));
}

void arm(State& m, Slot slot, Duration timeout, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  // The frameworks that the master itself runs must never time out. They are recognized by a drain
  // delay together with a failover timeout above the maximum.
  if (timeout > m.options.failover_timeout_max && framework.next->drain_delay > Duration{}) return;
  framework.armed = true;
  turn.arm(AlarmKind::Framework, framework.id.word(),
           turn.now + timeout_for(m.options.externals, framework.id,
                                  std::min(timeout, m.options.failover_timeout_max)));
}

void attach_framework(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  const SessionId session = turn.event.session;
  if (framework.session == session) return;
  forget_calls(m, slot);
  if (framework.session.valid()) {
    m.sessions.erase(framework.session);
    refuse_framework(m, framework.session, kFailedOver, turn);
  }
  framework.session = session;
  m.sessions.insert(session, {Peer::Side::Framework, slot});
}

Allocator::Subscription subscription_of(const FrameworkRecord& framework,
                                        std::span<const Text> suppressed) {
  return {.framework = framework.id,
          .name = framework.info->name,
          .roles = framework.info->roles,
          .suppressed = suppressed,
          .active = framework.active(),
          .capabilities = framework.info->capabilities,
          .smallest_offers = framework.info->smallest_offers,
          .constraints = framework.constraints,
          .priority = framework.info->priority,
          .principal = framework.info->principal,
          .space = namespace_of(*framework.info)};
}

void replace_info(State& m, FrameworkRecord& framework) {
  if (!framework.info || framework.info->constraints != framework.next->constraints) {
    // Constraints can fail to compile here only if another version of Meseta wrote the registry.
    // The framework then has no constraints, and is refused when it subscribes with them.
    framework.constraints = compile_constraints(*framework.next, m.options).value_or(nullptr);
  }
  const bool reranked = framework.info && framework.info->priority != framework.next->priority;
  framework.info = framework.next;
  if (m.preemption && reranked) rank_occupants(m, m.frameworks.find(framework.id));
}

// Moves the tasks that name no role to the framework's first role. It is called when the real
// FrameworkInfo replaces one that the master had guessed.
void correct_roles(State& m, Slot slot, Time now) {
  FrameworkRecord& framework = m.frameworks[slot];
  const std::uint16_t role = framework.place_of(framework.default_role());
  m.tasks.for_each(framework.tasks, [&](Slot task) {
    TaskRecord& record = m.tasks[task];
    if (!record.info->role.empty() || record.role == role) return;
    const std::uint16_t guessed = std::exchange(record.role, role);
    if (is_terminal(record.state)) return;
    const AgentId agent = m.agents[record.agent].id;
    const Resources& resources = *record.info->resources;
    m.allocator->release(framework.id, framework.roles[guessed], agent, resources, now);
    m.allocator->occupy(framework.id, framework.roles[role], agent, resources, now);
  });
  if (m.preemption) rank_occupants(m, slot);
}

// Applies the framework's new FrameworkInfo once it is durable. The framework is added to or
// updated in the allocator, but is not activated.
void apply_info(State& m, Slot slot, std::span<const Text> suppressed, Time now) {
  FrameworkRecord& framework = m.frameworks[slot];
  const bool fresh = !framework.info;
  const bool guessed = !fresh && is_guessed(*framework.info);
  replace_info(m, framework);
  framework.state = FrameworkState::Disconnected;
  if (fresh) {
    m.allocator->add_framework(subscription_of(framework, suppressed));
  } else {
    m.allocator->update_framework(subscription_of(framework, suppressed));
  }
  announce_framework(
      m, fresh ? MasterNews::Kind::FrameworkAdded : MasterNews::Kind::FrameworkUpdated, slot);
  if (guessed) correct_roles(m, slot, now);
}

// Applies `info`, which has just become durable, although a newer FrameworkInfo is still being
// stored. This happens if a framework subscribes while the master is readmitting it from an agent's
// report. The reported tasks need a FrameworkInfo in the meantime.
void apply_interim_info(State& m, Slot slot, const Ref<FrameworkInfo>& info, Time now) {
  FrameworkRecord& framework = m.frameworks[slot];
  const Ref<FrameworkInfo> next = std::exchange(framework.next, info);
  apply_info(m, slot, {}, now);
  framework.next = next;
  framework.state = FrameworkState::Subscribing;
}

void connect(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  const Body subscription = std::exchange(framework.subscription, Body{});
  apply_info(m, slot, subscription.as<Subscribe>().suppressed_roles, turn.now);
  framework.state = FrameworkState::Connected;
  framework.deactivated = false;
  m.allocator->activate_framework(framework.id);
  ++m.stats.frameworks_subscribed;
  turn.out.send(framework.session, Subscribed{framework.id});
  notify_of_drains(m, slot, turn);
}

void stage_framework(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  framework.state = FrameworkState::Subscribing;
  persist(m, FrameworkAdmitted{framework.id, framework.next}, turn);
}

// Returns true if the id, which is not in the framework table, was removed or cannot have been
// assigned yet.
bool is_removed(const State& m, FrameworkId id) {
  // The master knows all frameworks of its own epoch, so an unknown id of this or a later epoch is
  // not valid. For an older id only the registry can tell, and it may have discarded the entry.
  const bool assigned_here =
      id.epoch <= kEpochMax.value && id.same_cluster({m.epoch.value, 0, m.cluster});
  return (assigned_here && id.epoch >= m.epoch.value) || m.registry.removed(id);
}

void rescind_offers_of_left_roles(State& m, Slot slot, const Turn& turn) {
  const FrameworkRecord& framework = m.frameworks[slot];
  const std::vector<Text>& kept = framework.next->roles;
  std::vector<OfferTable::Number> left;
  for_each<&OfferRecord::of_framework>(m.offers, framework.offers, [&](OfferTable::Number offer) {
    const Text& role = framework.roles[m.offers[offer].role];
    if (std::find(kept.begin(), kept.end(), role) == kept.end()) left.push_back(offer);
  });
  rescind_offers(m, left, turn);
}

// Applies the new FrameworkInfo of a connected framework once it is durable. Only the offers for
// roles that the framework has left are rescinded.
void complete_update(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  const Body subscription = std::exchange(framework.subscription, Body{});
  rescind_offers_of_left_roles(m, slot, turn);
  replace_info(m, framework);
  m.allocator->update_framework(
      subscription_of(framework, subscription.as<Subscribe>().suppressed_roles));
  announce_framework(m, MasterNews::Kind::FrameworkUpdated, slot);
  if (framework.session.valid()) turn.out.send(framework.session, Subscribed{framework.id});
  notify_of_drains(m, slot, turn);
}

void subscribe_new(State& m, FrameworkId id, const Subscribe& call, const Turn& turn) {
  const Slot slot = m.frameworks.make({.id = id,
                                       .caller = m.limiter->enter(call.info->principal),
                                       .subscription = turn.event.body,
                                       .next = call.info});
  attach_framework(m, slot, turn);
  stage_framework(m, slot, turn);
}

// Moves a framework that was known only from its tasks to the rate limit of its real principal.
void learn_principal(State& m, Slot slot, const Text& principal) {
  forget_calls(m, slot);
  FrameworkRecord& framework = m.frameworks[slot];
  m.limiter->leave(framework.caller);
  framework.caller = m.limiter->enter(principal);
}

void resubscribe(State& m, Slot slot, const Subscribe& call, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  // An agent of an earlier release may have reported the framework without its cluster.
  if (call.framework.cluster == m.cluster) framework.id.cluster = m.cluster;
  const Ref<FrameworkInfo> next = merged_info(framework.info, call.info);
  const bool storing = framework.storing();
  const bool repeated = framework.session == turn.event.session && !framework.deactivated;
  if (repeated && !storing && next.same(framework.info)) {
    // Nothing has to be stored, but the suppressed roles may have changed.
    m.allocator->update_framework(subscription_of(framework, call.suppressed_roles));
    return turn.out.send(framework.session, Subscribed{framework.id});
  }
  // The framework's calls are served with its old info until the new info is durable.
  if (repeated && framework.served()) {
    framework.subscription = turn.event.body;
    if (storing && *framework.next == *next) return;
    framework.next = next;
    persist(m, FrameworkAdmitted{framework.id, framework.next}, turn);
    return;
  }
  deactivate_framework(m, slot, turn);
  disarm_framework(m, slot, turn);
  attach_framework(m, slot, turn);
  framework.subscription = turn.event.body;
  // If the same info is already being stored, the call is answered when that record is durable.
  if (storing && *framework.next == *next) {
    framework.state = FrameworkState::Subscribing;
    return;
  }
  framework.next = next;
  if (storing || !next.same(framework.info)) return stage_framework(m, slot, turn);
  connect(m, slot, turn);
}

// Handles a subscription from a framework that is being removed. The framework is refused only once
// the removal is durable, because the next leader would accept it if the record were lost.
void await_removal(State& m, Slot slot, const Turn& turn) {
  if (m.frameworks[slot].session == turn.event.session) return;
  attach_framework(m, slot, turn);
  m.frameworks[slot].subscription = turn.event.body;
}

// Returns true if the framework has all of `roles`. A call that names any other role is refused as
// a whole.
bool has_roles(const FrameworkRecord& framework, std::span<const Text> roles) {
  const auto& own = framework.info->roles;
  return std::all_of(roles.begin(), roles.end(), [&](const Text& role) {
    return std::find(own.begin(), own.end(), role) != own.end();
  });
}

}  // namespace

void on(State& m, const Subscribe& call, const Turn& turn) {
  const SessionId session = turn.event.session;
  const Peer* const peer = m.sessions.find(session);
  if (peer != nullptr && peer->side == Peer::Side::Agent) {
    ++m.stats.refusals;
    return;
  }
  if (const auto valid = validate_subscription(call, m.options); !valid) {
    return refuse_framework(m, session, valid.error().message, turn);
  }
  if (const auto allowed = authorize_roles(m, *call.info); !allowed) {
    return refuse_framework(m, session, allowed.error().message, turn);
  }
  // A SUBSCRIBE that is repeated before the first answer arrives has no id yet, so use the id of
  // the session's framework.
  FrameworkId id = call.framework;
  if (!id.valid() && peer != nullptr) id = m.frameworks[peer->slot].id;
  if (!id.valid()) {
    return subscribe_new(m, {m.epoch.value, m.next_framework++, m.cluster_of_ids()}, call, turn);
  }

  const Slot slot = m.frameworks.find(id);
  if (peer != nullptr && peer->slot != slot) {
    return refuse_framework(m, session, "Another framework is subscribed on this session", turn);
  }
  if (slot == kNoSlot) {
    if (is_removed(m, id)) {
      return refuse_framework(m, session, kFrameworkWasRemoved, turn);
    }
    if (m.frameworks.holds(id)) {
      return refuse_framework(
          m, session, "A framework of this cluster has the same number; subscribe without an id",
          turn);
    }
    return subscribe_new(m, id, call, turn);
  }
  const FrameworkRecord& framework = m.frameworks[slot];
  const bool removing = framework.state == FrameworkState::Removing;
  // Without a cluster id, just close the session, because recorded simulations expect that.
  if (removing && !m.cluster.valid()) {
    if (peer == nullptr) turn.out.close(session);
    return;
  }
  // Refuse a late SUBSCRIBE from an earlier process of the framework, which has an older session.
  if (session < framework.session) return refuse_framework(m, session, kFailedOver, turn);
  const Ref<FrameworkInfo>& known = framework.info ? framework.info : framework.next;
  if (known->principal != call.info->principal) {
    // The error does not name the stored principal, because the caller may be another framework
    // that only knows the id.
    if (!is_guessed(*known)) {
      return refuse_framework(m, session,
                              "Framework's principal cannot change to '" +
                                  call.info->principal.str() +
                                  "'; expected the principal that it first subscribed with",
                              turn);
    }
    learn_principal(m, slot, call.info->principal);
  }
  if (removing) return await_removal(m, slot, turn);
  resubscribe(m, slot, call, turn);
}

void on_durable(State& m, const FrameworkAdmitted& record, const Turn& turn) {
  const Slot slot = m.frameworks.find(record.framework);
  if (slot == kNoSlot) return;
  FrameworkRecord& framework = m.frameworks[slot];
  if (!framework.storing() || framework.state == FrameworkState::Removing) return;
  // The framework has subscribed again with a different info since this record was written.
  if (*framework.next != *record.info) {
    if (m.cluster.valid() && !framework.info) apply_interim_info(m, slot, record.info, turn.now);
    return;
  }
  if (framework.state != FrameworkState::Subscribing) return complete_update(m, slot, turn);
  if (framework.session.valid()) return connect(m, slot, turn);

  PROBE("master: a framework disconnected before its record was durable");
  // The framework disconnected before it got the answer. A new framework does not know its id and
  // so cannot resubscribe, which is why it is removed.
  const Body subscription = std::exchange(framework.subscription, Body{});
  const bool readmitted = !subscription;
  const bool knows_id =
      framework.info || readmitted || subscription.as<Subscribe>().framework.valid();
  apply_info(m, slot, {}, turn.now);
  if (!knows_id) return remove_framework(m, slot, turn);
  const Duration timeout = framework.info->failover_timeout;
  arm(m, slot, readmitted ? std::max(timeout, m.options.agent_reregister_timeout) : timeout, turn);
}

void recover_frameworks(State& m, const Turn& turn) {
  for (const auto& [id, info] : m.registry.frameworks()) {
    const Slot slot =
        m.frameworks.make({.id = id, .caller = m.limiter->enter(info->principal), .next = info});
    apply_info(m, slot, {}, turn.now);
    // Wait at least as long as for agents, even if the framework's failover timeout is 0, because
    // the master caused this disconnection.
    arm(m, slot, std::max(info->failover_timeout, m.options.agent_reregister_timeout), turn);
  }
}

void deactivate_framework(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  if (!framework.served()) return;
  framework.state = FrameworkState::Disconnected;
  withdraw_offers(m, slot, turn);
  withdraw_inverse_offers(m, slot);
  m.allocator->deactivate_framework(framework.id);
}

void disconnect_framework(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  framework.session = SessionId{};
  // A registry write that is in progress for the framework completes even without a session.
  if (!framework.served()) return forget_calls(m, slot);
  if (m.limiter->waiting(framework.caller) > 0) {
    if (framework.state == FrameworkState::Connected)
      m.allocator->deactivate_framework(framework.id);
    framework.state = FrameworkState::Leaving;
    return;
  }
  deactivate_framework(m, slot, turn);
  announce_framework(m, MasterNews::Kind::FrameworkUpdated, slot);
  if (framework.info->failover_timeout == Duration{}) return remove_framework(m, slot, turn);
  arm(m, slot, framework.info->failover_timeout, turn);
}

void disarm_framework(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  if (framework.armed) turn.disarm(AlarmKind::Framework, framework.id.word());
  framework.armed = false;
}

void refuse_framework(State& m, SessionId session, std::string_view reason, const Turn& turn) {
  ++m.stats.refusals;
  turn.out.send(session, FrameworkError{Text(reason)});
  turn.out.close(session);
  const Peer* const peer = m.sessions.find(session);
  if (peer == nullptr) return;
  const Slot slot = peer->slot;
  m.sessions.erase(session);
  forget_calls(m, slot);  // Drop the queued calls, because they arrived after the refused call.
  disconnect_framework(m, slot, turn);
}

void on(State& m, const DeactivateFramework&, Slot framework, const Turn& turn) {
  FrameworkRecord& record = m.frameworks[framework];
  if (!record.active()) return;
  record.deactivated = true;
  std::vector<OfferTable::Number> offers;
  for_each<&OfferRecord::of_framework>(m.offers, record.offers,
                                       [&](OfferTable::Number offer) { offers.push_back(offer); });
  rescind_offers(m, offers, turn);
  withdraw_inverse_offers(m, framework);
  m.allocator->deactivate_framework(record.id);
  announce_framework(m, MasterNews::Kind::FrameworkUpdated, framework);
}

void on(State& m, const Suppress& call, Slot framework, const Turn&) {
  const FrameworkRecord& record = m.frameworks[framework];
  if (!has_roles(record, call.roles)) {
    ++m.stats.refusals;
    return;
  }
  m.allocator->suppress(record.id, call.roles);
}

void on(State& m, const Revive& call, Slot framework, const Turn&) {
  const FrameworkRecord& record = m.frameworks[framework];
  if (!has_roles(record, call.roles)) {
    ++m.stats.refusals;
    return;
  }
  m.allocator->revive(record.id, call.roles);
}

}  // namespace meseta::master
