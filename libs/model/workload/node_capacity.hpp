// NodeCapacity is the part of an agent that tasks of a trace can use, and Need is what one task
// takes of it. Unlike Resources they are cheap to copy, and say at once how many equal tasks fit.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/resources.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/obstacle.hpp"

namespace meseta {

// All amounts are in thousandths.
struct Need {
  std::int64_t cpus = 0;
  std::int64_t mem = 0;
  std::int64_t disk = 0;
  std::uint32_t cards = 0;
  std::uint32_t card_milli = 0;
  std::vector<Text> models;  // Sorted. Empty: any.
  std::uint32_t kind = 0;    // Of its placement rules.

  [[nodiscard]] static Need of(const Demand& demand);
  [[nodiscard]] bool accepts(const Text& model) const;
};

struct NodeCapacity {
  std::int64_t cpus = 0;
  std::int64_t mem = 0;
  std::int64_t disk = 0;
  Cards cards;

  // Without reserved and revocable resources.
  [[nodiscard]] static NodeCapacity of(const Resources& resources);

  friend bool operator==(const NodeCapacity&, const NodeCapacity&) = default;
  void add(const NodeCapacity& other);
  void subtract(const NodeCapacity& other);

  // The number of tasks that fit, but at most `most`.
  [[nodiscard]] std::uint32_t copies(const Need& need, std::uint32_t most) const;
  // Takes the room of so many tasks, which must fit, and returns it. `each` gets the cards of each
  // task, if it needs any.
  NodeCapacity take(const Need& need, std::uint32_t tasks, std::vector<Cards>& each);
  // What is missing for one more task than fits.
  [[nodiscard]] Obstacle lack(const Need& need) const;
};

// The resources of so many tasks that each take `one`.
[[nodiscard]] Resources times(const Resources& one, std::uint32_t tasks);
[[nodiscard]] Ref<Resources> with_cards(Resources resources, const Cards& cards);

}  // namespace meseta
