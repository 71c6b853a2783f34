#include "backends/sim/checkers/range_capacity.hpp"

#include <algorithm>
#include <bit>

#include "engine/base/check.hpp"

namespace meseta {

void RangeCapacity::add(const NodeCapacity& total) {
  const auto agent = static_cast<std::uint32_t>(free_.size());
  free_.push_back({total.cpus, total.mem, total.disk});
  if (agent % 64 == 0) firsts_.push_back(0);
  firsts_.back() |= std::uint64_t{1} << (agent % 64);
  join(agent);
}

std::size_t RangeCapacity::ranges() const {
  std::size_t count = 0;
  for (const std::uint64_t word : firsts_) count += static_cast<std::size_t>(std::popcount(word));
  return count;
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
  const std::uint32_t end = piece.agent + piece.agents;
  CHECK(piece.agents > 0 && end <= free_.size());
  const Amounts needs{task.cpus().milli, task.mem().milli, task.disk().milli};
  cut(piece.agent);
  cut(end);
  std::optional<std::uint32_t> full;
  for (std::uint32_t first = piece.agent; first < end; first = next_range(first, end)) {
    for (std::size_t i = 0; i < needs.size(); ++i) {
      free_[first][i] += sign * piece.tasks_per_agent * needs[i];
      if (free_[first][i] < 0 && !full) full = first;
    }
  }
  join(end);
  join(piece.agent);
  return full;
}

std::uint32_t RangeCapacity::first_of_range(std::uint32_t agent) const {
  std::uint32_t word = agent / 64;
  std::uint64_t bits = firsts_[word] & (UINT64_MAX >> (63 - agent % 64));
  while (bits == 0) bits = firsts_[--word];
  return word * 64 + 63 - static_cast<std::uint32_t>(std::countl_zero(bits));
}

// Returns the first agent of the range that follows the range of `agent`, but at most `end`.
std::uint32_t RangeCapacity::next_range(std::uint32_t agent, std::uint32_t end) const {
  std::uint32_t word = agent / 64;
  std::uint64_t bits = firsts_[word] & (UINT64_MAX - 1) << (agent % 64);
  while (bits == 0 && (word + 1) * 64 < end) bits = firsts_[++word];
  return bits == 0 ? end
                   : std::min(end, word * 64 + static_cast<std::uint32_t>(std::countr_zero(bits)));
}

// Splits the agent's range, so that the agent becomes the first of a new range.
void RangeCapacity::cut(std::uint32_t agent) {
  if (agent == free_.size()) return;
  free_[agent] = free_[first_of_range(agent)];
  firsts_[agent / 64] |= std::uint64_t{1} << (agent % 64);
}

// Merges the range that begins with `agent` into the previous range, if both have the same free
// resources.
void RangeCapacity::join(std::uint32_t agent) {
  if (agent == 0 || agent == free_.size() || free_[first_of_range(agent - 1)] != free_[agent])
    return;
  firsts_[agent / 64] &= ~(std::uint64_t{1} << (agent % 64));
}

}  // namespace meseta
