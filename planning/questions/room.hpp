// Room is the number of tasks of one shape that fit into a packing, and what limits it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/questions/packing.hpp"

namespace meseta::cli::planning {

struct Room {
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
  std::string limit;  // The name of the lowest bound, or `no-agent` or `too-large`.
  std::vector<Bound> bounds;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("limit", self.limit);
    v("bounds", self.bounds);
  }
};

class RoomCounter {
 public:
  // Nothing must have been removed from the packing. Both must outlive the counter.
  RoomCounter(const ClusterState& state, const Packing& packing, std::uint32_t shape);

  // After the latest removal. It looks only at the agents that have changed.
  [[nodiscard]] Room room() const;

 private:
  // Three numbers: suitable agents, agents that are large enough, and tasks that fit. Then two for
  // each resource: the tasks that it allows, and the tasks that its reservations can serve.
  using Counts = std::vector<std::int64_t>;
  enum Index : std::uint8_t { Suitable, LargeEnough, Fitting, Resourcewise };

  [[nodiscard]] Counts count(std::uint32_t agent) const;
  [[nodiscard]] std::int64_t copies(const Resource& need, const Resources& free) const;
  void add_quota_bounds(const Counts& sums, Room& room) const;

  const ClusterState& state_;
  const Packing& packing_;
  const ClusterState::Shape& shape_;
  const std::string& role_;
  std::vector<Resource> needs_;
  std::vector<bool> large_enough_;  // By class.
  std::vector<Counts> of_agent_;
  Counts sums_;
};

}  // namespace meseta::cli::planning
