// RangeCapacity checks that no agent runs more than it has, as CapacityChecker does, but for jobs
// that are placed as a whole. It groups neighbouring agents with equal free resources into ranges,
// so its cost depends on the number of ranges and not on the number of agents.
//
// It counts the resources of the tasks itself, and does not trust the free capacity that the
// framework has computed. It ignores GPU cards, because tasks are never joined in a cluster that
// has cards.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/resources/resources.hpp"
#include "model/workload/job_pieces.hpp"

namespace meseta {

class RangeCapacity {
 public:
  // Adds an agent with the capacity `total`. Agents are numbered in the order in which they are
  // added.
  void add(const NodeCapacity& total);

  // Subtracts the resources `task` for each task of the piece. Returns the first agent that had too
  // few free resources, or nothing if all tasks fit.
  [[nodiscard]] std::optional<std::uint32_t> take(const JobPieces::Piece& piece,
                                                  const Resources& task);
  void give_back(const JobPieces::Piece& piece, const Resources& task);

  [[nodiscard]] std::size_t ranges() const;

 private:
  using Amounts = std::array<std::int64_t, 3>;  // CPUs, memory and disk.

  std::optional<std::uint32_t> change(const JobPieces::Piece& piece, const Resources& task,
                                      std::int64_t sign);
  [[nodiscard]] std::uint32_t first_of_range(std::uint32_t agent) const;
  [[nodiscard]] std::uint32_t next_range(std::uint32_t agent, std::uint32_t end) const;
  void cut(std::uint32_t agent);
  void join(std::uint32_t agent);

  // The free resources, indexed by agent. Only the entry of the first agent of a range is kept up
  // to date, and it applies to every agent in the range.
  std::vector<Amounts> free_;
  // A bitmap with one bit per agent, which is set if the agent is the first of a range.
  std::vector<std::uint64_t> firsts_;
};

}  // namespace meseta
