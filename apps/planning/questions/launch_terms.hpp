// LaunchTerms looks up two properties of a launched task that the launch message does not carry,
// but the scenario does: the task's placement rules, and the GPU models that it accepts.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "model/components/scenario_rule_index.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

class LaunchTerms {
 public:
  // `state.at` must already be set. complete() adds the placement rules of services to `state`.
  explicit LaunchTerms(ClusterState& state) : state_(state), kinds_(state.scenario) {}

  // Sets `shape.kind` to the task's placement rules. If the shape needs GPU cards, also sets
  // `shape.models`.
  void complete(ClusterState::Shape& shape, const FrameworkSpec& framework, const Text& task,
                std::uint32_t agent);

 private:
  [[nodiscard]] const TraceJob* job_of(const FrameworkSpec& framework, std::string_view task);
  [[nodiscard]] std::uint32_t kind_of_instance(const FrameworkSpec& framework, const Text& task,
                                               std::uint32_t agent);

  ClusterState& state_;
  KindNames kinds_;
  std::map<const FrameworkSpec*, std::unordered_map<std::string_view, const TraceJob*>> jobs_;
  // Maps a service name and the agent that holds the instance's data to the index of the instance's
  // placement rules. The agent is kNowhere for an instance that is not bound to an agent.
  std::map<std::pair<std::string, std::uint32_t>, std::uint32_t> services_;
};

}  // namespace meseta::planning
