#include "model/workload/requests.hpp"

#include <algorithm>
#include <utility>

#include "engine/constraints/limits.hpp"
#include "engine/demand/validation.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/load.hpp"

namespace meseta {

Requests::Requests(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands)
    : role_(std::move(role)),
      tasks_per_offer_max_(std::min(tasks_per_offer_max, kOfferCopiesMax)),
      demands_(demands),
      entries_(demands.size()) {}

void Requests::submitted(std::uint32_t demand) {
  Entry& entry = entries_[demand];
  ++entry.waiting;
  if (!std::exchange(entry.listed, true)) listed_.push_back(demand);
  outdated_ = true;
}

void Requests::withdrawn(std::uint32_t demand) {
  --entries_[demand].waiting;
  outdated_ = true;
}

void Requests::launched(std::uint32_t demand) {
  --entries_[demand].waiting;
  outdated_ = outdated_ || partial_;
}

const Ref<DemandShape>& Requests::shape_of(std::uint32_t demand) {
  Ref<DemandShape>& known = entries_[demand].shape;
  if (known) return known;
  const Demand& needs = demands_[demand];
  DemandShape shape{.name = number_name(demand, 0),
                    .resources = needs.resources,
                    .cards = needs.cards,
                    .priority = needs.priority};
  shape.resources.add(
      Resource::of(KnownName::Gpus, {std::int64_t{needs.cards} * needs.card_milli}));
  // The master refuses a task that needs nothing. It must be launched to be told so.
  if (shape.resources.empty()) shape.resources.add(Resource::of(KnownName::Cpus, Quantity{1}));
  const AttributeSelector model{AttributeSelector::Kind::AttributeName,
                                Text(AgentClasses::kModelAttribute)};
  for (std::size_t i = 0; needs.cards > 0 && i < needs.models.size(); ++i) {
    shape.constraints.push_back(
        {{{model, {AttributePredicate::Kind::TextEquals, needs.models[i]}}}});
  }
  return known = make_ref(std::move(shape));
}

std::optional<RoleDemand> Requests::take() {
  if (!std::exchange(outdated_, false)) return std::nullopt;
  std::erase_if(listed_, [&](std::uint32_t demand) {
    return !(entries_[demand].listed = entries_[demand].waiting > 0);
  });
  std::sort(listed_.begin(), listed_.end(), [&](std::uint32_t a, std::uint32_t b) {
    return entries_[a].first < entries_[b].first;
  });
  RoleDemand call{.role = role_, .offer_copies_max = tasks_per_offer_max_};
  std::size_t constraints = 0;
  for (const std::uint32_t demand : listed_) {
    const Ref<DemandShape>& shape = shape_of(demand);
    constraints += shape->constraints.size();
    if (call.shapes.size() == kShapesMax || constraints > ConstraintLimits().constraints_max) break;
    call.shapes.push_back({shape, std::min(entries_[demand].waiting, kShapeCountMax)});
  }
  const auto is_cut = [](const CountedShape& one) { return one.count == kShapeCountMax; };
  partial_ = call.shapes.size() < listed_.size() ||
             std::any_of(call.shapes.begin(), call.shapes.end(), is_cut);
  // A call without shapes would ask for all offers.
  if (call.shapes.empty()) call.shapes.push_back({shape_of(0), 0});
  return call;
}

std::optional<std::uint32_t> Requests::demand_of(const Offer& offer) const {
  const auto name = parse_number_name(offer.shape);
  if (!name || name->task >= entries_.size()) return std::nullopt;
  return name->task;
}

}  // namespace meseta
