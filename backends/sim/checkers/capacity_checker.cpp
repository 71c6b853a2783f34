#include "backends/sim/checkers/capacity_checker.hpp"

#include <algorithm>

#include "engine/base/prefetch.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

std::string name_of_run(const LaunchWatch::Run& run) {
  return "task " + run.task.name.str() + " of framework " + to_string(run.framework);
}

// Returns `wanted` in the form in which the computer's `total` lists those resources. Reservations
// and volumes that operations have created are converted back into the resources they were made
// from.
Resources part_of_computer(const Resources& wanted, const Resources& total) {
  return wanted.simple() || total.contains(wanted) ? wanted : as_given(wanted.non_shared());
}

std::string excess_text(const LaunchWatch::Run& run, const Resources& free,
                        const Resources& total) {
  const Resources& wanted = *run.task.resources;
  std::string text = "capacity: " + name_of_run(run) + " runs with " + to_string(wanted);
  if (!wanted.cards().empty()) text += " on GPUs " + to_string(wanted.cards());
  text += ", but the agent has only " + to_string(free);
  if (!free.cards().empty()) text += " on GPUs " + to_string(free.cards());
  return text + " free of " + to_string(total);
}

}  // namespace

CapacityChecker::CapacityChecker(Place first, const std::vector<Ref<AgentInfo>>& agents)
    : first_(first) {
  computers_.reserve(agents.size());
  for (const Ref<AgentInfo>& info : agents) {
    computers_.push_back({.info = info, .free = info->resources, .excess = {}});
  }
}

CapacityChecker::Computer* CapacityChecker::find(Place place) {
  if (place < first_ || place.value - first_.value >= computers_.size()) return nullptr;
  return &computers_[place.value - first_.value];
}

void CapacityChecker::prefetch(Place place) const {
  prefetch_lines(&computers_[place.value - first_.value], sizeof(Computer));
}

void CapacityChecker::launched(const Run& run, Time now) {
  Computer* const computer = find(run.place);
  if (computer == nullptr) {
    return violated(now, run.agent,
                    "capacity: " + name_of_run(run) + " runs on a machine without an agent");
  }
  const Resources wanted = part_of_computer(*run.task.resources, computer->info->resources);
  if (computer->free.contains(wanted)) return computer->free.subtract(wanted.non_shared());
  violated(now, run.agent, excess_text(run, computer->free, computer->info->resources));
  computer->excess.push_back({{run.framework, run.task.name}, wanted});
}

void CapacityChecker::gone(const Run& run, Time) {
  Computer* const computer = find(run.place);
  if (computer == nullptr) return;
  std::vector<Excess>& excess = computer->excess;
  if (excess.empty() && run.task.resources->simple())
    return computer->free.add(*run.task.resources);
  // A shared volume was not subtracted at the launch, so it is not added back.
  const Resources taken =
      part_of_computer(*run.task.resources, computer->info->resources).non_shared();
  if (excess.empty()) return computer->free.add(taken);
  const TaskId task{run.framework, run.task.name};
  const auto found = std::find_if(excess.begin(), excess.end(),
                                  [&](const Excess& one) { return one.task == task; });
  if (found != excess.end()) {
    excess.erase(found);
    return;
  }
  computer->free.add(taken);
  // Tasks that exceeded the capacity may fit into the released resources.
  std::erase_if(excess, [&](const Excess& one) {
    if (!computer->free.contains(one.resources)) return false;
    computer->free.subtract(one.resources.non_shared());
    return true;
  });
}

}  // namespace meseta
