// StateSnapshot is the answer to a StateQuery while it is being written.
//
// Its constructor notes which objects exist. That takes one reference for each, except for the
// present tasks, which were copied before. The text is written later, in steps between the engine's
// events. So the lists are those of one instant, and the events of a subscriber continue exactly
// there. Only details, such as the offers of a framework and the resources in use on an agent, are
// those at the time of writing.
#pragma once

#include <deque>
#include <string>

#include "backends/linux/daemon/endpoints/operators/present_tasks.hpp"
#include "backends/linux/daemon/pages/master_sources.hpp"
#include "backends/linux/daemon/pages/steps.hpp"

namespace meseta {

class StateSnapshot {
 public:
  // `tasks` must outlive it, and is null unless the query has_tasks().
  StateSnapshot(const MasterSources& sources, const Subject& client, api::StateQuery query,
                api::Encoding encoding, PresentTasks* tasks);
  StateSnapshot(const StateSnapshot&) = delete;
  StateSnapshot& operator=(const StateSnapshot&) = delete;

  [[nodiscard]] static bool has_tasks(api::StateQuery query) {
    using Query = api::StateQuery;
    return query == Query::State || query == Query::Subscribe || query == Query::Tasks;
  }

  // They may run only while the master leads in the same epoch. After them the text is complete.
  [[nodiscard]] Steps& steps() { return steps_; }
  [[nodiscard]] api::LongMessage& text() { return text_; }

 private:
  struct Task {
    const FrameworkRecord* owner;  // In `owners_`.
    Ref<TaskInfo> info;
    TaskState state;
    SharedRemovedTask removed;  // Null unless it was removed with its agent.
    Uuid status_uuid = {};
    TaskState status_state = TaskState::Staging;
  };

  template <class Entry, class Write>
  void add_list(const char* field, std::deque<Entry> entries, Write write);
  const FrameworkRecord* remember(const FrameworkRecord& framework);
  void note_tasks();
  void note_executors();
  void note_frameworks();
  void note_agents();
  void note_operations();
  void write_task(const Task& task);
  void write_offers(const FrameworkRecord& framework);
  void write_operation(const OperationRecord& record);

  const Master& master_;
  const MasterHistory& master_history_;
  PresentTasks* tasks_;
  MasterReader reader_;
  api::LongMessage text_;
  std::deque<FrameworkRecord> owners_;  // Copies with only id, info and session.
  Steps steps_;
};

}  // namespace meseta
