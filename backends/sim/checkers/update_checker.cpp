#include "backends/sim/checkers/update_checker.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/base/probe.hpp"
#include "model/workload/load.hpp"

namespace meseta {

namespace {

std::string name_of(const TaskId& task) {
  return "task " + task.name.str() + " of framework " + to_string(task.framework);
}

std::string text(TaskState state) { return std::string(to_string(state)); }

}  // namespace

bool UpdateChecker::says_again(const Stream* stream, TaskState state) {
  if (stream == nullptr || stream->updates.empty()) return false;
  const Said& said = stream->updates[stream->latest];
  return said.acknowledged && said.state == state;
}

UpdateChecker::Stream* UpdateChecker::find(Task& task, AgentId agent) {
  const auto stream = std::find_if(task.streams.begin(), task.streams.end(),
                                   [agent](const Stream& one) { return one.agent == agent; });
  return stream == task.streams.end() ? nullptr : &*stream;
}

UpdateChecker::Said* UpdateChecker::find(Stream* stream, const Uuid& uuid) {
  if (stream == nullptr) return nullptr;
  const auto said = std::find_if(stream->updates.begin(), stream->updates.end(),
                                 [&](const Said& one) { return one.uuid == uuid; });
  return said == stream->updates.end() ? nullptr : &*said;
}

UpdateChecker::Stream& UpdateChecker::stream_of(Task& task, AgentId agent) {
  Stream* const begun = find(task, agent);
  return begun != nullptr ? *begun : task.streams.emplace_back(Stream{.agent = agent});
}

void UpdateChecker::said(const StatusUpdate& status, NodeId process, Time now) {
  const TaskId task{status.framework, status.task};
  processes_[process].agent = status.agent;
  Stream& stream = stream_of(tasks_[task], status.agent);
  const bool another = stream.process != process;
  stream.process = process;
  const Said* const known = find(&stream, status.uuid);
  if (known == nullptr) {
    if (another && !stream.checkpointed) {
      PROBE("checker: an agent's next process reports a task");
      // The updates of the agent's previous process may still arrive, but are not required to.
      for (Said& one : stream.updates) one.heard = true;
    }
    stream.latest = stream.updates.size();
    stream.updates.push_back({status.uuid, status.state});
    return;
  }
  const auto place = static_cast<std::size_t>(known - stream.updates.data());
  if (!another && place < stream.latest) {
    violated(now, process,
             "updates: the agent sent " + text(status.state) + " for " + name_of(task) +
                 " again after it was acknowledged");
  }
  stream.latest = place;
}

void UpdateChecker::heard(const StatusUpdate& status, NodeId process, Time now) {
  const TaskId id{status.framework, status.task};
  Task& task = tasks_[id];
  if (status.uuid.valid()) {
    Stream* const stream = find(task, status.agent);
    Said* const said = find(stream, status.uuid);
    if (said == nullptr) {
      return violated(now, process,
                      "updates: the framework got " + text(status.state) + " for " + name_of(id) +
                          ", but no agent sent it");
    }
    const Said* const missed =
        std::find_if(stream->updates.data(), said, [](const Said& one) { return !one.heard; });
    if (missed != said) {
      violated(now, process,
               "updates: the framework got " + text(status.state) + " for " + name_of(id) +
                   " before " + text(missed->state) + ", which the agent sent first");
    }
    if (std::exchange(said->heard, true)) return;
  }
  task.known = true;
  if (!status.uuid.valid() && says_again(find(task, status.agent), status.state)) return;
  if (task.presumed && *task.presumed != backups_) task.end = TaskState::Staging;
  const bool unknown = !status.uuid.valid() && status.reason == StatusReason::Reconciliation &&
                       is_lost(status.state);
  if (unknown && task.end != TaskState::Staging) return;
  if (task.end != TaskState::Staging && task.end != status.state && !task.doubled) {
    violated(now, process,
             "updates: the framework got " + text(status.state) + " for " + name_of(id) +
                 ", but the task had ended as " + text(task.end));
  }
  if (!is_terminal(status.state) || status.state == TaskState::Lost) return;
  task.end = status.state;
  task.presumed.reset();
  if (!status.uuid.valid()) task.presumed = backups_;
}

void UpdateChecker::forgets(const AckForward& ack, NodeId process, Time now) {
  const Process* const agent = processes_.find(process);
  Task* const task = tasks_.find({ack.framework, ack.task});
  if (agent == nullptr || task == nullptr) return;
  Said* const said = find(find(*task, agent->agent), ack.uuid);
  if (said == nullptr || said->acknowledged) return;
  // The framework has launched another task with the same name, so it does not need the updates of
  // this task.
  if (task->doubled || task->streams.size() > 1) {
    PROBE("checker: an update of another task with the same id is acknowledged");
    said->heard = true;
    return;
  }
  violated(now, process,
           "updates: the agent got an acknowledgement of " + text(said->state) + " for " +
               name_of({ack.framework, ack.task}) + ", but the framework sent none");
}

void UpdateChecker::launches(FrameworkId framework, const Accept& call) {
  for_each_task(call.operations, [&](const Ref<TaskInfo>& info) {
    if (!info) return;
    Task& task = tasks_[{framework, info->name}];
    if (!std::exchange(task.known, true)) return;
    // The name is being reused, and updates of the earlier task with this name may still arrive.
    task.end = TaskState::Staging;
    task.doubled = true;
  });
}

EventFilter UpdateChecker::watched() const {
  return EventFilter::heard<AckForward, Subscribed, UpdateForward>() |
         EventFilter::sent<Subscribe, Accept, Update, Ack>() |
         EventFilter::wanted(Want::Verb::Persist);
}

void UpdateChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (body.is<AckForward>()) forgets(body.as<AckForward>(), what.target, now);
  if (body.is<Subscribed>()) {
    processes_[what.target].framework = body.as<Subscribed>().framework;
  } else if (body.is<UpdateForward>()) {
    const StatusUpdate& status = body.as<UpdateForward>().status;
    Process& framework = processes_[what.target];
    if (framework.greeted == what.event.session) {
      framework.framework = status.framework;
      heard(status, what.target, now);
    }
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Persist) {
      if (const auto* updated = std::get_if<TaskUpdated>(&*want.record)) {
        const StatusUpdate& status = updated->status;
        Stream& stream = stream_of(tasks_[{status.framework, status.task}], status.agent);
        if (!std::exchange(stream.checkpointed, true) && stream.process != what.target) {
          // These updates belong to an earlier task with the same name that was not checkpointed,
          // so they need not arrive.
          for (Said& one : stream.updates) one.heard = true;
        }
      }
    }
    if (want.verb != Want::Verb::Send) continue;
    const Body& sent = want.body;
    if (sent.is<Subscribe>()) processes_[what.target].greeted = want.session;
    if (sent.is<Accept>()) launches(processes_[what.target].framework, sent.as<Accept>());
    if (sent.is<Update>() && sent.as<Update>().status.uuid.valid()) {
      said(sent.as<Update>().status, what.target, now);
    }
    if (sent.is<Ack>()) {
      const auto& ack = sent.as<Ack>();
      Task& task = tasks_[{processes_[what.target].framework, ack.task}];
      Said* const said = find(find(task, ack.agent), ack.uuid);
      if (said != nullptr) said->acknowledged = true;
    }
  }
}

}  // namespace meseta
