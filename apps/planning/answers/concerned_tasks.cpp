#include "planning/answers/concerned_tasks.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kNamedTasksMax = 3;

std::vector<bool> shapes_with_loss(const ClusterState& state, const ImportLoss& loss) {
  const std::set<std::string_view> sets(loss.rules.begin(), loss.rules.end());
  std::vector<bool> found;
  found.reserve(state.shapes.size());
  for (const ClusterState::Shape& shape : state.shapes) {
    found.push_back(sets.contains(state.rules(shape.kind).name));
  }
  return found;
}

}  // namespace

void ConcernedTasks::add(std::span<const Move> moves) {
  for (const Move& move : moves) tasks_[move.task] = true;
}

void ConcernedTasks::add_role(const std::string& role) {
  roles_.push_back(role == "*" ? "default" : role);
}

void ConcernedTasks::add_all(bool of_every_agent) {
  for (std::size_t task = 0; task < tasks_.size(); ++task) {
    if (state_.rules(state_.shapes[state_.tasks[task].shape].kind).every_agent == of_every_agent)
      tasks_[task] = true;
  }
}

std::vector<ImportLoss> ConcernedTasks::losses(bool evicts) const {
  std::vector<ImportLoss> found;
  for (const ImportLoss& loss : state_.scenario.losses) {
    if (loss.evictions_only && !evicts) continue;
    if (loss.rules.empty() && loss.roles.empty()) {
      found.push_back(loss);
      continue;
    }
    const std::vector<bool> shapes = shapes_with_loss(state_, loss);
    ImportLoss part{.what = loss.what, .error_direction = loss.error_direction};
    std::vector<std::string> names;
    for (std::size_t index = 0; index < tasks_.size(); ++index) {
      const ClusterState::Task& task = state_.tasks[index];
      if (!tasks_[index] || !shapes[task.shape] || ++part.tasks > kNamedTasksMax) continue;
      names.push_back(state_.tenants[state_.shapes[task.shape].tenant].role + "/" + task.name);
    }
    if (part.tasks > 0)
      part.what +=
          (part.tasks > names.size() ? "; such as " : "; affects ") + join_texts(names, ", ");
    if (part.tasks > 0 || std::ranges::find_first_of(roles_, loss.roles) != roles_.end())
      found.push_back(std::move(part));
  }
  return found;
}

void drop_losses(std::vector<ImportLoss>& losses, ImportLoss::ErrorDirection errs) {
  std::erase_if(losses, [&](const ImportLoss& loss) { return loss.error_direction == errs; });
}

}  // namespace meseta::planning
