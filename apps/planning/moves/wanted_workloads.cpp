#include "planning/moves/wanted_workloads.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "model/components/scenario_rule_index.hpp"

namespace meseta::planning {

namespace {

// Returns true if `text` can be a random suffix from Kubernetes, with a length from `least` to
// `most`. These suffixes have no vowels, so `web-cache-x7k2p` is not mistaken for a pod of `web`.
bool is_generated_suffix(std::string_view text, std::size_t least, std::size_t most) {
  return text.size() >= least && text.size() <= most &&
         text.find_first_not_of("bcdfghjklmnpqrstvwxz2456789") == std::string_view::npos;
}

// Returns true if a task's name fits the naming scheme of a workload of this kind. `rest` is the
// part of the task's name that follows the workload's name.
bool is_named_after(const std::string& kind, std::string_view rest) {
  if (kind == "Pod" || rest.size() < 2) return kind == "Pod" && rest.empty();
  if (kind == "job" || kind.ends_with("Job")) return false;
  if (rest.front() != (kind == "service" ? '.' : '-')) return false;
  rest.remove_prefix(1);
  if (kind == "service" || kind == "StatefulSet") {
    return rest.find_first_not_of("0123456789") == std::string_view::npos;
  }
  const std::size_t dash = rest.find('-');
  // In a name such as `web-3-x7k2p`, the number 3 is the revision.
  if (kind == "DeploymentConfig") {
    return dash != std::string_view::npos && rest.find_first_not_of("0123456789") == dash &&
           is_generated_suffix(rest.substr(dash + 1), 5, 5);
  }
  if (kind != "Deployment" && kind != "Rollout") return is_generated_suffix(rest, 5, 5);
  return dash != std::string_view::npos && is_generated_suffix(rest.substr(0, dash), 6, 10) &&
         is_generated_suffix(rest.substr(dash + 1), 5, 5);
}

// Returns true if a task with a truncated name can belong to `workload`. `base` is the task's name
// without its random suffix.
bool is_truncated_name_of(const WantedWorkload& workload, std::string_view base) {
  const std::string& kind = workload.kind;
  const bool hashed = kind == "Deployment" || kind == "Rollout";
  if (!hashed && kind != "DaemonSet" && !kind.starts_with("Replica")) return false;
  const std::string start = workload.name + "-";
  return start.starts_with(base) || (hashed && base.starts_with(start) &&
                                     is_generated_suffix(base.substr(start.size()), 1, 10));
}

class WorkloadAdder {
 public:
  WorkloadAdder(ClusterState& state, const std::vector<WantedWorkload>& workloads)
      : state_(state), workloads_(workloads), old_(workloads.size()) {
    for (std::uint32_t i = 0; i < workloads.size(); ++i) by_name_.emplace(workloads[i].name, i);
  }

  AddedWorkloads add() && {
    remove_old_tasks();
    for (std::uint32_t i = 0; i < workloads_.size(); ++i) {
      added_.replaces.push_back(old_[i].size());
      workloads_[i].rules.every_agent ? add_to_every_agent(i) : add_copies(i);
    }
    return std::move(added_);
  }

 private:
  bool claim(const ClusterState::Task& task) {
    const ClusterState::Shape& shape = state_.shapes[task.shape];
    const std::string_view name = std::string_view(task.name).substr(task.name.find('/') + 1);
    for (std::size_t end = name.size(); end > 0 && end <= name.size();
         end = name.find_last_of("-.", end - 1)) {
      for (auto [one, last] = by_name_.equal_range(name.substr(0, end)); one != last; ++one) {
        const WantedWorkload& workload = workloads_[one->second];
        if (!is_named_after(workload.kind, name.substr(end)) ||
            workload.role != state_.tenants[shape.tenant].role) {
          continue;
        }
        return add_replaced(task, one->second);
      }
    }
    if (name.size() <= kGeneratedBaseMax ||
        !is_generated_suffix(name.substr(kGeneratedBaseMax), 5, 5))
      return false;
    // Several workloads can have the same truncated name, so compare the labels too.
    const auto has_label = [&](const placement::Label& label) {
      return std::ranges::count(state_.rules(shape.kind).labels, label) > 0;
    };
    for (std::uint32_t i = 0; i < workloads_.size(); ++i) {
      const WantedWorkload& workload = workloads_[i];
      if (workload.role == state_.tenants[shape.tenant].role &&
          is_truncated_name_of(workload, name.substr(0, kGeneratedBaseMax)) &&
          std::ranges::all_of(workload.selected, has_label))
        return add_replaced(task, i);
    }
    return false;
  }

  bool add_replaced(const ClusterState::Task& task, std::uint32_t workload) {
    old_[workload].push_back(task);
    added_.replaced.push_back(task.name);
    return true;
  }

  void remove_old_tasks() {
    std::vector<bool> changed(state_.agents.size());
    std::erase_if(state_.tasks, [&](const ClusterState::Task& task) {
      if (task.agent == kNowhere || !claim(task)) return false;
      changed[task.agent] = true;
      state_.agents[task.agent].free = state_.agents[task.agent].total;
      return true;
    });
    for (ClusterState::Task& task : state_.tasks) {
      if (task.agent != kNowhere && changed[task.agent]) state_.allocate(task);
    }
    state_.waiting -= std::erase_if(state_.pending, [&](const auto& task) { return claim(task); });
  }

  std::uint32_t shape_with(const WantedWorkload& workload, placement::Rules rules) {
    ClusterState::Shape shape{.needs = workload.needs,
                              .tenant = state_.tenant_of(nullptr, workload.role),
                              .kind = state_.add_kind(std::move(rules))};
    state_.set_priority(shape, nullptr, workload.needs.priority);
    return state_.shape_of(std::move(shape));
  }

  void add_task(std::uint32_t workload, std::uint32_t number, std::uint32_t shape,
                std::uint32_t home) {
    added_.tasks.push_back(static_cast<std::uint32_t>(state_.tasks.size()));
    state_.tasks.push_back({.name = workloads_[workload].name + "#" + std::to_string(number + 1),
                            .framework = frameworks_ + workload,
                            .shape = shape,
                            .home = home});
  }

  void add_copies(std::uint32_t index) {
    const WantedWorkload& workload = workloads_[index];
    const std::uint32_t usual = shape_with(workload, workload.rules);
    std::vector<ClusterState::Task>& old = old_[index];
    // Sort the old tasks by their number, so that the lowest numbers remain and keep their volumes.
    std::ranges::sort(old, {}, [](const ClusterState::Task& task) {
      return std::pair(task.name.size(), std::string_view(task.name));
    });
    const auto count =
        std::max<std::uint64_t>(workload.count, workload.autoscaled ? old.size() : 0);
    for (std::uint32_t i = 0; i < count; ++i) {
      const auto& volumes =
          state_.rules(i < old.size() ? state_.shapes[old[i].shape].kind : 0).volumes;
      if (volumes.empty() || volumes == workload.rules.volumes) {
        add_task(index, i, usual, kNowhere);
        continue;
      }
      placement::Rules bound = workload.rules;
      bound.volumes.insert(bound.volumes.end(), volumes.begin(), volumes.end());
      add_task(index, i, shape_with(workload, std::move(bound)), kNowhere);
    }
    const auto away = std::max<std::uint64_t>(workload.unavailable_max,
                                              count * workload.unavailable_percent / 100);
    std::erase_if(old, [](const ClusterState::Task& task) { return task.agent == kNowhere; });
    if (away < count && !old.empty()) added_.overlaps[index] = {count - away, std::move(old)};
  }

  void add_to_every_agent(std::uint32_t index) {
    const WantedWorkload& workload = workloads_[index];
    const std::uint32_t shape = shape_with(workload, workload.rules);
    placement::Layout layout = meseta::layout_of(state_.scenario);
    layout.kinds = {workload.rules};
    const placement::RuleIndex rule_index = rule_index_of(std::move(layout));
    std::uint32_t number = 0;
    for (std::uint32_t agent = 0; agent < rule_index.layout().agents.size(); ++agent) {
      const auto violation = rule_index.violation(0, agent);
      if (violation && violation->rule <= placement::Rule::Constraint) continue;
      if (state_.agents[agent].up && state_.agents[agent].offered)
        add_task(index, number++, shape, agent);
    }
  }

  ClusterState& state_;
  const std::vector<WantedWorkload>& workloads_;
  std::uint32_t frameworks_ = framework_count(state_.scenario);
  std::unordered_multimap<std::string_view, std::uint32_t> by_name_;
  std::vector<std::vector<ClusterState::Task>> old_;  // The old tasks that each workload replaces.
  AddedWorkloads added_;
};

}  // namespace

AddedWorkloads add_workloads(ClusterState& state, const std::vector<WantedWorkload>& workloads) {
  return WorkloadAdder(state, workloads).add();
}

}  // namespace meseta::planning
