// StateSource provides the cluster states that commands such as `meseta plan fit` and `meseta plan
// drain` examine. There is either one recorded (imported) state, or one simulated state for each
// seed.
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

// The basic figures of a cluster state, which are printed so that the reader can judge the answer.
struct StateFacts {
  Duration at;
  std::uint64_t agents = 0;  // The number of agents that are up.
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
  // Creates the source of cluster states for `question`, which must outlive the source. `at` is the
  // value of the flag `--at`.
  [[nodiscard]] static Result<StateSource> of(const Question& question,
                                              const std::optional<std::string>& at);

  // flag() and read() are defined in cli/plan/state_flags.cpp, so only programs that link the `cli`
  // library can call them.
  [[nodiscard]] static cli::Flag flag();
  [[nodiscard]] static Result<StateSource> read(const Question& question, const cli::Flags& flags);

  [[nodiscard]] bool recorded() const { return recorded_; }
  // Returns the time given with `--at`. Returns nullopt if the state is taken at the peak of the
  // load or is a recorded state.
  [[nodiscard]] std::optional<Duration> time() const { return at_; }
  [[nodiscard]] bool is_kubernetes() const {
    return recorded_ && question_->plan.scenario.imported_from == "kubernetes";
  }
  [[nodiscard]] const Question& question() const { return *question_; }

  // Calls `look` for each cluster state and returns the results. T must have a field `facts` of
  // type StateFacts, which this function fills.
  template <class T>
  [[nodiscard]] Result<std::vector<T>> each(const std::function<T(ClusterState&)>& look) {
    const auto one = [&](std::uint64_t seed) -> Result<T> {
      Result<ClusterState> cluster = state(seed);
      if (!cluster) return std::unexpected(cluster.error());
      const StateFacts facts = StateFacts::of(*cluster);
      T result = look(*cluster);
      result.facts = facts;
      return result;
    };
    auto all = recorded_ ? one(0).transform([](T result) { return std::vector{std::move(result)}; })
                         : for_each_seed<T>(*question_, one);
    for (std::size_t i = 0; all && i < all->size(); ++i) facts_.push_back((*all)[i].facts);
    return all;
  }

  // Returns the cluster state of the first seed, computed in this process. Call either this
  // function or each().
  [[nodiscard]] Result<ClusterState> first() {
    Result<ClusterState> cluster = state(question_->seeds.first);
    if (cluster) facts_.push_back(StateFacts::of(*cluster));
    return cluster;
  }

  // Method tells describe() how an answer was computed. describe() sets the answer's certainty and
  // adds notes about the cluster states. Call describe() after each() or first().
  struct Method {
    // True if the result depends neither on the order of placement nor on a heuristic.
    bool exact = true;
    bool preempts = false;
    // True if the command can use several seeds to give a confidence interval.
    bool takes_seeds = true;
    // True if the answer reserves capacity for the tasks that are waiting.
    bool places_waiting = false;
  };
  void describe(Answer& answer, Method method) const;
  void describe(Answer& answer) const { describe(answer, Method{}); }
  void write(JsonWriter& json) const;

 private:
  explicit StateSource(const Question& question) : question_(&question) {}

  [[nodiscard]] Result<ClusterState> state(std::uint64_t seed) const;

  const Question* question_;
  bool recorded_ = false;
  // The time at which a simulated state is taken. Without a value, the state is taken at the peak
  // of the load.
  std::optional<Duration> at_;
  std::vector<StateFacts> facts_;
};

// Adds an import loss to the answer if recorded tasks name agents that the scenario lacks, for
// example after the `count` of a class was lowered. In a recorded state, such tasks count as
// waiting.
void add_loss_of_missing_agents(const Scenario& scenario, Answer& answer);

// Adds notes that say how the answer treats preemption and lent quota guarantees. This is for
// answers that place tasks without a simulation. `preempts` says whether that placement can preempt
// tasks.
void add_preemption_notes(const Scenario& scenario, Answer& answer, bool preempts = false);

// Returns a note that names the frameworks whose tasks are missing from the recorded state, or an
// empty string if there are none. `remedy` is the flag that the note recommends for simulating
// them.
[[nodiscard]] std::string unrecorded_note(const Scenario& scenario, const std::string& remedy);

}  // namespace meseta::planning
