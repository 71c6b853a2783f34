// DeclareServices is the call with which a namespace tells the master what its services need.
//
// It replaces the earlier declaration, and holds until another master leads. Only a framework with
// a `drain_delay` may make it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/base/text.hpp"

namespace meseta {

// An offer of kept room has the name of its service as its shape, after this mark.
inline constexpr std::string_view kKeptRoomMark = "=";

// Its instances are the tasks `NAME.NUMBER`. Tasks with a further `.PART` belong to those.
struct DeclaredService {
  Text name;
  std::uint32_t instances = 0;  // That it wants.
  std::uint32_t at_least = 0;   // Healthy instances that preemption and drains leave.
  bool keeps_room = false;      // What its tasks release is offered to their framework first.

  friend bool operator==(const DeclaredService&, const DeclaredService&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("instances", self.instances);
    v("at_least", self.at_least);
    v("keeps_room", self.keeps_room);
  }
};

struct DeclareServices {
  static constexpr const char* kName = "declare_services";

  std::vector<DeclaredService> services;  // Ordered by name.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("services", self.services);
  }
};

}  // namespace meseta
