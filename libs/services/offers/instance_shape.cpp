#include "services/offers/instance_shape.hpp"

#include <algorithm>

#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {

DemandShape shape_of(const std::string& name, const TaskSpec& task,
                     const std::vector<Port>& ports) {
  DemandShape shape{.name = Text(name), .resources = resources_of(task), .priority = task.priority};
  for (const Port& port : ports) {
    if (port.host == 0) {
      ++shape.ports;
    } else {
      shape.resources.add(Resource::of(KnownName::Ports, Ranges({{port.host, port.host}})));
    }
  }
  return shape;
}

std::vector<Port> reuse_host_ports(std::vector<Port> wanted, const std::vector<Port>& before) {
  for (std::size_t i = 0; i < std::min(wanted.size(), before.size()); ++i) {
    const auto has_it = [&](const Port& other) { return other.host == before[i].host; };
    if (wanted[i].host == 0 && std::none_of(wanted.begin(), wanted.end(), has_it)) {
      wanted[i].host = before[i].host;
    }
  }
  return wanted;
}

}  // namespace meseta::services
