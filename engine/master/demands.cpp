#include "engine/master/demands.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "engine/demand/validation.hpp"
#include "engine/master/allocator_input.hpp"

namespace meseta::master {

namespace {

Result<void> validate_without_regexes(const RoleDemand& demand, const FrameworkInfo& info) {
  TRY(validate_demand(demand));
  if (std::find(info.roles.begin(), info.roles.end(), demand.role) != info.roles.end()) return {};
  return refuse("role: '" + demand.role.str() +
                "' is not a role of the framework; expected one of its roles");
}

std::array<Quantity, 4> part_of(const Resources& all, std::uint32_t parts) {
  return {Quantity{all.cpus().milli / parts}, Quantity{all.mem().milli / parts},
          Quantity{all.disk().milli / parts}, Quantity{all.gpus().milli / parts}};
}

// Marks one offered copy as launched and returns its shape, or null if no copy is left. It prefers
// the shape whose size is `launched` divided by `parts`.
const BundledCopies* taken_copy(Bundle& bundle, const Resources& launched,
                                std::uint32_t parts = 1) {
  BundledCopies* taken = nullptr;
  for (BundledCopies& shape : bundle.shapes) {
    if (shape.copies.launched == shape.copies.offered) continue;
    const bool equal = bundle.shapes.size() == 1 || shape.each == part_of(launched, parts);
    if (taken == nullptr || equal) taken = &shape;
    if (equal) break;
  }
  if (taken != nullptr) ++taken->copies.launched;
  return taken;
}

}  // namespace

Result<void> validate_request(const RoleDemand& demand, const FrameworkInfo& info,
                              const MasterOptions& options) {
  TRY(validate_without_regexes(demand, info));
  for (std::size_t i = 0; i < demand.shapes.size(); ++i) {
    const auto compiled = compile_shape(demand, i, matchers_of(options));
    TRY(compiled);
  }
  return {};
}

void on(State& m, const RequestOffers& call, Slot framework, const Turn&) {
  const FrameworkRecord& record = m.frameworks[framework];
  if (!validate_without_regexes(call.demand, *record.info) ||
      !m.allocator->set_demand(record.id, call.demand, matchers_of(m.options))) {
    ++m.stats.refusals;
  }
}

void add_copies(Bundle& bundle, const OfferRecord& offer) {
  if (offer.copies == 0) return;
  for (BundledCopies& known : bundle.shapes) {
    if (known.copies.shape != offer.shape) continue;
    known.copies.offered += offer.copies;
    known.priority = std::max(known.priority, offer.priority);
    known.held = known.held || offer.from_preemption;
    return;
  }
  bundle.shapes.push_back({{offer.shape, offer.copies},
                           part_of(offer.resources, offer.copies),
                           offer.priority,
                           offer.from_preemption});
}

void take_copy(Bundle& bundle, const Resources& launched) { taken_copy(bundle, launched); }

void take_copies(Bundle& bundle, const Resources& all, std::uint32_t copies) {
  for (std::uint32_t i = 0; i < copies && taken_copy(bundle, all, copies) != nullptr; ++i) continue;
}

void take_copy(const State& m, Bundle& bundle, const Resources& launched,
               std::span<Ref<TaskInfo>> tasks) {
  const BundledCopies* shape = taken_copy(bundle, launched);
  if (shape == nullptr && bundle.shapes.size() == 1) shape = &bundle.shapes.front();
  if (shape == nullptr || shape->priority == kNoPriority) return;
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  const RolePriorities role = m.allocator->quotas().priorities(framework.roles[bundle.role]);
  for (Ref<TaskInfo>& task : tasks) {
    const Priority asked = role.asked(task->priority, framework.info->priority);
    if (asked == shape->priority || (task->priority && (!shape->held || asked > shape->priority)))
      continue;
    TaskInfo info = *task;
    info.priority = shape->priority;
    task = make_ref(std::move(info));
  }
}

void settle_copies(State& m, const Bundle& bundle) {
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  for (const BundledCopies& shape : bundle.shapes) {
    m.allocator->settle(framework.id, framework.roles[bundle.role], shape.copies);
  }
}

}  // namespace meseta::master
