// VictimWatch counts the tasks that are ended by preemption (the victims), and the work that is
// lost with them.
//
//     start              kill            end
//       |------------------|--- grace ----|
//       |<----------- lost work --------->|
//
// It observes agents, not masters. So a kill counts once, even if several masters send it. A kill
// does not count if it never arrives, or if the task ends by itself during its grace period.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/preemption.hpp"
#include "model/results/summary.hpp"
#include "model/results/usage.hpp"

namespace meseta::planning {

class VictimWatch final : public Checker {
 public:
  // `census` must outlive this object.
  explicit VictimWatch(const Census& census) : census_(census) {}

  // Must be called after each event. `now` is the simulator's true time, not the time on a node's
  // clock.
  void observe(const Event& event, Time now);

  void launched(const Run& run, Time now) override;
  void preempted(const TaskId& task, const Ref<PreemptionCause>& cause, Time now) override;
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;

  // Returns the preemption that caused the task to end in `state`, or null if the task was not
  // preempted. Call this before gone() is called for the task.
  [[nodiscard]] Ref<PreemptionCause> cause_of(const TaskId& task, TaskState state) const;
  // Returns true if, for more than half of this wait, tasks preempted for the waiting task's demand
  // were still shutting down. The wait must end at the current time.
  [[nodiscard]] bool explains(const Census::Wait& wait) const;
  // Returns the preemptions so far for one framework, or for all frameworks if `framework` has no
  // value. The fractions `cpus` and `gpus` of the result are not set.
  [[nodiscard]] Preemptions counted(std::optional<std::uint32_t> framework) const;
  // Fills the preemption metrics of `summary`, whose `simulated` and `frameworks_detail` must
  // already be set. `total` is the capacity of the cluster.
  void fill(Summary& summary, const Usage::Amounts& total) const;

 private:
  struct Losses {
    std::uint64_t tasks = 0;
    std::uint64_t for_loans = 0;
    Usage::Integrals work{};
  };
  // The periods during which at least one preempted task was shutting down to free capacity for one
  // shape of demand.
  struct EvictionPeriods {
    struct Span {
      Time begin;
      Time end;
      Duration before;  // The total length of all earlier spans.
    };
    std::vector<Span> spans;
    std::uint32_t victims = 0;

    [[nodiscard]] Duration until(Time time) const;
  };
  struct Victim {
    Ref<PreemptionCause> cause;
    EvictionPeriods* periods = nullptr;
  };

  struct TaskHash {
    std::size_t operator()(const TaskId& id) const {
      return LookupHash::mix(id.name.hash() + id.framework.word());
    }
  };

  [[nodiscard]] Losses losses_of(std::optional<std::uint32_t> framework) const;

  const Census& census_;
  Time now_;
  // All tasks that are currently on agents. Only preempted tasks have a `cause`.
  Lookup<TaskId, Victim, TaskHash> tasks_;
  // The preempted tasks and their lost work, keyed by framework index. The key nullopt holds the
  // total.
  std::map<std::optional<std::uint32_t>, Losses> losses_;
  // The periods of preemption, keyed by the framework and the shape for which the tasks were
  // preempted.
  std::map<std::pair<std::uint32_t, Text>, EvictionPeriods> periods_;
};

}  // namespace meseta::planning
