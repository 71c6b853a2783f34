// RangeCapacity is the check of CapacityChecker for jobs that are placed as a whole: no agent runs
// more than it has. Its cost depends on the ranges of agents that are alike, not on their lengths.
//
// It counts the resources of the tasks, and trusts no room that the framework has computed. It
// knows no GPU cards, as tasks are not joined in a cluster that has any.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>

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

  [[nodiscard]] std::size_t ranges() const { return free_.size(); }

 private:
  using Amounts = std::array<std::int64_t, 3>;  // CPUs, memory and disk.
  using Ranges = std::map<std::uint32_t, Amounts>;

  std::optional<std::uint32_t> change(const JobPieces::Piece& piece, const Resources& task,
                                      std::int64_t sign);
  Ranges::iterator cut(std::uint32_t agent);
  void join(Ranges::iterator range);

  Ranges free_;  // Of each agent from this one to the next entry.
  std::uint32_t agents_ = 0;
};

}  // namespace meseta
