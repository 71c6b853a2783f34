// FitCount is the number of tasks of one shape that fit into a cluster, and what limits it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::planning {

struct FitCount {
  // The number of tasks that would fit if nothing else counted.
  struct Bound {
    std::string name;  // Of a resource, or `quota-limit`, `quota-guarantee` or `max-offer`.
    std::uint64_t tasks = 0;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("name", self.name);
      v("tasks", self.tasks);
    }
  };

  std::uint64_t tasks = 0;
  std::string limit;  // The name of the lowest bound or of a rule, or `no-agent` or `too-large`.
  std::vector<Bound> bounds;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("limit", self.limit);
    v("bounds", self.bounds);
  }
};

}  // namespace meseta::planning
