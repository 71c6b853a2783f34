#include "planning/search/agent_facts.hpp"

#include <algorithm>
#include <string_view>

#include "placement/control_plane.hpp"

namespace meseta::planning {

bool is_control_plane(const AgentClass& agents) {
  const auto marks = placement::marks_control_plane;
  return std::ranges::any_of(agents.terms.labels, marks, &placement::Label::name) ||
         std::ranges::any_of(agents.terms.taints, marks, &placement::Taint::key);
}

std::string autoscaler_mark(const AgentClass& agents) {
  for (const placement::Label& label : agents.terms.labels) {
    if (label.name == placement::kKeptLabel) return label.value;
  }
  return "";
}

double fullness_of(const Resources& total, const Quantities& free) {
  double most = 0;
  total.scalars().for_each([&](const ResourceName& name, Quantity all) {
    most = std::max(most,
                    1 - static_cast<double>(free.get(name).milli) / static_cast<double>(all.milli));
  });
  return most;
}

}  // namespace meseta::planning
