// A Shortfall is the time in which a service ran fewer instances than it wanted.
#pragma once

#include <string>

#include "engine/base/time.hpp"

namespace meseta {

struct Shortfall {
  std::string service;
  Duration total;
  Duration longest;  // Without a break.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("service", self.service);
    v("total", self.total);
    v("longest", self.longest);
  }
};

}  // namespace meseta
