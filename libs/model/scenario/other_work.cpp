#include "model/scenario/other_work.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

void add_other_work(Scenario& scenario) {
  const auto takes_room = [](const FaultSpec& one) {
    return one.kind == FaultSpec::Kind::TakeRoom;
  };
  const auto is_it = [](const FrameworkSpec& one) { return one.name == kOtherWork; };
  std::vector<FrameworkSpec>& frameworks = scenario.frameworks;
  if (std::none_of(scenario.faults.begin(), scenario.faults.end(), takes_room) ||
      std::any_of(frameworks.begin(), frameworks.end(), is_it)) {
    return;
  }
  FrameworkSpec other{.name = kOtherWork,
                      .failover_timeout = hours(1),
                      .service = ServiceLoad{.task = {.resources = "cpus:1"}}};
  // The framework that runs services must remain the last in the list.
  const bool has_services = !frameworks.empty() && frameworks.back().runs_services();
  frameworks.insert(frameworks.end() - (has_services ? 1 : 0), std::move(other));
}

}  // namespace meseta
