// TaskLedger joins what frameworks and agents do with a task into one TaskRecord.
//
//     submit --- request --- place --- start --- conclude --- release
//        |          |
//        +----------+--- abandon          it never reaches an agent
//
// A task can enter at any of the first three steps. It keeps only the tasks that have not ended,
// and hands each record over once.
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
    std::uint32_t agent = TaskRecord::kNoAgent;  // Tasks on different agents may have one name.
    Text name;

    friend bool operator==(const Key&, const Key&) = default;
  };
  struct Readers {
    std::function<void(const TaskRecord&, Duration now)> placed;
    std::function<void(const TaskRecord&)> closed;
  };

  TaskLedger(const RunLayout& layout, Readers readers);

  // With keys that have no agent. submit() does nothing if the task is known.
  TaskRecord& submit(const Key& key, Duration now);
  void request(const Key& key, const TaskInfo& task, Duration now);
  void abandon(const Key& key, TaskRecord::State state, Duration now);

  // With keys that have an agent. A task that is released without a conclusion is lost.
  void place(const Key& key, const TaskInfo& task, Duration now);
  void start(const Key& key, Duration at);  // The time may be in the future.
  // With a cause, the task is preempted.
  void conclude(const Key& key, TaskRecord::State state, const Ref<PreemptionCause>& cause);
  void release(const Key& key, Duration now);

  // Null: unknown or ended.
  [[nodiscard]] TaskRecord* find(const Key& key);
  // Hands over the tasks that have not ended.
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
    std::vector<std::uint32_t> free_lanes;  // A heap with the lowest on top.
  };

  void hand_over(TaskRecord& task, Duration now) const;
  void forget(const Key& key);

  Readers readers_;
  std::vector<Agent> agents_;
  std::deque<std::optional<TaskRecord>> tasks_;
  std::vector<std::uint32_t> free_slots_;
  Lookup<Key, std::uint32_t, KeyHash> slots_;
};

}  // namespace meseta::planning
