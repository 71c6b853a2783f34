#include "harness/check/fault_shrinker.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace meseta::harness {

namespace {

constexpr std::uint32_t kRunsOfPartMin = 2;
constexpr std::size_t kPairedFaultsMax = 8;

}  // namespace

FaultShrinker::FaultShrinker(Options options) : options_(options), best_(options.faults) {
  std::iota(best_.begin(), best_.end(), 0U);
  common_ = best_;
  begin_round();
}

std::optional<FaultShrinker::Faults> FaultShrinker::next() {
  if (waiting_.empty()) return std::nullopt;
  Faults faults = std::move(waiting_.front());
  waiting_.pop_front();
  return faults;
}

void FaultShrinker::note(const Faults& faults, bool failed) {
  Tally& counts = tallies_[faults];
  ++counts.runs;
  if (failed) {
    ++counts.failures;
    const bool surer = faults.size() == best_.size() && counts.failures > tally().failures;
    if (faults.size() < best_.size() || surer) best_ = faults;
    std::erase_if(common_, [&](std::uint32_t fault) {
      return !std::binary_search(faults.begin(), faults.end(), fault);
    });
    drop_needless();
  }
  if (--pending_ == 0) begin_round();
}

void FaultShrinker::note_unjudged(const Faults& faults) {
  ++tallies_[faults].unjudged;
  note(faults, false);
}

bool FaultShrinker::minimal() const {
  if (best_.empty()) return true;
  // If the best set sometimes passes, a smaller set may have passed only by luck.
  if (!done() || tally().failures < tally().runs || !untried().empty()) return false;
  return std::ranges::none_of(tallies_, [&](const auto& tried) {
    return tried.second.unjudged == tried.second.runs && std::ranges::includes(best_, tried.first);
  });
}

// Removes the waiting trials whose faults cannot improve on best(), because each trial takes a long
// time.
void FaultShrinker::drop_needless() {
  const bool sure = tally().failures == options_.repetitions;
  pending_ -= std::erase_if(waiting_, [&](const Faults& faults) {
    return faults.size() > best_.size() || (sure && faults.size() == best_.size());
  });
}

FaultShrinker::Tally FaultShrinker::tally() const {
  const auto found = tallies_.find(best_);
  return found == tallies_.end() ? Tally{} : found->second;
}

void FaultShrinker::begin_round() {
  waiting_.assign(options_.repetitions - tally().runs, best_);
  if (rounds_++ < options_.rounds_max) {
    const std::vector<Faults> parts = untried();
    // Divide the round's trials among the subsets. If each subset gets all its repetitions now, the
    // winning subset needs no further round.
    for (const Faults& part : parts) {
      const std::size_t trials_per_part = options_.round_trials_max / parts.size();
      waiting_.insert(waiting_.end(), std::min<std::size_t>(trials_per_part, options_.repetitions),
                      part);
    }
  }
  std::ranges::stable_sort(waiting_, {}, [](const Faults& faults) { return faults.size(); });
  pending_ = waiting_.size();
}

// Returns subsets of best() that have not been tried, with the most promising first, and at most as
// many as fit into one round.
std::vector<FaultShrinker::Faults> FaultShrinker::untried() const {
  std::vector<Faults> parts;
  const std::size_t size = best_.size();
  const auto has_room = [&] { return parts.size() < options_.round_trials_max / kRunsOfPartMin; };
  const auto add = [&](const Faults& part) {
    const bool known =
        tallies_.contains(part) || std::find(parts.begin(), parts.end(), part) != parts.end();
    if (has_room() && part.size() < size && !known) parts.push_back(part);
  };
  add({});
  add(common_);
  for (const std::size_t pieces : {std::size_t{3}, std::size_t{10}, size}) {
    for (std::size_t piece = 0; piece < pieces && has_room(); ++piece) {
      Faults inside;
      Faults outside;
      for (std::size_t i = 0; i < size; ++i)
        (i * pieces / size == piece ? inside : outside).push_back(best_[i]);
      add(inside);
      add(outside);
    }
  }
  // Also try all pairs, because a third fault can hide a failure that two faults cause.
  for (std::size_t second = 1; second < size && size <= kPairedFaultsMax; ++second) {
    for (std::size_t first = 0; first < second; ++first) add({best_[first], best_[second]});
  }
  return parts;
}

}  // namespace meseta::harness
