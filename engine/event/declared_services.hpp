// DeclareServices is the call by which the framework of a namespace tells the master what its
// services need.
//
// Each call replaces the previous declaration, and stays in effect until another master becomes the
// leader. Only a framework with a `drain_delay` may make this call.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/base/text.hpp"

namespace meseta {

// The prefix of Offer::shape in an offer of resources that the master has kept for a service (see
// DeclaredService::keeps_room). The service's name follows the prefix.
inline constexpr std::string_view kKeptRoomMark = "=";

// One service of a namespace. Its instances are the tasks named `NAME.NUMBER`. A task named
// `NAME.NUMBER.PART` belongs to the instance `NAME.NUMBER`.
struct DeclaredService {
  Text name;
  std::uint32_t instances = 0;  // The number of instances that the service wants.
  // The minimum number of healthy instances that preemption and drains must leave running.
  std::uint32_t at_least = 0;
  // If true, the resources that the service's tasks release are offered to its own framework first.
  bool keeps_room = false;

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

  std::vector<DeclaredService> services;  // The services, sorted by name.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("services", self.services);
  }
};

}  // namespace meseta
