#include "backends/sim/checkers/range_capacity.hpp"

#include <iterator>

#include "engine/base/check.hpp"

namespace meseta {

void RangeCapacity::add(const NodeCapacity& total) {
  join(free_.emplace(agents_++, Amounts{total.cpus, total.mem, total.disk}).first);
}

std::optional<std::uint32_t> RangeCapacity::take(const JobPieces::Piece& piece,
                                                 const Resources& task) {
  return change(piece, task, -1);
}

void RangeCapacity::give_back(const JobPieces::Piece& piece, const Resources& task) {
  change(piece, task, 1);
}

std::optional<std::uint32_t> RangeCapacity::change(const JobPieces::Piece& piece,
                                                   const Resources& task, std::int64_t sign) {
  CHECK(piece.agents > 0 && piece.agent + piece.agents <= agents_);
  const Amounts needs{task.cpus().milli, task.mem().milli, task.disk().milli};
  const auto first = cut(piece.agent);
  const auto after = cut(piece.agent + piece.agents);
  std::optional<std::uint32_t> full;
  for (auto range = first; range != after; ++range) {
    for (std::size_t i = 0; i < needs.size(); ++i) {
      range->second[i] += sign * piece.each * needs[i];
      if (range->second[i] < 0 && !full) full = range->first;
    }
  }
  join(after);
  join(first);
  return full;
}

// Returns the range that begins with the agent.
RangeCapacity::Ranges::iterator RangeCapacity::cut(std::uint32_t agent) {
  if (agent == agents_) return free_.end();
  const auto next = free_.upper_bound(agent);
  return free_.try_emplace(next, agent, std::prev(next)->second);
}

// With the one before it, if they are alike.
void RangeCapacity::join(Ranges::iterator range) {
  if (range == free_.begin() || range == free_.end()) return;
  if (std::prev(range)->second == range->second) free_.erase(range);
}

}  // namespace meseta
