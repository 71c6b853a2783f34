// FaultShrinker searches for the smallest set of faults that still causes a failure. It assumes
// that a trial is slow, that many trials can run in parallel, and that the same faults do not fail
// every time.
//
// Each round tries many subsets of the best set so far, and runs each subset several times.
//
// The search guarantees the following:
//
// 1. best() is the smallest set that has failed, or the set of all faults if no set has failed.
// 2. When the search is done, best() has run `repetitions` times.
// 3. If minimal() is true, best() is empty, or it has failed in every run and each subset that
//    lacks exactly one of its faults has passed.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace meseta::harness {

class FaultShrinker {
 public:
  // A set of faults, given by their indexes in ascending order.
  using Faults = std::vector<std::uint32_t>;
  struct Options {
    std::uint32_t faults = 0;
    std::uint32_t repetitions = 5;  // How many times the best set is run. It must be at least 1.
    // The maximum number of trials in a round, not counting the repetitions of best(). It must be
    // at least 2.
    std::uint32_t round_trials_max = 56;
    // The maximum number of rounds that try subsets. One more round can follow, which only repeats
    // best().
    std::uint32_t rounds_max = 8;
  };
  struct Tally {
    std::uint32_t runs = 0;
    std::uint32_t failures = 0;
    std::uint32_t unjudged = 0;
  };

  explicit FaultShrinker(Options options);

  // Returns the faults for the next trial to start. Returns nothing if the current round is waiting
  // for results, or if the search is done.
  [[nodiscard]] std::optional<Faults> next();
  void note(const Faults& faults, bool failed);
  void note_unjudged(const Faults& faults);

  [[nodiscard]] bool done() const { return pending_ == 0; }
  [[nodiscard]] bool minimal() const;
  [[nodiscard]] const Faults& best() const { return best_; }
  [[nodiscard]] Tally tally() const;  // Returns how often best() has run and failed.

 private:
  void begin_round();
  void drop_needless();
  [[nodiscard]] std::vector<Faults> untried() const;

  Options options_;
  Faults best_;
  Faults common_;  // The faults that all failing sets have in common.
  std::map<Faults, Tally> tallies_;
  std::deque<Faults> waiting_;
  std::size_t pending_ = 0;  // The number of trials in this round that have no result yet.
  std::uint32_t rounds_ = 0;
};

}  // namespace meseta::harness
