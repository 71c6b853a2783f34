// FitCount says how many tasks of one shape fit into a cluster, and what limits that number.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::planning {

struct FitCount {
  // The number of tasks that would fit if one resource or quota were the only limit.
  struct Bound {
    // The name of a resource, or one of `quota-limit`, `quota-guarantee` and `max-offer`.
    std::string name;
    std::uint64_t tasks = 0;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("name", self.name);
      v("tasks", self.tasks);
    }
  };

  std::uint64_t tasks = 0;
  // What limits the count: the name of the lowest entry in `bounds`, the name of a placement rule,
  // `no-agent` or `too-large`.
  std::string limit;
  std::vector<Bound> bounds;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("limit", self.limit);
    v("bounds", self.bounds);
  }
};

}  // namespace meseta::planning
