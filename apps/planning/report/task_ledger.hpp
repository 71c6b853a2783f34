// TaskLedger combines the steps that a task goes through, at its framework and on its agent, into
// one TaskRecord.
//
//     submit --- request --- place --- start --- conclude --- release
//        |          |
//        +----------+--- abandon          it never reaches an agent
//
// A task can enter the ledger at any of the first three steps. The ledger stores only tasks that
// have not ended, and passes each record to Readers::closed exactly once.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/event/info.hpp"
#include "planning/report/run_layout.hpp"
#include "planning/report/task_record.hpp"

namespace meseta::planning {

class TaskLedger {
 public:
  struct Key {
    std::uint32_t framework = 0;
    // The task's agent, or kNoAgent before the task is placed. It is part of the key because tasks
    // on different agents can have the same name.
    std::uint32_t agent = TaskRecord::kNoAgent;
    Text name;

    friend bool operator==(const Key&, const Key&) = default;
  };
  struct Readers {
    std::function<void(const TaskRecord&, Duration now)> placed;
    std::function<void(const TaskRecord&)> closed;
  };

  TaskLedger(const RunLayout& layout, Readers readers);

  // submit(), request() and abandon() record the steps before a task reaches an agent, so their key
  // must have no agent. If the task is already known, submit() only returns its record.
  TaskRecord& submit(const Key& key, Duration now);
  void request(const Key& key, const TaskInfo& task, Duration now);
  void abandon(const Key& key, TaskRecord::State state, Duration now);

  // place(), start(), conclude() and release() record the steps on an agent, so their key must name
  // the agent. A task that is released without a call of conclude() counts as lost.
  void place(const Key& key, const TaskInfo& task, Duration now);
  // Records that the task starts running at the time `at`, which may be in the future.
  void start(const Key& key, Duration at);
  // Records the task's final state. If `cause` is not null, the final state is Preempted, whatever
  // `state` says.
  void conclude(const Key& key, TaskRecord::State state, const Ref<PreemptionCause>& cause);
  void release(const Key& key, Duration now);

  // Returns the task's record, or null if the task is unknown or has ended.
  [[nodiscard]] TaskRecord* find(const Key& key);
  // Ends the run, and passes the records of all remaining tasks to Readers::closed.
  void finish(Duration end);

 private:
  struct KeyHash {
    std::size_t operator()(const Key& key) const {
      return key.name.hash() ^ LookupHash::mix(std::uint64_t{key.framework} << 32U | key.agent);
    }
  };
  struct Agent {
    CpuSlots cpus;
    std::uint32_t lanes = 0;
    // The unused values for TaskRecord::lane, as a min-heap.
    std::vector<std::uint32_t> free_lanes;
  };

  void emit(TaskRecord& task, Duration now) const;
  void forget(const Key& key);

  Readers readers_;
  std::vector<Agent> agents_;
  std::deque<std::optional<TaskRecord>> tasks_;
  std::vector<std::uint32_t> free_slots_;
  Lookup<Key, std::uint32_t, KeyHash> slots_;
};

}  // namespace meseta::planning
