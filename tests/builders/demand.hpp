// copies() is the builder of the shapes of a demand: `copies(3, "cpus:1", {.ports = 2})`.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "tests/builders/resources.hpp"

namespace meseta {

// Without a name the shape is named by its resources.
inline CountedShape copies(std::uint32_t count, std::string_view needed, DemandShape shape = {}) {
  if (shape.name.empty()) shape.name = Text(needed);
  shape.resources += resources(needed);
  return {make_ref(std::move(shape)), count};
}

inline RoleDemand demand_for(std::vector<CountedShape> shapes, std::string_view role = "*") {
  return {.role = Text(role), .shapes = std::move(shapes)};
}

}  // namespace meseta
