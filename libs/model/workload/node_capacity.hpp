// NodeCapacity holds the resources of an agent that the tasks of a trace can use, and Need holds
// the resources that one task requires. Unlike Resources, both are cheap to copy, and it is fast to
// compute how many identical tasks fit.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/resources.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/obstacle.hpp"

namespace meseta {

// The resources that one task requires. `cpus`, `mem`, `disk` and `card_milli` are in thousandths.
struct Need {
  std::int64_t cpus = 0;
  std::int64_t mem = 0;
  std::int64_t disk = 0;
  std::uint32_t cards = 0;
  std::uint32_t card_milli = 0;
  // The GPU models that the task can use, sorted. If empty, any model is accepted.
  std::vector<Text> models;
  std::uint32_t kind = 0;  // The number of the task's placement rules in the PlacementLedger.

  [[nodiscard]] static Need of(const Demand& demand);
  [[nodiscard]] bool accepts(const Text& model) const;
};

struct NodeCapacity {
  std::int64_t cpus = 0;
  std::int64_t mem = 0;
  std::int64_t disk = 0;
  Cards cards;

  // Converts `resources`, ignoring reserved and revocable resources.
  [[nodiscard]] static NodeCapacity of(const Resources& resources);

  friend bool operator==(const NodeCapacity&, const NodeCapacity&) = default;
  void add(const NodeCapacity& other);
  void subtract(const NodeCapacity& other);

  // Returns the number of tasks of `need` that fit, capped at `most`.
  [[nodiscard]] std::uint32_t copies(const Need& need, std::uint32_t most) const;
  // Subtracts the resources of `tasks` tasks, which must fit, and returns the subtracted resources.
  // If the tasks need GPU cards, the cards of each task are appended to `each`.
  NodeCapacity take(const Need& need, std::uint32_t tasks, std::vector<Cards>& each);
  // Returns which resource runs out first when this capacity is filled with tasks of `need`.
  [[nodiscard]] Obstacle lack(const Need& need) const;
};

// Returns the total resources of `tasks` tasks that each use the resources `one`.
[[nodiscard]] Resources times(const Resources& one, std::uint32_t tasks);
[[nodiscard]] Ref<Resources> with_cards(Resources resources, const Cards& cards);

}  // namespace meseta
