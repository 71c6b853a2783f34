#include <algorithm>
#include <span>
#include <vector>

#include "api/page_fields.hpp"
#include "api/team_view.hpp"
#include "backends/linux/daemon/pages/task_rank.hpp"
#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

// The history of a task's states, as a page shows it.
struct StateHistory {
  TaskHistory states;
  // The state changes that the agent has reported, for a task that ended under an earlier master.
  std::vector<MasterHistory::StateChange> reported;
  std::span<const MasterHistory::StateChange> changes;
};

StateHistory state_history_of(const Page& page, const ShownTask& task) {
  const FrameworkId framework = task.framework.id;
  const Text& name = task.info.name;
  StateHistory past{
      .states = {}, .reported = {}, .changes = page.master_history.changes(framework, name)};
  if (task.removed != nullptr) {
    past.changes = task.removed->changes;
    for (const MasterHistory::StateChange& change : past.changes) past.states.add(change.state);
    return past;
  }
  if (task.history != nullptr) {
    // The engine of a new leader lacks the states that the task had before the election. Take those
    // states from the recorded changes.
    const std::vector<TaskState> own = task.history->list();
    const auto first = std::ranges::find(past.changes, own.front(), &api::StateChange::state);
    for (auto one = past.changes.begin(); first != past.changes.end() && one != first; ++one)
      past.states.add(one->state);
    for (const TaskState state : own) past.states.add(state);
    return past;
  }
  past.states = page.master_history.history(framework, name, task.state);
  // Use the recorded changes only if they end in the task's state. Otherwise they may belong to a
  // later task with the same name.
  if (!past.changes.empty() && past.changes.back().state == task.state) return past;
  past.reported = api::changes_in(task.info.payload);
  if (past.reported.empty()) return past;
  past.states = {};
  for (const MasterHistory::StateChange& change : past.reported) past.states.add(change.state);
  past.changes = past.reported;
  return past;
}

}  // namespace

void write_source_and_reason(const api::StateChange& change, JsonWriter& json) {
  if (change.source) json.key("source").text(to_string(*change.source));
  if (change.reason != StatusReason::None) json.key("reason").text(api::reason_name(change.reason));
}

void write_statuses(const std::vector<TaskState>& states, std::span<const api::StateChange> changes,
                    JsonWriter& json, bool messages) {
  json.key("statuses").open_array();
  Text known;
  // The JSON fields of `known`. They are cached, because they are mostly the same in all states.
  api::JsonFields fields;
  for (const TaskState state : states) {
    json.open_object();
    json.key("state").text(to_string(state));
    auto found = std::find_if(changes.begin(), changes.end(),
                              [&](const auto& one) { return one.state == state; });
    if (found != changes.end()) {
      if (found->at != Time{}) write_time("timestamp", found->at, json);
      if (found->healthy) json.key("healthy").boolean(*found->healthy);
      write_source_and_reason(*found, json);
      if (messages) json.key("message").text(api::status_message(found->partial_status));
      // Tools look for the container in a task's first status. Mesos has no status for
      // TASK_STAGING, so give this status the fields of the next one.
      if (state == TaskState::Staging && found + 1 != changes.end()) ++found;
      if (std::exchange(known, found->partial_status) != found->partial_status)
        fields = api::status_fields(known);
      write_fields(fields, json);
    }
    json.close();
  }
  json.close();
}

void write_task_fields(const std::string& framework, const TaskInfo& info, TaskState state,
                       JsonWriter& json) {
  json.key("id").text(info.name.view());
  json.key("framework_id").text(framework);
  json.key("executor_id").text(info.executor ? info.executor->name.view() : "");
  json.key("slave_id").text(to_string(info.agent));
  json.key("state").text(to_string(state));
  write_fields(api::task_fields(info), json);
  json.key("resources");
  write_resources(*info.resources, json);
}

api::StateChange latest_change(const Page& page, const ShownTask& task) {
  const StateHistory past = state_history_of(page, task);
  const auto found = std::ranges::find(past.changes, task.state, &api::StateChange::state);
  if (found == past.changes.end()) return {.state = task.state};
  api::StateChange change = *found;
  if (page.state.hides_details(task.framework))
    change.partial_status = api::status_for_other_teams(change.partial_status);
  return change;
}

void write_task(const Page& page, const ShownTask& task, bool details) {
  JsonWriter& json = page.json;
  api::TaskDescription whole = MasterReader::task(task.framework, task.info, task.state);
  const TaskRank rank(page.master, page.master_history, task.framework, task.info, task.state);
  StateHistory past = state_history_of(page, task);
  if (details && rank.preemption && !past.changes.empty()) {
    past.reported = std::vector(past.changes.begin(), past.changes.end());
    past.reported.back().partial_status =
        api::with_preemption(past.reported.back().partial_status, *rank.preemption);
    past.reported.back().reason = StatusReason::ContainerPreempted;
    past.changes = past.reported;
  }
  const std::vector<TaskState> states = past.states.list();
  json.open_object(JsonWriter::Shape::Flat);
  whole.changes = past.changes;
  page.state.show(task.framework, whole, [&](const api::TaskDescription& shown) {
    write_task_fields(shown.framework, shown.info, states.back(), json);
    write_statuses(states, shown.changes, json, details);
  });
  if (details) {
    const Slot agent = page.master.agents().find(task.info.agent);
    if (agent != kNoSlot)
      json.key("hostname").text(page.master.agents()[agent].info->hostname.view());
  }
  json.key("role").text(task.role.view());
  json.key("user").text(whole.user.view());
  rank.write(json);
  json.close();
}

}  // namespace meseta
