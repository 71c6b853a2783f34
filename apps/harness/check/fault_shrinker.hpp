// FaultShrinker is the search for the fewest faults that still show a failure, when a trial takes
// long, many can run at once, and the same faults do not always fail.
//
// Each round tries many parts of the best set so far, each of them several times.
//
// 1. best() is the smallest set that has failed, or all faults if none has.
// 2. In the end best() has run `repetitions` times.
// 3. If minimal(), best() is empty or has always failed, and each set that lacks just one of its
//    faults has passed.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace meseta::harness {

class FaultShrinker {
 public:
  using Faults = std::vector<std::uint32_t>;  // Their numbers from 0, ascending.
  struct Options {
    std::uint32_t faults = 0;
    std::uint32_t repetitions = 5;        // At least 1.
    std::uint32_t round_trials_max = 56;  // Besides the repetitions of best(). At least 2.
    std::uint32_t rounds_max = 8;         // One more can follow, which only repeats best().
  };
  struct Tally {
    std::uint32_t runs = 0;
    std::uint32_t failures = 0;
    std::uint32_t unjudged = 0;
  };

  explicit FaultShrinker(Options options);

  // The faults of a trial to start. No value: the round waits for results, or all is done.
  [[nodiscard]] std::optional<Faults> next();
  void note(const Faults& faults, bool failed);
  void note_unjudged(const Faults& faults);

  [[nodiscard]] bool done() const { return open_ == 0; }
  [[nodiscard]] bool minimal() const;
  [[nodiscard]] const Faults& best() const { return best_; }
  [[nodiscard]] Tally tally() const;  // Of best().

 private:
  void begin_round();
  void drop_needless();
  [[nodiscard]] std::vector<Faults> untried() const;

  Options options_;
  Faults best_;
  Faults common_;  // To all sets that have failed.
  std::map<Faults, Tally> tallies_;
  std::deque<Faults> waiting_;
  std::size_t open_ = 0;  // Trials of this round without a result.
  std::uint32_t rounds_ = 0;
};

}  // namespace meseta::harness
