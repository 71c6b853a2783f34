#include "engine/master/accept.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/master/apply_operation.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/launch.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/preemption/rounds.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

bool is_launch(const Operation& operation) {
  return std::holds_alternative<Operation::Launch>(operation.content) ||
         std::holds_alternative<Operation::LaunchGroup>(operation.content);
}

// Returns true if the call has any operation other than a launch without tasks.
bool has_operations(const Accept& call) {
  return std::any_of(call.operations.begin(), call.operations.end(), [](const Operation& o) {
    const auto* launch = std::get_if<Operation::Launch>(&o.content);
    const auto* group = std::get_if<Operation::LaunchGroup>(&o.content);
    if (group != nullptr) return !group->tasks.empty();
    return launch == nullptr || !launch->tasks.empty();
  });
}

void refuse_accept(State& m, const Accept& call, Slot framework, const std::string& why,
                   const Turn& turn) {
  for (const OfferId id : call.offers) {
    const OfferTable::Number offer = m.offers.find(id);
    if (offer == kNoSlot || m.offers[offer].framework != framework) continue;
    ++m.stats.offers_declined;
    recover_offer(m, offer, turn.now);
  }
  const Text message("Task launched with invalid offers: " + why);
  for_each_task(call.operations, [&](const Ref<TaskInfo>& task) {
    if (!task) return;
    turn_down(m, framework, *task, TaskState::Dropped, StatusReason::InvalidOffers, message, turn);
  });
  for (const Operation& operation : call.operations) {
    if (is_launch(operation)) continue;
    drop_operation(m, framework, {}, operation, "Operation on invalid offers: " + why, turn);
  }
}

Bundle take_offers(State& m, const Accept& call, Slot framework) {
  const OfferRecord& first = m.offers[m.offers.find(call.offers.front())];
  Bundle bundle{.framework = framework, .agent = first.agent, .role = first.role};
  for (const OfferId id : call.offers) take_offer(m, m.offers.find(id), bundle);
  return bundle;
}

// Returns to the allocator, without a filter, the resources that operations have changed and that
// no task uses.
void release_converted(State& m, Bundle& bundle, const Turn& turn) {
  Resources gone = bundle.converted;
  gone.subtract_saturating(bundle.remainder);
  bundle.converted.subtract(gone);
  bundle.remainder.subtract(bundle.converted);
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  m.allocator->recall(framework.id, framework.roles[bundle.role], m.agents[bundle.agent].id,
                      bundle.converted, turn.now);
}

void apply(State& m, Bundle& bundle, const Operation& operation, const Turn& turn) {
  if (const auto* tasks = std::get_if<Operation::Launch>(&operation.content)) {
    return launch(m, bundle, operation.id, *tasks, turn);
  }
  if (const auto* group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
    return launch(m, bundle, operation.id, *group, turn);
  }
  apply_operation(m, bundle, operation, turn);
}

}  // namespace

void take_offer(State& m, OfferTable::Number offer, Bundle& bundle) {
  bundle.total.add(m.offers[offer].resources);
  bundle.remainder = bundle.total;
  add_copies(bundle, m.offers[offer]);
  release_offer(m, offer);
  ++m.stats.offers_accepted;
}

// The allocator is updated once for all tasks of the call, whose resources change from offered to
// used. Shared volumes are handled separately, because tasks can use a shared volume more often
// than it was offered.
void settle(State& m, Bundle& bundle, std::optional<Duration> refuse, const Turn& turn) {
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  const Text& role = framework.roles[bundle.role];
  const AgentId agent = m.agents[bundle.agent].id;
  settle_copies(m, bundle);
  for (const BundledCopies& shape : bundle.shapes) {
    if (shape.held) record_hold_use(m, bundle.framework, role, shape.copies.launched > 0, turn.now);
  }
  bundle.remainder.subtract_saturating(bundle.volumes);
  bundle.volumes.subtract_saturating(bundle.total);
  Resources taken = std::move(bundle.total);
  taken.subtract(bundle.remainder);
  if (!taken.empty()) m.allocator->launch(framework.id, role, agent, taken);
  if (!bundle.volumes.empty()) {
    m.allocator->occupy(framework.id, role, agent, bundle.volumes, turn.now);
  }
  if (!bundle.converted.empty()) release_converted(m, bundle, turn);
  if (!bundle.remainder.empty()) {
    m.allocator->decline(framework.id, role, agent, bundle.remainder, turn.now,
                         filter_span(m, framework.id, refuse));
  }
}

void on(State& m, const Accept& call, Slot framework, const Turn& turn) {
  if (!has_operations(call)) return decline(m, framework, call.offers, call.refuse, turn);
  const auto valid = validate_accept(m, framework, call);
  if (!valid) return refuse_accept(m, call, framework, valid.error().message, turn);

  ++m.stats.accepts;
  for_each_task(call.operations, [&](const Ref<TaskInfo>& wanted) {
    if (wanted) m.tasks.prefetch_index(framework, wanted->name);
  });
  Bundle bundle = take_offers(m, call, framework);
  for (const Operation& operation : call.operations) {
    apply(m, bundle, operation, turn);
  }
  settle(m, bundle, call.refuse, turn);
}

}  // namespace meseta::master
