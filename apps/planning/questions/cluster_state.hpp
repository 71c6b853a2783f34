// ClusterState is a cluster at one instant: its agents, and the tasks that run on them.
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
    bool up = true;              // If not, it has no tasks and does not count.
    bool offered = true;         // If not, it gets no new tasks.
    bool spare = false;          // It is not up, and a plan can add it.
    bool overcommitted = false;  // Its tasks hold more than `total` minus `free`.
  };
  // Frameworks that can use the same resources.
  struct Tenant {
    std::string role;
    std::vector<bool> excluded;              // By agent. Empty: none is.
    std::vector<bool> excluded_spares = {};  // The same by class.
    RolePriorities priorities = {};
    std::string guaranteed = {};  // The nearest role with a guarantee: this one, or one above it.
  };
  struct Shape {
    DemandShape needs;
    std::vector<std::string> models;  // Sorted. Empty: any.
    std::uint32_t tenant = 0;
    std::uint32_t kind = 0;  // See rules().
    Priority priority = 0;
    bool preempts = false;  // The scenario, its framework and its rules let it end other tasks.
  };
  struct Task {
    std::string name;
    std::uint32_t framework = 0;  // Among all, as in framework_names().
    std::uint32_t shape = 0;
    std::uint32_t agent = kNowhere;
    Resources held;
    std::uint32_t home = kNowhere;  // The agent for which a task with `every_agent` waits.
    std::uint32_t runs_as =
        kNowhere;  // Its shape until it moves, if `shape` is that of its replacement.
    std::uint32_t group = kNowhere;  // An index in `away_max`.
  };

  // All agents of the scenario, without tasks. The scenario must outlive the state.
  explicit ClusterState(const Scenario& of);

  // The indices of what is equal, or else of what is added. `framework` can be null: then no agent
  // is excluded.
  std::uint32_t tenant_of(const FrameworkSpec* framework, const std::string& role);
  std::uint32_t shape_of(Shape shape);
  // Sets `priority` and `preempts` of a shape that has its tenant and its kind.
  void rank(Shape& shape, const FrameworkSpec* framework, std::optional<Priority> own) const;

  // Both return the new index.
  std::uint32_t add_kind(placement::Rules rules);
  std::uint32_t add_spare(std::uint32_t of_class);

  // Kind 0 has no rules. Those of the scenario follow, and then `more_kinds`.
  [[nodiscard]] const placement::Rules& rules(std::uint32_t kind) const;
  // Whether placement rules, budgets or preemption can matter.
  [[nodiscard]] bool has_rules() const;
  // Subtracts a task from `free`, and returns what it holds. If there is too little, it takes the
  // rest, and nothing is returned.
  std::optional<Resources> take(std::uint32_t shape, Resources& free) const;
  // Gives a task its resources on its agent, even if that has too little.
  void seat(Task& task);
  // Sets the groups of the tasks, from `away_max` of frameworks and `at_least` of services.
  void form_groups();

  // Whether the agent is of a kind that can run the shape, whatever it has free.
  [[nodiscard]] bool suits(const Shape& shape, std::uint32_t agent) const;

  const Scenario& scenario;
  std::vector<Host> agents;  // In the order of the scenario.
  std::vector<Tenant> tenants;
  std::vector<Shape> shapes;
  std::vector<Task> tasks;

  Duration at;                      // From the start of the run.
  std::uint64_t waiting = 0;        // Tasks that have no agent.
  std::uint64_t overcommitted = 0;  // Tasks for which their agent has too little.
  std::vector<Task> pending;  // The waiting tasks of a recorded state. They are not in `tasks`.
  std::vector<placement::Rules> more_kinds;
  // How many tasks of a group can be preempted before one of them runs again.
  std::vector<std::int64_t> away_max;

 private:
  using ShapeKey = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t, std::uint32_t, Priority,
                              bool, Resources, std::vector<std::string>>;

  std::map<std::tuple<std::string, std::vector<bool>, std::vector<bool>>, std::uint32_t>
      tenant_index_;
  std::map<ShapeKey, std::uint32_t> shape_index_;
  std::map<std::uint32_t, std::uint32_t> spares_;  // Their number, by class.
};

// The part of `free` that a role can use.
[[nodiscard]] inline Resources usable_by(const Resources& free, const std::string& role) {
  return free.simple() ? free : free.allocatable_to(role);
}

}  // namespace meseta::planning
