// StateSnapshot builds the answer to a StateQuery in small steps.
//
// The constructor records which objects exist, by taking one reference to each. The current tasks
// are the exception: PresentTasks has copied them beforehand. The text is written later, in steps
// between the engine's events. The lists therefore reflect a single instant, and a subscriber's
// events continue from exactly that instant. Only details, such as a framework's offers and the
// resources in use on an agent, reflect the time at which they are written.
#pragma once

#include <deque>
#include <string>

#include "backends/linux/daemon/endpoints/operators/present_tasks.hpp"
#include "backends/linux/daemon/pages/master_sources.hpp"
#include "backends/linux/daemon/pages/steps.hpp"

namespace meseta {

class StateSnapshot {
 public:
  // `tasks` must outlive this object. It is required if has_tasks(query) is true, and null
  // otherwise.
  StateSnapshot(const MasterSources& sources, const Subject& client, api::StateQuery query,
                api::Encoding encoding, PresentTasks* tasks);
  StateSnapshot(const StateSnapshot&) = delete;
  StateSnapshot& operator=(const StateSnapshot&) = delete;

  [[nodiscard]] static bool has_tasks(api::StateQuery query) {
    using Query = api::StateQuery;
    return query == Query::State || query == Query::Subscribe || query == Query::Tasks;
  }

  // Returns the steps that write the answer. They may run only while the master is still the leader
  // in the same epoch. text() is complete when all steps have run.
  [[nodiscard]] Steps& steps() { return steps_; }
  [[nodiscard]] api::LongMessage& text() { return text_; }

 private:
  struct Task {
    const FrameworkRecord* owner;  // The task's framework, which points into `owners_`.
    Ref<TaskInfo> info;
    TaskState state;
    // The history's record of the task if the task was removed together with its agent. Null
    // otherwise.
    SharedRemovedTask removed;
    Uuid status_uuid = {};
    TaskState status_state = TaskState::Staging;
  };

  template <class Entry, class Write>
  void add_list(const char* field, std::deque<Entry> entries, Write write);
  const FrameworkRecord* remember(const FrameworkRecord& framework);
  void collect_tasks();
  void collect_executors();
  void collect_frameworks();
  void collect_agents();
  void collect_operations();
  void write_task(const Task& task);
  void write_offers(const FrameworkRecord& framework);
  void write_operation(const OperationRecord& record);

  const Master& master_;
  const MasterHistory& master_history_;
  PresentTasks* tasks_;
  MasterReader reader_;
  api::LongMessage text_;
  // Partial copies of framework records, in which only `id`, `info` and `session` are set.
  std::deque<FrameworkRecord> owners_;
  Steps steps_;
};

}  // namespace meseta
