#include "model/workload/requests.hpp"

#include <algorithm>
#include <utility>

#include "engine/constraints/limits.hpp"
#include "engine/demand/validation.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/load.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

Requests::Requests(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands)
    : role_(std::move(role)),
      tasks_per_offer_max_(std::min(tasks_per_offer_max, kOfferCopiesMax)),
      demands_(demands),
      entries_(demands.size()) {}

void Requests::submitted(std::uint32_t demand) {
  Entry& entry = entries_[demand];
  ++entry.waiting;
  if (entry.waiting == 1) entry.stale = true;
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
  if (entries_[demand].count_max == 1) entries_[demand].stale = outdated_ = true;
}

void Requests::set_rules(const PlacementLedger& rules, const Placer& placer, bool lasting) {
  lasting_ = lasting;
  rules_ = &rules;
  placer_ = &placer;
}

Time Requests::update_allowed_agents(Time now) {
  const std::int64_t look = now.ns / PlacementLedger::kCheckInterval.ns;
  const Time next{(look + 1) * PlacementLedger::kCheckInterval.ns};
  const bool due = std::exchange(check_period_, look) != look;
  if (!due && !outdated_) return next;
  for (const std::uint32_t demand : listed_) {
    Entry& entry = entries_[demand];
    if (entry.waiting == 0) continue;
    // A start time in the future also ends the turn, because the clock may have been set back.
    const bool over = now < entry.turn_began || now - entry.turn_began >= rules_->turn();
    const bool turns = entry.partial && !entry.stale && over;
    if (turns) ++entry.turn;
    if (turns || entry.stale) entry.turn_began = next - PlacementLedger::kCheckInterval;
    const bool can_differ = due && !lasting_ && entry.changes != rules_->changes();
    if (entry.stale || turns || can_differ) choose_agents(demand);
  }
  // If the shapes do not fit into one call, change the selection periodically. Otherwise shapes
  // that cannot be placed would keep the other shapes out of every call.
  const auto turn = static_cast<std::uint64_t>(now.ns / rules_->turn().ns);
  if (std::exchange(turn_, turn) != turn && partial_) outdated_ = true;
  return next;
}

// Replaces the shape's constraints with a list of the agents that the placement rules allow. The
// list also accounts for the GPU models that the task accepts. If the task's rules do not allow it
// to preempt, the shape gets the lowest priority.
void Requests::choose_agents(std::uint32_t demand) {
  Entry& entry = entries_[demand];
  const std::uint32_t kind = placer_->kind(demand);
  std::vector<bool> classes(rules_->classes());
  for (std::uint32_t of = 0; of < classes.size(); ++of) classes[of] = !placer_->verdict(demand, of);
  std::vector<bool> open =
      lasting_ ? std::vector<bool>(rules_->sites()) : rules_->allowed_sites(kind, classes);
  for (std::uint32_t at = 0; lasting_ && at < open.size(); ++at) {
    open[at] = classes[rules_->class_of(at)] && rules_->most(kind, at) > 0;
  }
  PlacementLedger::Choice choice = rules_->choice(open, entry.turn);
  DemandShape shape = *shape_of(demand);
  std::uint32_t count_max = 0;
  if (choice.groups) count_max = !lasting_ && rules_->is_placed_singly(kind) ? 1 : UINT32_MAX;
  shape.constraints = std::move(choice.groups).value_or(std::vector<ConstraintGroup>());
  if (!lasting_ && !rules_->rules(kind).preempts) shape.priority = kPriorityMin;
  entry.stale = false;
  entry.partial = choice.partial;
  entry.changes = rules_->changes();
  if (std::exchange(entry.count_max, count_max) == count_max && shape == *entry.shape) return;
  entry.shape = make_ref(std::move(shape));
  outdated_ = true;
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
  // Request 0.001 CPUs for a task that needs no resources. The master refuses such a task, but only
  // once the task is launched, which takes an offer.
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
  if (rules_ != nullptr && partial_ && turn_ % 2 == 1 && !listed_.empty()) {
    const std::size_t first = LookupHash::mix(turn_) % listed_.size();
    std::rotate(listed_.begin(), listed_.begin() + static_cast<std::ptrdiff_t>(first),
                listed_.end());
  }
  RoleDemand call{.role = role_, .offer_copies_max = tasks_per_offer_max_};
  std::size_t constraints = 0;
  for (const std::uint32_t demand : listed_) {
    const Ref<DemandShape>& shape = shape_of(demand);
    for (const ConstraintGroup& group : shape->constraints) constraints += group.constraints.size();
    if (call.shapes.size() == kShapesMax || constraints > ConstraintLimits().constraints_max) break;
    call.shapes.push_back(
        {shape, std::min({entries_[demand].waiting, entries_[demand].count_max, kShapeCountMax})});
  }
  const auto is_cut = [](const CountedShape& one) { return one.count == kShapeCountMax; };
  partial_ = call.shapes.size() < listed_.size() ||
             std::any_of(call.shapes.begin(), call.shapes.end(), is_cut);
  // A demand without shapes would ask for all offers, so send one shape with a count of 0.
  if (call.shapes.empty()) call.shapes.push_back({shape_of(0), 0});
  return call;
}

std::optional<std::uint32_t> Requests::demand_of(const Offer& offer) const {
  const auto name = parse_number_name(offer.shape);
  if (!name || name->task >= entries_.size()) return std::nullopt;
  return name->task;
}

}  // namespace meseta
