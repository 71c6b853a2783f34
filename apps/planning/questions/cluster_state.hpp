// ClusterState is a snapshot of a cluster at one instant: its agents, and the tasks that run on
// them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "engine/resources/resources.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

inline constexpr std::uint32_t kNowhere = UINT32_MAX;

struct ClusterState {
  struct Host {
    std::string name;
    std::uint32_t of_class = 0;
    Resources total;
    Resources free;
    // True if the agent is up. An agent that is not up has no tasks and is ignored.
    bool up = true;
    // True if the agent's resources are offered. Otherwise the agent gets no new tasks.
    bool offered = true;
    // True for a hypothetical agent that is not up, but that a plan can add to the cluster.
    bool spare = false;
    // True if the agent's tasks need more resources than the agent has. They then hold more than
    // `total` minus `free`.
    bool overcommitted = false;
  };
  // A group of frameworks that can use the same resources, because they have the same role and are
  // excluded from the same agents.
  struct Tenant {
    std::string role;
    // For each agent, whether it is never offered to these frameworks. The list is empty if no
    // agent is excluded.
    std::vector<bool> excluded;
    // For each agent class, whether a newly added agent of that class is excluded. The list is
    // empty if no class is excluded.
    std::vector<bool> excluded_spares = {};
    RolePriorities priorities = {};
    // The nearest role that has a quota guarantee, which is `role` itself or one of its ancestors.
    // It is empty if there is no such role or preemption is disabled.
    std::string guaranteed = {};
  };
  struct Shape {
    DemandShape needs;
    // The sorted GPU models that the task accepts. An empty list accepts any model.
    std::vector<std::string> models;
    std::uint32_t tenant = 0;
    std::uint32_t kind = 0;  // The index of the task's placement rules, to be passed to rules().
    Priority priority = 0;
    // True if the task may preempt other tasks. The scenario, the task's framework and the task's
    // placement rules must all allow this.
    bool preempts = false;
  };
  struct Task {
    std::string name;
    // The index of the task's framework in the result of framework_names().
    std::uint32_t framework = 0;
    std::uint32_t shape = 0;
    std::uint32_t agent = kNowhere;
    Resources held;
    // For a waiting task with the rule `every_agent`, the one agent on which it must run. It is
    // kNowhere for other tasks.
    std::uint32_t home = kNowhere;
    // If the task will be replaced by a task with different resources when it moves, this is its
    // current shape and `shape` is the shape of the replacement. Otherwise it is kNowhere.
    std::uint32_t runs_as = kNowhere;
    // The index in `away_max` of the group that limits the preemption of this task, or kNowhere.
    std::uint32_t group = kNowhere;
  };

  // Creates a state that has all agents of the scenario and no tasks. The scenario must outlive the
  // state.
  explicit ClusterState(const Scenario& of);

  // tenant_of() and shape_of() return the index of an equal entry in `tenants` or `shapes`, and add
  // the entry if it does not exist yet. If `framework` is null, the tenant excludes no agent.
  std::uint32_t tenant_of(const FrameworkSpec* framework, const std::string& role);
  std::uint32_t shape_of(Shape shape);
  // Sets `shape.priority` and `shape.preempts`. `shape.tenant` and `shape.kind` must already be
  // set. `own` is the priority that the task itself requests, if any.
  void set_priority(Shape& shape, const FrameworkSpec* framework,
                    std::optional<Priority> own) const;

  // add_kind() adds a set of placement rules, and add_spare() adds a spare agent of a class. Each
  // returns the index of the new entry.
  std::uint32_t add_kind(placement::Rules rules);
  std::uint32_t add_spare(std::uint32_t of_class);

  // Returns the placement rules with the index `kind`. Index 0 means no rules. The scenario's rules
  // follow from index 1, and then the entries of `more_kinds`.
  [[nodiscard]] const placement::Rules& rules(std::uint32_t kind) const;
  // Returns true if placement rules, disruption budgets or preemption can affect where tasks are
  // placed.
  [[nodiscard]] bool has_rules() const;
  // Subtracts the resources for one task of the given shape from `free`, and returns them. If
  // `free` has too little, this subtracts as much as is available and returns nullopt.
  std::optional<Resources> take(std::uint32_t shape, Resources& free) const;
  // Allocates the task's resources on `task.agent`. If the agent has too little, the task still
  // runs there, and the agent is marked as overcommitted.
  void allocate(Task& task);
  // Fills `away_max` and each task's `group`, which limit how many tasks can be preempted. The
  // limits come from the `away_max` of frameworks and the `at_least` of services.
  void form_groups();

  // Returns true if the agent is offered to the shape's tenant and has an acceptable GPU model.
  // Free resources are not checked.
  [[nodiscard]] bool suits(const Shape& shape, std::uint32_t agent) const;

  const Scenario& scenario;
  std::vector<Host> agents;  // The agents, in the order in which the scenario lists them.
  std::vector<Tenant> tenants;
  std::vector<Shape> shapes;
  std::vector<Task> tasks;

  Duration at;                // The time of the snapshot, measured from the start of the run.
  std::uint64_t waiting = 0;  // The number of tasks that are waiting for an agent.
  // The number of tasks whose agent has too few resources for them.
  std::uint64_t overcommitted = 0;
  // The waiting tasks of a recorded state. These tasks are not in `tasks`.
  std::vector<Task> pending;
  std::vector<placement::Rules> more_kinds;
  // For each group of tasks (see Task::group), how many of its tasks can be preempted before one of
  // them must run again.
  std::vector<std::int64_t> away_max;

 private:
  using ShapeKey = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t, std::uint32_t, Priority,
                              bool, Resources, std::vector<std::string>>;

  std::map<std::tuple<std::string, std::vector<bool>, std::vector<bool>>, std::uint32_t>
      tenant_index_;
  std::map<ShapeKey, std::uint32_t> shape_index_;
  // For each agent class, the number of spare agents that were added.
  std::map<std::uint32_t, std::uint32_t> spares_;
};

// Returns the part of `free` that `role` can use.
[[nodiscard]] inline Resources usable_by(const Resources& free, const std::string& role) {
  return free.simple() ? free : free.allocatable_to(role);
}

}  // namespace meseta::planning
