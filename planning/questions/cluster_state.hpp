// ClusterState is a cluster at one instant: its agents, and the tasks that run on them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "engine/resources/resources.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::cli::planning {

inline constexpr std::uint32_t kNowhere = UINT32_MAX;

struct ClusterState {
  struct Host {
    std::string name;
    std::uint32_t of_class = 0;
    Resources total;
    Resources free;
    bool up = true;       // If not, it has no tasks and does not count.
    bool offered = true;  // If not, it gets no new tasks.
  };
  // Frameworks that can use the same resources.
  struct Tenant {
    std::string role;
    std::vector<bool> excluded;  // By agent. Empty: none is.
  };
  struct Shape {
    DemandShape needs;
    std::vector<std::string> models;  // Sorted. Empty: any.
    std::uint32_t tenant = 0;
  };
  struct Task {
    std::string name;
    std::uint32_t framework = 0;  // Among all, as in framework_names().
    std::uint32_t shape = 0;
    std::uint32_t agent = kNowhere;
    Resources held;
  };

  // All agents of the scenario, without tasks. The scenario must outlive the state.
  explicit ClusterState(const Scenario& of);

  // The indices of what is equal, or else of what is added. `framework` can be null: then no agent
  // is excluded.
  std::uint32_t tenant_of(const FrameworkSpec* framework, const std::string& role);
  std::uint32_t shape_of(Shape shape);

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

 private:
  using ShapeKey = std::tuple<std::uint32_t, std::uint32_t, Resources, std::vector<std::string>>;

  std::map<std::pair<std::string, std::vector<bool>>, std::uint32_t> tenant_index_;
  std::map<ShapeKey, std::uint32_t> shape_index_;
};

// The part of `free` that a role can use.
[[nodiscard]] inline Resources usable_by(const Resources& free, const std::string& role) {
  return free.simple() ? free : free.allocatable_to(role);
}

}  // namespace meseta::cli::planning
