// RangeCapacity is the check of CapacityChecker for jobs that are placed as a whole: no agent runs
// more than it has. Its cost depends on the ranges of agents that are alike, not on their lengths.
//
// It counts the resources of the tasks, and trusts no room that the framework has computed. It
// knows no GPU cards, as tasks are not joined in a cluster that has any.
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
  // The agent with the next number.
  void add(const NodeCapacity& total);

  // Each task of the piece takes `task`. Returns the first agent that had too little, if any.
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

  std::vector<Amounts> free_;  // By agent. That of the first of a range holds for all of it.
  std::vector<std::uint64_t> firsts_;  // A bit for each agent that is the first of a range.
};

}  // namespace meseta
