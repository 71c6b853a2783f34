// VictimChoice searches for the cheapest set of tasks whose preemption frees enough resources on
// one agent.
//
// A set of victims must free at least each needed amount, and must stay within each allowance. It
// must also pass a test for requirements that are not plain amounts, such as ports. If a set passes
// that test, each superset must pass it too. Sets are compared by:
//
//     1. the priorities of their tasks, highest first. From cheap to expensive: {5}, {5, 0},
//        {5, 5}, {6}.
//     2. the work that their tasks would lose.
//
// The search starts with a greedy choice, and improves it by branch and bound until its steps are
// used up. With enough steps the result is optimal. In any case, the result contains no unnecessary
// victim.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/ref.hpp"
#include "engine/resources/priority.hpp"

namespace meseta::master {

// A number of tasks that are equally costly to preempt.
struct VictimLevel {
  Priority priority = 0;
  std::uint32_t tasks = 1;
  // The rank that a policy gave the tasks, which breaks ties between equal priorities. Null is the
  // cheapest.
  Ref<Rank> rank;
  // Breaks ties between equal ranks. For a healthy instance of a service it is 1 plus the number of
  // instances that the service lacks, and otherwise it is 0.
  std::uint32_t harm = 0;
};

struct VictimCost {
  // The victims grouped into distinct levels, the most costly level first.
  std::vector<VictimLevel> levels;
  Int128 lost_work = 0;

  friend bool operator<(const VictimCost& a, const VictimCost& b);
};

class VictimTest {
 public:
  VictimTest() = default;
  VictimTest(const VictimTest&) = delete;
  VictimTest& operator=(const VictimTest&) = delete;
  virtual ~VictimTest() = default;

  [[nodiscard]] virtual bool passes(std::span<const std::uint32_t> candidates) const = 0;
};

struct VictimProblem {
  static constexpr std::uint32_t kNoExecutor = UINT32_MAX;

  struct Take {
    std::uint32_t allowance = 0;
    std::int64_t amount = 0;
    friend bool operator==(const Take&, const Take&) = default;
  };
  struct Effect {
    // The index in `gives` at which this effect's amounts start, one amount for each need.
    std::uint32_t gives_begin = 0;
    // takes_begin and takes_end delimit this effect's entries in `takes`.
    std::uint32_t takes_begin = 0;
    std::uint32_t takes_end = 0;
  };
  // An executor that ends, and frees its resources at no extra cost, when all its tasks are
  // victims. Some of its tasks may not be candidates.
  struct Executor {
    std::uint32_t tasks = 0;
    Effect effect;
  };
  // A possible victim: a single task, or a group of tasks that must be preempted together.
  struct Candidate {
    VictimLevel level;
    Int128 lost_work = 0;
    Effect effect;
    std::uint32_t executor = kNoExecutor;
  };

  // Returns an empty Effect that starts at the current ends of `gives` and `takes`.
  [[nodiscard]] Effect next_effect() const {
    const auto taken = static_cast<std::uint32_t>(takes.size());
    return {static_cast<std::uint32_t>(gives.size()), taken, taken};
  }

  // The amounts that the victims must free. Each must be positive.
  std::vector<std::int64_t> needs;
  // The limits on what the victims may take, such as a role's surplus over its guarantee. Each must
  // be at least 0.
  std::vector<std::int64_t> allowances;
  std::vector<Candidate> candidates;
  std::vector<Executor> executors;
  std::vector<std::int64_t> gives;
  std::vector<Take> takes;
  // An extra test that a set of victims must pass. If it is null, the amounts alone decide.
  const VictimTest* test = nullptr;
};

class VictimChoice {
 public:
  struct Victims {
    std::vector<std::uint32_t> candidates;
    VictimCost cost;
  };

  // Returns the cheapest set of victims found, or nullopt if none was found that is cheaper than
  // `to_beat`. `to_beat` may be null. The search steps that are used are subtracted from `steps`.
  [[nodiscard]] std::optional<Victims> choose(const VictimProblem& problem,
                                              const VictimCost* to_beat, std::uint32_t& steps);

 private:
  [[nodiscard]] std::span<const std::int64_t> gives(const VictimProblem::Effect& effect) const;
  [[nodiscard]] std::span<const VictimProblem::Take> takes(
      const VictimProblem::Effect& effect) const;
  [[nodiscard]] std::int64_t gives_at_most(std::uint32_t candidate, std::size_t need) const;
  [[nodiscard]] bool alike(std::uint32_t a, std::uint32_t b) const;
  void sort_candidates();
  bool apply(const VictimProblem::Effect& effect, std::int64_t sign);
  // Applies the candidate's effect if `sign` is 1, or undoes it if `sign` is -1. Returns false if
  // an allowance is exceeded.
  bool count(std::uint32_t candidate, std::int64_t sign);
  [[nodiscard]] bool is_enough();
  [[nodiscard]] bool could_win(std::uint32_t more);
  [[nodiscard]] std::optional<std::uint32_t> min_additional(std::size_t end) const;
  void record_minimal_set();
  void choose_greedily();
  void branch(std::size_t end);

  const VictimProblem* problem_ = nullptr;
  const VictimCost* to_beat_ = nullptr;
  std::int64_t steps_left_ = 0;
  std::optional<Victims> best_;
  // The candidates sorted by lowest level, then by largest size, then by least lost work.
  std::vector<std::uint32_t> order_;
  std::vector<std::int64_t> sizes_;
  // For each prefix of order_ and each need, the total that these candidates can free.
  std::vector<std::int64_t> sums_;
  // For each prefix of order_ and each need, the most that a single candidate can free.
  std::vector<std::int64_t> largest_;
  Int128 least_lost_work_ = 0;
  // The set of candidates that is being tried, in reverse order of order_. The next three fields
  // hold what remains of the needs, allowances and executors' tasks with this set.
  std::vector<std::uint32_t> chosen_;
  std::vector<std::int64_t> needs_;
  std::vector<std::int64_t> allowances_;
  std::vector<std::int64_t> executor_tasks_;
  VictimCost cost_;
};

}  // namespace meseta::master
