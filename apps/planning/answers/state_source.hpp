// StateSource is where `fit` and `drain` get their states: one from a record, or one from the
// simulation of each seed.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planning/answers/answer.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::cli {
struct Flag;
class Flags;
}  // namespace meseta::cli

namespace meseta::planning {

// What a reader must know of a state to judge an answer.
struct StateFacts {
  Duration at;
  std::uint64_t agents = 0;  // That are up.
  std::uint64_t running = 0;
  std::uint64_t waiting = 0;
  std::uint64_t overcommitted = 0;

  [[nodiscard]] static StateFacts of(const ClusterState& state);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("at", self.at);
    v("agents", self.agents);
    v("running", self.running);
    v("waiting", self.waiting);
    v("overcommitted", self.overcommitted);
  }
};

class StateSource {
 public:
  // `at` is the value of `--at`. The question must outlive the source.
  [[nodiscard]] static Result<StateSource> of(const Question& question,
                                              const std::optional<std::string>& at);

  // Only programs that link `cli` have these two (cli/plan/state_flags.cpp).
  [[nodiscard]] static cli::Flag flag();
  [[nodiscard]] static Result<StateSource> read(const Question& question, const cli::Flags& flags);

  [[nodiscard]] bool recorded() const { return recorded_; }
  // Returns the time that `--at` names, or nothing for the peak and for a recorded state.
  [[nodiscard]] std::optional<Duration> time() const { return at_; }
  [[nodiscard]] bool of_kubernetes() const {
    return recorded_ && question_->plan.scenario.imported_from == "kubernetes";
  }
  [[nodiscard]] const Question& question() const { return *question_; }

  // The result of `look` for each state. A result must have the StateFacts `facts`.
  template <class T>
  [[nodiscard]] Result<std::vector<T>> each(const std::function<T(ClusterState&)>& look) {
    const auto one = [&](std::uint64_t seed) -> Result<T> {
      Result<ClusterState> made = state(seed);
      if (!made) return tl::unexpected(made.error());
      const StateFacts facts = StateFacts::of(*made);
      T result = look(*made);
      result.facts = facts;
      return result;
    };
    auto all = recorded_ ? one(0).map([](T result) { return std::vector{std::move(result)}; })
                         : for_each_seed<T>(*question_, one);
    for (std::size_t i = 0; all && i < all->size(); ++i) facts_.push_back((*all)[i].facts);
    return all;
  }

  // In place of each(): the state of the first seed, in this process.
  [[nodiscard]] Result<ClusterState> first() {
    Result<ClusterState> made = state(question_->seeds.first);
    if (made) facts_.push_back(StateFacts::of(*made));
    return made;
  }

  // After each(): sets the certainty and adds notes.
  struct Method {
    bool exact = true;  // No order and no heuristic has decided.
    bool preempts = false;
    bool takes_seeds = true;      // More seeds would give a confidence interval.
    bool places_waiting = false;  // The answer has room for the tasks that wait.
  };
  void describe(Answer& answer, Method method) const;
  void describe(Answer& answer) const { describe(answer, Method{}); }
  void write(JsonWriter& json) const;

 private:
  explicit StateSource(const Question& question) : question_(&question) {}

  [[nodiscard]] Result<ClusterState> state(std::uint64_t seed) const;

  const Question* question_;
  bool recorded_ = false;
  std::optional<Duration> at_;  // Without: the peak.
  std::vector<StateFacts> facts_;
};

// In a recorded state, tasks wait if the scenario lacks their agent, as after a lowered `count`.
void add_loss_of_missing_agents(const Scenario& scenario, Answer& answer);

// Says what an answer that places tasks by itself makes of preemption and lending.
void add_preemption_notes(const Scenario& scenario, Answer& answer, bool preempts = false);

// A note on what a recorded state leaves out. Empty: nothing. `remedy` is a flag.
[[nodiscard]] std::string unrecorded_note(const Scenario& scenario, const std::string& remedy);

}  // namespace meseta::planning
