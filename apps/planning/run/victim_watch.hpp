// VictimWatch is the count of the tasks that preemption ends, and of the work that is lost with
// them.
//
//     start              kill            end
//       |------------------|--- grace ----|
//       |<----------- lost work --------->|
//
// It looks at agents, not at masters. So a kill counts once, however many masters send it, and not
// at all if it never arrives or if the task ends by itself in its grace period.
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
  // The census must outlive this.
  explicit VictimWatch(const Census& census) : census_(census) {}

  // After each event, with the true time.
  void see(const Event& event, Time now);

  void launched(const Run& run, Time now) override;
  void preempted(const TaskId& task, const Ref<PreemptionCause>& cause, Time now) override;
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;

  // Before gone(): the preemption that has ended a task in this state, or null.
  [[nodiscard]] Ref<PreemptionCause> cause_of(const TaskId& task, TaskState state) const;
  // Whether victims were leaving for the task's demand during most of a wait that ends now.
  [[nodiscard]] bool explains(const Census::Wait& wait) const;
  // So far, of one framework or of all. Without the fractions.
  [[nodiscard]] Preemptions counted(std::optional<std::uint32_t> framework) const;
  // The summary must have its duration and its frameworks. `total` is what the cluster has.
  void fill(Summary& summary, const Usage::Amounts& total) const;

 private:
  struct Losses {
    std::uint64_t tasks = 0;
    std::uint64_t for_loans = 0;
    Usage::Integrals work{};
  };
  // The times in which at least one victim was leaving for a shape.
  struct Clearing {
    struct Span {
      Time begin;
      Time end;
      Duration before;  // The sum of the earlier spans.
    };
    std::vector<Span> spans;
    std::uint32_t victims = 0;

    [[nodiscard]] Duration until(Time time) const;
  };
  struct Victim {
    Ref<PreemptionCause> cause;
    Clearing* clearing = nullptr;
  };

  struct TaskHash {
    std::size_t operator()(const TaskId& id) const {
      return LookupHash::mix(id.name.hash() + id.framework.word());
    }
  };

  [[nodiscard]] Losses losses_of(std::optional<std::uint32_t> framework) const;

  const Census& census_;
  Time now_;
  Lookup<TaskId, Victim, TaskHash> tasks_;  // All that agents have. Only victims have a cause.
  std::map<std::optional<std::uint32_t>, Losses> losses_;         // By framework, and of all.
  std::map<std::pair<std::uint32_t, Text>, Clearing> clearings_;  // By framework and shape.
};

}  // namespace meseta::planning
