// LaunchTerms is what a scenario says about a launched task, and the launch does not: its rules,
// and the models of cards that it would accept.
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
  // The state gets the kinds of services. It must have its time.
  explicit LaunchTerms(ClusterState& state) : state_(state), kinds_(state.scenario) {}

  // Sets `kind`, and `models` if the shape has cards.
  void complete(ClusterState::Shape& shape, const FrameworkSpec& framework, const Text& task,
                std::uint32_t agent);

 private:
  [[nodiscard]] const TraceJob* job_of(const FrameworkSpec& framework, std::string_view task);
  [[nodiscard]] std::uint32_t kind_of_instance(const FrameworkSpec& framework, const Text& task,
                                               std::uint32_t agent);

  ClusterState& state_;
  KindNames kinds_;
  std::map<const FrameworkSpec*, std::unordered_map<std::string_view, const TraceJob*>> jobs_;
  // By service, and by the agent that has its data.
  std::map<std::pair<std::string, std::uint32_t>, std::uint32_t> services_;
};

}  // namespace meseta::planning
