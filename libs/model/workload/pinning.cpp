#include "model/workload/pinning.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/demand/validation.hpp"

namespace meseta {

Pinning::Pinning(Text role, std::uint32_t tasks_per_offer_max, const std::vector<Demand>& demands,
                 AgentClasses::Pins& shared)
    : role_(std::move(role)), tasks_per_offer_max_(tasks_per_offer_max), shared_(shared) {
  ++shared_.runners;
  shapes_.reserve(demands.size());
  for (const Demand& needs : demands) {
    DemandShape shape{
        .resources = needs.resources, .cards = needs.cards, .priority = needs.priority};
    shape.resources.add(
        Resource::of(KnownName::Gpus, {std::int64_t{needs.cards} * needs.card_milli}));
    shapes_.push_back(std::move(shape));
  }
}

// Returns true if the task uses only parts of GPU cards. Such tasks cannot be combined into one
// shape, so each is requested alone.
bool Pinning::shares_cards(const Task& task) const {
  const DemandShape& shape = shapes_[task.demand];
  return shape.resources.gpus() != Quantity::whole(shape.cards);
}

void Pinning::begin(std::vector<Task> tasks, Time now) {
  std::erase_if(tasks, [&](const Task& task) { return shapes_[task.demand].resources.empty(); });
  const auto key = [&](const Task& task) {
    return std::pair(task.agent, shapes_[task.demand].priority);
  };
  std::stable_sort(tasks.begin(), tasks.end(),
                   [&](const Task& a, const Task& b) { return key(a) < key(b); });
  for (const Task& task : tasks) {
    const bool joins = !unasked_.empty() && key(unasked_.back().back()) == key(task) &&
                       unasked_.back().size() < tasks_per_offer_max_ && !shares_cards(task) &&
                       !shares_cards(unasked_.back().back());
    if (!joins) unasked_.emplace_back();
    unasked_.back().push_back(task);
  }
  quiet_since_ = now;
  next_check_ = now + kLookInterval;
}

bool Pinning::look(Time now, bool subscribed) {
  // The phase ends only when a periodic check is due. By the first check, all runners have been
  // counted in `shared_.runners`.
  const bool due = now >= next_check_;
  if (due) {
    next_check_ = now + kLookInterval;
    const bool moved = std::exchange(offers_seen_, shared_.offers) != shared_.offers;
    if (moved || !subscribed) quiet_since_ = now;
    if (!asked_.empty() && now - quiet_since_ >= kPatience) {
      split_groups();
      quiet_since_ = now;
    }
  }
  if (due || asked_.empty()) ask_for_more();
  if (!asked_.empty()) return true;
  if (std::exchange(counted_, false)) --shared_.runners;
  return !due || (shared_.runners > 0 && now - quiet_since_ < kPatienceWithOthers);
}

void Pinning::ask_for_more() {
  while (!unasked_.empty() && asked_.size() < kShapesMax) {
    Group group{.tasks = std::move(unasked_.front())};
    unasked_.pop_front();
    // The prefix avoids a clash with the class Requests, whose shape names are plain numbers.
    DemandShape shape{.name = Text("pinned-" + std::to_string(shape_count_++))};
    for (const Task& task : group.tasks) shape.resources.add(shapes_[task.demand].resources);
    const Task& first = group.tasks.front();
    shape.priority = shapes_[first.demand].priority;
    if (shares_cards(first)) shape.cards = shapes_[first.demand].cards;
    shape.constraints.push_back({{{{AttributeSelector::Kind::Hostname, Text()},
                                   {AttributePredicate::Kind::TextEquals, Text(first.agent)}}}});
    const Text name = shape.name;
    group.shape = make_ref(std::move(shape));
    asked_.emplace(name, std::move(group));
    outdated_ = true;
  }
}

// Splits each requested group into single tasks, because a quota or `max_offer` may allow the tasks
// one at a time. A group that already has only one task is dropped.
void Pinning::split_groups() {
  for (const auto& [name, group] : asked_) {
    if (group.tasks.size() == 1) continue;
    for (const Task& task : group.tasks) unasked_.push_back({task});
  }
  asked_.clear();
  outdated_ = true;
}

std::optional<RoleDemand> Pinning::take() {
  if (!std::exchange(outdated_, false)) return std::nullopt;
  RoleDemand call{.role = role_};
  for (const auto& [name, group] : asked_) call.shapes.push_back({group.shape, 1});
  // A demand without shapes would ask for all offers, so send a placeholder shape with a count of
  // 0.
  if (call.shapes.empty()) {
    const Resources least(Resource::of(KnownName::Cpus, Quantity{1}));
    call.shapes.push_back({make_ref(DemandShape{.name = Text("pinned"), .resources = least}), 0});
  }
  return call;
}

std::vector<Pinning::Task> Pinning::answer(const Text& shape) {
  auto found = asked_.extract(shape);
  if (!found) return {};
  ++shared_.offers;
  return std::move(found.mapped().tasks);
}

}  // namespace meseta
