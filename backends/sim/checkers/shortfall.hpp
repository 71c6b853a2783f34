// A Shortfall is the time during which a service ran fewer instances than it wanted.
#pragma once

#include <string>

#include "engine/base/time.hpp"

namespace meseta {

struct Shortfall {
  std::string service;
  Duration total;
  Duration longest;  // The longest uninterrupted period with too few instances.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("service", self.service);
    v("total", self.total);
    v("longest", self.longest);
  }
};

}  // namespace meseta
