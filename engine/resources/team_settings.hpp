// TeamSettings defines which frameworks and reservations belong to a team, and how many resources
// the team may have.
//
// A framework belongs to a team if it has one of the team's principals, or if it runs one of the
// team's namespaces. A framework can belong to several teams, and then the limits of all these
// teams apply.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

// A reservation holds the volume of a service if the reservation's first label has this key.
inline constexpr const char* kServiceVolumeLabel = "meseta.volume";

struct TeamSettings {
  Text name;
  std::vector<Text> principals;
  std::vector<Text> namespaces;
  // The team's limit for each resource. A resource that is not listed has no limit.
  std::vector<Quantities::Amount> limits;

  // Returns true if a framework with this principal belongs to the team. `space` is the name of the
  // namespace that the framework runs, or empty if it runs none.
  [[nodiscard]] bool has_framework(std::string_view principal, std::string_view space) const {
    return std::ranges::count(principals, principal, &Text::view) > 0 ||
           std::ranges::count(namespaces, space, &Text::view) > 0;
  }

  friend bool operator==(const TeamSettings&, const TeamSettings&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("principals", self.principals);
    v("namespaces", self.namespaces);
    v("limits", self.limits);
  }
};

}  // namespace meseta
