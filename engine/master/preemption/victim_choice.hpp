// VictimChoice is the search for the cheapest tasks whose end makes room on one agent.
//
// A set of victims must give at least each need, take at most each allowance, and pass a test for
// what is not a sum, such as ports. A larger set must pass that test, too. Sets are compared by
//
//     1. their tasks, from the highest priority down: {5} before {5, 0} before {5, 5} before {6}
//     2. the work that they lose
//
// A greedy choice comes first, and branch and bound improves it while steps are left. If they
// suffice the result is the best one. In any case no victim of it could be spared.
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

// Tasks of equal importance.
struct VictimLevel {
  Priority priority = 0;
  std::uint32_t tasks = 1;
  Ref<Rank> rank;  // By a policy. It orders equal priorities. Null comes first.
  std::uint32_t harm =
      0;  // It orders equal ranks: 1 for a service, and 1 for each instance it lacks.
};

struct VictimCost {
  std::vector<VictimLevel> levels;  // Distinct, the highest first.
  Int128 lost = 0;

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
    std::uint32_t gives_begin = 0;  // From here on `gives` has an amount for each need.
    std::uint32_t takes_begin = 0;  // A range of `takes`.
    std::uint32_t takes_end = 0;
  };
  // It ends, at no cost, when all its tasks are victims. They need not all be candidates.
  struct Executor {
    std::uint32_t tasks = 0;
    Effect effect;
  };
  // A task, or tasks that end together.
  struct Candidate {
    VictimLevel level;
    Int128 lost = 0;
    Effect effect;
    std::uint32_t executor = kNoExecutor;
  };

  // One that begins with what is appended next.
  [[nodiscard]] Effect next_effect() const {
    const auto taken = static_cast<std::uint32_t>(takes.size());
    return {static_cast<std::uint32_t>(gives.size()), taken, taken};
  }

  std::vector<std::int64_t> needs;       // Each more than 0.
  std::vector<std::int64_t> allowances;  // Each at least 0.
  std::vector<Candidate> candidates;
  std::vector<Executor> executors;
  std::vector<std::int64_t> gives;
  std::vector<Take> takes;
  const VictimTest* test = nullptr;  // Null: the sums decide.
};

class VictimChoice {
 public:
  struct Victims {
    std::vector<std::uint32_t> candidates;
    VictimCost cost;
  };

  // No value unless a set is found that is cheaper than `to_beat`, which can be null. Uses up
  // `steps`.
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
  bool count(std::uint32_t candidate, std::int64_t sign);  // False beyond an allowance.
  [[nodiscard]] bool enough();
  [[nodiscard]] bool could_win(std::uint32_t more);
  [[nodiscard]] std::optional<std::uint32_t> fewest_more(std::size_t end) const;
  void keep_without_spares();
  void choose_greedily();
  void branch(std::size_t end);

  const VictimProblem* problem_ = nullptr;
  const VictimCost* to_beat_ = nullptr;
  std::int64_t steps_left_ = 0;
  std::optional<Victims> best_;
  std::vector<std::uint32_t> order_;  // By level, then the largest, then by lost work.
  std::vector<std::int64_t> sizes_;
  std::vector<std::int64_t> sums_;     // For each prefix of the order and each need.
  std::vector<std::int64_t> largest_;  // The same for the most that one candidate gives.
  Int128 least_lost_ = 0;
  // The set that is being tried, against the order, and what it leaves.
  std::vector<std::uint32_t> chosen_;
  std::vector<std::int64_t> needs_;
  std::vector<std::int64_t> allowances_;
  std::vector<std::int64_t> executor_tasks_;
  VictimCost cost_;
};

}  // namespace meseta::master
